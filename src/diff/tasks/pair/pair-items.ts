/**
 * Decides which old item of an edited loop has become which new one. Positions say little once an item is added or
 * dropped. So two items are the same only if they have the same name, or agree in the arguments that the edit keeps, as
 * the owner here:
 *
 *     /srv/old        root
 *     /srv/mail/data  postfix   →   /srv/mail  postfix
 *     /srv/shop/data  www       →   /srv/shop  www
 *
 * Any other items count as removed and added, which is never wrong. Each of these gets a *fellow*: an item of the same
 * task on the other side, which shows that the task itself remains.
 *
 * A `Call` is a task on one host for one item, with its evaluated arguments. A `PlacedCall` adds its place in the
 * playbook.
 */
import type { Call } from '../../../analysis/catalog/model.js';
import type { Digests } from '../../../analysis/host-files/digests.js';
import { listChain, type Step } from '../../../analysis/traces/steps.js';
import { findLoop } from '../../../analysis/playbooks/tasks.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { oncePerObject } from '../../../base/data/memo.js';
import {
  concatBoth,
  mapBoth,
  otherOf,
  sideKeys,
  type Both,
  listPresent,
} from '../../model/both.js';
import { hasCondition, digestArgument, partsOfCall, subjectOf } from '../../files/call-parts.js';
import type { CallComparer, CallPair, PlacedCall } from './call-comparer.js';
import { segmentsOf } from '../../../analysis/host-files/arguments.js';
import { isOnBothSides, pairEqualGroups } from '../../inventory/pair-lists.js';
import { splitBy } from '../../model/lists.js';

type Items = Both<readonly PlacedCall[]>;

/** Maps each paired call to its counterpart, in both directions. */
type Partners = Map<PlacedCall, PlacedCall>;

/** Corrects `pairs`, which match the right old and new tasks, but may match the wrong items of their loops. */
export function pairItems(
  comparer: CallComparer,
  calls: Items,
  pairs: readonly CallPair[],
): readonly CallPair[] {
  const paired = pairs.filter(isOnBothSides);
  const editedPairs = paired.filter(
    ({ old, new: current }) =>
      isInLoop(old.call.step) &&
      isInLoop(current.call.step) &&
      comparer.digestOf(old.call) !== comparer.digestOf(current.call),
  );
  if (editedPairs.length === 0) return pairs;
  const partners: Partners = new Map();
  addPairs(partners, paired);
  const byTask = mapBoth(calls, (list) => groupedBy(list, taskOf));
  const fellows = new Map<PlacedCall, Call>();
  for (const pairsOfTask of splitBy(editedPairs, (pair) => taskOf(pair.new))) {
    const [firstPair] = pairsOfTask;
    // If the items come from several old tasks, their pairs stay.
    if (pairsOfTask.some(({ old }) => taskOf(old) !== taskOf(firstPair.old))) continue;
    const allItems: Items = mapBoth(
      firstPair,
      (placed, key) => byTask[key].get(taskOf(placed)) ?? [],
    );
    // The pairs of this task that differ are dissolved.
    for (const placed of pairsOfTask.flatMap(listPresent)) partners.delete(placed);
    const unpaired = pairAnew(comparer, allItems, partners);
    for (const key of sideKeys) {
      const itemsOfOtherSide = allItems[otherOf(key)];
      // The best fellow is an item that only a run knows, since it may be the same item. Otherwise any will do.
      const fellow =
        itemsOfOtherSide.find((placed) => !partners.has(placed) && mayBeAnyItem(placed.call)) ??
        firstPair[otherOf(key)];
      for (const placed of unpaired[key]) fellows.set(placed, fellow.call);
    }
  }
  return [
    ...calls.new.map((placed) => ({
      old: partners.get(placed),
      new: placed,
      fellow: fellows.get(placed),
    })),
    ...calls.old.flatMap((old) =>
      partners.has(old) ? [] : { old, new: undefined, fellow: fellows.get(old) },
    ),
  ];
}

/**
 * Pairs the items of one task that have no partner: by the subject, such as `dest`, then by the item, and then by the
 * other arguments. Adds the pairs to `partners`, and returns the items that are left.
 */
function pairAnew({ digests }: CallComparer, allItems: Items, partners: Partners): Items {
  const listUnpaired = (): Items =>
    mapBoth(allItems, (items) => items.filter((placed) => !partners.has(placed)));
  for (const nameOf of [subjectOf, ({ item }: Call) => item])
    addPairs(partners, pairByName(digests, listUnpaired(), nameOf));
  // Two turns are needed if one item has the same arguments on both sides, and differs only in what a run decides.
  // That item makes every argument look unedited, so the first turn pairs only it. Among the rest, as in the example
  // above, only the owner stays the same, and the second turn pairs them by that.
  for (let turn = 0; turn < 2; turn++)
    addPairs(partners, pairByArguments(digests, listUnpaired(), allItems));
  return listUnpaired();
}

function addPairs(partners: Partners, pairs: readonly Both<PlacedCall>[]): void {
  for (const pair of pairs) partners.set(pair.old, pair.new).set(pair.new, pair.old);
}

/**
 * Whether a call stands for items that only a run knows, and so may be one that the other side has. Either its loop
 * could not be evaluated, or its subject, such as `dest`, has only unknown parts (holes).
 */
export function mayBeAnyItem(call: Call): boolean {
  const subject = segmentsOf(subjectOf(call));
  return hasCondition(call, 'loop') || subject?.every(({ kind }) => kind === 'hole') === true;
}

/** The loop may be that of an include around the task. */
export function isInLoop(step: Step): boolean {
  return step.task !== undefined && findOutermostLoop(step) !== undefined;
}

const findOutermostLoop = oncePerObject((step: Step) =>
  listChain(step).find(({ task }) => task && findLoop(task)),
);

/** Gives one object for each combination of a loop and a task inside it, to be used as a key. */
const tasksBelow = oncePerObject((_outermostLoop: Step) =>
  oncePerObject((node: Step['node']) => ({ node })),
);

/**
 * Identifies the task of a call. A loop around an include gives its tasks one step for each item, and these get the
 * same object.
 */
function taskOf({ call: { step } }: PlacedCall): object {
  return tasksBelow(findOutermostLoop(step) ?? step)(step.node);
}

/** Pairs the items with a name, such as their `path`, that no other has. */
function pairByName(
  digests: Digests,
  items: Items,
  nameOf: (call: Call) => Call['item'],
): readonly Both<PlacedCall>[] {
  const groups = pairEqualGroups(items, ({ call }) => {
    const name = nameOf(call);
    return name && digestArgument(digests, name);
  });
  return groups.filter(({ length }) => length === 1).flat();
}

/**
 * Pairs the items that agree in the *kept* arguments. An argument is kept if some old and some new item have the same
 * value for it. `allItems` also has the items that are paired already.
 */
function pairByArguments(
  digests: Digests,
  items: Items,
  allItems: Items,
): readonly Both<PlacedCall>[] {
  const valueOf = (call: Call, name: string): string => {
    const argument = partsOfCall(call).args.get(name);
    return argument ? digestArgument(digests, argument) : '';
  };
  const names = new Set(
    concatBoth(items).flatMap(({ call }) => [...partsOfCall(call).args.keys()]),
  );
  const kept = [...names].filter((name) => {
    const before = new Set(items.old.map(({ call }) => valueOf(call, name)));
    return items.new.some(({ call }) => before.has(valueOf(call, name)));
  });
  // `pairEqualGroups` gives one group for each key that the new items have. It pairs the old and new items with that
  // key in their order, and leaves the group empty if their numbers differ.
  const groups = pairEqualGroups(items, ({ call }) =>
    JSON.stringify(kept.map((name) => valueOf(call, name))),
  );
  // The pairs are trusted if the kept arguments tell the items apart, or if at most one argument has changed.
  if (groups.length > 1 || names.size - kept.length < 2) return groups.flat();
  // Otherwise only an item that keeps its position in the loop is the same.
  const places = new Map(
    [allItems.old, allItems.new].flatMap((list) => list.map((placed, index) => [placed, index])),
  );
  return groups.flat().filter((pair) => places.get(pair.old) === places.get(pair.new));
}
