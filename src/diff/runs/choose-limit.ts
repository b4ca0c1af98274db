/** Chooses the `--limit` of a run. It must not change what the run does on the affected hosts. */
import type { Trap } from '../model/runs.js';
import { delegatesFacts } from '../../analysis/catalog/outcomes.js';
import type { Stop } from '../../analysis/catalog/stops.js';
import { anyGroup, groupWord, playHosts } from '../../analysis/catalog/words.js';
import { lineOf } from '../../analysis/playbooks/model.js';
import { canCreate } from '../../analysis/playbooks/run-time.js';
import { isFact } from '../../analysis/templates/run-time-names.js';
import { otherHost, type PlayRun, type Step } from '../../analysis/traces/steps.js';
import type { ComparedCalls } from '../compare/compare-calls.js';
import { readInventory, type PlaySide } from '../plays/play-side.js';
import { fetchesFile, findReader, listSetNames } from './find-reader.js';

/** A longer list gives way to a group. */
const maxListed = 20;

/** A name with another character would be read as a pattern. */
const plainName = /^\w[\w.-]*$/;

/** Without a `limit` and a `trap`, none is needed or possible. */
interface Limit {
  readonly limit?: string;
  readonly trap?: Trap;
}

/** `affected` is in the order of the inventory. */
export function chooseLimit(
  calls: ComparedCalls,
  stops: readonly Stop[],
  affected: readonly string[],
): Limit {
  const side = calls.sides.new;
  const { hosts: inventoryHosts } = readInventory(side);
  const listed = affected.filter((host) => inventoryHosts.has(host));
  if (side.inventory.unknownHosts || listed.length === 0 || affected.includes(otherHost)) return {};
  const group = listed.length > maxListed ? findGroup(side, listed) : undefined;
  const hosts = new Set(group ? readInventory(side).membersOf(group) : listed);
  const runs = [
    ...new Set(stops.flatMap(({ kind, step }) => (kind === 'components' ? [] : step.run))),
  ];
  const hasHost = (run: PlayRun): boolean => [...run.listHosts()].some((host) => hosts.has(host));
  // A play on `localhost` may prepare values and files for the later ones.
  const local = runs
    .slice(0, affected.includes('localhost') ? undefined : Math.max(0, runs.findLastIndex(hasHost)))
    .filter(isLocal);
  const names = [
    ...(group ? [group] : listed),
    ...(local.length > 0 && !hosts.has('localhost') ? ['localhost'] : []),
  ];
  if (local.length > 0) hosts.add('localhost');
  const all = stops.some(({ kind }) => kind === 'components')
    ? [...inventoryHosts]
    : runs.flatMap((run) => [...run.listHosts()]);
  if (all.every((host) => hosts.has(host)) || !names.every((name) => plainName.test(name)))
    return {};
  const kept = new Set(runs.filter(hasHost));
  const trap = findTrap(
    calls,
    stops,
    stops.filter(({ kind, step }) => kind === 'components' || kept.has(step.run)),
  );
  return trap ? { trap } : { limit: names.join() };
}

function isLocal(run: PlayRun): boolean {
  return run.listHosts().size === 1 && run.listHosts().has('localhost');
}

/** The smallest group that has all these hosts. */
function findGroup(side: PlaySide, hosts: readonly string[]): string {
  const inventory = readInventory(side);
  const fitting = [...inventory.groups.keys()]
    .map((name) => ({ name, members: inventory.membersOf(name) }))
    .filter(
      ({ members }) =>
        members.length >= hosts.length && new Set([...members, ...hosts]).size === members.length,
    );
  return (
    fitting.toSorted((left, right) => left.members.length - right.members.length)[0]?.name ?? 'all'
  );
}

/** Why the hosts in a limit could get something else than in a full run. `kept` are the places of the plays that they run. */
function findTrap(
  calls: ComparedCalls,
  all: readonly Stop[],
  kept: readonly Stop[],
): Trap | undefined {
  const setNames = listSetNames(all.filter(({ step }) => !isLocal(step.run)));
  const joins = [...new Set(all.map(({ step }) => step.run))]
    .flatMap((run) => run.joins)
    .flatMap(({ written }) => written);
  const isFilled = (word: string): boolean =>
    word.startsWith(groupWord('')) &&
    joins.some(
      (join) =>
        join.isOpen || word === anyGroup || canCreate(join, word.replace(groupWord(''), '')),
    );
  const ofOthers = kept.filter(({ step }) => !isLocal(step.run));
  const traps: readonly (readonly [kind: Trap['kind'], find: () => Step | undefined])[] = [
    [
      'adds',
      () => all.find(({ step }) => step.task?.action === 'add_host' || delegatesFacts(step))?.step,
    ],
    ['fetches', () => all.find(fetchesFile)?.step],
    [
      'ends',
      () =>
        ofOthers.find(
          ({ step }) =>
            step.task?.action === 'meta' && /end_(?:play|batch)|\{/.test(step.task.operand ?? ''),
        )?.step,
    ],
    ['counts', () => findReader(calls, ofOthers, { anywhere: (word) => word === playHosts })],
    [
      'selects',
      () =>
        findReader(calls, kept, { anywhere: (word) => word === 'ansible_limit' || isFilled(word) }),
    ],
    [
      'reads',
      () => findReader(calls, kept, { ofOthers: (name) => isFact(name) || setNames.has(name) }),
    ],
  ];
  for (const [kind, find] of traps) {
    const step = find();
    if (step) return { kind, place: lineOf(step.node) };
  }
  const gap = kept.find(({ missed }) => missed && missed.gap.kind !== 'encrypted')?.missed?.gap;
  return gap && { kind: 'unread', place: gap.name };
}
