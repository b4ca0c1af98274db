/** Where `init` makes its starter Ansible's default inventory, and what it lets Git ignore. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { findingsIn } from '../support/tools/doctor.js';
import { runIn, writeFolder } from '../support/plugin.js';

const play = '- hosts: all\n  tasks: []\n';

describe('the settings of init', () => {
  for (const [title, files, isNamed] of [
    ['an empty folder', {}, true],
    [
      'a folder with other files',
      {
        'README.md': 'Fleet\n',
        'uv.lock': 'version = 1\n',
        'pyproject.toml': '[project]\nname = "a"\n',
      },
      true,
    ],
    ['a folder with a playbook', { 'site.yml': play }, false],
    ['a folder with a playbook further down', { 'ops/plays/web.yml': play }, false],
    ['a folder with a list of hosts', { hosts: 'w1\n' }, false],
    ['a folder with an environment', { 'inventories/prod/main.ini': '[web]\nw1\n' }, false],
    ['a folder with a typed inventory', { 'inventory.yml': 'hosts: []\n' }, false],
    ['an existing file', { 'ansible.cfg': '[inventory]\nany_unparsed_is_failed = true\n' }, false],
  ] as const)
    for (const command of ['init', 'init --plugin'])
      it(`${isNamed ? 'name the' : 'name no'} inventory after \`${command}\` in ${title}`, async () => {
        const cwd = writeFolder(files);
        await runIn(cwd, command);
        const text = readFileSync(join(cwd, 'ansible.cfg'), 'utf8');
        expect(text).to.include('any_unparsed_is_failed = true');
        expect(/^inventory = (.*)/m.exec(text)?.[1]).to.equal(
          isNamed ? 'inventory.yaml' : undefined,
        );
      });

  it('get a note from doctor only if they name no inventory', async () => {
    const levels = [];
    for (const cwd of [writeFolder({}), writeFolder({ 'site.yml': play })]) {
      await runIn(cwd, 'init');
      const findings = (await findingsIn(cwd)).filter(({ remedy }) =>
        remedy?.includes('`inventory = inventory.yaml`'),
      );
      levels.push(findings.map(({ level }) => level));
    }
    expect(levels).to.deep.equal([[], ['note']]);
  });

  it('ignore only the locks of states, with Git', async () => {
    const cwd = writeFolder({});
    await runIn(cwd, 'init');
    execFileSync('git', ['init', '-q'], { cwd });
    const locks = ['uv.lock', 'flake.lock', '.inventory.state.json.lock', 'net.state.json.lock'];
    expect(execFileSync('git', ['check-ignore', ...locks], { cwd, encoding: 'utf8' })).to.equal(
      '.inventory.state.json.lock\nnet.state.json.lock\n',
    );
  });
});
