/**
 * Chooses the `--limit` for a suggested `ansible-playbook` command, such as `web1,web2` if a change affects only these.
 *
 * A limit must not change what the run does on the affected hosts. A task through which it could is a *trap*, such as
 * one that reads `hostvars.db1.ansible_facts` while `db1` is outside the limit. The command then gets no limit.
 */
import type { Trap } from '../model/runs.js';
import { delegatesFacts } from '../../analysis/catalog/outcomes.js';
import type { Stop } from '../../analysis/catalog/stops.js';
import { anyGroup, groupWord, playHosts } from '../../analysis/catalog/words.js';
import { lineOf } from '../../analysis/playbooks/model.js';
import { canCreate } from '../../analysis/playbooks/run-time.js';
import { isFact } from '../../analysis/templates/run-time-names.js';
import { otherHost, type PlayRun } from '../../analysis/traces/steps.js';
import type { ComparedCalls } from '../compare/compare-calls.js';
import { readInventory, areHostsKnown } from '../plays/play-side.js';
import { fetchesFile, findReader, listSetNames } from './find-reader.js';
import { addIfNew } from '../../base/data/arrays.js';
import { hostsOfRuns, listPlayRuns, runsOnAny } from '../tasks/reach/play-runs.js';

/** For more hosts than this, the limit names a group. */
const maxListed = 20;

/** A name with another character would be read as a pattern. */
const plainName = /^\w[\w.-]*$/;

/** Without a `limit` and a `trap`, none is needed or possible. */
interface Limit {
  readonly limit?: string;
  readonly trap?: Trap;
}

/** `stops` are the tasks and other places of the playbook. The `affected` hosts are in the order of the inventory. */
export function chooseLimit(
  calls: ComparedCalls,
  stops: readonly Stop[],
  affected: readonly string[],
): Limit {
  const side = calls.sides.new;
  const inventory = readInventory(side);
  const affectedInInventory = affected.filter((host) => inventory.hosts.has(host));
  // A limit needs real names. `otherHost` is the placeholder for the hosts that the inventory lacks.
  if (!areHostsKnown(side) || affectedInInventory.length === 0 || affected.includes(otherHost))
    return {};
  const group =
    affectedInInventory.length > maxListed ? findGroup(inventory, affectedInInventory) : undefined;
  const limitNames = group ? [group] : affectedInInventory;
  const limitHosts = new Set(group ? inventory.membersOf(group) : affectedInInventory);
  // The stop of kind `components` applies the services of a typed inventory, which may be on any host.
  const stopsOfPlays = stops.filter(({ kind }) => kind !== 'components');
  const runs = listPlayRuns(stopsOfPlays);
  // A play on `localhost` may prepare values and files for later plays. If one comes before the last affected play, the
  // limit must have `localhost` too. So with plays on `localhost`, `web` and `db`, a change of `web1` gets
  // `web1,localhost`. If `localhost` is affected itself, any play on it counts, so the position lies past the end.
  const lastAffected = affected.includes('localhost')
    ? runs.length
    : runs.findLastIndex((run) => runsOnAny(run, limitHosts));
  const needsLocalhost = runs.some((run, index) => index < lastAffected && isLocal(run));
  if (needsLocalhost && addIfNew(limitHosts, 'localhost')) limitNames.push('localhost');
  // The hosts of a run without a limit. If the playbook applies services, these are all hosts.
  const hostsOfFullRun = stopsOfPlays.length < stops.length ? inventory.hosts : hostsOfRuns(runs);
  const savesNothing = [...hostsOfFullRun].every((host) => limitHosts.has(host));
  if (savesNothing || !limitNames.every((name) => plainName.test(name))) return {};
  const keptRuns = new Set(runs.filter((run) => runsOnAny(run, limitHosts)));
  const keptStops = stops.filter(
    ({ kind, step }) => kind === 'components' || keptRuns.has(step.run),
  );
  const trap = findTrap(calls, stops, keptStops);
  return trap ? { trap } : { limit: limitNames.join() };
}

function isLocal(run: PlayRun): boolean {
  return run.listHosts().size === 1 && run.listHosts().has('localhost');
}

/** The smallest group that has all these hosts. */
function findGroup(inventory: ReturnType<typeof readInventory>, hosts: readonly string[]): string {
  // A group has all the hosts if adding them does not make it larger.
  const fitting = [...inventory.groups.keys()]
    .map((name) => ({ name, members: inventory.membersOf(name) }))
    .filter(
      ({ members }) =>
        members.length >= hosts.length && new Set([...members, ...hosts]).size === members.length,
    );
  return (
    fitting.sort((left, right) => left.members.length - right.members.length)[0]?.name ?? 'all'
  );
}

/**
 * Finds why the hosts in a limit could get something else than in a full run. `keptStops` are the stops of the plays
 * that these hosts run.
 */
function findTrap(
  calls: ComparedCalls,
  allStops: readonly Stop[],
  keptStops: readonly Stop[],
): Trap | undefined {
  const isRemote = ({ step }: Stop): boolean => !isLocal(step.run);
  const remoteStops = keptStops.filter(isRemote);
  const setNames = listSetNames(allStops.filter(isRemote));
  // The `joins` of a run are its `group_by` and `add_host` tasks, and `written` has the groups and hosts that such a
  // task may create. A group that `isOpen` has a wholly computed name, and so may be any group.
  const created = listPlayRuns(allStops)
    .flatMap(({ joins }) => joins)
    .flatMap(({ written }) => written);
  /**
   * `findReader` finds the first task that reads a given *word*, such as a variable or `group web`. This test accepts
   * the word of a group that `group_by` may fill. With a limit, such a group gets only the hosts in the limit.
   */
  const isFilledGroup = (word: string): boolean =>
    word.startsWith(groupWord('')) &&
    created.some(
      (group) =>
        group.isOpen || word === anyGroup || canCreate(group, word.replace(groupWord(''), '')),
    );
  const givesToOthers = ({ step }: Stop): boolean =>
    step.task?.action === 'add_host' || delegatesFacts(step);
  // Matches `meta: end_play`, `meta: end_batch`, and a template that may give either.
  const mayEndPlay = ({ step: { task } }: Stop): boolean =>
    task?.action === 'meta' && /end_(?:play|batch)|\{/.test(task.operand ?? '');
  const trapAt = (kind: Trap['kind'], stop: Stop | undefined): Trap | undefined =>
    stop && { kind, place: lineOf(stop.step.node) };
  // A role or file that was not read may hold any trap. An encrypted file does not count.
  const unread = keptStops.find(({ missed }) => missed && missed.gap.kind !== 'encrypted')?.missed
    ?.gap;
  return (
    trapAt('adds', allStops.find(givesToOthers)) ??
    trapAt('fetches', allStops.find(fetchesFile)) ??
    trapAt('ends', remoteStops.find(mayEndPlay)) ??
    // A task reads which hosts the play has.
    trapAt('counts', findReader(calls, remoteStops, { anywhere: (word) => word === playHosts })) ??
    // A task reads the limit itself, or a group whose members depend on it.
    trapAt(
      'selects',
      findReader(calls, keptStops, {
        anywhere: (word) => word === 'ansible_limit' || isFilledGroup(word),
      }),
    ) ??
    // A task reads a fact or a result of another host.
    trapAt(
      'reads',
      findReader(calls, keptStops, { ofOthers: (name) => isFact(name) || setNames.has(name) }),
    ) ??
    (unread && { kind: 'unread', place: unread.name })
  );
}
