/** What `doctor` and `lint` report about the plugin. */
import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { pluginName } from '../../../src/base/text/collection-names.js';
import { tool } from '../../support/ansible.js';
import { about, bad, findingsIn } from '../../support/tools/doctor.js';
import {
  enabledPlugins,
  runIn,
  pluginConfig,
  withCollection,
  writeFolder,
} from '../../support/plugin.js';

const core = 'ansible_collections/inventory_script/core';
const plugin = `${core}/plugins/inventory/inventory.py`;
const inventory = 'plugin: inventory-script\nhosts: [{name: gena}]\n';
const enabling = `enable_plugins = ${enabledPlugins.join(', ')}`;
const enabled = `[inventory]\n${enabling}\n`;

describe('doctor, about the plugin,', () => {
  for (const [command, expected] of [
    ['A=/inventory-script -u B inventory-script --tag a', []],
    ['"${HOME}/inventory-script"', ['error plugin']],
    ['./node_modules/.bin/inventory-script', ['error plugin']],
    ['with-login inventory-script', ['error plugin']],
    ['PATH=/missing inventory-script', ['error plugin']],
    ['/bin/sh', ['error plugin']],
  ] as const)
    it(`follows the shebang ${command}`, async () => {
      const text = `#!/usr/bin/env -S ${command}\n${inventory}`;
      const folder = writeFolder({ 'inventory.yaml': text, 'ansible.cfg': enabled });
      expect(bad(await findingsIn(folder, { env: withCollection }))).to.deep.equal(expected);
    });

  it('does not accept a collection next to the inventory', async () => {
    const files = { 'a/inventory.yaml': inventory, 'ansible.cfg': enabled };
    const folder = writeFolder({ ...files, [`a/collections/${plugin}`]: '' });
    expect(bad(await findingsIn(folder, { named: 'a/inventory.yaml' }))).to.include('error plugin');
  });

  const notExecutable = `#!/usr/bin/env inventory-script\n${inventory}`;
  for (const [title, files, env, expected] of [
    ['needs no executable bit', { 'ansible.cfg': enabled }, withCollection, []],
    ['accepts a configuration file', { 'plugin.yml': pluginConfig }, withCollection, []],
    [
      'misses the collection and the executable bit',
      { 'ansible.cfg': enabled },
      {},
      ['error exec-bit', 'error plugin'],
    ],
    ['misses the collection', { 'plugin.yml': pluginConfig }, {}, ['error plugin']],
    [
      'finds another version next to the playbooks',
      { 'ansible.cfg': enabled, [`collections/${plugin}`]: '' },
      withCollection,
      ['warning plugin'],
    ],
    [
      'misses the program of the configuration file',
      { 'plugin.yml': `${pluginConfig}executable: ./missing\n` },
      withCollection,
      ['error plugin'],
    ],
    [
      'misses the key',
      { 'ansible.cfg': enabled, 'inventory.yaml': 'hosts: []\n' },
      withCollection,
      ['warning guard', 'warning plugin'],
    ],
    [
      'ignores the configuration file of another inventory',
      { 'plugin.yml': `${pluginConfig}inventory: other.yaml\n` },
      {},
      ['error exec-bit'],
    ],
  ] as const)
    it(title, async () => {
      const folder = writeFolder({ 'inventory.yaml': notExecutable, ...files });
      expect(bad(await findingsIn(folder, { env }))).to.deep.equal(expected);
    });

  it('misses the collection if `script` is not enabled', async () => {
    const folder = writeFolder({
      'inventory.yaml*': notExecutable,
      'ansible.cfg': `[inventory]\nenable_plugins = ${pluginName}\n`,
    });
    expect(bad(await findingsIn(folder))).to.deep.equal(['error plugin']);
  });

  it('names the link to the program', async () => {
    const folder = writeFolder({ 'inventory.yaml': inventory, 'ansible.cfg': enabled });
    symlinkSync(tool, join(folder, 'inventory-script'));
    expect(about(await findingsIn(folder, { env: withCollection }), 'plugin').message).to.equal(
      'the inventory plugin reads `inventory.yaml`, also through the link `inventory-script`',
    );
  });

  it('leads from the configuration file to its inventory', async () => {
    const folder = writeFolder({
      'inventory.yaml': inventory,
      'plugin.yml': pluginConfig,
      'a/plugin.yml': `${pluginConfig}inventory: ../inventory.yaml\n`,
      'loop.yml': `${pluginConfig}inventory: loop.yml\n`,
    });
    const advise = async (named: string) => about(await findingsIn(folder, { named }), 'plugin');
    const findings = await findingsIn(folder, { named: 'plugin.yml', env: withCollection });
    expect(bad(findings)).to.deep.equal([]);
    expect(about(findings, 'inventory').message).to.equal('`inventory.yaml` is valid');
    expect((await advise('loop.yml')).message).to.include('which is not an inventory');
    expect((await advise('a/plugin.yml')).remedy).to.equal('move it next to the inventory');
  });

  it('finds the collection in the folder of the playbooks', async () => {
    const folder = writeFolder({
      'inventory.yaml': inventory,
      'ansible.cfg': enabled,
      [`plays/collections/${plugin}`]: '',
    });
    const findings = await findingsIn(folder, { playbookFolder: 'plays' });
    expect(findings.map(({ message }) => message).join()).to.include('in `plays/collections`');
  });

  it('finds `script` before the plugin', async () => {
    const folder = writeFolder({
      'inventory.yaml': inventory,
      'ansible.cfg': `[inventory]\nenable_plugins = script, ${pluginName}\n`,
      'bin/ansible-config*': '',
    });
    const env = { ...withCollection, PATH: join(folder, 'bin') };
    expect(bad(await findingsIn(folder, { env }))).to.include('warning enable-plugins');
  });
});

describe('lint and doctor suggest the plugin', () => {
  const large = `ansible: {group_variables: true}\nvars: {text: ${'x'.repeat(12_000)}}\nhosts: [{name: "web[1:500]"}]\n`;

  for (const [count, isAdvised] of [
    [999, false],
    [1000, true],
  ] as const)
    it(`${isAdvised ? 'for' : 'not for'} ${count} hosts without values`, async () => {
      const folder = writeFolder({ 'inventory.yaml': `hosts: [{name: "web[1:${count}]"}]\n` });
      expect((await runIn(folder, 'doctor')).stdout.includes('init --plugin')).to.equal(isAdvised);
    });

  for (const [name, text] of [
    ['ansible.cfg', enabled],
    ['a/ansible.cfg', enabled],
    ['a/b/plugin.yml', pluginConfig],
  ] as const)
    it(`until ${name} sets it up`, async () => {
      const folder = writeFolder({ 'a/b/inventory.yaml': large });
      const lint = async () => Object.values(await runIn(folder, 'lint a/b')).join();
      const doctor = async () => (await runIn(folder, 'doctor a/b')).stdout;
      expect(await lint()).to.include('init --plugin');
      expect(await doctor()).to.match(/plays start slowly[^]*init --plugin/);
      writeFileSync(join(folder, name), text);
      expect(await lint()).to.not.include('shared-values');
      expect(await doctor()).to.not.include('plays start slowly');
    });
});
