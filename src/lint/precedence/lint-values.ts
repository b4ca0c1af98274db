/** Finds the values that lose to others: always, or for a reason that surprises. */
import { relateGroups } from '../../analysis/vars-use/other-uses.js';
import { memo } from '../../base/data/memo.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { listWarningsOfCopies } from '../written/duplicate-hosts.js';
import { openDoubts } from './doubts.js';
import { typedOverrideChecker } from './overridden-by-typed.js';
import { identify, type Setting } from './overrides.js';
import { findReplacedMaps } from './replaced-maps.js';
import { checkAlphabet } from './alphabetical-order.js';
import { unusedValueChecker } from './unused-values.js';

export function findLosingValues(files: LintedFiles, hosts: LintedHosts): readonly Foldable[] {
  const { overrides, unused } = hosts.listOverrides();
  if (overrides.length === 0) return [];
  const [{ use, scanned }, { inventory }] = [files, hosts];
  const groups = relateGroups(inventory.listGroups(), use);
  const doubts = openDoubts(files, hosts);
  const context = { use, groups, doubts, isTyped: inventory.format === 'typed' };
  const alphabetical = new Map<string, Diagnostic[]>();
  const surprises = overrides.flatMap((override) => {
    const byAlphabet = checkAlphabet(override, context);
    for (const { diagnostic } of byAlphabet)
      memo(alphabetical, identify(override.low), () => []).push(diagnostic);
    return byAlphabet;
  });
  const checkUnused = unusedValueChecker(context);
  const checkTyped = typedOverrideChecker(context, inventory.listHosts());
  // Other inventories may need the `defaults` of a file that this one includes.
  const mayBeShared = ({ layer, entry }: Setting): boolean =>
    layer.isDefaults === true && entry.source.path !== inventory.path;
  const losses = unused
    .filter((value) => !mayBeShared(value))
    .flatMap((value) =>
      (checkTyped(value) ?? checkUnused(value)).map((finding) => ({
        ...finding,
        explainedBy: [
          ...(alphabetical.get(identify(value)) ?? []),
          ...listWarningsOfCopies(scanned, value.entry),
        ],
      })),
    );
  return [...surprises, ...findReplacedMaps(files, hosts, context), ...losses];
}
