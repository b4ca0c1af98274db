/**
 * Builds the page data for hosts and their variables. Hosts that list the same tags form one "kind"
 * and share a table of explained variables. Variables from other sources (the host's own `vars`,
 * its transport, expressions) are explained for each host.
 */
import type { Inventory } from '../../inventory/model/inventory.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { findEntry, type MapNode } from '../../formats/yaml/node.js';
import { memo } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { explainLeaves } from '../../ansible/layers/fold.js';
import { layersOf, type Layer } from '../../ansible/layers/host-layers.js';
import type { Ledger } from './page-ledger.js';
import type { PageHost, PageKind } from '@inventory-script/report-page/shape';
import { hidePlainSecrets } from '../../base/secrecy/hide-plain-secrets.js';

/** The indexes that the page uses for names. */
export interface NameIndexes {
  readonly tags: ReadonlyMap<string, number>;
  readonly services: ReadonlyMap<string, number>;
}

/** Maps each variable name to the layers that set it. */
type Setters = ReadonlyMap<string, readonly Layer[]>;

/** Returns the hosts in file order, and their kinds in order of first appearance. */
export function pageHosts(
  { hosts, inventory }: ResolvedInventory,
  ledger: Ledger,
  numbers: NameIndexes,
): { readonly kinds: readonly PageKind[]; readonly hosts: readonly PageHost[] } {
  const explained = explainer(ledger);
  const kinds = new Map<string, { readonly index: number; readonly setters: Setters }>();
  const pageKinds: PageKind[] = [];
  const keyOf = kindKeys();
  const pages = hosts.map((host): PageHost => {
    const layers = layersOf(host, inventory).filter(({ kind }) => kind !== 'tool');
    const key = keyOf(host, layers);
    let kind = kinds.get(key);
    if (kind === undefined) {
      const setters = settersIn(layers.filter(isShared));
      const names = [...setters.keys()].sort(byCodePoint);
      const table = ledger.table(names.flatMap((name) => explained(name, setters.get(name) ?? [])));
      kinds.set(
        key,
        (kind = { index: pageKinds.push(pageKind(host, table, ledger, numbers)) - 1, setters }),
      );
    }
    const ownSetters = settersIn(layers.filter((layer) => !isShared(layer)));
    const variables = [...ownSetters].flatMap(([name, ownLayers]) =>
      explained(
        name,
        host.files === undefined
          ? [...(kind.setters.get(name) ?? []), ...ownLayers]
          : layers.filter(({ vars }) => findEntry(vars, name) !== undefined),
      ),
    );
    const locationIndex = ledger.location(host.host.definition.record ?? host.host.definition.name);
    return variables.length === 0
      ? [host.host.name, kind.index, locationIndex]
      : [host.host.name, kind.index, locationIndex, variables];
  });
  return { kinds: pageKinds, hosts: pages };
}

/** Whether a layer is shared by all hosts of a kind. */
function isShared({ kind }: Layer): boolean {
  return kind === 'inventory' || kind === 'tag' || kind === 'group' || kind === 'group_vars';
}

/**
 * Returns a function that gives equal keys to hosts that list the same tags and have the same
 * `group_vars`. It relies on such hosts sharing one `tags` array.
 */
function kindKeys(): (host: ResolvedHost, layers: readonly Layer[]) => string {
  const sets = new Map<unknown, number>();
  const number = (object: object): number => memo(sets, object, () => sets.size);
  return ({ tags, host }, layers) => {
    const key = `${number(tags)} ${[...host.definition.tags.names].sort(byCodePoint).join(' ')}`;
    if (!layers.some(({ kind }) => kind === 'group_vars')) return key;
    return `${key}\n${layers
      .filter(isShared)
      .map(({ vars }) => number(vars))
      .join()}`;
  };
}

function settersIn(layers: readonly Layer[]): Setters {
  const setters = new Map<string, Layer[]>();
  for (const layer of layers) {
    for (const { key } of layer.vars.entries) {
      memo(setters, key, () => []).push(layer);
    }
  }
  return setters;
}

/**
 * Returns a memoized function that explains a variable. Its result is a list with the variable's
 * index, or an empty list if the variable has no leaves.
 */
function explainer(ledger: Ledger): (name: string, layers: readonly Layer[]) => readonly number[] {
  const cache = new Map<string, readonly number[]>();
  const ids = new Map<MapNode, number>();
  const idOf = ({ vars }: Layer): number => memo(ids, vars, () => ids.size);
  const explain = (name: string, layers: readonly Layer[]): readonly number[] => {
    const shown = layers.map((layer) => ({ ...layer, vars: hidePlainSecrets(layer.vars) }));
    const leaves = explainLeaves(shown, [name]).map((leaf) => ledger.leaf(leaf));
    return leaves.length === 0 ? [] : [ledger.variable(name, leaves)];
  };
  const singleLayerCache = new Map<MapNode, Map<string, readonly number[]>>();
  const explainSingleLayer = (name: string, layer: Layer): readonly number[] => {
    const layerCache = memo(
      singleLayerCache,
      layer.vars,
      () => new Map<string, readonly number[]>(),
    );
    return memo(layerCache, name, () => explain(name, [layer]));
  };
  return (name, layers) => {
    const [first] = layers;
    if (first !== undefined && layers.length === 1) return explainSingleLayer(name, first);
    let key = name;
    for (const layer of layers) key += ` ${idOf(layer)}`;
    return memo(cache, key, () => explain(name, layers));
  };
}

function pageKind(
  { host, tags, services }: ResolvedHost,
  table: number,
  ledger: Ledger,
  numbers: NameIndexes,
): PageKind {
  const numberOf = (name: string): number[] =>
    [numbers.tags.get(name) ?? -1].filter((index) => index >= 0);
  return {
    tags: tags.flatMap((tag) => numberOf(tag.name)),
    listed: host.definition.tags.names.flatMap(numberOf),
    services: services.map(({ service, tagService, tag }) => [
      numbers.services.get(service.name) ?? -1,
      tagService.state === 'present' ? 0 : 1,
      numbers.tags.get(tag.name) ?? -1,
      ledger.location(tagService),
    ]),
    table,
  };
}

/**
 * Assigns indexes to tags and services, sorted by order and then by name, as the page lists them.
 */
export function numbersOf({ tags, services }: Inventory): NameIndexes {
  const ranked = (
    items: Iterable<{ readonly name: string; readonly order: number | undefined }>,
  ): ReadonlyMap<string, number> =>
    new Map(
      [...items]
        .sort((a, b) => (a.order ?? 0) - (b.order ?? 0) || byCodePoint(a.name, b.name))
        .map(({ name }, index) => [name, index]),
    );
  return { tags: ranked(tags.values()), services: ranked(services.values()) };
}
