/** The isolation of the tests from the machine that runs them, in `support/isolate/`. */
import { execFileSync } from 'node:child_process';
import { readFileSync, readdirSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { expect } from 'chai';
import { nodeSystem } from '../src/base/platform/system.js';
import { projectRoot, temporaryFolder } from './support/ansible.js';
import { isMachineFile } from './support/isolate/machine-files.js';
import { fixedVariables, isKept } from './support/isolate/variables.js';
import { writeFiles } from './support/repository.js';

const userVariables = {
  ANSIBLE_HASH_BEHAVIOUR: 'merge',
  AWS_PROFILE: 'production',
  CI: 'true',
  FORCE_COLOR: '1',
  GIT_DIR: '/elsewhere',
  INVENTORY_SCRIPT_CACHE: '0',
  LC_ALL: 'tr_TR.UTF-8',
  XDG_CACHE_HOME: '/elsewhere',
};

describe('the isolation of the tests', () => {
  const home = temporaryFolder('user');
  writeFiles(home, {
    '.ansible.cfg': '[defaults]\nhash_behaviour = merge\n',
    '.gitconfig': '[commit]\ngpgSign = true\n',
    '.npmrc': 'fund=false\n',
    'settings/pip/pip.conf': '[global]\n',
    'bin/ansible-inventory': '#!/bin/sh\n',
    'bin/inventory-script': '#!/bin/sh\n',
    'bin/other': '#!/bin/sh\necho runs\n',
  });
  const questions = {
    variables: `env | grep -E '^(${Object.keys(userVariables).join('|')})='`,
    ansibleSettings: 'cat ~/.ansible.cfg',
    gitSettings: 'git config commit.gpgSign',
    gitSystemSettings: `GIT_CONFIG_SYSTEM='${home}/.gitconfig' git config commit.gpgSign`,
    programs: 'command -v ansible-inventory; command -v inventory-script; other',
    downloadSettings: 'cat ~/.npmrc ~/.config/pip/pip.conf; echo $https_proxy $no_proxy',
    seed: 'echo $SEED',
    zone: 'date +%Z',
    umask: 'umask',
  };

  it('leaves a child process only the options of the tests, and what downloads need', () => {
    const script = `process.umask(0o077);
      await import('./test/support/isolate/isolate.ts');
      const { execSync } = await import('node:child_process');
      const answers = Object.entries(${JSON.stringify(questions)})
        .map(([name, line]) => [name, String(execSync(line + '; true')).trim()]);
      console.log(JSON.stringify(Object.fromEntries(answers)));`;
    const output = execFileSync(
      process.execPath,
      ['--import=./scripts/typescript.mjs', '--input-type=module', '--eval', script],
      {
        cwd: projectRoot,
        encoding: 'utf8',
        env: {
          ...userVariables,
          HOME: home,
          PATH: [join(home, 'bin'), process.env.PATH].join(delimiter),
          SEED: '7',
          TZ: 'Asia/Tokyo',
          XDG_CONFIG_HOME: join(home, 'settings'),
          https_proxy: 'http://proxy.invalid',
          NO_PROXY: 'mirror.invalid',
        },
      },
    );
    expect(JSON.parse(output)).to.deep.equal({
      variables: '',
      ansibleSettings: '',
      gitSettings: '',
      gitSystemSettings: '',
      programs: 'runs',
      downloadSettings:
        'fund=false\n[global]\nhttp://proxy.invalid localhost,127.0.0.1,::1,mirror.invalid',
      seed: '7',
      zone: 'UTC',
      umask: '0022',
    });
  });

  it('applies to this process', () => {
    expect(process.env).to.include(fixedVariables);
  });

  it('does not search the default folders for a program without a PATH', async () => {
    const run = await nodeSystem.run('printenv', ['PATH'], { env: {} });
    expect(run).to.include({ stdout: `${process.env.PATH ?? ''}\n` });
  });

  for (const [path, isHidden] of [
    ['/etc/ansible/ansible.cfg', true],
    ['/usr/share/ansible/collections', true],
    ['/usr/bin/ansible-inventory', true],
    ['/usr/bin/git', false],
    ['/fleet/etc/ansible/ansible.cfg', false],
  ] as const)
    it(`${isHidden ? 'hides' : 'shows'} ${path}`, () => {
      expect(isMachineFile(path)).to.equal(isHidden);
      if (isHidden) expect(nodeSystem.kindOf(path)).to.equal(undefined);
    });

  it('keeps each option that a test reads as a number or a switch', () => {
    const folder = join(projectRoot, 'test');
    const options = readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.ts') && !name.startsWith('fixtures'))
      .flatMap(
        (name) =>
          readFileSync(join(folder, name), 'utf8').match(
            /(?<=Number\(process\.env\.)\w+|(?<=process\.env\.)\w+(?= [!=]== '1')/g,
          ) ?? [],
      );
    expect(options).to.include.members(['SEED', 'UPDATE_GOLDEN']);
    expect(options.filter((name) => !isKept(name))).to.deep.equal([]);
  });
});
