/**
 * Groups the changes of variables for display. Changes are shown together if they have the same hosts and the same
 * *cause*, which is where the value comes from, such as one group. If many hosts have the same changes with different
 * values, as when each gets a new `ip` in its `host_vars`, one host is shown as an example.
 */
import { sideKeys } from '../model/both.js';
import type { SideKey } from '../model/model.js';
import type { HostGroup } from '../model/review.js';
import { causeKey } from '../inventory/variables.js';
import { memo } from '../../base/data/memo.js';
import { hostSets } from '../model/host-sets.js';
import type { DisplayedChange as Change } from './display.js';
import { splitBy } from '../model/lists.js';

type Group = HostGroup<Change>;

/** If at least this many groups differ only in their values, just one of them is shown. */
const minGroupsForExample = 4;

export function groupByHosts(changes: readonly Change[]): readonly Group[] {
  const identifyHosts = hostSets();
  const groups = splitBy(
    changes,
    (change) => `${identifyHosts(change.hosts ?? [])} ${causeKey(change.cause)}`,
  );
  const hostGroups = groups.map((groupedChanges): Group => ({
    hosts: groupedChanges[0].hosts ?? [],
    cause: groupedChanges[0].cause,
    changes: groupedChanges,
    differ: 'nothing',
  }));
  // Groups whose changes are equal, and only written in different places, are always merged. Groups with different
  // values are merged only if there are many.
  const mergedByValues = mergeSimilar(hostGroups, 2, 'places', valuesOf);
  return mergeSimilar(mergedByValues, minGroupsForExample, 'values', () => '');
}

/**
 * Keeps one edit from being shown twice. A new line in `group_vars` is an added variable in most plays, but a changed
 * one in a play whose role has a default for it. The hosts for which it is shown as changed are taken out of the
 * addition. The same goes for a removal.
 */
export function withoutEchoes(changes: readonly Change[]): readonly Change[] {
  const placeOf = (change: Change, key: SideKey): string | undefined => {
    const span = change[key]?.span;
    return span && `${key} ${change.name} ${span.source.name}:${span.start}`;
  };
  // For each place that defines a variable, the hosts for which that definition is a changed value.
  const changedHosts = new Map<string | undefined, Set<string>>();
  for (const change of changes.filter(({ action }) => action === 'changed'))
    for (const key of sideKeys)
      for (const host of change.hosts ?? [])
        memo(changedHosts, placeOf(change, key), () => new Set()).add(host);
  return changes.flatMap((change) => {
    // A change stays whole if it lists `derived` values, which are those of the variables that read it.
    if ((change.action !== 'added' && change.action !== 'removed') || change.derived?.length)
      return change;
    const place = placeOf(change, change.action === 'added' ? 'new' : 'old');
    const shownAsChanged = place && changedHosts.get(place);
    if (!shownAsChanged) return change;
    const hosts = (change.hosts ?? []).filter((host) => !shownAsChanged.has(host));
    return hosts.length === 0 ? [] : { ...change, hosts };
  });
}

function valuesOf({ old, new: current }: Change): string {
  return `${old?.value?.words ?? ''} → ${current?.value?.words ?? ''}`;
}

/**
 * Merges the groups whose changes have the same names and the same `valueOf`, if there are at least `minGroups` of
 * them. The first serves as the example, and `differ` says how the others differ from it.
 */
function mergeSimilar(
  groups: readonly Group[],
  minGroups: number,
  differ: Group['differ'],
  valueOf: (change: Change) => string,
): readonly Group[] {
  const groupsByChanges = splitBy(groups, ({ cause, changes }) =>
    [
      causeKey(cause),
      ...changes.map((change) => `${change.action} ${change.name} ${valueOf(change)}`),
    ].join('\n'),
  );
  return groupsByChanges.flatMap((similar) =>
    similar.length < minGroups
      ? similar
      : [
          {
            ...similar[0],
            hosts: similar.flatMap(({ hosts }) => hosts),
            changes: similar[0].changes.map((change, index) => ({
              ...change,
              derived: similar.flatMap(({ changes }) => changes[index]?.derived ?? []),
            })),
            differ,
          },
        ],
  );
}
