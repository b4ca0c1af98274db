/**
 * Makes a hint that is joined with all others of its kind, and then starts with their number, as in "12 places read
 * `play_hosts`, which ansible-core 2.23 drops".
 */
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

/**
 * Reads the count of such a hint back from its message, so that the hints of several inventories can be compared.
 * `kind` is the rest of the message. Undefined for any other finding.
 */
export function readCount({
  code,
  message,
}: Diagnostic): { readonly count: number; readonly kind: string } | undefined {
  if (!countedCodes.some((counted) => counted === code)) return undefined;
  // The noun and the verb after the count depend on it.
  const [, count, kind = ''] = /^(\d+) \w+ \w+ (.*)/.exec(message) ?? [];
  return count === undefined ? undefined : { count: Number(count), kind };
}
