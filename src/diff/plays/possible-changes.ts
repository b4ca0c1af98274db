/** Finds the edits that the comparison of plays cannot show, because their layers only may apply. */
import type { PlayLayers } from '../../ansible/layers/play-view.js';
import type { Play } from '../../analysis/playbooks/model.js';
import { listCreated } from '../../analysis/playbooks/run-time.js';
import type { ScopeLayers } from '../../analysis/questions/plays/values.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { MapNode } from '../../formats/yaml/node.js';
import { mapBoth, type Both } from '../both.js';
import type { Change } from '../model.js';
import { findChangedInMaps } from './changed-names.js';
import type { Entry } from './play-cases.js';
import { readInventory, targetsLocalhost, type PlaySide } from './play-side.js';

/** The maps that may apply, and have one of the `compared` variables changed, although none of the `changes` names it. */
export function listPossiblyChanged(
  side: PlaySide,
  entries: readonly Entry[],
  compared: readonly string[],
  changes: readonly Change[],
): Both<readonly MapNode[]> {
  const unreported = new Set(compared);
  for (const { keys } of changes) unreported.delete(keys[0] ?? '');
  const changed = { old: new Set<MapNode>(), new: new Set<MapNode>() };
  const comparer = (isOpen: boolean) =>
    oncePerObject((old: PlayLayers) =>
      oncePerObject((current: PlayLayers): void => {
        const maps = mapBoth({ old, new: current }, (own) => listPossibleMaps(own, isOpen));
        const names = new Set(findChangedInMaps(maps).filter((name) => unreported.has(name)));
        for (const key of ['old', 'new'] as const)
          for (const map of maps[key])
            if (map.entries.some((entry) => names.has(entry.key))) changed[key].add(map);
      }),
    );
  const [compareAll, comparePossible] = [comparer(true), comparer(false)];
  const comparerOf = oncePerObject((play: Play) =>
    mayHaveOtherHosts(side, play) ? compareAll : comparePossible,
  );
  for (const { old, new: current } of entries.map(({ contexts }) => contexts))
    if (old.layers && current.layers && current.play)
      comparerOf(current.play)(old.layers)(current.layers);
  return mapBoth(changed, (maps) => [...maps]);
}

/** Whether `add_host` may create a host that gets a changed variable. It gets none that is set on a host of the inventory. */
export function mayReachCreatedHosts(side: PlaySide, changes: readonly Change[]): boolean {
  const isShared = ({ subject, keys, cause, hosts }: Change): boolean => {
    if (subject === 'group') return keys[0] === 'vars';
    const isOfHost = cause?.kind === 'host' || cause?.kind === 'host_vars';
    return subject === 'variable' && (hosts?.length === 0 || !isOfHost);
  };
  return (
    changes.some(isShared) && listCreated(side.plays().project).some(({ kind }) => kind === 'host')
  );
}

/** A host that the inventory lacks may see a value that all of its hosts override. */
function mayHaveOtherHosts(side: PlaySide, play: Play): boolean {
  const { project } = side.plays();
  const together = project.playbooks.flatMap(({ plays }) => (plays.includes(play) ? plays : []));
  return (
    (targetsLocalhost(play) && !readInventory(side).hosts.has('localhost')) ||
    listCreated(project, together).some(({ how }) => how === 'add_host')
  );
}

function listPossibleMaps(
  { possible }: PlayLayers & Partial<ScopeLayers>,
  isOpen: boolean,
): readonly MapNode[] {
  return [...(possible?.below ?? []), ...(possible?.above ?? [])].flatMap(({ condition, vars }) =>
    isOpen || condition !== undefined ? vars : [],
  );
}
