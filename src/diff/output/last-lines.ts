/** The two lines that close a review: what was compared, and what is left out. */
import { counted } from '../../base/text/counted.js';
import { joinWithAnd } from '../../base/text/some-names.js';
import type { Review, SideName } from '../model/review.js';
import { describeUnreadSources } from './assumptions.js';
import { nameSome, type Prose } from './page.js';
import { selectDoubts, unite, type Pool } from './pool.js';
import type { Quote } from '../model/host-words.js';

/** `folded` counts what only `-v` shows, such as "2 assumptions". */
export function listLastLines(pool: Pool, folded: readonly string[]): readonly Prose[] {
  const lines: readonly ((quote: Quote) => readonly string[])[] = [
    (quote) => [
      describeSides(pool, quote),
      describeStandIns(pool, quote),
      describeOtherFiles(pool, quote),
    ],
    (quote) => [
      warnOfLeftovers(pool),
      describeGaps(pool),
      explainHidden(pool),
      ...unite(pool.reviews, ({ changes: { derived } }) =>
        derived.count > 0 && derived.note ? [`Note: ${derived.note}`] : [],
      ),
      pool.reviews.some(({ omitsLines }) => omitsLines)
        ? `${quote('--tasks')} shows the arguments and lines that are left out`
        : '',
      pool.reviews.some(({ omitsTasks }) => omitsTasks)
        ? `The tasks of so many hosts are compared only with ${quote('--tasks')}`
        : '',
      folded.length === 0 ? '' : `${quote('-v')} adds ${joinWithAnd(folded)}`,
    ],
  ];
  return lines
    .map(
      (list): Prose =>
        (quote) =>
          list(quote)
            .flatMap((sentence) => (sentence ? `${sentence}.` : []))
            .join(' '),
    )
    .filter((line) => line(String) !== '');
}

function describeSides({ reviews: [review], isUnfolded }: Pool, quote: Quote): string {
  if (review === undefined) return '';
  const { old, new: current } = review.names;
  const nameVersion = ({ kind, name, commit = '' }: SideName): string => {
    if (kind === 'working tree') return 'the working tree';
    // Of several inventories, the first stands for the folder that has them all.
    const suffix = `/${review.inventories.join()}`;
    if (kind === 'path' && name.endsWith(suffix)) return quote(name.slice(0, -suffix.length));
    // A job in CI names revisions by their whole hashes.
    if (name === commit) return quote(commit.slice(0, 10));
    const base = name.includes('...') ? 'the merge base of ' : '';
    return base + quote(name) + (isUnfolded && commit ? ` (${commit.slice(0, 10)})` : '');
  };
  const nameInventory = (side: SideName): string => {
    const { kind, path, exists, isSearchedFolder, otherSources = 0 } = side;
    if (path === '' || (isSearchedFolder && kind !== 'path')) return 'no inventory';
    const others = otherSources > 0 ? ` (merged with ${otherSources} more)` : '';
    return quote(path) + others + (exists ? '' : ' (does not exist)');
  };
  const nameSide = (side: SideName): string =>
    nameInventory(side) + (side.kind === 'path' ? '' : ` in ${nameVersion(side)}`);
  const versions = `Compared ${nameVersion(old)} with ${nameVersion(current)}`;
  const isSame = old.kind !== 'path' && nameInventory(old) === nameInventory(current);
  if (review.inventories.length > 0 || (isSame && (old.path === '' || !old.exists)))
    return versions;
  return isSame
    ? `${versions} in ${nameInventory(current)}`
    : `Compared ${nameSide(old)} with ${nameSide(current)}`;
}

function describeStandIns(pool: Pool, quote: Quote): string {
  const accepted = selectDoubts(pool, 'unknown-hosts').filter(({ isAccepted }) => isAccepted);
  const sources = accepted.flatMap((doubt) => doubt.sources);
  return accepted.length === 0
    ? ''
    : `${describeUnreadSources(sources, quote)}, so the hosts are not known`;
}

function describeOtherFiles(pool: Pool, quote: Quote): string {
  const files = selectDoubts(pool, 'other-file').map(({ file, ownerless }) => {
    if (ownerless === undefined) return quote(file);
    const { owner, similar } = ownerless;
    const advice = similar === undefined ? '' : `; did you mean ${quote(similar)}?`;
    return `${quote(file)} (no ${owner} has this name${advice})`;
  });
  return files.length === 0 ? '' : `Also changed: ${nameSome(files, pool.isUnfolded ? 100 : 3)}`;
}

/** What is unread in every commit, and that the review has had to assume something about. */
function describeGaps(pool: Pool): string {
  const count = (
    ...kinds: readonly ('unread-vault' | 'missing-code' | 'unread-reader')[]
  ): number =>
    unite(
      kinds.flatMap((kind) => selectDoubts(pool, kind)),
      ({ kind, weight, name }) =>
        kind === 'missing-code' && weight !== 'assumption' ? [] : [name],
    ).length;
  const [vaults, others] = [count('unread-vault'), count('missing-code', 'unread-reader')];
  const parts = [
    ...(vaults > 0 ? [counted(vaults, 'vault')] : []),
    ...(others > 0 ? [counted(others, 'role or file', 'roles or files')] : []),
  ];
  return parts.length === 0 || pool.isUnfolded ? '' : `Not read: ${joinWithAnd(parts)}`;
}

function warnOfLeftovers({ tasks, files }: Pool): string {
  const hasStops = [...tasks, ...files].some(
    ({ status }) => status === 'no longer run' || status === 'no longer written',
  );
  return hasStops ? 'Ansible does not undo what no longer runs' : '';
}

function explainHidden({ reviews }: Pool): string {
  const hiding = reviews.filter(({ hiddenSides }) => hiddenSides.length > 0);
  if (hiding.length === 0) return '';
  const sides = (['old', 'new'] as const).filter((key) =>
    hiding.some(({ hiddenSides }) => hiddenSides.includes(key)),
  );
  const reasons = unite(hiding, (review) => [
    hasUnreadEdit(review)
      ? 'a file that cannot be read has changed'
      : 'they may be the plain text of a secret',
  ]);
  return `Some ${sides.join(' and ')} values are hidden because ${reasons.join(', or because ')}`;
}

/** Such an edit may have added or removed a secret. */
function hasUnreadEdit({ changes, tasks }: Review): boolean {
  return (
    tasks.some(({ kind }) => kind === 'vault') ||
    changes.others.some(({ subject, action }) => subject === 'file' && action === 'changed')
  );
}
