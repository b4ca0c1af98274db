/**
 * Reports how `group_vars` and `host_vars` meet the variables in the inventory. For Ansible, merged
 * variables are host variables: they override every `group_vars` file, and every `host_vars` file
 * overrides them. Variables stored in groups (`variables: groups`) are overridden by both.
 */
import { allVarsFiles } from '../../ansible/ask/source-files.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import type { PlaySettings } from '../../ansible/vars-files/play-settings.js';
import { openPlayFolders } from '../../ansible/vars-files/precedence.js';
import type { VarsFolder } from '../../inventory/vars-files/vars-folder.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { byCodePoint } from '../../base/data/order.js';
import { readBytes } from '../../base/platform/read-bytes.js';
import type { System } from '../../base/platform/system.js';
import { isWithin } from '../../base/source/relative-path.js';
import { displayName } from '../../base/source/display-name.js';
import { positionAt } from '../../base/source/position.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { compareFileValues, type FileValue } from './file-values.js';
import { ok, type CheckResult } from './finding.js';
import { inspectUnchecked } from './encrypted-files.js';
import {
  adviseChange,
  describeLocalhost,
  inspectRepeated,
  subjectOf,
  isReportedAsRepeated,
  hasAnchor,
} from './repeated-vars.js';
import { openFileUse, type FileUse } from '../../analysis/vars-use/file-use.js';
import { relateGroups, hasOtherUse } from '../../analysis/vars-use/other-uses.js';
import { findUnusedVarsFiles } from '../../analysis/vars-use/unused-vars-files.js';
import { once, oncePerObject } from '../../base/data/memo.js';

/** Without `inPlay`, the inventory is not valid, and only unreadable files are reported. */
export function inspectVarsFiles(
  system: System,
  settings: PlaySettings,
  inPlay: { readonly inventory: OpenInventory; readonly view: ResolvedInventory } | undefined,
): readonly CheckResult[] {
  const folders = openPlayFolders(system, settings).all;
  const unreadable = folders.flatMap((folder) => inspectReadable(system, folder));
  if (inPlay === undefined) return unreadable;
  const { files, path: inventoryPath, sourceFiles } = inPlay.inventory;
  const includedFiles = sourceFiles.slice(1).map(({ path }) => path);
  const use = once(() =>
    openFileUse(files, [inventoryPath], {
      includedFiles,
      importedHosts: inPlay.inventory.listHosts(),
    }),
  );
  const groups = once(() => relateGroups(inPlay.inventory.listGroups(), use()));
  const compared = compareFileValues(
    system,
    inPlay.view,
    oncePerObject((file) => hasOtherUse(file, use(), groups())),
    (outer, inner) => groups().contains(outer, inner),
  );
  const values = withoutRefined(compared);
  const byPath = [
    ...(folders.length === 0 ? [] : inspectUnused(inPlay.inventory, folders, use())),
    ...values.flatMap((value) =>
      inspectValue(value).map((finding) => ({ path: value.entry.source.path, finding })),
    ),
  ];
  const rankOf = (path: string): number =>
    folders.findIndex((folder) => isWithin(folder.path, path));
  byPath.sort((a, b) => rankOf(a.path) - rankOf(b.path) || byCodePoint(a.path, b.path));
  const findings = [
    ...unreadable,
    ...inspectRepeated(inPlay.inventory, folders, values),
    ...byPath.map(({ finding }) => finding),
    ...inspectUnchecked(files, inPlay.view),
  ].map((finding) => withCondition(finding, folders, use));
  const hasGroupVars = folders.some(
    ({ kind, entries }) => kind === 'group_vars' && entries.length > 0,
  );
  return hasGroupVars && !findings.some(({ subject }) => subject === 'group-vars')
    ? [...findings, ok('group-vars', describeGroupVars(compared))]
    : findings;
}

/** A refined value is no finding, unless the inventory repeats the rest of its file, which may then go as a whole. */
function withoutRefined(values: readonly FileValue[]): readonly FileValue[] {
  return [...groupedBy(values, ({ entry }) => entry.source.path).values()].flatMap((ofFile) => {
    const others = ofFile.filter(({ isRefined }) => !isRefined);
    return others.length > 0 && others.every(({ isRepeated }) => isRepeated) ? ofFile : others;
  });
}

function describeGroupVars(values: readonly FileValue[]): string {
  return values.some(({ file, isRefined }) => isRefined && file.kind === 'group_vars')
    ? 'only single hosts and narrower tags override `group_vars`'
    : 'no variable in `group_vars` is also set in the inventory';
}

/** An inventory with the same hosts may be the source of an import, but it may also still be in use. */
function withCondition(
  finding: CheckResult,
  folders: readonly VarsFolder[],
  use: () => FileUse,
): CheckResult {
  if (finding.remedy?.startsWith('remove ') !== true) return finding;
  const [replaced] = folders.flatMap(({ path }) => use().findReplaced(path) ?? []);
  return replaced === undefined
    ? finding
    : { ...finding, remedy: `if \`${replaced}\` is no longer in use, ${finding.remedy}` };
}

/** An unreadable file is an error, because Ansible aborts on it. */
function inspectReadable(system: System, folder: VarsFolder): readonly CheckResult[] {
  const name = (path: string): string => displayName(system, path);
  const files = allVarsFiles([folder]).flatMap((path) => {
    const read = readBytes(system, path);
    return read.ok ? [] : `cannot read \`${name(path)}\`: ${read.error.detail}`;
  });
  const unlisted = folder.unlisted.map(
    (path) => `\`${name(path)}\` cannot be listed: permission denied`,
  );
  return [...unlisted, ...files].map((message) => ({
    subject: subjectOf(folder),
    level: 'error',
    message,
    remedy: 'make it readable for the user who runs Ansible',
  }));
}

function inspectUnused(
  inventory: OpenInventory,
  folders: readonly VarsFolder[],
  use: FileUse,
): readonly { readonly path: string; readonly finding: CheckResult }[] {
  const { allHosts = [] } = inventory.loaded?.inventory ?? {};
  const owners = {
    group_vars: new Set(['all', 'ungrouped', ...inventory.listGroups().map(({ name }) => name)]),
    host_vars: new Set([...inventory.listHosts(), ...allHosts.map(({ name }) => name)]),
  };
  return folders.flatMap((folder) =>
    findUnusedVarsFiles(use, [folder], owners).flatMap(({ span, missingOwner }) => {
      if (missingOwner === undefined) return [];
      const { kind } = folder;
      const message = `\`${kind}/${missingOwner}\` is unused: the ${kind.replace('_vars', '')} is not in this inventory`;
      const finding: CheckResult =
        kind === 'group_vars'
          ? { subject: 'group-vars', level: 'note', message }
          : {
              subject: 'host-vars',
              level: 'warning',
              message,
              remedy: 'add the host, or rename the file',
            };
      return { path: span.source.path, finding };
    }),
  );
}

function inspectValue(value: FileValue): readonly CheckResult[] {
  const { file, entry, name, hosts, losesFor, winsFor } = value;
  if (isReportedAsRepeated(value)) return [];
  const subject = subjectOf(file);
  const start = `\`${name}\` at ${entry.source.name}:${positionAt(entry.source, entry.start).line}`;
  const describe = (some: readonly string[]): string =>
    some.length === hosts.length && subject === 'group-vars'
      ? 'every host of the group'
      : listHosts(some);
  const move = 'move it to a tag in the inventory';
  const overridden: CheckResult = {
    subject,
    level: 'warning',
    message: `${start} is overridden by the inventory for ${describe(losesFor)}${describeLocalhost([value])}`,
    remedy: `${value.isRemovable && !file.isEncrypted && !hasAnchor(entry) ? 'remove it, and ' : ''}${adviseChange([value])}; if this one should win, ${move} or to \`host_vars\` (which overrides the inventory)`,
  };
  const message = `${start} overrides the inventory for ${describe(winsFor)}`;
  const overriding: CheckResult =
    subject === 'host-vars'
      ? { subject, level: 'note', message }
      : {
          subject,
          level: 'warning',
          message: `${message}, because the value is stored in a group (\`variables: groups\`)`,
          remedy: move,
        };
  return [
    ...(losesFor.length > 0 ? [overridden] : []),
    ...(winsFor.length > 0 ? [overriding] : []),
  ];
}

function listHosts(hosts: readonly string[]): string {
  const names = hosts.slice(0, 3).map((host) => `\`${host}\``);
  return `${names.join(', ')}${hosts.length > 3 ? ` and ${hosts.length - 3} more` : ''}`;
}
