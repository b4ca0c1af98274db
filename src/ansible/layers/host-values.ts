/**
 * Gives resolved hosts the values that a play sees: `variables()` and `composed` hold the result of
 * their layers, and `files` says where it comes from. The result is for showing values. It must not
 * be printed for Ansible, which reads the files itself.
 */
import { once, oncePerObject, memo } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { findEntry, type Entry, type Node } from '../../formats/yaml/node.js';
import { type HostFiles, type ValueSource, listFiles } from '../../inventory/resolve/host-files.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { ownValues } from '../../inventory/resolve/received-values.js';
import type { ResolvedInventory, ResolvedHost } from '../../inventory/resolve/resolved-host.js';
import type { Variable } from '../../inventory/resolve/variables.js';
import { foldBelow } from './fold.js';
import type { OpenInventory } from './open-inventory.js';
import { reduceLayers } from './reduce-layers.js';

/** `findFiles` returns undefined for a host without other layers, and one object for hosts with the same. */
export function addValues(
  inventory: OpenInventory,
  resolved: ResolvedInventory,
  findFiles: (host: string) => HostFiles | undefined,
): ResolvedInventory {
  const filesByHost = resolved.hosts.map(({ host }) => findFiles(host.name));
  // Most views are asked about single variables, and never need the order of all names.
  const listNames = once(() => {
    const allNames = new Set(resolved.names);
    for (const names of new Set(filesByHost.map((files) => files?.names)))
      for (const name of names?.values() ?? []) allNames.add(name);
    return [...allNames].sort(byCodePoint);
  });
  const ranks = once(() => new Map(listNames().map((name, rank) => [name, rank])));
  const rerank = oncePerObject((variable: Variable): Variable => ({
    ...variable,
    rank: ranks().get(resolved.names[variable.rank] ?? '') ?? -1,
  }));
  const combine = (own: readonly Variable[], files?: ShownFiles): readonly Variable[] => {
    const byName = new Map(own.map((variable) => [variable.name, rerank(variable)]));
    for (const [name, value] of files ? foldContested(files) : []) {
      const rank = ranks().get(files?.names.get(name) ?? name) ?? -1;
      byName.set(name, { name, value, rank, scope: 'set', id: -1 });
    }
    return [...byName.values()].sort((a, b) => a.rank - b.rank);
  };
  const lists = new WeakMap<object, Map<HostFiles | undefined, readonly Variable[]>>();
  const hosts = resolved.hosts.map((listed, index): ResolvedHost => {
    const shared = filesByHost[index];
    const files = shared && showFiles(inventory, listed, shared);
    const composed = files ? overrideOwnValues(files) : listed.composed;
    // A list for one host is not kept, so that memory does not grow with hosts times variables.
    const sharesNothing =
      listed.isAlone ||
      composed !== listed.composed ||
      listFiles(files).some(({ kind }) => kind === 'host_vars');
    const variables = (): readonly Variable[] => {
      const own = listed.variables();
      if (sharesNothing) return combine(own, files);
      const byFiles = memo(lists, own, () => new Map<HostFiles, readonly Variable[]>());
      return memo(byFiles, shared, () => combine(own, files));
    };
    // A typed inventory may spell a name in several ways.
    if (files !== undefined && inventory.format !== 'typed' && inventory.merged === undefined)
      Object.assign(variables, { find: variableFinder(files) });
    return { ...listed, isAlone: sharesNothing, variables, composed, ...(files && { files }) };
  });
  return {
    ...resolved,
    hosts,
    get names() {
      return listNames();
    },
    listed: resolved,
  };
}

type ShownFiles = NonNullable<ResolvedHost['files']>;

function showFiles(inventory: OpenInventory, listed: ResolvedHost, files: HostFiles): ShownFiles {
  const listLayers = (): readonly Layer[] => {
    const stages = inventory.listHostLayers(listed, files);
    const expand = (source: ValueSource): readonly Layer[] =>
      typeof source === 'string' ? (stages[source] ?? []) : [source];
    return inventory.merged && files.mergesMaps
      ? splitByOwner(files.sources).flatMap((run) =>
          reduceLayers(run.flatMap(expand), (name) => files.names.has(name)),
        )
      : files.sources.flatMap(expand);
  };
  return { ...files, listed, listLayers };
}

/**
 * Ansible combines what all sources set on a host before it merges the result into lower values, and
 * likewise what they set on its groups. Each of these is one run, and every other source is its own.
 */
function splitByOwner(sources: readonly ValueSource[]): readonly (readonly ValueSource[])[] {
  const findOwner = (source: ValueSource | undefined): unknown => {
    if (typeof source !== 'object') return source;
    if (source.kind === 'group' && source.name !== 'all') return 'groups';
    return source.kind === 'host' ? 'host' : source;
  };
  const runs: ValueSource[][] = [];
  for (const [index, source] of sources.entries()) {
    if (findOwner(source) !== findOwner(sources[index - 1])) runs.push([]);
    runs.at(-1)?.push(source);
  }
  return runs;
}

/** The values that are not simply those of a typed inventory, because Ansible combines a layer into them. */
function foldContested(files: ShownFiles): ReadonlyMap<string, Node> {
  const layers = files.listLayers();
  const values = new Map<string, Node>();
  const seen = new Set<string>();
  for (const layer of layers.toReversed())
    for (const entry of layer.vars.entries) {
      const { key } = entry;
      if ((layer.combines === undefined && !files.names.has(key)) || seen.has(key)) continue;
      seen.add(key);
      const value = foldTop(files, layers, layer, entry);
      if (value !== undefined) values.set(key, value);
    }
  return values;
}

function foldTop(
  { mergesMaps }: ShownFiles,
  layers: readonly Layer[],
  top: Layer,
  entry: Entry,
): Node | undefined {
  const isOwn = top.combines === undefined && !(mergesMaps && entry.value.kind === 'map');
  return isOwn ? undefined : foldBelow(layers, top, entry);
}

function variableFinder(files: ShownFiles): (name: string) => Node | undefined {
  const [listLayers, values] = [
    once(() => files.listLayers()),
    new Map<string, Node | undefined>(),
  ];
  const find = (name: string): Node | undefined => {
    const top = listLayers().findLast(({ vars }) => findEntry(vars, name));
    const entry = top && findEntry(top.vars, name);
    return (
      (top && entry && foldTop(files, listLayers(), top, entry)) ??
      files.listed.variables().find((variable) => variable.name === name)?.value
    );
  };
  return (name) => (files.names.has(name) ? memo(values, name, find) : undefined);
}

/** Composed variables override the transport, so they hold the winner wherever a file competes with either. */
function overrideOwnValues(files: ShownFiles): ResolvedHost['composed'] {
  const { listed, names } = files;
  const contested = [...ownValues(listed)].filter(([name]) => names.has(name));
  if (contested.length === 0) return listed.composed;
  const winners = foldContested(files);
  const values = new Map(listed.composed.map(({ name, value }) => [name, value]));
  for (const [name, value] of contested) values.set(name, winners.get(name) ?? value);
  return [...values]
    .map(([name, value]) => ({ name, value }))
    .sort((a, b) => byCodePoint(a.name, b.name));
}
