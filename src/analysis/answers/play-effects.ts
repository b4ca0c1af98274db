/**
 * Says which variables of one host the plays replace or add before any task has run, so that `explain HOST` can mention
 * them beside the values of the inventory. If the inventory has `port: 80`, a play with `vars: {port: 81}` replaces
 * `port`.
 *
 * Loads late: only `explain HOST` needs it.
 */
import { memo } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import type { Node } from '../../formats/yaml/node.js';
import { valuesByAnsibleName } from '../../inventory/resolve/received-values.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { identical } from '../../inventory/resolve/unify.js';
import { type Plays, appliesTo } from '../traces/open-plays.js';
import { openingOf } from '../traces/steps.js';
import { findMembership, listWrittenLayers } from '../traces/values.js';
import type { Subject } from './ask-variable.js';
import { withPlays } from '../traces/named-plays.js';

export interface PlayEffects {
  /** The variables of the inventory for which a play has another value. */
  readonly replaced: readonly string[];
  /** The variables that the inventory lacks, and that the `group_vars` or `host_vars` beside a playbook set. */
  readonly added: readonly string[];
}

/** `subject.shown` must have one host, with the values of its `group_vars` and `host_vars`. */
export function findPlayEffects(subject: Subject): Promise<PlayEffects> {
  return withPlays(subject, (plays) => compareWithPlayStarts(plays, subject.shown));
}

function compareWithPlayStarts(plays: Plays, shown: ResolvedInventory): PlayEffects {
  const [host] = shown.hosts;
  const playsOfHost = plays
    .listPlanned()
    .filter((planned) => host && appliesTo(planned, host.host.name) !== 'no');
  if (host === undefined || playsOfHost.length === 0) return { replaced: [], added: [] };
  const valuesOf = ({ hosts, inventory }: ResolvedInventory): ReadonlyMap<string, Node> =>
    valuesByAnsibleName(hosts[0] ?? host, inventory.ansible);
  const inventoryValues = valuesOf(shown);
  const replaced = new Set<string>();
  const added = new Set<string>();
  const valuesByFolderAndGroups = new Map<string, ReadonlyMap<string, Node>>();
  for (const playStart of playsOfHost.map(openingOf)) {
    // The values of the host with the `group_vars` and `host_vars` beside the playbook, but without the play's
    // variables. They depend only on that folder, and on the groups that earlier plays have put the host into.
    const { groups } = findMembership(playStart, host.host.name).joined;
    const key = [playStart.play.folder.path, ...groups].join('\n');
    const folderValues = memo(valuesByFolderAndGroups, key, () =>
      valuesOf(plays.view(playStart, [host], { playLayers: () => undefined }).value),
    );
    // The variables of the play and its roles that rank above the inventory.
    const playValues = new Map(
      listWrittenLayers(playStart, host.host.name).above.flatMap(({ vars }) =>
        vars.entries.map((entry) => [entry.key, entry.value] as const),
      ),
    );
    for (const name of folderValues.keys()) if (!inventoryValues.has(name)) added.add(name);
    for (const [name, value] of inventoryValues)
      if (!identical(value, playValues.get(name) ?? folderValues.get(name) ?? value))
        replaced.add(name);
  }
  return { replaced: [...replaced].sort(byCodePoint), added: [...added].sort(byCodePoint) };
}
