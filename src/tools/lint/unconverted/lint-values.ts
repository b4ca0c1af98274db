/** The findings about the values that the hosts of an unconverted inventory get. */
import type { FileUse } from '../../../ansible/file-use/file-use.js';
import type { GroupLinks } from '../../../ansible/vars-files/precedence.js';
import { memo } from '../../../base/data/memo.js';
import type { Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../../base/diagnostics/folding.js';
import { identify, type Overrides } from './overrides.js';
import { checkAlphabet, checkReplacedMap } from './surprising-winners.js';
import { unusedValueChecker } from './unused-values.js';

export function lintValues(
  { overrides, unused }: Overrides,
  groups: readonly GroupLinks[],
  use: FileUse,
): readonly Foldable[] {
  const alphabetical = new Map<string, Diagnostic[]>();
  const surprises = overrides.flatMap((override) => {
    const byAlphabet = checkAlphabet(override, use);
    for (const { diagnostic } of byAlphabet)
      memo(alphabetical, identify(override.low), () => []).push(diagnostic);
    return [...byAlphabet, ...checkReplacedMap(override, use)];
  });
  const checkUnused = unusedValueChecker(groups, use);
  const losses = unused.flatMap((value) =>
    checkUnused(value).map((finding) => ({
      ...finding,
      explainedBy: alphabetical.get(identify(value)) ?? [],
    })),
  );
  return [...surprises, ...losses];
}
