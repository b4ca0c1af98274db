/**
 * Finds the files with which `ansible-galaxy` installs roles and collections, such as `requirements.yml`, and says
 * whether they list a missing role.
 */
import { basename, dirname, join } from 'node:path';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { displayName } from '../../base/source/display-name.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import type { Node } from '../../formats/yaml/node.js';
import { type PlaybookFolder, type Project, listPlayFolders } from './model.js';
import type { Gap, ProjectFiles } from './project-files.js';
import { readRequirements } from './requirement-entries.js';
import { readYaml } from './read-yaml.js';
import { listVisible } from './collections.js';

/**
 * Whether a file lists requirements. Some projects list their roles in a `galaxy.yml`, which otherwise describes a
 * collection.
 */
export function isRequirements(files: ProjectFiles, root: string, path: string): boolean {
  return (
    /requirements[/\\]?[^/\\]*\.ya?ml$/.test(relativePath(root, path)) ||
    (basename(path) === 'galaxy.yml' && !!files.readIf(path, (text) => /^[ -]*src:/m.test(text)))
  );
}

const lists = oncePerObject((_folder: PlaybookFolder) => new WeakMap<object, readonly string[]>());

/**
 * The files of requirements in the folder of the playbooks, in the folders above it and beside `ansible.cfg`. The
 * subfolders `roles/`, `collections/` and `requirements/` of each are searched too.
 */
export function listRequirements(files: ProjectFiles, folder: PlaybookFolder): readonly string[] {
  const { root, path, config } = folder;
  const above = pathAndParents(path).filter((parent) => isWithin(root, parent));
  const ofSettings = config.file ? [dirname(config.file.path)] : [];
  return memo(lists(folder), files, () =>
    [...new Set([root, path, ...above, ...ofSettings])]
      .flatMap((home) =>
        ['', 'roles', 'collections', 'requirements'].map((name) => join(home, name)),
      )
      .flatMap((parent) => listVisible(files.system, parent))
      .filter((file) => isRequirements(files, root, file)),
  );
}

/** The names under which the file installs roles and collections. */
export function readRequired(files: ProjectFiles, path: string): ReadonlySet<string> {
  const root = readYaml({ files }, path);
  return root ? listNames(root) : new Set();
}

const listNames = oncePerObject(
  (root: Node): ReadonlySet<string> => new Set(readRequirements(root).map(({ name }) => name)),
);

/** The files of requirements for all playbooks. */
export const listAllRequirements = oncePerObject((project: Project): readonly string[] => [
  ...new Set(listPlayFolders(project).flatMap((folder) => listRequirements(project.files, folder))),
]);

/**
 * The display name of the first file of requirements that lists the role of a `missing-role` gap, or its collection.
 */
export function findRequirements(project: Project, { kind, name, span }: Gap): string | undefined {
  if (kind !== 'missing-role') return undefined;
  const { files } = project;
  const collection = /^(\w+\.\w+)\./.exec(name)?.[1];
  // With the keyword `collections`, a short name may be in any collection that its file names.
  const hasKeyword = !name.includes('.') && span.source.text.includes('collections:');
  const collectionsInFile = hasKeyword ? (span.source.text.match(/\b\w+\.\w+\b/g) ?? []) : [];
  const names = [name, collection ?? name, ...collectionsInFile];
  const path = listAllRequirements(project).find((file) => {
    const required = readRequired(files, file);
    return names.some((word) => required.has(word));
  });
  return path && displayName(files.system, path);
}
