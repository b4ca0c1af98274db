/**
 * Picks the differences that `diff --fail-on` must keep when a review is too large to show: those that may turn out to
 * be a new failure or warning.
 */
import type { Difference } from '../tasks/differences.js';
import { listNeededNames } from './lost-values.js';
import { breaksFile } from './unparsable-files.js';

/** Whether the new call has a fault, or may give one of the warnings of this folder. */
export function mayStopGate({ calls: { old, new: call } }: Difference): boolean {
  if (call === undefined) return false;
  if (call.fault !== undefined || listNeededNames(call).length > 0) return true;
  return call.files.some((write) =>
    old?.files.some((before) => before.path === write.path && breaksFile(before, write)),
  );
}
