/**
 * Combines the *views* of several plays into one inventory. A view is the inventory with the variables that its hosts
 * have in one play. A host gets a variable if all views that have it agree on its value:
 *
 *     first play:   {port: 80, user: app}
 *     second play:  {port: 81, tls: true}
 *     combined:     {user: app, tls: true}    # `port` is *disputed*, and is left out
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

/** `resolved` has all hosts. The result's `disputed` has the variables that are left out for at least one host. */
export function combineViews(
  resolved: ResolvedInventory,
  views: readonly ResolvedInventory[],
): { readonly value: ResolvedInventory; readonly disputed: ReadonlySet<string> } {
  const names = [...new Set(views.flatMap((view) => view.names))].sort(byCodePoint);
  const ranks = new Map(names.map((name, rank) => [name, rank]));
  const viewsByHost = new Map<string, (readonly [ResolvedHost, ResolvedInventory])[]>();
  for (const view of views)
    for (const host of view.hosts) memo(viewsByHost, host.host.name, () => []).push([host, view]);
  const allDisputed = new Set<string>();
  const hosts = resolved.hosts.map((listed): ResolvedHost => {
    const hostInViews = viewsByHost.get(listed.host.name) ?? [];
    const { firstViewByName, disputed } = compareViews(hostInViews.map(([host]) => host));
    for (const name of disputed) allDisputed.add(name);
    // Each variable comes from the first view that has it. With a single view the map is empty, so index 0 has all.
    const isTakenFrom = (index: number, name: string): boolean =>
      !disputed.has(name) && (firstViewByName.get(name) ?? 0) === index;
    const hostInFirstView = hostInViews[0]?.[0] ?? listed;
    // The `rank` of a variable is the index of its name in the `names` of its view, and has to become the index in the
    // combined `names`. An `id` marks a value that several hosts share, and -1 takes that mark away.
    const variables = (): readonly Variable[] =>
      hostInViews
        .flatMap(([host, view], index) =>
          host
            .variables()
            .filter(({ name }) => isTakenFrom(index, name))
            .map((variable) => ({
              ...variable,
              rank: ranks.get(view.names[variable.rank] ?? '') ?? -1,
              id: -1,
            })),
        )
        .sort((a, b) => a.rank - b.rank);
    // The maps of variables of all views, each reduced to the variables that are taken from its view.
    const listLayers = (): readonly Layer[] =>
      hostInViews.flatMap(([host, view], index) =>
        layersOf(host, view.inventory)
          .map((layer) => filterLayer(layer, (name) => isTakenFrom(index, name)))
          .filter(({ vars }) => index === 0 || vars.entries.length > 0),
      );
    const varsFiles = hostInViews.flatMap(([{ files }]) => files ?? []);
    // `isAlone` says that the host shares its lists with no other.
    const combined = { ...hostInFirstView, isAlone: true, variables };
    // A host's `files` say which variables files it gets, and list its layers. They need combining only if the host is
    // in several views, and has such files in one of them.
    if (hostInViews.length === 1 || varsFiles[0] === undefined) return combined;
    const fileNames = new Map(varsFiles.flatMap((files) => [...files.names]));
    return { ...combined, files: { ...varsFiles[0], names: fileNames, listLayers } };
  });
  return {
    value: { ...resolved, hosts, names, listed: resolved.listed ?? resolved },
    disputed: allDisputed,
  };
}

/**
 * Takes one host as each view has it. `firstViewByName` gives the index of the first view with each variable. It is
 * empty if there is only one view.
 */
function compareViews(hosts: readonly ResolvedHost[]): {
  readonly firstViewByName: ReadonlyMap<string, number>;
  readonly disputed: ReadonlySet<string>;
} {
  const values = (hosts.length > 1 ? hosts.map(receivedValues) : []).flatMap((received, index) =>
    Array.from(received, ([name, written]) => ({ name, written, index })),
  );
  const firstViewByName = new Map<string, number>();
  const disputed = new Set<string>();
  for (const [name, alike] of groupedBy(values, (value) => value.name)) {
    firstViewByName.set(name, alike[0].index);
    if (isDisagreement(agree(alike))) disputed.add(name);
  }
  return { firstViewByName, disputed };
}
