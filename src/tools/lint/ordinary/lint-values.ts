/** The findings about the values that the hosts of an ordinary inventory get. */
import type { FileUse } from '../../../ansible/file-use/file-use.js';
import type { GroupLinks } from '../../../ansible/vars-files/precedence.js';
import type { Foldable } from '../../../base/diagnostics/folding.js';
import { identify, type Overrides } from './overrides.js';
import { checkAlphabet, checkReplacedMap } from './surprising-winners.js';
import { reportUnusedValues } from './unused-values.js';

export function lintValues(
  { overrides, unused }: Overrides,
  groups: readonly GroupLinks[],
  use: FileUse,
): readonly Foldable[] {
  const reported = new Set<string>();
  const surprises = overrides.flatMap((override) => {
    const byAlphabet = checkAlphabet(override, use);
    if (byAlphabet.length > 0) reported.add(identify(override.low));
    return [...byAlphabet, ...checkReplacedMap(override, use)];
  });
  const others = unused.filter((value) => !reported.has(identify(value)));
  return [...surprises, ...reportUnusedValues(others, groups, use)];
}
