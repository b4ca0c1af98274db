/**
 * Groups variable changes for display. Changes with the same hosts and the same cause are shown
 * together. If many hosts have the same changes with different values, one of them is shown as an
 * example.
 */
import { sideKeys } from '../model/both.js';
import type { Aspect } from '../model/model.js';
import type { HostGroup } from '../model/review.js';
import { causeKey } from '../inventory/variables.js';
import { memo } from '../../base/data/memo.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { hostSets } from '../model/host-sets.js';
import type { DisplayedChange as Change, DisplayValue } from './display.js';

type Group = HostGroup<Change>;

/** If at least this many groups differ only in their values, just one of them is shown. */
const minGroupsToFold = 4;

export function groupByHosts(changes: readonly Change[]): readonly Group[] {
  const setOf = hostSets();
  const groups = groupedBy(
    changes,
    (change) => `${setOf(change.hosts ?? [])} ${causeKey(change.cause)}`,
  );
  const hostGroups = [...groups.values()].map((groupedChanges): Group => ({
    hosts: groupedChanges[0].hosts ?? [],
    cause: groupedChanges[0].cause,
    changes: groupedChanges,
    differ: 'nothing',
  }));
  return fold(fold(hostGroups, 2, 'places', valuesOf), minGroupsToFold, 'values', () => '');
}

/**
 * A new line adds a value in most plays, and changes it where a role has a default. That is one edit, so the
 * hosts for which it is a change lose the addition. The same goes for a removal.
 */
export function withoutEchoes(changes: readonly Change[]): readonly Change[] {
  const placeOf = (
    { name }: Change,
    aspect: Aspect<DisplayValue> | undefined,
  ): string | undefined =>
    aspect?.span && `${name} ${aspect.span.source.name}:${aspect.span.start}`;
  const changed = new Map<string | undefined, Set<string>>();
  for (const change of changes.filter(({ action }) => action === 'changed'))
    for (const key of sideKeys)
      for (const host of change.hosts ?? [])
        memo(changed, `${key} ${placeOf(change, change[key]) ?? ''}`, () => new Set()).add(host);
  return changes.flatMap((change) => {
    if ((change.action !== 'added' && change.action !== 'removed') || change.derived?.length)
      return change;
    const key = change.action === 'added' ? 'new' : 'old';
    const others = changed.get(`${key} ${placeOf(change, change[key]) ?? '-'}`);
    if (!others) return change;
    const hosts = (change.hosts ?? []).filter((host) => !others.has(host));
    return hosts.length === 0 ? [] : { ...change, hosts };
  });
}

function valuesOf({ old, new: current }: Change): string {
  return `${old?.value?.words ?? ''} → ${current?.value?.words ?? ''}`;
}

/** Merges groups with the same changes into one, if there are at least `minGroups` of them. */
function fold(
  groups: readonly Group[],
  minGroups: number,
  differ: Group['differ'],
  valueOf: (change: Change) => string,
): readonly Group[] {
  const groupsByChanges = groupedBy(groups, ({ cause, changes }) =>
    [
      causeKey(cause),
      ...changes.map((change) => `${change.action} ${change.name} ${valueOf(change)}`),
    ].join('\n'),
  );
  return [...groupsByChanges.values()].flatMap((similar) =>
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
