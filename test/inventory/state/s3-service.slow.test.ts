/**
 * S3 states on fake servers that misbehave: they hang, refuse without a reason, or ignore
 * conditions.
 */
import { writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { S3State } from '../../../src/inventory/state/declaration.js';
import { ok } from '../../../src/base/data/result.js';
import { join } from 'node:path';
import { expect } from 'chai';
import type { Backend } from '../../../src/inventory/state/slot.js';
import { nodeSystem, type System } from '../../../src/base/platform/system.js';
import { temporaryFolder } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import type { Keys } from '../../support/inventory/s3.js';
import { declare, open, summarizeResult } from '../../support/inventory/s3-state.js';

const keys: Keys = { accessKeyId: 'AKIDEXAMPLE', secretAccessKey: 'secret' };

/**
 * The real system with credentials in the environment and a custom response timeout. Our own
 * pauses are skipped.
 */
function systemWith({ accessKeyId, secretAccessKey }: Keys, patience: number): System {
  const machine = {
    ...nodeSystem.machine(),
    fetch: (request: Parameters<ReturnType<System['machine']>['fetch']>[0]) =>
      nodeSystem.machine().fetch({ ...request, timeoutMilliseconds: patience }),
    sleep: () => Promise.resolve(),
  };
  return {
    ...nodeSystem,
    env: {
      AWS_EC2_METADATA_DISABLED: 'true',
      AWS_ACCESS_KEY_ID: accessKeyId,
      AWS_SECRET_ACCESS_KEY: secretAccessKey,
    },
    machine: () => machine,
  };
}

describe('a state in S3, on a service that', () => {
  let server: Server | undefined;
  afterEach(() => {
    server?.closeAllConnections();
    server?.close();
    server = undefined;
  });
  /** Starts a server that counts requests. Returns its backend. */
  async function serve(
    handle: (request: IncomingMessage, response: ServerResponse, count: number) => void,
    patience = 10_000,
    fields: Partial<S3State> = {},
  ): Promise<{
    readonly backend: Backend;
    readonly requests: () => number;
  }> {
    let count = 0;
    const started = createServer((request, response) => {
      request.resume();
      request.on('end', () => {
        handle(request, response, ++count);
      });
    });
    server = started;
    await new Promise<void>((resolve) => {
      started.listen(0, '127.0.0.1', resolve);
    });
    const backend = open(
      systemWith(keys, patience),
      declare(`http://127.0.0.1:${(started.address() as AddressInfo).port}`, fields),
    );
    return { backend, requests: () => count };
  }
  const error = (
    response: ServerResponse,
    status: number,
    code: string,
    extraHeaders: Readonly<Record<string, string>> = {},
  ): void => {
    response
      .writeHead(status, extraHeaders)
      .end(
        code === ''
          ? ''
          : `<?xml version="1.0"?><Error><Code>${code}</Code><Message>m</Message></Error>`,
      );
  };

  it('hides whether the state exists: access denied, or missing without permission to list', async () => {
    const { backend, requests } = await serve((_, response) => {
      error(response, 403, 'AccessDenied');
    });
    expect(summarizeResult(await backend.state(false).read())).to.match(
      /^state\/forbidden: .* cannot be read: access denied, or the state is missing and the credentials cannot list the bucket \(403 AccessDenied\): m$/,
    );
    expect(requests()).to.equal(1);
  });

  it('never responds: three attempts, then an error, never an absent state', async () => {
    const { backend, requests } = await serve(() => undefined, 300);
    expect(summarizeResult(await backend.state(false).read())).to.match(
      /^state\/unreachable: .* cannot be reached: no response within 0\.3 seconds$/,
    );
    expect(requests()).to.equal(3);
  });

  it('fails temporarily: the request is repeated', async () => {
    const { backend, requests } = await serve((_, response, count) => {
      if (count < 3) error(response, count === 1 ? 503 : 500, 'SlowDown');
      else response.writeHead(200, { etag: '"1"' }).end('text');
    });
    expect(summarizeResult(await backend.state(false).read())).to.equal('present text');
    expect(requests()).to.equal(3);
  });

  it('closes the connection: an error', async () => {
    const { backend } = await serve((request) => {
      request.socket.destroy();
    });
    expect(summarizeResult(await backend.state(false).read())).to.match(/^state\/unreachable: /);
  });

  it('returns 404 without a reason: the state is not absent', async () => {
    const { backend } = await serve((_, response) => {
      response.writeHead(404).end('<html>not found</html>');
    });
    expect(summarizeResult(await backend.state(false).read())).to.match(
      /^state\/settings: .* unexpected response \(404\)$/,
    );
  });

  it('is in another region: the message names it', async () => {
    const { backend } = await serve((_, response) => {
      error(response, 301, 'PermanentRedirect', { 'x-amz-bucket-region': 'us-west-2' });
    });
    expect(summarizeResult(await backend.state(false).read())).to.equal(
      'state/settings: the bucket `states` is in the region `us-west-2`, not in `eu-central-1`',
    );
  });

  it('completes a write, but its response is lost: the write succeeded', async () => {
    let stored = '';
    const { backend } = await serve((request, response, count) => {
      if (request.method === 'GET') response.writeHead(200, { etag: '"1"' }).end(stored);
      else if (count === 1) {
        stored = 'mine';
        request.socket.destroy();
      } else error(response, 412, 'PreconditionFailed');
    });
    expect(await backend.state(false).create('mine')).to.deep.equal(ok('done'));
  });

  for (const refusal of [412, 409])
    it(`responds to a write too late, and to the next attempt with ${refusal}: the write is recognized as our own`, async () => {
      const stored = new Map<string, string>();
      const { backend } = await serve((request, response, count) => {
        const path = request.url ?? '';
        const text = stored.get(path);
        if (request.method === 'GET' && text !== undefined)
          response.writeHead(200, { etag: '"1"' }).end(text);
        else if (text !== undefined)
          error(response, count % 2 === 0 ? refusal : 412, 'PreconditionFailed');
        // The write succeeds, but the response is too late.
        else stored.set(path, 'mine');
      }, 300);
      expect(await backend.state(false).create('mine')).to.deep.equal(ok('done'));
      expect(await backend.history.keep(3, 'mine')).to.equal(undefined);
      expect([...stored.keys()]).to.deep.equal([
        '/states/net/state.json',
        '/states/net/state.json.history/3.json',
      ]);
    });

  it('loses the response to a write after another process has written: only a lock is surely not ours', async () => {
    const { backend } = await serve((request, response, count) => {
      if (request.method === 'GET') response.writeHead(200, { etag: '"1"' }).end('theirs');
      else if (count % 3 === 1) request.socket.destroy();
      else error(response, 412, 'PreconditionFailed');
    });
    expect(await backend.state(false).create('mine')).to.have.nested.property(
      'error.isUncertain',
      true,
    );
    expect(await backend.lock.create('mine')).to.deep.equal(ok('overtaken'));
  });

  it('ignores conditions: the lock is not taken, and nothing is left', async () => {
    let stored: string | undefined;
    const { backend } = await serve((request, response) => {
      if (request.method === 'PUT') stored = 'lock';
      if (request.method === 'DELETE') stored = undefined;
      if (request.method === 'GET' && stored === undefined) error(response, 404, 'NoSuchKey');
      else response.writeHead(200, { etag: '"1"' }).end(stored);
    });
    expect(summarizeResult(await backend.lock.create('lock'))).to.match(
      /^state\/settings: the S3 server for .* ignores `If-None-Match`/,
    );
    expect(stored).to.equal(undefined);
  });

  it('does not support conditions for removing: the request is repeated without them', async () => {
    const requestLog: string[] = [];
    const { backend } = await serve((request, response) => {
      if (request.method === 'GET') response.writeHead(200, { etag: '"1"' }).end('lock');
      else {
        requestLog.push(String(request.headers['if-match']));
        if (request.headers['if-match'] === undefined) response.writeHead(204).end();
        else error(response, 501, 'NotImplemented');
      }
    });
    expect(await backend.lock.remove('"1"')).to.deep.equal(ok('done'));
    expect(requestLog).to.deep.equal(['"1"', 'undefined']);
  });

  it('loses the response to the second creation of a lock: the lock is taken', async () => {
    let stored: string | undefined;
    const { backend } = await serve((request, response, count) => {
      if (request.method === 'GET') response.writeHead(200, { etag: '"1"' }).end(stored);
      else if (stored === undefined) {
        stored = 'lock';
        response.writeHead(200, { etag: '"1"' }).end();
      } else error(response, count === 2 ? 503 : 412, 'PreconditionFailed');
    });
    expect(await backend.lock.create('lock')).to.deep.equal(ok('done'));
  });

  it('does not support conditions: the message explains that', async () => {
    const { backend } = await serve((_, response) => {
      error(response, 501, 'NotImplemented');
    });
    expect(summarizeResult(await backend.state(false).create('x'))).to.match(
      /^state\/settings: .* does not support conditional writes \(501 NotImplemented\): m$/,
    );
  });

  const advice: [status: number, code: string, message: string, help: RegExp][] = [
    [400, 'ExpiredToken', 'The token has expired.', /log in again/],
    [
      403,
      'AccessDenied',
      'not authorized to perform: kms:GenerateDataKey',
      /`kms:GenerateDataKey`/,
    ],
    [400, 'KMS.DisabledException', 'the key is disabled', /that it is enabled/],
  ];
  for (const [status, code, message, help] of advice)
    it(`answers ${code}, "${message}": both are shown, with advice`, async () => {
      const { backend } = await serve((_, response) => {
        response
          .writeHead(status)
          .end(`<Error><Code>${code}</Code><Message>${message}</Message></Error>`);
      });
      const written = await backend.state(false).create('x');
      expect(summarizeResult(written))
        .to.match(/^state\/forbidden: /)
        .and.include(`(${status} ${code}): ${message}`);
      expect(written.ok ? '' : written.error.help).to.match(help);
    });

  it('forbids removing an earlier version: the message names it', async () => {
    const { backend } = await serve((_, response) => {
      error(response, 403, 'AccessDenied');
    });
    const fault = await backend.history.remove(3);
    expect(fault?.message).to.match(
      /^the earlier version 3 of .* cannot be removed: access denied/,
    );
    expect(fault?.help).to.equal(
      'grant the credentials `s3:DeleteObject` on the earlier version 3',
    );
  });

  it('needs a checksum and a KMS key, but knows only MD5: the write carries both', async () => {
    let sent: object = {};
    const { backend } = await serve(
      ({ headers }, response) => {
        sent = Object.fromEntries(
          Object.entries(headers).filter(([name]) => /md5|checksum|encryption/.test(name)),
        );
        response.end();
      },
      10_000,
      { kmsKeyId: 'alias/states' },
    );
    expect(await backend.state(false).create('x')).to.deep.equal(ok('done'));
    expect(sent).to.deep.equal({
      'content-md5': 'ndTkYSaMgDT1yFZOFVxnpg==',
      'x-amz-server-side-encryption': 'aws:kms',
      'x-amz-server-side-encryption-aws-kms-key-id': 'alias/states',
    });
  });

  it('has versioning: a purge warns that copies remain', async () => {
    await serve((request, response) => {
      response
        .writeHead(200, { etag: '"1"', 'x-amz-version-id': 'v' })
        .end(request.url?.includes('list-type') === true ? '<ListBucketResult/>' : '');
    });
    const cwd = temporaryFolder('purge');
    const { port } = (server ?? expect.fail('no server')).address() as AddressInfo;
    writeFileSync(
      join(cwd, 'inventory.yaml'),
      `hosts: []\nstate: {type: s3, bucket: states, key: k, endpoint: "http://127.0.0.1:${port}"}\n`,
    );
    const { exitCode, stderr } = await runCommandLine({ ...systemWith(keys, 10_000), cwd }, [
      'state',
      'purge',
      '--dry-run',
    ]);
    expect(exitCode).to.equal(0);
    expect(stderr).to.match(/has versioning, so it keeps copies.*\[state\/copies-kept\]/);
  });

  it('sends more data than a state can have: rejected without reading the rest', async () => {
    const { backend, requests } = await serve((_, response) => {
      response.writeHead(200, { etag: '"1"' }).end(Buffer.alloc(65 * 1024 * 1024));
    });
    expect(summarizeResult(await backend.state(false).read())).to.match(
      /^state\/unreachable: .* the response is larger than/,
    );
    expect(requests()).to.equal(1);
  });
});
