/** The paths of `group_vars` and `host_vars` folders, and of the files in them, which may be symbolic links. */
import { basename, dirname, join } from 'node:path';
import type { System } from '../../base/platform/system.js';
import { varsKinds } from '../../inventory/vars-files/vars-folder.js';

/** The paths of `group_vars` and `host_vars` in a folder, whether or not they exist. */
export function varsFoldersIn(parent: string): string[] {
  return varsKinds.map((kind) => join(parent, kind));
}

/**
 * Resolves the links among the folders of a path, but not a link at its end. The name of a link decides which group or
 * host the file is for.
 */
export function withRealFolder(system: System, path: string): string {
  return join(system.realPath(dirname(path)), basename(path));
}
