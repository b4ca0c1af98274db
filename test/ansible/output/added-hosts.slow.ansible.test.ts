/** `group_variables` and `child_order` in real plays, through the script and through the plugin. */
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { ansibleVersions, temporaryFolder } from '../../support/ansible.js';
import { writeFiles } from '../../support/repository.js';
import { runTool } from '../../support/tool.js';

const inventory = `#!/usr/bin/env inventory-script
plugin: inventory-script
ansible: {group_variables: true, child_order: written}
vars: {region: north, weight: 1, proxy: p, tls: {old: 1}, ports: [22]}
tags:
  db: {vars: {role: db, ports: !append [5432]}}
  primary: {order: 1, includes: [db], vars: {tls: !replace {new: 1}, ports: !append [8008]}}
  fallback: {order: 1, includes: [db]}
  draining: {vars: {weight: 0, drains: true}}
hosts: [{name: db2, tags: [fallback]}, {name: db1, tags: [primary], vars: {proxy: !unset }}]
`;

const say = (text: string) => `    - debug: {msg: "SAW ${text}"}`;
const playbook = `- hosts: localhost
  gather_facts: false
  tasks:
${say("localhost {{ region }} {{ groups.db | join(',') }}")}
    - add_host: {name: new1, groups: primary}
${say('added {{ hostvars.new1.region }} {{ hostvars.new1.role }} {{ hostvars.new1.ports }}')}
${say('listed {{ hostvars.db1.ports }} {{ hostvars.db2.ports }}')}
${say('other {{ hostvars.other.region }}')}
- hosts: db1
  gather_facts: false
  tasks:
    - group_by: {key: draining}
${say("db1 {{ weight }} {{ drains }} {{ proxy is defined }} {{ tls | join(',') }}")}
`;

describe('group_variables and child_order hold in a play', () => {
  for (const [route, behaviour, tls] of [
    ['script', 'replace', 'new'],
    ['plugin', 'replace', 'new'],
    ['script', 'merge', 'old,new'],
  ] as const)
    it(`through the ${route}, with hash_behaviour = ${behaviour}`, async function () {
      const cwd = temporaryFolder('added');
      const text = route === 'plugin' ? inventory.replace(/^#!.*\n/, '') : inventory;
      writeFiles(cwd, { 'inventory.yaml': text, 'play.yml': playbook });
      const env: Record<string, string> = { ANSIBLE_HASH_BEHAVIOUR: behaviour };
      if (route === 'script') chmodSync(join(cwd, 'inventory.yaml'), 0o755);
      else {
        await runTool(['collection', 'install', 'collections'], cwd);
        env.ANSIBLE_COLLECTIONS_PATH = join(cwd, 'collections');
        env.ANSIBLE_INVENTORY_ENABLED = 'inventory_script.core.inventory,host_list';
      }
      for (const ansible of await ansibleVersions()) {
        const args = ['-i', 'inventory.yaml', '-i', 'other,', 'play.yml'];
        const { stdout, stderr } = await ansible.run('ansible-playbook', args, { cwd, env });
        const seen = [...stdout.matchAll(/"SAW (.*)"/g)].map(([, line]) => line);
        expect(seen, stdout + stderr).to.deep.equal([
          'localhost north db1,db2',
          'added north db [22, 5432, 8008]',
          'listed [22, 5432, 8008] [22, 5432]',
          'other north',
          `db1 1 True False ${tls}`,
        ]);
      }
    });
});
