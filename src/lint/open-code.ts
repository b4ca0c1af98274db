/** Opens the input `code` of the rules. Environments with the same settings and playbooks get the same object. */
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
  const coreVersion =
    readingVersion ?? all.keepForAll(findCoreVersion, '', () => findCoreVersion(all.machine));
  const code = { project, shownFolder, coreVersion };
  // The services of an inventory count as its own plays.
  if (project.plays.some(({ service }) => service)) return code;
  // A play may include other files of tasks for each inventory, through `inventory_dir`.
  const key = [
    project.root,
    shownFolder,
    coreVersion,
    project.playbooks.map(({ path }) => path),
    listDistinctScopes(project).map(({ taskFiles }) => taskFiles),
  ];
  return all.keep(openCode, JSON.stringify(key), () => code);
}
