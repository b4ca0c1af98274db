import type { Both } from '../both.js';
import type { GateWarning } from '../gate-warning.js';
import type { ChangedFiles } from '../plays/changed-files.js';
import type { PlaySide } from '../plays/play-side.js';

/** The warnings that need no hosts. `inGit` has the paths that Git shows as changed. */
export function listProjectWarnings(
  _sides: Both<PlaySide>,
  _change: { readonly changed: ChangedFiles; readonly inGit: readonly string[] },
): readonly GateWarning[] {
  return [];
}
