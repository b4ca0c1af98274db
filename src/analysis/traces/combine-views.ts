/**
 * Combines the *views* of several plays, each of which is the inventory with the variables that its hosts have in that
 * play, into one inventory. A host gets each variable on which all its views that have it agree. The other variables are
 * *disputed*, and are left out.
 */

import { memo } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { receivedValues } from '../../inventory/resolve/received-values.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { layersOf } from '../../ansible/layers/host-layers.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import type { Variable } from '../../inventory/resolve/variables.js';
import { agree, isDisagreement } from '../answer-model/agree.js';
import { filterLayer } from '../plays/written-layers.js';

/** `resolved` has all hosts. `disputed` has the variables that any of them lacks in the result. */
export function combineViews(
  resolved: ResolvedInventory,
  views: readonly ResolvedInventory[],
): { readonly value: ResolvedInventory; readonly disputed: ReadonlySet<string> } {
  const names = [...new Set(views.flatMap((view) => view.names))].sort(byCodePoint);
  const ranks = new Map(names.map((name, rank) => [name, rank]));
  const byHost = new Map<string, (readonly [ResolvedHost, ResolvedInventory])[]>();
  for (const view of views)
    for (const host of view.hosts) memo(byHost, host.host.name, () => []).push([host, view]);
  const allDisputed = new Set<string>();
  const hosts = resolved.hosts.map((listed): ResolvedHost => {
    const seen = byHost.get(listed.host.name) ?? [];
    const { owners, disputed } = compareViews(seen.map(([host]) => host));
    for (const name of disputed) allDisputed.add(name);
    // Each variable comes from the first view that has it. With a single view, `owners` is empty, so that view has all.
    const isOwner = (index: number, name: string): boolean =>
      !disputed.has(name) && (owners.get(name) ?? 0) === index;
    const first = seen[0]?.[0] ?? listed;
    // The rank of a variable is the index of its name in `names`, which differs between the views. The id -1 means none.
    const variables = (): readonly Variable[] =>
      seen
        .flatMap(([host, view], index) =>
          host
            .variables()
            .filter(({ name }) => isOwner(index, name))
            .map((variable) => ({
              ...variable,
              rank: ranks.get(view.names[variable.rank] ?? '') ?? -1,
              id: -1,
            })),
        )
        .sort((a, b) => a.rank - b.rank);
    const listLayers = (): readonly Layer[] =>
      seen.flatMap(([host, view], index) =>
        layersOf(host, view.inventory)
          .map((layer) => filterLayer(layer, (name) => isOwner(index, name)))
          .filter(({ vars }) => index === 0 || vars.entries.length > 0),
      );
    const allFiles = seen.flatMap(([{ files }]) => files ?? []);
    // `isAlone` says that the host shares its lists with no other.
    const combined = { ...first, isAlone: true, variables };
    if (seen.length === 1 || allFiles[0] === undefined) return combined;
    const fileNames = new Map(allFiles.flatMap((files) => [...files.names]));
    return { ...combined, files: { ...allFiles[0], names: fileNames, listLayers } };
  });
  return {
    value: { ...resolved, hosts, names, listed: resolved.listed ?? resolved },
    disputed: allDisputed,
  };
}

/** `owners` has the index of the first view with each variable, unless there is only one view. */
function compareViews(hosts: readonly ResolvedHost[]): {
  readonly owners: ReadonlyMap<string, number>;
  readonly disputed: ReadonlySet<string>;
} {
  const values = (hosts.length > 1 ? hosts.map(receivedValues) : []).flatMap((received, index) =>
    Array.from(received, ([name, written]) => ({ name, written, index })),
  );
  const owners = new Map<string, number>();
  const disputed = new Set<string>();
  for (const [name, alike] of groupedBy(values, (value) => value.name)) {
    owners.set(name, alike[0].index);
    if (isDisagreement(agree(alike))) disputed.add(name);
  }
  return { owners, disputed };
}
