/**
 * The lock file next to a state file. A process takes the lock by creating the file exclusively.
 *
 * A stale lock is never simply removed, because two processes that both see it could remove each
 * other's new lock. Instead, a process first claims the stale lock by exclusively creating a file
 * named after the lock's content. If that process dies, another can take over its claim in the same
 * way. Only the holder of the last claim may replace the lock, and only if the lock is unchanged.
 */
import { basename, dirname, join } from 'node:path';
import { fail, ok, type Result } from '../../base/data/result.js';
import type { System, WriteFailure } from '../../base/platform/system.js';
import { writeWhole } from '../../base/platform/write-whole.js';
import { decodeLeniently } from '../../base/source/decode.js';
import { newRecord, recordText, staleness } from './lock-record.js';
import type { StateFault, Slot, SlotRead, SlotWrite } from './slot.js';

/** How long a claim is valid: enough time to write two files. */
const claimMilliseconds = 30_000;
/** A longer chain of stale claims must be cleaned up by hand. */
const maxClaims = 20;

export function fileLock(system: System, path: string): Slot {
  return {
    read: () => Promise.resolve(read(system, path)),
    create: (text) => Promise.resolve(create(system, path, text)),
    replace: (version, text) => Promise.resolve(exchange(system, path, version, text)),
    remove: (version) => Promise.resolve(exchange(system, path, version, undefined)),
  };
}

/** The time at which the lock file was written; undefined if it does not exist. */
export function lockFileTime(system: System, path: string): number | undefined {
  const stamp = system.stampOf(path);
  return 'failure' in stamp ? undefined : stamp.changedAt;
}

function read(system: System, path: string): SlotRead {
  const file = system.readFile(path);
  if (!('failure' in file)) {
    const text = decodeLeniently(file.bytes);
    return { kind: 'present', text, version: text };
  }
  if (file.failure === 'missing') return { kind: 'absent' };
  // Another process is writing the lock file, so treat the lock as held.
  if (file.failure === 'changed-while-read') return { kind: 'present', text: '', version: '' };
  return {
    kind: 'failed',
    fault: {
      code: 'state/unreadable',
      message: `the lock \`${path}\` cannot be read: ${file.detail}`,
    },
  };
}

/** Describes a write failure, which may concern a claim or temporary file rather than the lock. */
type Describe = (failed: WriteFailure) => StateFault;

function create(
  system: System,
  path: string,
  text: string,
  describe: Describe = (failed) => cannotWrite(path, failed),
): SlotWrite {
  let failure = system.machine().createDurably(path, text, 0o644);
  if (failure?.failure === 'missing')
    failure = system.makeFolder(dirname(path)) ?? system.machine().createDurably(path, text, 0o644);
  if (failure === undefined) return ok('done');
  return failure.failure === 'exists' ? ok('overtaken') : fail(describe(failure));
}

/**
 * Removes files left by processes that died while taking over a lock. The caller must hold the
 * lock.
 */
export function tidyLock(system: System, path: string): void {
  const start = `${basename(path)}.`;
  for (const name of system.listFolder(dirname(path)) ?? []) {
    if (!name.startsWith(start)) continue;
    const leftover = join(dirname(path), name);
    const current = read(system, leftover);
    const isClaim = name.startsWith(`${start}claim-`);
    if (!isClaim && !name.endsWith('.new')) continue;
    if (
      current.kind === 'present' &&
      staleness(system, current.text, lockFileTime(system, leftover)) !== undefined
    )
      system.machine().remove(leftover);
  }
}

/** Replaces the lock whose text is `old` with `text`, or removes it. */
function exchange(system: System, path: string, old: string, text: string | undefined): SlotWrite {
  const describe: Describe = (failed) =>
    text === undefined ? cannotRemove(path, failed) : cannotWrite(path, failed);
  const claims = claim(system, path, old, describe);
  if (!claims.ok) return claims;
  if (claims.value === undefined) return ok('overtaken');
  const machine = system.machine();
  const current = read(system, path);
  let result: SlotWrite = ok('overtaken');
  if (current.kind === 'present' && current.version === old) {
    const failure =
      text === undefined
        ? machine.remove(path)
        : writeWhole(machine, { path, content: text, mode: 0o644 });
    result = failure === undefined ? ok('done') : fail(describe(failure));
  }
  for (const claimPath of claims.value) machine.remove(claimPath);
  return result;
}

/**
 * Claims the lock that has this text. Returns the chain of claims, ending with our own, or
 * undefined if another process was faster.
 */
function claim(
  system: System,
  path: string,
  text: string,
  describe: Describe,
): Result<readonly string[] | undefined, StateFault> {
  const claims: string[] = [];
  const ownText = recordText(newRecord(system, 'take over the lock', claimMilliseconds));
  for (let claimed = text; claims.length < maxClaims;) {
    const name = `${path}.claim-${system.machine().sha256(claimed).slice(0, 16)}`;
    claims.push(name);
    const creation = create(system, name, ownText, describe);
    if (!creation.ok) return creation;
    if (creation.value === 'done') return ok(claims);
    const current = read(system, name);
    if (current.kind === 'failed') return fail(current.fault);
    if (
      current.kind === 'absent' ||
      staleness(system, current.text, lockFileTime(system, name)) === undefined
    )
      return ok(undefined);
    claimed = current.text;
  }
  return fail({
    code: 'state/locked',
    message: `the lock \`${path}\` was claimed ${maxClaims} times by processes that have since exited`,
    help: `remove the files in \`${dirname(path)}\` whose names start with the name of the lock`,
  });
}

function cannotRemove(path: string, { failure, detail }: WriteFailure): StateFault {
  return {
    code: 'state/unwritable',
    message: `the lock \`${path}\` cannot be removed: ${detail}`,
    help: failure === 'forbidden' ? `make \`${dirname(path)}\` writable` : undefined,
  };
}

function cannotWrite(path: string, { failure, detail }: WriteFailure): StateFault {
  const help =
    failure === 'forbidden'
      ? `make \`${dirname(path)}\` writable, or move the state with \`state: {type: file, file: …}\``
      : undefined;
  return {
    code: 'state/unwritable',
    message: `the lock \`${path}\` cannot be written: ${detail}; the state is unchanged`,
    help,
  };
}
