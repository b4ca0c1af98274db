/** Which inventory, and which ignored files, each side of `diff` reads. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { testRepository } from '../../support/repository.js';

const inventory = (size: number): string =>
  `plugin: inventory-script\nhosts: [{name: a, vars: {size: ${size}}}]\n`;
const setting = (path: string): string => `[defaults]\ninventory = ${path}\n`;

describe('diff without -i', () => {
  for (const [old, current] of [
    ['fleet.yaml', 'fleet.yaml'],
    ['fleet.yaml', 'moved/all.yaml'],
    ['inventory.yaml', 'fleet.yaml'],
  ] as const)
    it(`follows ansible.cfg from ${old} to ${current}`, async () => {
      const { write, system } = testRepository({
        'ansible.cfg': setting(old),
        [old]: inventory(1),
      });
      write({ [old]: undefined });
      write({ 'ansible.cfg': setting(current), [current]: inventory(2) });
      const { stdout } = await runCommandLine(system(), ['diff']);
      expect(stdout)
        .to.include('size  1 → 2')
        .and.include(
          old === current ? `the working tree in ${current}` : `${current} in the working tree`,
        );
    });
});

describe('a role that is installed, and that Git ignores,', () => {
  for (const [ignored, role, name] of [
    ['roles/acme.*', 'roles/acme.app', 'acme.app'],
    ['roles/', 'roles/app', 'app'],
    ['vendor/', 'vendor/galaxy/app', 'app'],
    ['collections/', 'collections/ansible_collections/acme/web/roles/app', 'acme.web.app'],
  ] as const)
    it(`is read on both sides from ${role}`, async () => {
      const { commit, system } = testRepository({
        '.gitignore': `${ignored}\n`,
        'ansible.cfg': '[defaults]\nroles_path = vendor/galaxy\n',
        'inventory.yaml': inventory(1),
        'group_vars/all.yml': 'mode: own\n',
        'site.yml': `- {hosts: all, roles: [${name}]}\n`,
        [`${role}/defaults/main.yml`]: 'mode: private\n',
        [`${role}/tasks/main.yml`]: '- command: "set {{ mode }}"\n',
      });
      commit({ 'group_vars/all.yml': '{}\n' });
      for (const revisions of [['HEAD~1'], ['HEAD~1', 'HEAD']]) {
        const args = ['diff', ...revisions, '--tasks'];
        const { stdout, stderr } = await runCommandLine(system(), args);
        expect(stderr).to.equal('');
        expect(stdout).to.include('cmd  set own → set private').and.not.include('Not known');
      }
    });

  it('has no value shown in a file that a task may load, after Git has tracked the role', async () => {
    const { commit, write, system } = testRepository({
      'inventory.yaml': inventory(1),
      'site.yml': '- {hosts: all, tasks: [{include_vars: roles/app/vars/main.yml, when: flag}]}\n',
      'roles/app/vars/main.yml': 'mode: own\n',
    });
    commit({ '.gitignore': 'roles/\n', 'roles/app/vars/main.yml': undefined });
    write({ 'roles/app/vars/main.yml': 'mode: private\n' });
    const { stdout } = await runCommandLine(system(), ['diff', 'HEAD~1']);
    expect(stdout).to.include('roles/app/vars/main.yml').and.not.include('private');
  });
});
