/** Exposes a work tree without the files that Git ignores, which are part of no commit. */
import { dirname, resolve, sep } from 'node:path';
import { memo } from '../data/memo.js';
import { fail, ok, type Result } from '../data/result.js';
import { overlay, type System } from '../platform/system.js';
import { ignoredFiles, listSubmodules } from './changed-files.js';
import type { GitFailure, Repository } from './repository.js';
import type { RevisionTree } from './revision-tree.js';

/** Whether Git ignores an absolute path, or a folder above it. Links are not followed. */
export type IgnoreTest = (path: string) => boolean;

/** The value is undefined if Git ignores nothing in the work tree and its submodules. */
export async function readIgnored(
  system: System,
  repository: Repository,
): Promise<Result<IgnoreTest | undefined, GitFailure>> {
  const ignored = new Set<string>();
  for (const { root } of [repository, ...(await listSubmodules(system, repository))]) {
    const paths = ignoredFiles(system, root);
    if (paths === undefined)
      return fail({ problem: `git cannot list the ignored files in \`${root}\`` });
    for (const path of paths) ignored.add(path);
  }
  if (ignored.size === 0) return ok(undefined);
  const folders = new Map<string, boolean>();
  const isIgnored: IgnoreTest = (path) =>
    ignored.has(path) || (dirname(path) !== path && memo(folders, dirname(path), isIgnored));
  return ok(isIgnored);
}

/** `disk` should remember where links lead. */
export function hideIgnored(disk: System, test: IgnoreTest): RevisionTree {
  const isIgnored = (path: string): boolean => {
    const absolute = resolve(disk.cwd, path);
    const target = disk.realPath(absolute);
    return test(absolute) || (target !== absolute && test(target));
  };
  const missing = { failure: 'missing', detail: 'Git ignores it' } as const;
  return {
    system: overlay(disk, {
      readFile: (path) => (isIgnored(path) ? missing : disk.readFile(path)),
      stampOf: (path) => (isIgnored(path) ? missing : disk.stampOf(path)),
      kindOf: (path) => (isIgnored(path) ? undefined : disk.kindOf(path)),
      listFolder(path) {
        if (isIgnored(path)) return undefined;
        const folder = disk.realPath(path) + sep;
        return disk.listFolder(path)?.filter((name) => !test(folder + name));
      },
    }),
    withUntracked: disk,
  };
}
