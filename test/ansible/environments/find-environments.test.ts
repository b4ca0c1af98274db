/** Which files form an environment. */
import { expect } from 'chai';
import { describeEnvironment } from '../../../src/ansible/environments/environment.js';
import { findEnvironments } from '../../../src/ansible/environments/find-environments.js';
import { openFiles } from '../../../src/ansible/files/files.js';
import { memorySystem } from '../../support/memory-system.js';

const web = '[web]\nweb1\n';
const db = '[db]\ndb1\n';
const vars = 'port: 80\n';
const typed = 'plugin: inventory-script\nhosts: [{name: web1}]\n';
const configure = (sources: string) => `[defaults]\ninventory = ${sources}\n`;

const rows: readonly (readonly [string, Record<string, string>, readonly string[]])[] = [
  [
    'each ansible.cfg names one, whose sources need not exist',
    {
      'ansible.cfg': configure('hosts,cloud.ini'),
      hosts: web,
      'lab/ansible.cfg': configure('inv'),
    },
    ['configured hosts, cloud.ini', 'configured lab/inv'],
  ],
  [
    'scripts and files of plugins are one without a static file, unless a typed inventory uses them',
    {
      'inventories/prod/aws_ec2.yml': 'plugin: amazon.aws.aws_ec2\n',
      'inventories/prod/groups.yml': 'plugin: constructed\n',
      'inventories/prod/group_vars/all.yml': vars,
      'environments/lab.sh': '#!/bin/sh\n# --list or --host\n',
      'environments/setup.sh': '#!/bin/sh\n',
      'inventory/inventory.yaml': `${typed}host_sources: {cloud: {inventory: cloud.yml}}\n`,
      'inventory/cloud.yml': 'plugin: amazon.aws.aws_ec2\n',
    },
    [
      'found environments/lab.sh',
      'found inventories/prod/aws_ec2.yml, inventories/prod/groups.yml',
      'found inventory/inventory.yaml',
    ],
  ],
  [
    'two ansible.cfg that name the same sources give one',
    { 'ansible.cfg': configure('a/hosts'), 'a/ansible.cfg': configure('hosts'), 'a/hosts': web },
    ['configured a/hosts'],
  ],
  [
    'the files of a configured folder are not found again',
    {
      'ansible.cfg': configure('inventories/prod'),
      'inventories/prod/hosts': web,
      'inventories/staging/hosts': web,
    },
    ['configured inventories/prod', 'found inventories/staging/hosts'],
  ],
  [
    'a typed inventory is one, unless ansible.cfg names it',
    {
      'ansible.cfg': configure('fleet.yaml,old.ini'),
      'fleet.yaml': typed,
      'lab/inventory.yaml': typed,
    },
    ['configured fleet.yaml, old.ini', 'found lab/inventory.yaml'],
  ],
  [
    'a static file counts beside group_vars, or below `environments`, but not elsewhere',
    {
      'a/hosts': web,
      'a/group_vars/all': vars,
      'environments/b/c.yml': 'web: {hosts: {web1: }}\n',
      'd/hosts': web,
    },
    ['found a/hosts', 'found environments/b/c.yml'],
  ],
  [
    'roles, collections, tests and examples have none',
    Object.fromEntries(
      ['roles/a', 'collections/b', 'molecule/c', 'test', 'tests', 'examples'].flatMap((folder) => [
        [`${folder}/inventory/hosts`, web],
        [`${folder}/ansible.cfg`, configure('other')],
      ]),
    ),
    [],
  ],
  [
    'an environment may be called test',
    { 'inventories/test/hosts': web, 'tests/inventories/test/hosts': web },
    ['found inventories/test/hosts'],
  ],
  [
    'a typed inventory without a plugin line is the one that ansible.cfg names',
    { 'ansible.cfg': configure('fleet.yaml'), 'fleet.yaml': 'hosts: [{name: web1}]\n' },
    ['configured fleet.yaml'],
  ],
  [
    'a script that starts this program is none',
    {
      'ansible.cfg': configure('run.sh'),
      'run.sh': '#!/bin/sh\nexec inventory-script -i fleet.yaml "$@"\n',
      'fleet.yaml': typed,
    },
    ['found fleet.yaml'],
  ],
  [
    'siblings that complete each other are one, with their plugins and files of children',
    {
      'i/a': web,
      'i/b': db,
      'i/c': '[prod:children]\nweb\n',
      'i/d.config': 'plugin: constructed\n',
      'i/README.md': web,
      'i/group_vars/all': vars,
    },
    ['found i/a, i/b, i/c, i/d.config'],
  ],
  [
    'siblings that fill the same group are separate',
    { a: web, b: web + db, 'group_vars/all': vars },
    ['found a', 'found b'],
  ],
  [
    'siblings beside a playbook are separate',
    { a: web, b: db, 'site.yml': '- hosts: all\n', 'group_vars/all': vars },
    ['found a', 'found b'],
  ],
  [
    'siblings without group_vars are separate',
    { 'inventory/a': web, 'inventory/b': db },
    ['found inventory/a', 'found inventory/b'],
  ],
  [
    'a mistake does not hide a file',
    {
      'inventory/a/hosts': '[web]\nweb1 port\n',
      'inventory/b': `${web}web2 port = 80\n`,
      'inventory/c.ini': `${web}[db\ndb1\n`,
      'inventory/d.yml': 'web:\n  hosts:\n    web1: {\n',
      'inventory/e.yml': 'web: {hosts: {web1: }, var: {port: 80}}\n',
      'inventory/f.yml': 'all: {hosts: [web1]}\n',
    },
    ['a/hosts', 'b', 'c.ini', 'd.yml', 'e.yml', 'f.yml'].map((name) => `found inventory/${name}`),
  ],
  [
    'files without hosts, templates, lists of words and data are none',
    {
      'inventory/empty': '[web]\n# web1\n',
      'inventory/hosts.tpl': web,
      'inventory/generated': '[web]\n${name}\n',
      'inventory/VERSION': '1.2\n',
      'inventory/ec2.ini': '[ec2]\nregions = all\nrds=False\ndebug\n',
      'inventory/ingress.yml': 'spec: {hosts: {a: }}\nname: a\n',
      'inventory/racks.yml': 'rack_a:\n  hosts: [web1]\n',
    },
    [],
  ],
  ...Object.entries({
    'is encrypted': ['hosts', '$ANSIBLE_VAULT;1.1;AES256\n3030\n'],
    'has a tab': ['hosts.yml', 'web:\n\thosts:\n    web1:\n'],
    'lacks a colon': ['hosts.yml', 'web:\n  hosts\n'],
    'has a misspelled key': ['hosts.yml', 'all:\n  children:\n    web:\n      host: {web1: }\n'],
    'has a wrong line and no section': ['hosts', 'web1 port\n'],
  }).map(
    ([title, [name = '', text = '']]) =>
      [
        `a hosts file that ${title} counts`,
        { [`a/${name}`]: text, 'a/group_vars/all': vars },
        [`found a/${name}`],
      ] as const,
  ),
  [
    'an ansible.cfg with a mistake still names one',
    { 'a/ansible.cfg': '[defaults\ninventory = machines\n', 'a/machines': web },
    ['configured a/machines'],
  ],
];

describe('among the environments of a project,', () => {
  it('an INI file may have a comment in Latin-1', () => {
    const entries = { '/p/inventory/hosts': Buffer.from(`# caf\u00e9\n${web}`, 'latin1') };
    const files = openFiles(memorySystem(entries, { cwd: '/p' }));
    const [only] = findEnvironments(files, '/p', files.walk(['/p']).files);
    expect(only?.sources).to.deep.equal(['/p/inventory/hosts']);
  });

  for (const [title, project, expected] of rows)
    it(title, () => {
      const entries = Object.entries(project).map(([name, text]) => [`/p/${name}`, text] as const);
      const files = openFiles(memorySystem(Object.fromEntries(entries), { cwd: '/p' }));
      const environments = findEnvironments(files, '/p', files.walk(['/p']).files);
      expect(
        environments.map((each) => `${each.origin} ${describeEnvironment({ cwd: '/p' }, each)}`),
      ).to.deep.equal(expected);
    });
});

describe('a search', () => {
  const project = {
    '/p/ansible/ansible.cfg': configure('inventories/prod'),
    '/p/ansible/inventories/prod/a': web,
    '/p/ansible/inventories/prod/b': db,
    '/p/ansible/inventories/staging/hosts': web,
    '/p/ci.cfg': configure('other'),
  };
  const search = (root: string, env: Record<string, string> = {}): readonly string[] => {
    const files = openFiles(memorySystem(project, { cwd: '/p', env }));
    return findEnvironments(files, root, files.walk([root]).files).map(
      (each) =>
        `${each.origin} ${describeEnvironment({ cwd: root }, each)} with ${each.config ?? 'any'}`,
    );
  };

  it('in a subfolder uses the ansible.cfg above it', () => {
    expect(search('/p/ansible/inventories')).to.deep.equal([
      'configured prod with /p/ansible/ansible.cfg',
      'found staging/hosts with /p/ansible/ansible.cfg',
    ]);
    expect(search('/p/ansible/inventories/staging')).to.deep.equal([
      'found hosts with /p/ansible/ansible.cfg',
    ]);
  });

  it('follows ANSIBLE_CONFIG and ANSIBLE_INVENTORY', () => {
    expect(search('/p', { ANSIBLE_CONFIG: 'ci.cfg' })).to.deep.equal([
      'configured ansible/inventories/prod with /p/ansible/ansible.cfg',
      'found ansible/inventories/staging/hosts with any',
      'configured other with /p/ci.cfg',
    ]);
    expect(search('/p', { ANSIBLE_INVENTORY: 'other' })).to.include('configured other with any');
  });
});
