/**
 * Gives each host one transport from its layers. From lowest to highest, they are `host_defaults`, the
 * tags by order, the host, and its amendments. `resolve/transport-conflicts.ts` reports tags of one
 * order that disagree, and `amend-hosts.ts` such amendments.
 * Loads late: only inventories in which a transport has several layers need it.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import type { Source } from '../../base/source/source.js';
import { asWritten, transportLayerOf } from '../model/host-owner.js';
import type { Host, HostDefaults, HostDefinition, Inventory } from '../model/inventory.js';
import { ownJump } from '../model/jumps.js';
import { findField, type Transport, type TransportLayer } from '../model/transport.js';
import { hostDescriber } from '../resolve/host-list.js';
import { warningCollector, type HostWarning } from '../resolve/host-warnings.js';
import { tagSetsOf, type TagSet } from '../resolve/tag-sets.js';
import { findLoss } from './lost-settings.js';
import { sparedHostFinder, type IsSpared } from './spared-hosts.js';
import {
  findAddress,
  replacesKind,
  stackTransports,
  withoutNullOptions,
} from './stack-transports.js';

type Layers = readonly TransportLayer[];

const noLayers: Layers = [];

/** `defaults` are the `host_defaults` that apply in each file, nearest first. */
export function completeTransports(
  inventory: Inventory,
  defaults: ReadonlyMap<Source, readonly HostDefaults[]>,
): Outcome<readonly Host[]> {
  const hasTagTransports = [...inventory.tags.values()].some((tag) => tag.transportLayer);
  const findInherited = inheritanceFinder(
    hasTagTransports ? tagSetsOf(inventory) : undefined,
    defaults,
  );
  const isSpared = sparedHostFinder(inventory.hosts, ({ definition }) =>
    addOwnLayers(findInherited(definition), definition),
  );
  const { warn, diagnostics } = warningCollector(() => true);
  // The hosts of a range keep sharing one definition, and with it their merged variables.
  let last: Completion | undefined;
  const hosts = inventory.hosts.map((host) => {
    const { name, definition } = host;
    const hasLayers =
      hasTagTransports ||
      defaults.has(definition.name.source) ||
      definition.amended?.by.some(transportLayerOf) === true;
    if (!hasLayers) return host;
    const inherited = withoutSparedJumps(host, findInherited(definition), isSpared);
    if (last?.original !== definition || last.inherited !== inherited)
      last = complete(definition, inherited);
    const { completed, losses } = last;
    for (const loss of losses) warn(host, loss);
    if (completed === definition) return host;
    return { name, definition: completed, address: keptAddress(host, completed.transport) };
  });
  return { value: hosts, diagnostics: diagnostics(hostDescriber(hosts)) };
}

/** A definition before and after the layers of its transport were combined. */
interface Completion {
  readonly original: HostDefinition;
  readonly inherited: Layers;
  readonly completed: HostDefinition;
  readonly losses: readonly HostWarning[];
}

function complete(definition: HostDefinition, inherited: Layers): Completion {
  const layers = addOwnLayers(inherited, definition);
  const kind = findKindOfDefaults(layers);
  const losses: HostWarning[] = [];
  let lower: Transport | undefined;
  for (const layer of layers) {
    const { owner, transport: higher } = layer;
    if (owner === 'host_defaults' && higher && kind && replacesKind(higher, kind)) continue;
    const loss = lower && higher && findLoss({ definition, layers, layer, lower, higher });
    if (loss !== undefined) losses.push(loss);
    lower = higher && stackTransports(lower, higher);
    if (owner === 'tag') lower &&= withoutNullOptions(lower);
  }
  const completed =
    lower === definition.transport && inherited.length === 0
      ? definition
      : withTransport(definition, lower, inherited);
  return { original: definition, inherited, completed, losses };
}

/** Returns a function that lists the layers of `host_defaults` and tags. Hosts share the lists. */
function inheritanceFinder(
  findTagSet: ((definition: HostDefinition) => TagSet) | undefined,
  defaults: ReadonlyMap<Source, readonly HostDefaults[]>,
): (definition: HostDefinition) => Layers {
  const layerOfDefault = oncePerObject((transport: Transport): TransportLayer => ({
    owner: 'host_defaults',
    transport,
    span: transport,
  }));
  const ofFile = oncePerObject((file: Source) => ({
    layers: (defaults.get(file) ?? [])
      .flatMap(({ transport }) => (transport ? layerOfDefault(transport) : []))
      .reverse(),
    byTags: new Map<TagSet | undefined, Layers>(),
  }));
  return (definition) => {
    const { layers, byTags } = ofFile(definition.name.source);
    const set = findTagSet?.(definition);
    return memo(byTags, set, () => [
      ...layers,
      ...(set?.tags ?? []).flatMap((tag) => tag.transportLayer ?? []),
    ]);
  };
}

function withoutSparedJumps(host: Host, inherited: Layers, isSpared: IsSpared): Layers {
  if (!inherited.some((layer) => isSpared(host, layer))) return inherited;
  return inherited.map((layer) => {
    const { transport } = layer;
    if (transport?.type !== 'ssh' || !isSpared(host, layer)) return layer;
    const fields = transport.fields.filter((field) => field !== ownJump(layer));
    return { ...layer, transport: { ...transport, fields } };
  });
}

/** Adds the layers of the host and of its amendments. */
function addOwnLayers(inherited: Layers, definition: HostDefinition): Layers {
  const layer = transportLayerOf(asWritten(definition));
  const amendments = definition.amended?.by.flatMap((by) => transportLayerOf(by) ?? []) ?? noLayers;
  const layers = layer === undefined ? inherited : [...inherited, layer];
  return amendments.length === 0
    ? layers
    : [...layers, ...amendments.toSorted((a, b) => rankAmendment(a) - rankAmendment(b))];
}

/**
 * Keeps the order of amendments from mattering. One without a type must meet the kind that another
 * brings, and one without options comes after those whose null options it drops.
 */
function rankAmendment({ transport }: TransportLayer): number {
  if (transport?.type === 'untyped') return 2;
  return transport?.type === 'plugin' && transport.options === undefined ? 1 : 0;
}

/** Names each field, because a copy with `...` makes large inventories noticeably slower. */
function withTransport(
  definition: HostDefinition,
  transport: Transport | undefined,
  inherited: Layers,
): { readonly [Field in keyof Required<HostDefinition>]: HostDefinition[Field] } {
  const { name, tags, vars, optOut, disabled, entry, record, amended } = definition;
  const written = asWritten(definition);
  return {
    name,
    tags,
    transport,
    vars,
    optOut,
    disabled,
    written,
    inherited,
    entry,
    record,
    amended,
  };
}

/**
 * Of nested `host_defaults`, all those count that have the kind of the next layer, or else of the
 * nearest default. An ssh host in a file of Windows hosts thus still gets the outer default for ssh.
 */
function findKindOfDefaults(layers: Layers): Transport | undefined {
  let kind: Transport | undefined;
  for (const { owner, transport } of layers) {
    if (owner === 'amendment' || transport?.type === 'untyped') break;
    kind = transport;
    if (owner !== 'host_defaults') break;
  }
  return kind;
}

/** The address that a host has from a range counts only while no amendment replaces it. */
function keptAddress(
  { address, definition }: Host,
  transport: Transport | undefined,
): Host['address'] {
  if (address === undefined || definition.amended === undefined) return address;
  const written = findField(asWritten(definition).transport, 'host');
  return findAddress(transport)?.value === written?.value ? address : undefined;
}
