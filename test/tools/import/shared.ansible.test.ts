/** `import --shared`: what moves, what stays and why, and the texts afterwards. */
import { expect } from 'chai';
import { overlay } from '../../../src/base/platform/system.js';
import { importIn, importServers } from '../../support/import.js';
import { writeFolder } from '../../support/plugin.js';
import { testRepository, writeFiles } from '../../support/repository.js';
import { readTree } from '../../support/tools/eject.js';
import { seal } from './keep-files-rows.js';

const typed = (host: string, more = '') =>
  `plugin: inventory-script\nansible: {child_order: written}\n${more}tags:\n  db: {}\n  web: {hosts: [${host}], includes: [db]}\nhosts: [{name: ${host}}]\n`;
const inBoth = (name: string, text: string) => ({ [`a/${name}`]: text, [`b/${name}`]: text });
const project = {
  'a/inventory.yaml': typed('a1'),
  'b/inventory.yaml': typed('b1'),
  ...inBoth('group_vars/web.yml', '# The port of the proxy.\nport: 80\n'),
};
const line = ['--shared', 'shared.yaml', '-v'];

/** The files that are added to the project, and why `port` or `other` stays. */
const staying: Record<string, readonly [files: Record<string, string>, reason: string]> = {
  'would lose to a file of all': [
    { 'b/group_vars/all.yml': 'port: 81\n' },
    'it would change on `b1`',
  ],
  'would lose to a file beside the playbook': [
    { 'site.yml': '- hosts: web\n', 'group_vars/all.yml': 'port: 81\n' },
    'it would change on `a1`',
  ],
  'a locked vault could beat': [
    { 'a/group_vars/all.yml': seal('x: 1\n') },
    'pass its password with `--vault-id`',
  ],
  'has another comment': [{ 'a/group_vars/web.yml': 'port: 80 # of a\n' }, 'comments differ'],
  'a task reads': [
    { 'site.yml': '- hosts: web\n  vars_files: [a/group_vars/web.yml]\n' },
    'site.yml:2 reads that file too',
  ],
  'the inventory would rename': [
    inBoth('group_vars/web.yml', 'port-number: 80\n'),
    '`port-number` of tag `web`, because',
  ],
  'a command still reads through the old list': [
    { 'a/hosts': '[web]\na1\n', Makefile: 'run:\n\tansible -i a/hosts\n' },
    '`Makefile` still names `a/hosts`',
  ],
};

const [oldest, server = oldest] = await importServers();

describe('import --shared', function () {
  it('moves what is equal with its comments, and later what has become equal', async () => {
    const cwd = writeFolder({
      ...project,
      'a/group_vars/all.yml': 'zone: a\n',
      'b/group_vars/all.yml': 'zone: b\n',
    });
    const system = server.systemIn(cwd);
    const { stdout, stderr } = await importIn(system, ...line);
    expect(stdout, stderr).to.include(
      '1 definition of a and b is now a default in shared.yaml; 1 differs, and stays.',
    );
    expect(readTree(cwd)['a/inventory.yaml']).to.equal(
      'plugin: inventory-script\nansible: {child_order: written}\ninclude:\n  - ../shared.yaml\ntags:\n  db: {}\n  web:\n    amends: true\n    hosts: [a1]\n    includes: [db]\nhosts: [{name: a1}]\n',
    );
    writeFiles(cwd, { 'b/group_vars/all.yml': 'zone: a\n' });
    expect(await importIn(system, ...line)).to.include({ exitCode: 0 });
    const files = readTree(cwd);
    expect(files).to.have.keys('a/inventory.yaml', 'b/inventory.yaml', 'shared.yaml');
    expect(files['shared.yaml'])
      .to.include('defaults:\n  zone: a\n')
      .and.include('  web:\n    defaults:\n      # The port of the proxy.\n      port: 80\n');
  });

  for (const [title, [files, reason]] of Object.entries(staying))
    it(`leaves a definition that ${title}, and moves the rest`, async () => {
      const withDefault = {
        'a/inventory.yaml': typed('a1', 'defaults: {hour: 3}\n'),
        'b/inventory.yaml': typed('b1', 'defaults: {hour: 3}\n'),
      };
      const { root } = testRepository({ ...project, ...withDefault, ...files });
      const { stdout, stderr } = await importIn(server.systemIn(root), ...line);
      expect(stdout, stdout + stderr).to.include(reason);
      const after = readTree(root);
      expect(after['shared.yaml']).to.include('hour: 3').and.not.include('port');
      expect(after['a/group_vars/web.yml']).to.include('port');
    });

  it('gives nothing to an inventory outside -i that includes the file', async () => {
    const files = {
      ...project,
      ...inBoth('group_vars/all.yml', 'zone: a\n'),
      'shared.yaml': 'defaults: {hour: 3}\n',
      'c/inventory.yaml':
        'plugin: inventory-script\ninclude: [../shared.yaml]\nhosts: [{name: c1}]\n',
      'a/inventory.yaml': typed('a1', 'include: [../shared.yaml]\n'),
      'b/inventory.yaml': typed('b1', 'include: [../shared.yaml]\n'),
    };
    const cwd = writeFolder(files);
    const { stdout, stderr } = await importIn(server.systemIn(cwd), ...line, '-i', 'a', '-i', 'b');
    expect(stdout, stderr)
      .to.include('would gain its group')
      .and.include('it would change on `c1`');
    expect(readTree(cwd)).to.deep.equal(files);
  });

  for (const name of ['a/shared.yaml', 'group_vars/shared.yaml', 'shared.txt'])
    it(`refuses the place ${name}`, async () => {
      const cwd = writeFolder(project);
      expect(await importIn(server.systemIn(cwd), '--shared', name)).to.include({ exitCode: 2 });
      expect(readTree(cwd)).to.deep.equal(project);
    });

  it('changes no file if the disk is full', async () => {
    const cwd = writeFolder(project);
    const system = server.systemIn(cwd);
    const machine = system.machine();
    const createDurably: typeof machine.createDurably = (path, content, mode) =>
      path.startsWith(`${cwd}/a/`)
        ? { failure: 'io-error', detail: 'no space left on device' }
        : machine.createDurably(path, content, mode);
    const { stderr } = await importIn(
      overlay(system, { machine: () => ({ ...machine, createDurably }) }),
      ...line,
    );
    expect(stderr).to.include('no file was changed');
    expect(readTree(cwd)).to.deep.equal(project);
  });
});
