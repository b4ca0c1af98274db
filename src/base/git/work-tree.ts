/** Finds Git work trees without running Git. */
import { dirname, join } from 'node:path';
import type { System } from '../platform/system.js';

/** Returns the root of the work tree that contains a folder. A home directory under version control does not count. */
export function workTreeOf(system: System, folder: string): string | undefined {
  for (let root = folder; root !== system.env.HOME && root !== dirname(root); root = dirname(root))
    if (system.kindOf(join(root, '.git')) !== undefined) return root;
  return undefined;
}
