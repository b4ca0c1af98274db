/** Compares absolute paths from two inventories that may be in different folders. */
import { isAbsolute } from 'node:path';
import { relativePath } from '../../base/source/relative-path.js';

/** Whether two paths are equal, either absolutely or relative to the folders of their inventories. */
export function samePath(
  folders: Readonly<Record<'old' | 'new', string>>,
  old: string,
  current: string,
): boolean {
  if (old === current) return true;
  return (
    folders.old !== folders.new &&
    isAbsolute(old) &&
    isAbsolute(current) &&
    relativePath(folders.old, old) === relativePath(folders.new, current)
  );
}
