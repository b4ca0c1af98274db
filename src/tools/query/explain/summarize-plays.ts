/** For `explain HOST`: names the variables that plays replace, and counts those that their folders add. */
import { appliesTo, type Plays } from '../../../ansible/analysis/plays/open-plays.js';
import { openingOf } from '../../../ansible/analysis/plays/steps.js';
import { findMembership, listWrittenLayers } from '../../../ansible/analysis/plays/values.js';
import { memo } from '../../../base/data/memo.js';
import { byCodePoint } from '../../../base/data/order.js';
import { counted } from '../../../base/text/counted.js';
import { someNames } from '../../../base/text/some-names.js';
import { escapeControls } from '../../../base/text/terminal.js';
import type { Node } from '../../../formats/yaml/node.js';
import { valuesByAnsibleName } from '../../../inventory/resolve/received-values.js';
import type { ResolvedInventory } from '../../../inventory/resolve/resolved-host.js';
import { identical } from '../../../inventory/resolve/unify.js';

/** `shown` has one host, with the values that are listed. */
export function summarizePlays(
  plays: Plays,
  shown: ResolvedInventory,
): { text: string; data: object } {
  const [host] = shown.hosts;
  const own = plays
    .listPlanned()
    .filter((planned) => host && appliesTo(planned, host.host.name) !== 'no');
  if (host === undefined || own.length === 0) return { text: '', data: {} };
  const valuesOf = ({ hosts, inventory }: ResolvedInventory): ReadonlyMap<string, Node> =>
    valuesByAnsibleName(hosts[0] ?? host, inventory.ansible);
  const values = valuesOf(shown);
  const [replaced, added] = [new Set<string>(), new Set<string>()];
  const inFolders = new Map<string, ReadonlyMap<string, Node>>();
  for (const scope of own.map(openingOf)) {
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
  const [replacedNames, addedNames] = [
    [...replaced].sort(byCodePoint),
    [...added].sort(byCodePoint),
  ];
  const facts = [
    ...(replaced.size === 0 ? [] : [`see another value of ${someNames(replacedNames)}`]),
    ...(added.size === 0
      ? []
      : [`get ${counted(added.size, 'more variable')} from group_vars and host_vars`]),
  ];
  if (facts.length === 0) return { text: '', data: {} };
  return {
    text: `${escapeControls(`but plays ${facts.join(', and ')}`)}\n  explain one variable, or add --playbook FILE, to see their values\n`,
    data: { replaced_by_plays: replacedNames, added_by_playbook_folders: addedNames },
  };
}
