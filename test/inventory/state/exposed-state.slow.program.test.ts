/**
 * If Git would commit a state with unencrypted secrets, `apply` and `doctor` warn and suggest
 * commands that fix it.
 */
import { expect } from 'chai';
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { starterIgnore } from '../../../src/cli/init/starter.js';
import { run } from '../../../scripts/tools/ansible-core.mjs';
import { temporaryFolder, tool } from '../../support/ansible.js';
import { runInProcess } from '../../support/tool.js';

const inventory =
  'hosts: []\nexports: {token: {type: string, sensitive: true}, zone: {type: string, value: eu}}\n';
const secret = ['apply', '--set', 'token=hush', '--allow-sensitive', '--no-color'];

function git(folder: string, ...args: readonly string[]): string {
  const author = ['-c', 'user.name=a', '-c', 'user.email=a@example.org'];
  return execFileSync('git', [...author, ...args], { cwd: folder, encoding: 'utf8' });
}

/** A folder in a new work tree, with an inventory. */
function workTree(
  name = 'net',
  text = inventory,
): { readonly root: string; readonly folder: string } {
  const root = temporaryFolder('state-git');
  git(root, 'init', '--quiet');
  const folder = join(root, name);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'inventory.yaml'), text);
  return { root, folder };
}

/** The commands between backticks that a message reports. */
function commandsIn(text: string): readonly string[] {
  return [...text.matchAll(/`((?:git|printf) [^`]+)`/g)].map(([, command = '']) => command);
}

async function findings(folder: string): Promise<string> {
  return stateFindings((await runInProcess(['doctor', '--format', 'json'], folder)).stdout);
}

function stateFindings(stdout: string): string {
  const { findings } = JSON.parse(stdout) as {
    findings: { subject: string; level: string; message: string }[];
  };
  return findings
    .filter(({ subject }) => subject === 'state')
    .map(({ level, message }) => `${level} ${message}`)
    .join('\n');
}

describe('a state with unencrypted secrets in a Git work tree', function () {
  it('is reported if it is not ignored, until the suggested command has been run', async () => {
    const { root, folder } = workTree();
    const { code, stderr } = await runInProcess(secret, folder);
    expect(code).to.equal(0);
    expect(stderr).to.match(
      /^inventory\.yaml:1:1: warning: the state `\S+\/net\/\.inventory\.state\.json` contains unencrypted sensitive values, but Git does not ignore it \(run `printf .*\[state\/not-ignored\]\n$/,
    );
    expect(await findings(folder)).to.match(/^warning the state .* Git does not ignore it$/);
    const commands = commandsIn(stderr);
    expect(commands).to.have.length(1);
    for (const command of commands) execFileSync('/bin/sh', ['-c', command], { cwd: '/' });
    expect(readFileSync(join(root, '.gitignore'), 'utf8')).to.equal('/net/.inventory.state.json\n');
    git(root, 'add', '-A');
    expect(git(root, 'ls-files').split('\n')).to.deep.equal([
      '.gitignore',
      'net/inventory.yaml',
      '',
    ]);
    expect((await runInProcess(secret, folder)).stderr).to.equal('');
    expect(await findings(folder)).to.match(/^ok /);
  });

  it('is reported if it is tracked, even if it is ignored', async () => {
    const { root, folder } = workTree("o'dd [net] \\ *");
    await runInProcess(secret, folder);
    git(root, 'add', '-A');
    git(root, 'commit', '--quiet', '-m', 'all');
    writeFileSync(join(root, '.gitignore'), '*.json\n');
    const { code, stderr } = await runInProcess(secret, folder);
    expect(code).to.equal(0);
    expect(stderr).to.include('but Git tracks it').and.to.include('replace the secrets');
    const commands = commandsIn(stderr);
    expect(commands).to.have.length(2);
    writeFileSync(join(root, '.gitignore'), '');
    for (const command of commands) execFileSync('/bin/sh', ['-c', command], { cwd: '/' });
    git(root, 'add', '-A');
    expect(git(root, 'ls-files')).to.not.include('state.json');
    expect((await runInProcess(secret, folder)).stderr).to.equal('');
  });

  it('is reported for earlier versions too, until they are ignored or purged', async () => {
    const { root, folder } = workTree();
    writeFileSync(join(root, '.gitignore'), '.inventory.state.json\n');
    expect((await runInProcess(secret, folder)).stderr).to.equal('');
    const otherSecret = secret.map((word) => word.replace('hush', 'other'));
    const { stderr } = await runInProcess(otherSecret, folder);
    expect(stderr).to.match(
      /^inventory\.yaml:1:1: warning: the earlier versions in `\S+\/net\/\.inventory\.state\.history` contain unencrypted sensitive values, but Git does not ignore them \(run `printf .*, or remove them with `state purge`\) \[state\/not-ignored\]\n$/,
    );
    git(root, 'add', '-A');
    git(root, 'commit', '--quiet', '-m', 'all');
    const tracked = (await runInProcess(otherSecret, folder)).stderr;
    expect(tracked).to.include('but Git tracks them').and.to.include('replace the secrets');
    for (const command of commandsIn(tracked)) execFileSync('/bin/sh', ['-c', command]);
    expect(git(root, 'ls-files')).to.not.include('.history');
    git(root, 'add', '-A');
    expect(git(root, 'ls-files')).to.not.include('.history');
    expect(await findings(folder)).to.match(/^ok /);
    writeFileSync(join(root, '.gitignore'), '.inventory.state.json\n');
    expect(await findings(folder)).to.match(/^warning the earlier versions in /);
    expect((await runInProcess(['state', 'purge'], folder)).code).to.equal(0);
    expect(await findings(folder)).to.match(/^ok /);
  });

  it('is reported with a command that keeps the last line of a `.gitignore` without a line break', async () => {
    const { root, folder } = workTree();
    writeFileSync(join(root, '.gitignore'), '*.retry');
    const { stderr } = await runInProcess(secret, folder);
    for (const command of commandsIn(stderr)) execFileSync('/bin/sh', ['-c', command]);
    expect(readFileSync(join(root, '.gitignore'), 'utf8')).to.equal(
      '*.retry\n/net/.inventory.state.json\n',
    );
  });

  it('is reported if the work tree belongs to a repository elsewhere', async () => {
    const { root } = workTree();
    git(root, 'add', '-A');
    git(root, 'commit', '--quiet', '-m', 'all');
    const linked = join(temporaryFolder('linked'), 'tree');
    git(root, 'worktree', 'add', '--quiet', linked);
    const folder = join(linked, 'net');
    const { stderr } = await runInProcess(secret, folder);
    expect(stderr).to.include('[state/not-ignored]').and.to.include(`>> ${linked}/.gitignore`);
    for (const command of commandsIn(stderr)) execFileSync('/bin/sh', ['-c', command]);
    expect((await runInProcess(secret, folder)).stderr).to.equal('');
  });

  it('is reported for each inventory of `apply --all`, regardless of how it is named', async () => {
    const { root, folder } = workTree();
    const otherFolder = join(root, ':(top)web');
    mkdirSync(otherFolder);
    writeFileSync(
      join(otherFolder, 'inventory.yaml'),
      `upstreams: {net: {source: ../net}}\n${inventory}`,
    );
    const applyAll = ['apply', '-i', ':(top)web', '--all', '--allow-sensitive', '--no-color'];
    await runInProcess(['apply', '-i', folder, ...secret.slice(1)], root);
    expect(
      (await runInProcess(['apply', '-i', otherFolder, ...secret.slice(1)], root)).code,
    ).to.equal(0);
    const { code, stderr } = await runInProcess(applyAll, root);
    expect(code).to.equal(0);
    expect(stderr.match(/\[state\/not-ignored\]/g)).to.have.length(2);
    for (const command of commandsIn(stderr)) execFileSync('/bin/sh', ['-c', command]);
    expect((await runInProcess(applyAll, root)).stderr).to.equal('');
  });

  it('is only reported by `doctor` if git is not available', async () => {
    const { folder } = workTree();
    const programs = temporaryFolder('programs');
    symlinkSync(process.execPath, join(programs, 'node'));
    const without = { cwd: folder, env: { PATH: programs, HOME: folder } };
    const { code, stderr } = await run(tool, secret, without);
    expect([code, stderr]).to.deep.equal([0, '']);
    const { stdout } = await run(tool, ['doctor', '--format', 'json'], without);
    expect(stateFindings(stdout)).to.match(
      /^warning the state .* contains unencrypted sensitive values in a Git work tree, and it is unknown whether Git ignores it: cannot run git: no such program$/,
    );
    const outside = { ...without, cwd: temporaryFolder('state-git') };
    writeFileSync(join(outside.cwd, 'inventory.yaml'), inventory);
    expect((await run(tool, secret, outside)).stderr).to.equal('');
    const outsideResult = await run(tool, ['doctor', '--format', 'json'], outside);
    expect(stateFindings(outsideResult.stdout)).to.match(/^ok /);
  });

  it('is reported if a link leads to it', async () => {
    const { folder } = workTree();
    mkdirSync(join(folder, 'states'));
    symlinkSync('states/network.json', join(folder, '.inventory.state.json'));
    expect((await runInProcess(secret, folder)).stderr).to.include('[state/not-ignored]');
    writeFileSync(join(folder, '.gitignore'), 'states/\n');
    expect((await runInProcess(secret, folder)).stderr).to.equal('');
  });

  it('is reported by name if the state is in another place', async () => {
    const { folder } = workTree(
      'net',
      `state: {type: file, file: "my states/a.json"}\n${inventory}`,
    );
    expect((await runInProcess(secret, folder)).stderr).to.include(
      "printf '%s\\n' '/net/my states/a.json' >>",
    );
  });

  const silent: readonly (readonly [string, (folder: string) => void, readonly string[]])[] = [
    ['nothing in it is secret', () => undefined, ['apply']],
    [
      'it is encrypted',
      (folder) => {
        writeFileSync(
          join(folder, 'inventory.yaml'),
          'hosts: []\nexports: {token: {type: string, sensitive: true, value: !vault "$ANSIBLE_VAULT;1.1;AES256\\n3133"}}\n',
        );
      },
      ['apply'],
    ],
    [
      'the `.gitignore` from `init` ignores it',
      (folder) => {
        writeFileSync(join(folder, '.gitignore'), starterIgnore);
      },
      secret,
    ],
    [
      'the `.gitignore` of a folder above ignores it',
      (folder) => {
        writeFileSync(join(folder, '..', '.gitignore'), 'net/\n');
      },
      secret,
    ],
    [
      'the repository ignores it for this clone alone',
      (folder) => {
        writeFileSync(join(folder, '..', '.git', 'info', 'exclude'), '*.json\n');
      },
      secret,
    ],
  ];
  for (const [title, prepare, args] of silent) {
    it(`is not reported if ${title}`, async () => {
      const { folder } = workTree();
      prepare(folder);
      const { code, stderr } = await runInProcess(args, folder);
      expect([code, stderr]).to.deep.equal([0, '']);
      expect(await findings(folder)).to.match(/^ok |^$/);
    });
  }

  it('is not reported outside of a work tree', async () => {
    const folder = temporaryFolder('state-git');
    writeFileSync(join(folder, 'inventory.yaml'), inventory);
    const { code, stderr } = await runInProcess(secret, folder);
    expect([code, stderr]).to.deep.equal([0, '']);
  });
});

describe('apply with nothing to change', () => {
  it('does nothing, regardless of the values and of what is allowed', async () => {
    const folder = temporaryFolder('state-git');
    writeFileSync(join(folder, 'inventory.yaml'), inventory);
    writeFileSync(
      join(folder, 'web.yaml'),
      'upstreams: {net: {source: .}}\nexports: {zone: {type: string, value: "${net.zone}"}}\nhosts: []\n',
    );
    expect((await runInProcess(secret, folder)).code).to.equal(0);
    const state = join(folder, '.inventory.state.json');
    const before = readFileSync(state, 'utf8');
    for (const args of [
      ['apply'],
      ['apply', '--all'],
      ['apply', '--set', 'token=hush'],
      ['apply', '--lock-timeout', '0'],
      ['apply', '-i', 'web.yaml', '--all'],
    ]) {
      const { code, stdout, stderr } = await runInProcess(args, folder);
      expect([code, stderr], args.join(' ')).to.deep.equal([0, '']);
      expect(stdout).to.include('no export changed; serial 1');
      expect(readFileSync(state, 'utf8')).to.equal(before);
    }
  });

  it('keeps an unchanged secret while another value changes, and writes no new one', async () => {
    const folder = temporaryFolder('state-git');
    const text = inventory.replace('zone: {type: string, value: eu}', 'zone: {type: string}');
    writeFileSync(join(folder, 'inventory.yaml'), text);
    expect((await runInProcess(secret, folder)).code).to.equal(0);
    const { code, stdout } = await runInProcess(['apply', '--set', 'zone=us'], folder);
    expect(code).to.equal(0);
    expect(stdout).to.include('1 export changed; serial 2');
    const refused = await runInProcess(['apply', '--set', 'token=other'], folder);
    expect(refused.code).to.equal(1);
    expect(refused.stderr).to.include('[state/sensitive]');
  });
});
