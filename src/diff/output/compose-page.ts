/**
 * Turns a review into a `Page`, which text and Markdown then lay out. After the verdict come the failures and
 * warnings, the changes of the inventory itself, the changes on hosts, what is not known, and the commands that
 * apply the change.
 */
import { fileWord } from '../../base/text/shell-word.js';
import { resultOf, isLacking } from '../model/review.js';
import type { Review } from '../model/review.js';
import { describeRest } from './closing-line.js';
import { withoutEchoes } from './echoes.js';
import { listIdleEdits } from './edit-entries.js';
import { listFailures, titleOfFailures } from './failures.js';
import { describeVerdict } from './first-line.js';
import { listHostSections } from './host-sections.js';
import { describeInventories, describeInventory } from './inventories.js';
import { listInventorySections } from './inventory-sections.js';
import { listTaskNotices } from './notice-entries.js';
import { keepFirst, row, section, toFindOut, type Entry, type Page } from './page.js';
import { mergeReviews, selectDoubts, type MergedReview } from './merged-review.js';
import { listRunSections } from './run-section.js';
import { listAssumptions, listUnknowns, listAssumption } from './unknowns.js';
import { listWarningEntries } from './warning-entries.js';

interface PageOptions {
  /** True with `-v`. */
  readonly isUnfolded?: boolean;
  /** True with `-r`, which asks for a row for each inventory. */
  readonly listsInventories?: boolean;

  /** The edited files that look like inventories, but lie where `diff` does not search for any. */
  readonly unfoundInventories?: readonly string[];
  /** Why the vault password that Ansible's settings name was not used. */
  readonly ignoredPassword?: string | undefined;
}

export function composePage(review: Review, options: PageOptions = {}): Page {
  const { isUnfolded: isVerbose = false, listsInventories = false, ignoredPassword } = options;
  const { inventories, verdict } = review;
  // The reviews of the compared inventories. If there are several inventories, each review gets the name of its own.
  const reviews = inventories.flatMap((inventory) => {
    const result = resultOf(inventory);
    return result ? { ...result, inventories: inventories.length > 1 ? [inventory.file] : [] } : [];
  });
  const withRepeats = mergeReviews(reviews, review.rest, isVerbose);
  // Without `-v`, the findings that only repeat another one are dropped.
  const merged = isVerbose ? withRepeats : withoutEchoes(withRepeats);
  // A *doubt* is something that the comparison could not check. One of this kind is about a changed file that nothing
  // is known to use.
  const unusedFiles = new Set(selectDoubts(merged, 'other-file').map(({ file }) => file));
  // A file that a compared inventory includes or reads is no separate inventory.
  const unfoundInventories =
    options.unfoundInventories?.filter((name) => unusedFiles.has(name)) ?? [];
  // The inventories that were not compared, although they are affected or have errors.
  const lackingInventories = inventories.filter(isLacking);
  const unknowns = listUnknowns(merged);
  const notKnownSection = [
    ...lackingInventories.map((entry) => describeInventory('?', entry)),
    ...unfoundInventories.map(describeUnfound),
    ...unknowns,
  ];
  const leftOutSources = selectDoubts(merged, 'left-out-source').map(({ file }) => file);
  // The verdict names the inventories and sources that it does not cover.
  const uncompared = [
    ...lackingInventories.map(({ file }) => file),
    ...unfoundInventories,
    ...leftOutSources,
  ];
  // The edits that reach no host are listed only if nothing else differs, or with `-v`.
  const idleEdits = isVerbose || verdict.outcome !== 'different' ? merged.idleEdits : [];

  const sections = [
    ...section(titleOfFailures(merged), listFailures(merged)),
    ...section('Warnings', listWarningEntries(merged)),
    ...describeInventories(review, isVerbose || listsInventories),
    ...listInventorySections(merged),
    ...section('Roles', listAssumption(merged, 'regained-role', '+')),
    ...listHostSections(merged),
    ...section('Edits that change no task', [
      ...listTaskNotices(merged),
      ...listIdleEdits(
        merged,
        idleEdits.filter(({ place }) => !unusedFiles.has(place.file)),
      ),
    ]),
    ...section('Not known', [
      ...keepFirst(notKnownSection, isVerbose ? Infinity : maxUnknowns),
      ...(isVerbose ? listAssumptions(merged) : []),
      ...(ignoredPassword && (isVerbose || showsVault(merged))
        ? [[row('?', [ignoredPassword])]]
        : []),
    ]),
    ...listRunSections(merged, lackingInventories.length > 0),
  ];
  return {
    verdict: (quote) =>
      describeVerdict(merged, verdict, { unknowns: unknowns.length, uncompared }, quote),
    sections,
    closing: (quote) => describeRest(merged, quote),
  };
}

function describeUnfound(name: string): Entry {
  return [
    row('?', [
      `${name} looks like another inventory`,
      toFindOut(`compare it with -i ${fileWord(name)}`),
    ]),
  ];
}

/** Without `-v`, "Not known" has at most this many entries. */
const maxUnknowns = 40;

/** Whether an entry of "Not known" is about a vault. */
function showsVault(merged: MergedReview): boolean {
  return (
    merged.tasks.some(({ kind }) => kind === 'vault') ||
    selectDoubts(merged, 'unread-values').some(({ isEncrypted }) => isEncrypted)
  );
}
