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
}

export interface S3Object extends Pick<S3Request, 'subject'> {
  readonly bucket: Bucket;
  readonly key: string;
}

type Condition = { readonly IfNoneMatch: '*' } | { readonly IfMatch: string };

const maxConflicts = 3;
const conflictPause = 300;
/** A million keys. A longer listing is not a history. */
const maxPages = 1000;

export function openSlot(object: S3Object): Slot {
  return {
    read: () => read(object),
    create: (text) => put(object, { IfNoneMatch: '*' }, text),
    replace: (version, text) => put(object, { IfMatch: version }, text),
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

async function put(object: S3Object, condition: Condition, text: string): Promise<SlotWrite> {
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
    if (isUncertain && (await holds(object, text))) return ok('done');
    // With If-Match, the response for a missing object is 404.
    return isConflict(answer.error) || isMissing(answer.error) ? ok('overtaken') : answer;
  }
}

function md5(text: string): string {
  return process.getBuiltinModule('node:crypto').createHash('md5').update(text).digest('base64');
}

/** Recognises a write that succeeded, although its response was lost. */
async function holds(object: S3Object, text: string): Promise<boolean> {
  const current = await read(object);
  return current.kind === 'present' && current.text === text;
}

/**
 * Not every service supports a condition here, so the version is checked first. If the service rejects the condition,
 * the request is repeated without it.
 */
async function remove(object: S3Object, version: string): Promise<SlotWrite> {
  const current = await read(object);
  if (current.kind === 'failed') return fail(current.fault);
  if (current.kind === 'absent' || current.version !== version) return ok('overtaken');
  let answer = await removeObject(object, version);
  if (!answer.ok && answer.error.status === 501) answer = await removeObject(object, undefined);
  if (answer.ok || isMissing(answer.error)) return ok('done');
  return isConflict(answer.error) ? ok('overtaken') : answer;
}

/** Without a `version`, the object is removed whatever it holds. */
export function removeObject(
  object: S3Object,
  version: string | undefined,
): Promise<Result<unknown, S3Fault>> {
  return send(object, 'remove', ({ sdk, client }, address) =>
    client.send(new sdk.DeleteObjectCommand({ ...address, IfMatch: version })),
  );
}

export function isMissing({ status, errorCode }: S3Fault): boolean {
  return status === 404 && errorCode === 'NoSuchKey';
}

function isConflict({ status }: S3Fault): boolean {
  return status === 412 || status === 409;
}
