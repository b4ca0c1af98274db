/** Sources with `max_age`, against a command and a clock that the test controls. */
import {
  chmodSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from 'chai';
import {
  nodeSystem,
  overlay,
  type ProgramRun,
  type RunOptions,
} from '../../../src/base/platform/system.js';
import { runCommandLine } from '../../support/command-line.js';
import { createFleet, listedHosts } from '../../support/inventory/live-fleet.js';

function declare(options: string, fields = '{name: hostname}'): string {
  return `host_sources:
  pool: {type: json, command: [list-pool], fields: ${fields}, ${options}}
hosts:
  - {each: pool, name: "\${pool.name}"}
`;
}

function createPool(options = 'max_age: 5m') {
  const pool = {
    names: ['a', 'b'],
    ending: {} as Partial<ProgramRun>,
    fetches: 0,
    minutes: 0,
    env: {} as RunOptions['env'],
    folder: '' as RunOptions['cwd'],
    meanwhile: (): Promise<unknown> => sleep(5),
  };
  const fleet = createFleet(declare(options), {
    now: () => Date.now() + pool.minutes * 60_000,
    async run(program, _args, runOptions) {
      if (program === 'git')
        return { exitCode: 128, stdout: '', stderr: 'fatal: not a git repository' };
      const stdout = JSON.stringify(pool.names.map((name) => ({ name })));
      pool.fetches++;
      pool.env = runOptions?.env;
      pool.folder = runOptions?.cwd;
      await pool.meanwhile();
      return { exitCode: 0, stdout, stderr: '', ...pool.ending };
    },
  });
  const list = async (flags = '') => listedHosts(await fleet.run(`--list ${flags}`.trim()));
  const together = () => Promise.all(Array.from({ length: 20 }, () => fleet.run('--list')));
  return { pool, fleet, list, together };
}

describe('a live source', function () {
  for (const cache of ['0', '1'])
    it(`is fetched when its snapshot is too old, with INVENTORY_SCRIPT_CACHE=${cache}`, async () => {
      const { pool, fleet, list } = createPool();
      fleet.env.INVENTORY_SCRIPT_CACHE = cache;
      expect(await list()).to.deep.equal(['a', 'b']);
      pool.names = ['c'];
      pool.minutes = 4;
      // An output that is cached now must still expire with the snapshot.
      expect(await list('--compact')).to.deep.equal(['a', 'b']);
      expect(readdirSync(fleet.cache).some((name) => name.endsWith('.entry'))).to.equal(
        cache === '1',
      );
      pool.minutes = 5;
      expect(await list('--compact')).to.deep.equal(['c']);
      pool.minutes = 6;
      expect(await list()).to.deep.equal(['c']);
      expect(pool.fetches).to.equal(2);
    });

  it('is fetched by --host, on request, after a change of its declaration or of the clock', async () => {
    const { pool, fleet, list } = createPool();
    expect(await fleet.run('--host a')).to.include({ exitCode: 0, stderr: '' });
    await list('--no-cache');
    await list('--refresh-cache');
    expect(pool.fetches).to.equal(3);
    writeFileSync(join(fleet.folder, 'inventory.yaml'), declare('max_age: 1h'));
    await list();
    expect(pool.fetches).to.equal(3);
    writeFileSync(join(fleet.folder, 'inventory.yaml'), declare(`max_age: 1h, where: name == 'a'`));
    expect(await list()).to.deep.equal(['a']);
    pool.minutes = -10;
    await list();
    expect(pool.fetches).to.equal(5);
  });

  it('is always fetched with `0s`, even if the output cache is on', async () => {
    const { pool, fleet, list } = createPool('max_age: 0s');
    fleet.env.INVENTORY_SCRIPT_CACHE = '1';
    await list();
    pool.names = ['c'];
    expect(await list()).to.deep.equal(['c']);
  });

  it('is fetched once for twenty runs, which also share a failure', async () => {
    const { pool, together } = createPool();
    expect((await together()).map(listedHosts)).to.deep.equal(Array(20).fill(['a', 'b']));
    expect(pool.fetches).to.equal(1);
    pool.minutes = 10;
    pool.ending = { exitCode: 3, stderr: 'expired credentials' };
    pool.meanwhile = () => sleep(500);
    for (const { stderr } of await together()) expect(stderr).to.include('expired credentials');
    expect(pool.fetches).to.equal(2);
  });

  it('does not answer a request for new data with a fetch that began before it', async () => {
    const { pool, list } = createPool();
    let later: Promise<string[]> | undefined;
    pool.meanwhile = async () => {
      pool.names = ['new'];
      later ??= list('--no-cache');
      await sleep(50);
    };
    expect(await list()).to.deep.equal(['a', 'b']);
    expect(await later).to.deep.equal(['new']);
  });

  for (const [what, ending, cause] of [
    ['fails', { exitCode: 3, stderr: 'no route' }, 'exit code 3: no route'],
    ['hangs', { exceeded: 'time' }, 'did not finish within its timeout'],
    ['is empty', { stdout: '[]' }, 'has no usable records'],
  ] as const)
    it(`fails the inventory if it ${what}, and is tried again by the next run`, async () => {
      const { pool, fleet, list } = createPool();
      await list();
      pool.minutes = 6;
      pool.ending = ending;
      const failed = await fleet.run('--list');
      expect(failed).to.include({ exitCode: 1, stdout: '' });
      expect(failed.stderr).to.include(cause);
      pool.ending = {};
      expect(await list()).to.deep.equal(['a', 'b']);
    });

  it('may shrink, unless `max_loss` is written', async () => {
    for (const [options, exitCode] of [
      ['max_age: 0s', 0],
      ['max_age: 0s, expect: {max_loss: 30%}', 1],
    ] as const) {
      const { pool, fleet, list } = createPool(options);
      pool.names = ['a', 'b', 'c', 'd'];
      await list();
      pool.names = ['a'];
      expect(await fleet.run('--list')).to.include({ exitCode });
      await fleet.run('refresh --accept-loss');
      expect(await list()).to.deep.equal(['a']);
    }
  });

  it('warns of the records that a fetch skips', async () => {
    const { pool, fleet } = createPool('max_age: 5m, invalid: skip');
    pool.names = ['a', 'not a name'];
    const result = await fleet.run('--list');
    expect(listedHosts(result)).to.deep.equal(['a']);
    expect(result.stderr).to.include('source/skipped-record');
  });

  for (const cache of ['0', '1'])
    it(`serves only the environment that fetched it, with INVENTORY_SCRIPT_CACHE=${cache}`, async () => {
      const { pool, fleet, list } = createPool();
      Object.assign(fleet.env, { INVENTORY_SCRIPT_CACHE: cache, CLOUD_KEY: 'hunter2' });
      await list();
      pool.names = ['c'];
      Object.assign(fleet.env, { SHLVL: '9', PWD: '/', TERM: 'vt100', SSH_TTY: '/dev/pts/7' });
      expect(await list()).to.deep.equal(['a', 'b']);
      expect((await fleet.run('hosts')).stderr).to.not.include('another environment');
      fleet.env.INVENTORY_SCRIPT_ACCOUNT = 'staging';
      for (const line of ['hosts', 'doctor', 'explain a'])
        expect((await fleet.run(line)).stderr, line).to.include('in another environment');
      expect((await fleet.run('--host a')).stdout).to.equal('{}\n');
      expect(await list()).to.deep.equal(['c']);
      expect(pool.fetches).to.equal(2);
      for (const file of readdirSync(fleet.cache, { recursive: true, withFileTypes: true }))
        if (file.isFile())
          expect(readFileSync(join(file.parentPath, file.name), 'utf8')).to.not.include('hunter2');
    });

  it('shares neither hosts nor a failure with runs for other accounts', async () => {
    const { folder, env } = createFleet(declare('max_age: 5m'));
    const list = async (account: string) => {
      const run = async (): Promise<ProgramRun> => {
        await sleep(20);
        const stdout = JSON.stringify([{ name: account }]);
        return { exitCode: account === 'locked' ? 1 : 0, stdout, stderr: '' };
      };
      const system = overlay(nodeSystem, { cwd: folder, env: { ...env, ACCOUNT: account }, run });
      const result = await runCommandLine(system, ['--list']);
      return result.exitCode === 0 ? listedHosts(result).join() : 'locked';
    };
    const accounts = ['locked', 'prod', 'staging', 'prod', 'locked', 'staging', 'test', 'prod'];
    expect(await Promise.all(accounts.map(list))).to.deep.equal(accounts);
  });

  it('is fetched again for a link to the inventory whose command runs in another folder', async () => {
    const { pool, fleet, list } = createPool();
    mkdirSync(join(fleet.folder, 'staging'));
    symlinkSync('../inventory.yaml', join(fleet.folder, 'staging/inventory.yaml'));
    await list();
    await list('-i staging');
    expect([pool.fetches, pool.folder]).to.deep.equal([2, join(fleet.folder, 'staging')]);
  });

  it('names another environment as a possible cause of a loss', async () => {
    const { pool, fleet, list } = createPool('max_age: 5m, expect: {max_loss: 30%}');
    pool.names = ['a', 'b', 'c'];
    await list();
    pool.names = ['d'];
    expect((await fleet.run('--list --no-cache')).stderr).to.not.include('environment');
    fleet.env.AWS_PROFILE = 'staging';
    expect((await fleet.run('--list')).stderr).to.match(/lost 3 .* in another environment/);
  });

  it('is never fetched by other commands, which print the age of the snapshot', async () => {
    const { pool, fleet } = createPool();
    expect((await fleet.run('hosts')).stderr).to.include('refresh pool');
    expect((await fleet.run('doctor')).stdout).to.match(/^note .*the next play fetches it$/m);
    expect((await fleet.run('refresh')).stdout).to.include('2 records, written to the cache');
    pool.minutes = 180;
    for (const line of ['hosts', 'validate', 'lint', 'explain a', 'show', 'diff . .'])
      expect((await fleet.run(line)).stderr, line).to.include('`pool` were fetched 3 hours ago');
    expect(pool.fetches).to.equal(1);
    expect((await fleet.run('refresh')).stdout).to.include('unchanged');
    expect((await fleet.run('hosts')).stderr).to.match(/fetched \d+ seconds? ago/);
  });

  it('has a snapshot that only its user can read, until the cache is cleared', async () => {
    const { fleet, list } = createPool();
    await list();
    expect(readdirSync(fleet.folder)).to.deep.equal(['inventory.yaml']);
    const paths = ['', ...readdirSync(fleet.cache, { recursive: true, encoding: 'utf8' })];
    expect(paths.at(-1)).to.match(/pool\.json$/);
    expect(paths.filter((path) => statSync(join(fleet.cache, path)).mode & 0o077)).to.deep.equal(
      [],
    );
    await fleet.run('cache clear');
    expect(existsSync(join(fleet.cache, 'hosts'))).to.equal(false);
  });

  it('leaves nothing in a cache that others can access', async () => {
    const { fleet } = createPool();
    mkdirSync(fleet.cache);
    chmodSync(fleet.cache, 0o755);
    const result = await fleet.run('--list');
    expect(listedHosts(result)).to.deep.equal(['a', 'b']);
    expect(result.stderr).to.include('is not private');
    expect(await fleet.run('refresh')).to.include({ exitCode: 1 });
    expect(readdirSync(fleet.cache)).to.deep.equal([]);
  });

  it('does not pass the outer inventory on, and refuses to be read by its own command', async () => {
    const { pool, fleet, list } = createPool();
    fleet.env.ANSIBLE_INVENTORY = 'inventory.yaml';
    await list();
    expect(pool.env?.ANSIBLE_INVENTORY).to.equal(undefined);
    Object.assign(fleet.env, pool.env);
    for (const line of ['--list', 'hosts', 'refresh'])
      expect((await fleet.run(line)).stderr, line).to.include('leads back to that inventory');
  });

  it('needs a duration, and cannot be a file that every command reads', async () => {
    for (const [inventory, message] of [
      [declare('max_age: soon'), 'expected a duration'],
      [declare('max_age: -1s'), 'expected a duration'],
      [declare('max_age: 1m').replace('command: [list-pool]', 'file: x.json'), 'has no effect'],
    ] as const)
      expect((await createFleet(inventory).run('--list')).stderr).to.include(message);
  });
});
