/** Asks Git whether it ignores any of some paths, which may lie in several repositories. */
import { basename, dirname, join } from 'node:path';
import { groupedBy } from '../data/grouped-by.js';
import type { System } from '../platform/system.js';
import { runGit } from './run-git.js';
import { workTreeOf } from './work-tree.js';
import { memo } from '../data/memo.js';

/** Also true if Git cannot say. A link counts as itself and as its target, and a repository as a folder of the one around it. */
export async function mayBeIgnored(system: System, paths: readonly string[]): Promise<boolean> {
  const [targets, trees] = [new Map<string, string>(), new Map<string, string | undefined>()];
  const places = paths.flatMap((path) => [
    system.realPath(path),
    join(
      memo(targets, dirname(path), (folder) => system.realPath(folder)),
      basename(path),
    ),
  ]);
  // The paths outside any repository are left out.
  const byTree = groupedBy([...new Set(places)], (path) =>
    memo(trees, dirname(path), (folder) => workTreeOf(system, folder)),
  );
  for (const [tree, own] of byTree) {
    const input = own.map((path) => `${path}\0`).join('');
    const run = await runGit(system, tree, ['check-ignore', '-z', '--stdin'], { input });
    if (run.ok || run.error.exitCode !== 1 || (await mayBeIgnored(system, [tree]))) return true;
  }
  return false;
}
