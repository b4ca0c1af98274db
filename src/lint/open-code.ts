/**
 * Builds `code`, the input of the lint rules that need only playbooks and roles, and no inventory. Environments such as
 * `staging` and `production` get the same object if their settings and playbooks are the same, so that these rules run
 * only once for both.
 */
import type { Project } from '../analysis/playbooks/model.js';
import { listDistinctScopes } from '../analysis/playbooks/scope-files.js';
import { findCoreVersion } from '../analysis/templates/controller.js';
import type { LintedCode } from './inputs.js';

/** `readingVersion` is the version of the ansible-core that has read the inventory, if one has. */
export function openCode(
  project: Project,
  shownFolder: string | undefined,
  readingVersion?: string,
): LintedCode {
  const { all } = project.files;
  // `keepForAll` and `keep` are caches, by an owner and a key. The first is shared even by different `ansible.cfg`.
  const coreVersion =
    readingVersion ?? all.keepForAll(findCoreVersion, '', () => findCoreVersion(all.machine));
  const code = { project, shownFolder, coreVersion };
  // The services of a typed inventory count as plays, and belong to that inventory alone. So its code is not shared.
  if (project.plays.some(({ service }) => service)) return code;
  // The key has the included files of tasks, since a play may include others for each inventory, through
  // `inventory_dir`.
  const key = [
    project.root,
    shownFolder,
    coreVersion,
    project.playbooks.map(({ path }) => path),
    listDistinctScopes(project).map(({ taskFiles }) => taskFiles),
  ];
  return all.keep(openCode, JSON.stringify(key), () => code);
}
