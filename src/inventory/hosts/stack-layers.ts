/**
 * Stacks all layers of a host's transport, and keeps the result after each of them. The last one is the
 * transport of the host, and the others tell warnings and `explain` which layer has dropped what.
 */
import type { Node } from '../../formats/yaml/node.js';
import { asWritten, isInLayer, transportLayerOf } from '../model/host-owner.js';
import type { HostDefinition, Tag } from '../model/inventory.js';
import { listTagTransports } from '../model/tag-entries.js';
import { settingsOf, type Transport, type TransportLayer } from '../model/transport.js';
import { listKeptTransports, replacesKind } from '../resolve/transport-kinds.js';
import { stackTransports, withoutNullOptions } from './stack-transports.js';

type Layers = readonly TransportLayer[];

/** The moment at which one layer of a host is put on the result of the layers below it. */
export interface Stacking {
  readonly layer: TransportLayer;
  readonly lower: Transport | undefined;
  readonly result: Transport | undefined;
  /** Set for a default that does not count: the layer that has chosen another kind. */
  readonly skippedFor: TransportLayer | undefined;
}

/** The layers of these tags and of their amendments, lowest first. */
export function sortTagTransports(tags: readonly Tag[]): Layers {
  return tags
    .flatMap((tag) =>
      listTagTransports(tag).map((layer) => ({ layer, tag, rank: rankInOrder(layer, tag) })),
    )
    .sort((left, right) => left.tag.order - right.tag.order || left.rank - right.rank)
    .map(({ layer }) => layer);
}

/** A definition must lie below its amendments. If they replace it whole, they must not take another tag with it. */
function rankInOrder(layer: TransportLayer, tag: Tag): number {
  const rank = rankAmongPeers(layer);
  if (tag.amended === undefined || layer.amendsTag) return rank;
  const kept = listKeptTransports(tag);
  if (!kept.includes(layer)) return -2;
  return kept.some((amendment) => rankAmongPeers(amendment) < rank) ? -1 : rank;
}

/** Adds the layers of the host and of its amendments to those of `host_defaults` and tags. */
export function addOwnLayers(inherited: Layers, definition: HostDefinition): Layers {
  const layer = transportLayerOf(asWritten(definition));
  const amendments = definition.amended?.by.flatMap((by) => transportLayerOf(by) ?? []);
  const layers = layer === undefined ? inherited : [...inherited, layer];
  return amendments?.length ? [...layers, ...amendments.toSorted(byPeerRank)] : layers;
}

/**
 * Keeps the order of amendments, and that of tags of one order, from mattering. One without a type must
 * meet the kind that another brings, and one without options comes after those whose null options it drops.
 */
export function byPeerRank(left: TransportLayer, right: TransportLayer): number {
  return rankAmongPeers(left) - rankAmongPeers(right);
}

function rankAmongPeers({ transport }: TransportLayer): number {
  if (transport?.type === 'untyped') return 2;
  return transport?.type === 'plugin' && transport.options === undefined ? 1 : 0;
}

/** `layers` are lowest first, and the result has one item for each. */
export function stackLayers(layers: Layers): readonly Stacking[] {
  const chooser = findKindOfDefaults(layers);
  const kind = chooser?.transport;
  let result: Transport | undefined;
  return layers.map((layer) => {
    const { owner, transport: higher } = layer;
    const lower = result;
    if (owner === 'host_defaults' && higher && kind && replacesKind(higher, kind))
      return { layer, lower, result, skippedFor: chooser };
    const kept = higher?.type === 'plugin' ? keepForPlugin(lower, layers) : lower;
    result = higher && stackTransports(kept, higher);
    if (owner === 'tag') result &&= withoutNullOptions(result);
    return { layer, lower, result, skippedFor: undefined };
  });
}

/**
 * Of nested `host_defaults`, all those count that have the kind of the next layer with a type, or else of
 * the nearest default. An ssh host in a file of Windows hosts thus still gets the outer default for ssh.
 */
function findKindOfDefaults(layers: Layers): TransportLayer | undefined {
  let chooser: TransportLayer | undefined;
  for (const layer of layers) {
    if (layer.owner === 'amendment') break;
    if (layer.transport?.type === 'untyped') continue;
    chooser = layer;
    if (layer.owner !== 'host_defaults') break;
  }
  return chooser;
}

/** A tag or default without a type describes a login by ssh, so a plugin takes only the host's own fields. */
function keepForPlugin(lower: Transport | undefined, layers: Layers): Transport | undefined {
  if (lower?.type !== 'untyped') return lower;
  const own = layers.find(({ owner }) => owner === 'host')?.transport;
  if (own?.type !== 'untyped') return undefined;
  return { ...lower, fields: lower.fields.filter((field) => own.fields.includes(field)) };
}

/** The layer that has set the kind of a transport that `stackings` have produced. */
export function findKindLayer(
  stackings: readonly Stacking[],
  transport: Transport,
): TransportLayer | undefined {
  return stackings.findLast(({ layer }) => isInLayer(transport, layer))?.layer;
}

/**
 * The layer because of which the host does not get a field or option of `stackings[index]`; undefined if it
 * gets it. This is a higher layer, unless the kind below leaves the field out.
 */
export function findDropper(
  stackings: readonly Stacking[],
  index: number,
  value: Node,
): TransportLayer | undefined {
  const dropping = stackings
    .slice(index)
    .find(
      ({ result, skippedFor }, offset) =>
        (offset === 0 && skippedFor !== undefined) ||
        !settingsOf(result).some((field) => field.value === value),
    );
  if (dropping === undefined || dropping !== stackings[index]) return dropping?.layer;
  return dropping.skippedFor ?? (dropping.lower && findKindLayer(stackings, dropping.lower));
}
