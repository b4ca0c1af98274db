/** Real plays use both names of a tag, in a folder without `ansible.cfg`. */
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { ansibleVersions, tool, type Ansible } from '../../support/ansible.js';
import { pluginConfig, runIn, withCollection, writeFolder } from '../../support/plugin.js';

const inventory = `#!/usr/bin/env inventory-script
plugin: inventory-script
ansible: {group_variables: true}
tags:
  base-os: {order: 1}
  web-eu: {order: 2, includes: [base-os]}
  web2: {order: 2, includes: [base-os]}
  do-not-touch: {}
  db-main: {}
  a-first: {priority: 2}
  new-comers: {vars: {fresh: given}}
hosts:
  - {name: w1, tags: [web-eu, db-main, a-first]}
  - {name: w2, tags: [web-eu, web2]}
  - {name: w3, tags: [web-eu, do-not-touch]}
  - {name: db-main, tags: [db-main], vars: {own: leaked}}
`;

const show = (text: string): object => ({
  debug: { msg: `<{{ inventory_hostname }}: ${text}>` },
});
const value = (name: string): string => `{{ ${name} | default('none') }}`;
const play = (hosts: string, ...tasks: object[]): object => ({ hosts, gather_facts: false, tasks });

const files = {
  'inventory.yaml*': inventory,
  'plugin.yml': pluginConfig,
  'group_vars/web-eu.yml': '{mirror: eu, one: dash, deep: child}',
  'group_vars/web2.yml': '{one: digit, two: digit}',
  'group_vars/web_eu.yml': '{two: underscore}',
  'group_vars/base_os.yml': '{deep: parent, ranked: alphabet}',
  'group_vars/a-first.yml': '{ranked: priority}',
  'site.yml': JSON.stringify([
    play('web-eu', show(['mirror', 'one', 'two', 'deep', 'ranked', 'own'].map(value).join(' '))),
    play(
      'w1',
      { add_host: { name: 'n1', groups: 'new-comers' } },
      { group_by: { key: 'new_comers' } },
      show("{{ groups['base-os'] | join(',') }} {{ groups.base_os | join(',') }}"),
      show("{{ groups['new-comers'] | join }} {{ groups.new_comers | join }}"),
      show(`${value('fresh')} ${value('hostvars.n1.fresh')}`),
    ),
  ]),
};

const expected = [
  'w1: eu dash underscore child priority none',
  'w2: eu digit underscore child alphabet none',
  'w1: w2,w1,w3 w2,w1,w3',
  'w1: n1 w1',
  'w1: given given',
];

async function run(ansible: Ansible, cwd: string, source: string): Promise<readonly string[]> {
  const args = ['-i', source, '--limit', 'all:!do-not-touch', '--forks', '1', 'site.yml'];
  const { code, stdout, stderr } = await ansible.run('ansible-playbook', args, {
    cwd,
    env: withCollection,
  });
  expect(code, stdout + stderr).to.equal(0);
  expect(stderr).to.include('Invalid characters were found in group names');
  return [...stdout.matchAll(/"<(.*)>"/g)].map(([, line = '']) => line);
}

for (const ansible of await ansibleVersions())
  describe(`the two names of a tag with ${ansible.label}`, () => {
    for (const source of ['inventory.yaml', 'link', 'plugin.yml'])
      it(`work through ${source}`, async () => {
        const folder = writeFolder(files);
        symlinkSync(tool, join(folder, 'link'));
        expect(await run(ansible, folder, source)).to.deep.equal(expected);
      });

    for (const [group, warned] of [
      ['others', []],
      ['other-hosts', ['the group `other-hosts` has invalid characters']],
    ] as const)
      it(`are no finding of lint beside a source with the group ${group}`, async () => {
        const folder = writeFolder({
          'ansible.cfg': '[defaults]\ninventory = inventory.yaml,more.ini\n',
          'inventory.yaml*': inventory,
          'more.ini': `[${group}]\nx1\n`,
        });
        const { stdout, stderr } = await runIn(folder, 'lint', {
          PATH: `${ansible.programs}:/bin`,
        });
        expect(stdout).to.include('inventory.yaml');
        const lines = (stdout + stderr).split('\n').filter((line) => /invalid char/i.test(line));
        expect(lines.map((line) => /the group.*characters/.exec(line)?.[0])).to.deep.equal(warned);
      });
  });
