/** Lets a side read some of its files from elsewhere, such as the disk or the other side. */
import type { System } from '../../base/platform/system.js';

/** The functions that read one path, each from the system that `pick` chooses for it. */
export function readThrough(
  pick: (path: string) => System,
): Pick<System, 'readFile' | 'stampOf' | 'kindOf'> {
  return {
    readFile: (path) => pick(path).readFile(path),
    stampOf: (path) => pick(path).stampOf(path),
    kindOf: (path) => pick(path).kindOf(path),
  };
}

/** The names in a folder with the added ones. Undefined if there is no folder, and nothing to add. */
export function joinNames(
  names: readonly string[] | undefined,
  added: readonly string[] = [],
): readonly string[] | undefined {
  return added.length === 0 ? names : [...new Set([...(names ?? []), ...added])].sort();
}
