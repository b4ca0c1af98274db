/** Real plays confirm what `tasks` says about the hosts that `group_by` and `add_host` put into the group of a tag. */
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { ansibleVersions, temporaryFolder } from '../../support/ansible.js';
import { writeFiles } from '../../support/repository.js';
import { runTool } from '../../support/tool.js';

const inventory = (hasGroupVariables: boolean): string => `#!/usr/bin/env inventory-script
plugin: inventory-script
ansible: {group_variables: ${hasGroupVariables}}
tags:
  fired: {vars: {fuel: any, flue-size: wide, checks: [draught]}}
  heat_wood: {order: 20, includes: [fired], vars: {fuel: birch, checks: !append [ash], glaze: raw}}
  heat_gas: {order: 20, includes: [fired], vars: {fuel: propane}}
  backup: {order: 20, includes: [fired], priority: 5, vars: {fuel: oil}}
hosts:
  - {name: kiln1, vars: {heat: wood}}
  - {name: kiln2, vars: {heat: wood, fuel: oak, glaze: tin}}
  - {name: kiln3, vars: {heat: gas}}
`;

const shown = ['fuel', 'flue_size', 'glaze'].map((name) => `{{ ${name} | default('none') }}`);
const playbook = `- hosts: all
  gather_facts: false
  tasks:
    - group_by: {key: "heat_{{ heat }}"}
    - add_host: {name: kiln3, groups: backup}
- hosts: fired
  gather_facts: false
  tasks:
    - debug:
        msg: "SAW {{ inventory_hostname }} ${shown.join(' ')} {{ checks | default(['none']) | join('+') }}."
`;

const listSeen = (output: string): readonly string[] =>
  [...output.matchAll(/SAW (kiln[^.]*)\./g)].map(([, line = '']) => line).sort();

describe('tasks for hosts that join the group of a tag', () => {
  for (const [hasGroupVariables, expected] of [
    [
      true,
      [
        'kiln1 birch wide salt draught+ash',
        'kiln2 oak wide tin draught+ash',
        'kiln3 oil wide none draught',
      ],
    ],
    [false, ['kiln1 none none salt none', 'kiln2 oak none tin none', 'kiln3 none none none none']],
  ] as const)
    it(`agrees with Ansible under group_variables: ${hasGroupVariables}`, async function () {
      const cwd = temporaryFolder('joined');
      writeFiles(cwd, {
        'inventory.yaml': inventory(hasGroupVariables),
        'site.yml': playbook,
        'group_vars/heat_wood.yml': 'glaze: salt\n',
      });
      chmodSync(join(cwd, 'inventory.yaml'), 0o755);
      const answers: string[] = [];
      for (const host of ['kiln1', 'kiln2', 'kiln3'])
        answers.push((await runTool(['-i', 'inventory.yaml', 'tasks', host], cwd)).stdout);
      expect(listSeen(answers.join('')), answers.join('')).to.deep.equal(expected);
      for (const ansible of await ansibleVersions()) {
        const args = ['-i', 'inventory.yaml', '-c', 'local', 'site.yml'];
        const { stdout, stderr } = await ansible.run('ansible-playbook', args, { cwd });
        expect(listSeen(stdout), stdout + stderr).to.deep.equal(expected);
      }
    });
});
