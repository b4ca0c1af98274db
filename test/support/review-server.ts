/** The part of the APIs of GitHub and GitLab that manages the comments on request 7. */
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';

interface Comment {
  body: string;
  readonly isOwn: boolean;
}

export interface ReviewServer {
  /** The APIs are below `/github` and `/gitlab`, and accept the token `secret`. */
  readonly url: string;
  readonly comments: Comment[];
  /** The first answers the next request that fits it with 502, after or without doing the work. */
  readonly faults: { readonly request: RegExp; readonly isDone: boolean }[];
  readonly close: () => void;
}

const listPaths = [
  '/github/repos/acme/fleet/issues/7/comments',
  '/gitlab/projects/3/merge_requests/7/notes',
];
const update =
  /^(?:PATCH \/github\/repos\/acme\/fleet\/issues\/comments|PUT \/gitlab\/projects\/3\/merge_requests\/7\/notes)\/(\d+)$/;

export async function startReviewServer(): Promise<ReviewServer> {
  const comments: Comment[] = [];
  const faults: ReviewServer['faults'] = [];
  const server = createServer((request, response) => {
    const fault = faults[0]?.request.test(`${request.method ?? ''} ${request.url ?? ''}`)
      ? faults.shift()
      : undefined;
    void (fault?.isDone === false ? Promise.resolve({}) : answer(request, comments)).then(
      (body) => {
        const status = body === undefined ? 403 : 200;
        response.writeHead(fault ? 502 : status, { connection: 'close' }).end(JSON.stringify(body));
      },
    );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  return { url: `http://127.0.0.1:${port}`, comments, faults, close: () => void server.close() };
}

/** Undefined to refuse the request. */
async function answer(request: IncomingMessage, comments: Comment[]): Promise<object | undefined> {
  const { method = '', url = '', headers } = request;
  const { pathname, searchParams } = new URL(url, 'http://localhost');
  if (headers.authorization !== 'Bearer secret') return undefined;
  if (pathname === '/gitlab/user') return { id: 1 };
  const edited = comments[Number(update.exec(`${method} ${pathname}`)?.[1])];
  if (edited !== undefined) return Object.assign(edited, await json(request));
  if (!listPaths.includes(pathname)) return undefined;
  if (method === 'POST')
    return { id: comments.push({ ...((await json(request)) as Comment), isOwn: true }) - 1 };
  const [size, page] = [Number(searchParams.get('per_page')), Number(searchParams.get('page'))];
  const authorOf = (isOwn: boolean): object =>
    pathname.startsWith('/github')
      ? { user: { type: isOwn ? 'Bot' : 'User' } }
      : { author: { id: isOwn ? 1 : 2 } };
  return comments
    .map(({ body, isOwn }, id) => ({ id, body, ...authorOf(isOwn) }))
    .slice((page - 1) * size, page * size);
}
