/** `init --link`: plays read the inventory of a project through a link to the program beside it. */
import { expect } from 'chai';
import { execFileSync } from 'node:child_process';
import { chmodSync, mkdirSync, readlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInit } from '../../src/cli/init/run-init.js';
import { ansibleVersions, quietly, temporaryFolder, toolPath } from '../support/ansible.js';
import { runCommandLine } from '../support/command-line.js';
import { memorySystem, type MemoryEntry } from '../support/memory-system.js';
import { writeFiles } from '../support/repository.js';

const program = '/usr/local/bin/inventory-script';
const ignored = 'added /inventory-script to .gitignore\n';

describe('init --link', () => {
  const init = async (files: Record<string, MemoryEntry>, scriptPath = program) => {
    const system = memorySystem(
      { '/fleet': { folder: true }, [scriptPath]: 'the program', ...files },
      { cwd: '/fleet' },
    );
    return { ...(await runInit(system, { link: { scriptPath } })), files: system.files };
  };
  const existingFiles = { '/fleet/inventory.yaml': 'plugin: inventory-script\n' };
  const link = '/fleet/inventory-script';

  it('creates only the link if an inventory exists', async () => {
    const { exitCode, stdout, stderr, files } = await init(existingFiles);
    expect({ exitCode, stdout, stderr }).to.deep.equal({
      exitCode: 0,
      stdout: `linked inventory-script to ${program}\n${ignored}\nnext:\n  ansible-playbook -i inventory-script site.yml\n`,
      stderr: '',
    });
    expect(files.get(link)).to.deep.equal({ linkTo: program });
    expect([...files.keys()].sort()).to.deep.equal(
      ['/fleet', link, '/fleet/.gitignore', '/fleet/inventory.yaml', program].sort(),
    );
  });

  it('writes the same files as `init` if there is no inventory', async () => {
    const { exitCode, stdout, files } = await init({});
    expect(exitCode).to.equal(0);
    expect(stdout)
      .to.match(/^wrote inventory\.yaml\nwrote ansible\.cfg\n/)
      .and.to.include(
        `linked inventory-script to ${program}\n${ignored}\nnext:\n  ./inventory.yaml validate\n`,
      );
    expect(files.get(link)).to.deep.equal({ linkTo: program });
  });

  it('makes a relative link to a program that is installed in the project', async () => {
    const { files } = await init(existingFiles, '/fleet/node_modules/.bin/inventory-script');
    expect(files.get(link)).to.deep.equal({ linkTo: 'node_modules/.bin/inventory-script' });
  });

  const obstacles: [what: string, entry: MemoryEntry, description: string][] = [
    ['a file', 'mine', 'is not a link to this program'],
    ['a folder', { folder: true }, 'is a folder'],
    [
      'a link elsewhere',
      { linkTo: 'inventory.yaml' },
      'links to `inventory.yaml`, not to this program',
    ],
  ];
  for (const [title, entry, description] of obstacles)
    it(`keeps and reports what is in the way: ${title}`, async () => {
      const { exitCode, stdout, stderr, files } = await init({ ...existingFiles, [link]: entry });
      expect({ exitCode, stdout, stderr }).to.deep.equal({
        exitCode: 1,
        stdout: '',
        stderr: `inventory-script: \`inventory-script\` already exists and ${description}; move or remove it, then run \`init --link\` again\n`,
      });
      expect(files.get(link)).to.equal(entry);
    });

  it('keeps a link that exists', async () => {
    const { exitCode, stdout } = await init({ ...existingFiles, [link]: { linkTo: program } });
    expect({ exitCode, stdout }).to.deep.equal({
      exitCode: 0,
      stdout: `inventory-script already links to the program\n${ignored}`,
    });
  });
});

describe('init --link in a project with its inventory in a subfolder', () => {
  const typed =
    '#!/usr/bin/env inventory-script\nplugin: inventory-script\nhosts: [{name: stage7}]\n';
  const config = { '/fleet/ansible.cfg': '[defaults]\ninventory = staging/inventory.yaml\n' };
  const other = { '/fleet/other.yaml': typed, '/fleet/hosts.ini': '[web]\nweb1\n' };

  for (const [line, more, created, advice] of [
    ['init --link', config, ['/fleet/inventory-script', '/fleet/.gitignore'], /^$/],
    ['init --link -i staging', config, ['/fleet/inventory-script', '/fleet/.gitignore'], /^$/],
    [
      'init --link staging',
      {},
      ['/fleet/staging/inventory-script', '/fleet/staging/.gitignore'],
      /^$/,
    ],
    ['init --link', {}, [], /run `inventory-script init --link staging`/],
    ['init --link -i staging/inventory.yaml', {}, [], /run `inventory-script init --link staging`/],
    [
      'init --link --plugin -i other.yaml',
      { ...config, ...other },
      [],
      /set `inventory = other.yaml`/,
    ],
    ['init --link -i hosts.ini', other, [], /`hosts.ini` is no typed inventory/],
    ['init --link -i gone', config, [], /`gone` is no typed inventory/],
  ] as const)
    it(`${line} with [${Object.keys(more).join(', ')}] creates [${created.join()}]`, async () => {
      const system = memorySystem(
        { '/fleet/staging/inventory.yaml': typed, ...more },
        { cwd: '/fleet' },
      );
      const before = new Set(system.files.keys());
      const { exitCode, stderr } = await runCommandLine(system, line.split(' '));
      expect(stderr).to.match(advice);
      expect(exitCode).to.equal(created.length > 0 ? 0 : 1);
      expect([...system.files.keys()].filter((path) => !before.has(path))).to.deep.equal(created);
    });
});

for (const ansible of await ansibleVersions())
  describe(`init --link with ${ansible.label}`, function () {
    it('serves the inventory that ansible.cfg names', async () => {
      const cwd = temporaryFolder('project');
      writeFiles(cwd, {
        'ansible.cfg': '[defaults]\ninventory = staging/inventory.yaml\n',
        'staging/inventory.yaml': 'plugin: inventory-script\nhosts: [{name: stage7}]\n',
      });
      execFileSync('inventory-script', ['init', '--link'], {
        cwd,
        env: { ...process.env, PATH: toolPath() },
      });
      const args = ['-i', 'inventory-script', 'all', '--list-hosts'];
      expect(await quietly(ansible, 'ansible', args, { cwd })).to.match(/\(1\):\s+stage7\s*$/);
    });

    it('lets plays read the inventory next to the link, from any folder', async () => {
      const folder = temporaryFolder('project');
      const inventory = join(folder, 'inventory.yaml');
      writeFileSync(
        inventory,
        'hosts: [{name: gena, transport: {type: local}, vars: {city: Berlin}}]\n',
      );
      chmodSync(inventory, 0o644);
      writeFileSync(
        join(folder, 'site.yml'),
        '- hosts: all\n  gather_facts: false\n  tasks: [{debug: {msg: "{{ inventory_hostname }} in {{ city }}"}}]\n',
      );
      const env = { ...process.env, PATH: toolPath() };
      execFileSync('inventory-script', ['init', '--link'], { cwd: folder, env });
      expect(readlinkSync(join(folder, 'inventory-script'))).to.match(/^\/.*\/inventory-script$/);
      const elsewhere = join(folder, 'elsewhere');
      mkdirSync(elsewhere);
      for (const [cwd, up] of [
        [folder, ''],
        [elsewhere, '../'],
      ] as const)
        expect(
          await quietly(
            ansible,
            'ansible-playbook',
            ['-i', `${up}inventory-script`, `${up}site.yml`],
            { cwd },
          ),
        ).to.include('gena in Berlin');
    });
  });
