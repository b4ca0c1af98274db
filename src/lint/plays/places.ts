/** Compares places in files, so that a file which is also reached through a symbolic link counts once. */
import type { Project } from '../../analysis/playbooks/model.js';
import type { Span } from '../../base/source/source.js';

/** A key that is equal for two spans if they start at the same place of the same file. */
export function keyOfRealSpan({ files }: Project, { source, start }: Span): string {
  return `${files.system.realPath(source.path)}:${start}`;
}

export function isSamePath({ files: { system } }: Project, left: string, right: string): boolean {
  return system.realPath(left) === system.realPath(right);
}
