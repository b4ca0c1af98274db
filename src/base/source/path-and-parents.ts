/** Lists the folders above an absolute path. */
import { dirname } from 'node:path';

/** The path itself, then each folder above it up to the root. */
export function pathAndParents(path: string): readonly string[] {
  const parent = dirname(path);
  return parent === path ? [path] : [path, ...pathAndParents(parent)];
}
