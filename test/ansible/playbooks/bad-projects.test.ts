/** Projects that are broken or hostile: the answer says what it does not know, and stays in the project. */
import { expect } from 'chai';
import { temporaryFolder } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { testRepository, writeFiles, type Files } from '../../support/repository.js';

/** Returns a function that asks for `port`, which is 1 in the inventory. */
function project(files: Files, env: Record<string, string> = {}) {
  const inventory = 'hosts: [{name: web1, vars: {port: 1}}]\n';
  const system = testRepository({ 'inventory.yaml': inventory, ...files }).system();
  return (command = 'get', flags = ['--playbook', 'site.yml']) =>
    runCommandLine({ ...system, env: { ...system.env, ...env } }, [
      command,
      'web1',
      'port',
      ...flags,
    ]);
}

const site = (play: string): Files => ({ 'site.yml': `- {hosts: all, ${play}}\n` });

describe('outside the project,', () => {
  it('a folder cannot pass for a role or collection', async () => {
    const outside = temporaryFolder('outside');
    writeFiles(outside, { 'home/user/vars.yml': 'port: 4242\n' });
    const ways: readonly (readonly [string, Files])[] = [
      ['home', { 'ansible.cfg': `[defaults]\nroles_path = ${outside}\n` }],
      ['a.b.app', { 'collections/ansible_collections/a/b': { linkTo: outside } }],
      ['home.user.app', { 'collections/ansible_collections': { linkTo: outside } }],
    ];
    for (const [name, files] of ways) {
      const get = project({
        ...site(`roles: [${name}], vars_files: [${outside}/home/user/vars.yml]`),
        ...files,
      });
      const { stdout, stderr } = await get();
      expect(stdout, name).to.equal('1\n');
      expect(stderr, name).to.include('vars.yml` is outside the project');
    }
  });

  it('an installed collection is read, also if it is a link to a checkout', async () => {
    const installed = temporaryFolder('collections');
    writeFiles(installed, {
      'checkout/roles/app/vars/main.yml': 'port: 4242\n',
      'ansible_collections/a/b': { linkTo: '../../checkout' },
    });
    const get = project(site('roles: [a.b.app]'), { ANSIBLE_COLLECTIONS_PATH: installed });
    expect((await get()).stdout).to.equal('4242\n');
  });

  it('a collection is read through a link in the project', async () => {
    const checkout = temporaryFolder('checkout');
    writeFiles(checkout, { 'galaxy.yml': '', 'roles/app/vars/main.yml': 'port: 4242\n' });
    const get = project({
      ...site('roles: [a.b.app]'),
      'collections/ansible_collections/a/b': { linkTo: checkout },
    });
    expect((await get()).stdout).to.equal('4242\n');
  });
});
