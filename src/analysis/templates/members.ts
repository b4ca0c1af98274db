/**
 * Builds the values of `groups` and `hostvars` for the Jinja engine. `Members` has the groups and hosts of the
 * inventory, and says where a task may have added to them.
 * After `add_host: {name: "{{ ip }}", groups: new}`, for example, `groups.new` must look neither missing nor empty. So
 * reading it calls `stopFor` or `stopAt`, which throw, and end the evaluation with an unknown result.
 * A *note* on a result is a sentence about why a real run may get another one.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { controllerNames } from '../../base/text/ansible-names.js';
import { lazyDict, list, stopAt, type Input, type Raw } from '../../formats/jinja/expressions.js';
import { decisive } from '../../formats/jinja/template-files.js';
import { countOrderedHosts, hasFixedOrder } from '../../ansible/output/group-order.js';
import type { ReadInventory } from '../../ansible/output/read-back.js';
import { deferred, unknownBecause, stopFor } from './convert-value.js';
import { addNotes, type Frame, addInput } from './frames.js';
import { assumption, type ResultNote } from './notes.js';
import { groupOrderNote } from './result-order.js';
import type { Members, Obstacle } from './template-inventory.js';

/** The evaluation that reads `groups` or `hostvars`. */
interface Reader {
  /** The record of what the template that is being evaluated has read, with the notes on its result. */
  readonly current: () => Frame;
  /** Counts work towards the limits of the engine. */
  readonly spend: (steps: number) => void;
}

/** The members if no play was followed. A result that relies on a host or group being absent gets a note. */
export function membersBeforePlays(read: Members['read']): Members {
  return { read, mayHaveGained: () => false, mayHaveMore: () => false, isBeforePlays: true };
}

const noInventory: ReadInventory = { groups: new Map(), hosts: new Set(), membersOf: () => [] };

/** For a reader that has no inventory. */
export const unknownMembers: Members = {
  read: () => noInventory,
  mayHaveGained: () => true,
  mayHaveMore: () => true,
};

export const gainedHosts: Obstacle = {
  kind: 'run-time',
  message: 'a play may add hosts to the group',
};

/** The values that all tasks with the same inventory share. */
const cachesOf = oncePerObject((_inventory: ReadInventory) => ({
  lists: new Map<string, ReturnType<typeof list>>(),
  notes: new Map<string, ResultNote>(),
  inputs: new Map<string, Input>(),
}));

/** The value of `groups`. `lazyDict` takes one function that looks up a key, and one that lists all keys. */
export function createGroups(members: Members, reader: Reader): Raw {
  return lazyDict(
    (group) => {
      // Records that the template has read this group.
      (reader.current().indirect ??= []).push({ name: 'groups', group });
      return findGroup(members, reader, group);
    },
    () => {
      const inventory = members.read();
      const names = [...inventory.groups.keys()];
      reader.spend(names.length);
      if (!members.mayHaveMore('group')) return names;
      recordKnownMembers(inventory, reader, 'groups', () =>
        names.map((group) => [group, inventory.membersOf(group)]).join(),
      );
      return stopFor('run-time', 'a play may add groups');
    },
  );
}

/**
 * The value of `groups[group]`. A group of the inventory certainly exists, so `'web' in groups` is known even if a task
 * may add hosts to `web`.
 */
function findGroup(members: Members, reader: Reader, group: string): Raw | undefined {
  const inventory = members.read();
  const exists = inventory.groups.has(group);
  if (members.mayHaveGained(group)) {
    const stop = (): never => {
      recordKnownMembers(inventory, reader, `groups.${group}`, () =>
        [group, inventory.membersOf(group)].join(),
      );
      return stopAt(unknownBecause(gainedHosts));
    };
    // A `deferred` value is computed only when an expression uses it.
    return exists ? deferred(stop) : stop();
  }
  if (!exists) {
    noteAbsence(members, reader, group, 'creates the group');
    return undefined;
  }
  const hosts = memo(cachesOf(inventory).lists, group, () => list(inventory.membersOf(group)));
  if (reader.current().ignoresGroupOrder || hasFixedOrder(inventory, group)) return hosts;
  // Ansible may list these hosts in another order, so a template that reads them gets a note about that.
  const note = memo(cachesOf(inventory).notes, group, () =>
    groupOrderNote({ name: group, orderedHosts: countOrderedHosts(inventory, group) }),
  );
  return deferred(() => {
    addNotes(reader.current(), [note]);
    return hosts;
  });
}

/** The value of `hostvars`. `variablesOf` gives the entry of a host of the inventory. */
export function createHostvars(
  members: Members,
  reader: Reader,
  variablesOf: (host: string) => Raw,
): Raw {
  const dict = lazyDict(
    (host) => {
      if (members.read().hosts.has(host)) return variablesOf(host);
      if (controllerNames.has(host))
        stopFor('run-time', 'the implicit `localhost` only exists while a play runs');
      if (members.mayHaveMore('host')) stopFor('run-time', 'only a run has this host');
      noteAbsence(members, reader, host, 'adds the host');
      return undefined;
    },
    () => {
      const inventory = members.read();
      reader.spend(inventory.hosts.size);
      if (!members.mayHaveMore('host')) return [...inventory.hosts];
      recordKnownMembers(inventory, reader, 'hostvars', () => [...inventory.hosts].join());
      return stopFor('run-time', 'a play may add hosts');
    },
  );
  return { ...dict, listKnownValues: () => Array.from(members.read().hosts, variablesOf) };
}

/** If no play was followed, notes that the result assumes that no play creates this group or host. */
function noteAbsence(members: Members, reader: Reader, name: string, action: string): void {
  if (members.isBeforePlays === true)
    addNotes(reader.current(), [assumption(name, `no play ${action} \`${name}\``)]);
}

/**
 * Records the known members as something that an unknown result depends on. `diff` takes two unknown results for equal
 * only if these texts are.
 */
function recordKnownMembers(
  inventory: ReadInventory,
  { current }: Reader,
  name: string,
  describe: () => string,
): void {
  addInput(
    current(),
    memo(cachesOf(inventory).inputs, name, () => decisive(name, describe())),
  );
}
