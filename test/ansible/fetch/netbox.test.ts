/** NetBox as a source: the recorded answers of a real one, and servers on loopback that misbehave. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect } from 'chai';
import { createFleet, listedHosts, type Fleet } from '../../support/inventory/live-fleet.js';
import {
  checkNetboxCase,
  netboxCases,
  recordingPath,
  type Recording,
} from '../../support/inventory/netbox-cases.js';

describe('the recorded answers of NetBox', function () {
  const recording = JSON.parse(readFileSync(recordingPath, 'utf8')) as Recording;

  for (const example of netboxCases)
    it(`lead to the same result for ${example.title}`, async () => {
      const answers = [...(recording[example.title] ?? [])];
      await checkNetboxCase(example, 'http://netbox.invalid', ({ url }) => {
        const [path = '', status = 0, body = ''] = answers.shift() ?? [];
        expect(url).to.equal(`http://netbox.invalid${path}`);
        return Promise.resolve({ status, body, header: () => undefined });
      });
      expect(answers).to.deep.equal([]);
    });
});

describe('a source of the type netbox', function () {
  const token = 'nbt_key.secret-part';
  const servers: Server[] = [];
  afterEach(() => {
    for (const server of servers.splice(0)) server.close().closeAllConnections();
  });

  type Answer = (response: ServerResponse) => unknown;
  const page =
    (id: number, next: string | null = null): Answer =>
    (response) =>
      response.end(JSON.stringify({ next, results: [{ id, name: `box${id}` }] }));
  const status =
    (code: number, headers = {}, body = ''): Answer =>
    (response) =>
      response.writeHead(code, headers).end(body);

  /** Gives the answers in order, and repeats the last. */
  async function serve(...answers: Answer[]): Promise<{ url: string; seen: IncomingMessage[] }> {
    const seen: IncomingMessage[] = [];
    const server = createServer((request, response) => {
      answers[Math.min(seen.push(request), answers.length) - 1]?.(response);
    });
    servers.push(server);
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, seen };
  }

  function fleetAt(url: string, timeout = '20s'): Fleet {
    const fleet = createFleet(`host_sources:
  boxes: {type: netbox, url: "${url}", max_age: 0s, timeout: ${timeout}, fields: {name: hostname}}
hosts:
  - {each: boxes, name: "\${boxes.name}"}
`);
    fleet.env.NETBOX_TOKEN = token;
    return fleet;
  }

  it('asks only for the keys that it needs, below the path of `url`', async () => {
    const { url, seen } = await serve(page(1));
    await fleetAt(`${url}/netbox/api/`).run('--list');
    expect(seen.map((request) => [request.url, request.headers.authorization])).to.deep.equal([
      [
        '/netbox/api/dcim/devices/?limit=1000&ordering=id&fields=id%2Cname&exclude=config_context',
        `Bearer ${token}`,
      ],
    ]);
  });

  it('follows neither a link nor a redirect to another origin', async () => {
    const other = await serve(page(9));
    const linking = await serve(page(1, `${other.url}/api/dcim/devices/`), page(2));
    expect(listedHosts(await fleetAt(linking.url).run('--list'))).to.deep.equal(['box1', 'box2']);
    const moved = await serve((response) =>
      response.writeHead(302, { location: `${other.url}${response.req.url ?? ''}` }).end(),
    );
    expect((await fleetAt(moved.url).run('--list')).stderr).to.include('which is not followed');
    expect(other.seen).to.deep.equal([]);
  });

  it('repeats a request after an overload or a lost connection', async () => {
    const busy = { 'retry-after': '0' };
    const { url } = await serve(
      (response) => response.destroy(),
      status(429, busy),
      status(503, busy),
      page(1),
    );
    expect(listedHosts(await fleetAt(url).run('--list'))).to.deep.equal(['box1']);
  });

  for (const stored of ['true', undefined])
    for (const value of ['0', '1', '"TRUE"', '"yes"', 'true', '"True"'])
      it(`checks the value ${value} of a switch that is ${stored ?? 'not set'} on the first object`, async () => {
        const { url } = await serve((response) => {
          const wanted = /[?&]cf_retired=([Tt]rue|[Ff]alse)\b/.exec(response.req.url ?? '')?.[1];
          const isShown = wanted === undefined || wanted.toLowerCase() === stored;
          const results = isShown ? [{ id: 1, name: 'box1' }] : [];
          response.end(JSON.stringify({ next: null, results }));
        });
        const { exitCode, stderr } = await fleetAt(url, `20s, filter: {cf_retired: ${value}}`).run(
          '--list',
        );
        expect(exitCode, stderr).to.equal(stored !== undefined && /[Tt]rue/.test(value) ? 0 : 1);
        expect(stderr.includes('ignores the filter')).to.equal(!/[Tt]rue/.test(value));
      });

  for (const [wanted, hosts] of [
    ['prod', ['box1', 'box3']],
    ['[prod, preprod]', ['box1', 'box2', 'box3']],
  ] as const)
    it(`keeps only whole matches of the custom text ${wanted}`, async () => {
      const { url } = await serve((response) => {
        const query = new URLSearchParams(response.req.url);
        if (query.get('cf_env') === '\0')
          return response.writeHead(400).end('{"cf_env": ["Null characters are not allowed."]}');
        const results = ['prod', 'preprod', 'Prod', 'prod-old'].map((env, index) => ({
          id: index + 1,
          name: `box${index + 1}`,
          ...(query.get('fields')?.includes('custom_fields') && { custom_fields: { env } }),
        }));
        return response.end(JSON.stringify({ next: null, results }));
      });
      const fleet = fleetAt(url, `20s, filter: {cf_env: ${wanted}}`);
      expect(listedHosts(await fleet.run('--list'))).to.deep.equal(hosts);
    });

  const failures: readonly (readonly [string, Answer[], string])[] = [
    ['stays overloaded', [status(503, { 'retry-after': '0' })], 'status 503'],
    ['asks for a pause beyond the timeout', [status(429, { 'retry-after': '999' })], 'status 429'],
    ['fails on the second page', [page(1, 'more'), status(500)], 'status 500'],
    ['repeats a page', [page(1, 'more')], 'order of IDs'],
    ['shows a login page', [status(200, {}, '<html>')], 'is not a list of NetBox'],
    ['is behind a firewall that refuses', [status(403, {}, '<html>')], 'answers with status 403'],
    ['quotes the token', [status(403, {}, `{"detail": "bad ${token}"}`)], 'bad [token]'],
  ];
  for (const [what, answers, cause] of failures)
    it(`fails if the server ${what}`, async () => {
      const result = await fleetAt((await serve(...answers)).url).run('--list');
      expect(result).to.include({ exitCode: 1, stdout: '' });
      expect(result.stderr).to.include(cause).and.not.include('secret-part');
    });

  it('ends at its timeout', async () => {
    const { url } = await serve(() => undefined);
    expect((await fleetAt(url, '50ms').run('--list')).stderr).to.include('timeout of 50ms');
  });

  it('sends nothing without a usable token or address', async () => {
    const { url, seen } = await serve(page(1));
    for (const [value, problem] of [
      [undefined, 'NETBOX_TOKEN is not set'],
      ['secret\npart', 'characters that no token has'],
    ] as const) {
      const fleet = fleetAt(url);
      fleet.env.NETBOX_TOKEN = value;
      expect((await fleet.run('--list')).stderr).to.include(problem);
    }
    for (const wrong of [url.slice(7), `${url}/?site=a`, url.replace('//', '//:secret@')])
      expect((await fleetAt(wrong).run('--list')).stderr).to.include('`url`: expected');
    expect(seen).to.deep.equal([]);
  });

  it('uses the proxy of the environment, except for `no_proxy`', async () => {
    const [netbox, proxy] = [await serve(page(1)), await serve(page(2))];
    const fleet = fleetAt(netbox.url);
    fleet.env.HTTP_PROXY = proxy.url.replace('//', '//anna:p%40ss@');
    for (const [exceptions, host] of [
      ['', 'box2'],
      ['example.org,127.0.0.1:1, 27.0.0.1', 'box2'],
      ['example.org, 127.0.0.1', 'box1'],
      [netbox.url.slice(7), 'box1'],
      ['127.0.0.0/8', 'box1'],
      ['*', 'box1'],
    ] as const) {
      fleet.env.no_proxy = exceptions;
      expect(listedHosts(await fleet.run('--list')), exceptions).to.deep.equal([host]);
    }
    expect(proxy.seen[0]?.url).to.include(`${netbox.url}/api/`);
    expect(proxy.seen[0]?.headers['proxy-authorization']).to.equal(`Basic ${btoa('anna:p@ss')}`);
  });
});
