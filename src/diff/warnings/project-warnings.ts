/**
 * Collects the warnings of `diff --fail-on warning` that do not come from `lint`: a host that a play names and the
 * inventory has lost, a variable that is left undefined, a role that is not committed, and those that the comparison of
 * tasks has found (`ofCalls`).
 */
import { listPatternParts } from '../../analysis/playbooks/named-targets.js';
import { controllerNames } from '../../base/text/ansible-names.js';
import type { ChangedFiles } from '../account/unclaimed-files.js';
import { mapBoth, type Both } from '../model/both.js';
import type { GateWarning } from '../model/gate-warning.js';
import { differs } from '../plays/changed-files.js';
import { readInventory, type PlaySide, areHostsKnown, filesOfSides } from '../plays/play-side.js';
import { mayHideNames } from './hidden-moves.js';
import { listUncommittedRoles } from '../failures/uncommitted-roles.js';
import { listUndefinedNames } from './undefined-names.js';
import { isInventoryRead } from './name-warning.js';

export function listProjectWarnings(
  sides: Both<PlaySide>,
  {
    changed,
    ofCalls,
  }: { readonly changed: ChangedFiles; readonly ofCalls: readonly GateWarning[] },
): readonly GateWarning[] {
  const files = filesOfSides(sides);
  const edited = changed.all.filter((file) => differs(files, file));
  if (sides.new.project().plays.length === 0) return ofCalls;
  const renamed = listRenamedTargets(sides);
  if (edited.length === 0) return [...renamed, ...ofCalls];
  const mayBeHidden = mayHideNames(sides, edited);
  const undefinedNames = mayBeHidden ? [] : listUndefinedNames(sides, edited);
  const listed = new Set(undefinedNames.map(({ subject }) => subject));
  return [
    ...renamed,
    ...undefinedNames,
    ...listUncommittedRoles(sides),
    // An undefined name gets one warning, and none if the change may have moved it to a place such as a vault.
    ...ofCalls.filter(
      ({ code, subject }) =>
        code !== 'lint/left-undefined' || !(mayBeHidden || listed.has(subject)),
    ),
  ];
}

/**
 * The hosts in the patterns of plays that the inventory has lost while it has gained another one. They were probably
 * renamed, and the play silently skips them.
 */
function listRenamedTargets(sides: Both<PlaySide>): readonly GateWarning[] {
  if (!isInventoryRead(sides.new) || !areHostsKnown(sides.old)) return [];
  const { old, new: current } = mapBoth(sides, (side) => readInventory(side).hosts);
  if ([...current].every((name) => old.has(name))) return [];
  const { groups } = readInventory(sides.new);
  return sides.new
    .project()
    .plays.flatMap(listPatternParts)
    .flatMap(({ value, span }) =>
      old.has(value) && !current.has(value) && !groups.has(value) && !controllerNames.has(value)
        ? { code: 'lint/unmatched-name' as const, span, subject: value }
        : [],
    );
}
