/** Finds the paths at which a host or a group has values that are not known yet. */
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Node, UnknownNode } from '../../formats/yaml/node.js';
import { componentData, isSpecial, type Data } from '../../inventory/model/component-data.js';
import type { Inventory, Service } from '../../inventory/model/inventory.js';
import { valuesByAnsibleName } from '../../inventory/resolve/received-values.js';
import type { ResolvedHost } from '../../inventory/resolve/resolved-host.js';

/** A path that waits for `nodes`. A list stands for its unknown items, so only a path into a map has an index. */
export interface Gap {
  readonly keys: readonly (string | number)[];
  readonly nodes: readonly UnknownNode[];
}

/** All unknown values of a host: variables by name, then the fields of its services. */
export function gapsOfHost(host: ResolvedHost, { ansible }: Pick<Inventory, 'ansible'>): Gap[] {
  return [
    ...[...valuesByAnsibleName(host, ansible)].flatMap(([name, value]) =>
      gapsOfVariable(name, value),
    ),
    ...host.services.flatMap(({ service }) => gapsOfService(service)),
  ];
}

export function gapsOfVariable(name: string, value: Node): Gap[] {
  return below(name, gapsInNode(value));
}

function below(key: string | number, gaps: readonly Gap[]): Gap[] {
  return gaps.map(({ keys, nodes }) => ({ keys: [key, ...keys], nodes }));
}

const gapsByNode = new WeakMap<Node, readonly Gap[]>();

function gapsInNode(node: Node): readonly Gap[] {
  if (node.kind === 'unknown') return [{ keys: [], nodes: [node] }];
  if (node.kind !== 'map' && node.kind !== 'list') return [];
  return memo(gapsByNode, node, () => {
    if (node.kind === 'map')
      return node.entries.flatMap(({ key, value }) => below(key, gapsInNode(value)));
    const items = node.items.map(gapsInNode);
    const nodes = items.flat().flatMap((gap) => (gap.keys.length === 0 ? gap.nodes : []));
    return nodes.length > 0
      ? [{ keys: [], nodes }]
      : items.flatMap((gaps, index) => below(index, gaps));
  });
}

const gapsOfService = /* @__PURE__ */ oncePerObject(({ name, components }: Service) =>
  below('services', below(name, gapsInData(componentData(components)))),
);

function gapsInData(data: Data): Gap[] {
  if (typeof data !== 'object') return [];
  if (isSpecial(data))
    return data.special.kind === 'unknown' ? [{ keys: [], nodes: [data.special] }] : [];
  if (Array.isArray(data)) return [];
  const pairs =
    data instanceof Map
      ? [...(data as ReadonlyMap<string, Data>)]
      : Object.entries(data as Readonly<Record<string, Data | undefined>>);
  return pairs.flatMap(([key, value]) =>
    value === undefined ? [] : below(key, gapsInData(value)),
  );
}
