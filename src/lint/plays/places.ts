/** Compares paths, so that a file which is also reached through a symbolic link counts once. */
import type { Project } from '../../analysis/playbooks/model.js';

export function isSamePath({ files }: Project, left: string, right: string): boolean {
  return files.realPath(left) === files.realPath(right);
}
