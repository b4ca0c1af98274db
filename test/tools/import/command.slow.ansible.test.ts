/** `import` as a command: files, permissions, `--check`, `--split`, `--report`, determinism and invalid usage. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  chmodSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { delimiter, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { expect } from 'chai';
import { overlay } from '../../../src/base/platform/system.js';
import { ansibleVersions, temporaryFolder, tool } from '../../support/ansible.js';
import type { CommandOutput } from '../../support/command-line.js';
import { readTree } from '../../support/tools/eject.js';
import { fixtureFolder } from '../../support/golden.js';
import { copyOfSources, importIn, importServers } from '../../support/import.js';
import { startOnTerminal } from '../../support/terminal.js';

const [ansible] = await ansibleVersions();
if (ansible === undefined) throw new Error('no Ansible');
const [server] = await importServers(1);

function runImport(folder: string, ...args: readonly string[]): Promise<CommandOutput> {
  return importIn(server.systemIn(folder), '--all-variables', ...args);
}

function textOf(...path: readonly string[]): string {
  return readFileSync(join(...path), 'utf8');
}

function sources(): string {
  const folder = temporaryFolder('sources');
  writeFileSync(join(folder, 'hosts'), '[web]\nw1 a=1\nw2 a=1\n');
  mkdirSync(join(folder, 'group_vars'));
  writeFileSync(join(folder, 'group_vars', 'web.yml'), 'port: 80\n');
  return folder;
}

describe('the import command', () => {
  it('writes an executable inventory and reports as JSON', async function () {
    const folder = sources();
    const { exitCode, stdout, stderr } = await runImport(
      folder,
      '-i',
      'hosts',
      '-o',
      'new.yaml',
      '--format',
      'json',
    );
    expect([exitCode, stderr]).to.deep.equal([0, '']);
    expect(JSON.parse(stdout)).to.deep.include({
      equal: true,
      written: 'new.yaml',
      hosts: 2,
      tags: 1,
      errors: 0,
    });
    const path = join(folder, 'new.yaml');
    expect(statSync(path).mode & 0o777 & ~0o022).to.equal(0o755);
    expect(readFileSync(path, 'utf8')).to.include('  - {name: "w[1:2]", vars: {a: 1}}\n');
  });

  /** [title, a function that restricts a source, the expected mode of the result] */
  const rights: readonly (readonly [string, (folder: string) => void, number])[] = [
    [
      'a source that only its owner may read',
      (folder) => {
        chmodSync(join(folder, 'hosts'), 0o600);
      },
      0o700,
    ],
    [
      'variables that only a group may read',
      (folder) => {
        chmodSync(join(folder, 'group_vars', 'web.yml'), 0o640);
      },
      0o750,
    ],
    [
      'a folder of variables that only its owner may enter',
      (folder) => {
        chmodSync(join(folder, 'group_vars'), 0o700);
      },
      0o700,
    ],
  ];
  for (const [title, restrict, expected] of rights) {
    it(`makes the result no more readable than ${title}`, async function () {
      const folder = sources();
      restrict(folder);
      const { exitCode, stderr } = await runImport(folder, '-i', 'hosts', '-o', 'new.yaml');
      expect(exitCode, stderr).to.equal(0);
      expect(statSync(join(folder, 'new.yaml')).mode & 0o777 & ~0o022).to.equal(expected);
    });
  }

  it('makes the result private if it contains plaintext from an encrypted file', async () => {
    const folder = copyOfSources('vault-other-types');
    const { exitCode, stdout, stderr } = await runImport(
      folder,
      ...'-i hosts -o new.yaml --allow-decrypted --vault-id password --report import.md'.split(' '),
    );
    expect(exitCode, stderr).to.equal(0);
    expect(textOf(folder, 'new.yaml')).to.include('pin: 918273').and.not.include('hunter2');
    expect(stdout + stderr + textOf(folder, 'import.md')).to.not.match(/918273|hunter2/);
    expect(statSync(join(folder, 'new.yaml')).mode & 0o777).to.equal(0o700);
  });

  it('splits the result, writes a report, and suggests a check that finds later changes', async () => {
    const folder = copyOfSources('sample-company');
    const args = JSON.parse(
      textOf(fixtureFolder('import', 'sample-company'), 'args.json'),
    ) as string[];
    const { exitCode, stdout, stderr } = await runImport(
      folder,
      ...args,
      ...'-o fleet/inventory.yaml --split --report import.md'.split(' '),
    );
    expect(exitCode).to.equal(0);
    expect(stderr).to.match(/^.*`to_yaml`.*\n$/);
    expect(textOf(folder, 'fleet/inventory.yaml')).to.include(
      'include:\n  - tags/*.yaml\n  - hosts/web.yaml\n  - hosts/db.yaml\n',
    );
    expect(readdirSync(join(folder, 'fleet/tags'))).to.have.members(['db.yaml', 'production.yaml']);
    expect(textOf(folder, 'import.md'))
      .to.include('db/vault.yml:1:1`: 1 comment, because the file is encrypted')
      .and.include('- `all` keeps defaults that no host uses yet: `log_level`');
    const commands = stdout.match(/(?<=^ {2}inventory-script ).*/gm) ?? [];
    expect(commands).to.have.length(3);
    const checkWith = async (secret: string): Promise<CommandOutput> => {
      const file = 'inventories/production/group_vars/db/vault.yml';
      writeFileSync(join(folder, file), `vault_pg_password: ${secret}\n`);
      await ansible.run('ansible-vault', ['encrypt', '--vault-id', 'prod@password', file], {
        cwd: folder,
      });
      return await importIn(server.systemIn(folder), ...(commands[2] ?? '').split(' ').slice(1));
    };
    expect(await checkWith('hunter2')).to.deep.equal({
      exitCode: 0,
      stdout:
        'fleet/inventory.yaml: 6 hosts, 3 tags; verified: every host and group matches the sources\n',
      stderr: '',
    });
    const drift = await checkWith('hunter3');
    expect(drift.exitCode).to.equal(1);
    expect(drift.stderr)
      .to.include('the secret `vault_pg_password` differs')
      .and.not.include('hunter');
  });

  it('warns in a check if only a play would notice the difference', async () => {
    const folder = sources();
    writeFileSync(
      join(folder, 'new.yaml'),
      'tags: {web: {vars: {port: 80}}}\nhosts: [{name: "w[1:2]", tags: [web], vars: {a: 1}}]\n',
    );
    const { exitCode, stdout, stderr } = await runImport(
      folder,
      ...'--check -i hosts -o new.yaml'.split(' '),
    );
    expect(exitCode, stderr).to.equal(0);
    expect(stderr).to.include('puts into group `web` gets another value of `port`');
    expect(stdout).to.include('plays may differ (1 warning)');
  });

  it('keeps the order of child groups in a split result, which it suggests for a long one', async () => {
    const folder = temporaryFolder('sources');
    const variables = Array.from({ length: 500 }, (_, index) => `v${index}=1\n`).join('');
    writeFileSync(
      join(folder, 'hosts'),
      `[k3s:children]\nserver\nagent\n[server]\ns1\n[agent]\na1\n[agent:vars]\nb=1\n[server:vars]\n${variables}`,
    );
    expect((await runImport(folder, '-i', 'hosts')).stderr).to.include('--split writes tags');
    const { stdout, stderr } = await runImport(
      folder,
      ...'-i hosts -o new/inventory.yaml --split'.split(' '),
    );
    expect(stdout, stderr).to.include('; verified').and.not.include('--split writes');
    expect(textOf(folder, 'new/inventory.yaml')).to.include(
      '- tags/server.yaml\n  - tags/agent.yaml\n',
    );
  });

  it('reads a vault password from a pipe', () => {
    const cwd = copyOfSources('vault-other-types');
    const script = `cat password | "$0" import --all-variables -i hosts --allow-decrypted --vault-password-file /dev/stdin`;
    const { env } = server.realSystemIn(cwd);
    const { status, stdout, stderr } = spawnSync('sh', ['-c', script, tool], {
      cwd,
      env,
      encoding: 'utf8',
    });
    expect(status, stderr).to.equal(0);
    expect(stdout).to.include('pin: 918273');
  });

  it('asks for a vault password on the terminal', async () => {
    const cwd = copyOfSources('vault-other-types');
    const variables = Object.entries(server.realSystemIn(cwd).env);
    const env = Object.fromEntries(
      variables.flatMap(([name, value]) => (value === undefined ? [] : [[name, value]])),
    );
    const args =
      'import --all-variables -i hosts -o new.yaml --allow-decrypted --ask-vault-pass'.split(' ');
    const terminal = startOnTerminal(tool, args, { cwd, env });
    await terminal.waitFor(/Vault password: /);
    terminal.press('correct horse\n');
    expect(await terminal.end(), terminal.shown()).to.equal(0);
    expect(terminal.shown()).to.not.match(/horse|hunter2|918273/);
  });

  it('splits beside a source that is called `hosts`, but never into an existing folder', async () => {
    const folder = sources();
    const before = textOf(folder, 'hosts');
    const first = await runImport(folder, ...'-i hosts -o new.yaml --split'.split(' '));
    expect(first.stdout, first.stderr).to.include('; verified');
    expect(textOf(folder, 'hosts')).to.equal(before);
    expect(textOf(folder, 'new.yaml')).to.include('  - tags/*.yaml\n  - hosts.d/all.yaml\n');
    expect(textOf(folder, 'tags/web.yaml')).to.include('hosts: [');
    const second = await runImport(folder, ...'-i hosts -o other.yaml --split'.split(' '));
    expect(second.exitCode).to.equal(1);
    expect(second.stderr).to.include(
      '`hosts.d` cannot be written: it already exists (write to a new folder',
    );
  });

  it('gives the same bytes with ten random hash seeds, and starts one process each time', async function () {
    const system = server.realSystemIn(copyOfSources('sample-fabric'));
    const programs: string[] = [];
    const counting = overlay(system, {
      env: { ...system.env, PYTHONHASHSEED: 'random' },
      run(program, args, options) {
        programs.push(program);
        return system.run(program, args, options);
      },
    });
    for (let run = 1; run <= 10; run++) {
      const { stdout } = await importIn(counting, '--all-variables', '-i', 'inventory.yml');
      expect(stdout).to.equal(textOf(fixtureFolder('import', 'sample-fabric'), 'inventory.yaml'));
      expect(programs).to.have.length(run);
    }
  });

  it('does not change an existing file, and leaves nothing behind if it fails', async function () {
    const folder = sources();
    expect(await runImport(folder, '-i', 'hosts', '-o', 'hosts')).to.deep.include({
      exitCode: 1,
      stdout: '',
    });
    expect(readFileSync(join(folder, 'hosts'), 'utf8')).to.equal('[web]\nw1 a=1\nw2 a=1\n');
    writeFileSync(join(folder, 'bad'), '[web\n');
    const { exitCode, stdout, stderr } = await runImport(folder, '-i', 'bad', '-o', 'new.yaml');
    expect([exitCode, stdout, existsSync(join(folder, 'new.yaml'))]).to.deep.equal([1, '', false]);
    expect(stderr).to.include('[import/ansible-failed]').and.to.include('nothing written');
  });

  for (const failing of ['hosts.d/all.yaml', 'new.yaml', 'import.md'])
    it(`leaves every file as it was if the disk is full at ${failing}`, async () => {
      const folder = sources();
      const listAll = (): unknown => [readdirSync(folder).sort(), readTree(folder)];
      const before = listAll();
      const real = server.systemIn(folder);
      const system = overlay(real, {
        machine: () => ({
          ...real.machine(),
          addName: (from, to) =>
            to === join(folder, failing)
              ? { failure: 'io-error', detail: 'the disk is full' }
              : real.machine().addName(from, to),
        }),
      });
      const { exitCode, stderr } = await importIn(
        system,
        ...'-i hosts -o new.yaml --split --report import.md'.split(' '),
      );
      expect(stderr).to.include('the disk is full');
      expect([exitCode, listAll()]).to.deep.equal([1, before]);
    });

  for (const signal of ['SIGINT', 'SIGTERM'] as const) {
    it(`leaves nothing behind if ${signal} ends it`, async function () {
      const [folder, temporary] = [sources(), temporaryFolder('temporary')];
      writeFileSync(join(folder, 'list.json'), '{"web": ["w1"]}');
      const env = {
        ...ansible.environment,
        TMPDIR: temporary,
        PATH: [ansible.programs, ansible.environment.PATH ?? ''].join(delimiter),
      };
      const child = spawn(tool, ['import', '--json', 'list.json', '-o', 'new.yaml'], {
        cwd: folder,
        env,
        stdio: 'ignore',
      });
      const ended = once(child, 'exit');
      while (readdirSync(temporary).length === 0 && child.exitCode === null) await setTimeout(5);
      child.kill(signal);
      expect(await ended).to.deep.equal([null, signal]);
      expect([readdirSync(temporary), existsSync(join(folder, 'new.yaml'))]).to.deep.equal([
        [],
        false,
      ]);
    });
  }

  const misuses: readonly (readonly [readonly string[], string])[] = [
    [[], 'import requires -i SOURCE or --json FILE'],
    [['-i', 'hosts', '--format', 'json'], '--format json requires --output FILE'],
    [['-i', 'hosts', '--split'], '--split requires --output FILE'],
    [['-i', ''], 'expected a name, got an empty string'],
    [['-i', 'hosts', '-o', 'a', '-o', 'b'], '--output can only be used once'],
    [['-i', 'hosts', '--check', '--split'], '--check does not write an inventory'],
  ];
  for (const [args, message] of misuses) {
    it(`reports the error in ${JSON.stringify(args)}`, async () => {
      const { exitCode, stdout, stderr } = await runImport('/', ...args);
      expect([exitCode, stdout]).to.deep.equal([2, '']);
      expect(stderr).to.include(message);
    });
  }
});
