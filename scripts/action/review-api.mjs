/**
 * Sends the requests for the review comment to GitHub or GitLab, with the program's own HTTP client, and says what a
 * failure means. No message quotes the server's answer, which could repeat the token.
 */
import { rootCertificates } from 'node:tls';
import { findRoute, nodeSystem } from '../../dist/index.js';

const timeoutMilliseconds = 30_000;
/** What GitHub asks for if a rate limit names no time. The job does not wait longer than that. */
const minute = 60_000;

/**
 * A request that has failed. Its `kind` is one of:
 * - `passing`: the same request may succeed later. `pause` is the wait that the server has asked for, in milliseconds.
 * - `denied`: the token may not do this.
 * - `lasting`: anything else. `help` says what to do, if that is known.
 */
export class RequestFailure extends Error {
  constructor(message, { kind, pause, help }) {
    super(message);
    Object.assign(this, { kind, pause, help });
  }
}

/** Returns the response if its status is a success, and otherwise rejects with a `RequestFailure`. */
export async function request({ api, token, env }, [method, path], payload) {
  const url = api + path;
  const route = chooseRoute(env, new URL(url));
  const response = await nodeSystem.machine().fetch({
    method,
    url,
    headers: {
      authorization: `Bearer ${token}`,
      'content-type': 'application/json',
      // GitHub refuses a request without it.
      'user-agent': 'inventory-script',
    },
    body: payload && JSON.stringify(payload),
    route,
    timeoutMilliseconds,
  });
  if (response.status >= 200 && response.status < 300) return response;
  const { reason, ...meaning } =
    'failure' in response ? judgeSilence(response.detail) : judgeStatus(response);
  const way = route.proxy === undefined ? '' : ` through the proxy ${new URL(route.proxy).host}`;
  throw new RequestFailure(`${method} ${path}${way} failed ${reason}`, meaning);
}

/** Gets JSON that passes the test `fits`. An overloaded server or a proxy may send an empty body, or a page. */
export async function read(review, path, fits) {
  const { body, header } = await request(review, ['GET', path]);
  const value = parse(body);
  if (fits(value)) return { value, header };
  const answer = body.trim() === '' ? 'an empty answer' : 'an answer that is not from the API';
  throw new RequestFailure(`GET ${path} got ${answer}`, { kind: 'passing' });
}

function parse(text) {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** A job often names a private authority for another server, such as its Galaxy, so these add to the public ones. */
function chooseRoute(env, url) {
  const system = Object.create(nodeSystem, { env: { value: env } });
  const routes = [findRoute(system, url), findRoute(system, url, ['CI_SERVER_TLS_CA_FILE'])];
  const error = routes.find(({ ok }) => !ok)?.error;
  if (error !== undefined) throw new RequestFailure(error, { kind: 'lasting' });
  const { proxy } = routes[0].value;
  const named = routes.flatMap(({ value }) => value.authorities ?? []);
  return named.length === 0 ? { proxy } : { proxy, authorities: [...rootCertificates, ...named] };
}

function judgeSilence(detail) {
  const reason = `without an answer (${detail})`;
  if (detail.includes('requires a login'))
    return { reason, kind: 'lasting', help: 'put the login into the URL of the proxy' };
  if (!detail.includes('certificate')) return { reason, kind: 'passing' };
  const lacksAuthority = /self.signed|unable to (?:get|verify)/.test(detail);
  const help = 'for a private certificate authority, set SSL_CERT_FILE to its file';
  return { reason, kind: 'lasting', help: lacksAuthority ? help : undefined };
}

function judgeStatus(response) {
  const { status } = response;
  const reason = `with status ${status}`;
  const pause = readRateLimit(response);
  if (pause === undefined) {
    if (status >= 500 || status === 408) return { reason, kind: 'passing' };
    return { reason, kind: [401, 403, 404].includes(status) ? 'denied' : 'lasting' };
  }
  const limited = `${reason}, because of a rate limit`;
  if (pause <= minute) return { reason: limited, kind: 'passing', pause };
  const help = `run the job again in ${Math.ceil(pause / minute)} minutes`;
  return { reason: limited, kind: 'lasting', help };
}

/** The milliseconds until a rate limit ends, or undefined if there is none. GitHub also limits with 403. */
function readRateLimit({ status, header, body }) {
  if (status !== 403 && status !== 429) return undefined;
  const until = (time) => (Number.isNaN(time) ? minute : Math.max(0, time - Date.now()));
  const after = header('retry-after');
  if (after !== undefined)
    return /^\d+$/.test(after) ? Number(after) * 1000 : until(Date.parse(after));
  if (header('x-ratelimit-remaining') === '0')
    return until(Number(header('x-ratelimit-reset')) * 1000);
  return status === 429 || /rate limit/i.test(body) ? minute : undefined;
}
