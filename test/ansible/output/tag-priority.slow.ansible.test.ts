/** The `priority` of tags in real plays, through the script, its cache and the plugin. */
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { ansibleVersions, temporaryFolder } from '../../support/ansible.js';
import { writeFiles } from '../../support/repository.js';
import { runTool } from '../../support/tool.js';
import { vaultText } from '../../support/vault.js';

const files = {
  key: 'password',
  'group_vars/backup/plain.yml': 'listen: 8001\n',
  'group_vars/backup/vault.yml': vaultText('token: of-backup\n', 'password'),
  'group_vars/web/plain.yml': 'listen: 8080\n',
  'group_vars/web/vault.yml': vaultText('token: of-web\n', 'password'),
  'play.yml': `- hosts: h1
  gather_facts: false
  tasks:
    - debug: {msg: "SAW {{ listen }} {{ token == 'of-backup' }} {{ user }} {{ ansible_group_priority is defined }}"}
`,
};

function inventoryText(option: string, priority: number): string {
  return `plugin: inventory-script
ansible: {cache: true, ${option}}
tags:
  backup: {priority: ${priority}, vars: {user: saver}}
  web: {order: 10, vars: {user: www, paths: [/srv]}}
hosts: [{name: "h[1:2]", tags: [backup, web]}]
`;
}

describe('the priority of a tag ranks plain and encrypted group_vars, and not its vars,', () => {
  for (const route of ['script', 'plugin'])
    it(`through the ${route}`, async function () {
      const cwd = temporaryFolder('priority');
      const isScript = route === 'script';
      const shebang = isScript ? '#!/usr/bin/env inventory-script\n' : '';
      writeFiles(cwd, files);
      if (!isScript) await runTool(['collection', 'install', 'collections'], cwd);
      const env = {
        ANSIBLE_COLLECTIONS_PATH: join(cwd, 'collections'),
        ANSIBLE_INVENTORY_ENABLED: isScript ? 'script' : 'inventory_script.core.inventory',
      };
      const args = ['-i', 'inventory.yaml', '--vault-password-file', 'key', 'play.yml'];
      for (const ansible of await ansibleVersions())
        for (const [option, priority, expected] of [
          ['group_variables: false', 1, '8080 False www False'],
          ['group_variables: false', 2, '8001 True www False'],
          ['group_variables: true', 2, '8001 True www False'],
          ['variables: groups', 2000, '8001 True www False'],
        ] as const) {
          writeFiles(cwd, { 'inventory.yaml': shebang + inventoryText(option, priority) });
          if (isScript) chmodSync(join(cwd, 'inventory.yaml'), 0o755);
          const { stdout, stderr } = await ansible.run('ansible-playbook', args, { cwd, env });
          expect(/"SAW (.*)"/.exec(stdout)?.[1], stdout + stderr).to.equal(expected);
        }
    });
});
