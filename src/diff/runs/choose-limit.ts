/**
 * Chooses the `--limit` for a suggested `ansible-playbook` command. A limit must not change what the run does on the
 * affected hosts. A *trap* is a task through which it could, such as one that reads the facts of a host outside the
 * limit; the command then gets no limit. A *stop* is a task or another place of the playbook.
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

/** `affected` is in the order of the inventory. */
export function chooseLimit(
  calls: ComparedCalls,
  stops: readonly Stop[],
  affected: readonly string[],
): Limit {
  const side = calls.sides.new;
  const inventory = readInventory(side);
  const listed = affected.filter((host) => inventory.hosts.has(host));
  if (!areHostsKnown(side) || listed.length === 0 || affected.includes(otherHost)) return {};
  const group = listed.length > maxListed ? findGroup(inventory, listed) : undefined;
  const names = group ? [group] : listed;
  const hosts = new Set(group ? inventory.membersOf(group) : listed);
  // The stop of kind `components` stands for the services, which may be on any host.
  const ofPlays = stops.filter(({ kind }) => kind !== 'components');
  const runs = listPlayRuns(ofPlays);
  // A play on `localhost` may prepare values and files for later plays. If one comes before the last affected play, the
  // limit must have `localhost` too.
  const lastAffected = affected.includes('localhost')
    ? runs.length
    : runs.findLastIndex((run) => runsOnAny(run, hosts));
  const needsLocalhost = runs.some((run, index) => index < lastAffected && isLocal(run));
  if (needsLocalhost && addIfNew(hosts, 'localhost')) names.push('localhost');
  // The hosts of a run without a limit. If the playbook applies services, these are all hosts.
  const withoutLimit = ofPlays.length < stops.length ? inventory.hosts : hostsOfRuns(runs);
  const savesNothing = [...withoutLimit].every((host) => hosts.has(host));
  if (savesNothing || !names.every((name) => plainName.test(name))) return {};
  const keptRuns = new Set(runs.filter((run) => runsOnAny(run, hosts)));
  const kept = stops.filter(({ kind, step }) => kind === 'components' || keptRuns.has(step.run));
  const trap = findTrap(calls, stops, kept);
  return trap ? { trap } : { limit: names.join() };
}

function isLocal(run: PlayRun): boolean {
  return run.listHosts().size === 1 && run.listHosts().has('localhost');
}

/** The smallest group that has all these hosts. */
function findGroup(inventory: ReturnType<typeof readInventory>, hosts: readonly string[]): string {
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
 * Finds why the hosts in a limit could get something else than in a full run. `kept` are the stops of the plays that
 * they run.
 */
function findTrap(
  calls: ComparedCalls,
  all: readonly Stop[],
  kept: readonly Stop[],
): Trap | undefined {
  const isRemote = ({ step }: Stop): boolean => !isLocal(step.run);
  const remote = kept.filter(isRemote);
  const setNames = listSetNames(all.filter(isRemote));
  // The groups and hosts that `group_by` and `add_host` create. One that `isOpen` has a wholly computed name.
  const created = listPlayRuns(all)
    .flatMap(({ joins }) => joins)
    .flatMap(({ written }) => written);
  /**
   * A *word* is what a task may read, such as a variable or `group web`. This says whether it is a group that
   * `group_by` may fill, which it does only with the hosts in the limit.
   */
  const isFilledGroup = (word: string): boolean =>
    word.startsWith(groupWord('')) &&
    created.some(
      (group) =>
        group.isOpen || word === anyGroup || canCreate(group, word.replace(groupWord(''), '')),
    );
  const givesToOthers = ({ step }: Stop): boolean =>
    step.task?.action === 'add_host' || delegatesFacts(step);
  const mayEndPlay = ({ step: { task } }: Stop): boolean =>
    task?.action === 'meta' && /end_(?:play|batch)|\{/.test(task.operand ?? '');
  const trapAt = (kind: Trap['kind'], stop: Stop | undefined): Trap | undefined =>
    stop && { kind, place: lineOf(stop.step.node) };
  // A role or file that was not read may hold any trap. An encrypted file does not count.
  const gap = kept.find(({ missed }) => missed && missed.gap.kind !== 'encrypted')?.missed?.gap;
  // The traps, in order: a task adds hosts or gives them facts; it fetches a file; it ends the play for all hosts; it
  // reads the hosts of the play; it reads the limit or a filled group; it reads a fact or a result of another host.
  return (
    trapAt('adds', all.find(givesToOthers)) ??
    trapAt('fetches', all.find(fetchesFile)) ??
    trapAt('ends', remote.find(mayEndPlay)) ??
    trapAt('counts', findReader(calls, remote, { anywhere: (word) => word === playHosts })) ??
    trapAt(
      'selects',
      findReader(calls, kept, {
        anywhere: (word) => word === 'ansible_limit' || isFilledGroup(word),
      }),
    ) ??
    trapAt(
      'reads',
      findReader(calls, kept, { ofOthers: (name) => isFact(name) || setNames.has(name) }),
    ) ??
    (gap && { kind: 'unread', place: gap.name })
  );
}
