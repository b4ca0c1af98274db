/** `state unlock`: removes a stale lock. */
import type { Diagnostic } from '../diagnostics/diagnostic.js';
import { backendOf, lockTime } from '../state/backend.js';
import { describeHolder, staleness } from '../state/lock-record.js';
import { escapeControls } from '../text/terminal.js';
import { faultOf, type StateContext } from './state-context.js';

/** Removes a stale lock; with `force`, any lock. */
export async function unlockState(context: StateContext): Promise<string | Diagnostic> {
  const { system, declaration, command } = context;
  const { force, isDryRun } = context.options;
  const opened = backendOf(system, declaration);
  if ('fault' in opened) return faultOf(declaration, opened.fault);
  const { backend } = opened;
  const lockRead = await backend.lock.read();
  if (lockRead.kind === 'failed') return faultOf(declaration, lockRead.fault);
  if (lockRead.kind === 'absent') return `${escapeControls(backend.location)} is not locked\n`;
  if (!force && staleness(system, lockRead.text, lockTime(system, declaration)?.()) === undefined) {
    return faultOf(declaration, {
      code: 'state/locked',
      message: `state \`${backend.location}\` is locked: ${describeHolder(lockRead.text)}`,
      help: `wait until the lock is released; if no other run is active, run \`${command('state unlock --force')}\``,
    });
  }
  const removed = isDryRun ? undefined : await backend.lock.remove(lockRead.version);
  if (typeof removed === 'object') return faultOf(declaration, removed.fault);
  if (removed === 'overtaken')
    return faultOf(declaration, {
      code: 'state/locked',
      message: `the lock on \`${backend.location}\` has changed in the meantime and was not removed`,
      help: `check it with \`${command('state show')}\``,
    });
  return `${isDryRun ? 'would remove' : 'removed'} the lock on ${escapeControls(backend.location)}, ${escapeControls(describeHolder(lockRead.text))}\n`;
}
