/** Plays that run on the controller work in a project that `init` has made. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { ansibleVersions, quietly } from '../support/ansible.js';
import { runIn, writeFolder } from '../support/plugin.js';

/** Nothing may reach the address of `db1`, even if the test fails. */
const withoutSsh = { ANSIBLE_SSH_EXECUTABLE: 'false' };

const plays = `- hosts: localhost
  gather_facts: false
  tasks:
    - debug: {msg: "localhost is in {{ timezone }}"}
- hosts: db1
  connection: local
  gather_facts: false
  tasks:
    - raw: echo {{ ansible_host }}
      register: echoed
    - debug: {msg: "ran here for {{ echoed.stdout | trim }}"}
- hosts: web1
  gather_facts: false
  tasks:
    - debug: {msg: "web1 is in {{ timezone }}"}
`;

for (const ansible of await ansibleVersions())
  describe(`a new project with ${ansible.label}`, function () {
    this.timeout(60_000);

    it('needs no -i for a playbook that is written later', async () => {
      const cwd = writeFolder({});
      expect(await runIn(cwd, 'init')).to.include({ exitCode: 0 });
      writeFileSync(join(cwd, 'site.yml'), plays);
      const env = { ...withoutSsh, ANSIBLE_CONFIG: join(cwd, 'ansible.cfg') };
      expect(await quietly(ansible, 'ansible-playbook', ['site.yml'], { cwd, env })).to.include(
        '"web1 is in Europe/Berlin"',
      );
    });

    for (const command of ['init', 'init --plugin'])
      it(`from \`${command}\` gives \`vars\` to localhost, and obeys \`connection: local\``, async () => {
        const cwd = writeFolder({ 'site.yml': plays });
        const collections = { ANSIBLE_COLLECTIONS_PATH: join(cwd, 'collections') };
        expect(await runIn(cwd, command, collections)).to.include({ exitCode: 0 });
        const args = ['-vvv', '-i', 'inventory.yaml', 'site.yml'];
        const env = { ...collections, ...withoutSsh };
        expect(await quietly(ansible, 'ansible-playbook', args, { cwd, env }))
          .to.include(
            `with ${command === 'init' ? 'script' : 'ansible_collections.inventory_script.core.plugins.inventory.inventory'} plugin`,
          )
          .and.to.include('"localhost is in UTC"')
          .and.to.include('"ran here for 192.0.2.7"')
          .and.to.include('"web1 is in Europe/Berlin"');
      });
  });
