/**
 * The state lock, which ensures that only one process changes a state at a time. A lock is valid for a few minutes. If
 * its owner died or the lock expired, another process can claim it and take it over. The owner checks that it still
 * holds the lock before it writes. The backends implement this (`file-lock.ts`, `s3.ts`).
 */
import { fail, ok, type Result } from '../../base/data/result.js';
import type { System } from '../../base/platform/system.js';
import {
  describeHolder,
  isInForce,
  newRecord,
  recordText,
  staleness,
  type LockRecord,
} from './lock-record.js';
import type { StateFault, Slot, WriteFault } from './slot.js';

export interface Lock {
  readonly slot: Slot;
  /** The name of the state in messages. */
  readonly location: string;
  readonly record: LockRecord;
  readonly text: string;
}

interface LockRequest {
  /** The operation that needs the lock, e.g. `apply`. */
  readonly operation: string;
  /** The name of the state in messages. */
  readonly location: string;
  /** How long to wait for another owner, in milliseconds. */
  readonly patience: number;
  /** How long the lock is valid, in milliseconds, if the operation can take long. */
  readonly lease?: number;
  /** The command line that removes the lock by force. */
  readonly unlock: string;
  /** Whether the user has asked to stop, which ends the wait. */
  readonly hasSignal?: () => boolean;
  /** When the text of the lock was written, if the backend knows. */
  readonly changedAt?: (() => number | undefined) | undefined;
}

/** How long a lock is valid. No operation under a lock takes this long. */
const leaseMilliseconds = 5 * 60_000;
const firstPause = 25;
const maxPause = 500;

export async function takeLock(
  system: System,
  slot: Slot,
  request: LockRequest,
): Promise<Result<Lock, WriteFault & { readonly record: LockRecord }>> {
  const started = system.now();
  let pause = firstPause;
  for (;;) {
    const record = newRecord(system, request.operation, request.lease ?? leaseMilliseconds);
    const lock: Lock = { slot, location: request.location, record, text: recordText(record) };
    const holder = await tryOnce(system, lock, request);
    if (!holder.ok) return fail({ ...holder.error, record });
    if (holder.value === undefined) return ok(lock);
    if (system.now() - started >= request.patience || request.hasSignal?.() === true)
      return fail({ ...lockedFault(request, holder.value), record });
    await system.machine().sleep(pause * (0.5 + system.machine().random()));
    pause = Math.min(pause * 2, maxPause);
  }
}

/**
 * Tries to take the lock once. The value is undefined if it was taken. Otherwise it is the text of the current lock,
 * which is empty if the lock changed in the meantime.
 */
async function tryOnce(
  system: System,
  { slot, text }: Lock,
  { changedAt }: LockRequest,
): Promise<Result<string | undefined, WriteFault>> {
  const creation = await slot.create(text);
  if (!creation.ok) return creation;
  if (creation.value === 'done') return ok(undefined);
  const current = await slot.read();
  if (current.kind === 'failed') return fail(current.fault);
  if (current.kind === 'absent') return ok('');
  if (staleness(system, current.text, changedAt?.()) === undefined) return ok(current.text);
  const replaced = await slot.replace(current.version, text);
  return replaced.ok ? ok(replaced.value === 'done' ? undefined : current.text) : replaced;
}

function lockedFault({ location, unlock }: LockRequest, holder: string): StateFault {
  return {
    code: 'state/locked',
    message: `the state \`${location}\` is locked: ${describeHolder(holder)}`,
    help: `wait until the lock is released; if no other run is active, run \`${unlock}\``,
  };
}

/** Whether we still hold the lock, and it will not expire soon. */
export async function isStillHeld(system: System, { slot, record, text }: Lock): Promise<boolean> {
  if (!isInForce(system, record)) return false;
  const current = await slot.read();
  return current.kind === 'present' && current.text === text;
}

/**
 * Releases a lock, or returns why it could not be removed. A lock that another process has taken over is not touched.
 */
export async function releaseLock(system: System, lock: Lock): Promise<StateFault | undefined> {
  const { slot, location } = lock;
  if (!isInForce(system, lock.record)) return undefined;
  const current = await slot.read();
  if (current.kind === 'failed') return current.fault;
  if (current.kind === 'absent' || current.text !== lock.text) return undefined;
  const removed = await slot.remove(current.version);
  if (!removed.ok) return removed.error;
  if (removed.value === 'done' || !(await isStillHeld(system, lock))) return undefined;
  return {
    code: 'state/unwritable',
    message: `the lock on \`${location}\` cannot be removed: another process is changing it`,
  };
}
