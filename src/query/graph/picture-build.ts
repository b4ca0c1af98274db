/**
 * The complete diagram of a resolved inventory: declared tags, services and upstreams, and hosts grouped by the tags that they
 * list.
 */
import type { ReadInventory } from '../../ansible/output/read-back.js';
import type { Document } from '../../formats/yaml/node.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { byCodePoint } from '../../base/data/order.js';
import {
  type ArrowKind,
  type Picture,
  type PictureArrow,
  type PictureNode,
  keepNodes,
  distinctArrows,
  countBy,
} from './picture.js';
import { upstreamUses, type UpstreamUses } from './upstream-uses.js';
import { memo } from '../../base/data/memo.js';
import { pushAll } from '../../base/data/arrays.js';

export interface PictureSource {
  readonly resolved: ResolvedInventory;
  /** The source files of the inventory. */
  readonly documents: readonly Document[];
  /** Upstreams that are known to have never been applied. */
  readonly notApplied: ReadonlySet<string>;
  /** Additional groups to draw, which belong to no tag or service. */
  readonly groups: readonly string[];
  readonly read: ReadInventory;
  /** Hosts that are drawn individually. */
  readonly alone: ReadonlySet<string>;
}

export function buildPicture(source: PictureSource): Picture {
  const { inventory } = source.resolved;
  const uses = upstreamUses(inventory.upstreams.length === 0 ? [] : source.documents, inventory);
  const parts = [
    hostParts(source, uses),
    groupParts(source),
    tagParts(source, uses),
    serviceParts(source, uses),
    upstreamParts(source, uses),
  ];
  const nodes = parts.flatMap((part) => part.nodes);
  const arrows = distinctArrows(parts.flatMap((part) => part.arrows));
  // An edge may lead to a tag or group that is not drawn.
  return keepNodes({ nodes, arrows, remarks: [] }, () => true);
}

interface Subgraph {
  readonly nodes: readonly PictureNode[];
  readonly arrows: readonly PictureArrow[];
}

function arrowsTo(
  from: string,
  kind: ArrowKind,
  targetKind: PictureNode['kind'],
  names: Iterable<string>,
): readonly PictureArrow[] {
  return Array.from(names, (name) => ({ from, to: `${targetKind}:${name}`, kind }));
}

/** One node for all hosts that list the same tags, are in the same drawn groups and use the same upstreams. Keeps file order. */
function hostParts({ resolved, groups, read, alone }: PictureSource, uses: UpstreamUses): Subgraph {
  const members = groups.map((group) => [group, new Set(read.membersOf(group))] as const);
  const sets = new Map<string, { readonly id: string; readonly hosts: ResolvedHost[] }>();
  const arrows: PictureArrow[] = [];
  for (const host of resolved.hosts) {
    const { name, definition } = host.host;
    const tags = [...new Set(definition.tags.names)].sort(byCodePoint);
    const hostGroups = members.filter(([, names]) => names.has(name)).map(([group]) => group);
    const upstreams = [...(uses.hosts.get(definition.name.name) ?? [])];
    const key = alone.has(name) ? `host ${name}` : [tags, hostGroups, upstreams].join('\n');
    const set = memo(sets, key, () => {
      const id = `hosts:${sets.size}`;
      pushAll(arrows, [
        ...arrowsTo(id, 'has', 'tag', tags),
        ...arrowsTo(id, 'has', 'group', hostGroups),
        ...arrowsTo(id, 'uses', 'upstream', upstreams),
      ]);
      return { id, hosts: [] };
    });
    set.hosts.push(host);
  }
  const totals = countBy(resolved.inventory.hosts, (host) => [host.definition.name.name]);
  const nodes = Array.from(sets.values(), ({ id, hosts }): PictureNode => ({
    id,
    kind: 'hosts',
    names: displayNames(hosts, totals),
    hosts: hosts.length,
  }));
  return { nodes, arrows };
}

function groupParts({ groups, read }: PictureSource): Subgraph {
  return {
    nodes: groups.map((name) => ({
      id: `group:${name}`,
      kind: 'group',
      names: [name],
      hosts: read.membersOf(name).length,
    })),
    arrows: groups.flatMap((name) =>
      (read.groups.get(name)?.children ?? []).map((child): PictureArrow => ({
        from: `group:${child}`,
        to: `group:${name}`,
        kind: 'includes',
      })),
    ),
  };
}

function tagParts({ resolved }: PictureSource, uses: UpstreamUses): Subgraph {
  const { inventory, hosts } = resolved;
  const counts = countBy(hosts, (host) => host.tags.map((tag) => tag.name));
  const tags = [...inventory.tags.values()];
  const isOrdinary = resolved.ordinaryGroups !== undefined;
  return {
    nodes: tags.map(({ name, order }) => ({
      id: `tag:${name}`,
      kind: isOrdinary ? 'group' : 'tag',
      names: [name],
      hosts: counts.get(name) ?? 0,
      order: isOrdinary ? undefined : order,
    })),
    arrows: tags.flatMap(({ name, includes, services }) => {
      const named = (state: string): readonly string[] =>
        services.filter((service) => service.state === state).map((service) => service.name);
      const id = `tag:${name}`;
      return [
        ...arrowsTo(
          id,
          'includes',
          'tag',
          includes.map((include) => include.name),
        ),
        ...arrowsTo(id, 'gives', 'service', named('present')),
        ...arrowsTo(id, 'removes', 'service', named('absent')),
        ...arrowsTo(id, 'uses', 'upstream', uses.tags.get(name) ?? []),
      ];
    }),
  };
}

function serviceParts(
  { resolved: { inventory, hosts } }: PictureSource,
  uses: UpstreamUses,
): Subgraph {
  const counts = countBy(hosts, (host) =>
    host.services
      .filter(({ tagService }) => tagService.state === 'present')
      .map(({ service }) => service.name),
  );
  const services = [...inventory.services.values()];
  return {
    nodes: services.map(({ name, order }) => ({
      id: `service:${name}`,
      kind: 'service',
      names: [name],
      hosts: counts.get(name) ?? 0,
      order,
    })),
    arrows: services.flatMap(({ name }) =>
      arrowsTo(`service:${name}`, 'uses', 'upstream', uses.services.get(name) ?? []),
    ),
  };
}

function upstreamParts(
  { resolved: { inventory }, notApplied }: PictureSource,
  uses: UpstreamUses,
): Subgraph {
  const inventoryNode: PictureNode = {
    id: 'inventory:',
    kind: 'inventory',
    names: ['this inventory'],
    hosts: 0,
    notes: ['variables of every host, exports'],
  };
  const upstreams = inventory.upstreams.map(({ name, directory }): PictureNode => ({
    id: `upstream:${name}`,
    kind: 'upstream',
    names: [name],
    hosts: 0,
    notes: [
      ...(directory === undefined ? [] : [directory.value]),
      ...(notApplied.has(name) ? ['never applied'] : []),
    ],
  }));
  return {
    nodes: [...(uses.inventory.size > 0 ? [inventoryNode] : []), ...upstreams],
    arrows: arrowsTo('inventory:', 'uses', 'upstream', uses.inventory),
  };
}

/** The names of hosts. A range is used if all of its hosts are included. */
function displayNames(
  hosts: readonly ResolvedHost[],
  totals: ReadonlyMap<string, number>,
): readonly string[] {
  const counts = countBy(hosts, ({ host }) => [host.definition.name.name]);
  return [
    ...new Set(
      hosts.map(({ host }) => {
        const pattern = host.definition.name.name;
        return counts.get(pattern) === totals.get(pattern) ? pattern : host.name;
      }),
    ),
  ];
}
