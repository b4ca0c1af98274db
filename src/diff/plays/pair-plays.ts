/** Finds the counterpart of each item of the new side among those of the old side: for any two lists, and for plays. */
import { type Play, patternOf } from '../../analysis/playbooks/model.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { mapBoth, type Both } from '../model/both.js';
import type { PlaySide } from './play-side.js';
import type { SideKey } from '../model/model.js';

/** An item and its counterpart. One of them is missing if the item is added or removed. */
type Pair<T> = Both<T | undefined>;

/**
 * Pairs the items that have the same first key, then those of the rest that have the same second key, and so on. Items
 * with equal keys are paired in their order. To keep an item out of one round, a key function returns the name of its
 * side, which the other side never has.
 * The result has all new items in their order, and then the old ones without a counterpart.
 */
export function pairBy<T>(
  items: Both<readonly T[]>,
  keys: readonly ((item: T, side: SideKey) => string)[],
): readonly Pair<T>[] {
  const counterparts = new Map<T, T>();
  const unpaired = new Set(items.old);
  for (const keyOf of keys) {
    // Keys may be slow to compute, and are of no use once one side has nothing left.
    if (unpaired.size === 0 || counterparts.size === items.new.length) break;
    const groups = groupedBy(unpaired, (item) => keyOf(item, 'old'));
    const waiting = new Map([...groups].map(([key, group]) => [key, group.toReversed()]));
    for (const item of items.new.filter((candidate) => !counterparts.has(candidate))) {
      const old = waiting.get(keyOf(item, 'new'))?.pop();
      if (old === undefined) continue;
      counterparts.set(item, old);
      unpaired.delete(old);
    }
  }
  return [
    ...items.new.map((item) => ({ old: counterparts.get(item), new: item })),
    ...[...unpaired].map((old) => ({ old, new: undefined })),
  ];
}

/** Two plays are the same if they agree in at least two of these: the file, the `name` and the `hosts`. */
export function pairPlays(
  sides: Both<PlaySide>,
  isCompared: (play: Play) => boolean,
): readonly Pair<Play>[] {
  const fileOf = (play: Play, side: SideKey): string =>
    play.service ? 'service' : sides[side].identify(play.node.source.path);
  return pairBy(
    mapBoth(sides, (side) => side.project().plays.filter(isCompared)),
    [
      (play, side) => [fileOf(play, side), play.name, patternOf(play)].join('\n'),
      (play) => [play.name, patternOf(play)].join('\n'),
      (play, side) => [fileOf(play, side), patternOf(play)].join('\n'),
      (play, side) => [fileOf(play, side), play.name].join('\n'),
    ],
  );
}
