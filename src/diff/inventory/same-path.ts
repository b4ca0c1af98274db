/** Compares absolute paths from two inventories that may be in different folders. */
import { isAbsolute } from 'node:path';
import { relativePath } from '../../base/source/relative-path.js';
import type { Both } from '../model/both.js';
import type { Side } from '../model/model.js';

/** Whether two paths are equal, either absolutely or relative to the folders of their inventories. */
export function samePath(sides: Both<Side>, old: string, current: string): boolean {
  if (old === current) return true;
  return (
    sides.old.folder !== sides.new.folder &&
    isAbsolute(old) &&
    isAbsolute(current) &&
    relativePath(sides.old.folder, old) === relativePath(sides.new.folder, current)
  );
}
