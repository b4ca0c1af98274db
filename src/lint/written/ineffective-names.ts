/**
 * Finds variables whose name keeps their value from having an effect:
 *
 *     group_names: [web]    # Ansible sets this name itself (an *own* name), and replaces the value
 *     become_user: app      # a setting without its prefix, for `ansible_become_user`
 *
 * A replaced value is not reported if only `hostvars` or an expression of the inventory reads it, and can still get it.
 */
import { findWrittenUses, isUsed, lineAround, type Use } from '../../analysis/search/uses.js';
import { findKind } from '../../ansible/files/file-kind.js';
import { isHiddenByAnsible, isOwnName, isSetOnTop } from '../../ansible/layers/own-names.js';
import { listRoles } from '../../analysis/playbooks/all-files.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { isWithin } from '../../base/source/relative-path.js';
import { textAt } from '../../base/source/source.js';
import { reservedByAnsible } from '../../inventory/check/ansible-names.js';
import type { LintedFiles, ProjectInputs } from '../inputs.js';
import { listVariables, type Variable } from '../plays/inventory-variables.js';
import { holdsAnchor } from '../removal-edits.js';
import { asHint } from '../seriousness.js';

/** Settings of the connection, without their prefix. Plain words such as `user` and `port` mean other things too. */
const settings =
  /^(?:become(?:_(?:user|method|pass|password|flags|exe))?|connection|remote_user|python_interpreter|(?:ssh_)?private_key_file|ssh_(?:host|port|user|pass|password|common_args|extra_args))$/;

export function findIneffectiveNames(
  files: LintedFiles,
  { hosts }: Partial<ProjectInputs>,
): readonly Foldable[] {
  // An entry with a YAML anchor may be there only for its aliases.
  const variables = listVariables(files, hosts).filter(
    ({ name, entry }) => (isOwnName(name) || settings.test(name)) && !holdsAnchor(entry),
  );
  return [...groupedBy(variables, ({ name }) => name)].flatMap(([name, places]) => {
    const findings = (isOwnName(name) ? checkOwnName : checkSetting)(name, places, files);
    return findings.map((finding) => ({
      diagnostic: finding,
      // `lint/unread-variable` says more, since it names the variable that was meant.
      explainedBy:
        finding.code === 'lint/missing-prefix' && finding.severity === 'warning'
          ? [{ ...finding, code: 'lint/unread-variable' as const }]
          : [],
      fold: { key: name, name, describe: () => finding.message },
    }));
  });
}

const advice: Readonly<Record<string, string>> = {
  environment:
    'give it another name; to set environment variables, pass that to the keyword `environment` of a play',
  vars: 'move its keys up one level, or give it another name',
};

/** Checks the places that set a name which Ansible sets itself. */
function checkOwnName(
  name: string,
  places: readonly Variable[],
  files: LintedFiles,
): readonly Diagnostic[] {
  const { project } = files;
  const expressionFiles = listExpressionFiles(files);
  // `isSetOnTop` says whether Ansible's value beats all others for a read in a `role`, in a `task` outside roles, or
  // through `hostvars`. A name such as `role_name` is replaced only in roles, so it counts only if all its reads are
  // there.
  const isOnlyInRoles = isSetOnTop(name, 'role') && !isSetOnTop(name, 'task');
  const isInRole = ({ span }: Use): boolean =>
    listRoles(project).installed.some(({ path }) => isWithin(path, span.source.path));
  const uses = findWrittenUses(project, name).filter(
    ({ span }) => !expressionFiles.has(span.source.path),
  );
  const reads = uses.filter(({ how }) => how === 'name');
  if (isOnlyInRoles && (reads.length === 0 || !reads.every(isInRole))) return [];
  // `hostvars`, and plugins such as `constructed`, can get the value that tasks do not.
  const arrivesInHostvars =
    isSetOnTop(name, 'role') &&
    !isSetOnTop(name, 'hostvars') &&
    uses.some(({ span }) => textAt(lineAround(span)).includes('hostvars'));
  // Matches the name in an expression, but not as the key in `name: value`.
  const mentionButNoKey = new RegExp(`\\b${name}\\b(?!["']?:)`);
  const mayArrive =
    arrivesInHostvars ||
    files.sources.some(({ path, text }) => expressionFiles.has(path) && mentionButNoKey.test(text));
  const [read] = reads;
  // The value is of use if it may arrive somewhere, and no task reads the name in vain.
  if (mayArrive && read === undefined) return [];
  const message = `Ansible sets \`${name}\` itself, so ${isOnlyInRoles ? 'roles' : 'tasks'} never see this value`;
  // For some names, a value in `host_vars` beats Ansible's, so each place is judged by the kind of file it is in.
  return places
    .filter(({ layer }) => isHiddenByAnsible(name, 'role', () => [layer]))
    .map(({ entry }) =>
      diagnostic('lint/replaced-by-ansible', entry, message, {
        related: read ? [{ span: read.span, message: "this gets Ansible's value" }] : [],
        help: advice[name] ?? 'give it another name, or remove it',
      }),
    );
}

/**
 * The paths of the inventory's sources that may have expressions: typed inventories, and the settings of plugins such
 * as `constructed`. `scanned` has the files in Ansible's own formats, and so no typed inventory.
 */
function listExpressionFiles({ scanned, sources }: LintedFiles): ReadonlySet<string> {
  const scannedPaths = new Set(scanned.map(({ root }) => root.source.path));
  return new Set(
    sources
      .filter((source) => !scannedPaths.has(source.path) || findKind(source) === 'dynamic')
      .map(({ path }) => path),
  );
}

/** Checks the places that set a setting without its prefix. */
function checkSetting(
  name: string,
  places: readonly Variable[],
  { project, sources }: LintedFiles,
): readonly Diagnostic[] {
  if (isUsed(project, name, sources)) return [];
  const setting = name === 'remote_user' ? 'ansible_user' : `ansible_${name}`;
  // A role may have a variable `ssh_port`, but hardly one that is named like a keyword.
  const isKeyword = reservedByAnsible.has(name) || name.startsWith('become_');
  const mayBeRead = !isKeyword && listRoles(project).missing.length > 0;
  const doubt = mayBeRead ? 'unless a role that is not installed reads it, ' : '';
  const message = `${doubt}\`${name}\` has no effect: nothing reads it, and Ansible's setting is \`${setting}\``;
  return places.map(({ entry }) => {
    const help = `rename it to \`${setting}\` if it should apply to every task, or remove it`;
    const finding = diagnostic('lint/missing-prefix', entry, message, { help });
    return mayBeRead ? asHint(finding) : finding;
  });
}
