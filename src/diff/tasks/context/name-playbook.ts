/** Gives a playbook one name in the review, whichever side a task comes from, and even if the change renames it. */
import type { PlayRun } from '../../../analysis/traces/steps.js';
import type { Both } from '../../model/both.js';
import { type PlaySide, nameOn } from '../../plays/play-side.js';
import { resolve } from 'node:path';

/**
 * The path of the playbook that a play is run from, as the new side has it. If the change renames `web.yml` to
 * `site.yml`, a play of the old side gets `site.yml` too. Empty for a play that is generated for a service.
 */
export function namePlaybook(
  { old, new: current }: Both<PlaySide>,
  { playbook, play, interpreter }: PlayRun,
): string {
  // If `playbook` is empty, the file in which the play is written takes its place.
  const path = playbook || (play.service ? '' : play.node.source.path);
  const isOfOldSide = interpreter.project === old.project();
  // `identify` turns an old path into the new one, relative to the root. `nameOn` gives the name that is displayed.
  return path && nameOn(current, isOfOldSide ? resolve(current.root, old.identify(path)) : path);
}
