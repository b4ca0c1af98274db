/** Paths that are not UTF-8, and paths that no file can have. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect } from 'chai';
import fc from 'fast-check';
import { rawPath, textFromBytes } from '../../../src/base/platform/raw-path.js';
import { nodeSystem } from '../../../src/base/platform/system.js';
import { ansibleVersions, temporaryFolder, tool, toolPath } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';

describe('a path whose bytes are not UTF-8', () => {
  it('survives conversion to a string and back', () => {
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 40 }), (array) => {
        const bytes = Buffer.from(array);
        expect(Buffer.from(rawPath(textFromBytes(bytes)))).to.deep.equal(bytes);
      }),
      { numRuns: 1000 },
    );
    fc.assert(
      fc.property(fc.string({ unit: 'grapheme' }), (text) => {
        expect(textFromBytes(Buffer.from(text))).to.equal(text);
        expect(rawPath(text)).to.equal(text);
      }),
    );
    expect(textFromBytes(Buffer.from('w\xe9rk', 'latin1'))).to.equal('w\udce9rk');
  });
});

describe('in a working directory whose name is not UTF-8,', () => {
  const parent = temporaryFolder('latin');
  const name = Buffer.from('w\xe9rk', 'latin1');
  const folder = Buffer.concat([Buffer.from(`${parent}/`), name]);
  const inFolder = (path: string): Buffer => Buffer.concat([folder, Buffer.from(`/${path}`)]);

  before(() => {
    mkdirSync(folder);
    mkdirSync(inFolder('sub'));
    const head = '#!/usr/bin/env inventory-script\nplugin: inventory-script\n';
    writeFileSync(
      inFolder('inventory.yaml'),
      `${head}include: [sub/*.yaml]\nhosts: [{name: gena}]\n`,
      {
        mode: 0o755,
      },
    );
    writeFileSync(inFolder('sub/more.yaml'), 'hosts: [{name: lanst}]\n');
  });

  /**
   * Runs a shell command in that folder. `printf` produces its name, because no argument can
   * contain it.
   */
  function shell(line: string): { code: number | null; stdout: string; stderr: string } {
    const { status, stdout, stderr } = spawnSync(
      '/bin/sh',
      ['-c', `cd "$PARENT/$(printf 'w\\351rk')" && ${line}`],
      { encoding: 'utf8', env: { PATH: toolPath(), PARENT: parent, HOME: parent, TOOL: tool } },
    );
    return { code: status, stdout, stderr };
  }

  for (const [title, line] of [
    ['found in it', '"$TOOL" hosts'],
    ['named from it', '"$TOOL" -i ./inventory.yaml hosts'],
    ['named from a subfolder', 'cd sub && "$TOOL" -i .. hosts'],
    ['named by its absolute path', 'here=$(pwd) && cd / && "$TOOL" -i "$here" hosts'],
    ['run by its shebang', './inventory.yaml hosts'],
    ['run by its shebang and absolute path', 'here=$(pwd) && cd / && "$here/inventory.yaml" hosts'],
  ] as const)
    it(`an inventory ${title} is read with its includes`, () => {
      expect(shell(line)).to.deep.equal({ code: 0, stdout: 'gena\nlanst\n', stderr: '' });
    });

  it('files are written to that directory only', () => {
    expect(shell('"$TOOL" init new').code).to.equal(0);
    expect(shell('"$TOOL" report -o page.html').code).to.equal(0);
    expect(shell('"$TOOL" -i new apply')).to.include({ code: 0 });
    expect(readdirSync(folder).sort()).to.deep.equal(['inventory.yaml', 'new', 'page.html', 'sub']);
    expect(readdirSync(parent, 'buffer').filter((entry) => !entry.equals(name))).to.deep.equal([]);
    expect(readFileSync(inFolder('page.html'), 'utf8')).to.include('lanst');
  });

  it('diff compares with a Git revision', () => {
    const git = 'git -c user.email=a@example.org -c user.name=a';
    const unchanged = shell(
      `git init -q && git add . && ${git} commit -q -m one && "$TOOL" diff HEAD`,
    );
    expect(unchanged).to.include({ code: 0, stderr: '' });
    expect(unchanged.stdout).to.match(/^no differences\nCompared /);
    expect(
      shell('echo "hosts: []" > sub/more.yaml && cd sub && "$TOOL" diff HEAD -i ..').stdout,
    ).to.include('lanst');
    shell('git checkout -q sub/more.yaml && rm -rf .git');
  });

  it('the name is escaped for people, and encoded for programs as Ansible does', () => {
    expect(shell('cd sub && "$TOOL" show').stderr).to.include('/w\\udce9rk/sub`');
    expect(shell('"$TOOL" validate --format sarif -i ./inventory.yaml').code).to.equal(0);
  });

  it('Ansible reads the inventory', async () => {
    for (const ansible of await ansibleVersions()) {
      const python = `import os, subprocess, sys; os.chdir(os.fsencode(sys.argv[1]) + b"/w\\xe9rk"); sys.exit(subprocess.call(["ansible-inventory", "-i", "inventory.yaml", "--graph"]))`;
      const run = await ansible.run('python', ['-c', python, parent], {
        env: { PATH: `${ansible.programs}:${toolPath()}` },
      });
      expect(run.stdout, ansible.label + run.stderr).to.equal(
        '@all:\n  |--@ungrouped:\n  |  |--gena\n  |  |--lanst\n',
      );
    }
  });
});

describe('a path with a NUL character', () => {
  const cwd = temporaryFolder('nul');
  const system = { ...nodeSystem, cwd, env: {} };
  before(() => {
    writeFileSync(join(cwd, 'inventory.yaml'), 'hosts: [{name: gena}]\n');
  });

  for (const args of [
    ['-i', 'a\0b', 'validate'],
    ['a\0b', 'show'],
    ['validate', 'a\0b'],
    ['init', 'a\0b'],
    ['report', '-o', 'a\0b'],
    ['diff', 'a\0b', 'inventory.yaml'],
    ['lint', '--consumers', 'a\0b'],
    ['explain', '--at', 'a\0b:1'],
    ['apply', '-i', 'a\0b'],
    ['import', '-i', 'a\0b', '-o', 'x'],
    ['import', '-i', 'inventory.yaml', '-o', 'a\0b'],
  ])
    it(`is refused by ${args.join(' ').replace('\0', '\\0')}, with our own message`, async () => {
      const { exitCode, stderr } = await runCommandLine(system, args);
      expect(exitCode).to.be.oneOf([1, 2]);
      expect(stderr)
        .to.not.equal('')
        .and.not.match(/ERR_|Received|null bytes|\0/);
      expect(readdirSync(cwd)).to.deep.equal(['inventory.yaml']);
    });

  it('is refused in the environment', async () => {
    const env = { INVENTORY_SCRIPT_FILE: 'a\0b' };
    const { exitCode, stderr } = await runCommandLine({ ...system, env }, ['validate']);
    expect([exitCode, stderr]).to.deep.equal([
      1,
      'error: `a\\x00b` (from `INVENTORY_SCRIPT_FILE`) does not exist [load/not-found]\n',
    ]);
  });

  it('is never passed to a program as an argument', async () => {
    for (const run of [
      nodeSystem.run('echo', ['a\0b']),
      nodeSystem.run('ec\0ho', []),
      nodeSystem.run('echo', [], { cwd: 'a\0b' }),
    ])
      expect(await run).to.deep.equal({
        failure: 'io-error',
        detail: 'an argument cannot contain a NUL character',
      });
  });
});
