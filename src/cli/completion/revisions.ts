/** Lists the branches and tags of the repository that contains a folder. */
import { byCodePoint } from '../../base/data/order.js';
import { answerOf, runGitNow } from '../../base/git/run-git.js';
import type { System } from '../../base/platform/system.js';

const kinds = ['refs/heads', 'refs/tags', 'refs/remotes'];

/** `HEAD`, then every branch and tag by its short name. Empty if Git names none. */
export function revisionsAround(system: System, folder: string): readonly string[] {
  const run = runGitNow(system, folder, ['for-each-ref', '--format=%(refname:lstrip=2)', ...kinds]);
  const names = new Set(answerOf(run)?.match(/.+/g));
  return names.size === 0 ? [] : ['HEAD', ...[...names].sort(byCodePoint)];
}
