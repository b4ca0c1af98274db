/**
 * S3 states on a real S3-compatible server that checks signatures, policies and conditions. See
 * `s3-service.slow.test.ts` for servers that misbehave.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ok } from '../../../src/base/data/result.js';
import { expect } from 'chai';
import type { S3State } from '../../../src/inventory/state/declaration.js';
import { readState } from '../../../src/inventory/state/read-state.js';
import type { Backend, SlotRead, SlotWrite } from '../../../src/inventory/state/slot.js';
import { isStillHeld, releaseLock, takeLock } from '../../../src/inventory/state/lock.js';
import { nodeSystem, overlay, type System } from '../../../src/base/platform/system.js';
import { run } from '../../../scripts/tools/ansible-core.mjs';
import { temporaryFolder, tool } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';
import { startS3, type Keys, type S3Service } from '../../support/inventory/s3.js';
import { declare, open, summarizeResult } from '../../support/inventory/s3-state.js';
import { plaintextOf } from '../../support/vault.js';

describe('a state in S3, on a real server', () => {
  let service: S3Service;
  before(async function () {
    service = await startS3();
  });
  after(() => service.stop());
  const patient = (as: Keys): System => ({
    ...nodeSystem,
    env: {
      AWS_EC2_METADATA_DISABLED: 'true',
      AWS_ACCESS_KEY_ID: as.accessKeyId,
      AWS_SECRET_ACCESS_KEY: as.secretAccessKey,
    },
  });
  const backend = (as: Keys, overrides: Partial<S3State> = {}): Backend =>
    open(patient(as), declare(service.url, { bucket: service.bucket, ...overrides }));

  it('is absent at first, created once, read back, and replaced only if it has not changed', async () => {
    const slot = backend(service.full, { key: 'a b/ü+(1)&=*.json' }).state(false);
    expect(await slot.read()).to.deep.equal({ kind: 'absent' });
    expect(await slot.create('{"text": "größe 日本 🙂"}')).to.deep.equal(ok('done'));
    expect(await slot.create('other')).to.deep.equal(ok('overtaken'));
    const first = await slot.read();
    expect(summarizeResult(first)).to.equal('present {"text": "größe 日本 🙂"}');
    const version = first.kind === 'present' ? first.version : '';
    expect(await slot.replace(version, 'second')).to.deep.equal(ok('done'));
    expect(await slot.replace(version, 'third')).to.deep.equal(ok('overtaken'));
    expect(summarizeResult(await slot.read())).to.equal('present second');
  });

  it('keeps earlier versions, lists them, and removes them', async () => {
    const { history } = backend(service.full, { key: 'a b/ü+&=*.json' });
    expect(await history.list()).to.deep.equal(ok([]));
    for (const serial of [2, 10, 9])
      expect(await history.keep(serial, `text ${serial}`)).to.equal(undefined);
    expect(await history.keep(9, 'text 9')).to.equal(undefined);
    expect(await history.keep(9, 'another')).to.equal(undefined);
    expect(await history.list()).to.deep.equal(ok([10, 9, 2]));
    expect(summarizeResult(await history.read(9))).to.equal('present another');
    expect(summarizeResult(await history.read(3))).to.equal('absent');
    for (const serial of [2, 3]) expect(await history.remove(serial)).to.equal(undefined);
    expect(await history.list()).to.deep.equal(ok([10, 9]));
    const blind = await backend(service.blind, { key: 'x.json' }).history.list();
    expect(!blind.ok && blind.error.message).to.match(
      /^the earlier versions of .* cannot be listed: access denied \(403 AccessDenied\): \w/,
    );
  });

  it('is not replaced after it was removed', async () => {
    expect(
      await backend(service.full, { key: 'gone.json' }).state(false).replace('"abc"', 'x'),
    ).to.deep.equal(ok('overtaken'));
  });

  it('is created by exactly one of many processes', async () => {
    const slots = Array.from({ length: 8 }, () =>
      backend(service.full, { key: 'race.json' }).state(false),
    );
    const results = (await Promise.all(slots.map((slot, index) => slot.create(String(index))))).map(
      summarizeResult,
    );
    expect(results.filter((result) => result === 'done')).to.have.length(1);
    expect(
      summarizeResult(await backend(service.full, { key: 'race.json' }).state(false).read()),
    ).to.equal(`present ${results.indexOf('done')}`);
  });

  it('has a lock that excludes other processes, is taken over when its owner is dead, and is released', async () => {
    const { lock: slot, location } = backend(service.full, { key: 'locked.json' });
    const system = patient(service.full);
    const request = { operation: 'apply', location, patience: 0, unlock: 'state unlock --force' };
    const dead: System = {
      ...system,
      machine: () => ({ ...system.machine(), processId: 2 ** 22 + 1 }),
    };
    const first = await takeLock(dead, slot, request);
    const second = await takeLock(system, slot, request);
    if (!first.ok || !second.ok) throw new Error('not locked');
    expect(await isStillHeld(system, first.value)).to.equal(false);
    expect(await isStillHeld(system, second.value)).to.equal(true);
    const third = await takeLock(system, slot, request);
    expect(third.ok ? '' : third.error.message).to.match(
      /is locked: held by `.+` \(process \d+\) for `apply` since /,
    );
    await releaseLock(system, first.value);
    expect(await isStillHeld(system, second.value)).to.equal(true);
    await releaseLock(system, second.value);
    expect(await slot.read()).to.deep.equal({ kind: 'absent' });
  });

  describe('through the program', () => {
    const inventory = (key: string): string =>
      `hosts: []\nstate: {type: s3, bucket: ${service.bucket}, key: ${key}, region: eu-central-1, endpoint: "${service.url}"}\nexports:\n  zone: {value: example.org}\n${[0, 1, 2, 3].map((index) => `  n${index}: {type: integer}\n`).join('')}  token: {type: string, sensitive: true}\n`;
    const environment = (as: Keys): Record<string, string> => ({
      PATH: process.env.PATH ?? '',
      AWS_EC2_METADATA_DISABLED: 'true',
      AWS_ACCESS_KEY_ID: as.accessKeyId,
      AWS_SECRET_ACCESS_KEY: as.secretAccessKey,
    });
    const newFolder = (key: string): string => {
      const folder = temporaryFolder('s3');
      writeFileSync(join(folder, 'inventory.yaml'), inventory(key));
      return folder;
    };

    it('is applied, printed, shown, and unlocked', async () => {
      const folder = newFolder('cli.json');
      const env = environment(service.full);
      const call = (...args: readonly string[]): ReturnType<typeof run> =>
        run(tool, args, { cwd: folder, env });
      expect((await call('exports')).stderr).to.match(
        /has not been applied yet: .*s3:\/\/states\/cli\.json at http.*\[state\/not-applied\]/,
      );
      const first = await call('apply', '--set', 'n0=1');
      expect([first.code, first.stderr]).to.deep.equal([0, '']);
      expect(first.stdout).to.match(
        /^inventory\.yaml: 2 exports changed; serial 1 in s3:\/\/states\/cli\.json at http/,
      );
      expect((await call('apply')).stdout).to.match(/no export changed; serial 1 in/);
      expect((await call('exports', 'n0', '--raw')).stdout).to.equal('1');
      expect((await call('state', 'show')).stdout).to.match(
        /^state {4}s3:\/\/states\/cli\.json at .*\nlineage .*\nserial {3}1\nwritten .*\nsource {3}unchanged since it was applied\nlock {5}none\n/,
      );
      expect((await call('state', 'unlock')).stdout).to.match(/ is not locked\n$/);
      const secret = await call('apply', '--set', 'token=hush', '--allow-sensitive');
      expect(secret.code).to.equal(1);
      expect(secret.stderr).to.match(
        /`token` is sensitive, but would be stored unencrypted in `s3:/,
      );
    });

    it('takes over a state file with an encrypted secret, and rolls it back', async () => {
      const cwd = temporaryFolder('moved');
      const system = overlay(nodeSystem, { cwd, env: environment(service.full) });
      const call = async (line: string): Promise<string> => {
        const { exitCode, stdout, stderr } = await runCommandLine(system, line.split(' '));
        expect(exitCode, stderr).to.equal(0);
        return stdout;
      };
      writeFileSync(join(cwd, 'password'), 'open-sesame');
      writeFileSync(join(cwd, 'inventory.yaml'), inventory('').replace(/^state: .*/m, ''));
      await call('apply --set token=first --vault-id password');
      await call('state pull moved.json');
      writeFileSync(join(cwd, 'inventory.yaml'), inventory('moved.json'));
      expect(await call('state push moved.json')).to.contain('serial 1 in s3://');
      await call('apply --set token=second --vault-id password');
      expect(await call('state rollback 1')).to.contain('serial 3 in s3://');
      expect(plaintextOf(await call('exports token --raw'), 'open-sesame')).to.equal('first');
    });

    it('gets the value of each process that applies at the same time', async function () {
      const folder = newFolder('race-cli.json');
      const env = environment(service.full);
      const results = await Promise.all(
        [0, 1, 2, 3].map((index) =>
          run(tool, ['apply', '--lock-timeout', '50', '--set', `n${index}=${index}`], {
            cwd: folder,
            env,
          }),
        ),
      );
      expect(results.map(({ code, stderr }) => [code, stderr])).to.deep.equal(
        results.map(() => [0, '']),
      );
      const { stdout } = await run(tool, ['exports'], { cwd: folder, env });
      expect(stdout).to.equal(
        'n0: integer = 0\nn1: integer = 1\nn2: integer = 2\nn3: integer = 3\nzone: string = "example.org"\n',
      );
      expect((await run(tool, ['state', 'show'], { cwd: folder, env })).stdout).to.match(
        /\nserial {3}4\n[\s\S]*\nlock {5}none\n/,
      );
    });

    it('can be read, but not applied, with read permission only', async () => {
      const folder = newFolder('read-only.json');
      expect(
        (await run(tool, ['apply'], { cwd: folder, env: environment(service.full) })).code,
      ).to.equal(0);
      const env = environment(service.reader);
      expect((await run(tool, ['exports'], { cwd: folder, env })).stdout).to.equal(
        'zone: string = "example.org"\n',
      );
      expect((await run(tool, ['apply'], { cwd: folder, env })).stdout).to.match(
        /no export changed/,
      );
      const refused = await run(tool, ['apply', '--set', 'n0=1'], { cwd: folder, env });
      expect([refused.code, refused.stdout]).to.deep.equal([1, '']);
      expect(refused.stderr).to.match(
        /cannot be written: access denied \(403 AccessDenied\).*\[state\/forbidden\]/,
      );
    });
  });

  const refusals: readonly [string, () => Promise<SlotRead | SlotWrite>, RegExp][] = [
    [
      'reports a missing bucket as a configuration error',
      () => backend(service.full, { bucket: 'nowhere' }).state(false).read(),
      /^state\/settings: bucket `nowhere` of the state s3:\/\/nowhere\/net\/state\.json at http/,
    ],
    [
      'cannot be accessed with a wrong secret',
      () =>
        backend({ ...service.full, secretAccessKey: 'wrong' })
          .state(false)
          .read(),
      /^state\/forbidden: .* the service rejected the credentials \(403 SignatureDoesNotMatch\): \w/,
    ],
    [
      'cannot be accessed with an unknown key',
      () =>
        backend({ ...service.full, accessKeyId: 'AKIAWRONG' })
          .state(false)
          .read(),
      /^state\/forbidden: .* \(403 InvalidAccessKeyId\): \w/,
    ],
    [
      'cannot be written by a read-only user',
      () => backend(service.reader, { key: 'x.json' }).state(false).create('x'),
      /^state\/forbidden: .* cannot be written: access denied \(403 AccessDenied\): \w/,
    ],
  ];
  for (const [title, ask, expected] of refusals)
    it(title, async () => {
      expect(summarizeResult(await ask())).to.match(expected);
    });
});

it('is reported at its declaration if it is unreadable, and never treated as absent', async () => {
  const read = await readState(
    memorySystem({}, { env: { AWS_EC2_METADATA_DISABLED: 'true' } }),
    declare(undefined),
  );
  expect(read.kind).to.equal('broken');
  expect(read.kind === 'broken' && read.diagnostic.span.source.name).to.equal('inventory.yaml');
});
