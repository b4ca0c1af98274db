/**
 * The layers of variables that a host's transport gives. Each variable stands in the layer that has
 * written it, and lower layers have the values that it has replaced. A variable that the host does
 * not get from its transport is in no layer, so the `vars` of its tags decide it.
 */
import { spanOf } from '../../base/source/source.js';
import type { Entry, Node } from '../../formats/yaml/node.js';
import { stackLayers } from '../../inventory/hosts/stack-layers.js';
import { isInLayer, listTransportLayers } from '../../inventory/model/host-owner.js';
import type { Host } from '../../inventory/model/inventory.js';
import { ownJump } from '../../inventory/model/jumps.js';
import type { TransportLayer } from '../../inventory/model/transport.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { transportVariables, writtenVariables } from '../../inventory/resolve/transport.js';
import { identical } from '../../inventory/resolve/unify.js';

export function transportLayersOf(host: Host): readonly Layer[] {
  const received = transportVariables(host);
  if (received.length === 0) return [];
  const written = listTransportLayers(host.definition);
  // A jump in `vars` brings a socket to a host that has no transport.
  if (written.length === 0) {
    const derived = new Map(received.map(({ name, value }) => [name, value]));
    return [toLayer(host, { owner: 'host', name: host.name }, derived)];
  }
  const values = written.map(() => new Map<string, Node>());
  for (const { name, value } of received) {
    // A value that the program derives may have no place in a layer. It then counts as the highest.
    const owner = written.findLastIndex((layer) => isInLayer(value, layer));
    const index = owner < 0 ? written.length - 1 : owner;
    const replaced = written
      .slice(0, index)
      .map((layer) => findLowerValue(layer, { written, index, name, value }));
    for (const [lower, old] of replaced.entries()) if (old) values[lower]?.set(name, old);
    const isWhole = value.kind === 'map' && replaced.some(Boolean);
    values[index]?.set(name, isWhole ? { ...value, marker: 'replace' } : value);
  }
  // Nested `host_defaults` have no order, so they share one layer, in which the nearest wins.
  const defaults = values.filter((_, index) => written[index]?.owner === 'host_defaults');
  return [
    toLayer(host, { owner: 'host_defaults' }, new Map(defaults.flatMap((map) => [...map]))),
    ...written.flatMap((layer, index) =>
      layer.owner === 'host_defaults' ? [] : toLayer(host, layer, values[index]),
    ),
  ].filter(({ vars }) => vars.entries.length > 0);
}

/** A variable that the host gets from the layer `written[index]`. */
interface Received {
  readonly written: readonly TransportLayer[];
  readonly index: number;
  readonly name: string;
  readonly value: Node;
}

/** What a lower layer says about the variable. Tags of one order that agree must not seem to conflict. */
function findLowerValue(layer: TransportLayer, received: Received): Node | undefined {
  const { written, index, name, value } = received;
  const lower = findValue(layer, name);
  if (lower === undefined || layer.owner !== 'tag') return lower;
  if (isDroppedWithinTag(layer, received)) return undefined;
  const winner = written[index];
  const rival = winner && winner.order === layer.order ? findValue(winner, name) : undefined;
  return rival && identical(rival, lower) ? { ...value, ...spanOf(lower) } : lower;
}

/** Whether the amendments of a tag remove the variable, with a null or with another kind. */
function isDroppedWithinTag(layer: TransportLayer, { written, name }: Received): boolean {
  const ofTag = written.filter((other) => other.owner === 'tag' && other.name === layer.name);
  if (ofTag.length < 2) return false;
  return findValue({ ...layer, transport: stackLayers(ofTag).at(-1)?.result }, name) === undefined;
}

/** The arguments for a jump through a host exist only for the winner, so a loser shows `{host: NAME}`. */
export function findValue(layer: TransportLayer, variable: string): Node | undefined {
  const options = { address: undefined, jump: ownJump(layer)?.value };
  const variables = writtenVariables(layer.transport, options);
  const value = variables.find(({ name }) => name === variable)?.value;
  return value?.kind === 'null' ? undefined : value;
}

const kinds = {
  host_defaults: 'host_defaults',
  tag: 'tag_transport',
  host: 'transport',
  amendment: 'transport',
} as const;

/** The kinds of the layers that a transport gives. */
export const transportKinds: ReadonlySet<Layer['kind']> = new Set(Object.values(kinds));

export function toLayer(
  host: Host,
  { owner, name, order, amendsTag }: Pick<TransportLayer, 'owner' | 'name' | 'order' | 'amendsTag'>,
  values: ReadonlyMap<string, Node> = new Map(),
): Layer {
  const entries = [...values].map(([key, value]): Entry => ({ key, value, ...spanOf(value) }));
  return {
    kind: kinds[owner],
    name,
    // As with their `vars`, the order puts amendments above the host.
    order: owner === 'amendment' ? 1 : order,
    ...(amendsTag && { amendsTag }),
    vars: { kind: 'map', entries, ...spanOf(host.definition.name) },
  };
}
