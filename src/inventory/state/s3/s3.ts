/**
 * A state, its lock and its earlier versions as objects of an S3-compatible service. A service that ignores conditions
 * is detected when the lock is taken, and rejected.
 * Loads late: only states in S3 need AWS's SDK.
 */
import { fail, ok, type Result } from '../../../base/data/result.js';
import type { System } from '../../../base/platform/system.js';
import { locationOfState, type S3State } from '../declaration.js';
import type { Backend, StateFault, Slot, SlotWrite } from '../slot.js';
import {
  describeObject,
  listKeys,
  openSlot,
  removeObject,
  type Bucket,
  type S3Object,
} from './objects.js';
import { maxResponseBytes } from '../../../base/platform/http-limits.js';

const maxBaselessRefusals = 8;

/** Invalid settings are reported by the first request. */
export function s3Backend(system: System, declaration: S3State): Backend {
  const { key } = declaration;
  const bucket: Bucket = { system, declaration };
  const name = locationOfState(declaration);
  const state = openSlot({ bucket, key, subject: 'the state' });
  const lock = openSlot({ bucket, key: `${key}.lock`, subject: 'the lock on', isLock: true });
  const versions: S3Object = { bucket, key: `${key}.history/`, subject: 'the earlier versions of' };
  const version = (serial: number): S3Object => ({
    bucket,
    key: `${versions.key}${serial}.json`,
    subject: `the earlier version ${serial} of`,
  });
  return {
    location: name,
    maxBytes: maxResponseBytes,
    state: () => state,
    lock: { ...lock, create: (text) => createVerifiedLock(lock, text, name) },
    history: {
      location: `${name} (below \`${versions.key}\`)`,
      list: () => listVersions(versions),
      read: (serial) => openSlot(version(serial)).read(),
      keep: (serial, text) => keep(version(serial), text),
      tidy: () => undefined,
      remove: (serial) => removeObject(version(serial)),
      async keepsCopies() {
        await state.read();
        return bucket.isVersioned === true;
      },
    },
  };
}

/** Writes a version, replacing one with the same serial. */
async function keep(object: S3Object, text: string): Promise<StateFault | undefined> {
  const version = openSlot(object);
  let result = await version.create(text);
  if (result.ok && result.value === 'overtaken') {
    const versionRead = await version.read();
    if (versionRead.kind === 'failed') return versionRead.fault;
    if (versionRead.kind === 'present' && versionRead.text === text) return undefined;
    result =
      versionRead.kind === 'present'
        ? await version.replace(versionRead.version, text)
        : await version.create(text);
  }
  if (!result.ok) return result.error;
  if (result.value === 'done') return undefined;
  return {
    code: 'state/unwritable',
    message: `${describeObject(object)} cannot be written: the service reports a conflict; the state is unchanged`,
    help: 'run the same command again, or set `history: 0` in `state` to keep no earlier versions',
  };
}

async function listVersions(versions: S3Object): Promise<Result<readonly number[], StateFault>> {
  const keys = await listKeys(versions);
  if (!keys.ok) return keys;
  const serials = keys.value.flatMap(
    (key) => /^(\d{1,15})\.json$/.exec(key.slice(versions.key.length))?.[1] ?? [],
  );
  return ok(serials.map(Number).sort((a, b) => b - a));
}

/** Creates the lock, then tries to create it again, which must fail. This detects services that ignore conditions. */
async function createVerifiedLock(lock: Slot, text: string, name: string): Promise<SlotWrite> {
  const creation = await createLock(lock, text, name);
  if (!creation.ok && creation.error.isUncertain === true) {
    const message = `the lock on ${name} may have been created`;
    return fail({ ...creation.error, cleanupFault: { code: 'state/unreachable', message } });
  }
  if (!creation.ok || creation.value !== 'done') return creation;
  // Use different content: after a lost response, equal content would make this attempt look
  // successful.
  const secondAttempt = await lock.create(`${text}\n`);
  if (secondAttempt.ok && secondAttempt.value === 'overtaken') return ok('done');
  const cleanupFault = await removeNewLock(lock);
  if (!secondAttempt.ok) return fail({ ...secondAttempt.error, cleanupFault });
  return fail({
    code: 'state/settings',
    message: `the S3 server for ${name} ignores \`If-None-Match\`, so concurrent runs could overwrite each other`,
    help: 'use a service that supports conditional writes, or keep the state in a file',
    cleanupFault,
  });
}

/** A refusal without a lock means that its owner has just released it, unless that happens every time. */
async function createLock(lock: Slot, text: string, name: string): Promise<SlotWrite> {
  for (let attempt = 0; attempt < maxBaselessRefusals; attempt++) {
    const creation = await lock.create(text);
    if (!creation.ok || creation.value === 'done' || (await lock.read()).kind !== 'absent')
      return creation;
  }
  return fail({
    code: 'state/settings',
    message: `there is no lock on ${name}, but the service refuses to create one with \`If-None-Match\``,
    help: 'use a service that supports conditional writes, or keep the state in a file',
  });
}

/** Removes the lock that was just created, or returns why it could not be removed. */
async function removeNewLock(lock: Slot): Promise<StateFault | undefined> {
  const read = await lock.read();
  if (read.kind === 'failed') return read.fault;
  const removed = read.kind === 'present' ? await lock.remove(read.version) : ok('done');
  return removed.ok ? undefined : removed.error;
}
