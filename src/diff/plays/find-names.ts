/** Finds the variables that can differ in some task. Only these are compared. */
import {
  listRoleLayers,
  listSources,
  maySetAny,
  type Sources,
} from '../../analysis/questions/plays/sources.js';
import { endOf, openingOf, type Step } from '../../analysis/questions/plays/steps.js';
import type { PlayLayer, ScopeLayers } from '../../analysis/questions/plays/values.js';
import { mapsOf } from '../../analysis/playbooks/fields.js';
import { listAssigned, readTasks, tasksOfPlay } from '../../analysis/playbooks/tasks.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { MapNode } from '../../formats/yaml/node.js';
import type { ChangedFile } from './changed-files.js';
import { mapBoth, type Both } from '../both.js';
import { findChangedInMaps, findChangedNames } from './changed-names.js';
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

/** The variables in which the layers of the plays can differ. */
export function findNames(
  sides: Both<PlaySide>,
  pairs: readonly RunPair[],
  files: readonly ChangedFile[],
): readonly string[] {
  const lists = new Set(pairs.flatMap(listSourcePairs).flatMap(listChanged));
  return [...[...lists].flat(), ...files.flatMap((file) => listEditedInTasks(sides, file))];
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

/** Whether a task of the play may get one of the variables from anything but the inventory, on either side. */
export function mayHaveNames(pair: RunPair, names: readonly string[]): boolean {
  return (['old', 'new'] as const).some((key) => {
    const run = names.length === 0 ? undefined : pair.runs[key]?.run();
    return (
      run &&
      maySetAny(
        run,
        listSourcePairs(pair).flatMap((sources) => sources[key] ?? []),
        names,
      )
    );
  });
}

/** Each host once for each folder and each set of groups that it has at the start or the end of a play. */
export function listFolderEntries(
  sides: Both<PlaySide>,
  pairs: readonly RunPair[],
): readonly Entry[] {
  const seen = new Map<string, Set<unknown>>();
  return pairs.flatMap((pair) => {
    const { runs, folders, hosts } = pair;
    const joins = [runs.old, runs.new].some((planned) => planned?.run().state.joins.length);
    const places = [
      mapBoth(runs, (planned) => planned && openingOf(planned)),
      ...(joins ? [mapBoth(runs, (planned) => planned && endOf(planned.run()))] : []),
    ];
    const done = joins ? new Set() : memo(seen, `${folders.old}\n${folders.new}`, () => new Set());
    return hosts
      .filter((own) => done.size < done.add(own).size)
      .flatMap((own) =>
        places.map((steps) => createEntry(sides, { ...pair, steps, hosts: own }, () => undefined)),
      );
  });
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
