/** File names for messages. */
import { relativePath } from './relative-path.js';

/** Returns a relative path for a file under `cwd`, and the absolute path otherwise. */
export function displayName(cwd: string, path: string): string {
  const name = relativePath(cwd, path);
  return name === '' || name.startsWith('..') ? path : name;
}
