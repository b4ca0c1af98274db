/**
 * The connection of a host as it is written: each value with its place and its layer, and with
 * templates not evaluated. Reads only the `ansible_*` entries of the layers, so it needs no merge.
 */
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { oncePerObject } from '../../base/data/memo.js';
import { findConnection, type Connection } from '../model/connection.js';
import type { Host, Inventory, Tag } from '../model/inventory.js';
import { variableName } from '../model/safe-name.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import type { Span } from '../../base/source/source.js';
import type { Entry, MapNode, Node } from '../../formats/yaml/node.js';
import { parseSshOptions, type SshOption } from '../../base/text/ssh-options.js';
import { transportVariables, type TransportVariable } from './transport.js';
import { hasDefaults } from '../model/has-defaults.js';
import { listDefaultNames, listDefaults } from './defaults.js';

/** A variable in the layer that wins. */
export interface WrittenVariable {
  readonly name: string;
  readonly value: Node;
  readonly span: Span;
  readonly layer: 'defaults' | 'inventory' | Tag | 'host' | 'transport';
}

export interface WrittenConnection extends Connection<WrittenVariable> {
  readonly transport: readonly TransportVariable[];
  /** Looks up a variable that the host's transport sets. */
  inTransport(name: string): WrittenVariable | undefined;
  /** Looks up a variable in the `vars` of the inventory, the tags and the host, and then in `defaults`. */
  inLayers(name: string): WrittenVariable | undefined;
}

/** Reads the connection of a host. */
export type ReadConnection = (host: Host) => WrittenConnection;

type Variables = ReadonlyMap<string, WrittenVariable>;

/** Creates a reader for the hosts of `inventory`. `tagsOf` lists a host's tags by order. */
export function connectionReader(
  inventory: Inventory,
  tagsOf: (host: Host) => readonly Tag[],
): ReadConnection {
  // Most names are in no layer at all, which makes most look-ups one step.
  const layers = new Map<MapNode, Variables>();
  const names = new Set<string>();
  const add = (vars: MapNode | undefined, layer: WrittenVariable['layer']): void => {
    if (vars === undefined || layers.has(vars) || !vars.entries.some(isForAnsible)) return;
    const variables = indexLayer(vars, layer, inventory);
    layers.set(vars, variables);
    for (const name of variables.keys()) names.add(name);
  };
  const defaultNames = hasDefaults(inventory) ? listDefaultNames(inventory) : [];
  for (const name of defaultNames) names.add(name);
  const defaultsOf = oncePerObject((tags: readonly Tag[]) => indexDefaults(inventory, tags));
  for (const vars of inventory.vars) add(vars, 'inventory');
  for (const tag of inventory.tags.values()) add(tag.vars, tag);
  for (const { definition } of inventory.hosts) add(definition.vars, 'host');
  const findInLayers = (host: Host, name: string): WrittenVariable | undefined => {
    const lookUp = (vars: MapNode | undefined): WrittenVariable | undefined =>
      vars && layers.get(vars)?.get(name);
    let winner = lookUp(host.definition.vars);
    winner ??= lookUp(tagsOf(host).findLast(({ vars }) => lookUp(vars))?.vars);
    for (const vars of inventory.vars) winner ??= lookUp(vars);
    if (defaultNames.length > 0 && (winner === undefined || winner.value.kind === 'unset'))
      winner = defaultsOf(tagsOf(host)).get(name);
    return winner?.value.kind === 'unset' || winner?.value.kind === 'null' ? undefined : winner;
  };
  return (host) => {
    const transport = transportVariables(host);
    const inTransport = (name: string): WrittenVariable | undefined => {
      for (const { name: key, value } of transport)
        if (key === name) return { name, value, span: value, layer: 'transport' };
      return undefined;
    };
    const inLayers = (name: string): WrittenVariable | undefined =>
      names.has(name) ? findInLayers(host, name) : undefined;
    const { plugin, chosenBy, variables, get } = findConnection(
      (name) => inTransport(name) ?? inLayers(name),
      ({ value }) => fixedText(value),
    );
    return { plugin, chosenBy, variables, get, transport, inTransport, inLayers };
  };
}

/** No expression has been evaluated yet, so a host is only in the groups of its tags. */
function indexDefaults(inventory: Inventory, tags: readonly Tag[]): Variables {
  const defaults = listDefaults(inventory, { tags, constructedGroups: () => [] });
  return new Map(defaults.flatMap(({ vars }) => [...indexLayer(vars, 'defaults', inventory)]));
}

function isForAnsible({ key }: Entry): boolean {
  return key.startsWith('ansible');
}

function indexLayer(
  { entries }: MapNode,
  layer: WrittenVariable['layer'],
  { ansible }: Inventory,
): Variables {
  const variables = entries
    .filter(isForAnsible)
    .map((span) => ({ name: variableName(span.key, ansible), value: span.value, span, layer }));
  return new Map(variables.map((variable) => [variable.name, variable]));
}

/** The connection of a host with these final variables, whose templates are not evaluated. */
export function connectionIn(values: ReadonlyMap<string, Node> | undefined): Connection<Node> {
  return findConnection((name) => {
    const value = values?.get(name);
    return value?.kind === 'null' ? undefined : value;
  }, fixedText);
}

/** The text of a scalar, unless only a play can tell it. It may be sensitive. */
export function fixedText(value: Node): string | undefined {
  if (value.kind === 'int' || value.kind === 'bool') return String(value.value);
  if (value.kind === 'unsafe') return value.value;
  return value.kind === 'string' && !holdsTemplate(value.value) ? value.value : undefined;
}

/** Like `fixedText`, but only text that may be shown. */
export function publicText(value: Node | undefined): string | undefined {
  return value === undefined || isSensitive(value) ? undefined : fixedText(value);
}

/** The options in arguments for ssh. Templates stay in them as text. */
export const writtenOptions = oncePerObject((value: Node): readonly SshOption[] =>
  value.kind === 'string' || value.kind === 'unsafe' ? (parseSshOptions(value.value) ?? []) : [],
);

/** Names a layer in a message. */
export function describeOwner({ layer }: WrittenVariable): string {
  if (typeof layer !== 'string') return `tag \`${layer.name}\``;
  if (layer === 'defaults') return '`defaults`';
  return layer === 'transport' ? 'the transport' : `the ${layer}'s \`vars\``;
}
