/**
 * Says how each inventory has fared in a review of several: in its row on the page, such as `prod: added with 3 hosts`,
 * in its `status` in JSON, and in the markers by which the CI action decides whether to post a comment.
 */
import { counted } from '../../base/text/counted.js';
import { resultOf, listResults, isLacking, isAffected } from '../model/review.js';
import type { InventoryEntry, InventoryReview, Review, ShownRemainder } from '../model/review.js';
import { wordAssumption } from './assumptions.js';
import { withoutEchoes } from './echoes.js';
import { describeVerdict } from './first-line.js';
import { row, section, type Entry, type Section, type Sign } from './page.js';
import { mergeReviews, selectDoubts } from './merged-review.js';
import { listUnknowns } from './unknowns.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { nameSome } from '../../base/text/some-names.js';

type Inventory = InventoryEntry<InventoryReview>;

type Status = 'unaffected' | 'errors' | 'not_compared' | 'equal' | 'changed';

/** An inventory that lacks a source of hosts has `errors`, although it was compared with made-up hosts. */
export function statusOf({ outcome }: InventoryEntry<ShownRemainder>): Status {
  if (outcome.status !== 'compared') return outcome.status;
  const { exitCode, areHostsKnown } = outcome.result.verdict;
  // The exit code is the one that `diff` would have for this inventory alone: 0 passes, 1 does not, and 2 is an error.
  if (exitCode === 2 && !areHostsKnown) return 'errors';
  return exitCode === 0 ? 'equal' : 'changed';
}

/** Why an inventory was not compared with its real hosts. Undefined if a side has errors. */
export function explainStatus(entry: InventoryEntry<ShownRemainder>): string | undefined {
  const { outcome } = entry;
  if (outcome.status !== 'compared') return 'reason' in outcome ? outcome.reason : undefined;
  return statusOf(entry) === 'errors' ? wordAssumption(outcome.result, 'unknown-hosts') : undefined;
}

export function describeInventory(sign: Sign, inventory: Inventory): Entry {
  return [row(sign, [`${inventory.file}: ${describeResult(inventory)}`])];
}

/** Whether only one side has the inventory, which the rest of the page does not say. */
function isOnOneSide(inventory: Inventory): boolean {
  const { old, new: current } = resultOf(inventory)?.names ?? {};
  return old?.exists !== current?.exists;
}

/** A row for each inventory, with its own verdict. Without `listsAll`, only for those that are added or removed. */
export function describeInventories(
  { inventories }: Review,
  listsAll: boolean,
): readonly Section[] {
  // A single compared inventory needs no row, since the whole page is about it.
  if (inventories.length === 1 && listResults(inventories).length === 1) return [];
  // An inventory that should have been compared, and was not (`isLacking`), gets no row here.
  const listed = inventories.filter(
    (inventory) => !isLacking(inventory) && (listsAll || isOnOneSide(inventory)),
  );
  const byAffected = groupedBy(listed, (inventory) => statusOf(inventory) !== 'unaffected');
  const entries = (byAffected.get(true) ?? []).map((inventory) =>
    describeInventory(resultOf(inventory)?.verdict.outcome === 'different' ? '~' : ' ', inventory),
  );
  const unaffected = byAffected.get(false)?.map(({ file }) => file);
  if (unaffected) entries.push([row(' ', [`${nameSome(unaffected, 12)}: not affected`])]);
  return section(counted(inventories.length, 'inventory', 'inventories'), entries);
}

/** The text after the name of an inventory in its row. */
function describeResult(inventory: Inventory): string {
  const review = resultOf(inventory);
  if (review === undefined) {
    const reason = explainStatus(inventory);
    return reason === undefined ? 'has errors, not compared' : `not compared: ${reason}`;
  }
  const { names, hosts, verdict } = review;
  if (verdict.areHostsKnown && !names.old.exists) return `added with ${counted(hosts.new, 'host')}`;
  if (verdict.areHostsKnown && !names.new.exists)
    return `removed with ${counted(hosts.old, 'host')}`;
  // Otherwise, the text is the first line that a page about this inventory alone would have, without the gate's
  // verdict.
  const merged = withoutEchoes(mergeReviews([{ ...review, inventories: [] }], undefined, false));
  return describeVerdict(
    merged,
    { ...verdict, gate: undefined },
    { unknowns: listUnknowns(merged).length, uncompared: [] },
    String,
  );
}

/**
 * The markers that end a review comment, so that the action posts it although the exit code is 0. `notices`: it has more
 * to say than "no differences". `incomplete`: it lacks an inventory or a source that the change affects.
 */
export function listMarkers({ inventories, rest }: Review): readonly ('notices' | 'incomplete')[] {
  // `rest` is the result for the changed files that no inventory uses.
  const hasNotices =
    rest.verdict.outcome !== 'equal' ||
    listResults(inventories).some(
      ({ verdict }) => verdict.outcome !== 'equal' && verdict.exitCode === 0,
    );
  return [
    ...(hasNotices ? ['notices' as const] : []),
    ...(inventories.some(isIncomplete) ? ['incomplete' as const] : []),
  ];
}

/** Whether the change affects an inventory, or a source of it, that was not compared. */
function isIncomplete(inventory: Inventory): boolean {
  const { outcome, causes: changedFiles } = inventory;
  if (outcome.status !== 'compared') return isAffected(inventory);
  // The sources of this inventory that were not read.
  const unreadSources = selectDoubts(outcome.result, 'left-out-source');
  // A changed file counts if it is a left-out source, or a file of variables, which the hosts of such a source may get.
  return changedFiles.some(({ file, role }) =>
    unreadSources.some((source) => source.file === file || role === 'variables'),
  );
}
