/**
 * Builds the values of `groups` and `hostvars` for the Jinja engine. They have the groups and hosts of the inventory.
 * If a task such as `add_host` may have added to them, reading that part ends the evaluation as unknown, so that it
 * never looks missing or empty.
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
  /** The frame of the template that is being evaluated. */
  readonly current: () => Frame;
  /** Counts work towards the limits of the engine. */
  readonly spend: (steps: number) => void;
}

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
      (reader.current().indirect ??= []).push({ name: 'groups', group });
      return findGroup(members, reader, group);
    },
    () => {
      const inventory = members.read();
      const names = [...inventory.groups.keys()];
      reader.spend(names.length);
      if (!members.mayHaveMore('group')) return names;
      noteInput(inventory, reader, 'groups', () =>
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
      noteInput(inventory, reader, `groups.${group}`, () =>
        [group, inventory.membersOf(group)].join(),
      );
      return stopAt(unknownBecause(gainedHosts));
    };
    return exists ? deferred(stop) : stop();
  }
  if (!exists) {
    if (members.isBeforePlays === true)
      addNotes(reader.current(), [assumption(group, `no play creates the group \`${group}\``)]);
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

/** `variablesOf` gives the entry of a host of the inventory. */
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
      if (members.isBeforePlays === true)
        addNotes(reader.current(), [assumption(host, `no play adds the host \`${host}\``)]);
      return undefined;
    },
    () => {
      const inventory = members.read();
      reader.spend(inventory.hosts.size);
      if (!members.mayHaveMore('host')) return [...inventory.hosts];
      noteInput(inventory, reader, 'hostvars', () => [...inventory.hosts].join());
      return stopFor('run-time', 'a play may add hosts');
    },
  );
  return { ...dict, listKnownValues: () => Array.from(members.read().hosts, variablesOf) };
}

/** Records the members that are known, so that `diff` can compare two results that are not. */
function noteInput(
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
