/**
 * The objects of a bucket as slots. Every write is conditional: it names the version that it replaces, so that the
 * slower of two writers fails. An object is absent only if the service responds with `NoSuchKey`.
 */
import { fail, ok, type Result } from '../../../base/data/result.js';
import type { System } from '../../../base/platform/system.js';
import { locationOfState, type S3State } from '../declaration.js';
import { decodeState } from '../decode-state.js';
import type { Slot, SlotRead, SlotWrite, StateFault } from '../slot.js';
import { connect, type Connection } from './connect.js';
import { explainError, type S3Fault, type S3Request } from './faults.js';

export interface Bucket {
  readonly system: System;
  readonly declaration: S3State;
  connection?: ReturnType<typeof connect>;
  /** Set once a response has shown that the bucket keeps versions of its objects. */
  isVersioned?: true;
  /** Set once the service has accepted an ETag only without its quotes. */
  needsBareTags?: true;
}

export interface S3Object extends Pick<S3Request, 'subject'> {
  readonly bucket: Bucket;
  readonly key: string;
  /** A lock counts only while it is there, so it does not matter whether a replaced one was ours. */
  readonly isLock?: true;
}

type Condition = { readonly IfNoneMatch: '*' } | { readonly IfMatch: string };

/** `isBusy`: the service refused because of another write in progress, not because of the condition. */
type Attempt = SlotWrite & { readonly isBusy?: true };

const maxConflicts = 3;
const conflictPause = 300;
/** A million keys. A longer listing is not a history. */
const maxPages = 1000;

export function openSlot(object: S3Object): Slot {
  return {
    read: () => read(object),
    create: (text) => put(object, { IfNoneMatch: '*' }, text),
    replace: (version, text) =>
      ifMatches(object, version, (IfMatch) => put(object, { IfMatch }, text)),
    remove: (version) => remove(object, version),
  };
}

/** The keys that start with the key of `prefix`. */
export async function listKeys(prefix: S3Object): Promise<Result<readonly string[], StateFault>> {
  const pages: string[][] = [];
  let token: string | undefined;
  do {
    const page = await send(prefix, 'list', ({ sdk, client }, { Bucket, Key }) =>
      client.send(new sdk.ListObjectsV2Command({ Bucket, Prefix: Key, ContinuationToken: token })),
    );
    if (!page.ok) return page;
    pages.push((page.value.Contents ?? []).flatMap(({ Key }) => Key ?? []));
    token = page.value.NextContinuationToken;
  } while (token !== undefined && token !== '' && pages.length < maxPages);
  return ok(pages.flat());
}

async function send<T>(
  { bucket, key, subject }: S3Object,
  operation: S3Request['operation'],
  act: (
    connection: Connection,
    address: { readonly Bucket: string; readonly Key: string },
  ) => Promise<T>,
): Promise<Result<T, S3Fault>> {
  const { system, declaration } = bucket;
  const connection = await (bucket.connection ??= connect(system, declaration));
  if (!connection.ok) return connection;
  try {
    return ok(await act(connection.value, { Bucket: declaration.bucket, Key: key }));
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    return fail(explainError({ declaration, operation, subject }, connection.value, error));
  }
}

async function read(object: S3Object): Promise<SlotRead> {
  const name = locationOfState(object.bucket.declaration);
  const answer = await send(object, 'read', async ({ sdk, client }, address) => {
    const { Body, ETag, VersionId } = await client.send(new sdk.GetObjectCommand(address));
    if (VersionId !== undefined && VersionId !== 'null') object.bucket.isVersioned = true;
    return { bytes: (await Body?.transformToByteArray()) ?? new Uint8Array(), version: ETag };
  });
  if (!answer.ok)
    return isMissing(answer.error) ? { kind: 'absent' } : { kind: 'failed', fault: answer.error };
  const { bytes, version } = answer.value;
  if (version !== undefined) return decodeState(name, bytes, version);
  const message = `the S3 server for ${name} sends no \`ETag\`, so changes by other processes cannot be detected`;
  return { kind: 'failed', fault: { code: 'state/unreadable', message } };
}

async function put(object: S3Object, condition: Condition, text: string): Promise<Attempt> {
  const {
    system,
    declaration: { kmsKeyId },
  } = object.bucket;
  const write = (): Promise<Result<unknown, S3Fault>> =>
    send(object, 'write', ({ sdk, client, needsMd5 }, address) =>
      client.send(
        new sdk.PutObjectCommand({
          ...address,
          ...condition,
          Body: text,
          ContentType: 'application/json',
          ...(needsMd5 && { ContentMD5: md5(text) }),
          ...(kmsKeyId !== undefined && { ServerSideEncryption: 'aws:kms', SSEKMSKeyId: kmsKeyId }),
        }),
      ),
    );
  let isUncertain = false;
  for (let conflicts = 0; ; conflicts++) {
    const answer = await write();
    if (answer.ok) return ok('done');
    isUncertain ||= answer.error.isUncertain === true;
    // Another write, perhaps an earlier attempt of ours, has not finished yet.
    if (answer.error.status === 409 && conflicts < maxConflicts) {
      await system.machine().sleep(conflictPause * 2 ** conflicts);
      continue;
    }
    if (isUncertain) return await checkUncertainWrite(object, text, answer.error);
    return interpretRefusal(answer.error);
  }
}

/** Recognises a write that succeeded, although its response was lost. Otherwise, it may still arrive, or have been replaced. */
async function checkUncertainWrite(
  object: S3Object,
  text: string,
  fault: S3Fault,
): Promise<SlotWrite> {
  const current = await read(object);
  if (current.kind === 'present' && current.text === text) return ok('done');
  if (!isOvertaken(fault)) return fail({ ...fault, isUncertain: true });
  if (current.kind === 'failed') return fail({ ...current.fault, isUncertain: true });
  if (object.isLock) return ok('overtaken');
  return fail({
    code: 'state/unreachable',
    message: `the response to a write was lost, and ${describeObject(object)} has other content now`,
    isUncertain: true,
  });
}

/**
 * Sends a request that is conditional on a version. If the service refuses it although the object still has that version,
 * the same tag is tried in its other spellings: some services compare it without quotes, and compression makes it weak.
 */
async function ifMatches(
  object: S3Object,
  version: string,
  request: (tag: string) => Promise<Attempt>,
): Promise<SlotWrite> {
  const { bucket } = object;
  const bare = version.replace(/^(?:W\/)?"(.+?)(?:-gzip)?"$/, '$1');
  for (const tag of new Set([bucket.needsBareTags ? bare : version, `"${bare}"`, bare])) {
    const result = await request(tag);
    if (!result.ok || result.isBusy) return result;
    if (result.value === 'done') {
      if (tag === bare) bucket.needsBareTags = true;
      return result;
    }
    const current = await read(object);
    if (current.kind === 'failed') return fail(current.fault);
    if (current.kind === 'absent' || current.version !== version) return result;
  }
  return fail({
    code: 'state/settings',
    message: `${describeObject(object)} has not changed, but the service refuses \`If-Match\` with its \`ETag\``,
    help: 'use a service that supports conditional writes, or keep the state in a file',
  });
}

export function describeObject({ subject, bucket }: S3Object): string {
  return `${subject} ${locationOfState(bucket.declaration)}`;
}

function md5(text: string): string {
  return process.getBuiltinModule('node:crypto').createHash('md5').update(text).digest('base64');
}

/** Not every service supports a condition here, so the version is checked first. */
async function remove(object: S3Object, version: string): Promise<SlotWrite> {
  const current = await read(object);
  if (current.kind === 'failed') return fail(current.fault);
  if (current.kind === 'absent' || current.version !== version) return ok('overtaken');
  return await removeVersion(object, version);
}

/** Removes an object whatever it holds. The policy of a bucket can require a condition all the same. */
export async function removeObject(object: S3Object): Promise<StateFault | undefined> {
  const answer = await sendRemoval(object, undefined);
  if (answer.ok || isMissing(answer.error)) return undefined;
  if (![400, 403, 428].includes(answer.error.status ?? 0)) return answer.error;
  const current = await read(object);
  if (current.kind !== 'present') return current.kind === 'absent' ? undefined : answer.error;
  const removed = await removeVersion(object, current.version);
  if (!removed.ok) return removed.error;
  return removed.value === 'done' ? undefined : answer.error;
}

/** If the service does not support the condition, the request is repeated without it. */
function removeVersion(object: S3Object, version: string): Promise<SlotWrite> {
  return ifMatches(object, version, async (tag) => {
    let answer = await sendRemoval(object, tag);
    if (!answer.ok && answer.error.status === 501) answer = await sendRemoval(object, undefined);
    if (answer.ok || isMissing(answer.error)) return ok('done');
    return interpretRefusal(answer.error);
  });
}

function sendRemoval(object: S3Object, tag: string | undefined): Promise<Result<unknown, S3Fault>> {
  return send(object, 'remove', ({ sdk, client }, address) =>
    client.send(new sdk.DeleteObjectCommand({ ...address, IfMatch: tag })),
  );
}

function interpretRefusal(fault: S3Fault): Attempt {
  if (!isOvertaken(fault)) return fail(fault);
  return { ...ok('overtaken' as const), ...(fault.status === 409 && { isBusy: true }) };
}

function isMissing({ status, errorCode }: S3Fault): boolean {
  return status === 404 && errorCode === 'NoSuchKey';
}

/** With `If-Match`, the response for a missing object is 404. */
function isOvertaken(fault: S3Fault): boolean {
  return fault.status === 412 || fault.status === 409 || isMissing(fault);
}
