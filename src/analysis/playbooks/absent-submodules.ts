/**
 * Explains a missing role or playbook by a Git submodule that is not checked out. The result is a gap, the record of
 * something that could not be read, with a message such as:
 *
 *     the role `web` is in the submodule `roles/web`, which is not checked out (run `git submodule update --init`)
 */
import { join, resolve, sep } from 'node:path';
import { displayName } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { Span } from '../../base/source/source.js';
import { listEmptySubmodules } from '../../ansible/files/absent-submodules.js';
import { listRoleFolders } from './locations.js';
import type { PlaybookFolder } from './model.js';
import type { Gap, ProjectFiles } from './project-files.js';

const advice = 'run `git submodule update --init`';

/** The end of a message that starts with the names of several roles or playbooks. */
export const inAbsentSubmodules = `are missing, and Ansible looks for them in submodules that are not checked out (${advice})`;

/** The gap for a role that was not found, if Ansible would look for it in such a submodule. */
export function noteRoleInSubmodule(
  files: ProjectFiles,
  folder: PlaybookFolder,
  { name, span }: { readonly name: string; readonly span: Span },
): Gap | undefined {
  const submodules = listEmptySubmodules(files.all, folder.path);
  if (submodules.length === 0) return undefined;
  const { system } = files;
  const places = listRolePlaces(files, folder, name);
  const collection = /^(\w+)\.(\w+)\./.exec(name)?.slice(1) ?? [];
  const collectionFolder = sep + join('ansible_collections', ...collection);
  const exact = submodules.find((path) => places.includes(path) || path.endsWith(collectionFolder));
  // A submodule with many roles need not have this one.
  const path =
    exact ?? submodules.find((parent) => places.some((place) => isWithin(parent, place)));
  if (path === undefined) return undefined;
  const submodule = displayName(system, path);
  const message = `the role \`${name}\` ${exact ? 'is' : 'may be'} ${describePlace(submodule)}`;
  return files.keepGap({ kind: 'missing-role', name, span, message, isRole: true, submodule });
}

/** The real paths at which the playbooks of a folder would find a role that is in no collection. */
export function listRolePlaces(
  { system }: ProjectFiles,
  folder: PlaybookFolder,
  name: string,
): readonly string[] {
  return [...listRoleFolders(system, folder), folder.path].map((parent) =>
    system.realPath(resolve(parent, name)),
  );
}

/** The gap for an imported playbook that does not exist, if its `path` leads into such a submodule. */
export function notePlaybookInSubmodule(
  files: ProjectFiles,
  folder: PlaybookFolder,
  { name, span, path }: { readonly name: string; readonly span: Span; readonly path: string },
): Gap | undefined {
  const parent = listEmptySubmodules(files.all, folder.path).find((absent) =>
    isWithin(absent, path),
  );
  if (parent === undefined) return undefined;
  const submodule = displayName(files.system, parent);
  const message = `the playbook \`${name}\` is ${describePlace(submodule)}`;
  return files.keepGap({ kind: 'missing-playbook', name, span, message, submodule });
}

function describePlace(submodule: string): string {
  return `in the submodule \`${submodule}\`, which is not checked out (${advice})`;
}
