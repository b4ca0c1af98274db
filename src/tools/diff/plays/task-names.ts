/**
 * Finds the variables that have to be compared task by task: those that can differ, and that a task
 * sets, loads or hands on. For all others, the scopes of plays and roles have the answer.
 */
import { mapsOf } from '../../../ansible/playbooks/fields.js';
import { readsIn } from '../../../ansible/playbooks/file-reads.js';
import type { Play, TaskScope } from '../../../ansible/playbooks/model.js';
import { findSetters, findTaskVars, listCreated } from '../../../ansible/playbooks/run-time.js';
import { listDistinctScopes } from '../../../ansible/playbooks/scope-files.js';
import { readTasks, listAssigned, tasksOfPlay } from '../../../ansible/playbooks/tasks.js';
import { endOfPlay } from '../../../ansible/plays/steps.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import type { MapNode } from '../../../formats/yaml/node.js';
import type { ChangedFile } from '../account/changed-files.js';
import { mapBoth, type Both } from '../both.js';
import { findChangedInMaps } from './changed-names.js';
import { listChangedNames, listInFolders, type Comparison } from './compare-views.js';
import { createEntry, type Entry } from './play-cases.js';
import type { PlaySide } from './play-side.js';
import { listEffects } from './task-effects.js';

/** `entries` are those of the scopes, and `changed` the names that differ in them. */
export function findTaskNames(
  comparison: Comparison,
  entries: readonly Entry[],
  changed: ReadonlySet<string>,
  files: readonly ChangedFile[],
): ReadonlySet<string> {
  const { sides } = comparison;
  const starts = entries.filter((entry) => entry.scope.use === undefined && findPlays(entry));
  const isCalled = ({ use, parents }: TaskScope): boolean =>
    [...parents, use].some((own) => own?.args !== undefined);
  const uncalled = new Set(listChangedNames(entries.filter(({ scope }) => !isCalled(scope))));
  const names = new Set([
    ...listChangedNames(entries).filter((name) => !uncalled.has(name)),
    ...files.flatMap((file) => listEditedInTasks(sides, file)),
    ...starts.flatMap((entry) => listChangedEffects(sides, entry, changed)),
    ...listInFolders(
      comparison,
      starts.flatMap((entry) => afterJoining(sides, entry)),
    ),
  ]);
  for (const name of changed)
    if (
      !names.has(name) &&
      sides.new.plays().project.plays.some((play) => setsName(sides.new, play, name))
    )
      names.add(name);
  return names;
}

/** Undefined unless the play applies to the host on both sides. */
export function findPlays({ contexts }: Entry): Both<Play> | undefined {
  const [old, current] = [contexts.old.play, contexts.new.play];
  return old && current && { old, new: current };
}

function setsName(side: PlaySide, play: Play, name: string): boolean {
  const { project } = side.plays();
  return (
    findSetters(project, play, name).some(({ value }) => value !== undefined) ||
    listDistinctScopes(project, [play]).some(
      (scope) => findTaskVars(project, scope, name).length > 0,
    )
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

/** The variables that differ in what tasks load, and those of `changed` that a template there reads. */
function listChangedEffects(
  sides: Both<PlaySide>,
  entry: Entry,
  changed: ReadonlySet<string>,
): readonly string[] {
  const plays = findPlays(entry);
  if (plays === undefined) return [];
  const effects = mapBoth(plays, (play, key) =>
    listEffects(sides[key].plays().runOf(entry.hosts[key].host.name), play),
  );
  return [
    ...findChangedInMaps(mapBoth(effects, ({ maps }) => maps)),
    ...effects.new.maps.flatMap((map) =>
      [...readsIn(map).words()].filter((word) => changed.has(word)),
    ),
  ];
}

/** The end of a play in which the host joins a group. */
function afterJoining(sides: Both<PlaySide>, entry: Entry): Entry | [] {
  const plays = findPlays(entry);
  const projects = mapBoth(sides, (side) => side.plays().project);
  const creates = (key: 'old' | 'new'): boolean =>
    plays !== undefined && listCreated(projects[key], [plays[key]]).length > 0;
  if (plays === undefined || !(creates('old') || creates('new'))) return [];
  const ends = mapBoth(plays, (play, key) => endOfPlay(projects[key], play));
  const last = createEntry(sides, ends, entry.hosts, () => undefined);
  const joins = (key: 'old' | 'new'): boolean =>
    last.contexts[key].effective.join() !== entry.contexts[key].effective.join();
  return joins('old') || joins('new') ? last : [];
}
