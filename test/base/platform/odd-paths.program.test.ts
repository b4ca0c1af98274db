/** Paths that are not UTF-8, and paths that no file can have. */
import { spawnSync } from 'node:child_process';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { nodeSystem } from '../../../src/base/platform/system.js';
import { temporaryFolder, tool, toolPath } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';

describe('a path that is not UTF-8', () => {
  const inventory = 'plugin: inventory-script\ninclude: ["sub/**/*.yaml"]\nhosts: [{name: gena}]\n';
  const commit =
    'git init -q && git add . && git -c user.email=a@example.org -c user.name=a commit -qm a';
  // A shell makes the name `$BAD`, because Node.js cannot pass it to a program.
  const start = `BAD=$(printf 'w\\351rk'); mkdir sub && echo 'hosts: []' > sub/a.yaml`;
  const cases = [
    ['an argument', '"$TOOL" init "$BAD"', 2, 'argument 2 is not valid UTF-8'],
    [
      'the working directory',
      'mkdir "$BAD" && cd "$BAD" && "$TOOL" init new',
      2,
      '/w\ufffdrk`, is not valid UTF-8',
    ],
    [
      'an included file',
      'touch "sub/$BAD.yaml" && "$TOOL" --list',
      1,
      'cannot read `sub/w\ufffdrk.yaml`: its path is not valid UTF-8',
    ],
    [
      'a folder that a glob searches',
      'mkdir "sub/$BAD" && "$TOOL" --list',
      1,
      'cannot read `sub/w\ufffdrk`: its path is not valid UTF-8',
    ],
    [
      'a file of variables',
      'mkdir -p group_vars/all && touch "group_vars/all/$BAD.yml" && "$TOOL" lint',
      0,
      '`group_vars/all/w\ufffdrk.yml` cannot be opened',
    ],
    ['a playbook', 'touch "$BAD.yml" && "$TOOL" lint', 0, '`w\ufffdrk.yml` cannot'],
    ['a folder that may hold playbooks', 'mkdir "$BAD" && "$TOOL" lint', 0, '`w\ufffdrk` cannot'],
    [
      'a changed file',
      `echo '- hosts: all' > "$BAD.yml" && ${commit} && echo '- hosts: gena' > "$BAD.yml" && "$TOOL" diff HEAD`,
      1,
      'its path is not valid UTF-8',
    ],
    [
      'the target of a link to a state',
      'mkdir "$BAD" && ln -s "$BAD/s.json" .inventory.state.json && echo "exports: {a: {type: string}}" >> inventory.yaml && "$TOOL" apply --set a=1',
      1,
      'its path is not valid UTF-8',
    ],
  ] as const;
  for (const [title, line, exitCode, message] of cases)
    it(`is reported if it is ${title}, and nothing is created under another name`, () => {
      const cwd = temporaryFolder('latin');
      writeFileSync(join(cwd, 'inventory.yaml'), inventory);
      const { status, stdout, stderr } = spawnSync('/bin/sh', ['-c', `${start} && ${line}`], {
        cwd,
        encoding: 'utf8',
        env: { PATH: toolPath(), HOME: temporaryFolder('home'), TOOL: tool },
      });
      expect(stdout + stderr).to.include(message);
      expect(status).to.equal(exitCode);
      expect(readdirSync(cwd, 'buffer').filter((name) => name.includes('\ufffd'))).to.deep.equal(
        [],
      );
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
