/** A hint that is joined with all others of its kind, and then gives their number. */
import { diagnostic } from '../../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../../base/diagnostics/folding.js';
import type { Span } from '../../../base/source/source.js';

/** `kind` is what is written, such as `play_hosts`. The other places are listed, except those of facts, which are too many. */
export function countedHint(
  code: 'lint/deprecated' | 'lint/injected-fact',
  span: Span,
  kind: string,
  describe: (count: number) => string,
  help: string,
): Foldable {
  return {
    diagnostic: diagnostic(code, span, describe(1), { help }),
    fold: {
      key: kind,
      name: kind,
      describe: ({ length }) => describe(length),
      isBrief: code === 'lint/injected-fact',
    },
  };
}
