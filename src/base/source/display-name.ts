/** File names for messages. */
import { isWithin, relativePath } from './relative-path.js';

/** Where the user is. */
export interface Viewpoint {
  readonly cwd: string;
  /** Set if the project is in this folder instead of `cwd`: a command has looked upward, or an operand names it. */
  readonly project?: string | undefined;
  /** Set in text for people: the files in this folder above `cwd` get relative names too. */
  readonly nearby?: string | undefined;
  /** Set in a review for people: the files of installed roles and collections outside the project get short names. */
  readonly shortensInstalled?: boolean | undefined;
}

/** The part of a path before the name of an installed collection or role, in the default places of `ansible-galaxy` and pip. */
const installFolder =
  /^.*\/(?:(?:\.|share\/)ansible\/(?:roles|collections\/ansible_collections)|\w+-packages\/ansible_collections)\//;

/** Returns a relative path for a file under `cwd`, in the project above it or nearby, and the absolute path otherwise. */
export function displayName(
  { cwd, project, nearby, shortensInstalled }: Viewpoint,
  path: string,
): string {
  const name = relativePath(cwd, path);
  if (project !== undefined && isWithin(project, path)) return name || '.';
  if (nearby !== undefined && name !== '' && isWithin(nearby, path)) return name;
  if (name !== '' && !name.startsWith('..')) return name;
  return shortensInstalled ? path.replace(installFolder, '…/') : path;
}

/** The folder in which Ansible is taken to run. Its `ansible.cfg` and `group_vars` count. */
export function runFolder({ cwd, project }: Viewpoint): string {
  return project ?? cwd;
}
