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
import { liesWithin } from '../../analysis/playbooks/model.js';

type VariableLayer =
  | 'group'
  | 'inventory'
  | 'tag'
  | 'host'
  | 'host_defaults'
  | 'tag_transport'
  | 'transport';

/** A definition at a source location that affects hosts. */
export type UseTarget =
  | {
      readonly kind: 'variable';
      readonly layer: VariableLayer;
      readonly name?: string;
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
  readonly leaf?: Leaf;
  /** The contributions that override or remove the value; undefined if the host gets it. */
  readonly lostTo?: readonly Contribution[];
}

/** Returns the definitions at a path in an inventory file; none if it affects no host. */
export function useTargetsAt(
  inventory: Inventory,
  steps: readonly PathStep[],
  servicesOfFile: readonly string[] = [],
): UseTarget[] {
  const [first, second, ...below] = steps;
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
  if (first.key === 'vars') return [{ ...inVars(steps, span), layer: 'inventory' }];
  if (first.key === 'defaults') return [{ ...inVars(steps, span), layer: 'group', name: 'all' }];
  if (second === undefined) return [];
  const name = String(second.key);
  switch (first.key) {
    case 'tags':
      return [targetInTag(name, below, span)];
    case 'services':
      return [{ kind: 'service', name, keys: keysOf(below), node: last.node, span }];
    case 'host_defaults':
      return targetsInDefaults(second, below, span);
    case 'hosts':
      return targetsInHost(inventory, second.node, below, span);
    default:
      return [];
  }
}

type VariablePart = Omit<Extract<UseTarget, { kind: 'variable' }>, 'layer' | 'name'>;

/** The steps start at a map of variables. If they end there too, the target covers all its variables. */
function inVars(steps: readonly PathStep[], span: Span): VariablePart {
  return { kind: 'variable', keys: keysOf(steps.slice(1)), node: lastOf(steps), span };
}

/** Undefined unless the steps start at `transport` and lead to a field of it. */
function inTransport(
  [transport, ...rest]: readonly PathStep[],
  span: Span,
): VariablePart | undefined {
  if (transport?.key !== 'transport' || rest.length === 0) return undefined;
  // The type is not a value itself, but determines `ansible_connection`.
  return rest[0]?.key === 'type'
    ? { kind: 'variable', keys: ['ansible_connection'], node: transport.node, span }
    : { kind: 'variable', keys: [], node: lastOf(rest), span };
}

function targetInTag(name: string, steps: readonly PathStep[], span: Span): UseTarget {
  const section = steps[0]?.key;
  if (section === 'vars' || section === 'defaults')
    return { ...inVars(steps, span), layer: section === 'vars' ? 'tag' : 'group', name };
  const field = inTransport(steps, span);
  return field ? { ...field, layer: 'tag_transport', name } : { kind: 'tag', name, span };
}

/** Handles a path in `host_defaults`: a default tag, or a field of the default transport. */
function targetsInDefaults(section: PathStep, steps: readonly PathStep[], span: Span): UseTarget[] {
  const [field] = steps;
  if (field === undefined) return [];
  const { node } = field;
  if (section.key === 'tags')
    return node.kind === 'string' ? [{ kind: 'tag', name: node.value, span }] : [];
  const keys = field.key === 'type' ? ['ansible_connection'] : [];
  return [{ kind: 'variable', layer: 'host_defaults', keys, node: lastOf(steps), span }];
}

/** The definition of a host, and its amendments. */
function listDefinitions({ definition }: Host): readonly HostDefinition[] {
  return [definition, ...(definition.amended?.by ?? [])];
}

function targetsInHost(
  inventory: Inventory,
  item: Node,
  steps: readonly PathStep[],
  span: Span,
): UseTarget[] {
  const definition = withDisabled(inventory)
    .hosts.flatMap(listDefinitions)
    .find(({ name }) => liesWithin(name, item));
  if (definition === undefined) return [];
  const name = definition.entry === undefined ? definition.name.name : textAt(definition.name);
  if (steps[0]?.key === 'vars') return [{ ...inVars(steps, span), layer: 'host', name }];
  const field = inTransport(steps, span);
  return [field ? { ...field, layer: 'transport', name } : { kind: 'host', definition, span }];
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
  const usesBy = (isUser: (host: ResolvedHost) => boolean, keys: readonly string[] = []): Use[] =>
    hosts.filter(isUser).map((host) => ({ host, keys }));
  switch (target.kind) {
    case 'tag':
      return usesBy(({ tags }) => tags.some((tag) => tag.name === target.name));
    case 'host':
      return usesBy(({ host }) =>
        listDefinitions(host).some(({ name }) => liesWithin(name, target.definition.name)),
      );
    case 'service':
      return usesBy(
        ({ services }) => services.some(({ service }) => service.name === target.name),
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
    return leaves.map((leaf) => ({ host, keys: leaf.keys, leaf }));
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
      : liesWithin(node, entry.node),
  );
}

/**
 * A cache key that is equal for hosts which get a variable from the same layers: their shared list of tags, unless the
 * host itself may set the variable. Without a `variable`, any one counts.
 */
function sharingKey(resolved: ResolvedHost, variable: string | undefined): object {
  return maySetItself(resolved, variable) ? resolved : resolved.tags;
}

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
  const matchingLayers = layers.filter((candidate) => candidate.kind === layer);
  const leaves =
    transportKinds.has(layer) && keys.length === 0
      ? matchingLayers.flatMap(({ vars }) =>
          vars.entries
            .filter((entry) => liesWithin(entry.value, node))
            .flatMap((entry) => explainLeaves(layers, [entry.key])),
        )
      : explainLeaves(layers, keys);
  const isTarget = ({ span }: Contribution): boolean => liesWithin(span, node);
  return leaves.flatMap((leaf) => {
    const use = { keys: leaf.keys, leaf };
    if (leaf.winners.some(isTarget)) return use;
    return leaf.losers.some(isTarget) ? { ...use, lostTo: decidingIn(leaf) } : [];
  });
}

/** The services whose components are defined in the file at `path`. */
export function servicesIn(services: Inventory['services'], path: string): string[] {
  return [...services.values()]
    .filter((service) => service.file !== undefined && service.components.path === path)
    .map((service) => service.name);
}
