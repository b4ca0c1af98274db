/**
 * Sends an HTTP request and reads the whole response. It uses `node:http` because `fetch` parses
 * responses with WebAssembly, which reserves 10 GB of address space and crashes the process under a
 * lower `ulimit -v`. Failures are returned, not thrown.
 */
import type { ClientRequest, IncomingMessage } from 'node:http';
import type { RequestOptions } from 'node:https';
import { routeThroughProxy } from './proxy-request.js';
import { maxResponseBytes } from './http-limits.js';

/** How a server is reached; see `network-route.ts`. */
export interface Route {
  /** The URL of a proxy, which may hold a password. */
  readonly proxy: string | undefined;
  /** Certificates in PEM that replace the built-in authorities. */
  readonly authorities?: string[];
}

export interface HttpRequest {
  readonly method: 'GET' | 'HEAD' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string;
  readonly route?: Route;
  /** The request fails if the response is not complete after this time. */
  readonly timeoutMilliseconds: number;
}

export interface HttpResponse {
  readonly status: number;
  /** Looks up a header by its lower-case name. */
  readonly header: (name: string) => string | undefined;
  /** The body with U+FFFD for invalid bytes. Content that is kept is decoded from `bytes`. */
  readonly body: string;
  readonly bytes?: Uint8Array;
}

/** The reason why there is no usable response. */
export interface HttpFailure {
  readonly failure: 'timeout' | 'network' | 'too-large';
  readonly detail: string;
}

/** Sends a request and reads the whole response. Redirects are returned, not followed. */
export function requestOverHttp({
  method,
  url,
  headers,
  body,
  route,
  timeoutMilliseconds,
}: HttpRequest): Promise<HttpResponse | HttpFailure> {
  const signal = AbortSignal.timeout(timeoutMilliseconds);
  return new Promise((resolve) => {
    const fail = (error: unknown): void => {
      resolve(
        signal.aborted
          ? {
              failure: 'timeout',
              detail: `no response within ${timeoutMilliseconds / 1000} seconds`,
            }
          : { failure: 'network', detail: describeError(error) },
      );
    };
    let outgoing: ClientRequest;
    try {
      const target = new URL(url);
      const direct: RequestOptions = { method, headers, signal, ca: route?.authorities };
      const options =
        route?.proxy === undefined ? direct : routeThroughProxy(route.proxy, target, direct);
      const { request } =
        (options.protocol ?? target.protocol) === 'https:'
          ? process.getBuiltinModule('node:https')
          : process.getBuiltinModule('node:http');
      outgoing = request(url, options, (response) => {
        readResponse(response).then(resolve, fail);
      });
    } catch (error) {
      fail(error);
      return;
    }
    // The proxy's library would present a refusal as the response of the server.
    outgoing.on('proxyConnect', ({ statusCode }: { readonly statusCode: number }) => {
      if (statusCode !== 200) fail(new Error(describeProxyRefusal(statusCode, url)));
    });
    outgoing.on('error', fail);
    outgoing.end(body);
  });
}

function describeProxyRefusal(status: number, url: string): string {
  const action = status === 407 ? 'requires a login for' : 'did not open';
  return `the proxy ${action} a connection to ${new URL(url).host} (${status})`;
}

async function readResponse(response: IncomingMessage): Promise<HttpResponse | HttpFailure> {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of response as AsyncIterable<Buffer>) {
    length += chunk.length;
    if (length > maxResponseBytes) return tooLarge();
    chunks.push(chunk);
  }
  const bytes = decompress(Buffer.concat(chunks), response.headers['content-encoding']);
  if (bytes === undefined) return tooLarge();
  return {
    status: response.statusCode ?? 0,
    header: (name) => {
      const value = response.headers[name];
      return Array.isArray(value) ? value.join(', ') : value;
    },
    body: bytes.toString(),
    bytes,
  };
}

function tooLarge(): HttpFailure {
  return { failure: 'too-large', detail: `the response is larger than ${maxResponseBytes} bytes` };
}

/** Decodes a body according to its `Content-Encoding`; undefined if the result is too large. */
function decompress(bytes: Buffer, encoding: string | undefined): Buffer | undefined {
  const { brotliDecompressSync, unzipSync } = process.getBuiltinModule('node:zlib');
  const limit = { maxOutputLength: maxResponseBytes };
  try {
    switch (bytes.length === 0 ? undefined : encoding?.trim().toLowerCase()) {
      case 'gzip':
      case 'x-gzip':
      case 'deflate':
        return unzipSync(bytes, limit);
      case 'br':
        return brotliDecompressSync(bytes, limit);
      default:
        return bytes;
    }
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE') return undefined;
    throw error;
  }
}

/**
 * Describes a network error for users. If several connection attempts failed, the first one is
 * reported.
 */
function describeError(error: unknown): string {
  const cause = error instanceof AggregateError ? (error.errors[0] as unknown) : error;
  if (!(cause instanceof Error)) return String(cause);
  const { code = '', message } = cause as NodeJS.ErrnoException;
  if (code === 'ECONNRESET') return 'the connection was closed before the response was complete';
  if (code.startsWith('HPE_')) return 'the server does not speak HTTP';
  if (code === 'ERR_SSL_WRONG_VERSION_NUMBER' || message.includes('wrong version number'))
    return 'the server does not speak HTTPS';
  if (code.startsWith('Z_')) return 'the response cannot be decompressed';
  // Node.js 24 recommends an option of its own, which users of this program cannot pass.
  return message === '' ? code : message.replace(/; if the root CA is installed locally.*/s, '');
}
