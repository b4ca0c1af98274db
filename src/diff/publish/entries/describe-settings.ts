/** Words the settings that a change gives a role whose tasks start to run, and the changed variables of its play. */
import type { Step } from '../../../analysis/questions/plays/steps.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { oncePerObject } from '../../../base/data/memo.js';
import { mapBoth } from '../../model/both.js';
import { line, type ChangeLine } from '../../model/change-line.js';
import { listExposedSides } from '../replaced-lines.js';
import type { Publicity } from '../publicity.js';
import { mayBePrivate, publishSettings } from '../publish-written.js';
import type { RoleSettings } from '../../model/task-changes.js';
import { toReader, withPrivateReads } from './private-reads.js';
import { inputsOfArguments } from '../../tasks/context/call-inputs.js';
import type { CatalogDiff, Difference } from '../../tasks/differences.js';
import type { PlayVariables } from '../../tasks/context/play-variables.js';
import { publishPlayVariables } from '../publish-role-inputs.js';
import { listChangedParts } from '../../files/call-parts.js';
import { type AddedRoles, listStarts, readGiven } from '../../tasks/context/role-settings.js';

/** Returns a function that gives the settings of the roles around a new call. They are the same for all hosts. */
export function describeSettings(
  compared: CatalogDiff,
  { differences, oldStarts, playVariables }: AddedRoles,
  publicity: Publicity,
): (difference: Difference) => readonly RoleSettings[] {
  const withVariables = groupedBy(playVariables, ([{ calls }]) => calls.new?.step);
  const describeRole = oncePerObject((start: Step): RoleSettings | [] => {
    const ofRole = differences.get(start);
    const host = ofRole?.[0]?.host;
    if (ofRole === undefined || host === undefined) return [];
    // A role with `no_log` hides all its settings.
    const isSecret = mayBePrivate(start)
      ? () => true
      : withPrivateReads(publicity, ofRole).isSecret;
    const ofPlay = (withVariables.get(start) ?? []).map(([difference, calls]) => {
      const exposed = listExposedSides(mapBoth(calls, inputsOfArguments));
      const hiddenSides = new Set([...publicity.hiddenSides, ...exposed]);
      return describePlayVariables(playVariables, difference, {
        ...publicity,
        isSecret,
        hiddenSides,
      });
    });
    const oldStart = oldStarts.get(start);
    const given = { old: oldStart && readGiven(oldStart), new: readGiven(start) };
    const lines = [
      ...publishSettings(toReader(compared, start, host), given, { ...publicity, isSecret }),
      ...joinHosts(ofPlay),
    ];
    const isAdded = oldStart === undefined;
    return lines.length === 0
      ? []
      : { kind: 'role', role: start.use?.role.name ?? '', isAdded, lines };
  });
  return (difference) => listStarts(difference).flatMap(describeRole);
}

/** The lines of the first host stand for all, so that a value such as a host's name does not split the entries. */
function joinHosts(byHost: readonly (readonly ChangeLine[])[]): readonly ChangeLine[] {
  const [first = []] = byHost;
  const variants = new Set(byHost.map((lines) => JSON.stringify(lines)));
  return variants.size > 1
    ? [...first, line(' ', ['(on one host; others get other values)'])]
    : first;
}

/** The lines below the role. Empty for any other difference. */
export function describePlayVariables(
  variables: PlayVariables,
  difference: Difference,
  publicity: Publicity,
): readonly ChangeLine[] {
  const calls = variables.get(difference);
  const role = difference.calls.new;
  if (calls === undefined || role === undefined) return [];
  const parts = listChangedParts(difference.comparer.digests, calls);
  return publishPlayVariables(role, calls, parts, publicity);
}
