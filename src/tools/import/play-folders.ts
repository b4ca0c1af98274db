/** The folders of the playbooks that may run on an imported inventory, with their plays. */
import { dirname } from 'node:path';
import { openAnalysis, type Analysis } from '../../analysis/analysis.js';
import { findNearestConfig } from '../../ansible/environments/configured-sources.js';
import { findReplacingSetting } from '../../ansible/environments/inventory-setting.js';
import { resolveSources } from '../../ansible/environments/source-format.js';
import { findKind } from '../../ansible/files/file-kind.js';
import type { Files } from '../../ansible/files/files.js';
import type { Play, Project } from '../../analysis/playbooks/model.js';
import { walkOutsideRoles } from '../../analysis/playbooks/project-walk.js';
import { openProject } from '../../analysis/playbooks/project.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import type { System } from '../../base/platform/system.js';
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import { readSettingsFile } from '../../formats/ansible-config/read-config.js';

export interface PlayFolder {
  /** The real path. */
  readonly path: string;
  readonly project: Project;
  /** Empty if its playbooks cannot be parsed. */
  readonly plays: readonly Play[];
}

/** The projects around the sources, as they are before the import. */
export interface Playbooks {
  readonly analysis: Analysis;
  readonly projects: readonly Project[];
  readonly folders: readonly PlayFolder[];
}

/** `sources` are the arguments of `-i`, and `sourceFiles` the absolute paths of their files. */
export function openPlaybooks(
  system: System,
  sources: readonly string[],
  sourceFiles: readonly string[],
): Playbooks {
  const analysis = openAnalysis(system);
  const projects = openProjects(analysis.files, resolveSources(system, sources));
  return { analysis, projects, folders: listPlayFolders(projects, sourceFiles) };
}

/** The project of the sources, and that of the working directory if it is another. */
export function openProjects(files: Files, sources: readonly string[]): readonly Project[] {
  const own = openProject(files, { inventories: sources });
  const root = files.system.realPath(files.system.cwd);
  return isWithin(own.root, root)
    ? [own]
    : [own, openProject(files, { inventories: sources, root })];
}

export function listPlayFolders(
  projects: readonly Project[],
  sourceFiles: readonly string[],
): readonly PlayFolder[] {
  return projects.flatMap((project) => {
    const folders = groupByFolder(project);
    const playbooks = listOtherPlaybooks(project, new Set(folders.keys()), sourceFiles);
    if (playbooks.length === 0) return [...folders.values()];
    const { root, inventoryFolders: inventories } = project;
    const other = openProject(project.files.all, { inventories, playbooks, root });
    const unparsed = playbooks.map((path) => dirname(path));
    return [
      ...new Map([
        ...unparsed.map((path) => [path, { path, project: other, plays: [] }] as const),
        ...groupByFolder(other),
        ...folders,
      ]).values(),
    ];
  });
}

function groupByFolder(project: Project): ReadonlyMap<string, PlayFolder> {
  const groups = [...groupedBy(project.plays, ({ folder }) => folder.path)];
  return new Map(groups.map(([path, plays]) => [path, { path, project, plays }]));
}

/**
 * The playbooks beside variables folders that the project leaves out: broken ones, tests, and those
 * with an `ansible.cfg` of their own, unless that names another inventory.
 */
function listOtherPlaybooks(
  { files, root }: Project,
  covered: ReadonlySet<string>,
  sourceFiles: readonly string[],
): readonly string[] {
  const { system } = files;
  const outline = walkOutsideRoles(files.all, root);
  const mayUseSources = (folder: string): boolean => {
    const config = findNearestConfig(system, `${folder}/playbook`);
    if (config === undefined || config === files.all.config().file?.path) return true;
    const settings = readSettingsFile(system, config);
    return sourceFiles.some((path) => findReplacingSetting(system, settings, path) === undefined);
  };
  const parents = new Set(
    outline.varsParents
      .filter((folder) => !/(?:^|\/)molecule(?:\/|$)/.test(relativePath(root, folder)))
      .filter((folder) => !covered.has(folder) && mayUseSources(folder)),
  );
  return outline.files.filter((path) => {
    const source = parents.has(dirname(path)) ? files.readIf(path, () => true) : undefined;
    return source !== undefined && findKind(source) === 'playbook';
  });
}
