/** Formats the paths of merged variables for messages. */
import { pathText } from '../../base/text/path-text.js';
import type { Path } from './overlay.js';

/** The keys of a path, outermost first. */
function keysOf(path: Path): string[] {
  const keys: string[] = [];
  for (let current: Path | undefined = path; current !== undefined; current = current.parent)
    keys.unshift(current.key);
  return keys;
}

/** Formats a path that starts with a field of a tag or host, such as `transport.user`. */
export function writtenPath(path: Path): string {
  return pathText(keysOf(path));
}

/** Formats a path, starting with `vars`. */
export function variablePath(path: Path): string {
  return pathText(['vars', ...keysOf(path)]);
}
