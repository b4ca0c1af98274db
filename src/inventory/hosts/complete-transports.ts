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
import { findField, hasFields, type Transport, type TransportLayer } from '../model/transport.js';
import { hostDescriber } from '../resolve/host-list.js';
import { warningCollector, type HostWarning } from '../resolve/host-warnings.js';
import { tagSetsOf, type TagSet } from '../resolve/tag-sets.js';
import { findLosses } from './lost-settings.js';
import { sparedHostFinder, type IsSpared } from './spared-hosts.js';
import { addOwnLayers, sortTagTransports, stackLayers } from './stack-layers.js';
import { findAddress } from './stack-transports.js';

type Layers = readonly TransportLayer[];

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
  const stackings = stackLayers(addOwnLayers(inherited, definition));
  const transport = stackings.at(-1)?.result;
  const completed =
    transport === definition.transport && inherited.length === 0
      ? definition
      : withTransport(definition, transport, inherited);
  return { original: definition, inherited, completed, losses: findLosses(definition, stackings) };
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
    return memo(byTags, set, () => [...layers, ...sortTagTransports(set?.tags ?? [])]);
  };
}

function withoutSparedJumps(host: Host, inherited: Layers, isSpared: IsSpared): Layers {
  if (!inherited.some((layer) => isSpared(host, layer))) return inherited;
  return inherited.map((layer) => {
    const { transport } = layer;
    if (!hasFields(transport) || !isSpared(host, layer)) return layer;
    const fields = transport.fields.filter((field) => field !== ownJump(layer));
    return { ...layer, transport: { ...transport, fields } };
  });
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

/** The address that a host has from a range counts only while no amendment replaces it. */
function keptAddress(
  { address, definition }: Host,
  transport: Transport | undefined,
): Host['address'] {
  if (address === undefined || definition.amended === undefined) return address;
  const written = findField(asWritten(definition).transport, 'host');
  return findAddress(transport)?.value === written?.value ? address : undefined;
}
