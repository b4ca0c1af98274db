/** Where roles are found, and which one is guessed if Ansible's search path has none. */
import { expect } from 'chai';
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { overlay } from '../../../src/base/platform/system.js';
import { runCommandLine } from '../../support/command-line.js';
import { testRepository, writeFiles, type Files } from '../../support/repository.js';
import { below } from '../../support/diff/review-project.js';
import { temporaryFolder } from '../../support/temporary-folder.js';

const role = (folder: string): Files => ({ [`${folder}/tasks/main.yml`]: '- command: start it\n' });
const site = (name: string): string => `- {hosts: all, roles: [${name}]}\n`;
const base = {
  'inventory.yaml': 'plugin: inventory-script\nhosts: [{name: web1}]\n',
  'site.yml': site('app'),
};

function open(files: Files, variables: Record<string, string> = {}) {
  const repository = testRepository(files);
  const system = repository.system();
  const env = { ...system.env, ANSIBLE_CONFIG: undefined, ...variables };
  const run = (line: string) => runCommandLine(overlay(system, { env }), line.split(' '));
  return { ...repository, run };
}

describe('a role outside the search path', () => {
  const guessed: Record<string, Files> = {
    'it is the only one': {},
    'its namesake is ignored': { '.gitignore': 'cache/\n', ...role('cache/app') },
    'its namesakes are in tests': { ...role('tests/roles/app'), ...role('test/app') },
    'its namesake is in another project': { 'other/ansible.cfg': '', ...role('other/roles/app') },
    'requirements only mention the word': {
      'requirements.yml': '- {src: "https://example.org/app/ntp.git"} # not app\n',
    },
  };
  for (const [title, files] of Object.entries(guessed))
    it(`is read if ${title}`, async () => {
      const { run } = open({ ...base, ...role('shared/app'), ...files });
      const { stdout, stderr } = await run('tasks web1');
      expect(stdout).to.include('start it');
      expect(stderr).to.include('guessed').and.include('add `shared` to `roles_path`');
    });

  const missing: Record<string, Files> = {
    'it has a namesake': { ...role('shared/app'), ...role('attic/app') },
    'Git ignores it': { '.gitignore': 'shared/\n', ...role('shared/app') },
    'requirements name it': { 'roles/requirements.yml': '- app\n', ...role('shared/app') },
    'distant requirements name its repository': {
      'setup/requirements.yml': 'roles: [{src: "https://example.org/x/app.git"}]\n',
      ...role('shared/app'),
    },
    'it is in tests': role('molecule/default/roles/app'),
    'its project has other settings': { 'other/ansible.cfg': '', ...role('other/roles/app') },
    'its project has other hosts': { 'other/hosts': '[db]\ndb1\n', ...role('other/roles/app') },
  };
  for (const [title, files] of Object.entries(missing))
    it(`is not read if ${title}`, async () => {
      const { run, write } = open({ ...base, ...files });
      expect((await run('tasks web1')).stdout).to.include('1 role is not installed');
      write({ 'site.yml': site('app, {role: app, port: 1}') });
      const { stdout, stderr } = await run('diff --tasks');
      expect(stdout).to.include('the role app is missing');
      expect(stdout + stderr).not.to.include('guess');
    });

  it('is one hint of `lint`', async () => {
    const { run } = open({ ...base, ...role('shared/app') });
    const { stdout, stderr, exitCode } = await run('lint --strict');
    expect(exitCode).to.equal(0);
    expect(stdout + stderr).to.include('lint/not-checked');
    expect((stdout + stderr).match(/add `shared` to `roles_path`/g)).to.have.length(1);
  });

  it('is no difference while it stays there', async () => {
    const { run, write } = open({ ...base, ...role('shared/app') });
    write({ 'site.yml': `# All hosts\n${site('app')}` });
    const { stdout, exitCode } = await run('diff --tasks');
    expect(exitCode).to.equal(0);
    expect(stdout).to.include('reads a guess').and.include('add shared to roles_path');
  });

  it('is a difference if it needs another folder than before', async () => {
    const { run, git } = open({ ...base, ...role('shared/app') });
    git('mv', 'shared', 'lib');
    const { stdout, exitCode } = await run('diff --tasks');
    expect(exitCode).to.equal(1);
    expect(stdout).to.include('1 role fails to load').and.include('add lib to roles_path');
  });

  for (const name of ['{{ kind }}', 'a{{ kind[1:] }}'])
    it(`is a difference if it has left the search path, and is included as ${name}`, async () => {
      const play = `- {hosts: all, vars: {kind: app}, tasks: [include_role: {name: "${name}"}]}\n`;
      const { run, git } = open({ ...base, 'site.yml': play, ...role('roles/app') });
      git('mv', 'roles', 'lib');
      const { stdout, exitCode } = await run('diff --tasks');
      expect(exitCode).to.equal(1);
      expect(stdout).to.include('1 role fails to load').and.include('add lib to roles_path');
    });
});

describe('the folder in which Ansible starts', () => {
  const project = (settings: string, name: string): Files =>
    below('ops', {
      'ansible.cfg': `[defaults]\ninventory = inventory.yaml\n${settings}\n`,
      'inventory.yaml': base['inventory.yaml'],
      'plays/site.yml': site(name),
      ...role('roles/app'),
    });

  for (const [settings, name] of [
    ['roles_path = $PWD/roles', 'app'],
    ['roles_path = {{CWD}}/roles', 'app'],
    ['', 'roles/app'],
  ] as const) {
    it(`is that of ansible.cfg, for \`${settings || name}\``, async () => {
      const { stdout, stderr } = await open(project(settings, name)).run('tasks web1');
      expect(stdout).to.include('start it');
      expect(stderr).not.to.include('guessed');
    });

    it(`is the working directory with ANSIBLE_CONFIG, for \`${settings || name}\``, async () => {
      const { run } = open(project(settings, name), { ANSIBLE_CONFIG: 'ops/ansible.cfg' });
      const entry = name === 'app' ? 'roles' : '.';
      const advice = `add \`${entry}\` to \`roles_path\` in \`ops/ansible.cfg\``;
      expect((await run('tasks web1')).stderr).to.include(advice);
    });
  }

  for (const flags of ['', ' -i ops/inventory.yaml'])
    it(`is named if it is world-writable:${flags}`, async () => {
      const { run, root } = open(project('roles_path = roles', 'app'));
      chmodSync(join(root, 'ops'), 0o777);
      const { stderr } = await run(`tasks web1${flags}`);
      expect(stderr).to.include('`ops/ansible.cfg`').and.include('world-writable');
    });
});

describe('a role of a collection among the packages of Python', () => {
  const packages = temporaryFolder();
  writeFiles(packages, role('ansible_collections/acme/tools/roles/clock'));
  const files = { ...base, 'site.yml': site('acme.tools.clock') };

  it('is found', async () => {
    const { run } = open(files, { PYTHONPATH: packages });
    expect((await run('tasks web1')).stdout).to.include('start it');
  });

  it('is missing if Ansible does not scan them', async () => {
    const variables = { PYTHONPATH: packages, ANSIBLE_COLLECTIONS_SCAN_SYS_PATH: 'false' };
    const { run } = open(files, variables);
    expect((await run('tasks web1')).stdout).to.include('1 role is not installed');
  });
});
