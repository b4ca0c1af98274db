/** `diff` in projects with several environments, and across a conversion. */
import { expect } from 'chai';
import { findInventoryFormats } from '../../../src/analysis/discover/inventory-formats.js';
import { diffCommits as diff } from '../../support/diff/diff-commits.js';
import { testRepository, type Files } from '../../support/repository.js';

const setting = (sources: string): string => `[defaults]\ninventory = ${sources}\n`;
const typed = (hosts: string, rest = ''): string =>
  `plugin: inventory-script\nhosts: [${hosts}]\n${rest}`;
const project = {
  'ansible.cfg': setting('inventories/prod/hosts'),
  'inventories/prod/hosts': '[web]\nprod1\n',
  'inventories/prod/group_vars/all.yml': 'size: 1\n',
  'inventories/staging/hosts': '[web]\nstaging1\n',
  'inventories/staging/group_vars/all.yml': 'size: 1\n',
};
const resize = { 'inventories/staging/group_vars/all.yml': 'size: 2\n' };
const plugin = 'plugin: amazon.aws.aws_ec2\n';

interface Row {
  readonly title: string;
  readonly files?: Files;
  readonly edit: Files;
  readonly hasAnsible?: boolean;
  readonly exitCode: number;
  readonly lines: readonly RegExp[];
  readonly starts?: number;
}

const rows: readonly Row[] = [
  {
    title: 'names no variable of one environment as the cause of a change in another',
    files: { 'site.yml': '- {hosts: web, tasks: [template: src=a.j2 dest=/a]}\n', 'a.j2': 'run\n' },
    edit: { 'a.j2': '{{ wait | d(9) }}', 'inventories/staging/group_vars/web.yml': 'wait: 3' },
    exitCode: 1,
    lines: [/on prod1 in prod {2}from a.j2$/m, /in staging {2}from wait unset → 3/],
  },
  {
    title: 'does not doubt one environment because ansible.cfg follows the move of another',
    files: { 'site.yml': '- {hosts: web, tasks: [command: run]}\n' },
    edit: {
      'ansible.cfg': setting('inventories/prod/hosts.ini'),
      'inventories/prod/hosts': undefined,
      'inventories/prod/hosts.ini': '[web]\nprod1\n',
    },
    exitCode: 0,
    lines: [/^no differences/],
  },
  {
    title: 'names an environment by its folder, and no group that the row of a new host names',
    edit: { ...resize, 'inventories/prod/hosts': '[web]\nprod1\n[db]\nprod2\n' },
    exitCode: 1,
    lines: [/^Hosts in prod\n\+ prod2 {2}groups db .*\n\n(?!Groups)/m, /staging1 in staging\)/],
  },
  {
    title:
      'an environment with only the file of a plugin gets stand-ins for an edit of its variables',
    files: {
      'inventories/lab/hosts': '[web]\nlab1\n',
      'inventories/cloud/aws_ec2.yml': plugin,
      'inventories/cloud/group_vars/all.yml': 'size: 1\n',
    },
    edit: { 'inventories/cloud/group_vars/all.yml': 'size: 2\n' },
    exitCode: 1,
    lines: [/inventories.cloud.aws_ec2.yml was not run/, /size {2}1 → 2/],
  },
  {
    title: 'compares each folder with its own `group_vars` in the folder that ansible.cfg names',
    files: { 'ansible.cfg': setting('inventories') },
    edit: resize,
    exitCode: 1,
    lines: [/size {2}1 → 2/, /^ +inventories\/prod: not affected$/m],
  },
  {
    title: 'keeps that folder whole if it has `group_vars` itself',
    files: { 'ansible.cfg': setting('inventories'), 'inventories/group_vars/web.yml': 'port: 1\n' },
    edit: { 'inventories/group_vars/web.yml': 'port: 2\n' },
    exitCode: 1,
    lines: [/2 of 2 hosts/],
  },
  {
    title: 'also compares a part of such a folder whose own variables change',
    files: { 'ansible.cfg': setting('inventories'), 'inventories/group_vars/web.yml': 'port: 1\n' },
    edit: resize,
    exitCode: 1,
    lines: [/^(?![^]*not known)[^]*size {2}1 → 2/],
  },
  {
    title: 'says nothing of a plugin that is enabled after the parsers',
    files: {
      'ansible.cfg': `${setting('inventories/prod/hosts')}[inventory]\nenable_plugins = early, yaml, ini, late\n`,
    },
    edit: { 'inventories/prod/group_vars/all.yml': 'size: 2\n' },
    exitCode: 1,
    lines: [/^(?![^]*`late`)[^]*plugin `early` was not run/],
  },
  {
    title: 'is not stopped by a sample in a folder of sources, which Ansible skips',
    files: {
      'ansible.cfg': setting('inventories/lab'),
      'inventories/lab/hosts': '[web]\nlab1\n',
      'inventories/lab/vault.yml.example': '---\nvault_token: none\n',
    },
    edit: { 'inventories/lab/hosts': '[web]\nlab1\nlab2\n' },
    exitCode: 1,
    lines: [/^1 host is added/],
  },
  {
    title: 'starts Ansible only for the environment that has changed',
    edit: resize,
    exitCode: 1,
    lines: [
      /size {2}1 → 2/,
      /^ +inventories\/prod\/hosts: not affected$/m,
      /^~ inventories\/staging\/hosts: 1 variable changes on 1 of 1/m,
    ],
    starts: 1,
  },
  {
    title: 'reads each environment with its own ansible.cfg',
    files: {
      'lab/ansible.cfg': `${setting('hosts.yml')}playbook_dir = plays\n`,
      'lab/hosts.yml': 'all: {hosts: {lab1: {}}}\n',
      'lab/plays/group_vars/all.yml': 'm: {a: 1}\n',
    },
    edit: { 'lab/plays/group_vars/all.yml': 'm: {a: 2}\n' },
    exitCode: 1,
    lines: [/m\.a {2}1 → 2/],
    starts: 1,
  },
  {
    title: 'follows an environment that gains a file, and one that is removed',
    edit: {
      'inventories/staging/db': '[db]\ndb1\n',
      'inventories/prod': undefined,
      'ansible.cfg': undefined,
    },
    exitCode: 1,
    lines: [/prod\/hosts: removed with 1 host/, /staging\/hosts: 1 host is added\./],
  },
  {
    title: 'names an environment with a plugin, and compares the others',
    files: { 'inventories/staging/cloud.yml': plugin },
    edit: { ...resize, 'inventories/prod/group_vars/all.yml': 'size: 3\n' },
    exitCode: 1,
    lines: [/size {2}1 → 3/, /staging\/cloud.yml was not run, so some hosts are not known/],
  },
  {
    title: 'says that the configured environment has a plugin, even if it is not affected',
    files: { 'ansible.cfg': setting('inventories/prod'), 'inventories/prod/cloud.yml': plugin },
    edit: resize,
    exitCode: 1,
    lines: [
      /size {2}1 → 2/,
      /^ +inventories\/prod: no differences in what could be read.*cloud.yml was not run/m,
    ],
  },
  {
    title: 'names the sources that are missing',
    files: {
      'ansible.cfg': setting('inventories/prod/hosts,made.ini'),
      'lab/ansible.cfg': setting('hosts'),
    },
    edit: { 'inventories/prod/group_vars/all.yml': 'size: 3\n' },
    exitCode: 1,
    lines: [/size {2}1 → 3/, /^.*made\.ini was not compared/, /^ +lab\/hosts: not compared/m],
  },
  {
    title: 'fails on an error in any environment',
    edit: { 'inventories/staging/hosts': '[web]\nstaging1\n[web:chldren]\n' },
    exitCode: 2,
    lines: [/staging\/hosts: has errors, not compared/],
  },
  {
    title: 'fails without Ansible',
    edit: resize,
    hasAnsible: false,
    exitCode: 2,
    lines: [/prod\/hosts: not compared: .*not on the PATH/],
  },
  {
    title: 'passes without Ansible beside a typed inventory',
    files: { 'fleet/inventory.yaml': typed('{name: a}') },
    edit: resize,
    hasAnsible: false,
    exitCode: 0,
    lines: [/staging\/hosts: not compared: .*not on the PATH/, /prod\/hosts: not affected/],
  },
];

describe('diff --recursive', () => {
  for (const { title, files, edit, hasAnsible, exitCode, lines, starts } of rows)
    it(title, async () => {
      const result = await diff({ ...project, ...files }, edit, '-r HEAD~1 HEAD', hasAnsible);
      for (const line of lines) expect(result.stdout, result.stderr).to.match(line);
      expect(result).to.include({ exitCode, ...(starts !== undefined && { starts }) });
    });

  it('keeps the JSON fields of the configured environment', async () => {
    const { stdout } = await diff(project, resize, '-r HEAD~1 --json');
    const { inventories, ...fields } = JSON.parse(stdout) as { inventories: { status: string }[] };
    expect(fields).to.deep.include({
      equal: false,
      changes: [],
      hosts: { old: 1, new: 1, touched: 0 },
    });
    expect(inventories.map(({ status }) => status)).to.deep.equal(['equal', 'changed']);
  });

  it('never says "no differences" if a source beside a typed inventory was left out', async () => {
    const files = {
      'ansible.cfg': '[defaults]\ninventory = inventory.yaml,old/hosts\n',
      'inventory.yaml': 'plugin: inventory-script\nhosts: [{name: new1}]\n',
      'old/hosts': '[web]\nweb1\n',
      'old/group_vars/web.yml': 'port: 1\n',
    };
    const print = async (flags: string) =>
      (await diff(files, { 'old/group_vars/web.yml': 'port: 2\n' }, `HEAD~1 ${flags}`, false))
        .stdout;
    expect(await print('--markdown'))
      .to.match(/^\*\*Cannot tell what changes\. .* not known/)
      .and.include('`old/hosts` was not compared')
      .and.include('old/group_vars/web.yml  changed, but no play is known to load it');
    expect(JSON.parse(await print('--json'))).to.have.nested.property(
      'left_out[0].file',
      'old/hosts',
    );
    expect(await print('-r --markdown')).to.match(/<!-- inventory-script: incomplete -->\n$/);
  });

  it('marks a comment that lacks an affected environment', async () => {
    const files = { ...project, 'inventories/staging/hosts': '[web]\nstaging1\n[web:chldren]\n' };
    const comment = async (edit: Files) => (await diff(files, edit, '-r HEAD~1 --markdown')).stdout;
    expect(await comment(resize)).to.match(/<!-- inventory-script: incomplete -->\n$/);
    expect(await comment({ 'README.md': '' })).not.to.include('<!--');
  });
});

describe('diff across a conversion', () => {
  const before = {
    'ansible.cfg': setting('hosts'),
    hosts:
      '[web]\nweb1 ansible_host=192.0.2.1 ansible_connection=ssh\n[db]\ndb1\n[all:vars]\nsize=1\n[prod:children]\nweb\n',
  };
  const convert = (tags: string, size: number): Files => ({
    'ansible.cfg': setting('inventory.yaml'),
    hosts: undefined,
    'inventory.yaml': typed(
      `{name: db1, tags: [${tags}]}, {name: web1, tags: [web], transport: {type: ssh, host: 192.0.2.1}}`,
      `vars: {size: ${size}}\ntags: {prod: {}, db: {}, web: {includes: [prod], order: 20}}\n`,
    ),
  });

  for (const line of ['HEAD~1:hosts HEAD:inventory.yaml', 'HEAD~1', '-r HEAD~1'])
    it(`${line} shows only what changes for Ansible`, async () => {
      const same = await diff(before, convert('db', 1), line);
      expect(same.exitCode, same.stdout + same.stderr).to.equal(0);
      const { stdout } = await diff(before, convert('prod', 2), line);
      expect(stdout).to.include('2 groups and 1 variable change').and.include('size  1 → 2');
      expect(stdout)
        .to.match(/^- group db {2}on 1 host: db1/m)
        .and.match(/^\+ group prod {2}on 1 host: db1/m);
    });

  for (const [title, cfg] of [
    ['changes another setting too', `${setting('inventory.yaml')}forks = 9\n`],
    ['names another inventory than the compared one', setting('other.yaml')],
  ] as const)
    it(`doubts an ansible.cfg that ${title}`, async () => {
      const edit = { ...convert('db', 1), 'ansible.cfg': cfg, 'other.yaml': typed('{name: a}') };
      const { exitCode, stdout } = await diff(before, edit, 'HEAD~1:hosts HEAD:inventory.yaml');
      expect(stdout).to.include('? ansible.cfg  cannot tell');
      expect(exitCode).to.equal(1);
    });

  it('shows the typed inventory as added if the old one cannot be read', async () => {
    const { exitCode, stdout } = await diff(before, convert('db', 1), '-r -v HEAD~1', false);
    expect(stdout).to.include('2 hosts are added').and.include('inventory.yaml (does not exist)');
    expect(stdout.match(/hosts`? is not compared/g), stdout).to.have.length(1);
    expect(exitCode).to.equal(1);
  });
});

describe('diff with a typed inventory and another source', () => {
  const mixed = {
    'ansible.cfg': setting('inventory.yaml,rest.ini'),
    'inventory.yaml': typed('{name: a, tags: [web]}', 'tags: {web: {}}\n'),
    'rest.ini': '[web]\nb size=1\n[db]\nc\n',
  };
  const edit = { 'rest.ini': '[web]\nb size=2\n[db]\nc\na\n' };

  for (const line of ['HEAD~1', '-r HEAD~1 HEAD'])
    it(`${line} shows the values and groups that the other source changes`, async () => {
      const { stdout, starts } = await diff(mixed, edit, line);
      expect(stdout)
        .to.include('1 group and 1 variable change on 2 of 3 hosts')
        .and.include('size  1 → 2');
      expect(stdout).to.include('+ group db  on 1 host: a');
      expect(starts).to.equal(1);
    });

  it('shows only the new tag of a host that moves into the typed inventory', async () => {
    const hosts = '{name: a, tags: [web]}, {name: b, tags: [web], vars: {size: 1}}';
    const moved = { 'inventory.yaml': typed(hosts, 'tags: {web: {}}\n'), 'rest.ini': '[db]\nc\n' };
    const { stdout } = await diff(mixed, moved, 'HEAD~1');
    expect(stdout)
      .to.match(/^1 tag changes on 1 of 3 hosts \(b\)\.\n/)
      .and.include('+ tag web  on 1 host: b');
  });

  it('lists a changed source that was not read, with all hosts', async () => {
    const { stdout } = await diff(mixed, edit, 'HEAD~1 --json', false);
    const report = JSON.parse(stdout) as { not_compared: unknown[]; host_sets: unknown[] };
    expect(report.not_compared[0]).to.include({ file: 'rest.ini', kind: 'source', host_set: 0 });
    expect(report.host_sets).to.deep.equal([['a']]);
  });

  it('names the other source if Ansible is missing, and gives no all-clear', async () => {
    const { exitCode, stdout } = await diff(mixed, edit, '-r HEAD~1 --markdown', false);
    expect(stdout).to.include('`rest.ini` was not compared').and.include('<!--');
    expect(exitCode).to.equal(1);
  });
});

describe('a CI job', () => {
  for (const [title, files, needsAnsible] of [
    ['a typed inventory', {}, false],
    ['a second environment', { 'inventories/lab/hosts': '[web]\nlab1\n' }, true],
    [
      'a second source',
      { 'ansible.cfg': setting('inventory.yaml,old.ini'), 'old.ini': 'b\n' },
      true,
    ],
  ] as const)
    it(`${needsAnsible ? 'needs' : 'needs no'} Ansible for ${title}`, async () => {
      const { system } = testRepository({ 'inventory.yaml': typed('{name: a}'), ...files });
      expect(await findInventoryFormats(system(), [])).to.deep.equal({
        hasTyped: true,
        needsAnsible,
        hasPrivate: false,
      });
    });
});

describe('a warning of diff that has no place', () => {
  it('gets none from its revision', async () => {
    const files = { ...project, 'inventories/prod/vars_plugins/own.py': '' };
    const edit = { 'inventories/prod/hosts': '[web]\nprod2\n' };
    const { stdout } = await diff(files, edit, 'HEAD~1 HEAD');
    expect(stdout).to.match(/^Compared .* the vars plugin `.*own\.py` was not run/m);
    const { stderr } = await diff(files, edit, 'HEAD~1 HEAD --json');
    expect(stderr).to.match(/^warning: the vars plugin `.*own\.py` was not run/m);
  });
});

describe('diff --tasks, when the file in an inventory folder gets another name', () => {
  it('shows the task that reads inventory_file', async () => {
    const files = {
      'ansible.cfg': setting('inventory'),
      'inventory/old': 'web1\n',
      'site.yml': '- {hosts: all, tasks: [command: "note {{ inventory_file | basename }}"]}\n',
    };
    const edit = { 'inventory/old': undefined, 'inventory/new': 'web1\n' };
    const { exitCode, stdout, stderr } = await diff(files, edit, 'HEAD~1 HEAD --tasks');
    expect(stdout, stderr).to.include('note old → note new');
    expect(exitCode).to.equal(1);
  });
});
