/**
 * A state and its lock as two objects of an S3-compatible service. Every write is conditional: it names the version
 * that it replaces, so that the slower of two writers fails. A service that ignores conditions is detected when the
 * lock is taken, and rejected. A state is absent only if the service responds with `NoSuchKey`.
 * Loads late: only states in S3 need it.
 */
import { fail, ok, type Result } from '../../collections/result.js';
import type { HttpFailure, HttpResponse } from '../../platform/machine.js';
import type { System } from '../../platform/system.js';
import { awsSettings, type AwsSettings } from '../aws-settings.js';
import { locationOfState, type S3State } from '../declaration.js';
import { decodeState } from '../decode-state.js';
import { sendS3Request, type S3Answer } from '../s3-request.js';
import type { Backend, StateFault, History, Slot, SlotRead, SlotWrite } from '../slot.js';

interface S3Object {
  readonly system: System;
  readonly settings: AwsSettings;
  readonly declaration: S3State;
  readonly url: string;
  /** The name of the object in messages. */
  readonly name: string;
}

/** The backend of an S3 state, or why its settings are invalid. Sends no request. */
export function s3Backend(system: System, declaration: S3State): Result<Backend, StateFault> {
  const settings = awsSettings(system, declaration);
  if ('code' in settings) return fail(settings);
  const name = locationOfState(declaration);
  const objectFor = (key: string): S3Object => ({
    system,
    settings,
    declaration,
    url: urlOf(settings, declaration, key),
    name,
  });
  const state = slot(objectFor(declaration.key));
  const version = (serial: number): Slot =>
    slot(objectFor(`${declaration.key}.history/${serial}.json`));
  const lock = slot(objectFor(`${declaration.key}.lock`));
  return ok({
    location: name,
    state: () => state,
    lock: { ...lock, create: (text) => createVerifiedLock(lock, text, name) },
    history: {
      location: `${name} (below \`${declaration.key}.history/\`)`,
      list: () => listVersions(objectFor('')),
      read: (serial) => version(serial).read(),
      keep: (serial, text) => keep(version(serial), text),
      tidy: () => undefined,
      remove: async (serial) => {
        const versionRead = await version(serial).read();
        if (versionRead.kind === 'failed') return versionRead.fault;
        if (versionRead.kind === 'absent') return undefined;
        const removed = await version(serial).remove(versionRead.version);
        return removed.ok ? undefined : removed.error;
      },
    },
  });
}

function slot(s3Object: S3Object): Slot {
  return {
    read: () => read(s3Object),
    create: (text) => put(s3Object, { 'if-none-match': '*' }, text),
    replace: (version, text) => put(s3Object, { 'if-match': version }, text),
    remove: (version) => remove(s3Object, version),
  };
}

/** Writes a version, replacing one with the same serial. */
async function keep(version: Slot, text: string): Promise<StateFault | undefined> {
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
  return result.ok ? undefined : result.error;
}

/**
 * Lists the serials of earlier versions. `bucket` refers to the bucket itself, not to an object.
 */
async function listVersions(bucket: S3Object): Promise<Awaited<ReturnType<History['list']>>> {
  const prefix = `${bucket.declaration.key}.history/`;
  const serials: number[] = [];
  for (let next: string | undefined = ''; next !== undefined;) {
    const token = next === '' ? '' : `continuation-token=${encoded(next)}&`;
    const url = `${bucket.url}?${token}list-type=2&prefix=${encoded(prefix)}`;
    const { response } = await sendS3Request(bucket.system, bucket.settings, {
      method: 'GET',
      url,
      headers: {},
    });
    if ('failure' in response) return fail(unreachableFault(bucket, response));
    if (response.status !== 200) return fail(refusal(bucket, response, 'list'));
    for (const [, serial] of response.body.matchAll(/\/(\d{1,15})\.json<\/Key>/g))
      serials.push(Number(serial));
    next = /<NextContinuationToken>([^<]+)</.exec(response.body)?.[1];
  }
  return ok(serials.sort((a, b) => b - a));
}

/** Creates the lock, then tries to create it again, which must fail. This detects services that ignore conditions. */
async function createVerifiedLock(lock: Slot, text: string, name: string): Promise<SlotWrite> {
  const creation = await lock.create(text);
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

/** Removes the lock that was just created, or returns why it could not be removed. */
async function removeNewLock(lock: Slot): Promise<StateFault | undefined> {
  const read = await lock.read();
  if (read.kind === 'failed') return read.fault;
  const removed = read.kind === 'present' ? await lock.remove(read.version) : ok('done');
  return removed.ok ? undefined : removed.error;
}

async function read(s3Object: S3Object): Promise<SlotRead> {
  const { response } = await sendS3Request(s3Object.system, s3Object.settings, {
    method: 'GET',
    url: s3Object.url,
    headers: {},
  });
  if ('failure' in response) return { kind: 'failed', fault: unreachableFault(s3Object, response) };
  if (response.status === 200) {
    const version = response.header('etag');
    if (version !== undefined)
      return decodeState(s3Object.url, response.bytes ?? Buffer.from(response.body), version);
    return {
      kind: 'failed',
      fault: {
        code: 'state/unreadable',
        message: `the S3 server for ${s3Object.name} sends no \`ETag\`, so changes by other processes cannot be detected`,
      },
    };
  }
  if (response.status === 404 && errorCode(response) === 'NoSuchKey') return { kind: 'absent' };
  return { kind: 'failed', fault: refusal(s3Object, response, 'read') };
}

async function put(
  s3Object: S3Object,
  condition: Readonly<Record<string, string>>,
  text: string,
): Promise<SlotWrite> {
  const answer = await sendS3Request(s3Object.system, s3Object.settings, {
    method: 'PUT',
    url: s3Object.url,
    headers: { ...condition, 'content-type': 'application/json' },
    body: text,
  });
  const { response } = answer;
  if ('failure' in response)
    return (await wasWritten(s3Object, answer, text))
      ? ok('done')
      : fail(unansweredWriteFault(s3Object, response));
  if (response.status === 200 || response.status === 204) return ok('done');
  // With If-Match, the response for a missing object is 404.
  if (
    response.status === 412 ||
    response.status === 409 ||
    (response.status === 404 && errorCode(response) === 'NoSuchKey')
  ) {
    return (await wasWritten(s3Object, answer, text)) ? ok('done') : ok('overtaken');
  }
  return fail(refusal(s3Object, response, 'write'));
}

/** After a timeout, the service may still complete the write. */
function unansweredWriteFault(object: S3Object, failure: HttpFailure): StateFault {
  const fault = unreachableFault(object, failure);
  return failure.failure === 'timeout'
    ? { ...fault, help: 'run the same command again; it detects whether this write succeeded' }
    : fault;
}

/** Whether an earlier attempt succeeded, and only its response was lost. */
async function wasWritten(
  s3Object: S3Object,
  { attempts }: S3Answer,
  text: string,
): Promise<boolean> {
  if (attempts === 1) return false;
  const current = await read(s3Object);
  return current.kind === 'present' && current.text === text;
}

/**
 * Not every service supports a condition here, so the version is checked first. If the service rejects the condition,
 * the request is repeated without it.
 */
async function remove(s3Object: S3Object, version: string): Promise<SlotWrite> {
  const current = await read(s3Object);
  if (current.kind === 'failed') return fail(current.fault);
  if (current.kind === 'absent' || current.version !== version) return ok('overtaken');
  let { response } = await sendS3Request(s3Object.system, s3Object.settings, {
    method: 'DELETE',
    url: s3Object.url,
    headers: { 'if-match': version },
  });
  if ('status' in response && response.status === 501)
    ({ response } = await sendS3Request(s3Object.system, s3Object.settings, {
      method: 'DELETE',
      url: s3Object.url,
      headers: {},
    }));
  if ('failure' in response) return fail(unreachableFault(s3Object, response));
  if (response.status < 300) return ok('done');
  if (response.status === 412 || response.status === 409) return ok('overtaken');
  return response.status === 404 && errorCode(response) === 'NoSuchKey'
    ? ok('done')
    : fail(refusal(s3Object, response, 'remove'));
}

/** `https://bucket.s3.region.amazonaws.com/key`, or with the bucket in the path. */
function urlOf(
  { region, endpoint }: AwsSettings,
  { bucket, key, pathStyle }: S3State,
  objectKey = key,
): string {
  const base = new URL(
    endpoint ??
      `https://s3.${region}.${region.startsWith('cn-') ? 'amazonaws.com.cn' : 'amazonaws.com'}`,
  );
  const path = objectKey.split('/').map(encoded).join('/');
  const inPath = pathStyle ?? (endpoint !== undefined || bucket.includes('.'));
  const root = base.pathname.replace(/\/$/, '');
  return inPath
    ? `${base.origin}${root}/${bucket}/${path}`
    : `${base.protocol}//${bucket}.${base.host}${root}/${path}`;
}

/** Encodes text for a URL in the way that signatures require. */
function encoded(text: string): string {
  return encodeURIComponent(text).replace(
    /[!'()*]/g,
    (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
  );
}

function unreachableFault(
  { name, settings }: S3Object,
  { failure, detail }: HttpFailure,
): StateFault {
  const help =
    failure === 'network'
      ? `check the network connection and the ${settings.endpoint === undefined ? 'region' : 'endpoint'} \`${settings.endpoint ?? settings.region}\``
      : undefined;
  return {
    code: 'state/unreachable',
    message: `the state ${name} cannot be reached: ${detail}`,
    help,
  };
}

type S3Operation = 'read' | 'list' | 'write' | 'remove';

const participles: Readonly<Record<S3Operation, string>> = {
  read: 'read',
  list: 'listed',
  write: 'written',
  remove: 'removed',
};

const subjects: Readonly<Record<S3Operation, string>> = {
  read: 'state',
  list: 'earlier versions of',
  write: 'state',
  remove: 'lock on',
};

const permissions: Readonly<Record<S3Operation, string>> = {
  read: '`s3:GetObject`, and `s3:ListBucket` to detect a missing state',
  list: '`s3:ListBucket`',
  write: '`s3:PutObject` and `s3:DeleteObject`, for the state and its lock',
  remove: '`s3:DeleteObject` on the lock',
};

/** Converts an error response to a fault. A missing object is handled elsewhere. */
function refusal(s3Object: S3Object, response: HttpResponse, operation: S3Operation): StateFault {
  const { name, declaration, settings } = s3Object;
  const code = errorCode(response);
  const statusText = `${response.status}${code === undefined ? '' : ` ${code}`}`;
  const region =
    response.header('x-amz-bucket-region') ?? /<Region>([^<]+)<\/Region>/.exec(response.body)?.[1];
  const summary = `the ${subjects[operation]} ${name} cannot be ${participles[operation]}`;
  if (code === 'NoSuchBucket')
    return {
      code: 'state/settings',
      message: `bucket \`${declaration.bucket}\` of the state ${name} does not exist`,
      help: 'create the bucket, or fix `bucket`, `endpoint` or the account',
    };
  if (
    region !== undefined &&
    region !== settings.region &&
    [301, 307, 400].includes(response.status)
  ) {
    return {
      code: 'state/settings',
      message: `the bucket \`${declaration.bucket}\` is in the region \`${region}\`, not in \`${settings.region}\``,
      help: `set \`region: ${region}\` in \`state\``,
    };
  }
  if (response.status === 403 && (code === undefined || code === 'AccessDenied')) {
    const reason =
      operation === 'read'
        ? 'access denied, or the state is missing and the credentials cannot list the bucket'
        : 'access denied';
    return {
      code: 'state/forbidden',
      message: `${summary}: ${reason} (${statusText})`,
      help: `grant the credentials ${permissions[operation]}`,
    };
  }
  if (response.status === 401 || response.status === 403)
    return {
      code: 'state/forbidden',
      message: `${summary}: the service rejected the credentials (${statusText})`,
      help: credentialHelp[code ?? ''],
    };
  if (response.status === 501 && operation !== 'remove')
    return {
      code: 'state/settings',
      message: `${summary}: the service does not support conditional writes (${statusText})`,
      help: 'use a service that supports conditional writes, or keep the state in a file',
    };
  if (response.status === 404)
    return {
      code: 'state/settings',
      message: `${summary}: unexpected response ${statusText}`,
      help: `check that \`${settings.endpoint ?? ''}\` is the endpoint of an S3-compatible service`,
    };
  return {
    code: 'state/unreachable',
    message: `${summary}: the service responded with ${statusText}`,
  };
}

/** What to do if the service rejects the credentials, by error code. */
const credentialHelp: Readonly<Record<string, string>> = {
  RequestTimeTooSkewed: 'correct the clock of this machine',
  ExpiredToken: 'the session token has expired; get a new one',
  InvalidAccessKeyId: 'check that the access key belongs to this service',
  SignatureDoesNotMatch: 'check the secret access key',
};

/** The error code in the XML of a response. */
function errorCode({ body }: HttpResponse): string | undefined {
  return /<Code>([^<]+)<\/Code>/.exec(body)?.[1];
}
