/** Finds the values that lose to others: always, or for a reason that surprises. */
import { relateGroups } from '../../../ansible/file-use/other-uses.js';
import { memo } from '../../../base/data/memo.js';
import type { Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../../base/diagnostics/folding.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { identify } from './overrides.js';
import { checkAlphabet, checkReplacedMap } from './surprising-winners.js';
import { unusedValueChecker } from './unused-values.js';

export function findLosingValues({ use }: LintedFiles, hosts: LintedHosts): readonly Foldable[] {
  const { overrides, unused } = hosts.listOverrides();
  if (overrides.length === 0) return [];
  const { inventory, unread } = hosts;
  const groups = relateGroups(inventory.listGroups(), use);
  const context = { use, groups, unread, isTyped: inventory.format === 'typed' };
  const alphabetical = new Map<string, Diagnostic[]>();
  const surprises = overrides.flatMap((override) => {
    const byAlphabet = checkAlphabet(override, context);
    for (const { diagnostic } of byAlphabet)
      memo(alphabetical, identify(override.low), () => []).push(diagnostic);
    return [...byAlphabet, ...checkReplacedMap(override, context)];
  });
  const checkUnused = unusedValueChecker(context);
  const losses = unused.flatMap((value) =>
    checkUnused(value).map((finding) => ({
      ...finding,
      explainedBy: alphabetical.get(identify(value)) ?? [],
    })),
  );
  return [...surprises, ...losses];
}
