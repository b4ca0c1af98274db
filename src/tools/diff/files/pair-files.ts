/** Pairs the files of both sides by playbook, host and destination, so that a task may move between roles. */
import {
  liesBeside,
  type FileWrite,
  type HostFile,
} from '../../../ansible/analysis/host-files/model.js';
import type { OtherTask } from '../../../ansible/analysis/host-files/other-tasks.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { formatLocation } from '../../../base/source/position.js';
import { mapBoth, type Both } from '../both.js';
import { pairBy } from '../plays/pair-plays.js';
import type { PlaySide } from '../plays/play-side.js';
import type { Fingerprints } from './fingerprints.js';
import type { TaskChange } from './model.js';

export interface WritePair {
  readonly host: string;
  readonly writes: Both<FileWrite | undefined>;
  /** True if a side has another write that may come after it. */
  readonly hasRivals: boolean;
}

/** Only those that differ. */
export function pairFiles(
  sides: Both<PlaySide>,
  files: Both<readonly HostFile[]>,
  { ofWrite }: Fingerprints,
): readonly WritePair[] {
  const identify = mapBoth(sides, (side) => {
    const names = new Map<string, string>();
    return (playbook: string): string => memo(names, playbook, side.identify);
  });
  const playbooks = mapBoth(
    sides,
    (side, key) =>
      new Set(
        [
          '',
          ...side
            .plays()
            .takeVisible()
            .planned.map(({ playbook }) => playbook),
        ].map(identify[key]),
      ),
  );
  const byPlace = mapBoth(files, (all) => groupedBy(all, ({ host, path }) => `${host}\n${path}`));
  return [...new Set([...byPlace.new.keys(), ...byPlace.old.keys()])].flatMap((place) => {
    const own = mapBoth(byPlace, (all): readonly HostFile[] => all.get(place) ?? []);
    return pairBy(own, [({ playbook }, key) => identify[key](playbook)]).flatMap((pair) => {
      // A playbook that is new, gone or renamed is compared with any other that writes the file.
      const findCounterpart = (key: 'old' | 'new', other: 'old' | 'new'): HostFile | undefined =>
        pair[key] ??
        (playbooks[key].has(identify[other](pair[other]?.playbook ?? ''))
          ? undefined
          : own[key][0]);
      const lists = {
        old: findCounterpart('old', 'new')?.writes ?? [],
        new: findCounterpart('new', 'old')?.writes ?? [],
      };
      const hasRivals = [lists.old, lists.new].some(
        (writes) => writes.filter((write) => !liesBeside(write)).length > 1,
      );
      const host = (pair.new ?? pair.old)?.host ?? '';
      return pairWrites(lists, ofWrite)
        .map(excuseUndefined)
        .filter((writes) => differ(writes, ofWrite))
        .map((writes) => ({ host, writes, hasRivals }));
    });
  });
}

function differ(
  { old, new: current }: WritePair['writes'],
  ofWrite: Fingerprints['ofWrite'],
): boolean {
  return !old || !current || ofWrite(old) !== ofWrite(current);
}

/** Turns the names that neither side defines into holes. A variables file that Git ignores may set them. */
function excuseUndefined(writes: WritePair['writes']): WritePair['writes'] {
  const { old, new: current } = mapBoth(writes, (write) =>
    write?.content.kind === 'fails' ? write.content.withHoles?.names : undefined,
  );
  const isExcused = old && current && [...current].every((name) => old.has(name));
  return isExcused ? mapBoth(writes, (write) => write && withHoles(write)) : writes;
}

const withHoles = oncePerObject((write: FileWrite): FileWrite => {
  const content = write.content.kind === 'fails' ? write.content.withHoles?.content : undefined;
  if (content?.kind !== 'text') return write;
  const note = 'a name that neither side defines is a hole; a file that Git ignores may set it';
  return { ...write, content: { ...content, notes: [...(content.notes ?? []), note] } };
});

/** Only those that differ. If the writers have merely changed places, the last such place counts. */
function pairWrites(
  lists: Both<readonly FileWrite[]>,
  ofWrite: Fingerprints['ofWrite'],
): readonly WritePair['writes'][] {
  const isChanged = (writes: WritePair['writes']): boolean => differ(writes, ofWrite);
  const changed = pairBy(lists, [
    ofWrite,
    ({ conditions }) => conditions.map(({ written }) => written).join(),
    () => '',
  ]).filter(isChanged);
  if (changed.length > 0) return changed;
  const byPlace = lists.new.map((write, index) => ({ old: lists.old[index], new: write }));
  return byPlace.filter(isChanged).slice(-1);
}

/** The tasks that a host runs with other arguments or conditions than before, and those that it no longer runs. */
export function compareTasks(
  tasks: Both<readonly OtherTask[]>,
  isCompared: (host: string) => boolean,
  { ofInputs }: Fingerprints,
): readonly TaskChange[] {
  const runs = mapBoth(tasks, (all) =>
    all.flatMap((task) =>
      [...task.inputs].flatMap(([host, inputs]) =>
        isCompared(host) ? { task, host, print: `${host}\n${ofInputs(inputs)}` } : [],
      ),
    ),
  );
  const prints = mapBoth(runs, (all) => new Set(all.map(({ print }) => print)));
  const fresh = runs.new.filter(({ print }) => !prints.old.has(print));
  const edited = new Set(
    fresh.flatMap(({ task, host }) => [
      `${host}\n${task.name ?? ''}`,
      `${host}\n${formatLocation(task.span)}`,
    ]),
  );
  const gone = runs.old.filter(
    ({ task, host, print }) =>
      !prints.new.has(print) &&
      ![task.name ?? '', formatLocation(task.span)].some((name) => edited.has(`${host}\n${name}`)),
  );
  return Array.from(
    groupedBy(
      [...fresh, ...gone],
      ({ task }) => `${formatLocation(task.span)} ${task.name ?? ''}`,
    ).values(),
    (own) => ({
      name: own[0].task.name,
      span: own[0].task.span,
      hosts: [...new Set(own.map(({ host }) => host))],
    }),
  );
}
