/** The files with which `ansible-galaxy` installs roles and collections, and the names in them. */
import { basename, dirname, join } from 'node:path';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { displayName } from '../../base/source/display-name.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import type { Node } from '../../formats/yaml/node.js';
import type { PlaybookFolder, Project } from './model.js';
import type { Gap, ProjectFiles } from './project-files.js';
import { readRequirements } from './requirement-entries.js';

/** Some projects list their roles in a `galaxy.yml`, which otherwise describes a collection. */
export function isRequirements(files: ProjectFiles, root: string, path: string): boolean {
  return (
    /requirements[/\\]?[^/\\]*\.ya?ml$/.test(relativePath(root, path)) ||
    (basename(path) === 'galaxy.yml' && !!files.readIf(path, (text) => /^[ -]*src:/m.test(text)))
  );
}

const lists = oncePerObject((_folder: PlaybookFolder) => new WeakMap<object, readonly string[]>());

/** The files beside the playbooks, their settings and above them, also in `roles/`, `collections/` and `requirements/`. */
export function listRequirements(files: ProjectFiles, folder: PlaybookFolder): readonly string[] {
  const { root, path, config } = folder;
  const above = pathAndParents(path).filter((parent) => isWithin(root, parent));
  const ofSettings = config.file ? [dirname(config.file.path)] : [];
  return memo(lists(folder), files, () =>
    [...new Set([root, path, ...above, ...ofSettings])]
      .flatMap((home) =>
        ['', 'roles', 'collections', 'requirements'].map((name) => join(home, name)),
      )
      .flatMap((parent) => files.listNames(parent).map((name) => join(parent, name)))
      .filter((file) => isRequirements(files, root, file)),
  );
}

/** The names under which the file installs roles and collections. */
export function readRequired(files: ProjectFiles, path: string): ReadonlySet<string> {
  const source = files.readIf(path, () => true);
  const parsed = source && files.all.parse(source);
  return parsed?.ok === true ? listNames(parsed.value) : new Set();
}

const listNames = oncePerObject(
  (root: Node): ReadonlySet<string> => new Set(readRequirements(root).map(({ name }) => name)),
);

const listAll = oncePerObject(({ files, plays }: Project): readonly string[] => {
  const folders = new Set(plays.map(({ folder }) => folder));
  return [...new Set([...folders].flatMap((folder) => listRequirements(files, folder)))];
});

/** The display name of the first file that names a missing role or its collection. */
export function findRequirements(project: Project, { kind, name, span }: Gap): string | undefined {
  if (kind !== 'missing-role') return undefined;
  const { files } = project;
  const collection = /^(\w+\.\w+)\./.exec(name)?.[1];
  // With the keyword `collections`, a short name may be in any collection that its file names.
  const hasKeyword = !name.includes('.') && span.source.text.includes('collections:');
  const keywords = hasKeyword ? (span.source.text.match(/\b\w+\.\w+\b/g) ?? []) : [];
  const names = [name, collection ?? name, ...keywords];
  const path = listAll(project).find((file) => {
    const required = readRequired(files, file);
    return names.some((word) => required.has(word));
  });
  return path && displayName(files.system, path);
}
