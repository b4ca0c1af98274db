/**
 * The installation blocks of the README and of `docs/install.md`, as they are printed. Each runs with
 * a new home folder, and must end with a program that Ansible can use.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, rmSync, symlinkSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, dirname, join, relative } from 'node:path';
import { expect } from 'chai';
import { findWheelTools } from '../../scripts/tools/python-tools.mjs';
import { exampleVersions, projectRoot, quietly, temporaryFolder } from '../support/ansible.js';
import { testedBlock } from '../support/pages/tested-blocks.js';
import { writeFolder } from '../support/plugin.js';
import { testRepository } from '../support/repository.js';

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

const largeFolders: string[] = [];

/** A repository with the sources, in which nothing is installed or built. */
function freshCheckout(): string {
  const { root, commit } = testRepository();
  largeFolders.push(root);
  const omitted = /^(?:\.git|\.cache|build|dist|test)$|(?:^|\/)node_modules$|\.generated\./;
  cpSync(projectRoot, root, {
    recursive: true,
    verbatimSymlinks: true,
    filter: (path) => !omitted.test(relative(projectRoot, path)),
  });
  commit({});
  return root;
}

/** Runs commands that must all succeed. npm and pip keep the user's settings, to download. */
function paste(commands: string, cwd: string): { stdout: string; home: string } {
  const home = temporaryFolder('home');
  largeFolders.push(home);
  const { env } = process;
  // In a list with `&&`, `-e` ignores a failure.
  const script = commands.replaceAll(' && ', '\n');
  const { status, stdout, stderr } = spawnSync('bash', ['-ec', script], {
    cwd,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'pipe'],
    env: {
      NODE_EXTRA_CA_CERTS: env.DOWNLOAD_CA_CERTS,
      ...env,
      HOME: home,
      PATH: [join(home, '.local/bin'), env.PATH].join(delimiter),
      LC_ALL: 'C.UTF-8',
      XDG_CONFIG_HOME: env.XDG_CONFIG_HOME ?? join(homedir(), '.config'),
      XDG_DATA_HOME: undefined,
      npm_config_userconfig: env.npm_config_userconfig ?? join(homedir(), '.npmrc'),
      npm_config_cache: env.npm_config_cache ?? join(homedir(), '.npm'),
      npm_config_prefix: join(home, '.local'),
      npm_config_audit: 'false',
      npm_config_prefer_offline: 'true',
    },
  });
  expect(status, `${commands}\n${stdout}${stderr}`).to.equal(0);
  return { stdout, home };
}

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
  this.timeout(900_000);

  after(() => {
    for (const folder of largeFolders) rmSync(folder, { recursive: true });
  });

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
