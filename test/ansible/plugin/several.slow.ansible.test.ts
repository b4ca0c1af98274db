/** The one difference between plugin and script: the `vars` of a typed inventory do not reach the listed hosts of another. */
import { expect } from 'chai';
import { ansibleVersions, quietly } from '../../support/ansible.js';
import { enabledPlugins, withCollection, writeFolder } from '../../support/plugin.js';

const head =
  '#!/usr/bin/env inventory-script\nplugin: inventory-script\nansible: {group_variables: true}\n';

const names = 'stage wipe size mirror of_web in_file late domain'.split(' ');
const values = names.map((name) => `${name} | default('-')`).join();
const show = { debug: { msg: `<{{ [inventory_hostname, ${values}] | join(' ') }}>` } };

const files = {
  'live.yaml*': `${head}defaults: {size: default}
vars: {stage: live}
tags: {web: {}}
hosts: [{name: live1, tags: [web]}]`,
  'trial.yaml*': `${head}defaults: {mirror: default}
vars: {stage: trial, wipe: trial, size: trial, in_file: trial, late: trial}
tags: {web: {vars: {of_web: trial}}}
hosts: [{name: trial1, tags: [web]}]`,
  'shared.yaml*': `${head}vars: {domain: shared}\nhosts: []`,
  'static.ini': 'third\n[all:vars]\nlate=static\n',
  'plays/group_vars/all.yml': 'in_file: file\n',
  'plays/site.json': JSON.stringify([
    {
      hosts: 'localhost',
      gather_facts: false,
      tasks: [{ debug: { msg: '<groups: {{ group_names | join }}>' } }],
    },
    { hosts: 'all,localhost', gather_facts: false, tasks: [show] },
  ]),
};

const listed = [
  'live1 live - default default - file static shared',
  'trial1 trial trial trial default trial trial trial shared',
];

const rows = [
  {
    sources: 'live.yaml trial.yaml shared.yaml static.ini',
    seen: [
      'groups: ',
      'localhost trial trial trial default - file static shared',
      'third trial - default default - file static shared',
    ],
  },
  {
    sources: 'shared.yaml trial.yaml live.yaml localhost, static.ini',
    seen: [
      'groups: ungrouped',
      'localhost live - default default - file static shared',
      'third live - default default - file static shared',
    ],
  },
];

for (const ansible of await ansibleVersions())
  describe(`several typed inventories on ${ansible.label}`, () => {
    for (const { sources, seen } of rows)
      it(`each listed host keeps its own values with ${sources}`, async () => {
        const args = [...sources.split(' ').flatMap((name) => ['-i', name]), 'plays/site.json'];
        const env = { ...withCollection, ANSIBLE_INVENTORY_ENABLED: enabledPlugins.join() };
        const cwd = writeFolder(files);
        const output = await quietly(ansible, 'ansible-playbook', args, { cwd, env });
        const messages = [...output.matchAll(/"<(.*)>"/g)].map(([, text]) => text);
        expect(messages).to.have.members([...listed, ...seen]);
      });
  });
