/**
 * Decides which hosts are spared the `proxy_jump` of a tag or of `host_defaults`. A host cannot be
 * reached through itself, so such a jump applies neither to the jump host nor to the hosts on the
 * route to it. They get the jump of a lower layer, or none.
 */
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import { asWritten } from '../model/host-owner.js';
import type { Host } from '../model/inventory.js';
import { jumpHostOf, ownJump } from '../model/jumps.js';
import { textOf } from '../model/read.js';
import { findField, hasFields, type TransportLayer } from '../model/transport.js';

/** Whether a host is spared the jump of a layer that it inherits. */
export type IsSpared = (host: Host, layer: TransportLayer) => boolean;

/** Lists all layers of a host's transport, lowest first. */
type ListLayers = (host: Host) => readonly TransportLayer[];

interface Routes {
  readonly listLayers: ListLayers;
  /** Finds a host by its name, or else by its address. */
  readonly findHost: (name: string) => Host | undefined;
  /** The hosts that a connection passes through with the jump of each layer. */
  readonly byLayer: Map<TransportLayer, ReadonlySet<Host>>;
}

export function sparedHostFinder(hosts: readonly Host[], listLayers: ListLayers): IsSpared {
  const byName = once(() => new Map(hosts.map((host) => [host.name, host])));
  const byAddress = once(
    () => new Map(hosts.toReversed().map((host) => [findAddressText(host, listLayers), host])),
  );
  const routes: Routes = {
    listLayers,
    findHost: (name) => byName().get(name) ?? byAddress().get(name),
    byLayer: new Map(),
  };
  // A default spares a whole entry of `hosts`, so also the other hosts of a jump host's range.
  const findEntries = oncePerObject(
    (layer: TransportLayer) =>
      new Set([...findRoute(layer, routes)].map(({ definition }) => asWritten(definition))),
  );
  return (host, layer) =>
    layer.owner === 'tag'
      ? findRoute(layer, routes).has(host)
      : findEntries(layer).has(asWritten(host.definition));
}

function findAddressText(host: Host, listLayers: ListLayers): string | undefined {
  const layer = listLayers(host).findLast(({ transport }) => findField(transport, 'host'));
  const address = textOf(findField(layer?.transport, 'host')?.value);
  return layer?.owner === 'host' ? (host.address ?? address) : address;
}

function findRoute(layer: TransportLayer, routes: Routes): ReadonlySet<Host> {
  return memo(routes.byLayer, layer, () => {
    const jump = ownJump(layer);
    if (jump?.value.kind !== 'map')
      return new Set(listHops(textOf(jump?.value)).flatMap((name) => routes.findHost(name) ?? []));
    const route = new Set<Host>();
    for (let hop = findJumpHost(layer, routes); hop !== undefined;) {
      route.add(hop);
      hop = listFurtherJumps(hop, layer, routes)
        .map((further) => findJumpHost(further, routes))
        .find((host) => host !== undefined && !route.has(host));
    }
    return route;
  });
}

function findJumpHost(layer: TransportLayer, { findHost }: Routes): Host | undefined {
  const jump = ownJump(layer);
  const name = jump && jumpHostOf(jump)?.name;
  return name === undefined ? undefined : findHost(name);
}

/** The hosts in a value for `ssh -J`: `a` and `::1` in `admin@a:2222,[::1]`. */
function listHops(text: string | undefined): readonly string[] {
  return (text?.split(',') ?? []).flatMap((hop) => {
    const [, bracketed, plain] =
      /^(?:ssh:\/\/)?(?:.*@)?(?:\[(.*)\]|([^:]*))(?::\d+)?$/.exec(hop) ?? [];
    return bracketed ?? plain ?? [];
  });
}

/** The layers whose jump may lead to `hop`, a host on the route of `spared`. The highest is first. */
function listFurtherJumps(hop: Host, spared: TransportLayer, routes: Routes): TransportLayer[] {
  const layers: TransportLayer[] = [];
  for (const layer of routes.listLayers(hop).toReversed()) {
    const jump = ownJump(layer);
    if (layer.owner === 'tag' && (!hasFields(layer.transport) || jump?.value.kind === 'null'))
      break;
    if (jump === undefined || layer === spared) continue;
    if (layer.owner === 'host' || layer.owner === 'amendment') return [layer];
    // If two jump hosts have each other's layers, the one of the lower layer is the first hop.
    const isHigher =
      layer.order === spared.order
        ? layer.amendsTag === true && spared.amendsTag !== true
        : (layer.order ?? -Infinity) > (spared.order ?? -Infinity);
    if (!isHigher || !findRoute(layer, routes).has(hop)) layers.push(layer);
  }
  return layers;
}
