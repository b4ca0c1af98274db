/** The part of the APIs of GitHub and GitLab that manages the comments on request 7. */
import { createServer, type IncomingMessage, type RequestListener } from 'node:http';
import { createServer as createSecureServer, type ServerOptions } from 'node:https';
import { json } from 'node:stream/consumers';
import { listen } from '../loopback-tls.js';

interface Comment {
  body: string;
  readonly isOwn: boolean;
  /** GitLab leaves it out after it has cut a page. */
  readonly isHidden?: boolean;
}

interface Answer {
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly text?: string;
}

export interface ReviewServer {
  /** The APIs are below `/github` and `/gitlab`, and accept the token `secret`. */
  readonly url: string;
  readonly port: number;
  readonly comments: Comment[];
  /** The first answers the next request that fits it, by default with 502, after or without doing the work. */
  readonly faults: (Answer & { readonly request: RegExp; readonly isDone?: boolean })[];
  readonly close: () => void;
}

const listPaths = [
  '/github/repos/acme/fleet/issues/7/comments',
  '/gitlab/projects/3/merge_requests/7/notes',
];
const update =
  /^(?:PATCH \/github\/repos\/acme\/fleet\/issues\/comments|PUT \/gitlab\/projects\/3\/merge_requests\/7\/notes)\/(\d+)$/;
const refusal: Answer = { status: 403, text: '{"message": "Resource not accessible"}' };

/** With an `identity`, it speaks HTTPS. */
export async function startReviewServer(identity?: ServerOptions): Promise<ReviewServer> {
  const comments: Comment[] = [];
  const faults: ReviewServer['faults'] = [];
  const choose = async (request: IncomingMessage): Promise<Answer> => {
    const fault = faults[0]?.request.test(`${request.method ?? ''} ${request.url ?? ''}`)
      ? faults.shift()
      : undefined;
    if (fault === undefined) return await answer(request, comments);
    if (fault.isDone) await answer(request, comments);
    return { status: 502, ...fault };
  };
  const serve: RequestListener = (request, response) => {
    void choose(request).then(({ status = 200, headers, text }) => {
      response.writeHead(status, { connection: 'close', ...headers }).end(text);
    });
  };
  const server = identity ? createSecureServer(identity, serve) : createServer(serve);
  const port = await listen(server);
  const url = `${identity ? 'https' : 'http'}://127.0.0.1:${port}`;
  return { url, port, comments, faults, close: () => void server.close() };
}

async function answer(request: IncomingMessage, comments: Comment[]): Promise<Answer> {
  const { method = '', url = '', headers } = request;
  const { pathname, searchParams } = new URL(url, 'http://localhost');
  const reply = (value: object): Answer => ({ text: JSON.stringify(value) });
  if (headers.authorization !== 'Bearer secret' || !headers['user-agent']) return refusal;
  if (pathname === '/gitlab/user') return reply({ id: 1 });
  const edited = comments[Number(update.exec(`${method} ${pathname}`)?.[1])];
  if (edited !== undefined) return reply(Object.assign(edited, await json(request)));
  if (!listPaths.includes(pathname)) return refusal;
  if (method === 'POST')
    return reply({ id: comments.push({ ...((await json(request)) as Comment), isOwn: true }) - 1 });
  const [size, page] = [Number(searchParams.get('per_page')), Number(searchParams.get('page'))];
  const isGithub = pathname.startsWith('/github');
  const authorOf = (isOwn: boolean): object =>
    isGithub ? { user: { type: isOwn ? 'Bot' : 'User' } } : { author: { id: isOwn ? 1 : 2 } };
  const next: Record<string, string> = isGithub
    ? { link: `<${pathname}?page=${page + 1}>; rel="next"` }
    : { 'x-next-page': String(page + 1) };
  const shown = comments
    .map((comment, id) => ({ ...comment, id }))
    .slice((page - 1) * size, page * size)
    .flatMap(({ id, body, isOwn, isHidden }) => (isHidden ? [] : { id, body, ...authorOf(isOwn) }));
  return { ...reply(shown), headers: page * size < comments.length ? next : {} };
}
