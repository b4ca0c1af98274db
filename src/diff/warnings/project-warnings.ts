/** The warnings that `diff` finds itself: those that the text of both sides shows, and those of the compared calls. */
import type { ChangedFiles } from '../account/unclaimed-files.js';
import { mapBoth, type Both } from '../model/both.js';
import type { GateWarning } from '../model/gate-warning.js';
import { differs } from '../plays/changed-files.js';
import type { PlaySide } from '../plays/play-side.js';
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
  if (edited.length === 0 || sides.new.plays().project.plays.length === 0) return ofCalls;
  const isHidden = mayHideNames(sides, edited);
  const undefinedNames = isHidden ? [] : listUndefinedNames(sides, edited);
  const listed = new Set(undefinedNames.map(({ subject }) => subject));
  return [
    ...undefinedNames,
    ...listUncommittedRoles(sides),
    ...ofCalls.filter(
      ({ code, subject }) => code !== 'lint/left-undefined' || !(isHidden || listed.has(subject)),
    ),
  ];
}
