/**
 * Puts the changed tasks and files of several inventories into words that may be published. It first collects the
 * secrets of all of them, because a text that is hidden in one inventory must be hidden in the others too.
 */
import { type WordedComparison, noEntries } from '../model/comparison.js';
import type { Findings } from '../compare/compare-sides.js';
import { anyOf } from '../model/secret-paths.js';
import { type Hidden, collectSecrets } from './entries/collect-secrets.js';
import { describeUncomparedTasks } from './entries/unread-changes.js';
import { wordCalls } from './entries/word-calls.js';

/** Returns a function that words one of `compared`. */
export function openWording(
  compared: readonly Findings[],
): (findings: Findings) => WordedComparison {
  const secrets = compared.map(collectSecrets);
  const hidden: Hidden = {
    isSecret: anyOf(secrets.map(({ isSecret }) => isSecret)),
    replacedTexts: secrets.flatMap(({ replacedTexts }) => replacedTexts),
  };
  return ({ comparison, calls, warnings: aboutPlays }) => {
    const { uncomparedTasks, warnings = [] } = comparison;
    if (calls === undefined) {
      const tasks = uncomparedTasks ? [describeUncomparedTasks(uncomparedTasks)] : [];
      return { ...comparison, ...hidden, ...noEntries, tasks };
    }
    const entries = wordCalls(calls, aboutPlays, hidden);
    return { ...comparison, ...hidden, ...entries, warnings: [...warnings, ...entries.warnings] };
  };
}
