/** The order of a tag's list in real plays, through the script, its cache and the plugin. */
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { ansibleVersions, temporaryFolder } from '../../support/ansible.js';
import { writeFiles } from '../../support/repository.js';
import { runTool } from '../../support/tool.js';

const inventory = `plugin: inventory-script
ansible: {cache: true}
include: [members.yaml]
tags:
  queue: {vars: {quorum: 3}}
hosts: [{name: mq0, tags: [queue]}, {name: "mq[1:3]"}]
`;

const playbook = `- hosts: queue
  gather_facts: false
  tasks:
    - debug: {msg: "SAW {{ inventory_hostname }} {{ groups.queue | join(',') }} {{ quorum }}"}
      run_once: true
`;

describe('the list of a tag decides the first host of a play', () => {
  for (const route of ['script', 'plugin'])
    it(`through the ${route}, also after an edit`, async function () {
      const cwd = temporaryFolder('lists');
      const isScript = route === 'script';
      const shebang = isScript ? '#!/usr/bin/env inventory-script\n' : '';
      writeFiles(cwd, { 'inventory.yaml': shebang + inventory, 'play.yml': playbook });
      if (isScript) chmodSync(join(cwd, 'inventory.yaml'), 0o755);
      else await runTool(['collection', 'install', 'collections'], cwd);
      const env = {
        ANSIBLE_COLLECTIONS_PATH: join(cwd, 'collections'),
        ANSIBLE_INVENTORY_ENABLED: isScript ? 'script' : 'inventory_script.core.inventory',
      };
      for (const ansible of await ansibleVersions())
        for (const [list, expected] of [
          ['mq3, "mq[1:2]"', 'mq3 mq3,mq1,mq2,mq0 3'],
          ['mq2, mq0', 'mq2 mq2,mq0 3'],
        ]) {
          writeFiles(cwd, { 'members.yaml': `tags: {queue: {hosts: [${list ?? ''}]}}\n` });
          const args = ['-i', 'inventory.yaml', 'play.yml'];
          const { stdout, stderr } = await ansible.run('ansible-playbook', args, { cwd, env });
          expect(/"SAW (.*)"/.exec(stdout)?.[1], stdout + stderr).to.equal(expected);
        }
    });
});
