/**
 * Suggests whole references even before the user types `${`. Offers the exports, and the values
 * nested in them, that have the expected type.
 */
import { fits } from '../../inventory/types/fits.js';
import { isAny, typeText, type Type } from '../../inventory/types/type.js';
import { candidate, type Candidate, type CompletionContext } from './candidate.js';
import { listReferables } from './complete-reference.js';
import { fieldDescription, paragraphs } from '../language/descriptions.js';
import { expectedTypeAt, stepsBelowVars } from '../language/expected-type.js';
import type { Referable } from '../language/referables.js';
import {
  partFits,
  partOfExport,
  partsOf,
  partValueText,
  type ValuePart,
} from '../language/parts.js';
import type { CompletionTarget } from './completion-target.js';

interface ReferenceOffer {
  /** The reference without `${}`. */
  readonly label: string;
  /** Its last step. */
  readonly name: string | number;
  readonly part: ValuePart;
  readonly describe: () => string | undefined;
}

const maxCandidates = 200;
const maxParts = 5000;

export function completeFitting(
  context: CompletionContext,
  target: CompletionTarget,
  text: string,
): Candidate[] {
  const { path, slot, word, quote } = target;
  const isStart = slot === 'value' && /^\$?[\w.-]*$/.test(word);
  const referables = isStart ? listReferables(context, target, text) : [];
  if (referables.length === 0) return [];
  const type = expectedTypeAt(context.located, path);
  const expected = type === undefined || isAny(type) ? undefined : type;
  const takesSecrets = stepsBelowVars(path) !== undefined || path[0] === 'exports';
  const key = path[0] === 'exports' && path.length === 3 ? path[1] : path.at(-1);
  const opening = quote === undefined ? '"' : '';
  const closing = quote !== undefined && text[target.end] === quote ? '' : (quote ?? '"');
  return fittingOffers(context, referables, expected, quote === "'" ? '"' : "'")
    .filter(({ part }) => takesSecrets || part.isSensitive !== true)
    .map((offer) => ({
      ...offer,
      rank:
        typeRank(offer.part.type, expected) +
        (typeof key === 'string' && offer.name === key ? 0 : 3),
    }))
    .sort((a, b) => a.rank - b.rank)
    .slice(0, maxCandidates)
    .map(({ label, part, rank, describe }) =>
      candidate(target, 'reference', label, {
        insert: `${opening}\${${label}}${closing}`,
        filter: word.startsWith('$') ? `\${${label}}` : label,
        detail: typeText(part.type),
        documentation: paragraphs(describe(), partValueText(part, label.replace(/^[^.]*\./, ''))),
        rank,
      }),
    );
}

/**
 * Searches the exports breadth first, without descending into values that already fit. `keyQuote`
 * quotes keys that are not plain words.
 */
function fittingOffers(
  { analyses }: CompletionContext,
  referables: readonly Referable[],
  expected: Type | undefined,
  keyQuote: string,
): readonly ReferenceOffer[] {
  const queue = referables.flatMap((referable) =>
    referable.members.map((exported): ReferenceOffer => ({
      label: `${referable.name}.${exported.name}`,
      name: exported.name,
      part: partOfExport(exported),
      describe: () => referable.describe(exported.name),
    })),
  );
  const offers: ReferenceOffer[] = [];
  for (const offer of queue) {
    if (offer.part.type.kind === 'unknown-type') continue;
    if (expected === undefined || partFits(offer.part, expected)) offers.push(offer);
    else if (queue.length < maxParts)
      for (const [name, part] of partsOf(offer.part)) {
        const step = stepText(name, keyQuote);
        const describe = (): string | undefined =>
          fieldDescription(offer.part.type, name, analyses) ?? offer.describe();
        if (step !== undefined) queue.push({ label: offer.label + step, name, part, describe });
      }
  }
  return offers;
}

/** Undefined for a key that would need escapes. */
function stepText(name: string | number, quote: string): string | undefined {
  if (typeof name === 'number') return `[${name}]`;
  if (/^\w[\w-]*$/.test(name)) return `.${name}`;
  return /["'\\\p{C}]/u.test(name) ? undefined : `[${quote}${name}${quote}]`;
}

/** 1 for the expected type itself, 2 for a narrower one, 3 if only the current value fits. */
function typeRank(type: Type, expected: Type | undefined): number {
  if (expected === undefined) return 1;
  if (!fits(type, expected)) return 3;
  return fits(expected, type) ? 1 : 2;
}
