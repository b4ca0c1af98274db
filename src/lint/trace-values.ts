/**
 * Classifies source values: used by some host, merely repeating a lower layer, or overridden
 * everywhere. Collects the layers of each variable and passes them to `needed-values.ts`. Hosts
 * with equal layers are checked once. Values that are not known yet count as used.
 */
import type { Inventory, HostDefinition, Tag } from '../inventory/model/inventory.js';
import { isWrittenBy } from '../inventory/model/host-owner.js';
import { transportNames } from '../inventory/model/transport-names.js';
import type { ResolvedHost, ResolvedInventory } from '../inventory/resolve/resolve.js';
import { findEntry, type Entry, type MapNode } from '../formats/yaml/node.js';
import { groupedBy } from '../base/data/grouped-by.js';
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { memo } from '../base/data/memo.js';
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

/** Records how the values of an inventory are used. */
export interface ValueUse extends Marks {
  /** The `vars` that reach at least one host. */
  readonly reached: ReadonlySet<MapNode>;
}

/** The entries of one variable at one order. There are several if tags of the same order set it. */
export type Rank = readonly Entry[];

/** Traces every value. Yields so that the caller can pause. */
export function* traceValues({
  inventory,
  hosts,
}: ResolvedInventory): Generator<undefined, ValueUse> {
  const marks: Marks = {
    wins: new Set(),
    nodes: new Set(),
    repeats: new Set(),
    choices: [],
    overriddenBy: new Map(),
  };
  const markValues = valueMarker(marks);
  const keep = (entries: readonly Entry[]): void => {
    for (const entry of entries) marks.wins.add(entry);
  };
  for (const tag of inventory.tags.values()) keep(listAmendedDefaults(tag));
  const reached = new Set<MapNode>();
  const isOverridden = overrideTester(inventory, hosts);
  const done = new Set<string>();
  const ids = new Map<MapNode, number>();
  for (const [tags, members] of byTags(hosts)) {
    const layers = listSharedLayers(inventory, tags);
    for (const { vars } of layers) reached.add(vars);
    const sequences = sequencesOf(layers, ids);
    for (const { merged } of sequences.values()) keep(merged.flatMap(withInnerEntries));
    const owners = ownersIn(members);
    for (const [name, { ranks, key }] of sequences) {
      if (done.has(key)) continue;
      const receiver = members.find(
        (host) => !isOverridden(host, name) && !setsVariable(host.host.definition, name),
      );
      if (receiver === undefined) recordOverride(members, name, ranks, marks);
      else {
        done.add(key);
        markValues(ranks, receiver.host.name);
      }
    }
    for (const [definition, definedHosts] of owners) {
      if (definition.vars === undefined) continue;
      reached.add(definition.vars);
      for (const entry of definition.vars.entries) {
        const receiver = definedHosts.find((host) => !isOverridden(host, entry.key));
        if (receiver !== undefined)
          markValues([...(sequences.get(entry.key)?.ranks ?? []), [entry]], receiver.host.name);
      }
      yield undefined;
    }
    yield undefined;
  }
  choose(marks);
  return { ...marks, reached };
}

/** Collects, for each of `names`, the distinct sequences of values that hosts merge. */
export function* sequencesNamed(
  { inventory, hosts }: ResolvedInventory,
  names: ReadonlySet<string>,
): Generator<undefined, ReadonlyMap<string, readonly (readonly Rank[])[]>> {
  const ranksByName = new Map<string, (readonly Rank[])[]>([...names].map((name) => [name, []]));
  const done = new Set<string>();
  const ids = new Map<MapNode, number>();
  for (const [tags, members] of byTags(hosts)) {
    const sequences = sequencesOf(listSharedLayers(inventory, tags), ids, names);
    for (const [name, { ranks, key }] of sequences) {
      if (done.has(key) || members.every(({ host }) => setsVariable(host.definition, name)))
        continue;
      done.add(key);
      ranksByName.get(name)?.push(ranks);
    }
    for (const definition of ownersIn(members).keys()) {
      for (const entry of definition.vars?.entries ?? [])
        ranksByName.get(entry.key)?.push([...(sequences.get(entry.key)?.ranks ?? []), [entry]]);
    }
    yield undefined;
  }
  return ranksByName;
}

/** Groups hosts by their tags. Hosts with equal tags share the same array. */
function byTags(
  hosts: readonly ResolvedHost[],
): ReadonlyMap<readonly Tag[], readonly ResolvedHost[]> {
  return groupedBy(hosts, ({ tags }) => tags);
}

/** Groups hosts by their definition, skipping definitions without `vars`. */
function ownersIn(
  members: readonly ResolvedHost[],
): ReadonlyMap<HostDefinition, readonly ResolvedHost[]> {
  return groupedBy(members, ({ host: { definition } }) =>
    definition.vars === undefined ? undefined : definition,
  );
}

/** What an amendment overrides is still the value of the tag for any inventory without that amendment. */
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
  /** The entries of an amended tag that meet other tags of its order as one merged entry. They cannot be judged singly. */
  readonly merged: readonly Entry[];
}

/** Collects the values that the layers set for each variable, lowest first. */
function sequencesOf(
  layers: readonly Layer[],
  ids: Map<MapNode, number>,
  only?: ReadonlySet<string>,
): ReadonlyMap<string, Sequence> {
  const sequences = new Map<string, Sequence>();
  for (const [name, orders] of groupWriters(layers)) {
    if (only?.has(name) === false) continue;
    const ranked = orders.flatMap(rankAmended);
    const written = orders.flat();
    const mergedTags = new Set(
      ranked.flat().flatMap(({ layer, parts }) => (parts ? [layer.name] : [])),
    );
    sequences.set(name, {
      ranks: ranked.map((writers) => writers.map(({ entry }) => entry)),
      key: [...written.map(({ layer }) => memo(ids, layer.vars, () => ids.size)), name].join(' '),
      merged: written.flatMap(({ layer, entry }) => (mergedTags.has(layer.name) ? entry : [])),
    });
  }
  return sequences;
}

function setsVariable({ vars }: HostDefinition, name: string): boolean {
  return vars !== undefined && findEntry(vars, name) !== undefined;
}

/**
 * Returns a predicate that is true for a variable if a host's transport or an expression overrides
 * it and nothing else reads it.
 */
function overrideTester(
  inventory: Inventory,
  resolved: readonly ResolvedHost[],
): (host: ResolvedHost, name: string) => boolean {
  const composed = new Set(resolved.flatMap((host) => host.composed.map(({ name }) => name)));
  let readNames: ReadonlySet<string> | undefined;
  const isRead = (name: string): boolean => {
    const names = (readNames ??= findReadVariables(inventory));
    return names.has(name) || names.has('vars') || names.has('hostvars');
  };
  return (resolvedHost, name) => {
    const { composed: composedVariables } = resolvedHost;
    if (name.startsWith('ansible_') && isMeantToLose(resolvedHost, name)) return true;
    if (!composed.has(name) || !composedVariables.some((variable) => variable.name === name))
      return false;
    return !isRead(name);
  };
}

/** The variables that expressions read, and those in the templates that they could evaluate. */
export function findReadVariables(inventory: Inventory): ReadonlySet<string> {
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
 * Whether a host's transport overrides a variable on purpose. What a tag loses to an inherited transport, and
 * arguments that a jump replaces, are mistakes that `validate` reports: removing them is no fix.
 */
function isMeantToLose({ host: { definition }, tags }: ResolvedHost, name: string): boolean {
  const span = definition.transport && transportNames(definition.transport).get(name);
  if (span === undefined || name === 'ansible_ssh_common_args') return false;
  return (
    isWrittenBy(definition, span) ||
    !tags.some(({ vars }) => vars !== undefined && findEntry(vars, name) !== undefined)
  );
}

/**
 * Handles a variable that is overridden on every host, whether by a transport, an expression or the
 * host's `vars`. Records the override on the first host.
 */
function recordOverride(
  members: readonly ResolvedHost[],
  name: string,
  ranks: readonly Rank[],
  { overriddenBy }: Marks,
): void {
  const [first] = members;
  if (first === undefined) return;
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
