/**
 * Lints an inventory in Ansible's own formats: runs all rules, applies ignore comments and the levels
 * in `ansible.cfg`, and folds findings with one cause.
 * Loads late: only `lint` of an unconverted inventory needs it.
 */
import { findUnusedVarsFiles } from '../../ansible/file-use/unused-vars-files.js';
import { foldValue } from '../../ansible/layers/fold.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { openPlayFolders } from '../../ansible/vars-files/precedence.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { once } from '../../base/data/memo.js';
import { secretsOf } from '../../base/diagnostics/conceal.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { isWithin } from '../../base/source/relative-path.js';
import { counted } from '../../base/text/counted.js';
import { someNames } from '../../base/text/some-names.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { foldFindings, type Foldable } from '../../base/diagnostics/folding.js';
import { findDuplicateKeys } from './unconverted/duplicate-keys.js';
import { findIgnoredPorts } from './unconverted/ignored-ports.js';
import { findMisreadLines } from './unconverted/ini-values.js';
import { lintValues } from './unconverted/lint-values.js';
import { collectOverrides } from './unconverted/overrides.js';
import { findIneffectivePriorities } from './unconverted/priorities.js';
import { scanFiles } from './unconverted/scanned-file.js';
import { createSilencer } from './unconverted/silence.js';
import { findDoubtfulSettings } from './unconverted/doubtful-settings.js';
import { openPlayViews, type HostLayers, type PlayViews } from './play-views.js';
import { lintPlays, type LintedProject } from './plays/lint-plays.js';
import { asHint } from './seriousness.js';
import { applyLevels } from './apply-levels.js';
import { readConfiguredLevels } from './settings.js';
import type { VarsFolder } from '../../ansible/vars-files/vars-folder.js';
import { listAllFiles } from '../../inventory/resolve/host-files.js';

/** `earlier` are the warnings from reading the inventory. */
export function lintUnconverted(
  inventory: OpenInventory,
  resolved: ResolvedInventory,
  project: LintedProject,
  earlier: readonly Diagnostic[],
): readonly Diagnostic[] {
  const { loaded } = inventory;
  const { system } = inventory.files;
  const { use, playbookDir } = project;
  const views = openPlayViews(inventory, resolved, use.project.plays, playbookDir);
  const hosts = views.all.flatMap((view) => view.listHosts());
  const folders = listVarsFolders(inventory, views);
  const files = scanFiles(inventory, folders);
  const overrides = collectOverrides(hosts);
  const doubtful = findDoubtfulSettings(hosts, files);
  const owners = {
    group_vars: new Set(inventory.listGroups().map(({ name }) => name)),
    host_vars: new Set(loaded.inventory.hosts.map(({ name }) => name)),
  };
  const single = [
    ...earlier,
    ...findUnusedVarsFiles(use, folders, owners),
    ...findIgnoredPorts(files, portFinder(hosts)),
    ...findIneffectivePriorities(files, overrides.overrides),
  ];
  const findings: readonly Foldable[] = [
    ...single.map((diagnostic) => ({ diagnostic })),
    ...files.flatMap(findDuplicateKeys),
    ...findMisreadLines(files, use.text),
    ...lintValues(overrides, inventory.listGroups(), use),
    ...lintPlays(inventory, resolved, project, views),
    ...doubtful,
    ...reportUnread(views),
  ];
  const silencer = createSilencer(system, files);
  const levels = readConfiguredLevels(system);
  const unsilenced = silencer
    .filter(findings, ({ diagnostic }) => diagnostic)
    .map((finding) => ({ ...finding, diagnostic: silencer.advise(finding.diagnostic) }));
  const ofSettings = [
    ...silencer.checkComments(({ source: { path } }) =>
      folders.some((folder) => isWithin(folder.path, path) && use.findInOthers(folder.path, 'all')),
    ),
    ...levels.diagnostics,
  ].map((diagnostic) => ({ diagnostic }));
  const secrets = [secretsOf(doubtful.map(({ diagnostic }) => diagnostic))];
  return foldFindings(applyLevels([...unsilenced, ...ofSettings], levels)).map((finding) => ({
    ...finding,
    secrets: [...(finding.secrets ?? []), ...secrets],
  }));
}

/** Those beside the inventory, beside each playbook, and in the working directory. */
function listVarsFolders(inventory: OpenInventory, views: PlayViews): readonly VarsFolder[] {
  const { system } = inventory.files;
  const folders = [undefined, ...views.all.map(({ folder }) => folder)].flatMap(
    (folder) => openPlayFolders(system, inventory.readSettings(folder)).all,
  );
  return [...groupedBy(folders, ({ path }) => system.realPath(path)).values()].map(
    ([first]) => first,
  );
}

function portFinder(hosts: readonly HostLayers[]): (host: string) => string | undefined {
  const byName = once(() => new Map(hosts.map(({ name, layers }) => [name, layers])));
  return (host) => {
    const port = foldValue(byName().get(host) ?? [], 'ansible_port');
    return port !== undefined && 'value' in port ? String(port.value) : undefined;
  };
}

/** An encrypted file and a plugin that was not run are limits of this check, and not faults of the project. */
function reportUnread(views: PlayViews): readonly Foldable[] {
  const unread = views.all.flatMap((view) => view.listUnread());
  const encrypted = new Set(
    views.all
      .flatMap((view) => listAllFiles(view.listHosts().map(({ host }) => host)))
      .flatMap((file) =>
        file.isEncrypted && file.unread !== undefined ? file.vars.source.path : [],
      ),
  );
  const describe = (names: readonly string[]): string =>
    `${counted(names.length, 'encrypted file')} were not checked: ${someNames(names)}`;
  return [...groupedBy(unread, ({ message }) => message).values()].map(([diagnostic]) => {
    const { path, name } = diagnostic.span.source;
    if (diagnostic.code === 'ansible/unread-vars-file' && encrypted.has(path))
      return { diagnostic: asHint(diagnostic), fold: { key: '', name, describe } };
    return {
      diagnostic: diagnostic.code === 'import/needs-running' ? asHint(diagnostic) : diagnostic,
    };
  });
}
