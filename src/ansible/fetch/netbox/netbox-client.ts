/**
 * Reads lists from NetBox's REST API, within the timeout of a source. The token goes only to the
 * origin of `url`, and is removed from every message of the server.
 */
import { fail, ok, type Result } from '../../../base/data/result.js';
import type { Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import type { HostSource } from '../../../inventory/model/host-source.js';
import { textAt } from '../../../inventory/model/read.js';
import type { HttpFailure, HttpResponse, Route } from '../../../base/platform/http-request.js';
import { findRoute } from '../../../base/platform/network-route.js';
import { maxFileBytes, type System } from '../../../base/platform/system.js';
import { nowhere } from '../../../base/source/source.js';
import { findEntry, type MapNode, type Node } from '../../../formats/yaml/node.js';
import { readPythonJson } from '../../../formats/yaml/read/json.js';
import { shorten } from '../../../base/text/shorten.js';
import { reportExceeded, reportFailedFetch } from '../read-input.js';

export type Query = readonly (readonly [name: string, value: string])[];

interface Page {
  readonly results: readonly Node[];
  readonly hasNext: boolean;
}

export interface FailedQuery {
  readonly fault: Diagnostic;
  /** The parameters whose values NetBox rejected. */
  readonly rejected?: readonly string[];
}

export type ListObjects = (query: Query) => Promise<Result<Page, FailedQuery>>;

interface Client {
  readonly system: System;
  readonly hostSource: HostSource;
  readonly objects: string;
  readonly endpoint: URL;
  readonly route: Route;
  readonly tokenVariable: string;
  readonly token: string;
  readonly deadline: number;
  receivedBytes: number;
}

const passingStatuses: ReadonlySet<number> = new Set([429, 502, 503, 504]);
const retryPauses = [250, 1000, 4000];
const maxRedirects = 3;

export function connectToNetbox(
  system: System,
  hostSource: HostSource,
): Result<ListObjects, Diagnostic> {
  const option = (key: string): string | undefined => textAt(hostSource.options, key)?.value;
  const objects = option('objects') ?? 'devices';
  const base = (option('url') ?? '').replace(/\/+$/, '').replace(/\/api$/, '');
  const endpoint = new URL(
    `${base}/api/${objects === 'devices' ? 'dcim' : 'virtualization'}/${objects}/`,
  );
  const tokenVariable = option('token_env') ?? 'NETBOX_TOKEN';
  const token = (system.env[tokenVariable] ?? '').trim().replace(/^(?:Token|Bearer) +/, '');
  if (!/^[!-~]+$/.test(token)) {
    const problem = token === '' ? 'is not set' : 'has characters that no token has';
    const help = 'set it to an API token of NetBox';
    return fail(reportFailedFetch(hostSource, `the variable ${tokenVariable} ${problem}`, help));
  }
  const route = findRoute(system, endpoint);
  if (!route.ok) return fail(reportFailedFetch(hostSource, route.error));
  const client: Client = {
    system,
    hostSource,
    objects,
    endpoint,
    route: route.value,
    tokenVariable,
    token,
    deadline: system.now() + hostSource.timeoutMilliseconds,
    receivedBytes: 0,
  };
  return ok((query) => listObjects(client, query));
}

async function listObjects(client: Client, query: Query): Promise<Result<Page, FailedQuery>> {
  let url = new URL(client.endpoint);
  for (const [name, value] of query) url.searchParams.append(name, value);
  for (let redirects = 0; ; redirects++) {
    const response = await requestPatiently(client, url);
    if ('failure' in response) return fail(describeFailure(client, response));
    client.receivedBytes += response.body.length;
    if (client.receivedBytes > maxFileBytes)
      return fail({ fault: reportExceeded(client.hostSource, 'output') });
    const location = response.status >= 300 && response.status < 400 && response.header('location');
    if (!location || !URL.canParse(location, url.href)) return readPage(client, response);
    const target = new URL(location, url);
    // Without the same query, the answer would not be the page that was asked for.
    if (target.origin !== url.origin || target.search !== url.search || redirects === maxRedirects)
      return fail(
        refuse(
          client,
          `${url.origin} redirects to ${target.origin}${target.pathname}, which is not followed`,
          'if NetBox is there, change `url`',
        ),
      );
    url = target;
  }
}

/** Repeats a request after a lost connection or an overload, and waits for `Retry-After`. */
async function requestPatiently(client: Client, url: URL): Promise<HttpResponse | HttpFailure> {
  const { system, token, route, deadline } = client;
  const machine = system.machine();
  for (let attempt = 0; ; attempt++) {
    const response = await machine.fetch({
      method: 'GET',
      url: url.href,
      headers: {
        authorization: `${token.startsWith('nbt_') ? 'Bearer' : 'Token'} ${token}`,
        accept: 'application/json',
        'accept-encoding': 'gzip',
        'user-agent': 'inventory-script',
      },
      route,
      timeoutMilliseconds: Math.max(1, Math.ceil(deadline - system.now())),
    });
    const usualPause = retryPauses[attempt];
    const mayPass =
      'failure' in response
        ? /connection was closed|ECONNREFUSED|EAI_AGAIN|EPIPE|ETIMEDOUT/.test(response.detail)
        : passingStatuses.has(response.status);
    if (!mayPass || usualPause === undefined) return response;
    const pause = ('failure' in response ? undefined : readPause(system, response)) ?? usualPause;
    if (system.now() + pause >= deadline) return response;
    await machine.sleep(pause);
  }
}

function readPause(system: System, response: HttpResponse): number | undefined {
  const text = response.header('retry-after') ?? '';
  const pause = /^\d+$/.test(text) ? Number(text) * 1000 : Date.parse(text) - system.now();
  return pause >= 0 ? pause : undefined;
}

function describeFailure(client: Client, { failure, detail }: HttpFailure): FailedQuery {
  if (failure === 'timeout') return { fault: reportExceeded(client.hostSource, 'time') };
  return refuse(
    client,
    `cannot read from ${describeServer(client)}: ${detail}`,
    detail.includes('certificate')
      ? 'for a private certificate authority, set SSL_CERT_FILE or REQUESTS_CA_BUNDLE to its file'
      : undefined,
  );
}

function describeServer({ endpoint, route: { proxy } }: Client): string {
  return endpoint.origin + (proxy === undefined ? '' : ` through the proxy ${new URL(proxy).host}`);
}

function readPage(client: Client, { status, body }: HttpResponse): Result<Page, FailedQuery> {
  const read = readPythonJson({ ...nowhere.source, text: body }, nowhere);
  const root = read.ok && read.value.kind === 'map' ? read.value : undefined;
  if (status !== 200) return fail(describeStatus(client, status, root));
  const [results, next] = ['results', 'next'].map((key) => root && findEntry(root, key)?.value);
  return results?.kind === 'list' && next !== undefined
    ? ok({ results: results.items, hasNext: next.kind !== 'null' })
    : fail(
        refuse(client, `the answer of ${client.endpoint.href} is not a list of NetBox`, urlHelp),
      );
}

const urlHelp = "`url` must be the address of NetBox's start page";

function describeStatus(client: Client, status: number, root: MapNode | undefined): FailedQuery {
  const entries = root?.entries ?? [];
  const reasons = entries.flatMap(({ key, value }) => {
    const text = value.kind === 'list' ? value.items[0] : value;
    return text?.kind === 'string' ? (key === 'detail' ? '' : `\`${key}\`: `) + text.value : [];
  });
  const cause = reasons.length === 0 ? '' : `: ${reasons.join('; ')}`;
  if (status === 400 && root !== undefined)
    return {
      ...refuse(client, `NetBox rejects the filter${cause}`),
      rejected: entries.map(({ key }) => key),
    };
  // A refusal without JSON comes from a proxy or a firewall.
  if ((status === 401 || status === 403) && root !== undefined)
    return refuse(
      client,
      `NetBox does not let the token in ${client.tokenVariable} read ${client.objects} (status ${status})${cause}`,
      'check that the token is whole and valid from this address, and that its user may view these objects',
    );
  const help = status === 404 ? urlHelp : undefined;
  return refuse(client, `${describeServer(client)} answers with status ${status}${cause}`, help);
}

function refuse({ hostSource, token }: Client, reason: string, help?: string): FailedQuery {
  const secret = token.slice(token.lastIndexOf('.') + 1) || token;
  const safe = reason.replaceAll(token, '[token]').replaceAll(secret, '[token]');
  return { fault: reportFailedFetch(hostSource, shorten(safe, 600), help) };
}
