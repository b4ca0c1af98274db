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

/**
 * `compared` has the findings of all inventories. Returns a function that puts the findings of one of them into words.
 */
export function openWording(
  compared: readonly Findings[],
): (findings: Findings) => WordedComparison {
  const secrets = compared.map(collectSecrets);
  const hidden: Hidden = {
    isSecret: anyOf(secrets.map(({ isSecret }) => isSecret)),
    replacedTexts: secrets.flatMap(({ replacedTexts }) => replacedTexts),
  };
  return ({ comparison, calls, warnings: playWarnings }) => {
    const { uncomparedTasks, warnings: inventoryWarnings = [] } = comparison;
    // Without `calls`, no tasks were compared. If they should have been, one entry says why they were not.
    if (calls === undefined) {
      const tasks = uncomparedTasks ? [describeUncomparedTasks(uncomparedTasks)] : [];
      return { ...comparison, ...hidden, ...noEntries, tasks };
    }
    const entries = wordCalls(calls, playWarnings, hidden);
    return {
      ...comparison,
      ...hidden,
      ...entries,
      warnings: [...inventoryWarnings, ...entries.warnings],
    };
  };
}
