/**
 * Builds the host entries: folds identical hosts into ranges, and extracts the transport that all
 * hosts share.
 */
import { entriesToYaml } from '../../../inventory/model/yaml.js';
import { identical } from '../../../inventory/resolve/unify.js';
import { foldRanges, type Foldable } from '../../../base/text/fold-ranges.js';
import { commentsIn, type Item } from '../../../formats/inventory-text/item.js';
import {
  hostsOf,
  patternOf,
  type Outline,
  type OwnerOutline,
} from '../../../ansible/ask/outline/outline.js';
import type { PlannedHost, PlannedVariable } from '../plan.js';
import { listMemberships } from './members.js';
import { splitConnection, type Connection } from './transport.js';

/** One item of `hosts`. For a range, `tags` and `outline` are those of its first host. */
export interface HostEntry extends Connection {
  readonly name: string;
  /** The tags that list it. They are not written here. */
  readonly tags: readonly string[];
  readonly outline: OwnerOutline;
}

/** With fewer entries than this, the file is easier to read without defaults. */
const minEntriesForDefaults = 3;

/** Converts hosts to entries, keeping their order. */
export function hostEntries(hosts: readonly PlannedHost[], outline: Outline): HostEntry[] {
  const runs = hosts.map((host): HostRun => {
    const owner = { kind: 'host', name: host.name } as const;
    const { mentions, variables } = outline.of(owner);
    const ungroupedItems =
      host.tags.length > 0 ? [] : outline.of({ kind: 'group', name: 'ungrouped' }).variables;
    const inherited = ungroupedItems.filter(
      ({ key = '' }) => outline.variableOf(owner, key) === undefined,
    );
    const hostOutline = { mentions, variables: [...variables, ...inherited] };
    const entry = {
      name: host.name,
      tags: host.tags,
      outline: hostOutline,
      ...splitConnection(host),
    };
    return { name: host.name, signature: fingerprintOf(entry), entry };
  });
  return foldNumbers(keepSourceRanges(runs)).map(({ name, entry }) => ({ ...entry, name }));
}

/**
 * Returns the settings of the transport that all entries share, except those with a comment. Variables stay
 * on the hosts: in `vars`, they would also reach `localhost` and the hosts that a play adds.
 */
export function sharedTransport(entries: readonly HostEntry[]): readonly PlannedVariable[] {
  const [first] = entries;
  if (first === undefined || entries.length < minEntriesForDefaults) return [];
  const commented = new Set(
    entries.flatMap(({ outline }) =>
      outline.variables.filter((item) => commentsIn(item).length > 0).map(({ key }) => key),
    ),
  );
  const transport = entries.reduce(
    (common, entry) => {
      const values = new Map(entry.transport.map(({ name, value }) => [name, value]));
      return common.filter(({ name, value }) => {
        const entryValue = values.get(name);
        return entryValue !== undefined && identical(entryValue, value);
      });
    },
    first.transport.filter(({ name }) => !commented.has(name)),
  );
  const savesLines = transport.length > 1 || entries.some((entry) => entry.transport.length === 1);
  return transport[0]?.name === 'ansible_connection' && savesLines ? transport : [];
}

/** Removes the shared settings from an entry. A transport that still has fields keeps its type. */
export function withoutShared(entry: HostEntry, shared: readonly PlannedVariable[]): HostEntry {
  const names = new Set(shared.map(({ name }) => name));
  const transport = entry.transport.filter(({ name }, index) => index === 0 || !names.has(name));
  return { ...entry, transport: shared.length > 0 && transport.length === 1 ? [] : transport };
}

/** Consecutive hosts that are alike, represented by the first. */
interface HostRun extends Foldable {
  readonly entry: HostEntry;
}

/** Returns a key that is equal for entries with the same transport, variables and comments. */
function fingerprintOf({ transport, vars, outline }: HostEntry): string {
  const inLists = new Set(listMemberships(outline));
  const commented = outline.mentions.filter(
    (mention) => !inLists.has(mention) && commentsIn(mention.item).length > 0,
  );
  return JSON.stringify([
    ...[transport, vars].map((variables) =>
      entriesToYaml(
        variables.map(({ name, value }) => ({ key: name, value })),
        '',
      ),
    ),
    commented.map(({ item }) => [item.source.path, item.start]),
  ]);
}

/**
 * Preserves a range from the sources, such as `db-[a:f]`, if its hosts are still consecutive and
 * identical.
 */
function keepSourceRanges(runs: readonly HostRun[]): HostRun[] {
  const tried = new Set<Item>();
  let end = 0;
  return runs.flatMap((run, index) => {
    if (index < end) return [];
    const item = run.entry.outline.mentions[0]?.item;
    if (item === undefined || tried.has(item)) return [run];
    tried.add(item);
    const names = hostsOf(item);
    const isIntact = names.every(
      (name, step) =>
        runs[index + step]?.name === name && runs[index + step]?.signature === run.signature,
    );
    if (names.length < 2 || !isIntact) return [run];
    end = index + names.length;
    return [{ ...run, name: patternOf(item) }];
  });
}

/**
 * Folds the numbers in names into ranges, from right to left, because the first range in a name
 * varies slowest.
 */
function foldNumbers(runs: readonly HostRun[]): readonly HostRun[] {
  const prefixes = runs.map((run) => {
    const start = run.name.search(/\[|$/);
    const suffix = run.name.slice(start);
    return { name: run.name.slice(0, start), signature: suffix + run.signature, suffix, run };
  });
  const folded = foldRanges(prefixes).flatMap(({ name, members: [first] }) =>
    first === undefined ? [] : [{ ...first.run, name: name + first.suffix }],
  );
  return folded.length < runs.length ? foldNumbers(folded) : runs;
}
