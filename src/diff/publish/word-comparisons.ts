/**
 * Puts the changed tasks and files of several inventories into words that may be published. It first collects the
 * secrets of all of them, because a text that is hidden in one inventory must be hidden in the others too.
 */
import { once } from '../../base/data/memo.js';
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
  const hidden = once((): Hidden => {
    const all = compared.map(collectSecrets);
    return {
      isSecret: anyOf(all.map(({ isSecret }) => isSecret)),
      replacedTexts: all.flatMap(({ replacedTexts }) => replacedTexts),
    };
  });
  return (findings) => word(findings, hidden());
}

function word({ comparison, calls, warnings: foundWarnings }: Findings, hidden: Hidden): Worded {
  const general = { ...comparison, ...hidden };
  if (calls === undefined) {
    const { uncomparedTasks } = comparison;
    const tasks = uncomparedTasks ? [describeUncomparedTasks(uncomparedTasks)] : [];
    return { comparison: { ...general, ...noEntries, tasks }, namedHosts: new Set() };
  }
  const { namedHosts, ...entries } = wordCalls(calls, foundWarnings, hidden);
  const warnings = [...(comparison.warnings ?? []), ...entries.warnings];
  return { comparison: { ...general, ...entries, warnings }, namedHosts };
}
