/** Which inventories `--recursive` finds, and which of them a change affects. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { searchFolders } from '../../../src/ansible/environments/search-folders.js';
import { schemaOf } from '../../../src/inventory/schema/locate.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';
import { testRepository, type Files, type TestRepository } from '../../support/repository.js';
import { sections } from '../../../src/inventory/schema/sections.js';
import { openFiles } from '../../../src/ansible/files/files.js';

const hosts = 'hosts:\n  - name: web1\n';

describe('the search for inventories', () => {
  const rows: [title: string, files: Record<string, string>, inventories: string[]][] = [
    ['finds our plugin', { '/a/b.yml': 'plugin: "inventory-script"\n' }, ['/a/b.yml']],
    [
      'finds our shebang',
      { '/hosts': '#!/usr/bin/env inventory-script\n', '/run': '#!/bin/sh\ninventory-script\n' },
      ['/hosts'],
    ],
    [
      'finds our sections',
      { '/a.yaml': hosts, '/b.yaml': 'hosts: # all\n# first\n- {name: a}\n' },
      ['/a.yaml', '/b.yaml'],
    ],
    [
      'finds JSON',
      { '/inventory.yaml': '{"hosts": [{"name": "a", "vars": {"all": 1, "plugin": "x"}}]}' },
      ['/inventory.yaml'],
    ],
    ['finds an inventory with a syntax error', { '/a.yaml': `${hosts}tags: {\n` }, ['/a.yaml']],
    ['finds a misspelt plugin', { '/a.yaml': 'plugin: inventory_script\n' }, ['/a.yaml']],
    ['finds misspelt hosts', { '/inventory.yaml': 'host:\n  - name: a\n' }, ['/inventory.yaml']],
    ['skips a group that resembles them', { '/inventory.yaml': 'vhosts:\n  hosts: {a: }\n' }, []],
    ['finds an inventory that was emptied', { '/inventory.yaml': '' }, ['/inventory.yaml']],
    [
      'skips included files',
      { '/a.yaml': 'include: [parts/*.yaml]\n', '/parts/web.yaml': hosts },
      ['/a.yaml'],
    ],
    [
      'skips the parts of a broken inventory',
      { '/inventory.yaml': 'include: [parts/*.yaml\n', '/parts/web.yaml': hosts },
      ['/inventory.yaml'],
    ],
    [
      'finds files that include each other',
      { '/a.yaml': `include: [b.yaml]\n${hosts}`, '/b.yaml': 'include: [a.yaml]\n' },
      ['/a.yaml', '/b.yaml'],
    ],
    ['skips shared files without hosts', { '/tags.yaml': 'tags: {web: {}}\n' }, []],
    [
      'skips other inventories of Ansible',
      {
        '/inventory.yaml': 'all:\n  hosts: {a: }\n',
        '/inventory.yml': 'plugin: amazon.aws.aws_ec2\n',
      },
      [],
    ],
    [
      'skips playbooks and variables',
      {
        '/site.yml': '- hosts: all\n  vars: {}\n',
        '/group_vars/all.yml': hosts,
        '/roles/a/defaults/main.yml': hosts,
      },
      [],
    ],
    [
      'skips the files of other tools',
      {
        '/compose.yaml': 'include: [a.yaml]\nservices: {}\n',
        '/values.yaml': 'hosts:\n  - example.org\n',
      },
      [],
    ],
    [
      'skips hidden folders and packages',
      { '/.old/inventory.yaml': hosts, '/node_modules/a/inventory.yaml': hosts },
      [],
    ],
  ];
  for (const [title, files, inventories] of rows)
    it(title, () => {
      expect(searchFolders(openFiles(memorySystem(files)), ['/']).paths).to.deep.equal(inventories);
    });

  it('knows every section of the format', () => {
    expect(schemaOf('inventory').properties).to.have.all.keys([...sections.keys()]);
  });

  it('skips links to folders and what Git ignores, unless it is named', async () => {
    const { system } = testRepository({
      '.gitignore': 'build/\n*.old.yaml\n',
      'a/inventory.yaml': hosts,
      'a/copy.old.yaml': hosts,
      'a/loop': { linkTo: '..' },
      'build/b/inventory.yaml': hosts,
    });
    const names = async (folder: string, ...operands: string[]): Promise<unknown> =>
      (await runCommandLine(system(folder), ['validate', '-r', ...operands])).stdout.match(
        /^\S+yaml/gm,
      );
    expect(await names('')).to.deep.equal(['a/inventory.yaml']);
    expect(await names('a')).to.deep.equal(['inventory.yaml']);
    expect(await names('', 'build')).to.deep.equal(['build/b/inventory.yaml']);
  });
});

describe('affected', () => {
  let repository: TestRepository;
  before(() => {
    repository = testRepository({
      'common/tags.yaml': 'tags: {base: {}}\n',
      'other/tags.yaml': 'tags: {other: {}}\n',
      shared: { linkTo: 'common' },
      'net/inventory.yaml': `include: [exports.yaml]\n${hosts}`,
      'net/exports.yaml': 'exports: {id: {type: string}}\n',
      'db/inventory.yaml': `upstreams: {net: {source: ../net}}\n${hosts}`,
      'app/inventory.yaml': `upstreams: {db: {source: ../db}}\n${hosts}`,
      'web/inventory.yaml': `include: [../shared/*.yaml]\nservices: {nginx: {order: 1, file: nginx.yaml}}\n${hosts}`,
      'web/nginx.yaml': 'configs: {site: {path: /etc/site, template: {file: site.j2}}}\n',
    });
  });
  afterEach(() => {
    repository.git('checkout', '--quiet', '--force', 'main');
    repository.git('clean', '--quiet', '-fd');
  });

  const run = (line: string) => runCommandLine(repository.system(), line.split(' '));
  async function affected(line = 'affected'): Promise<string> {
    const { stdout, stderr } = await run(`${line} --why`);
    return stderr + stdout.replaceAll('/inventory.yaml\n ', ':').trim().replaceAll('\n', ', ');
  }

  const rows: [title: string, change: Files, expected: string][] = [
    [
      'unrelated files',
      { 'README.md': 'a', 'common/notes.txt': 'a', 'other/tags.yaml': undefined },
      '',
    ],
    [
      'a file behind a link',
      { 'common/tags.yaml': 'tags: {}\n' },
      'web: common/tags.yaml (include)',
    ],
    [
      'a new match of a glob',
      { 'common/new.yaml': 'tags: {}\n' },
      'web: common/new.yaml (include)',
    ],
    [
      'a removed match of a glob',
      { 'common/tags.yaml': undefined },
      'web: common/tags.yaml (include)',
    ],
    ['a link with a new target', { shared: { linkTo: 'other' } }, 'web: shared (include)'],
    ['a removed link', { shared: undefined }, 'web: shared (include)'],
    ['the removed target of a link', { common: undefined }, 'web: common/tags.yaml (include)'],
    ['a removed service file', { 'web/nginx.yaml': undefined }, 'web: web/nginx.yaml (service)'],
    ['a template', { 'web/site.j2': 'a' }, 'web: web/site.j2 (template)'],
    ['group_vars', { 'db/group_vars/all.yml': 'a: 1\n' }, 'db: db/group_vars/all.yml (variables)'],
    [
      'a chain of upstreams',
      { 'net/exports.yaml': '{' },
      'app: net/exports.yaml (upstream), db: net/exports.yaml (upstream), net: net/exports.yaml (include)',
    ],
    [
      'a state',
      { 'db/.inventory.state.json': '{}' },
      'app: db/.inventory.state.json (upstream), db: db/.inventory.state.json (state)',
    ],
    ['a removed upstream', { db: undefined }, 'app: db/inventory.yaml (upstream)'],
  ];
  for (const [title, change, expected] of rows)
    it(`handles ${title}`, async () => {
      repository.write(change);
      expect(await affected()).to.equal(expected);
    });

  it('handles a template that another one includes', async () => {
    repository.commit({ 'web/site.j2': '{% include "part.j2" %}', 'web/part.j2': 'a' });
    repository.write({ 'web/part.j2': 'b' });
    expect(await affected()).to.equal('web: web/part.j2 (template)');
  });

  it('compares revisions without the working tree', async () => {
    repository.git('checkout', '--quiet', '-b', 'topic');
    repository.commit({ 'web/site.j2': 'a' });
    repository.write({ 'net/exports.yaml': '{' });
    for (const range of ['main...HEAD', 'main topic'])
      expect(await affected(`affected ${range}`)).to.equal('web: web/site.j2 (template)');
    const { exitCode, stdout } = await run('validate --affected main..topic');
    expect(exitCode).to.equal(0);
    expect(stdout).to.include('4 inventories: 1 passed, 3 not affected');
    expect(await run('validate --affected mian')).to.include({ exitCode: 2, stdout: '' });
  });

  it('adds removed files to those that a hook passes', async () => {
    repository.write({ 'web/nginx.yaml': undefined });
    expect((await run('validate --changed app/inventory.yaml')).stdout).to.include(
      '1 passed, 1 failed, 2 not affected',
    );
    expect((await run('validate --changed -i app db/inventory.yaml')).stdout).to.include(
      '1 inventory: 1 passed',
    );
  });

  it('takes a name with a dash for a file that a hook passes, if it exists', async () => {
    repository.write({ '-notes.txt': '', '--help': '' });
    const line = 'validate --changed --strict -notes.txt --help app/inventory.yaml';
    const plain = await run('validate --changed --strict app/inventory.yaml');
    expect(await run(line)).to.deep.equal(plain);
    expect(plain.stdout).to.include('app/inventory.yaml: 1 host');
    expect(await run('validate --changed --stirct app/inventory.yaml')).to.include({ exitCode: 2 });
  });

  it('sees uncommitted changes in a submodule', async () => {
    const parent = testRepository({
      'inventory.yaml': `include: [vendor/common/tags.yaml]\n${hosts}`,
    });
    parent.git('submodule', 'add', '--quiet', repository.root, 'vendor');
    parent.commit({});
    parent.write({ 'vendor/common/tags.yaml': 'tags: {}\n' });
    expect((await runCommandLine(parent.system(), ['affected'])).stdout).to.equal(
      'inventory.yaml\nvendor/web/inventory.yaml\n',
    );
  });

  it('does not run the filters that a repository configures', async () => {
    const hostile = testRepository({
      'inventory.yaml': hosts,
      '.gitattributes': '*.yaml filter=evil\n',
    });
    hostile.git('config', 'filter.evil.clean', 'touch ran; cat');
    hostile.git('config', 'filter.evil.required', 'true');
    hostile.write({ 'inventory.yaml': hosts.replace('1', '2') });
    expect((await runCommandLine(hostile.system(), ['affected'])).stdout).to.equal(
      'inventory.yaml\n',
    );
    expect(existsSync(join(hostile.root, 'ran'))).to.equal(false);
  });
});
