/** The warnings that the text of both sides shows, without any host. */
import type { ChangedFiles } from '../account/unclaimed-files.js';
import { mapBoth, type Both } from '../both.js';
import type { GateWarning } from '../gate-warning.js';
import { differs } from '../plays/changed-files.js';
import type { PlaySide } from '../plays/play-side.js';
import { listUncommittedRoles } from './uncommitted-roles.js';
import { listUndefinedNames } from './undefined-names.js';

export function listProjectWarnings(
  sides: Both<PlaySide>,
  { changed }: { readonly changed: ChangedFiles },
): readonly GateWarning[] {
  const files = mapBoth(sides, ({ inventory }) => inventory.files);
  const edited = changed.all.filter((file) => differs(files, file));
  if (edited.length === 0 || sides.new.plays().project.plays.length === 0) return [];
  return [...listUndefinedNames(sides, edited), ...listUncommittedRoles(sides)];
}
