/** `state unlock`: removes a stale lock. */
import { maxSignalDelay } from '../../inventory/state/under-lock.js';
import { withSignalsHeld } from '../../base/platform/signals.js';
import { fail, ok, type Failure, type Result } from '../../base/data/result.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { lockTime } from '../../inventory/state/backend.js';
import { describeHolder, staleness } from '../../inventory/state/lock-record.js';
import {
  reportFault,
  type Slot,
  type SlotWrite,
  type StateFault,
} from '../../inventory/state/slot.js';
import { openBackend, type StateContext } from './state-context.js';

interface Unlocked {
  readonly location: string;
  /** Who held the lock; undefined if there was none. */
  readonly holder: string | undefined;
}

/** Removes a stale lock; with `force`, any lock. */
export async function unlockState(context: StateContext): Promise<Result<Unlocked, Diagnostic>> {
  const { system, declaration, command } = context;
  const { force, isDryRun } = context.options;
  const opened = openBackend(context);
  if (!opened.ok) return opened;
  const { lock, location } = opened.value;
  const refuse = (fault: StateFault): Failure<Diagnostic> => fail(reportFault(declaration, fault));
  const lockRead = await lock.read();
  if (lockRead.kind === 'failed') return refuse(lockRead.fault);
  if (lockRead.kind === 'absent') return ok({ location, holder: undefined });
  const holder = describeHolder(lockRead.text);
  if (!force && staleness(system, lockRead.text, lockTime(system, declaration)?.()) === undefined)
    return refuse({
      code: 'state/locked',
      message: `state \`${location}\` is locked: ${holder}`,
      help: `wait until the lock is released; if no other run is active, run \`${command('state unlock --force')}\``,
    });
  const removed = isDryRun ? ok('done') : await removeLock(context, lock, lockRead.version);
  if (!removed.ok) return refuse(removed.error);
  if (removed.value === 'done') return ok({ location, holder });
  return refuse({
    code: 'state/locked',
    message: `the lock on \`${location}\` has changed in the meantime and was not removed`,
    help: `check it with \`${command('state show')}\``,
  });
}

const pauseMilliseconds = 250;

/** Waits while the lock is unchanged but claimed, as it is for some seconds after a run was killed while claiming it. */
async function removeLock(
  { system, options }: StateContext,
  lock: Slot,
  version: string,
): Promise<SlotWrite> {
  const machine = system.machine();
  const deadline = system.now() + options.lockTimeout * 1000;
  for (;;) {
    const isLast = system.now() >= deadline;
    const removed = await withSignalsHeld(machine, () => lock.remove(version), maxSignalDelay);
    if (!removed.ok || removed.value === 'done' || isLast) return removed;
    const current = await lock.read();
    if (current.kind !== 'present' || current.version !== version) return removed;
    await machine.sleep(pauseMilliseconds);
  }
}
