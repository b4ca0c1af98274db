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

interface Worded {
  readonly comparison: WordedComparison;
  /** The hosts that its entries for tasks name. */
  readonly namedHosts: ReadonlySet<string>;
}

/** Returns a function that words one of `compared`. */
export function openWording(compared: readonly Findings[]): (findings: Findings) => Worded {
  const secrets = compared.map(collectSecrets);
  const hidden: Hidden = {
    isSecret: anyOf(secrets.map(({ isSecret }) => isSecret)),
    replacedTexts: secrets.flatMap(({ replacedTexts }) => replacedTexts),
  };
  return ({ comparison, calls, warnings: aboutPlays }) => {
    if (calls === undefined) {
      const { uncomparedTasks } = comparison;
      const tasks = uncomparedTasks ? [describeUncomparedTasks(uncomparedTasks)] : [];
      return {
        comparison: { ...comparison, ...hidden, ...noEntries, tasks },
        namedHosts: new Set(),
      };
    }
    const { namedHosts, ...entries } = wordCalls(calls, aboutPlays, hidden);
    const warnings = [...(comparison.warnings ?? []), ...entries.warnings];
    return { comparison: { ...comparison, ...hidden, ...entries, warnings }, namedHosts };
  };
}
