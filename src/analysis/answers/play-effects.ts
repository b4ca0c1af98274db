/**
 * Says which variables of one host the plays replace or add before any task has run, so that `explain HOST` can mention
 * them beside the values of the inventory.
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
  /** Those that only the `group_vars` and `host_vars` beside a playbook set. */
  readonly added: readonly string[];
}

/** `shown` has one host, with its variables files. */
export function findPlayEffects(subject: Subject): Promise<PlayEffects> {
  return withPlays(subject, (plays) => compareOpenings(plays, subject.shown));
}

function compareOpenings(plays: Plays, shown: ResolvedInventory): PlayEffects {
  const [host] = shown.hosts;
  const applying = plays
    .listPlanned()
    .filter((planned) => host && appliesTo(planned, host.host.name) !== 'no');
  if (host === undefined || applying.length === 0) return { replaced: [], added: [] };
  const valuesOf = ({ hosts, inventory }: ResolvedInventory): ReadonlyMap<string, Node> =>
    valuesByAnsibleName(hosts[0] ?? host, inventory.ansible);
  const values = valuesOf(shown);
  const replaced = new Set<string>();
  const added = new Set<string>();
  const inFolders = new Map<string, ReadonlyMap<string, Node>>();
  // Each play is seen at its start: `inFolder` has the values with its `group_vars` and `host_vars`, and `inPlay` its
  // own.
  for (const scope of applying.map(openingOf)) {
    const { groups } = findMembership(scope, host.host.name).joined;
    const key = [scope.play.folder.path, ...groups].join('\n');
    const inFolder = memo(inFolders, key, () =>
      valuesOf(plays.view(scope, [host], { playLayers: () => undefined }).value),
    );
    const inPlay = new Map(
      listWrittenLayers(scope, host.host.name).above.flatMap(({ vars }) =>
        vars.entries.map((entry) => [entry.key, entry.value] as const),
      ),
    );
    for (const name of inFolder.keys()) if (!values.has(name)) added.add(name);
    for (const [name, value] of values)
      if (!identical(value, inPlay.get(name) ?? inFolder.get(name) ?? value)) replaced.add(name);
  }
  return { replaced: [...replaced].sort(byCodePoint), added: [...added].sort(byCodePoint) };
}
