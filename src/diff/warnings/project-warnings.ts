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
import { isInventoryComplete } from './name-warning.js';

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
  const renamedHosts = listRenamedTargets(sides);
  if (edited.length === 0) return [...renamedHosts, ...ofCalls];
  // If the change edits something unreadable, such as a vault, a variable that seems lost may have moved there.
  const mayBeHidden = mayHideNames(sides, edited);
  const undefinedNames = mayBeHidden ? [] : listUndefinedNames(sides, edited);
  const warnedNames = new Set(undefinedNames.map(({ subject }) => subject));
  return [
    ...renamedHosts,
    ...undefinedNames,
    ...listUncommittedRoles(sides),
    // An undefined name gets one warning at most, and none if it may be hidden.
    ...ofCalls.filter(
      ({ code, subject }) =>
        code !== 'lint/left-undefined' || !(mayBeHidden || warnedNames.has(subject)),
    ),
  ];
}

/**
 * Warns of each host that the `hosts` of a play still names, although the inventory has lost it and gained another
 * host. It was probably renamed, and the play now silently skips it.
 */
function listRenamedTargets(sides: Both<PlaySide>): readonly GateWarning[] {
  if (!isInventoryComplete(sides.new) || !areHostsKnown(sides.old)) return [];
  const { old, new: current } = mapBoth(sides, (side) => readInventory(side).hosts);
  if ([...current].every((name) => old.has(name))) return [];
  const { groups } = readInventory(sides.new);
  return (
    sides.new
      .project()
      .plays.flatMap(listPatternParts)
      // The name is still valid if it is now a group, or if it means the controller, as `localhost` does.
      .flatMap(({ value, span }) =>
        old.has(value) && !current.has(value) && !groups.has(value) && !controllerNames.has(value)
          ? { code: 'lint/unmatched-name' as const, span, subject: value }
          : [],
      )
  );
}
