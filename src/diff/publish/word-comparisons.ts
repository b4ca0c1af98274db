/**
 * Gives the comparisons of one output their entries for tasks and files. It first collects the secrets of all, because
 * a text that is hidden in one inventory is hidden in the others too.
 */
import { oncePerObject } from '../../base/data/memo.js';
import { type WordedComparison, noEntries } from '../model/comparison.js';
import type { Findings } from '../compare/compare-sides.js';
import { type LineSecrets, collectSecrets } from './entries/collect-secrets.js';
import type { ReplacedText } from '../model/model.js';
import { listSuspectedTexts } from './hide-plain-text.js';
import { describeUncomparedTasks } from './entries/unread-changes.js';
import { wordCalls } from './entries/word-calls.js';
import { withRoleValues } from './role-values.js';

export interface Worded {
  readonly comparison: WordedComparison;
  /** The hosts of its tasks. */
  readonly namedHosts: ReadonlySet<string>;
}

/** Returns a function that words one of `compared`. */
export function openWording(compared: readonly Findings[]): (findings: Findings) => Worded {
  const complete = oncePerObject(withRoleValues);
  const all = compared.map(complete);
  const secretsOf = oncePerObject(({ comparison, calls }: Findings): LineSecrets => {
    const { secrets, replacedTexts } = comparison;
    return calls ? collectSecrets(calls) : { secrets, replacedTexts, exposed: [] };
  });
  const listHidden = oncePerObject((findings: Findings): readonly ReplacedText[] => {
    const { replacedTexts } = secretsOf(findings);
    return [...replacedTexts, ...listSuspectedTexts({ ...findings.comparison, replacedTexts })];
  });
  return (given) => {
    const findings = complete(given);
    const ofOthers = all.flatMap((other) => (other === findings ? [] : listHidden(other)));
    const hidden = new Set(
      ofOthers.length === 0 ? [] : listHidden(findings).map(({ text }) => text),
    );
    const ofInventory = secretsOf(findings);
    const added = ofOthers.filter(({ text }) => !hidden.has(text));
    return word(findings, {
      ...ofInventory,
      replacedTexts: [...ofInventory.replacedTexts, ...added],
    });
  };
}

function word(
  { comparison, calls, warnings: foundWarnings }: Findings,
  hidden: LineSecrets,
): Worded {
  const { secrets, replacedTexts } = hidden;
  const general = { ...comparison, secrets, replacedTexts };
  if (calls === undefined) {
    const { uncomparedTasks } = comparison;
    const tasks = uncomparedTasks ? [describeUncomparedTasks(uncomparedTasks)] : [];
    return { comparison: { ...general, ...noEntries, tasks }, namedHosts: new Set() };
  }
  const { namedHosts, ...entries } = wordCalls(calls, foundWarnings, hidden);
  const warnings = [...(comparison.warnings ?? []), ...entries.warnings];
  return { comparison: { ...general, ...entries, warnings }, namedHosts };
}
