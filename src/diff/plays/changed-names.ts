/**
 * Finds the variables that can have another value after a change. Each side gives a list of maps, such as the files of
 * one group, in the order in which Ansible applies them. A variable counts if the list of its values differs.
 */
import { mapBoth, type Both } from '../model/both.js';
import type { MapNode, Entry } from '../../formats/yaml/node.js';
import { isSameInOrder } from '../inventory/key-order.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { areSameLists } from '../inventory/pair-lists.js';
import { entriesOf } from '../../formats/yaml/look-up.js';

type Maps = Both<readonly MapNode[]>;

/** Each argument is one level of precedence, so a value that moves from one to another counts as changed. */
export function findChangedInMaps(...levels: readonly Maps[]): readonly string[] {
  const listEntries = (maps: Iterable<MapNode>): readonly Entry[] => [...maps].flatMap(entriesOf);
  const names = new Set(listEntries(new Set(levels.flatMap(listUnshared))).map(({ key }) => key));
  if (names.size === 0) return [];
  const byName = levels.map((level) =>
    mapBoth(level, (maps) =>
      groupedBy(listEntries(maps), ({ key }) => (names.has(key) ? key : undefined)),
    ),
  );
  return [...names].filter((name) =>
    byName.some(
      (level) => !areSameLists(level.old.get(name) ?? [], level.new.get(name) ?? [], haveSameValue),
    ),
  );
}

/**
 * The maps that only one side has. An unchanged file is one object on both sides, so its values need no comparison.
 * If such files are in another order, the result has all maps.
 */
function listUnshared({ old, new: current }: Maps): readonly MapNode[] {
  const inOld = new Set(old);
  const sharedInNew = current.filter((map) => inOld.has(map));
  const shared = new Set(sharedInNew);
  const sharedInOld = old.filter((map) => shared.has(map));
  const isInOrder = areSameLists(sharedInOld, sharedInNew, Object.is);
  return [...old, ...current].filter((map) => !isInOrder || !shared.has(map));
}

function haveSameValue({ value: old }: Entry, { value: current }: Entry): boolean {
  return old === current || isSameInOrder(old, current);
}
