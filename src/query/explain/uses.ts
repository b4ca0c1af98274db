/**
 * Given a value's source location, finds the hosts and paths that get the value and those where it
 * is overridden. Uses the same layers as `explain`, and computes the result once for all hosts that
 * share a variable's layers.
 */
import type { Host, HostDefinition, Inventory } from '../../inventory/model/inventory.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolve.js';
import type { Node } from '../../formats/yaml/node.js';
import type { PathStep } from '../../formats/yaml/path-at.js';
import { textAt, type Span } from '../../base/source/source.js';
import {
  decidingIn,
  explainLeaves,
  type Contribution,
  type Leaf,
} from '../../ansible/layers/fold.js';
import { layersOf, type Layer } from '../../ansible/layers/host-layers.js';
import { transportKinds } from '../../ansible/layers/transport-layers.js';
import { withDisabled } from '../../inventory/model/disabled-hosts.js';
import { maySet } from '../../inventory/resolve/host-files.js';
import { memo } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';

/** A definition at a source location that affects hosts. */
export type UseTarget =
  | {
      readonly kind: 'variable';
      readonly layer:
        | 'group'
        | 'inventory'
        | 'tag'
        | 'host'
        | 'host_defaults'
        | 'tag_transport'
        | 'transport';
      readonly name: string | undefined;
      readonly keys: readonly string[];
      readonly node: Node;
      readonly span: Span;
    }
  | { readonly kind: 'tag'; readonly name: string; readonly span: Span }
  | { readonly kind: 'host'; readonly definition: HostDefinition; readonly span: Span }
  | {
      readonly kind: 'service';
      readonly name: string;
      readonly keys: readonly string[];
      readonly node: Node;
      readonly span: Span;
    };

/** A host and variable path that a value reaches, or would reach if it were not overridden. */
export interface Use {
  readonly host: ResolvedHost;
  readonly keys: readonly string[];
  /** The leaf that contains the value; undefined if it is not a variable. */
  readonly leaf: Leaf | undefined;
  /** The contributions that override or remove the value; undefined if the host gets it. */
  readonly lostTo: readonly Contribution[] | undefined;
}

/** Returns the definitions at a path in an inventory file; none if it affects no host. */
export function useTargetsAt(
  inventory: Inventory,
  steps: readonly PathStep[],
  servicesOfFile: readonly string[] = [],
): UseTarget[] {
  const [first, second, third, ...rest] = steps;
  const last = steps.at(-1);
  if (first === undefined || last === undefined) return [];
  const span = last.entry ?? last.node;
  if (servicesOfFile.length > 0)
    return servicesOfFile.map((name) => ({
      kind: 'service',
      name,
      keys: keysOf(steps),
      node: last.node,
      span,
    }));
  if (first.key === 'vars') return [variable('inventory', undefined, steps, span)];
  if (first.key === 'defaults') return [variable('group', 'all', steps, span)];
  if (second === undefined) return [];
  const name = String(second.key);
  switch (first.key) {
    case 'tags':
      if (third?.key === 'transport' && rest.length > 0)
        return [transportField('tag_transport', name, [third, ...rest], span)];
      if (third?.key === 'defaults') return [variable('group', name, [third, ...rest], span)];
      return third?.key === 'vars'
        ? [variable('tag', name, [third, ...rest], span)]
        : [{ kind: 'tag', name, span }];
    case 'services':
      return [{ kind: 'service', name, keys: keysOf(steps.slice(2)), node: last.node, span }];
    case 'host_defaults':
      return definitionsInDefaults(second, [third, ...rest], span);
    case 'hosts':
      return definitionsInHost(inventory, second.node, steps.slice(2), span);
    default:
      return [];
  }
}

/**
 * Returns the target for a variable or nested key. If the path ends at `vars`, covers all variables
 * in the layer.
 */
function variable(
  layer: 'group' | 'inventory' | 'tag' | 'host',
  name: string | undefined,
  steps: readonly PathStep[],
  span: Span,
): UseTarget {
  return {
    kind: 'variable',
    layer,
    name,
    keys: keysOf(steps.slice(1)),
    node: lastOf(steps),
    span,
  };
}

/** Handles a path in `host_defaults`: a default tag, or a field of the default transport. */
function definitionsInDefaults(
  section: PathStep,
  [field, ...rest]: readonly (PathStep | undefined)[],
  span: Span,
): UseTarget[] {
  if (field === undefined) return [];
  const { node } = field;
  if (section.key === 'tags')
    return node.kind === 'string' ? [{ kind: 'tag', name: node.value, span }] : [];
  const steps = [field, ...rest.filter((step) => step !== undefined)];
  const keys = field.key === 'type' ? ['ansible_connection'] : [];
  return [
    {
      kind: 'variable',
      layer: 'host_defaults',
      name: undefined,
      keys,
      node: lastOf(steps),
      span,
    },
  ];
}

/** The definition of a host, and its amendments. */
function listDefinitions({ definition }: Host): readonly HostDefinition[] {
  return [definition, ...(definition.amended?.by ?? [])];
}

function definitionsInHost(
  inventory: Inventory,
  item: Node,
  [field, ...rest]: readonly PathStep[],
  span: Span,
): UseTarget[] {
  const definition = withDisabled(inventory)
    .hosts.flatMap(listDefinitions)
    .find(({ name }) => isInside(name, item));
  if (definition === undefined) return [];
  const name = definition.entry === undefined ? definition.name.name : textAt(definition.name);
  if (field?.key === 'vars') return [variable('host', name, [field, ...rest], span)];
  if (field?.key === 'transport' && rest.length > 0)
    return [transportField('transport', name, [field, ...rest], span)];
  return [{ kind: 'host', definition, span }];
}

/** Handles a path in the transport of a host or tag. */
function transportField(
  layer: 'transport' | 'tag_transport',
  name: string,
  [transport, ...rest]: readonly [PathStep, ...PathStep[]],
  span: Span,
): UseTarget {
  // The type is not a value itself, but determines `ansible_connection`.
  return rest[0]?.key === 'type'
    ? { kind: 'variable', layer, name, keys: ['ansible_connection'], node: transport.node, span }
    : { kind: 'variable', layer, name, keys: [], node: lastOf(rest), span };
}

/** The keys up to the first list: lists are leaves. */
function keysOf(steps: readonly PathStep[]): string[] {
  const keys: string[] = [];
  for (const { key } of steps) {
    if (typeof key === 'number') break;
    keys.push(key);
  }
  return keys;
}

/** Returns the node at `keysOf(steps)`. */
function lastOf(steps: readonly PathStep[]): Node {
  const list = steps.findIndex(({ key }) => typeof key === 'number');
  const step = list < 0 ? steps.at(-1) : steps[Math.max(0, list - 1)];
  if (step === undefined) throw new Error('the path is empty');
  return step.node;
}

/** The uses of a definition, by host in file order. */
export function usesOf(target: UseTarget, resolved: ResolvedInventory): Use[] {
  const { hosts, inventory } = resolved;
  const plain = (matches: readonly ResolvedHost[], keys: readonly string[]): Use[] =>
    matches.map((host) => ({ host, keys, leaf: undefined, lostTo: undefined }));
  switch (target.kind) {
    case 'tag':
      return plain(
        hosts.filter(({ tags }) => tags.some((tag) => tag.name === target.name)),
        [],
      );
    case 'host':
      return plain(
        hosts.filter(({ host }) =>
          listDefinitions(host).some(({ name }) => isInside(name, target.definition.name)),
        ),
        [],
      );
    case 'service':
      return plain(
        hosts.filter(({ services }) =>
          services.some(({ service }) => service.name === target.name),
        ),
        ['services', target.name, ...target.keys],
      );
    case 'variable':
      return variableUses(target, hosts, inventory);
  }
}

/** Returns each host's leaves at or below a variable path, regardless of which layer sets them. */
export function valuesAt(keys: readonly string[], { hosts, inventory }: ResolvedInventory): Use[] {
  const shared = new Map<unknown, readonly Leaf[]>();
  return hosts.flatMap((host) => {
    const leaves = memo(shared, sharingKey(host, keys[0]), () =>
      explainLeaves(layersOf(host, inventory), keys),
    );
    return leaves.map((leaf) => ({ host, keys: leaf.keys, leaf, lostTo: undefined }));
  });
}

function variableUses(
  target: Extract<UseTarget, { kind: 'variable' }>,
  hosts: readonly ResolvedHost[],
  inventory: Inventory,
): Use[] {
  const shared = new Map<unknown, readonly Omit<Use, 'host'>[]>();
  return hosts.flatMap((host) => {
    if (!hasLayer(host, target)) return [];
    const uses = memo(shared, sharingKey(host, target.keys[0]), () =>
      usesIn(layersOf(host, inventory), target),
    );
    return uses.map((use) => ({ ...use, host }));
  });
}

function hasLayer(
  { host, tags }: ResolvedHost,
  { layer, name, node }: Extract<UseTarget, { kind: 'variable' }>,
): boolean {
  if (layer === 'inventory' || layer === 'group') return true;
  if (layer === 'host_defaults')
    return host.definition.inherited?.some(({ owner }) => owner === layer) === true;
  if (layer === 'tag' || layer === 'tag_transport') return tags.some((tag) => tag.name === name);
  return listDefinitions(host).some(({ entry, name: written }) =>
    entry === undefined
      ? written.source === node.source && written.name === name
      : isInside(node, entry.node),
  );
}

/** A key that the hosts with the same values for a variable share: their tags, unless the host itself may set it. */
function sharingKey(resolved: ResolvedHost, variable: string | undefined): object {
  return maySetItself(resolved, variable) ? resolved : resolved.tags;
}

/** Without a `variable`, any one counts. */
function maySetItself(
  { host, composed, files }: ResolvedHost,
  variable: string | undefined,
): boolean {
  if (maySet(files, variable)) return true;
  const { vars } = host.definition;
  const hasTransport = (host.definition.transport ?? host.implied) !== undefined;
  if (variable === undefined) return vars !== undefined || hasTransport || composed.length > 0;
  return (
    nodeAt(vars, variable) !== undefined ||
    (hasTransport && variable.startsWith('ansible_')) ||
    composed.some(({ name }) => name === variable)
  );
}

function usesIn(
  layers: readonly Layer[],
  { keys, node, layer }: Extract<UseTarget, { kind: 'variable' }>,
): Omit<Use, 'host'>[] {
  const uses: Omit<Use, 'host'>[] = [];
  const matchingLayers = layers.filter((candidate) => candidate.kind === layer);
  const leaves =
    transportKinds.has(layer) && keys.length === 0
      ? matchingLayers.flatMap(({ vars }) =>
          vars.entries
            .filter((entry) => isInside(entry.value, node))
            .flatMap((entry) => explainLeaves(layers, [entry.key])),
        )
      : explainLeaves(layers, keys);
  for (const leaf of leaves) {
    const wins = leaf.winners.some((winner) => isInside(winner.span, node));
    if (wins) uses.push({ keys: leaf.keys, leaf, lostTo: undefined });
    else if (leaf.losers.some((loser) => isInside(loser.span, node)))
      uses.push({
        keys: leaf.keys,
        leaf,
        lostTo: decidingIn(leaf),
      });
  }
  return uses;
}

function isInside(span: Span, outer: Span): boolean {
  return span.source === outer.source && span.start >= outer.start && span.end <= outer.end;
}

/** The services whose components are defined in the file at `path`. */
export function servicesIn(services: Inventory['services'], path: string): string[] {
  return [...services.values()]
    .filter((service) => service.file !== undefined && service.components.path === path)
    .map((service) => service.name);
}
