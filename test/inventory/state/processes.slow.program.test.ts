/** Real processes that apply a state: killed at any moment, and racing. */
import { spawn } from 'node:child_process';
import { readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { run } from '../../../scripts/tools/ansible-core.mjs';
import { temporaryFolder, tool } from '../../support/ansible.js';
import { runTool } from '../../support/tool.js';

const inventory = 'hosts: []\nexports:\n  zone: {value: example.org}\n  count: {type: integer}\n';

describe('real processes', () => {
  const many =
    'hosts: []\nexports:\n  pad: {value: "' +
    'x'.repeat(200_000) +
    '"}\n' +
    Array.from({ length: 8 }, (_, index) => `  n${index}: {type: integer}\n`).join('');

  interface Envelope {
    readonly serial: number;
    readonly lineage: string;
    readonly exports: Readonly<Record<string, { readonly value: unknown }>>;
  }
  const envelope = (folder: string): Envelope =>
    JSON.parse(readFileSync(join(folder, '.inventory.state.json'), 'utf8')) as Envelope;

  const withHistory = ['.inventory.state.history', '.inventory.state.json', 'inventory.yaml'];

  /**
   * Asserts that every earlier version is a complete state with its own serial, and returns the
   * serials. A killed process may leave a temporary file, which the next run must remove.
   */
  function expectWholeHistory(folder: string, wasKilled = false): readonly number[] {
    const history = join(folder, '.inventory.state.history');
    return readdirSync(history)
      .filter((name) => !(wasKilled && name.endsWith('.new')))
      .map((name) => {
        const { serial } = JSON.parse(readFileSync(join(history, name), 'utf8')) as Envelope;
        expect(name).to.equal(`${serial}.json`);
        return serial;
      })
      .sort((a, b) => a - b);
  }

  function newFolder(text: string): string {
    const folder = temporaryFolder('state');
    writeFileSync(join(folder, 'inventory.yaml'), text);
    return folder;
  }

  /** Starts the tool, and kills it without warning after `after` milliseconds. */
  function killed(folder: string, args: readonly string[], after: number): Promise<boolean> {
    return new Promise((resolve) => {
      const child = spawn(process.execPath, [tool, ...args], { cwd: folder, stdio: 'ignore' });
      const timer = setTimeout(() => child.kill('SIGKILL'), after);
      child.on('close', (code) => {
        clearTimeout(timer);
        resolve(code === 0);
      });
    });
  }

  it('that are killed repeatedly while they apply never lose a state or block others', async function () {
    const folder = newFolder(many);
    expect((await runTool(['apply', '--set', 'n0=0'], folder)).code).to.equal(0);
    const first = Date.now();
    expect((await runTool(['apply', '--set', 'n0=1'], folder)).code).to.equal(0);
    let duration = Date.now() - first;
    let last = 1;
    let kills = 0;
    for (let index = 2; index < 26; index++) {
      // The delays range from the start-up time to slightly more than a normal run.
      const started = Date.now();
      const done = await killed(
        folder,
        ['apply', '--set', `n0=${index}`],
        duration * (0.3 + (0.75 * ((index * 7) % 24)) / 24),
      );
      if (done) duration = Math.min(duration, Date.now() - started);
      else kills++;
      const value = Number(envelope(folder).exports.n0?.value);
      expect(
        value === index || (value === last && !done),
        `n0 is ${value} after ${index}`,
      ).to.equal(true);
      last = value;
    }
    expect(kills).to.be.greaterThan(0);
    const { code, stderr } = await runTool(['apply', '--set', 'n0=100'], folder);
    expect([code, stderr]).to.deep.equal([0, '']);
    expect(envelope(folder).exports.n0?.value).to.equal(100);
    expect(readdirSync(folder).sort()).to.deep.equal(withHistory);
    expectWholeHistory(folder);
  });

  it('that apply at the same time each add their value, with one serial each', async function () {
    const folder = newFolder(many);
    const results = await Promise.all(
      Array.from({ length: 5 }, (_, index) =>
        runTool(['apply', '--lock-timeout', '100', '--set', `n${index}=${index}`], folder),
      ),
    );
    expect(results.map(({ code, stderr }) => [code, stderr])).to.deep.equal(
      results.map(() => [0, '']),
    );
    const { serial, exports } = envelope(folder);
    expect(serial).to.equal(5);
    for (let index = 0; index < 5; index++) expect(exports[`n${index}`]?.value).to.equal(index);
    expect(readdirSync(folder).sort()).to.deep.equal(withHistory);
    expect(expectWholeHistory(folder)).to.deep.equal([1, 2, 3, 4]);
  });

  it('that are killed while they roll back or push leave a complete state and complete earlier versions', async function () {
    const folder = newFolder(many);
    for (const n0 of [0, 1])
      expect((await runTool(['apply', '--set', `n0=${n0}`], folder)).code).to.equal(0);
    expect((await runTool(['state', 'pull', 'one.json'], folder)).code).to.equal(0);
    const started = Date.now();
    expect((await runTool(['state', 'rollback', '1'], folder)).code).to.equal(0);
    const duration = Date.now() - started;
    for (let index = 0; index < 8; index++) {
      const args =
        index % 2 === 0 ? ['state', 'push', 'one.json', '--force'] : ['state', 'rollback', '1'];
      const before = envelope(folder);
      const done = await killed(folder, args, duration * (0.4 + 0.07 * index));
      const after = envelope(folder);
      expect(after.lineage).to.equal(before.lineage);
      expect(after.serial).to.be.within(before.serial, before.serial + 1);
      const expected = index % 2 === 0 ? 1 : 0;
      const isNew = done || after.serial > before.serial;
      expect(after.exports.n0?.value).to.equal(isNew ? expected : before.exports.n0?.value);
      expectWholeHistory(folder, !done);
    }
    const { code, stderr } = await runTool(['apply', '--set', 'n0=100'], folder);
    expect([code, stderr]).to.deep.equal([0, '']);
    expect(readdirSync(folder).sort()).to.deep.equal([...withHistory, 'one.json'].sort());
    expectWholeHistory(folder);
  });

  it('that apply and roll back at the same time each create one version', async function () {
    const folder = newFolder(many);
    expect((await runTool(['apply', '--set', 'n0=0'], folder)).code).to.equal(0);
    expect((await runTool(['apply', '--set', 'n0=1'], folder)).code).to.equal(0);
    const results = await Promise.all(
      [
        ['apply', '--set', 'n1=1'],
        ['state', 'rollback', '1'],
        ['apply', '--set', 'n2=2'],
      ].map((args) => runTool([...args, '--lock-timeout', '100'], folder)),
    );
    expect(results.map(({ code, stderr }) => [code, stderr])).to.deep.equal(
      results.map(() => [0, '']),
    );
    const { serial, exports } = envelope(folder);
    expect([serial, exports.n0?.value]).to.deep.equal([5, 0]);
    expect(expectWholeHistory(folder)).to.deep.equal([1, 2, 3, 4]);
  });

  it('that find a stale lock at the same time take it one after the other', async function () {
    const folder = newFolder(many);
    const dead = {
      id: 'x',
      owner: 'berta@nowhere',
      operation: 'apply',
      created: '2020-01-01T00:00:00Z',
      expires: '2020-01-01T00:05:00Z',
      processId: 1,
      processSpace: 'elsewhere',
    };
    writeFileSync(join(folder, '.inventory.state.json.lock'), JSON.stringify(dead));
    const results = await Promise.all(
      Array.from({ length: 4 }, (_, index) =>
        runTool(['apply', '--lock-timeout', '100', '--set', `n${index}=${index}`], folder),
      ),
    );
    expect(results.map(({ code, stderr }) => [code, stderr])).to.deep.equal(
      results.map(() => [0, '']),
    );
    expect(envelope(folder).serial).to.equal(4);
    expect(readdirSync(folder).sort()).to.deep.equal(withHistory);
  });

  it('that exceed the maximum file size fail with the cause, and the old state stays', async () => {
    const folder = newFolder(inventory);
    expect((await runTool(['apply', '--set', 'count=1'], folder)).code).to.equal(0);
    const before = readFileSync(join(folder, '.inventory.state.json'), 'utf8');
    writeFileSync(join(folder, 'inventory.yaml'), many);
    // At most 64 blocks of 512 or 1024 bytes, in any file that the process writes.
    const { code, stderr } = await run(
      'bash',
      ['-c', `trap '' XFSZ; ulimit -f 64; exec "$0" "$@"`, process.execPath, tool, 'apply'],
      { cwd: folder },
    );
    expect(code).to.equal(1);
    expect(stderr).to.match(
      /the state `.*\.inventory\.state\.json` cannot be written: .*(?:too large|EFBIG)/,
    );
    expect(readFileSync(join(folder, '.inventory.state.json'), 'utf8')).to.equal(before);
    expect(readdirSync(folder).sort()).to.deep.equal(withHistory);
    expect(expectWholeHistory(folder)).to.deep.equal([1]);
  });

  it('that have no write permission report it', async () => {
    const folder = newFolder(
      'hosts: []\nstate: {type: file, file: /sys/inventory.state.json}\nexports: {zone: {value: example.org}}\n',
    );
    const { code, stderr } = await runTool(['apply'], folder);
    expect(code).to.equal(1);
    expect(stderr)
      .to.match(/state\/unwritable|\[state\/unwritable\]/)
      .and.to.match(
        /cannot be written: (?:permission denied|the file system is read-only); the state is unchanged \(make `\/sys` writable/,
      );
  });

  it('restrict access to a state with secrets, even if others could read it before', async () => {
    const folder = newFolder(
      'hosts: []\nexports: {token: {type: string, sensitive: true}, zone: {value: a}}\n',
    );
    const file = join(folder, '.inventory.state.json');
    expect((await runTool(['apply'], folder)).code).to.equal(0);
    expect(statSync(file).mode & 0o777).to.equal(0o644);
    expect(
      (await runTool(['apply', '--set', 'token=hush', '--allow-sensitive'], folder)).code,
    ).to.equal(0);
    expect(statSync(file).mode & 0o777).to.equal(0o600);
    expect(
      (await runTool(['apply', '--set', 'token=other', '--allow-sensitive'], folder)).code,
    ).to.equal(0);
    const modes = ['1.json', '2.json'].map(
      (name) => statSync(join(folder, '.inventory.state.history', name)).mode & 0o777,
    );
    expect(modes).to.deep.equal([0o644, 0o600]);
  });

  it('follow a link to the state, and keep the link', async () => {
    const folder = newFolder(inventory);
    const real = join(temporaryFolder('shared'), 'net.json');
    symlinkSync(real, join(folder, '.inventory.state.json'));
    for (const count of [1, 2])
      expect((await runTool(['apply', '--set', `count=${count}`], folder)).code).to.equal(0);
    expect(JSON.parse(readFileSync(real, 'utf8'))).to.have.nested.property(
      'exports.count.value',
      2,
    );
  });
});
