/** A typed inventory beside other sources, and the order of a group with grandchildren, in real Ansible. */
import { expect } from 'chai';
import { ansibleVersions } from '../../support/ansible.js';
import { importIn, importServers } from '../../support/import.js';
import { enabledPlugins, withCollection, writeFolder } from '../../support/plugin.js';
import { runTool } from '../../support/tool.js';

const [server] = await importServers(1);

const head = '#!/usr/bin/env inventory-script\nplugin: inventory-script\n';
const plugin = { ...withCollection, ANSIBLE_INVENTORY_ENABLED: enabledPlugins.join() };
const letters = ['f', 'b', 'e', 'a', 'd', 'c'];
const nested = `${head}ansible: {child_order: written}
tags:
  db: {}
${letters.map((letter) => `  site_${letter}: {includes: [db]}\n  rack_${letter}: {includes: [site_${letter}]}\n`).join('')}hosts:
${letters
  .toSorted()
  .map((letter) => `  - {name: ${letter}1, tags: [rack_${letter}]}\n`)
  .join('')}`;

for (const ansible of await ansibleVersions())
  describe(`with ${ansible.label},`, () => {
    it('a host of another source with the second name of a tag stops the play', async () => {
      const cwd = writeFolder({
        'inventory.yaml*': `${head}tags: {build-server: {}}\nhosts: [{name: ci1, tags: [build-server]}]\n`,
        'clash.ini': 'build-server ansible_host=192.0.2.99\n',
        'sound.ini': 'printer ansible_host=192.0.2.99\n',
      });
      const list = (other: string) =>
        ansible.run('ansible', ['-i', 'inventory.yaml', '-i', other, '--list-hosts', 'all'], {
          cwd,
          env: plugin,
        });
      const { code, stderr } = await list('clash.ini');
      expect(code).not.to.equal(0);
      expect(stderr).to.include('`build-server` is a tag, and a host of another source');
      expect((await list('sound.ini')).stdout).to.match(/ci1\s+printer/);
    });

    it('a disabled host is removed from an earlier and a later source', async () => {
      const cwd = writeFolder({
        'inventory.yaml*': `${head}hosts: [{name: w1}, {name: w2, disabled: true}]\n`,
        'old.ini': '[web]\nw1\nw2\n',
      });
      for (const sources of ['-i old.ini -i inventory.yaml', '-i inventory.yaml -i old.ini']) {
        const args = `${sources} --list-hosts all,web`.split(' ');
        expect((await ansible.run('ansible', args, { cwd, env: plugin })).stdout).to.match(
          /\(1\):\s+w1/,
        );
      }
    });

    for (const env of [{}, plugin])
      it(`a group with grandchildren has the order of \`child_order\` through the ${env === plugin ? 'plugin' : 'script'}`, async () => {
        const cwd = writeFolder({ 'inventory.yaml*': nested });
        const { stdout } = await ansible.run(
          'ansible',
          ['-i', 'inventory.yaml', '--list-hosts', 'db'],
          { cwd, env },
        );
        expect(stdout.match(/\b[a-f](?=1)/g)).to.deep.equal(letters);
      });
  });

it('`import` accepts the members that a group lists only to fix their order', async () => {
  const children = (parent: string, names: string): string => `[${parent}:children]\n${names}\n`;
  const groups = children('db', 'eu\nus') + children('eu', 'fra') + children('us', 'nyc');
  const cwd = writeFolder({
    hosts: `${groups}[fra]\nfra1\n[nyc]\nnyc1\n`,
    'group_vars/db.yml': 'a: 1\n',
  });
  const { exitCode, stderr } = await importIn(
    server.systemIn(cwd),
    '-i',
    'hosts',
    '-o',
    'inventory.yaml',
  );
  expect(exitCode, stderr).to.equal(0);
  expect(
    JSON.parse((await runTool(['inventory.yaml', '--list'], cwd)).stdout),
  ).to.have.deep.nested.property('db.hosts', ['fra1', 'nyc1']);
});

describe('`get` beside a script that is not run', () => {
  for (const [sources, variable, stdout] of [
    ['inventory.yaml,cloud.sh', 'own', ''],
    ['cloud.sh,inventory.yaml', 'inherited', ''],
    ['cloud.sh,inventory.yaml', 'own', '1\n'],
  ] as const)
    it(`${stdout === '' ? 'fails' : 'answers'} for \`${variable}\` with ${sources}`, async () => {
      const cwd = writeFolder({
        'ansible.cfg': `[defaults]\ninventory = ${sources}\n`,
        'inventory.yaml*': `${head}defaults: {inherited: 2}\nhosts: [{name: web1, vars: {own: 1}}]\n`,
        'cloud.sh*': '#!/bin/sh\necho {}\n',
      });
      const answer = await runTool(['get', 'web1', variable], cwd);
      expect(answer).to.include({ stdout, code: stdout === '' ? 1 : 0 });
      expect(answer.stderr).to.include('`cloud.sh` is an inventory script');
    });
});
