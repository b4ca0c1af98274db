/** Gives a playbook one name in the review, whichever side a task comes from, and even if the change renames it. */
import type { PlayRun } from '../../../analysis/traces/steps.js';
import type { Both } from '../../model/both.js';
import { type PlaySide, nameOn } from '../../plays/play-side.js';
import { resolve } from 'node:path';

/**
 * The name under which the playbook of a run is shown, which is its path on the new side, even for a run of the old
 * side. Empty for a service.
 */
export function namePlaybook(
  { old, new: current }: Both<PlaySide>,
  { playbook, play, interpreter }: PlayRun,
): string {
  // A run may have an empty `playbook`. The file of its play then takes that place, unless the play is that of a
  // service.
  const path = playbook || (play.service ? '' : play.node.source.path);
  const isOld = interpreter.project === old.project();
  return path && nameOn(current, isOld ? resolve(current.root, old.identify(path)) : path);
}
