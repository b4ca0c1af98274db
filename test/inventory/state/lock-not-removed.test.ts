/**
 * A lock that cannot be released causes a warning with the command that removes it, including the
 * inventory argument. The exit code depends only on whether the state was written.
 */
import { expect } from 'chai';
import type { HttpRequest, HttpResponse, Machine } from '../../../src/base/platform/machine.js';
import type { System } from '../../../src/base/platform/system.js';
import { runCommandLine, type CommandOutput } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

const state = '/fleet/net work/.inventory.state.json';
const exports = 'exports: {zone: {type: string}}\n';
const lockKey = 'network/state.json.lock';

type Answer = HttpResponse | { readonly failure: 'network'; readonly detail: string };

function answer(status: number, code = '', etag?: string, body?: string): HttpResponse {
  return {
    status,
    header: (name) => (name === 'etag' ? etag : undefined),
    body: body ?? (code === '' ? '' : `<Error><Code>${code}</Code></Error>`),
  };
}

/**
 * An in-memory S3 service that honours conditional requests. `refuse` can override its responses.
 */
function service(refuse: (request: HttpRequest, key: string) => Answer | undefined): {
  readonly objects: Map<string, string>;
  readonly fetch: Machine['fetch'];
} {
  const objects = new Map<string, string>();
  const etagOf = (text: string): string => `"${Buffer.from(text).toString('base64')}"`;
  const act = ({ method, headers, body = '' }: HttpRequest, key: string): Answer => {
    const text = objects.get(key);
    if (method === 'GET')
      return text === undefined ? answer(404, 'NoSuchKey') : answer(200, '', etagOf(text), text);
    const expected = headers['if-match'];
    if (headers['if-none-match'] === '*' && text !== undefined) return answer(412);
    if (expected !== undefined && (text === undefined || etagOf(text) !== expected))
      return answer(412);
    if (method === 'DELETE') objects.delete(key);
    else objects.set(key, body);
    return answer(method === 'DELETE' ? 204 : 200);
  };
  return {
    objects,
    fetch: (request) => {
      const key = decodeURIComponent(new URL(request.url).pathname).replace('/states/', '');
      return Promise.resolve(refuse(request, key) ?? act(request, key));
    },
  };
}

function systemWith(text: string, changes: (machine: Machine) => Partial<Machine>): System {
  const system = memorySystem(
    { '/fleet/net work/inventory.yaml': `hosts: []\n${text}${exports}` },
    {
      cwd: '/fleet',
      env: {
        AWS_ACCESS_KEY_ID: 'AKIDEXAMPLE',
        AWS_SECRET_ACCESS_KEY: 'secret',
        AWS_EC2_METADATA_DISABLED: 'true',
        HOME: '/home/anna',
      },
      now: () => Date.UTC(2026, 7, 1, 12),
    },
  );
  const machine = { ...system.machine(), ...changes(system.machine()) };
  return { ...system, machine: () => machine };
}

const s3 =
  'state: {type: s3, bucket: states, key: network/state.json, endpoint: "http://s3.test"}\n';
const args = ['apply', '-i', 'net work', '--set', 'zone=eu', '--no-color'];
const unlock = "`inventory-script -i 'net work' state unlock --force`";

/** Asserts that the warning is the only message. */
function expectWarning({ stderr }: CommandOutput, start: string): void {
  expect(stderr).to.match(
    /^net work\/inventory\.yaml:\S+ warning: .*\[state\/lock-not-removed\]\n$/,
  );
  expect(stderr).to.include(`warning: ${start}`);
  expect(stderr).to.include('other runs will wait for the lock until 2026-08-01T12:05:00Z');
  expect(stderr).to.include(`remove the lock with ${unlock}`);
}

describe('a lock that cannot be removed', () => {
  const location = 's3://states/network/state.json at http://s3.test';
  const refusals: readonly (readonly [string, Answer, string])[] = [
    [
      'the service forbids removing it',
      answer(403, 'AccessDenied'),
      `the lock on ${location} cannot be removed: access denied (403 AccessDenied)`,
    ],
    [
      'the service fails on every attempt to remove it',
      answer(500, 'InternalError'),
      `the lock on ${location} cannot be removed: the service responded with an error (500 InternalError)`,
    ],
    [
      'the service removes nothing',
      answer(405, 'MethodNotAllowed'),
      `the lock on ${location} cannot be removed: the service responded with an error (405 MethodNotAllowed)`,
    ],
    [
      'the service wrongly claims that the lock has changed',
      answer(409, 'OperationAborted'),
      `the lock on \`${location}\` cannot be removed: another process is changing it`,
    ],
    [
      'the network is gone by then',
      { failure: 'network', detail: 'connection reset' },
      `the state ${location} cannot be reached: connection reset`,
    ],
  ];
  for (const [title, refusal, message] of refusals) {
    it(`is reported if ${title}; the state is written, so the run succeeds`, async () => {
      const { objects, fetch } = service(({ method }) =>
        method === 'DELETE' ? refusal : undefined,
      );
      const output = await runCommandLine(
        systemWith(s3, () => ({ fetch })),
        args,
      );
      expect(output.exitCode).to.equal(0);
      expect(output.stdout).to.include('1 export changed; serial 1 in');
      expectWarning(output, message);
      expect([...objects.keys()].sort()).to.deep.equal(['network/state.json', lockKey]);
    });
  }

  it('is removed by the suggested command as soon as this is allowed', async () => {
    let isForbidden = true;
    const { objects, fetch } = service(({ method }) =>
      method === 'DELETE' && isForbidden ? answer(403, 'AccessDenied') : undefined,
    );
    const system = systemWith(s3, () => ({ fetch }));
    await runCommandLine(system, args);
    const command = ['-i', 'net work', 'state', 'unlock', '--force'];
    const refused = await runCommandLine(system, command);
    expect(refused.exitCode).to.equal(1);
    expect(refused.stderr)
      .to.include('cannot be removed: access denied (403 AccessDenied)')
      .and.to.include('grant the credentials `s3:DeleteObject` on the lock');
    isForbidden = false;
    expect((await runCommandLine(system, command)).exitCode).to.equal(0);
    expect([...objects.keys()]).to.deep.equal(['network/state.json']);
  });

  it('is reported together with the error if the state is not written either', async () => {
    const { fetch } = service(({ method }, key) =>
      method === 'DELETE' || (method === 'PUT' && key !== lockKey)
        ? answer(403, 'AccessDenied')
        : undefined,
    );
    const { exitCode, stdout, stderr } = await runCommandLine(
      systemWith(s3, () => ({ fetch })),
      args,
    );
    expect([exitCode, stdout]).to.deep.equal([1, '']);
    expect(stderr).to.match(
      /error: the state .* cannot be written: access denied .*\[state\/forbidden\]\n.*warning: .*\[state\/lock-not-removed\]\n$/,
    );
  });

  it('is reported if it is on a service without conditional writes', async () => {
    const { fetch } = service(({ method }) =>
      method === 'DELETE' ? answer(403, 'AccessDenied') : undefined,
    );
    const careless: Machine['fetch'] = (request) =>
      fetch(request.method === 'PUT' ? { ...request, headers: {} } : request);
    const { exitCode, stderr } = await runCommandLine(
      systemWith(s3, () => ({ fetch: careless })),
      args,
    );
    expect(exitCode).to.equal(1);
    expect(stderr).to.match(
      /error: the S3 server for .* ignores `If-None-Match`.*\[state\/settings\]\n.*warning: .*\[state\/lock-not-removed\]\n$/,
    );
  });

  it('is reported if it is a file that may not be removed', async () => {
    const system = systemWith('', (machine) => ({
      remove: (path) =>
        path === `${state}.lock`
          ? { failure: 'forbidden', detail: 'permission denied' }
          : machine.remove(path),
    }));
    const output = await runCommandLine(system, args);
    expect(output.exitCode).to.equal(0);
    expect(output.stdout).to.include('1 export changed; serial 1 in');
    expectWarning(output, `the lock \`${state}.lock\` cannot be removed: permission denied`);
    expect(output.stderr).to.include('make `/fleet/net work` writable; remove the lock');
  });

  it('is reported if its folder no longer accepts new files', async () => {
    let isFull = false;
    const system = systemWith('', (machine) => ({
      syncFolder: (path) => {
        isFull = true;
        machine.syncFolder(path);
      },
      createDurably: (path, text, mode) =>
        isFull
          ? { failure: 'io-error', detail: 'no space left on device' }
          : machine.createDurably(path, text, mode),
    }));
    const output = await runCommandLine(system, args);
    expect(output.exitCode).to.equal(0);
    expectWarning(output, `the lock \`${state}.lock\` cannot be removed: no space left on device`);
  });
});
