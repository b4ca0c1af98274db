/** HTTP requests: responses are returned unchanged, and every kind of failure is reported. */
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { createServer as createTcpServer, type AddressInfo, type Server } from 'node:net';
import { gzipSync } from 'node:zlib';
import { expect } from 'chai';
import {
  requestOverHttp,
  type HttpFailure,
  type HttpResponse,
} from '../../../src/base/platform/http-request.js';

const servers: Server[] = [];

async function listening(server: Server): Promise<string> {
  servers.push(server);
  await new Promise<void>((resolve) => {
    server.listen(0, '127.0.0.1', resolve);
  });
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
}

const serve = (answer: (request: IncomingMessage, response: ServerResponse) => void) =>
  listening(createServer(answer));

function get(url: string, timeoutMilliseconds = 20_000): Promise<HttpResponse | HttpFailure> {
  return requestOverHttp({ method: 'GET', url, headers: {}, timeoutMilliseconds });
}

describe('an HTTP request', () => {
  afterEach(() => {
    for (const server of servers.splice(0)) server.close();
  });

  it('sends method, headers and body, and returns status, headers and body', async () => {
    const url = await serve((request, response) => {
      const chunks: Buffer[] = [];
      request.on('data', (chunk: Buffer) => chunks.push(chunk));
      request.on('end', () => {
        const { method, headers } = request;
        response.setHeader('ETag', '"1"');
        response.setHeader('Vary', ['a', 'b']);
        response.end(
          `${method ?? ''} ${String(headers['x-a'])} ${String(headers['content-length'])} ${Buffer.concat(chunks).toString()}`,
        );
      });
    });
    const answer = await requestOverHttp({
      method: 'PUT',
      url,
      headers: { 'x-a': 'b' },
      body: 'größe 🙂',
      timeoutMilliseconds: 20_000,
    });
    expect(answer).to.include({ status: 200, body: 'PUT b 12 größe 🙂' });
    if ('failure' in answer) return;
    expect([answer.header('etag'), answer.header('vary'), answer.header('nothing')]).to.deep.equal([
      '"1"',
      'a, b',
      undefined,
    ]);
  });

  it('returns redirects and error responses unchanged', async () => {
    const url = await serve((request, response) => {
      response.writeHead(request.url === '/' ? 301 : 503, { Location: '/there' }).end('elsewhere');
    });
    expect(await get(url)).to.include({ status: 301, body: 'elsewhere' });
    expect(await get(`${url}there`)).to.include({ status: 503, body: 'elsewhere' });
  });

  it('decompresses a response, up to the size limit', async () => {
    const url = await serve((request, response) => {
      response.setHeader('Content-Encoding', 'gzip');
      if (request.url === '/') response.end(gzipSync('text'));
      else if (request.url === '/large') response.end(gzipSync(Buffer.alloc(65 * 1024 * 1024)));
      else response.end('text');
    });
    expect(await get(url)).to.include({ status: 200, body: 'text' });
    expect(await get(`${url}large`)).to.deep.equal({
      failure: 'too-large',
      detail: 'the response is larger than 67108864 bytes',
    });
    expect(await get(`${url}plain`)).to.deep.equal({
      failure: 'network',
      detail: 'the response cannot be decompressed',
    });
  });

  it('rejects a response that is too large', async () => {
    const piece = Buffer.alloc(1024 * 1024);
    const url = await serve((_, response) => {
      const write = (): void => {
        while (response.write(piece));
        response.once('drain', write);
      };
      write();
    });
    expect(await get(url)).to.deep.equal({
      failure: 'too-large',
      detail: 'the response is larger than 67108864 bytes',
    });
  });

  it('reports a timeout before or during the response', async () => {
    const url = await serve((request, response) => {
      if (request.url !== '/') response.write('begun');
    });
    for (const target of [url, `${url}begun`])
      expect(await get(target, 200)).to.deep.equal({
        failure: 'timeout',
        detail: 'no response within 0.2 seconds',
      });
  });

  it('reports why there is no response', async () => {
    const closing = await serve((request, response) => {
      if (request.url === '/') request.socket.destroy();
      else {
        response.writeHead(200, { 'Content-Length': '100' }).write('part');
        setTimeout(() => request.socket.destroy(), 20);
      }
    });
    const mailServer = await listening(createTcpServer((socket) => socket.end('220 mail\r\n')));
    const gone = await serve(() => undefined);
    await new Promise((resolve) => servers.pop()?.close(resolve));
    const reasons: [url: string, detail: RegExp][] = [
      [closing, /^the connection was closed before the response was complete$/],
      [`${closing}part`, /^the connection was closed before the response was complete$/],
      [mailServer, /^the server does not speak HTTP$/],
      [closing.replace('http:', 'https:'), /^the server does not speak HTTPS$/],
      [gone, /^connect ECONNREFUSED 127\.0\.0\.1:\d+$/],
    ];
    for (const [url, detail] of reasons) {
      const answer = await get(url);
      expect(answer, url).to.have.property('failure', 'network');
      expect('failure' in answer && answer.detail).to.match(detail);
    }
  });

  it('reports which header cannot be sent', async () => {
    const answer = await requestOverHttp({
      method: 'GET',
      url: 'http://127.0.0.1:9/',
      headers: { 'x-amz-security-token': 'a\nb' },
      timeoutMilliseconds: 1000,
    });
    expect(answer).to.have.property('failure', 'network');
    expect('failure' in answer && answer.detail).to.include('x-amz-security-token');
  });
});
