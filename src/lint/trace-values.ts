/**
 * Classifies the values that are written in a typed inventory: needed by some host, merely repeating a lower value, or
 * overridden everywhere.
 *
 *     vars: {port: 80}                              # overridden, if every host has the tag `web`
 *     tags: {web: {vars: {port: 8080}}}             # needed
 *     hosts: [{name: web1, tags: [web], vars: {port: 8080}}]    # repeats the value of the tag
 *
 * For each variable, this file collects the *sequence* of values that a host merges, from the inventory's `vars`
 * through its tags to its own. `needed-values.ts` judges each sequence. Hosts with equal sequences are checked once.
 * Values that are not known yet count as needed.
 */
import type { Inventory, HostDefinition, Tag } from '../inventory/model/inventory.js';
import { isWrittenBy } from '../inventory/model/host-owner.js';
import { transportNames } from '../inventory/model/transport-names.js';
import type { ResolvedHost, ResolvedInventory } from '../inventory/resolve/resolve.js';
import { findEntry, type Entry, type MapNode } from '../formats/yaml/node.js';
import { groupedBy } from '../base/data/grouped-by.js';
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { memo, once } from '../base/data/memo.js';
import { choose, valueMarker, type Marks } from './needed-values.js';
import { collectFromNodes } from '../formats/yaml/walk.js';
import { conditionAt, expressionAt } from '../formats/jinja/expressions.js';
import { readsOfExpression, readsOfTemplate } from '../formats/jinja/read-variables.js';
import { rankAmended } from '../ansible/layers/amended-writers.js';
import { groupWriters } from '../ansible/layers/fold.js';
import { listSharedLayers } from '../ansible/layers/host-layers.js';
import type { Layer } from '../inventory/resolve/layer.js';
import { listTagEntries } from '../inventory/model/tag-entries.js';
import {
  findOverlappingEntries,
  withInnerEntries,
} from '../inventory/resolve/overlapping-entries.js';
import { listAllDefaults } from '../inventory/resolve/defaults.js';
import { entriesOf, nodeAt } from '../formats/yaml/look-up.js';

/** Records how the values of an inventory are used. */
export interface ValueUse extends Marks {
  /** The `vars` that reach at least one host. */
  readonly reached: Set<MapNode>;
}

/** One place in a sequence: the entries of a variable at one precedence. Tags with the same `order` give several. */
export type Rank = readonly Entry[];

/**
 * Traces every value. Yields so that the caller can pause. For the hosts with the tag `web` in the example above:
 *
 * 1. They share the sequence 80, 8080. It is judged once, for any host that gets it as it is. `web1` sets `port`
 *    itself, so without another host, the two values are only noted as overridden by `web1`.
 * 2. `web1` has the sequence 80, 8080, 8080, which is judged for it alone.
 */
export function* traceValues({
  inventory,
  hosts,
}: ResolvedInventory): Generator<undefined, ValueUse> {
  const marks: ValueUse = {
    wins: new Set(),
    nodes: new Set(),
    repeats: new Set(),
    choices: [],
    overriddenBy: new Map(),
    reached: new Set(),
  };
  const judgeSequence = valueMarker(marks);
  const markAsNeeded = (entries: readonly Entry[]): void => {
    for (const entry of entries) marks.wins.add(entry);
  };
  for (const tag of inventory.tags.values()) markAsNeeded(listAmendedDefaults(tag));
  const ignoresWrittenValues = createIgnoredValuesTest(inventory);
  // The keys of the judged sequences. Hosts with further tags have the same key if those tags lack the variable.
  const seenSequences = new Set<string>();
  const layerIds = new Map<MapNode, number>();
  // Hosts with equal tags share one array of them.
  for (const [tags, members] of groupedBy(hosts, (host) => host.tags)) {
    // The maps of variables that all these hosts get: the `vars` of the inventory, and those of the tags.
    const layers = listSharedLayers(inventory, tags);
    for (const { vars } of layers) marks.reached.add(vars);
    const sequences = sequencesOf(layers, layerIds);
    for (const { merged } of sequences.values()) markAsNeeded(merged.flatMap(withInnerEntries));
    // First come the sequences without a value of the host itself.
    for (const [name, { ranks, key }] of sequences) {
      if (seenSequences.has(key)) continue;
      // A host that gets the value from its tags as it is.
      const receiver = members.find(
        (host) => !ignoresWrittenValues(host, name) && !setsVariable(host.host.definition, name),
      );
      if (receiver === undefined) recordOverride(members[0], name, ranks, marks);
      else {
        seenSequences.add(key);
        judgeSequence(ranks, receiver.host.name);
      }
    }
    // Then come the sequences that end with the `vars` of a host.
    for (const [{ vars }, definedHosts] of byDefinition(members)) {
      if (vars === undefined) continue;
      marks.reached.add(vars);
      for (const entry of vars.entries) {
        const receiver = definedHosts.find((host) => !ignoresWrittenValues(host, entry.key));
        if (receiver !== undefined)
          judgeSequence(endWithHostValue(sequences, entry), receiver.host.name);
      }
      yield undefined;
    }
    yield undefined;
  }
  // Of several equal values only one is needed, and it can be chosen only when all hosts are known.
  choose(marks);
  return marks;
}

/** Collects, for each of `names`, the distinct sequences of values that hosts merge. */
export function* sequencesNamed(
  { inventory, hosts }: ResolvedInventory,
  names: ReadonlySet<string>,
): Generator<undefined, ReadonlyMap<string, readonly (readonly Rank[])[]>> {
  const ranksByName = new Map<string, (readonly Rank[])[]>([...names].map((name) => [name, []]));
  const seenSequences = new Set<string>();
  const layerIds = new Map<MapNode, number>();
  for (const [tags, members] of groupedBy(hosts, (host) => host.tags)) {
    const sequences = sequencesOf(listSharedLayers(inventory, tags), layerIds, names);
    for (const [name, { ranks, key }] of sequences) {
      // If every host sets the variable itself, the sequence occurs only with a host's value at its end (see below).
      if (
        seenSequences.has(key) ||
        members.every(({ host }) => setsVariable(host.definition, name))
      )
        continue;
      seenSequences.add(key);
      ranksByName.get(name)?.push(ranks);
    }
    for (const { vars } of byDefinition(members).keys()) {
      for (const entry of entriesOf(vars))
        ranksByName.get(entry.key)?.push(endWithHostValue(sequences, entry));
    }
    yield undefined;
  }
  return ranksByName;
}

/** The sequence of a variable that a host sets itself: the values that the host inherits, and then its own `entry`. */
function endWithHostValue(sequences: ReadonlyMap<string, Sequence>, entry: Entry): readonly Rank[] {
  return [...(sequences.get(entry.key)?.ranks ?? []), [entry]];
}

/** Groups the hosts that have `vars` by their definition, which the hosts of a range share. */
function byDefinition(
  members: readonly ResolvedHost[],
): ReadonlyMap<HostDefinition, readonly ResolvedHost[]> {
  // `groupedBy` leaves out an item whose key is undefined.
  return groupedBy(members, ({ host: { definition } }) => definition.vars && definition);
}

/**
 * The entries of a tag that an *amendment* sets too, which is a second definition of the tag with `amends: true`. These
 * entries are needed by any inventory that lacks the amendment.
 */
function listAmendedDefaults(tag: Tag): readonly Entry[] {
  const original = tag.amended?.original.vars;
  if (original === undefined) return [];
  const overlapping = new Set(
    findOverlappingEntries(listTagEntries(tag).flatMap(({ vars }) => vars ?? [])),
  );
  return original.entries.flatMap(withInnerEntries).filter((entry) => overlapping.has(entry));
}

interface Sequence {
  readonly ranks: readonly Rank[];
  /** Identifies the variable and the layers that set it. */
  readonly key: string;
  /** The entries of a tag and its amendments that were merged into one entry of `ranks`. They all count as needed. */
  readonly merged: readonly Entry[];
}

/**
 * Gives the sequence of each variable that the layers (maps of variables) set, or only of the names in `only`.
 * `layerIds` numbers the layers for `key`.
 */
function sequencesOf(
  layers: readonly Layer[],
  layerIds: Map<MapNode, number>,
  only?: ReadonlySet<string>,
): ReadonlyMap<string, Sequence> {
  const sequences = new Map<string, Sequence>();
  // A *writer* is an entry that sets the variable, with its layer. They come grouped by precedence, lowest first.
  for (const [name, writersByOrder] of groupWriters(layers)) {
    if (only?.has(name) === false) continue;
    const ranked = writersByOrder.flatMap(rankAmended);
    const allWriters = writersByOrder.flat();
    // An entry has `parts` if it was merged from those of a tag and its amendments.
    const mergedTags = new Set(
      ranked.flat().flatMap(({ layer, parts }) => (parts ? [layer.name] : [])),
    );
    sequences.set(name, {
      ranks: ranked.map((writers) => writers.map(({ entry }) => entry)),
      key: [
        ...allWriters.map(({ layer }) => memo(layerIds, layer.vars, () => layerIds.size)),
        name,
      ].join(' '),
      merged: allWriters.flatMap(({ layer, entry }) => (mergedTags.has(layer.name) ? entry : [])),
    });
  }
  return sequences;
}

function setsVariable({ vars }: HostDefinition | Tag, name: string): boolean {
  return nodeAt(vars, name) !== undefined;
}

/**
 * Returns a test for whether the written values of a variable are of no use to a host. There are two cases:
 * - The host's `transport`, which says how Ansible connects and sets variables such as `ansible_user`, overrides them
 *   on purpose.
 * - An expression overrides them, and no expression reads them.
 */
function createIgnoredValuesTest(
  inventory: Inventory,
): (host: ResolvedHost, name: string) => boolean {
  const isRead = createReadTest(inventory);
  return (host, name) => {
    if (name.startsWith('ansible_') && isMeantToLose(host, name)) return true;
    // `composed` has the variables that the expressions in `ansible.compose` set.
    return host.composed.some((variable) => variable.name === name) && !isRead(name);
  };
}

/** Returns a test for whether an expression of the inventory may read a variable, also through `vars` or `hostvars`. */
export function createReadTest(inventory: Inventory): (name: string) => boolean {
  const readNames = once(() => findReadVariables(inventory));
  return (name) => [name, 'vars', 'hostvars'].some((word) => readNames().has(word));
}

/** The variables that expressions read, and those in the templates that they could evaluate. */
function findReadVariables(inventory: Inventory): ReadonlySet<string> {
  const { ansible, vars, tags, hosts } = inventory;
  const owners = [...tags.values(), ...hosts.map((host) => host.definition)];
  const defaults = listAllDefaults(inventory).map((each) => each.vars);
  const layers = [...vars, ...defaults, ...owners.flatMap((owner) => owner.vars ?? [])];
  const templates = [
    ...collectFromNodes(layers, (node) => (node.kind === 'string' ? node.value : undefined)),
    ...ansible.keyedGroups.flatMap(({ parentGroup, defaultValue }) => [
      parentGroup?.value ?? '',
      defaultValue?.value ?? '',
    ]),
  ];
  const expressions = [
    ...ansible.compose.map(({ expression }) => expressionAt(expression)),
    ...ansible.groups.map(({ expression }) => conditionAt(expression)),
    ...ansible.keyedGroups.map(({ key }) => expressionAt(key)),
  ];
  const reads = [
    ...expressions.flatMap((parsed) => (parsed.ok ? readsOfExpression(parsed.value.node) : [])),
    ...templates.filter(holdsTemplate).flatMap(readsOfTemplate),
  ];
  return new Set(reads.map(({ name }) => name));
}

/**
 * Whether a host's transport overrides a variable on purpose. Two cases are mistakes instead: a transport that the host
 * only inherits overrides a tag, or a jump host replaces `ansible_ssh_common_args`. `validate` reports these, and
 * removing the value is no fix.
 */
function isMeantToLose({ host: { definition }, tags }: ResolvedHost, name: string): boolean {
  const span = definition.transport && transportNames(definition.transport).get(name);
  if (span === undefined || name === 'ansible_ssh_common_args') return false;
  return isWrittenBy(definition, span) || !tags.some((tag) => setsVariable(tag, name));
}

/**
 * Handles a variable that is overridden on every host, whether by a transport, an expression or the
 * host's `vars`. Records the override on the first host.
 */
function recordOverride(
  first: ResolvedHost,
  name: string,
  ranks: readonly Rank[],
  { overriddenBy }: Marks,
): void {
  const { definition } = first.host;
  const ownEntry = definition.vars && findEntry(definition.vars, name);
  const span =
    ownEntry ??
    first.composed.find((variable) => variable.name === name)?.value ??
    definition.transport ??
    definition.name;
  for (const entry of ranks.flat())
    if (!overriddenBy.has(entry)) overriddenBy.set(entry, { span, host: first.host.name });
}
