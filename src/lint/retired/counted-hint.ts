/** A hint that is joined with all others of its kind, and then gives their number. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import type { Span } from '../../base/source/source.js';

const countedCodes = ['lint/deprecated', 'lint/injected-fact'] as const;

interface Wording {
  /** What is written, such as `play_hosts`. Hints of one kind are joined. */
  readonly kind: string;
  /** The message, which starts with the count, a noun and a verb. */
  readonly describe: (count: number) => string;
  readonly help: string;
}

/** The joined hint lists the other places, except those of facts, which are too many. */
export function countedHint(
  code: (typeof countedCodes)[number],
  span: Span,
  { kind, describe, help }: Wording,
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

/** The count of such a hint, and the rest of its message. Undefined for any other finding. */
export function readCount({
  code,
  message,
}: Diagnostic): { readonly count: number; readonly kind: string } | undefined {
  if (!countedCodes.some((counted) => counted === code)) return undefined;
  // The noun and the verb after the count depend on it.
  const [, count, kind = ''] = /^(\d+) \w+ \w+ (.*)/.exec(message) ?? [];
  return count === undefined ? undefined : { count: Number(count), kind };
}
