/**
 * Takes an entry of `requirements.yml`, and finds the *copy* of that role or collection which the plays read: its
 * folder, and the version that `ansible-galaxy` has recorded there. The review can then say whether it has seen the old
 * or the new version.
 */
import { join } from 'node:path';
import { findCollection, listCollections } from '../../analysis/playbooks/collections.js';
import { textOf } from '../../analysis/playbooks/fields.js';
import { findRole } from '../../analysis/playbooks/locations.js';
import { type Project, listPlayFolders } from '../../analysis/playbooks/model.js';
import { readYaml } from '../../analysis/playbooks/read-yaml.js';
import {
  nameOfRepository,
  readVersion,
  type Requirement,
} from '../../analysis/playbooks/requirement-entries.js';
import { oncePerObject } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';

export interface Copy {
  /** The name by which plays use it. */
  readonly name: string;
  /** The real path of its folder. */
  readonly path: string;
  readonly version: string | undefined;
}

/** Playbooks in different folders may find different copies. */
export function listCopies(
  project: Project,
  { type, name: written }: Requirement,
): readonly Copy[] {
  const { files } = project;
  if (type === 'role')
    return listPlayFolders(project)
      .flatMap((folder) => findRole(files, written, { folder, collections: [] })?.path ?? [])
      .map((path) => ({
        name: written,
        path,
        version: readVersion(readYaml(project, join(path, 'meta', '.galaxy_install_info'))),
      }));
  // An entry may name a Git repository instead of a collection.
  const name = isCollectionName(written) ? written : indexRepositories(project).get(written);
  if (name === undefined) return [];
  return listPlayFolders(project)
    .flatMap((folder) => findCollection(files.system, folder, name) ?? [])
    .map((path) => ({
      name,
      path: files.system.realPath(path),
      version: readVersion(readManifest(project, path)),
    }));
}

export function isCollectionName(name: string): boolean {
  return /^\w+\.\w+$/.test(name);
}

export const listAllCollections = oncePerObject((project: Project) =>
  listPlayFolders(project).flatMap((folder) => listCollections(project.files.system, folder)),
);

/** Maps the name of a repository to the collection whose manifest names it, or to undefined if several do. */
const indexRepositories = oncePerObject((project: Project) => {
  const names = new Map<string, string | undefined>();
  for (const { name, path } of listAllCollections(project)) {
    const url = textOf(nodeAt(readManifest(project, path), 'repository')) ?? '';
    const repository = nameOfRepository(url);
    const isAmbiguous = names.has(repository) && names.get(repository) !== name;
    names.set(repository, isAmbiguous ? undefined : name);
  }
  return names;
});

function readManifest(project: Project, folder: string): Node | undefined {
  return (
    nodeAt(readYaml(project, join(folder, 'MANIFEST.json')), 'collection_info') ??
    readYaml(project, join(folder, 'galaxy.yml'))
  );
}
