/**
 * Sends the requests of the SDK through `Machine.fetch`, which limits their time and size. Proxies and certificates
 * are chosen as in the AWS CLI; the SDK leaves both to its caller.
 */
import type { HttpFailure, HttpRequest } from '../../../base/platform/machine.js';
import { findRoute } from '../../../base/platform/network-route.js';
import { overlay } from '../../../base/platform/system.js';
import type { HttpRequest as SdkRequest, HttpResponse as SdkResponse } from './sdk-exports.js';
import type { AwsSession } from './session.js';

export interface Transport {
  handle(request: SdkRequest): Promise<{ response: SdkResponse }>;
}

/** A request without a usable response. */
export class NoResponseError extends Error {
  /** Makes the SDK send the request again. */
  readonly $retryable: object | undefined;

  constructor(
    readonly reason: HttpFailure,
    readonly isProxied: boolean,
  ) {
    super(reason.detail);
    this.$retryable = reason.failure === 'too-large' ? undefined : {};
  }
}

const timeoutMilliseconds = 10_000;

/** The response headers that the SDK or `faults.ts` reads. */
const plainHeaders = [
  'content-type',
  'date',
  'etag',
  'retry-after',
  'x-amz-bucket-region',
  'x-amz-retry-after',
  'x-amz-version-id',
  'x-amzn-errortype',
];
const checksumHeaders = ['crc32', 'crc32c', 'crc64nvme', 'sha1', 'sha256'].map(
  (name) => `x-amz-checksum-${name}`,
);

export function openTransport(session: AwsSession): Transport {
  return { handle: (request) => send(session, request) };
}

async function send(session: AwsSession, request: SdkRequest): Promise<{ response: SdkResponse }> {
  const { system, sdk, env, profile } = session;
  const { protocol, hostname, port, path, headers } = request;
  const query = sdk.buildQueryString(request.query);
  const url = `${protocol}//${hostname}${port === undefined ? '' : `:${port}`}${path}${query === '' ? '' : `?${query}`}`;
  const bundle = env.AWS_CA_BUNDLE ?? profile.settings?.ca_bundle;
  const route = findRoute(
    // The AWS CLI does not use `ALL_PROXY`.
    overlay(system, { env: { ...env, AWS_CA_BUNDLE: bundle, ALL_PROXY: '', all_proxy: '' } }),
    new URL(url),
    ['AWS_CA_BUNDLE', 'REQUESTS_CA_BUNDLE'],
  );
  if (!route.ok) throw new Error(route.error);
  const body = request.body as string | Uint8Array | undefined;
  const response = await system.machine().fetch({
    method: request.method as HttpRequest['method'],
    url,
    headers,
    ...(body !== undefined && {
      body: Buffer.from(body).toString(),
    }),
    timeoutMilliseconds,
    route: route.value,
  });
  if (!('status' in response)) throw new NoResponseError(response, route.value.proxy !== undefined);
  // A checksum covers the stored bytes, but the body has been decompressed.
  const names =
    response.header('content-encoding') === undefined
      ? [...plainHeaders, ...checksumHeaders]
      : plainHeaders;
  const received = names.flatMap((name) => {
    const value = response.header(name);
    return value === undefined ? [] : [[name, value] as const];
  });
  const bytes = Buffer.from(response.bytes ?? response.body);
  return {
    response: new sdk.HttpResponse({
      statusCode: response.status,
      headers: Object.fromEntries(received),
      body: process.getBuiltinModule('node:stream').Readable.from([bytes], { objectMode: false }),
    }),
  };
}
