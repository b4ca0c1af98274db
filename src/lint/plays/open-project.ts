/**
 * Opens the playbooks and roles around an inventory, and prepares them as the inputs of the rules of `lint`.
 * Loads late: `validate` does not need it.
 */
import { dirname } from 'node:path';
import { openVarsUse, type VarsUseOptions } from '../../analysis/vars-use/vars-use.js';
import { openTyped } from '../../ansible/layers/open-inventory.js';
import { openProject, withServices } from '../../analysis/playbooks/project.js';
import { isFileLayer } from '../../analysis/vars-use/other-uses.js';
import { openVaultCopies } from '../../analysis/vars-use/vault-copies.js';
import { withoutText } from '../../ansible/ordinary/used-files.js';
import { decryptVarsFile } from '../../ansible/vars-files/decrypt-vars-file.js';
import type { VarsFile } from '../../inventory/resolve/host-files.js';
import { everything } from '../../inventory/resolve/select.js';
import type { LintedFiles } from '../inputs.js';
import type { ProjectRules } from '../linted.js';
import { readConfiguredLevels } from '../settings.js';
import { openInputs, type LintedProject } from '../open-inputs.js';
import { withDisabledHosts } from '../with-disabled.js';
import { findFilledGroups, findPossibleTargets } from './targeted-groups.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { listServices } from '../../analysis/playbooks/service-plays.js';
import { memo } from '../../base/data/memo.js';
import { workTreeOf } from '../../base/git/work-tree.js';
import { findNearestConfig } from '../../ansible/environments/configured-sources.js';
import type { PlaybookOptions } from '../../analysis/traces/named-plays.js';
import type { Files } from '../../ansible/files/files.js';

/** The options that say which playbooks are linted, such as `--playbook` and `--playbook-dir`. */
export type PlaybookChoice = Pick<PlaybookOptions, 'playbooks' | 'playbookDir'> &
  Pick<VarsUseOptions, 'opened'> &
  Pick<LintedFiles, 'shownFolder'>;

/**
 * Opens the project twice. `use` has all its playbooks, and finds what uses a variables file. `named` has only the
 * playbooks of `--playbook`, or all if there are none.
 */
export function openLintedProject(
  files: Files,
  inventories: readonly string[],
  { playbooks, playbookDir, opened, shownFolder }: PlaybookChoice,
): LintedProject {
  const use = openVarsUse(files, inventories, { playbooks, opened });
  const named =
    playbooks.length === 0
      ? use.project
      : openProject(files, { ...opened, inventories, playbooks });
  return { use, named, playbookDir, shownFolder };
}

/**
 * Returns what the rules for these typed inventories need from the project around them. The inventories share one
 * project.
 */
export function openProjectRules(
  files: Files,
  inventories: readonly string[],
  options: PlaybookChoice,
): ProjectRules {
  const { system } = files;
  const project = openLintedProject(files, inventories, options);
  // The decrypted `group_vars` and `host_vars` by their paths. `decrypt` fills it before the rules run.
  const decrypted = new Map<string, VarsFile>();
  // Prepares the inputs of the rules for one inventory. `merged` is that inventory with the other sources of
  // `ansible.cfg`.
  const openInputsOf: ProjectRules['openInputs'] = ({ loaded, resolved }, merged) => {
    const inventory = merged ?? openTyped(files, loaded, { whole: resolved });
    for (const [path, file] of decrypted) memo(inventory.varsFiles, path, () => file);
    // The first document is the inventory's own file.
    const includedFiles = loaded.workspace.documents.slice(1).map(({ source }) => source.path);
    // `narrowTo` makes the project's other inventories count as other environments, but not the files that this
    // inventory includes.
    const needsNarrowing = inventories.length > 1 || includedFiles.length > 0;
    const use = needsNarrowing ? project.use.narrowTo(inventory.path, includedFiles) : project.use;
    // Several inventories share a project, but each adds its own services to it as plays.
    const services = listServices(inventory);
    const projectWithServices = withServices(use.project, services);
    return openInputs(inventory, inventory.select(everything).value, {
      ...project,
      use: { ...use, project: projectWithServices },
      // Without `--playbook`, `named` and `use.project` are one object, and they stay one.
      named:
        project.named === use.project ? projectWithServices : withServices(project.named, services),
    });
  };
  return {
    levels: readConfiguredLevels(system),
    findTarget: findPossibleTargets(project.use),
    mayFill: findFilledGroups(project.use),
    openInputs: openInputsOf,
    // Decrypts the `group_vars` and `host_vars` of all hosts. `withoutText` keeps the plain text out of excerpts, and
    // `matchCopies` lets a secret compare as equal to the same one in a `!vault` value of the inventory.
    async decrypt(resolution, keyring) {
      const layers = resolution.valid
        ? openInputsOf(withDisabledHosts(resolution)).files.listLayers()
        : [];
      const matchCopies = openVaultCopies(resolution.resolved.inventory, keyring);
      for (const file of layers.filter(isFileLayer)) {
        const { path } = file.vars.source;
        if (!file.isEncrypted) continue;
        const opened =
          decrypted.get(path) ?? withoutText(await decryptVarsFile(files, file, keyring));
        decrypted.set(path, await matchCopies(opened));
      }
    },
  };
}

/**
 * Returns a function that finds the project of one of `inventories`. Inventories with the same Git work tree and
 * `ansible.cfg` share a project, which is read once.
 */
export function openProjectsOf(
  files: Files,
  inventories: readonly string[],
  options: PlaybookChoice,
): (inventory: string) => ProjectRules {
  const { system } = files;
  const identify = (path: string): string =>
    `${workTreeOf(system, dirname(path)) ?? ''}\n${findNearestConfig(system, path) ?? ''}`;
  const inventoriesByProject = groupedBy(inventories, identify);
  const projects = new Map<string, ProjectRules>();
  return (path) =>
    memo(projects, identify(path), (key) =>
      openProjectRules(files, inventoriesByProject.get(key) ?? [path], options),
    );
}
