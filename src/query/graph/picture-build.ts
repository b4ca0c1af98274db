/**
 * The complete diagram of a resolved inventory: declared tags, services and upstreams, and hosts grouped by the tags that they
 * list.
 */
import type { ReadInventory } from '../../ansible/output/read-back.js';
import type { Document } from '../../formats/yaml/node.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { byCodePoint } from '../../base/data/order.js';
import type { ArrowKind, Picture, PictureArrow, PictureNode } from './picture.js';
import { upstreamUses, type UpstreamUses } from './upstream-uses.js';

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

const noUses: UpstreamUses = {
  tags: new Map(),
  services: new Map(),
  hosts: new Map(),
  inventory: new Set(),
};

export function buildPicture(source: PictureSource): Picture {
  const { inventory } = source.resolved;
  const uses =
    inventory.upstreams.length === 0 ? noUses : upstreamUses(source.documents, inventory);
  const parts = [
    hostParts(source, uses),
    groupParts(source),
    tagParts(source, uses),
    serviceParts(source, uses),
    upstreamParts(source, uses),
  ];
  const nodes = parts.flatMap((part) => part.nodes);
  const nodeIds = new Set(nodes.map((node) => node.id));
  const arrows = new Map(
    parts
      .flatMap((part) => part.arrows)
      .map((arrow) => [`${arrow.from}\n${arrow.kind}\n${arrow.to}`, arrow]),
  );
  return {
    nodes,
    arrows: [...arrows.values()].filter(({ from, to }) => nodeIds.has(from) && nodeIds.has(to)),
    remarks: [],
  };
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

function hostParts(source: PictureSource, uses: UpstreamUses): Subgraph {
  const sets = hostSets(source, uses);
  return {
    nodes: sets.map((set) => set.node),
    arrows: sets.flatMap(({ node: { id }, tags, groups, upstreams }) => [
      ...arrowsTo(id, 'has', 'tag', tags),
      ...arrowsTo(id, 'has', 'group', groups),
      ...arrowsTo(id, 'uses', 'upstream', upstreams),
    ]),
  };
}

function groupParts({ groups, read }: PictureSource): Subgraph {
  return {
    nodes: groups.map((name) => ({
      id: `group:${name}`,
      kind: 'group',
      names: [name],
      hosts: read.membersOf(name).length,
      order: undefined,
      notes: [],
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
      notes: [],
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
      notes: [],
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
    order: undefined,
    notes: ['variables of every host, exports'],
  };
  const upstreams = inventory.upstreams.map(({ name, directory }): PictureNode => ({
    id: `upstream:${name}`,
    kind: 'upstream',
    names: [name],
    hosts: 0,
    order: undefined,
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

interface HostSet {
  readonly node: PictureNode;
  readonly tags: readonly string[];
  readonly groups: readonly string[];
  readonly upstreams: readonly string[];
}

/**
 * Groups hosts that list the same tags, are in the same drawn groups and use the same upstreams.
 * Keeps file order.
 */
function hostSets(
  { resolved, groups, read, alone }: PictureSource,
  uses: UpstreamUses,
): readonly HostSet[] {
  const members = groups.map((group) => [group, new Set(read.membersOf(group))] as const);
  const sets = new Map<
    string,
    {
      readonly hosts: ResolvedHost[];
      readonly tags: readonly string[];
      readonly groups: readonly string[];
      readonly upstreams: readonly string[];
    }
  >();
  for (const host of resolved.hosts) {
    const { name, definition } = host.host;
    const tags = [...new Set(definition.tags.names)].sort(byCodePoint);
    const hostGroups = members.filter(([, names]) => names.has(name)).map(([group]) => group);
    const upstreams = [...(uses.hosts.get(definition.name.name) ?? [])];
    const key = alone.has(name)
      ? `host ${name}`
      : [tags, hostGroups, upstreams].map((names) => names.join(',')).join('\n');
    const hostSet = sets.get(key);
    if (hostSet === undefined)
      sets.set(key, { hosts: [host], tags, groups: hostGroups, upstreams });
    else hostSet.hosts.push(host);
  }
  const totals = countBy(resolved.inventory.hosts, (host) => [host.definition.name.name]);
  return [...sets.values()].map(({ hosts, ...set }, index) => ({
    ...set,
    node: {
      id: `hosts:${index}`,
      kind: 'hosts',
      names: displayNames(hosts, totals),
      hosts: hosts.length,
      order: undefined,
      notes: [],
    },
  }));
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

function countBy<T>(
  items: Iterable<T>,
  keysOf: (item: T) => readonly string[],
): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const item of items)
    for (const key of keysOf(item)) counts.set(key, (counts.get(key) ?? 0) + 1);
  return counts;
}
