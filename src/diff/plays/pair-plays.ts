/** Pairs the plays of both sides. */
import { itemsOf, stringsIn } from '../../analysis/playbooks/fields.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Play } from '../../analysis/playbooks/model.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { mapBoth, type Both } from '../model/both.js';
import type { PlaySide } from './play-side.js';

type Pair<T> = Both<T | undefined>;

/** Pairs by each key in turn, and equal keys in their order. What remains has no counterpart. */
export function pairBy<T>(
  items: Both<readonly T[]>,
  keys: readonly ((item: T, side: 'old' | 'new') => string)[],
): readonly Pair<T>[] {
  const counterparts = new Map<T, T>();
  const unpaired = new Set(items.old);
  for (const keyOf of keys) {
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

export function pairPlays(
  sides: Both<PlaySide>,
  isCompared: (play: Play) => boolean,
): readonly Pair<Play>[] {
  const fileOf = (play: Play, side: 'old' | 'new'): string =>
    play.service ? 'service' : sides[side].identify(play.node.source.path);
  const hostsOf = ({ node }: Play): string => stringsIn(itemsOf(nodeAt(node, 'hosts'))).join();
  return pairBy(
    mapBoth(sides, (side) => side.plays().project.plays.filter(isCompared)),
    [
      (play, side) => [fileOf(play, side), play.name, hostsOf(play)].join('\n'),
      (play) => [play.name, hostsOf(play)].join('\n'),
      (play, side) => [fileOf(play, side), hostsOf(play)].join('\n'),
      (play, side) => [fileOf(play, side), play.name].join('\n'),
    ],
  );
}
