/**
 * The installation blocks of the README and of `docs/install.md`, as they are printed. Each runs with
 * a new home folder, and must end with a program that Ansible can use.
 */
import { symlinkSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { expect } from 'chai';
import { findWheelTools } from '../../scripts/tools/python-tools.mjs';
import { exampleVersions, quietly, temporaryFolder } from '../support/ansible.js';
import { freshCheckout, paste, removeLargeFolders } from '../support/ci/installation.js';
import { testedBlock } from '../support/pages/tested-blocks.js';
import { writeFolder } from '../support/plugin.js';

const project = writeFolder({
  'inventory.yaml*': `#!/usr/bin/env inventory-script
plugin: inventory-script
tags: {web: {vars: {port_of_site: 8080}}}
hosts: [{name: gena, tags: [web]}]
`,
  'site.yml': `- hosts: web
  gather_facts: false
  tasks: [{debug: {msg: "{{ inventory_hostname }} listens on {{ port_of_site }}"}}]
`,
});

const listInventory = `ansible-inventory -i '${project}/inventory.yaml' --graph web`;
const listing = '@web:\n  |--gena\n';

/** The commands must install the program in `~/.local/bin`. */
async function installAndPlay(commands: string, cwd: string): Promise<void> {
  const programs = join(paste(commands, cwd).home, '.local/bin');
  const ansible = (await exampleVersions()).at(-1) ?? expect.fail('no ansible-core');
  const PATH = [programs, dirname(process.execPath), '/usr/bin', '/bin'].join(delimiter);
  const output = await quietly(ansible, 'ansible-playbook', ['-i', 'inventory.yaml', 'site.yml'], {
    cwd: project,
    env: { PATH },
  });
  expect(output).to.include('gena listens on 8080');
}

describe('the installation, as the documentation prints it,', function () {
  after(removeLargeFolders);

  it('works in the README', () => {
    const block = testedBlock(import.meta.url, 'README.md: Install');
    const check = `test -x "$VIRTUAL_ENV/bin/inventory-script"\n${listInventory}`;
    expect(paste(block + check, freshCheckout()).stdout).to.include(listing);
  });

  it('works from a Git URL', async () => {
    const block = testedBlock(import.meta.url, 'docs/install.md: From Git');
    const commands = block.replace(/https:[^#]+/, `file://${freshCheckout()}`);
    await installAndPlay(commands, temporaryFolder('work'));
  });

  it('gets a newer Node.js', () => {
    const block = testedBlock(import.meta.url, 'docs/install.md: If Node.js is too old');
    expect(paste(`cd\n${block}command -v node\nnode --version`, project).stdout).to.match(
      /\/\.cache\/node\/.*\nv22\..*\n$/,
    );
  });

  describe('builds the files, and works', () => {
    let release = '';

    before(() => {
      const block = testedBlock(import.meta.url, 'docs/install.md: Get the files');
      release = paste(`${block}pwd`, freshCheckout()).stdout.trim().split('\n').at(-1) ?? '';
    });

    it('with pip, in a new environment', () => {
      const block = testedBlock(import.meta.url, 'docs/install.md: With pip');
      expect(paste(block + listInventory, release).stdout).to.include(listing);
    });

    for (const installer of ['pipx', 'uv'])
      it(`with ${installer}`, async () => {
        const tools = temporaryFolder('tools');
        symlinkSync(join(await findWheelTools(), installer), join(tools, installer));
        const block = testedBlock(import.meta.url, 'docs/install.md: With pipx or uv');
        const chosen = installer === 'uv' ? block.replace(/^.*# or: /, '') : block;
        const check = 'test -d ~/.ansible/collections/ansible_collections/inventory_script/core';
        await installAndPlay(`PATH="$PATH:${tools}"\n${chosen}${check}`, release);
      });

    it('with npm', () =>
      installAndPlay(testedBlock(import.meta.url, 'docs/install.md: With npm'), release));
  });
});
