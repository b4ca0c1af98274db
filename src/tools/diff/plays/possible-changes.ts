/** Finds the edits that the comparison of plays cannot show, because their layers only may apply. */
import type { PlayLayers } from '../../../ansible/layers/play-view.js';
import type { ScopeLayers } from '../../../ansible/plays/play-layers.js';
import { oncePerObject } from '../../../base/data/memo.js';
import type { MapNode } from '../../../formats/yaml/node.js';
import { mapBoth, type Both } from '../both.js';
import type { Change } from '../model.js';
import { findChangedInMaps } from './changed-names.js';
import type { Entry } from './play-cases.js';

/** The maps that may apply, and have a changed variable which none of the `changes` names. */
export function listPossiblyChanged(
  entries: readonly Entry[],
  changes: readonly Change[],
): Both<readonly MapNode[]> {
  const reported = new Set(changes.map(({ keys }) => keys[0]));
  const changed = { old: new Set<MapNode>(), new: new Set<MapNode>() };
  const compare = oncePerObject((old: PlayLayers) =>
    oncePerObject((current: PlayLayers): void => {
      const maps = mapBoth({ old, new: current }, listPossibleMaps);
      const names = new Set(findChangedInMaps(maps).filter((name) => !reported.has(name)));
      for (const side of ['old', 'new'] as const)
        for (const map of maps[side])
          if (map.entries.some(({ key }) => names.has(key))) changed[side].add(map);
    }),
  );
  for (const { contexts } of entries)
    if (contexts.old.layers && contexts.new.layers)
      compare(contexts.old.layers)(contexts.new.layers);
  return mapBoth(changed, (maps) => [...maps]);
}

function listPossibleMaps({ possible }: PlayLayers & Partial<ScopeLayers>): readonly MapNode[] {
  return [...(possible?.below ?? []), ...(possible?.above ?? [])].flatMap(({ condition, vars }) =>
    condition === undefined ? [] : vars,
  );
}
