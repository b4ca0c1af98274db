/** `apply` and `state purge` on a bucket in memory that treats conditions in its own way, or loses responses. */
import { expect } from 'chai';
import type { HttpFailure, HttpRequest, HttpResponse } from '../../../src/base/platform/machine.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

type Answer = HttpResponse | HttpFailure;
/** Answers a request for a key, perhaps by passing it to the bucket. */
type Quirk = (
  request: HttpRequest,
  key: string,
  pass: (request: HttpRequest) => HttpResponse,
) => Answer;

const respond = (status: number, body = '', etag?: string): HttpResponse => ({
  status,
  body,
  header: (name) => (name === 'etag' ? etag : undefined),
});
const refuse = (status: number, code: string): HttpResponse =>
  respond(status, `<Error><Code>${code}</Code></Error>`);

function openBucket(): {
  readonly objects: Map<string, string>;
  readonly run: (line: string, quirk?: Quirk) => ReturnType<typeof runCommandLine>;
} {
  const objects = new Map<string, string>();
  const state = 'state: {type: s3, bucket: states, key: k, endpoint: "http://127.0.0.1:1"}\n';
  const system = memorySystem(
    { '/net/inventory.yaml': `hosts: []\nexports: {a: {type: string}}\n${state}` },
    {
      cwd: '/net',
      env: { AWS_ACCESS_KEY_ID: 'A', AWS_SECRET_ACCESS_KEY: 's', AWS_MAX_ATTEMPTS: '2' },
    },
  );
  const keyOf = ({ url }: HttpRequest): string => new URL(url).pathname.replace(/^\/states\/?/, '');
  const serve = (request: HttpRequest): HttpResponse => {
    const { method, headers, body = '' } = request;
    const key = keyOf(request);
    const listed = [...objects.keys()].map((name) => `<Contents><Key>${name}</Key></Contents>`);
    if (key === '') return respond(200, `<ListBucketResult>${listed.join('')}</ListBucketResult>`);
    const text = objects.get(key);
    const tag = `"${system.machine().sha256(text ?? '')}"`;
    if (text === undefined && (method === 'GET' || 'if-match' in headers))
      return refuse(404, 'NoSuchKey');
    if (method === 'GET') return respond(200, text, tag);
    if ((headers['if-match'] ?? tag) !== tag || (text !== undefined && 'if-none-match' in headers))
      return refuse(412, 'PreconditionFailed');
    if (method === 'PUT') objects.set(key, body);
    else objects.delete(key);
    return respond(200);
  };
  return {
    objects,
    run(line, quirk = serve) {
      const fetch = (request: HttpRequest): Promise<Answer> =>
        Promise.resolve(quirk(request, keyOf(request), serve));
      const machine = { ...system.machine(), fetch, sleep: () => Promise.resolve() };
      return runCommandLine({ ...system, machine: () => machine }, line.split(' '));
    },
  };
}

describe('a bucket that', () => {
  const quirks: Record<string, Quirk> = {
    'compares `If-Match` only without quotes': (request, _, pass) => {
      const tag = request.headers['if-match'];
      if (tag === undefined) return pass(request);
      return pass({ ...request, headers: { ...request.headers, 'if-match': `"${tag}"` } });
    },
    'sends weak tags': (request, _, pass) => {
      const { status, body, header } = pass(request);
      return respond(status, body, `W/${header('etag') ?? ''}`);
    },
    'requires `If-Match` for each deletion': (request, _, pass) =>
      request.method === 'DELETE' && !('if-match' in request.headers)
        ? refuse(403, 'AccessDenied')
        : pass(request),
  };
  for (const [title, quirk] of Object.entries(quirks))
    it(`${title} works`, async () => {
      const { objects, run } = openBucket();
      for (const line of ['apply --set a=first', 'apply --set a=second', 'state purge'])
        expect(await run(line, quirk)).to.include({ exitCode: 0, stderr: '' });
      expect([...objects.keys()]).to.deep.equal(['k']);
      expect(objects.get('k')).to.include('second');
    });

  /** The error of a second `apply`, and whether it has written. */
  async function applyAgain(quirk: Quirk): Promise<[stderr: string, isWritten: boolean]> {
    const { objects, run } = openBucket();
    await run('apply --set a=first');
    const { exitCode, stderr } = await run('apply --set a=second', quirk);
    expect(exitCode).to.equal(1);
    return [stderr, objects.get('k')?.includes('second') === true];
  }

  const refusals: [title: string, key: string, status: number, message: string][] = [
    ['refuses every `If-Match`', 'k', 412, 'has not changed, but the service refuses `If-Match`'],
    ['refuses every `If-None-Match`', 'k.lock', 412, 'refuses to create one with `If-None-Match`'],
    ['does not take an earlier version', 'k.history/1.json', 409, 'the earlier version 1 of'],
  ];
  for (const [title, refused, status, message] of refusals)
    it(`${title} is named as the cause`, async () => {
      const [stderr, isWritten] = await applyAgain((request, key, pass) =>
        request.method === 'PUT' && key === refused ? refuse(status, 'Refused') : pass(request),
      );
      expect(stderr).to.include(message).and.not.include('another process');
      expect(isWritten).to.equal(false);
    });

  it('runs out of space at any write keeps the old state, and no lock', async () => {
    for (const writesLeft of [0, 1, 2, 3]) {
      const { objects, run } = openBucket();
      await run('apply --set a=old');
      const before = objects.get('k');
      let writes = 0;
      const { exitCode, stderr } = await run('apply --set a=new', (request, _, pass) =>
        request.method === 'PUT' && writes++ >= writesLeft
          ? refuse(403, 'QuotaExceeded')
          : pass(request),
      );
      expect(stderr).to.include('QuotaExceeded');
      expect([exitCode, objects.get('k'), objects.has('k.lock')]).to.deep.equal([1, before, false]);
      expect(await run('apply --set a=new')).to.include({ exitCode: 0, stderr: '' });
    }
  });

  it('has a rival who writes without the lock keeps the rival’s state', async () => {
    const [stderr, isWritten] = await applyAgain((request, key, pass) => {
      if (request.method === 'PUT' && key === 'k') pass({ ...request, body: 'theirs' });
      return pass(request);
    });
    expect(stderr).to.include('another process changed');
    expect(isWritten).to.equal(false);
  });

  it('loses a response and then fails gives an unknown result, and a way to find out', async () => {
    let isLost = false;
    const [stderr, isWritten] = await applyAgain((request, key, pass) => {
      if (key === 'k' && request.method === 'GET' && isLost) return refuse(503, 'SlowDown');
      const response = pass(request);
      if (key !== 'k' || request.method !== 'PUT' || isLost) return response;
      isLost = true;
      return { failure: 'timeout', detail: 'no response' };
    });
    expect(stderr).to.include('it is not known whether the new state was written');
    expect(stderr).to.match(/state show`: the new state has the serial 2/);
    expect(isWritten).to.equal(true);
  });

  for (const [status, cause] of [
    [403, 'a proxy or a firewall'],
    [407, 'the proxy requires a login'],
  ] as const)
    it(`is behind a proxy that answers ${status} is not blamed`, async () => {
      const [stderr] = await applyAgain(() => respond(status, '<html>no</html>'));
      expect(stderr).to.include(cause).and.not.include('s3:GetObject');
    });
});
