/**
 * Builds the page data for hosts and their variables. Hosts that list the same tags form one "kind"
 * and share a table of explained variables. Variables from other sources (the host's own `vars`,
 * its transport, expressions) are explained for each host.
 */
import type { Inventory, Service, Tag } from '../../inventory/model/inventory.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { findEntry, type MapNode, type Node } from '../../formats/yaml/node.js';
import { memo, once } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { explainLeaves, type Leaf } from '../../ansible/layers/fold.js';
import { layersOf, type Layer } from '../../ansible/layers/host-layers.js';
import type { Ledger } from './page-ledger.js';
import { findReason, isDisabled, locateDisabling } from '../../inventory/model/disabled-hosts.js';
import type { PageData, PageHost, PageKind } from '@inventory-script/report-page/shape';
import { hidePlainSecrets } from '../../base/secrecy/hide-plain-secrets.js';
import { inPageOrder } from './page-definitions.js';
import { hasPublicTemplate } from '../../analysis/templates/convert-value.js';
import { createNumbering } from '../../analysis/playbooks/numbering.js';

/** The indexes that the page uses for names. */
interface NameIndexes {
  readonly tags: ReadonlyMap<string, number>;
  readonly services: ReadonlyMap<string, number>;
}

/** The result of the templates in a value of a host. Undefined if it is not known. */
export type FindResult = (
  host: ResolvedHost,
  value: Node,
  keys: readonly string[],
) => Node | undefined;

/** So many values are evaluated, which keeps the page small. The rest are shown as they are written. */
const maxResults = 100_000;

/** Maps each variable name to the layers that set it. */
type Setters = ReadonlyMap<string, readonly Layer[]>;

/** What the hosts with the same tags share. */
interface Kind {
  readonly index: number;
  readonly setters: Setters;
  /** The variables with templates, which may give a host another result than the first host of the kind, whose index is `first`. */
  readonly templated: readonly { name: string; explain: Explained; first: number | undefined }[];
}

/** A variable as one list of layers sets it. */
interface Explained {
  readonly hasTemplates: boolean;
  /** Adds the variable to the ledger, with the results for a host, and returns its index. Undefined if it has no leaves. */
  readonly of: (host: ResolvedHost) => number | undefined;
}

/** Returns the hosts in file order, and their kinds in order of first appearance. */
export function pageHosts(
  { hosts, inventory }: ResolvedInventory,
  ledger: Ledger,
  findResult: FindResult = () => undefined,
): { readonly kinds: readonly PageKind[]; readonly hosts: readonly PageHost[] } {
  const numbers = { tags: indexNames(inventory.tags), services: indexNames(inventory.services) };
  const explained = explainer(ledger, findResult);
  const kinds = new Map<string, Kind>();
  const pageKinds: PageKind[] = [];
  const keyOf = kindKeys();
  const openKind = (host: ResolvedHost, layers: readonly Layer[]): Kind => {
    const setters = settersIn(layers.filter(isShared));
    const all = [...setters]
      .sort(([a], [b]) => byCodePoint(a, b))
      .map(([name, ofName]) => {
        const explain = explained(name, ofName);
        return { name, explain, first: explain.of(host) };
      });
    const table = ledger.table(all.flatMap(({ first }) => first ?? []));
    const index = pageKinds.push(pageKind(host, table, ledger, numbers)) - 1;
    return { index, setters, templated: all.filter(({ explain }) => explain.hasTemplates) };
  };
  const pages = hosts.map((host): PageHost => {
    const layers = layersOf(host, inventory).filter(({ kind }) => kind !== 'tool');
    const kind = memo(kinds, keyOf(host, layers), () => openKind(host, layers));
    const ownSetters = settersIn(layers.filter((layer) => !isShared(layer)));
    const variables = [...ownSetters].flatMap(
      ([name, ownLayers]) =>
        explained(
          name,
          host.files === undefined
            ? [...(kind.setters.get(name) ?? []), ...ownLayers]
            : layers.filter(({ vars }) => findEntry(vars, name) !== undefined),
        ).of(host) ?? [],
    );
    for (const { name, explain, first } of kind.templated) {
      const ofHost = ownSetters.has(name) ? undefined : explain.of(host);
      if (ofHost !== undefined && ofHost !== first) variables.push(ofHost);
    }
    const locationIndex = ledger.location(host.host.definition.record ?? host.host.definition.name);
    return variables.length === 0
      ? [host.host.name, kind.index, locationIndex]
      : [host.host.name, kind.index, locationIndex, variables];
  });
  return { kinds: pageKinds, hosts: pages };
}

export function pageDisabledHosts(
  { withDisabled }: ResolvedInventory,
  ledger: Ledger,
): Pick<PageData, 'disabled'> {
  const hosts = (withDisabled?.hosts ?? []).map(({ host }) => host).filter(isDisabled);
  const disabled = hosts.map(
    (host) =>
      [host.name, findReason(host) ?? null, ledger.location(locateDisabling(host).span)] as const,
  );
  return disabled.length === 0 ? {} : { disabled };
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
  const number = createNumbering();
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

/** A layer with more variables than this counts as large. */
const maxIndexedAgain = 64;

function withoutSecrets(layer: Layer): Layer {
  return { ...layer, vars: hidePlainSecrets(layer.vars) };
}

/** Returns a memoized function that explains a variable. */
function explainer(
  ledger: Ledger,
  findResult: FindResult,
): (name: string, layers: readonly Layer[]) => Explained {
  const cache = new Map<string, Explained>();
  const ids = new Map<MapNode, number>();
  const idOf = ({ vars }: Layer): number => memo(ids, vars, () => ids.size);
  const shownLists = new Map<string, readonly Layer[]>();
  // `explainLeaves` indexes all variables of each list that it is given, so large layers must come in the same list.
  const show = (layers: readonly Layer[]): readonly Layer[] =>
    layers.some(({ vars }) => vars.entries.length > maxIndexedAgain)
      ? memo(shownLists, layers.map(idOf).join(), () => layers.map(withoutSecrets))
      : layers.map(withoutSecrets);
  let count = 0;
  const explain = (name: string, layers: readonly Layer[]): Explained => {
    const leaves = explainLeaves(show(layers), [name]);
    const templated = new Set(leaves.filter(({ value }) => hasPublicTemplate(value)));
    const add = (host?: ResolvedHost): number | undefined => {
      const evaluate = (leaf: Leaf): Node | undefined =>
        host && leaf.value && templated.has(leaf)
          ? findResult(host, leaf.value, leaf.keys)
          : undefined;
      const rows = leaves.map((leaf) => ledger.leaf(leaf, evaluate(leaf)));
      return rows.length === 0 ? undefined : ledger.variable(name, rows);
    };
    const written = once(add);
    const hasTemplates = templated.size > 0;
    return {
      hasTemplates,
      of: (host) =>
        hasTemplates && (count += templated.size) <= maxResults ? add(host) : written(),
    };
  };
  const singleLayerCache = new Map<MapNode, Map<string, Explained>>();
  return (name, layers) => {
    const [first, second] = layers;
    if (first === undefined || second !== undefined)
      return memo(cache, [name, ...layers.map(idOf)].join(' '), () => explain(name, layers));
    const layerCache = memo(singleLayerCache, first.vars, () => new Map<string, Explained>());
    return memo(layerCache, name, () => explain(name, layers));
  };
}

function pageKind(
  { host, tags, services }: ResolvedHost,
  table: number,
  ledger: Ledger,
  numbers: NameIndexes,
): PageKind {
  const indexTags = (names: readonly string[]): number[] =>
    names.flatMap((name) => numbers.tags.get(name) ?? []);
  return {
    tags: indexTags(tags.map(({ name }) => name)),
    listed: indexTags(host.definition.tags.names),
    services: services.map(({ service, tagService, tag }) => [
      numbers.services.get(service.name) ?? -1,
      tagService.state === 'present' ? 0 : 1,
      numbers.tags.get(tag.name) ?? -1,
      ledger.location(tagService),
    ]),
    table,
  };
}

function indexNames(items: Inventory['tags' | 'services']): ReadonlyMap<string, number> {
  return new Map(inPageOrder<Tag | Service>(items).map(({ name }, index) => [name, index]));
}
