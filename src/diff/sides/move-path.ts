/** `diff OLD NEW` may compare two copies of a project. This finds a file of one copy in the other. */
import { join } from 'node:path';
import { isWithin, relativePath } from '../../base/source/relative-path.js';

/** The path that lies below the folder `to` as `path` lies below `from`. A path outside `from` stays as it is. */
export function movePath(path: string, from: string, to: string): string {
  return isWithin(from, path) ? join(to, relativePath(from, path)) : path;
}
