/** `lint` and the gate read the playbooks of a project wherever its inventory is, and take its folder as an operand. */
import { join } from 'node:path';
import { expect } from 'chai';
import { temporaryFolder, tool } from '../support/ansible.js';
import { runCommandLine, type CommandOutput } from '../support/command-line.js';
import { importServers } from '../support/import.js';
import { testRepository, writeFiles, type Files } from '../support/repository.js';

const [server] = await importServers(1);

function run(folder: string, line: string): Promise<CommandOutput> {
  const system = server.systemIn(folder);
  const env = { ...system.env, ANSIBLE_CONFIG: undefined };
  return runCommandLine({ ...system, env }, line.split(' '), tool);
}

function plainFolder(files: Files): string {
  const folder = temporaryFolder('project');
  writeFiles(folder, files);
  return folder;
}

const below = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [join(folder, path), text]));
const site = (sum: string): Files => ({
  'site.yml': '- {hosts: all, gather_facts: false, roles: [kiln]}\n',
  'roles/kiln/tasks/main.yml': `- debug: {msg: "{{ ${sum} }}"}\n`,
});
const valid = site('1 + 2');
const broken = site('1 +');
const hosts = '[web]\nweb1\n';
const typed = 'plugin: inventory-script\nhosts: [{name: web1}]\n';
const naming = (source: string): string => `[defaults]\ninventory = ${source}\n`;
const gate = '--tasks --fail-on warning --without-hosts';

async function expectSlip(folder: string, line: string): Promise<void> {
  const { exitCode, stdout, stderr } = await run(folder, line);
  expect(stdout + stderr, line).to.include('kiln/tasks/main.yml:1');
  expect(exitCode, line).to.equal(1);
}

async function expectPass(folder: string, line: string): Promise<void> {
  const { exitCode, stdout, stderr } = await run(folder, line);
  expect(exitCode, `${line}\n${stdout}${stderr}`).to.equal(0);
}

describe('lint and the gate find a slip in a role', function () {
  const outside = (): string => join(plainFolder({ hosts }), 'hosts');
  const otherClone = (): string => join(testRepository({ hosts }).root, 'hosts');
  // prettier-ignore
  const layouts: readonly (readonly [title: string, files: () => Files, playbooks?: string])[] = [
    ['a nested ansible.cfg names an absent inventory', () => ({ 'lab/ansible.cfg': naming('/absent/hosts') })],
    ['two of them do', () => ({ 'a/ansible.cfg': naming('/absent/a'), 'b/ansible.cfg': naming('/absent/b') })],
    ['it does so beside the folder of the playbooks', () => ({ 'lab/ansible.cfg': naming('/absent/hosts') }), 'app'],
    ['it names one outside the repository', () => ({ 'lab/ansible.cfg': naming(outside()) })],
    ['it names one in another repository', () => ({ 'lab/ansible.cfg': naming(otherClone()) })],
    ['the top ansible.cfg names one in another repository', () => ({ 'ansible.cfg': naming(otherClone()) })],
    ['the playbooks have an ansible.cfg without an inventory', () => ({ 'app/ansible.cfg': '', 'inventory/hosts': hosts }), 'app'],
    ['their ansible.cfg names the inventory of the top one', () => ({ 'ansible.cfg': naming('inventory/hosts'), 'app/ansible.cfg': naming('../inventory/hosts'), 'inventory/hosts': hosts }), 'app'],
    ['there is no inventory', () => ({})],
    ['there is no inventory, and the playbooks have an ansible.cfg', () => ({ 'app/ansible.cfg': '' }), 'app'],
  ];
  for (const [title, files, playbooks = '.'] of layouts)
    it(`if ${title}`, async () => {
      const { root, write } = testRepository({ ...files(), ...below(playbooks, valid) });
      // The action and the GitLab job search the folder that they pass with -i.
      const lints = ['lint', 'lint -r -i .'].map((line) => `${line} --without-hosts --strict`);
      for (const line of lints) await expectPass(root, line);
      write(below(playbooks, broken));
      for (const line of [...lints, `diff ${gate}`]) await expectSlip(root, line);
    });

  it('without Git, above the folder of ansible.cfg', () =>
    expectSlip(
      plainFolder({ ...broken, 'lab/ansible.cfg': naming('hosts'), 'lab/hosts': hosts }),
      'lint --strict',
    ));

  it('if -i names an inventory in another repository', () =>
    expectSlip(testRepository(broken).root, `lint --strict -i ${otherClone()}`));

  it('of a nested project with the inventory of that project alone', async () => {
    const nested = below('app', { ...broken, 'ansible.cfg': naming('hosts'), hosts });
    const files = { ...nested, 'ansible.cfg': naming('inventory/hosts'), 'inventory/hosts': hosts };
    const { exitCode, stdout } = await run(testRepository(files).root, 'lint --strict');
    expect(stdout).to.include('app/hosts: 1 error\ninventory/hosts: no findings\n');
    expect(exitCode).to.equal(1);
  });
});

describe('a folder as an operand', function () {
  const projects: Readonly<Record<string, Files>> = {
    'hosts beside the playbook': { hosts },
    'a default among several inventories': {
      'ansible.cfg': naming('inventories/a'),
      'inventories/a': hosts,
      'inventories/b': hosts,
    },
    'several inventories and no default': {
      'inventories/a/hosts': hosts,
      'inventories/b/hosts': hosts,
    },
    'a typed inventory in a subfolder': {
      'ansible.cfg': naming('typed/inventory.yaml'),
      'typed/inventory.yaml': typed,
    },
    'a typed inventory at the top': { 'inventory.yaml': typed },
    'a nested ansible.cfg': { 'lab/ansible.cfg': naming('hosts'), 'lab/hosts': hosts },
    'a nested ansible.cfg with an absent inventory': { 'lab/ansible.cfg': naming('/absent/hosts') },
    'no inventory': {},
  };
  for (const [title, files] of Object.entries(projects)) {
    const copies = {
      ...below('old', { ...files, ...valid }),
      ...below('new', { ...files, ...broken }),
    };
    it(`is a project for lint, with ${title}`, async () => {
      const root = plainFolder(copies);
      const line = 'lint --without-hosts --strict';
      expect(await run(join(root, 'new'), `${line} .`)).to.deep.include({
        exitCode: 1,
        stdout: (await run(join(root, 'new'), line)).stdout,
      });
      await expectPass(join(root, 'new'), `${line} ../old`);
      await expectSlip(join(root, 'old'), `${line} ../new`);
      await expectSlip(root, `${line} old new`);
    });
    it(`is a project for diff, with ${title}`, async () => {
      for (const root of [plainFolder(copies), testRepository(copies).root]) {
        await expectSlip(root, `diff old new ${gate}`);
        await expectPass(root, `diff new old ${gate}`);
      }
    });
    it(`is a project for diff of revisions, with ${title}`, async () => {
      const { root, write } = testRepository(below('ops', { ...files, ...valid }));
      await expectPass(root, `diff ops ${gate}`);
      write(below('ops', broken));
      await expectSlip(root, `diff HEAD ops ${gate}`);
      await expectSlip(join(root, 'ops'), `diff . ${gate}`);
    });
  }

  it('is no project after -i', async () => {
    const { exitCode, stderr } = await run(plainFolder({ ...valid, hosts }), 'lint -i .');
    expect(exitCode).to.equal(1);
    expect(stderr).to.include('Ansible cannot read `site.yml`');
  });

  it('stays one inventory if it has only sources beside its ansible.cfg', async () => {
    const files = { 'ansible.cfg': naming('absent'), web: hosts, db: '[db]\ndb1\n' };
    const { exitCode, stdout } = await run(plainFolder(below('prod', files)), 'lint prod');
    expect(exitCode).to.equal(0);
    expect(stdout).to.match(/^prod: [^\n]*\n$/);
  });
});
