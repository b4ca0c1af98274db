/** Plays that run on the controller work in a project that `init` has made, also on a machine without the collection. */
import { spawnSync } from 'node:child_process';
import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { pluginSettings } from '../../src/cli/init/starter.js';
import { ansibleVersions, tool, toolPath } from '../support/ansible.js';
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
    const pluginModule = 'ansible_collections.inventory_script.core.plugins.inventory.inventory';

    // Without -i, the play reads the inventory that the new ansible.cfg names.
    for (const [title, collections, source, reader] of [
      ['with the collection', 'installed', [], pluginModule],
      ['without the collection', 'missing', ['-i', 'inventory.yaml'], 'script'],
      ['without the collection, through the link', 'missing', ['-i', 'inventory-script'], 'script'],
    ] as const)
      it(`gives \`vars\` to localhost, and obeys \`connection: local\`, ${title}`, async () => {
        const cwd = writeFolder({});
        const installing = { ANSIBLE_COLLECTIONS_PATH: join(cwd, 'installed') };
        expect(await runIn(cwd, 'init', installing)).to.include({ exitCode: 0 });
        symlinkSync(tool, join(cwd, 'inventory-script'));
        writeFileSync(join(cwd, 'site.yml'), plays);
        const env = { ...withoutSsh, ANSIBLE_COLLECTIONS_PATH: join(cwd, collections) };
        const args = ['-vvv', ...source, 'site.yml'];
        const { code, stdout, stderr } = await ansible.run('ansible-playbook', args, { cwd, env });
        expect(code, stderr).to.equal(0);
        expect(stderr.match(/(?<=\[WARNING\]: )[^,\n]*/g) ?? []).to.deep.equal(
          reader === 'script' ? ['Failed to load inventory plugin'] : [],
        );
        expect(stdout)
          .to.include(`with ${reader} plugin`)
          .and.to.include('"localhost is in UTC"')
          .and.to.include('"ran here for 192.0.2.7"')
          .and.to.include('"web1 is in Europe/Berlin"');
      });

    it('reads an ordinary inventory without a word about the missing collection', () => {
      const cwd = writeFolder({
        'hosts.ini': '[web]\nw1\n',
        'ansible.cfg': `[inventory]\n${pluginSettings}`,
      });
      const env = {
        ...ansible.environment,
        ANSIBLE_CONFIG: join(cwd, 'ansible.cfg'),
        PATH: `${ansible.programs}:${toolPath()}`,
      };
      const args = ['import', '-i', 'hosts.ini', '-o', 'inventory.yaml'];
      const { status, stdout, stderr } = spawnSync(tool, args, { cwd, env, encoding: 'utf8' });
      expect([status, stderr]).to.deep.equal([0, '']);
      expect(stdout).to.include('\n  inventory-script import --switch ');
      const listed = spawnSync(tool, ['-i', 'hosts.ini', 'hosts'], { cwd, env, encoding: 'utf8' });
      expect([listed.stdout, listed.stderr]).to.deep.equal(['w1\n', '']);
    });
  });
