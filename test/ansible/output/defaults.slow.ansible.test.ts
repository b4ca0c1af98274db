/** In a real play, `defaults` give the same values as the inline group variables of an INI inventory. */
import { join } from 'node:path';
import { expect } from 'chai';
import { ansibleVersions } from '../../support/ansible.js';
import { projectWith, shebang } from '../../support/tools/eject.js';
import { runTool } from '../../support/tool.js';

const typed = `ansible: {group_variables: true}
defaults: {depth: all, rank: all, alphabet: all, file: all, carried: default, map: {a: 1}}
vars: {carried: vars}
tags:
  base: {order: -1, priority: 9, defaults: {depth: base}}
  web-eu: {includes: [base], defaults: {depth: web-eu, file: web-eu, map: {b: 2}}}
  a: {order: 1, priority: 2, defaults: {rank: a}}
  b: {order: 9, defaults: {rank: b, alphabet: b}}
  c: {defaults: {alphabet: c}}
  ungrouped: {defaults: {depth: ungrouped}}
hosts: [{name: h, tags: [web-eu, a, b, c]}, {name: lone}]
`;

const ini = `lone
[all:vars]
depth=all
rank=all
alphabet=all
file=all
carried=vars
map={'a': 1}
[ungrouped:vars]
depth=ungrouped
[base:children]
web-eu
[base:vars]
ansible_group_priority=9
depth=base
[web-eu]
h
[web-eu:vars]
depth=web-eu
file=web-eu
map={'b': 2}
[a]
h
[a:vars]
ansible_group_priority=2
rank=a
[b]
h
[b:vars]
rank=b
alphabet=b
[c]
h
[c:vars]
alphabet=c
`;

const names = ['depth', 'rank', 'alphabet', 'file', 'carried'];

const files = {
  'script.yaml': shebang + typed,
  'plugin.yaml': `plugin: inventory-script\n${typed}`,
  'hosts.ini': ini,
  'second.ini': '[b]\nother\n[b:vars]\nalphabet=second\n',
  'group_vars/all.yml': 'file: all.yml\n',
  'play.yml': `- hosts: localhost
  gather_facts: false
  tasks:
    - add_host: {name: added, groups: web-eu}
    - debug: {msg: "SAW {{ item }} ${names.map((name) => `{{ hostvars[item].${name} }}`).join(' ')} {{ hostvars[item].map | join }}"}
      loop: [h, lone, other, localhost, added]
`,
};

const expected = [
  'h web-eu a c all.yml vars b',
  'lone ungrouped all all all.yml vars a',
  'other all b second all.yml vars a',
  'localhost all all all all.yml vars a',
  'added web-eu all all all.yml vars b',
];

describe('defaults are inline group variables', function () {
  for (const source of ['hosts.ini', 'script.yaml', 'plugin.yaml'])
    it(`in a play on ${source}`, async () => {
      const cwd = projectWith(files);
      const isPlugin = source === 'plugin.yaml';
      if (isPlugin) await runTool(['collection', 'install', 'collections'], cwd);
      const env = {
        ANSIBLE_COLLECTIONS_PATH: join(cwd, 'collections'),
        ANSIBLE_INVENTORY_ENABLED: isPlugin ? 'inventory_script.core.inventory,ini' : 'script,ini',
      };
      const args = ['-i', source, '-i', 'second.ini', 'play.yml'];
      for (const ansible of await ansibleVersions()) {
        const { stdout, stderr } = await ansible.run('ansible-playbook', args, { cwd, env });
        const seen = [...stdout.matchAll(/"SAW (.*)"/g)].map(([, line]) => line);
        expect(seen, stdout + stderr).to.deep.equal(expected);
      }
    });
});
