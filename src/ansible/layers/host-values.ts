/**
 * Gives resolved hosts the values that a play sees: `variables()` and `composed` hold the winners
 * among the inventory and the files, and `files` says where they come from. The result is for
 * showing values. It must not be printed for Ansible, which reads the files itself.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import type { Inventory } from '../../inventory/model/inventory.js';
import { variableName } from '../../inventory/model/safe-name.js';
import { listFiles, type HostFiles, type ValueSource } from '../../inventory/resolve/host-files.js';
import { mergeAsAnsible } from '../../inventory/resolve/overlay.js';
import { ownValues } from '../../inventory/resolve/received-values.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import type { Variable } from '../../inventory/resolve/variables.js';
import { findEntry, type Node } from '../../formats/yaml/node.js';

/** `findFiles` returns undefined for a host without files, and one object for hosts with the same. */
export function addFiles(
  resolved: ResolvedInventory,
  findFiles: (host: string) => HostFiles | undefined,
): ResolvedInventory {
  const filesByHost = resolved.hosts.map(({ host }) => findFiles(host.name));
  const allNames = new Set(resolved.names);
  for (const files of new Set(filesByHost))
    for (const name of files?.names.values() ?? []) allNames.add(name);
  const names = [...allNames].sort(byCodePoint);
  const combine = variableCombiner(resolved, names);
  const hosts = resolved.hosts.map((listed, index): ResolvedHost => {
    const files = filesByHost[index];
    const variables = (): readonly Variable[] => combine(listed.variables(), files);
    if (files === undefined) return { ...listed, variables };
    const composed = overrideOwnValues(listed, files, resolved.inventory);
    return { ...listed, variables, composed, files: { ...files, listed } };
  });
  return { ...resolved, hosts, names, listed: resolved };
}

/** The inventory generates these for every host. */
const generated = /^inventory_(?:tags|services)$/;

/** The value that wins among all sources. `listed` is that of the inventory. */
function findWinner(
  { sources, mergesMaps, carried, names }: HostFiles,
  name: string,
  listed: Node | undefined,
): Node | undefined {
  const stage: ValueSource = carried.has(names.get(name) ?? name) ? 'groups' : 'host';
  let winner: Node | undefined;
  for (const source of sources) {
    if (source === stage && generated.test(name)) winner = undefined;
    const inFile = typeof source === 'string' ? undefined : findEntry(source.vars, name)?.value;
    const value = source === stage ? listed : inFile;
    if (value === undefined) continue;
    winner = mergesMaps ? mergeAsAnsible(winner, value) : value;
  }
  return winner;
}

/** Returns a function that adds the values of files to merged variables. Shared lists stay shared. */
function variableCombiner(
  resolved: ResolvedInventory,
  names: readonly string[],
): (variables: readonly Variable[], files: HostFiles | undefined) => readonly Variable[] {
  const ranks = new Map(names.map((name, rank) => [name, rank]));
  const rerank = oncePerObject((variable: Variable): Variable => ({
    ...variable,
    rank: ranks.get(resolved.names[variable.rank] ?? '') ?? -1,
  }));
  const compute = (variables: readonly Variable[], files?: HostFiles): readonly Variable[] => {
    const byName = new Map(variables.map((variable) => [variable.name, rerank(variable)]));
    for (const [name, ansibleName] of files?.names ?? []) {
      const listed = byName.get(name)?.value;
      const value = files && findWinner(files, name, listed);
      if (value === undefined || value === listed) continue;
      byName.set(name, { name, value, rank: ranks.get(ansibleName) ?? -1, scope: 'set', id: -1 });
    }
    return [...byName.values()].sort((a, b) => a.rank - b.rank);
  };
  const lists = new WeakMap<object, Map<HostFiles | undefined, readonly Variable[]>>();
  return (variables, files) => {
    // A list for one host is not kept, so that memory does not grow with hosts times variables.
    if (listFiles(files).some(({ kind }) => kind === 'host_vars')) return compute(variables, files);
    const byFiles = memo(lists, variables, () => new Map<HostFiles, readonly Variable[]>());
    return memo(byFiles, files, () => compute(variables, files));
  };
}

/** Composed variables override the transport, so they hold the winner wherever a file competes with either. */
function overrideOwnValues(
  host: ResolvedHost,
  files: HostFiles,
  { ansible }: Inventory,
): ResolvedHost['composed'] {
  const contested = [...ownValues(host)].filter(([name]) =>
    files.names.has(variableName(name, ansible)),
  );
  if (contested.length === 0) return host.composed;
  const values = new Map(host.composed.map(({ name, value }) => [name, value]));
  for (const [name, value] of contested) values.set(name, findWinner(files, name, value) ?? value);
  return [...values]
    .map(([name, value]) => ({ name, value }))
    .sort((a, b) => byCodePoint(a.name, b.name));
}
