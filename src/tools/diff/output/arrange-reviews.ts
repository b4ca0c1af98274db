/** Decides what the output for several inventories prints once for all of them, and what under each. */
import type { DiffSection } from '../change-line.js';
import type {
  InventoryEntry,
  Review,
  SeveralReviews,
  ShownDoubt,
  ShownRemainder,
} from '../review.js';
import { listClosingLines } from './doubt-lines.js';
import { sectionsOf } from './lines.js';
import { listSharedSections, shareEntries } from './shared-entries.js';

/** Those with differences come first, so that the others cannot take their room. */
export function withNews<Result extends ShownRemainder>(
  inventories: readonly InventoryEntry<Result>[],
): readonly Result[] {
  const all = inventories.flatMap((inventory) => reviewOf(inventory) ?? []);
  return (['different', 'noteworthy'] as const).flatMap((outcome) =>
    all.filter(({ verdict }) => verdict.outcome === outcome),
  );
}

export function reviewOf<Result>({ outcome }: InventoryEntry<Result>): Result | undefined {
  return outcome.status === 'unaffected' ? undefined : outcome.result;
}

export interface Layout {
  /** True to list each task and each edit. */
  readonly isUnfolded: boolean;
  /** True to print an entry that several inventories have once, before their diffs. */
  readonly sharesEntries: boolean;
}

/** The encrypted files of all inventories share one note at the end, and so do the ways out of the exit code 2. */
function isClosing({ kind }: ShownDoubt): boolean {
  return kind === 'unread-vault' || kind === 'unknown-hosts';
}

export function withClosingDoubts({ inventories, rest }: SeveralReviews): ShownRemainder {
  const closing = inventories.flatMap(
    (inventory) => reviewOf(inventory)?.doubts.filter(isClosing) ?? [],
  );
  return { ...rest, doubts: [...rest.doubts, ...closing] };
}

/** A review, and what is printed below its head. */
export interface Body {
  readonly review: Review;
  readonly body: Review;
}

export interface NamedPart {
  /** The names of the inventories that share the entries. */
  readonly files: readonly string[];
  readonly entries: Review;
  readonly sections: readonly DiffSection[];
}

/** An inventory whose diff has only shared entries is left with its line in the summary. */
export function arrange(
  inventories: readonly InventoryEntry<Review>[],
  { isUnfolded, sharesEntries }: Layout,
): { readonly shared: readonly NamedPart[]; readonly bodies: readonly Body[] } {
  const reviews = withNews(inventories);
  const { parts, restOf } = shareEntries(sharesEntries ? reviews : []);
  const names = new Map(inventories.map((inventory) => [reviewOf(inventory), inventory.file]));
  const shared = parts.map((part) => ({
    files: part.owners.flatMap((review) => names.get(review) ?? []),
    entries: part.entries,
    sections: listSharedSections(part, isUnfolded),
  }));
  const bodies = reviews.flatMap((review) => {
    const doubts = review.doubts.filter((doubt) => !isClosing(doubt));
    const body = restOf({ ...review, doubts });
    const isSaid =
      sharesEntries &&
      review.verdict.areHostsKnown &&
      !doubts.some(({ kind }) => kind === 'lost-role' || kind === 'regained-role') &&
      sectionsOf(body, isUnfolded).length + listClosingLines(body).length === 0;
    const head = review.doubts.filter(({ kind }) => kind !== 'unread-vault');
    return isSaid ? [] : { review: { ...review, doubts: head }, body };
  });
  return { shared, bodies };
}
