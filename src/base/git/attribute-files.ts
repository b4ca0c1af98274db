/** Finds the places where a `.gitattributes` can give files a filter, such as that of git-crypt. */
import { dirname, join } from 'node:path';
import type { System } from '../platform/system.js';
import { pathAndParents } from '../source/path-and-parents.js';
import { isWithin } from '../source/relative-path.js';
import { workTreeOf } from './work-tree.js';

/** The paths of `.gitattributes` above these files, within their work trees, whether they exist or not. */
export function listAttributeFiles(system: System, files: readonly string[]): readonly string[] {
  const folders = new Set(files.map((path) => dirname(system.realPath(path))));
  const above = [...folders].flatMap((folder) => {
    const tree = workTreeOf(system, folder);
    return tree === undefined ? [] : pathAndParents(folder).filter((each) => isWithin(tree, each));
  });
  return [...new Set(above)].map((folder) => join(folder, '.gitattributes'));
}
