/** Runs operations on a state while holding its lock, and converts faults to diagnostics. */
import { withSignalsHeld } from '../../base/platform/signals.js';
import { diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import type { CommandFor } from '../../base/text/own-command.js';
import { lockTime } from './backend.js';
import type { StateDeclaration } from './declaration.js';
import { releaseLock, takeLock, type Lock } from './lock.js';
import type { LockRecord } from './lock-record.js';
import { reportFault, type Backend, type StateFault } from './slot.js';

export interface LockedWork {
  readonly declaration: StateDeclaration;
  /** The operation that needs the lock, e.g. `apply`. */
  readonly operation: string;
  /** How long to wait for a lock held by another process, in milliseconds. */
  readonly patience: number;
  /** Builds a command line for this inventory, for messages. */
  readonly command: CommandFor;
}

/** How long a signal waits for the lock to be removed, in milliseconds. A service may not answer. */
export const maxSignalDelay = 5000;

/** `hasSignal` says that the user has asked to stop. */
type Act<T> = (lock: Lock, hasSignal: () => boolean) => Promise<Outcome<T | undefined>>;

/**
 * Runs `act` under the lock and returns its result, or undefined if the lock could not be taken.
 * Adds a warning if the lock could not be removed. A signal ends the process after the removal, since
 * a run on another machine would have to wait until the lock expires.
 */
export async function underLock<T>(
  system: System,
  work: LockedWork,
  backend: Backend,
  act: Act<T>,
): Promise<Outcome<T | undefined>> {
  return await withSignalsHeld(
    system.machine(),
    (hasSignal) => lockAndAct(system, { ...work, hasSignal }, backend, act),
    maxSignalDelay,
  );
}

async function lockAndAct<T>(
  system: System,
  work: LockedWork & { readonly hasSignal: () => boolean },
  backend: Backend,
  act: Act<T>,
): Promise<Outcome<T | undefined>> {
  const { declaration, operation, patience, command, hasSignal } = work;
  const attempt = await takeLock(system, backend.lock, {
    operation,
    location: backend.location,
    patience,
    hasSignal,
    unlock: command('state unlock --force'),
    changedAt: lockTime(system, declaration),
  });
  if (!attempt.ok) {
    const { cleanupFault, record } = attempt.error;
    return warnIfStillLocked(failed(work, attempt.error), work, record, cleanupFault);
  }
  let outcome: Outcome<T | undefined>;
  try {
    outcome = await act(attempt.value, hasSignal);
  } catch (error) {
    await releaseLock(system, attempt.value);
    throw error;
  }
  const cleanupFault = await releaseLock(system, attempt.value);
  return warnIfStillLocked(outcome, work, attempt.value.record, cleanupFault);
}

/** Warns about a leftover lock whatever the outcome, since the lock will block other runs. */
function warnIfStillLocked<T>(
  outcome: Outcome<T>,
  { declaration, command }: LockedWork,
  { expires }: LockRecord,
  cleanupFault: StateFault | undefined,
): Outcome<T> {
  if (cleanupFault === undefined) return outcome;
  const warning = diagnostic(
    'state/lock-not-removed',
    declaration,
    `${cleanupFault.message}; other runs will wait for the lock until ${expires}`,
    {
      help: `${cleanupFault.help === undefined ? '' : `${cleanupFault.help}; `}remove the lock with \`${command('state unlock --force')}\``,
    },
  );
  return { ...outcome, diagnostics: [...outcome.diagnostics, warning] };
}

export const interrupted: StateFault = {
  code: 'state/unwritable',
  message: 'the command was interrupted',
};

/** An outcome with only this fault, reported at the declaration of the state. */
export function failed(
  { declaration }: Pick<LockedWork, 'declaration'>,
  fault: StateFault,
): Outcome<undefined> {
  return { value: undefined, diagnostics: [reportFault(declaration, fault)] };
}
