/** Ansible looks for installed roles below its `home`, which `ansible.cfg` or the environment may move. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

const project = {
  '/shop/inventory.yaml': 'plugin: inventory-script\nhosts: [{name: web1}]\n',
  '/shop/site.yml': '- {hosts: all, roles: [acme.ntp]}\n',
  '/opt/ansible/roles/acme.ntp/tasks/main.yml': '- command: sync-clock\n',
};

describe("a role below Ansible's home", () => {
  const ways = {
    'ansible.cfg': { config: '[defaults]\nhome = /opt/ansible\n', env: {} },
    ANSIBLE_HOME: { config: '[defaults]\n', env: { ANSIBLE_HOME: '/opt/ansible' } },
  };
  for (const [title, { config, env }] of Object.entries(ways))
    it(`is found through ${title}`, async () => {
      const files = { ...project, '/shop/ansible.cfg': config };
      const system = memorySystem(files, { cwd: '/shop', env });
      const { stdout } = await runCommandLine(system, ['tasks', 'web1']);
      expect(stdout).to.include('sync-clock');
    });
});
