/** The compiled code of an installation: it is used if it fits, and ignored otherwise. */
import { execFileSync, spawnSync } from 'node:child_process';
import {
  chmodSync,
  chownSync,
  cpSync,
  existsSync,
  readdirSync,
  readFileSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { projectRoot, temporaryFolder } from '../support/ansible.js';

/** Prints the files whose compiled code V8 accepts. */
const spy = `const vm = require('node:vm');
vm.Script = class extends vm.Script {
  constructor(text, options) {
    super(text, options);
    if (this.cachedDataRejected === false) console.error(require('node:path').basename(options.filename));
  }
};`;

/** Copies the program without its compiled code, as a release does. */
function install(): { root: string; compiled: string } {
  const root = temporaryFolder('compiled');
  const filter = (path: string): boolean => path !== join(projectRoot, 'dist/compiled');
  for (const name of ['bin', 'dist', 'examples/inventory'])
    cpSync(join(projectRoot, name), join(root, name), { recursive: true, filter });
  writeFileSync(join(root, 'spy.cjs'), spy);
  return { root, compiled: join(root, 'dist/compiled') };
}

const program = ['bin/inventory-script', 'examples/inventory/richt.yaml'];
const withSpy = ['-r', './spy.cjs', ...program];

function runNode(
  cwd: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv = {},
): { stdout: string; stderr: string } {
  const { stdout, stderr } = spawnSync(process.execPath, args, {
    cwd,
    env: { HOME: cwd, ...env },
    encoding: 'utf8',
  });
  return { stdout, stderr };
}

describe('an installation without compiled code', () => {
  it('saves it on first use, readable for all users, and then uses it', () => {
    const { root, compiled } = install();
    const first = runNode(root, [...program, '--list']);
    expect(first.stdout).to.include('gena');
    expect(runNode(root, [...withSpy, '--list'])).to.deep.equal({
      ...first,
      stderr: 'cli.cjs\nhot.cjs\n',
    });
    const modes = readdirSync(compiled, { recursive: true, encoding: 'utf8' }).map(
      (name) => statSync(join(compiled, name)).mode & 0o666,
    );
    const umask = 0o666 & ~statSync(join(root, 'spy.cjs')).mode;
    expect(modes).to.deep.equal([0o644, 0o644, 0o644].map((mode) => mode & ~umask));
  });

  it('replaces code that V8 rejects', () => {
    const { root, compiled } = install();
    runNode(root, [...program, '--list']);
    const { size } = statSync(join(root, 'dist/cli.cjs'));
    for (const name of readdirSync(compiled, { recursive: true, encoding: 'utf8' }))
      if (name.endsWith('.bin')) truncateSync(join(compiled, name), size + 1000);
    expect(runNode(root, [...program, '--list']).stderr).to.equal('');
    expect(runNode(root, [...withSpy, '--list']).stderr).to.equal('cli.cjs\nhot.cjs\n');
  });

  for (const [title, args, env] of [
    ['with --no-cache', [...program, '--list', '--no-cache'], {}],
    ['if the cache is off', [...program, '--list'], { INVENTORY_SCRIPT_CACHE: '0' }],
    ['with options for Node.js', ['--no-opt', ...program, '--list'], {}],
    ['with NODE_OPTIONS', [...program, '--list'], { NODE_OPTIONS: '--max-old-space-size=999' }],
  ] as const)
    it(`saves nothing ${title}`, () => {
      const { root, compiled } = install();
      expect(runNode(root, args, env).stdout).to.include('gena');
      expect(existsSync(compiled)).to.equal(false);
    });

  it('saves nothing in a folder that belongs to another user or is read-only', () => {
    const { root, compiled } = install();
    // Only root can give a folder away, and only root can write to a read-only one.
    if (process.getuid?.() === 0) chownSync(join(root, 'dist'), 1, 1);
    else chmodSync(join(root, 'dist'), 0o555);
    const { stdout, stderr } = runNode(root, [...program, '--list']);
    chmodSync(join(root, 'dist'), 0o755);
    expect(stdout).to.include('gena');
    expect([stderr, existsSync(compiled)]).to.deep.equal(['', false]);
  });
});

describe('code compiled by the build', () => {
  it('is used for common commands, unless it is outdated, cut short or missing', () => {
    const { root, compiled } = install();
    const cli = join(root, 'dist/cli.cjs');
    const env = { INVENTORY_SCRIPT_CACHE: '0' };
    const run = (command: string): ReturnType<typeof runNode> =>
      runNode(root, [...withSpy, command], env);
    const source = readFileSync(cli, 'utf8');
    const [digest = ''] = /[0-9a-f]{64}/.exec(source) ?? [];

    const uncompiled = run('--list');
    expect(uncompiled.stdout).to.include('gena');

    // Compiled again, because the tests may run on another Node than the build.
    execFileSync(
      process.execPath,
      [join(projectRoot, 'scripts/build/precompile.mjs'), root, digest],
      {
        env,
        stdio: 'ignore',
      },
    );
    expect(run('--list')).to.deep.equal({ ...uncompiled, stderr: 'cli.cjs\nhot.cjs\n' });
    expect(run('validate').stderr).to.equal('cli.cjs\nprogram.cjs\n');

    writeFileSync(cli, source.replaceAll(digest, '0'.repeat(64)));
    expect(run('--list'), 'another build of the same length').to.deep.equal(uncompiled);

    writeFileSync(cli, source);
    for (const name of readdirSync(compiled, { recursive: true, encoding: 'utf8' }))
      if (name.endsWith('.bin')) truncateSync(join(compiled, name), source.length + 1000);
    expect(run('--list')).to.deep.equal(uncompiled);
  });
});
