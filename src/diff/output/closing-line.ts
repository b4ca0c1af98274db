/**
 * Words the last line of a review. It says what was compared, what no review of this project can read, and what the
 * output leaves out:
 *
 *     Compared HEAD~1 with HEAD in hosts.ini. Not read: 1 vault. Also changed: README.md.
 */
import { counted } from '../../base/text/counted.js';
import { nameSome, joinWithAnd } from '../../base/text/some-names.js';
import { type SideName, unite } from '../model/review.js';
import { wordAssumption } from './assumptions.js';
import { joinSentences } from './page.js';
import { selectDoubts, type MergedReview, listNames } from './merged-review.js';
import type { Quote } from '../model/host-words.js';

/**
 * `quote` marks the text that comes from the project. The *doubts* of a review are its remarks on what was not checked,
 * and `selectDoubts` picks those of one kind.
 */
export function describeRest(merged: MergedReview, quote: Quote): string {
  const { reviews, isVerbose } = merged;
  const assumptions = ['other-repository', 'private-source', 'guessed-role'] as const;
  return joinSentences([
    describeSides(merged, quote),
    // With `-v`, the section "Not known" lists these.
    ...(isVerbose
      ? []
      : [
          ...assumptions.map((kind) => wordAssumption(merged, kind, quote)),
          nameSome(listUnreadValues(merged).map(quote)),
          countUnreadParts(merged),
        ]),
    describeOtherFiles(merged, quote),
    explainHidden(merged),
    ...unite(reviews, ({ changes: { note } }) => (note ? `Note: ${note}` : [])),
    reviews.some(({ omitsLines }) => omitsLines) &&
      `${quote('--tasks')} shows the arguments and lines that are left out`,
    reviews.some(({ omitsTasks }) => omitsTasks) &&
      `The tasks of so many hosts are compared only with ${quote('--tasks')}`,
  ]);
}

/** Such as "Compared main with the working tree in hosts.ini". An inventory that both sides share is named once. */
function describeSides({ reviews: [review], isVerbose }: MergedReview, quote: Quote): string {
  if (review === undefined) return '';
  const { old, new: current } = review.names;
  /** The revision or folder of a side. */
  const nameVersion = ({ kind, name, commit = '' }: SideName): string => {
    if (kind === 'working tree') return 'the working tree';
    // If folders with several inventories are compared, the path of the first inventory gives the folder.
    const suffix = `/${review.inventories.join()}`;
    if (kind === 'path' && name.endsWith(suffix)) return quote(name.slice(0, -suffix.length));
    // A job in CI names revisions by their whole hashes.
    if (name === commit) return quote(commit.slice(0, 10));
    const base = name.includes('...') ? 'the merge base of ' : '';
    return base + quote(name) + (isVerbose && commit ? ` (${commit.slice(0, 10)})` : '');
  };
  /**
   * Such as "hosts.ini (merged with 2 more)". `isSearchedFolder` says that `path` is only a folder in which no
   * inventory was found.
   */
  const nameInventory = (side: SideName): string => {
    const { kind, path, exists, isSearchedFolder, otherSources = 0 } = side;
    if (path === '' || (isSearchedFolder && kind !== 'path')) return 'no inventory';
    const others = otherSources > 0 ? ` (merged with ${otherSources} more)` : '';
    return quote(path) + others + (exists ? '' : ' (does not exist)');
  };
  const nameSide = (side: SideName): string =>
    nameInventory(side) + (side.kind === 'path' ? '' : ` in ${nameVersion(side)}`);
  const versions = `Compared ${nameVersion(old)} with ${nameVersion(current)}`;
  const sharesInventory = old.kind !== 'path' && nameInventory(old) === nameInventory(current);
  // No inventory is named if several are compared (only then is `review.inventories` filled), or if there is none.
  if (review.inventories.length > 0 || (sharesInventory && (old.path === '' || !old.exists)))
    return versions;
  return sharesInventory
    ? `${versions} in ${nameInventory(current)}`
    : `Compared ${nameSide(old)} with ${nameSide(current)}`;
}

/**
 * Names the changed files that nothing uses. An `ownerless` file is in `group_vars` or `host_vars`, and is named after
 * no group or host.
 */
function describeOtherFiles(merged: MergedReview, quote: Quote): string {
  const files = selectDoubts(merged, 'other-file').map(({ file, ownerless }) => {
    if (ownerless === undefined) return quote(file);
    const { owner, similar } = ownerless;
    const advice = similar === undefined ? '' : `; did you mean ${quote(similar)}?`;
    return `${quote(file)} (no ${owner} has this name${advice})`;
  });
  return files.length === 0 ? '' : `Also changed: ${nameSome(files, merged.isVerbose ? 100 : 3)}`;
}

/** Counts the vaults, roles and plugins that were not read, and about which the review has had to assume something. */
function countUnreadParts(merged: MergedReview): string {
  const missing = selectDoubts(merged, 'missing-code').filter(
    ({ weight }) => weight === 'assumption',
  );
  const unreadByKind = [
    [selectDoubts(merged, 'unread-vault'), 'vault', 'vaults'],
    [[...missing, ...selectDoubts(merged, 'unread-reader')], 'role or file', 'roles or files'],
    [selectDoubts(merged, 'own-lookup'), 'lookup plugin', 'lookup plugins'],
  ] as const;
  const counts = unreadByKind.flatMap(([doubts, singular, several]) =>
    doubts.length === 0 ? [] : counted(listNames(doubts).length, singular, several),
  );
  return counts.length === 0 ? '' : `Not read: ${joinWithAnd(counts)}`;
}

function explainHidden({ reviews }: MergedReview): string {
  const sides = unite(reviews, ({ redactedSides }) => redactedSides).join(' and ');
  return sides && `Some ${sides} values are hidden because they may be the plain text of a secret`;
}

/**
 * The warnings about unread sources of values, such as a vars plugin that was not run. Encrypted files are left to
 * "Not known", and unknown hosts to the first line.
 */
function listUnreadValues(merged: MergedReview): readonly string[] {
  const doubts = merged.areHostsKnown ? selectDoubts(merged, 'unread-values') : [];
  return unite(doubts, ({ isEncrypted, warning }) => (isEncrypted ? [] : warning));
}
