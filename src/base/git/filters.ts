/** Reads the attribute `filter`, by which Git hands a file to a program such as git-crypt before it commits it. */
import type { System } from '../platform/system.js';
import { answerOf, runGitNow } from './run-git.js';

/** Maps those of the paths that have a filter to its name. They need not exist. Undefined if Git fails. */
export function readFilters(
  system: System,
  workTree: string,
  paths: readonly string[],
): ReadonlyMap<string, string> | undefined {
  const input = paths.map((path) => `${path}\0`).join('');
  const args = ['check-attr', '-z', '--stdin', 'filter'];
  const answer = answerOf(runGitNow(system, workTree, args, input));
  if (answer === undefined) return undefined;
  const filters = new Map<string, string>();
  for (const [, path = '', filter = ''] of answer.matchAll(/([^\0]+)\0filter\0([^\0]*)\0/gy))
    if (filter !== 'unspecified' && filter !== 'unset') filters.set(path, filter);
  return filters;
}

/** The filter of a named key is `git-crypt-NAME`. */
export function isGitCryptFilter(filter: string | undefined): boolean {
  return filter?.startsWith('git-crypt') === true;
}
