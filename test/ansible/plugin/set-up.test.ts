/** `collection install`, `init --plugin`, and what `doctor` and `lint` report about the plugin. */
import { existsSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { nodeSystem, overlay } from '../../../src/base/platform/system.js';
import { version } from '../../../src/base/platform/version.js';
import { pluginName } from '../../../src/base/text/collection-names.js';
import { runCommandLine, type CommandOutput } from '../../support/command-line.js';
import { about, bad, findingsIn } from '../../support/doctor.js';
import { enabledPlugins, smallFile, withCollection, writeFolder } from '../../support/plugin.js';

const core = 'ansible_collections/inventory_script/core';
const plugin = `${core}/plugins/inventory/inventory.py`;
const inventory = 'plugin: inventory-script\nhosts: [{name: gena}]\n';
const enabling = `enable_plugins = ${enabledPlugins.join(', ')}`;
const enabled = `[inventory]\n${enabling}\n`;

function runIn(cwd: string, line: string, env = {}): Promise<CommandOutput> {
  const system = overlay(nodeSystem, { cwd, env: { HOME: join(cwd, 'home'), ...env } });
  return runCommandLine(system, line.split(' '));
}

describe('collection install', () => {
  for (const [operand, files, env, path] of [
    ['', {}, {}, 'home/.ansible/collections'],
    ['', {}, { ANSIBLE_HOME: 'a' }, 'a/collections'],
    ['', { 'ansible.cfg': '[defaults]\ncollections_path = a:b\n' }, {}, 'a'],
    ['', { 'ansible.cfg': '[defaults]\ncollections_paths = a\n' }, {}, 'a'],
    ['', {}, { ANSIBLE_COLLECTIONS_PATH: 'a/ansible_collections' }, 'a'],
    [' a/ansible_collections', {}, {}, 'a'],
  ] as const)
    it(`installs in ${path}, given ${JSON.stringify({ operand, ...files, ...env })}`, async () => {
      const folder = writeFolder(files);
      const { stdout } = await runIn(folder, `collection install${operand}`, env);
      expect(stdout).to.include(`installed inventory_script.core ${version} in ${path}\n`);
      expect(stdout.includes('collections_path')).to.equal(operand !== '');
      expect(existsSync(join(folder, path, plugin))).to.equal(true);
      expect(readFileSync(join(folder, path, core, 'galaxy.yml'), 'utf8')).to.include(
        `\nversion: ${version}\n`,
      );
    });

  it('replaces another version whole, and then has nothing to do', async () => {
    const folder = writeFolder({ [`${core}/MANIFEST.json`]: '', [`${core}/plugins/old.py`]: '' });
    expect((await runIn(folder, 'collection install .')).stdout).to.match(/^installed/);
    expect(existsSync(join(folder, core, 'plugins/old.py'))).to.equal(false);
    expect(readdirSync(join(folder, core, '..'))).to.deep.equal(['core']);
    expect((await runIn(folder, 'collection install .')).stdout).to.include('already installed');
  });

  it('reports a copy that comes first', async () => {
    const folder = writeFolder({ [`a/${core}/galaxy.yml`]: '' });
    const env = { ANSIBLE_COLLECTIONS_PATH: 'a:b' };
    expect((await runIn(folder, 'collection install b', env)).stdout).to.include('the copy in a,');
  });

  for (const [name, reason] of [
    [`${core}/notes.txt`, 'it contains files, but not a collection'],
    [`${core}/.git/HEAD`, 'it is a Git checkout'],
    [core, 'it is not a folder'],
    ['ansible_collections', 'cannot be written'],
  ] as const)
    it(`keeps ${name}`, async () => {
      const folder = writeFolder({ [name]: 'mine' });
      const { exitCode, stderr } = await runIn(folder, 'collection install .');
      expect([exitCode, readFileSync(join(folder, name), 'utf8')]).to.deep.equal([1, 'mine']);
      expect(stderr).to.include(reason);
    });

  it('keeps a link to a working copy', async () => {
    const folder = writeFolder({ 'work/galaxy.yml': '', [`${core}2/galaxy.yml`]: '' });
    symlinkSync(join(folder, 'work'), join(folder, core));
    expect((await runIn(folder, 'collection install .')).stderr).to.include('symbolic link');
  });

  for (const line of [
    '--list',
    '--tag a --list',
    '--host gena',
    '--host=gena',
    'hosts',
    'validate',
  ])
    it(`leaves a folder of that name as the inventory of \`collection ${line}\``, async () => {
      const folder = writeFolder({ 'collection/inventory.yaml': `${inventory}tags: {a: {}}\n` });
      const result = await runIn(folder, `collection ${line}`);
      expect(result.exitCode, result.stderr).to.equal(0);
      expect(result).to.deep.equal(await runIn(folder, `./collection ${line}`));
    });
});

describe('init --plugin', () => {
  it('writes a project in which doctor finds nothing to fix', async () => {
    const folder = writeFolder({});
    const { exitCode, stdout } = await runIn(folder, 'init fleet --plugin');
    expect(exitCode).to.equal(0);
    expect(stdout).to.match(
      /^wrote fleet\/ansible.cfg\ninstalled .*\nwrote fleet\/inventory.yaml\n/,
    );
    const findings = await findingsIn(join(folder, 'fleet'), {
      env: { HOME: join(folder, 'home') },
    });
    expect(bad(findings)).to.deep.equal([]);
    expect(findings.filter(({ subject }) => subject === 'plugin')).to.have.length(3);
  });

  const stops = 'any_unparsed_is_failed = true';
  for (const [before, after] of [
    ['[defaults]\nforks = 9', `[defaults]\nforks = 9\n\n[inventory]\n${enabling}\n${stops}\n`],
    [`[inventory]\r\n  ${stops}\r\n`, `[inventory]\r\n  ${enabling}\r\n  ${stops}\r\n`],
    [
      '[inventory]\n# enable_plugins = a\nany_unparsed_is_failed = no\nenable_plugins: yaml,\n  ini\n',
      `[inventory]\n# enable_plugins = a\nany_unparsed_is_failed = no\nenable_plugins: ${pluginName}, yaml,\n  ini\n`,
    ],
    [`${enabled}${stops}\n`, `${enabled}${stops}\n`],
  ] as const)
    it(`adds only what ${JSON.stringify(before)} lacks, next to an inventory`, async () => {
      const folder = writeFolder({ 'inventory.yaml': inventory, 'ansible.cfg': before });
      expect(await runIn(folder, 'init --plugin')).to.include({ exitCode: 0, stderr: '' });
      expect(readFileSync(join(folder, 'ansible.cfg'), 'utf8')).to.equal(after);
      expect(readdirSync(folder)).to.deep.equal(['ansible.cfg', 'home', 'inventory.yaml']);
    });

  it('keeps settings that Ansible cannot read, and reports an inventory without the key', async () => {
    const folder = writeFolder({ 'inventory.yaml': 'hosts: []\n', 'ansible.cfg': 'forks = 9\n' });
    const { exitCode, stderr } = await runIn(folder, 'init --plugin');
    expect(exitCode).to.equal(1);
    expect(stderr).to.include(enabling).and.include('add `plugin: inventory-script`');
    expect(readFileSync(join(folder, 'ansible.cfg'), 'utf8')).to.equal('forks = 9\n');
  });
});

describe('doctor, about the plugin,', () => {
  const notExecutable = `#!/usr/bin/env inventory-script\n${inventory}`;
  for (const [title, files, env, expected] of [
    ['needs no executable bit', { 'ansible.cfg': enabled }, withCollection, []],
    ['accepts a small file', { 'small.yml': smallFile }, withCollection, []],
    ['misses the collection', { 'small.yml': smallFile }, {}, ['error plugin']],
    [
      'finds another version next to the playbooks',
      { 'ansible.cfg': enabled, [`collections/${plugin}`]: '' },
      withCollection,
      ['warning plugin'],
    ],
    [
      'misses the program of the small file',
      { 'small.yml': `${smallFile}executable: ./missing\n` },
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
      'ignores the small file of another inventory',
      { 'small.yml': `${smallFile}inventory: other.yaml\n` },
      {},
      ['error exec-bit'],
    ],
  ] as const)
    it(title, async () => {
      const folder = writeFolder({ 'inventory.yaml': notExecutable, ...files });
      expect(bad(await findingsIn(folder, { env }))).to.deep.equal(expected);
    });

  it('leads from the small file to its inventory', async () => {
    const folder = writeFolder({
      'inventory.yaml': inventory,
      'small.yml': smallFile,
      'a/small.yml': `${smallFile}inventory: ../inventory.yaml\n`,
      'loop.yml': `${smallFile}inventory: loop.yml\n`,
    });
    const advise = async (named: string) => about(await findingsIn(folder, { named }), 'plugin');
    const findings = await findingsIn(folder, { named: 'small.yml', env: withCollection });
    expect(bad(findings)).to.deep.equal([]);
    expect(about(findings, 'inventory').message).to.equal('`inventory.yaml` is valid');
    expect((await advise('loop.yml')).message).to.include('which is not an inventory');
    expect((await advise('a/small.yml')).remedy).to.equal('move it next to the inventory');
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

describe('lint suggests the plugin', () => {
  const large = `vars: {text: ${'x'.repeat(6000)}}\nhosts: [{name: "web[1:1000]"}]\n`;
  for (const [name, text] of [
    ['ansible.cfg', enabled],
    ['a/ansible.cfg', enabled],
    ['a/b/small.yml', smallFile],
  ] as const)
    it(`until ${name} sets it up`, async () => {
      const folder = writeFolder({ 'a/b/inventory.yaml': large });
      const lint = async () => Object.values(await runIn(folder, 'lint a/b')).join();
      expect(await lint()).to.include('init --plugin');
      writeFileSync(join(folder, name), text);
      expect(await lint()).to.not.include('shared-values');
    });
});
