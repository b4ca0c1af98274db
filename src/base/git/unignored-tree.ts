/** Exposes a work tree without the files that Git ignores, which are part of no commit. */
import { join, resolve } from 'node:path';
import { overlay, type System } from '../platform/system.js';
import { pathAndParents } from '../source/path-and-parents.js';
import { ignoredFiles } from './changed-files.js';
import type { RevisionTree } from './revision-tree.js';

/** Undefined if Git ignores nothing in the work tree at `root`. */
export async function openUnignored(base: System, root: string): Promise<RevisionTree | undefined> {
  const ignored = new Set(await ignoredFiles(base, root));
  if (ignored.size === 0) return undefined;
  const isIgnored = (path: string): boolean => {
    const absolute = resolve(base.cwd, path);
    return [absolute, base.realPath(absolute)].some((spelling) =>
      pathAndParents(spelling).some((each) => ignored.has(each)),
    );
  };
  const missing = { failure: 'missing', detail: 'Git ignores it' } as const;
  return {
    system: overlay(base, {
      readFile: (path) => (isIgnored(path) ? missing : base.readFile(path)),
      stampOf: (path) => (isIgnored(path) ? missing : base.stampOf(path)),
      kindOf: (path) => (isIgnored(path) ? undefined : base.kindOf(path)),
      listFolder: (path) =>
        isIgnored(path)
          ? undefined
          : base.listFolder(path)?.filter((name) => !ignored.has(join(base.realPath(path), name))),
    }),
    withUntracked: base,
    fetchMissing: () => Promise.resolve(false),
    prefetch: () => Promise.resolve(),
  };
}
