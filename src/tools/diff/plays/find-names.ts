/** Finds the variables that can differ in some task. Only these are compared. */
import {
  listRoleLayers,
  listSources,
  type Sources,
} from '../../../ansible/analysis/plays/sources.js';
import { endOf, openingOf, type Step } from '../../../ansible/analysis/plays/steps.js';
import type { PlayLayer, ScopeLayers } from '../../../ansible/analysis/plays/values.js';
import { mapsOf } from '../../../ansible/playbooks/fields.js';
import { listAssigned, readTasks, tasksOfPlay } from '../../../ansible/playbooks/tasks.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import type { MapNode } from '../../../formats/yaml/node.js';
import type { ChangedFile } from '../account/changed-files.js';
import { mapBoth, type Both } from '../both.js';
import { findChangedInMaps, findChangedNames } from './changed-names.js';
import { listInFolders, type Comparison } from './compare-views.js';
import { pairBy } from './pair-plays.js';
import type { RunPair } from './pair-runs.js';
import { createEntry, type Entry } from './play-cases.js';
import type { PlaySide } from './play-side.js';

export type SourcePair = Both<Sources | undefined>;

/** What the play gives its hosts, each pair once. */
export const listSourcePairs = oncePerObject(({ runs, hosts }: RunPair): readonly SourcePair[] => {
  const pairs = new Map<unknown, Map<unknown, SourcePair>>();
  for (const own of hosts) {
    const pair = mapBoth(
      runs,
      (planned, key) => planned && listSources(planned, own[key].host.name),
    );
    memo(pairs, pair.old, () => new Map()).set(pair.new, pair);
  }
  return [...pairs.values()].flatMap((byNew) => [...byNew.values()]);
});

export function findNames(
  comparison: Comparison,
  pairs: readonly RunPair[],
  files: readonly ChangedFile[],
): readonly string[] {
  const { sides } = comparison;
  const lists = new Set(pairs.flatMap(listSourcePairs).flatMap(listChanged));
  return [
    ...new Set([
      ...listInFolders(
        comparison,
        pairs.flatMap((pair) => listJoinEntries(sides, pair)),
      ),
      ...[...lists].flat(),
      ...files.flatMap((file) => listEditedInTasks(sides, file)),
    ]),
  ];
}

const noLayers: ScopeLayers = { below: [], above: [], possible: { below: [], above: [] } };

const compareLayers = oncePerObject((old: ScopeLayers) =>
  oncePerObject((current: ScopeLayers): readonly string[] => [
    ...findChangedNames(old, current),
    ...findChangedNames(old.possible, current.possible),
  ]),
);

function listChanged(sources: SourcePair): readonly (readonly string[])[] {
  const roles = pairBy(
    mapBoth(sources, (own) => own?.roles ?? []),
    [describeChain, ({ use }) => use?.role.name ?? ''],
  );
  const layers = [
    mapBoth(sources, (own) => own?.opening),
    ...roles.map((pair) => mapBoth(pair, (step) => step && listRoleLayers(step))),
  ];
  const isCertain = ({ condition }: PlayLayer): boolean => condition === undefined;
  const listLoaded = (isKept: typeof isCertain): readonly string[] =>
    findChangedInMaps(
      mapBoth(sources, (own) => own?.loaded.filter(isKept).map(({ vars }) => vars) ?? []),
    );
  return [
    ...layers.map(({ old = noLayers, new: current = noLayers }) => compareLayers(old)(current)),
    ...(sources.old && sources.new ? [listLoaded(isCertain), listLoaded(() => true)] : []),
  ];
}

/** A role can be reached in several ways, and inherits other values on each. */
function describeChain({ use, parents }: Step): string {
  return [...parents, use].map((each) => each?.role.name).join('\n');
}

/** The hosts without the layers of the play: at its start, and at its end if they can join groups in it. */
function listJoinEntries(sides: Both<PlaySide>, pair: RunPair): readonly Entry[] {
  const { runs, hosts } = pair;
  const joins = [runs.old, runs.new].some((planned) => planned?.run().joins.length);
  const places = [
    mapBoth(runs, (planned) => planned && openingOf(planned)),
    ...(joins ? [mapBoth(runs, (planned) => planned && endOf(planned.run()))] : []),
  ];
  return places.flatMap((steps) =>
    hosts.map((own) => createEntry(sides, { ...pair, steps, hosts: own }, () => undefined)),
  );
}

/** The `vars` and `set_fact` in a playbook or a file of tasks. */
function listEditedInTasks(sides: Both<PlaySide>, file: ChangedFile): readonly string[] {
  if (!/(?:\.(?:ya?ml|json)|[/\\]main)$/.test(file.new)) return [];
  return findChangedInMaps(
    mapBoth(sides, (side, key): readonly MapNode[] => {
      const { project } = side.plays();
      const { root } = side.inventory.files.system.kindOf(file[key])
        ? project.files.parseIf(file[key])
        : {};
      if (root?.kind !== 'list') return [];
      const plays = project.plays.filter(({ node }) => node.source === root.source);
      return (plays.length > 0 ? plays.flatMap(tasksOfPlay) : readTasks(root)).flatMap((task) => [
        ...task.vars,
        ...mapsOf(nodeAt(task.args, 'apply', 'vars')),
        ...(task.action === 'set_fact' ? [{ ...task.node, entries: listAssigned(task) }] : []),
      ]);
    }),
  );
}
