/** The content of a lock: who holds it, for which operation, and until when. */
import type { System } from '../../base/platform/system.js';

export interface LockRecord {
  /** A new ID is generated each time the lock is taken. */
  readonly id: string;
  /** `user@host`. */
  readonly owner: string;
  readonly operation: string;
  /** RFC 3339, in UTC. */
  readonly created: string;
  readonly expires: string;
  readonly processId: number;
  readonly processSpace: string;
  /** Shows that another process has got the ID, as the first process of every container does. */
  readonly processStart?: string | undefined;
}

/** The allowed clock skew between machines. A lock can be taken over this long after it expires. */
const clockTolerance = 15_000;
/** An unreadable lock may still be being written, so it becomes stale only after this time. */
const writingTime = 10_000;

/** Creates a lock record for this process. */
export function newRecord(system: System, operation: string, milliseconds: number): LockRecord {
  const machine = system.machine();
  const currentTime = system.now();
  return {
    id: machine.randomId(),
    owner: `${machine.user}@${machine.host}`,
    operation,
    created: timeText(currentTime),
    expires: timeText(currentTime + milliseconds),
    processId: machine.processId,
    processSpace: machine.processSpace,
    processStart: machine.startOf?.(machine.processId),
  };
}

export function recordText(record: LockRecord): string {
  return `${JSON.stringify(record, undefined, 2)}\n`;
}

/** Parses the text of a lock; undefined if it is not a valid record. */
export function parseRecord(text: string): LockRecord | undefined {
  let data: unknown;
  try {
    data = JSON.parse(text);
  } catch {
    return undefined;
  }
  if (typeof data !== 'object' || data === null) return undefined;
  const record = data as Record<string, unknown>;
  const isWhole =
    ['id', 'owner', 'operation', 'created', 'expires', 'processSpace'].every(
      (name) => typeof record[name] === 'string',
    ) &&
    typeof record.processId === 'number' &&
    !Number.isNaN(Date.parse(String(record.expires)));
  return isWhole ? (data as LockRecord) : undefined;
}

/**
 * Returns why a lock is stale, or undefined if it is still valid. `changedAt` is the time at which
 * the lock was written, if known.
 */
export function staleness(
  system: System,
  text: string,
  changedAt: number | undefined,
): 'dead' | 'expired' | 'garbled' | undefined {
  const record = parseRecord(text);
  if (record === undefined)
    return changedAt === undefined || system.now() > changedAt + writingTime
      ? 'garbled'
      : undefined;
  if (hasDied(system, record)) return 'dead';
  return system.now() > Date.parse(record.expires) + clockTolerance ? 'expired' : undefined;
}

function hasDied(system: System, { processId, processSpace, processStart }: LockRecord): boolean {
  const machine = system.machine();
  if (processSpace !== machine.processSpace) return false;
  const start = machine.startOf?.(processId);
  const isReused = start !== undefined && processStart !== undefined && start !== processStart;
  return isReused || !machine.isRunning(processId);
}

/** Whether the owner may still rely on the lock. */
export function isInForce(system: System, record: LockRecord): boolean {
  return system.now() < Date.parse(record.expires);
}

/** Describes the holder of a lock in messages: "held by `anna@build1` for `apply` since …". */
export function describeHolder(text: string): string {
  const record = parseRecord(text);
  if (record === undefined) return 'held by an unknown process';
  return `held by \`${record.owner}\` (process ${record.processId}) for \`${record.operation}\` since ${record.created}, until ${record.expires}`;
}

/** A time as RFC 3339 in UTC, to the second. */
export function timeText(milliseconds: number): string {
  return `${new Date(milliseconds).toISOString().slice(0, 19)}Z`;
}
