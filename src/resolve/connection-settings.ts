/**
 * The connection of a host as it is written: each value with its place and its layer, and with
 * templates not evaluated. Reads only the `ansible_*` entries of the layers, so it needs no merge.
 */
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { memo, oncePerObject } from '../collections/memo.js';
import { findConnection, type Connection } from '../model/connection.js';
import type { Host, Inventory, Tag } from '../model/inventory.js';
import { variableName } from '../model/safe-name.js';
import { isSensitive } from '../secrecy/secrecy.js';
import type { Span } from '../source/source.js';
import type { MapNode, Node } from '../syntax/node.js';
import { parseSshOptions, type SshOption } from '../text/ssh-options.js';
import { transportVariables } from './transport.js';

/** A variable in the layer that wins. */
export interface WrittenVariable {
  readonly name: string;
  readonly value: Node;
  readonly span: Span;
  readonly layer: 'inventory' | Tag | 'host' | 'transport';
}

export interface WrittenConnection extends Connection<WrittenVariable> {
  /** Looks up a variable that the host's transport sets. */
  inTransport(name: string): WrittenVariable | undefined;
  /** Looks up a variable in the `vars` of the inventory, the tags and the host. */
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
  const layers = new Map<MapNode, Variables>();
  const find = (
    name: string,
    vars: MapNode | undefined,
    layer: WrittenVariable['layer'],
  ): WrittenVariable | undefined =>
    vars && memo(layers, vars, () => indexLayer(vars, layer, inventory)).get(name);
  return (host) => {
    const tags = tagsOf(host);
    const transport = transportVariables(host);
    const inTransport = (name: string): WrittenVariable | undefined => {
      const value = transport.find((variable) => variable.name === name)?.value;
      return value && { name, value, span: value, layer: 'transport' };
    };
    const inLayers = (name: string): WrittenVariable | undefined => {
      let winner = find(name, host.definition.vars, 'host');
      for (let index = tags.length - 1, tag; !winner && (tag = tags[index]); index--)
        winner = find(name, tag.vars, tag);
      for (const vars of inventory.vars) winner ??= find(name, vars, 'inventory');
      return winner?.value.kind === 'unset' || winner?.value.kind === 'null' ? undefined : winner;
    };
    const connection = findConnection(
      (name) => inTransport(name) ?? inLayers(name),
      ({ value }) => fixedText(value),
    );
    return { ...connection, inTransport, inLayers };
  };
}

const noVariables: Variables = new Map();

function indexLayer(
  { entries }: MapNode,
  layer: WrittenVariable['layer'],
  { ansible }: Inventory,
): Variables {
  const variables = entries
    .filter(({ key }) => key.startsWith('ansible'))
    .map((span) => ({ name: variableName(span.key, ansible), value: span.value, span, layer }));
  return variables.length === 0
    ? noVariables
    : new Map(variables.map((variable) => [variable.name, variable]));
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
  return layer === 'transport' ? 'the transport' : `the ${layer}'s \`vars\``;
}
