/**
 * Compares transports of which none wins: those of tags of one order, or of the amendments of a host or tag.
 * Loads late: only inventories with amendments, or with transports on tags, need it.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo } from '../../base/data/memo.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { spanOf } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { fieldsAsOptions, fitsPlugins, listNames } from '../model/transport-names.js';
import {
  settingsOf,
  transportAsValue,
  type PluginTransport,
  type TransportLayer,
} from '../model/transport.js';
import { clashesAt, type SetterClash } from './conflicts.js';
import { createHostTally, type DescribeHosts, type HostTally } from './host-list.js';
import { overlayAlone } from './overlay.js';
import { writtenPath } from './path-text.js';
import type { TagSet } from './tag-sets.js';
import { listKeptTransports } from './transport-kinds.js';

/** Reports one error for each cause. `members` maps each tag set to the names of its selected hosts. */
export function findTransportConflicts(
  members: ReadonlyMap<TagSet, { readonly names: readonly string[] }>,
  describeHosts: DescribeHosts,
): Diagnostic[] {
  const causes = new Map<string, SetterClash<TransportLayer> & { readonly hosts: HostTally }>();
  for (const [{ tags }, { names }] of members) {
    const rivals = tags.filter((tag) => tag.orderKnown && tag.transportLayer !== undefined);
    for (const peers of rivals.length < 2 ? [] : groupedBy(rivals, ({ order }) => order).values())
      for (const clash of findTransportClashes(peers.map(listKeptTransports))) {
        const key = [clash.first.by.name, clash.second.by.name, writtenPath(clash.path)].join(' ');
        memo(causes, key, () => ({ ...clash, hosts: createHostTally() })).hosts.add(names);
      }
  }
  return [...causes.values()].map(({ path, first, second, hosts }) =>
    diagnostic(
      'resolve/equal-order-conflict',
      second.value,
      `tags \`${first.by.name ?? ''}\` and \`${second.by.name ?? ''}\` both set \`${writtenPath(path)}\` at order ${second.by.order ?? 0}, on ${describeHosts(hosts)}`,
      {
        related: [{ span: first.value, message: `\`${first.by.name ?? ''}\` sets it here` }],
        help: 'raise the `order` of the tag that should win, or set it in only one of them',
      },
    ),
  );
}

/** Each peer has one layer, or several if it is an amended tag. If the kinds differ, that is the only clash. */
export function findTransportClashes(
  peers: readonly (readonly TransportLayer[])[],
): readonly SetterClash<TransportLayer>[] {
  if (peers.length < 2) return [];
  const plugins = peers
    .flat()
    .flatMap(({ transport }) => (transport?.type === 'plugin' ? transport : []));
  const setters = peers.map((layers) =>
    layers
      .map((by) => ({ by, value: toComparable(by, plugins) }))
      .reduce((lower, { by, value }) => ({ by, value: overlayAlone(lower.value, value) })),
  );
  const clashes = [...clashesAt({ key: 'transport', parent: undefined }, setters)];
  const ofKind = clashes.filter(({ path }) => path.key === 'type' || path.key === 'connection');
  return ofKind.length > 0 ? ofKind : clashes;
}

/** Beside a plugin, `host`, `port` and `user` of a transport without a type stand for options. */
function toComparable(layer: TransportLayer, plugins: readonly PluginTransport[]): Node {
  const { transport, owner } = layer;
  if (plugins.length === 0 || transport?.type !== 'untyped') return transportAsValue(layer);
  const span = spanOf(transport);
  // Among amendments, `port` beats an option of another name, such as `ansible_winrm_port`.
  const entries = fieldsAsOptions(transport).flatMap((field) => {
    const names = owner === 'tag' ? plugins.flatMap((plugin) => listNames(plugin, field.key)) : [];
    const written = names.filter((name) =>
      plugins.some((plugin) => settingsOf(plugin).some(({ key }) => key === name)),
    );
    return [...new Set([field.key, ...written])].map((key) => ({ ...field, key }));
  });
  const options = { key: 'options', value: { kind: 'map', entries, ...span }, ...span } as const;
  const ofSsh = transport.fields.filter((field) => !fitsPlugins(field));
  return { kind: 'map', entries: [options, ...ofSsh], ...span };
}
