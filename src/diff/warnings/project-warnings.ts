/** The warnings that `diff` finds itself: those that the text of both sides shows, and those of the compared calls. */
import { listPatternParts } from '../../analysis/playbooks/named-targets.js';
import { controllerNames } from '../../base/text/ansible-names.js';
import type { ChangedFiles } from '../account/unclaimed-files.js';
import { mapBoth, type Both } from '../model/both.js';
import type { GateWarning } from '../model/gate-warning.js';
import { differs } from '../plays/changed-files.js';
import { readInventory, type PlaySide } from '../plays/play-side.js';
import { mayHideNames } from './hidden-moves.js';
import { listUncommittedRoles } from '../failures/uncommitted-roles.js';
import { listUndefinedNames } from './undefined-names.js';

export function listProjectWarnings(
  sides: Both<PlaySide>,
  {
    changed,
    ofCalls,
  }: { readonly changed: ChangedFiles; readonly ofCalls: readonly GateWarning[] },
): readonly GateWarning[] {
  const files = mapBoth(sides, ({ inventory }) => inventory.files);
  const edited = changed.all.filter((file) => differs(files, file));
  if (sides.new.plays().project.plays.length === 0) return ofCalls;
  const renamed = listRenamedTargets(sides);
  if (edited.length === 0) return [...renamed, ...ofCalls];
  const isHidden = mayHideNames(sides, edited);
  const undefinedNames = isHidden ? [] : listUndefinedNames(sides, edited);
  const listed = new Set(undefinedNames.map(({ subject }) => subject));
  return [
    ...renamed,
    ...undefinedNames,
    ...listUncommittedRoles(sides),
    ...ofCalls.filter(
      ({ code, subject }) => code !== 'lint/left-undefined' || !(isHidden || listed.has(subject)),
    ),
  ];
}

/** The names in the patterns of plays that the inventory has lost while it has gained another. Such a play silently skips these hosts. */
function listRenamedTargets(sides: Both<PlaySide>): readonly GateWarning[] {
  const { unknownHosts, unreadSources } = sides.new.inventory;
  if (unknownHosts || unreadSources.length > 0 || sides.old.inventory.unknownHosts) return [];
  const { old, new: current } = mapBoth(sides, (side) => readInventory(side).hosts);
  if ([...current].every((name) => old.has(name))) return [];
  const { groups } = readInventory(sides.new);
  return sides.new
    .plays()
    .project.plays.flatMap(listPatternParts)
    .flatMap(({ value, span }) =>
      old.has(value) && !current.has(value) && !groups.has(value) && !controllerNames.has(value)
        ? { code: 'lint/unmatched-name' as const, span, subject: value }
        : [],
    );
}
