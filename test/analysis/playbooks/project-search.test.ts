/** Where playbooks, roles and collections are looked for. */
import { expect } from 'chai';
import {
  check,
  named,
  play,
  role,
  rolesPath,
  run,
  sets,
  site,
  web,
  type Entries,
  type Explained,
} from '../../support/analysis/small-projects.js';

const git = (folder: string): Entries => ({ [`${folder}/.git`]: { folder: true } });

describe('the search for playbooks', () => {
  const twoProjects = { 'site.yml': sets('outer'), 'inner/site.yml': sets('inner') };
  const inner = { 'inner/inventory.yaml': 'hosts: [{name: h, vars: {x: host}}]' };
  const inInner = { flags: '-i inner/inventory.yaml' };
  check({
    'does not start at the settings of the user': [
      ['own'],
      { 'site.yml': sets('own'), '/home/.ansible.cfg': '', '/home/site.yml': sets('home') },
      { env: { HOME: '/home' } },
    ],
    'does not start at the settings of the machine': [
      ['own'],
      {
        'site.yml': sets('own'),
        '/etc/ansible/ansible.cfg': '',
        '/etc/ansible/site.yml': sets('etc'),
      },
    ],
    'covers the repository of the inventory, and not the working directory': [
      ['inner'],
      { ...twoProjects, ...inner, ...git('inner') },
      inInner,
    ],
    'covers the project around a repository that has no settings': [
      ['outer', 'inner'],
      { ...twoProjects, ...inner, ...git('inner'), 'ansible.cfg': '' },
      inInner,
    ],
    'stays in a repository that has its own settings': [
      ['inner'],
      { ...twoProjects, ...inner, ...git('inner'), 'ansible.cfg': '', 'inner/ansible.cfg': '' },
      inInner,
    ],
    'stays in a repository beside the project': [
      ['inner'],
      { ...twoProjects, ...inner, ...git('inner'), 'other/ansible.cfg': '' },
      { ...inInner, env: { ANSIBLE_CONFIG: '/p/other/ansible.cfg' } },
    ],
    'enters the folder of the settings': [
      ['outer', 'inner'],
      { ...twoProjects, ...git('/p'), 'inner/ansible.cfg': '' },
      { env: { ANSIBLE_CONFIG: '/p/inner/ansible.cfg' } },
    ],
    'skips backups, and a sample that has been copied': [
      ['own'],
      {
        'site.yml': sets('own'),
        'site.yml.sample': sets('sample'),
        'old.yml.orig': sets('backup'),
      },
    ],
    'skips the folders that hold other things': [
      ['own'],
      {
        'site.yml': sets('own'),
        ...Object.fromEntries(
          ['roles', 'templates', 'files', 'molecule', 'tests', 'ansible_collections'].map(
            (name) => [`ops/${name}/site.yml`, sets(name)],
          ),
        ),
      },
    ],
    'names the files that may be playbooks and cannot be read': [
      [
        'invalid: `latin.yml` is not UTF-8 text',
        'invalid: `locked.yml` cannot be opened (permission denied)',
        'limit: `long.yml` is larger than 4 MiB',
      ],
      {
        'latin.yml': Buffer.from(sets('é'), 'latin1'),
        'locked.yml': { failure: 'forbidden', detail: 'permission denied' },
        'long.yml': { failure: 'too-large' },
        'worn.yml': { failure: 'io-error' },
      },
    ],
  });
});

describe('a role is found', () => {
  const app = site('roles: [app]');
  const below = { 'ops/site.yml': play('roles: [app]'), 'ops/ansible.cfg': rolesPath('own') };
  const inOps = '--playbook ops/site.yml';
  const sources = (galaxy: string, folder = 'src'): Entries => ({
    [`${folder}/galaxy.yml`]: galaxy,
    ...role(`${folder}/roles/app`),
  });
  check({
    'in the home folder': [
      ['/home/.ansible/roles/app'],
      { ...app, ...role('/home/.ansible/roles/app') },
      { env: { HOME: '/home' } },
    ],
    'in the folders of the machine': [
      ['/etc/ansible/roles/app'],
      { ...app, ...role('/etc/ansible/roles/app') },
    ],
    'in the working directory': [['app'], { 'ops/site.yml': play('roles: [app]'), ...role('app') }],
    'in the folder of the settings above the playbook': [
      ['ops/app'],
      { 'ops/plays/site.yml': play('roles: [app]'), 'ops/ansible.cfg': '', ...role('ops/app') },
      { flags: '--playbook ops/plays/site.yml' },
    ],
    'without the settings beside the playbook, if the working directory has some': [
      ['host', 'missing-role: the role `app` is not installed'],
      { ...below, ...role('ops/own/app'), 'ansible.cfg': '' },
      { flags: inOps },
    ],
    'without the settings beside the playbook, if ANSIBLE_CONFIG names some': [
      ['host', 'missing-role: the role `app` is not installed'],
      { ...below, ...role('ops/own/app'), ...git('/p'), '/etc/own.cfg': '' },
      { flags: inOps, env: { ANSIBLE_CONFIG: '/etc/own.cfg' } },
    ],
    'outside the project by the settings of its playbook': [
      ['/opt/app'],
      { ...below, 'ops/ansible.cfg': rolesPath('/opt'), ...role('/opt/app') },
      { flags: inOps },
    ],
    'in a collection beside the playbook that imports its play': [
      [`${web}/roles/app`],
      {
        'site.yml': '- import_playbook: ops/site.yml',
        'ops/site.yml': play('roles: [acme.web.app]'),
        ...role(`${web}/roles/app`),
      },
      named,
    ],
    'by a path that looks like the name of a collection': [
      ['lib/acme.web.app', 'acme.web.app/b'],
      {
        'site.yml': play('roles: [lib/acme.web.app]') + play('roles: [acme.web.app/b]'),
        ...role('lib/acme.web.app'),
        ...role('acme.web.app/b'),
        ...role(`${web}/roles/app`),
      },
    ],
    'in the nearest sources of a collection, however galaxy.yml spaces its keys': [
      ['src/roles/app'],
      {
        'src/site.yml': play('roles: [acme.web.app]'),
        ...sources('# namespace: old\n# name: old\nnamespace:   acme\nname:   web\n'),
        ...sources('namespace: acme\nname: web\n', 'copy'),
        'other/galaxy.yml': '- src: app\n',
      },
    ],
    'in the collection of a later playbook, as the dependency of an include but not of an import': [
      ['roles/app', `${web}/roles/app`, 'host'],
      {
        'ansible.cfg': '[defaults]\nroles_path = roles\ncollections_path = collections\n',
        'site.yml': `${play('tasks: [import_role: {name: app}]')}${play('tasks: [include_role: {name: needs, public: true}]')}- import_playbook: acme.web.empty`,
        'roles/needs/meta/main.yml': 'dependencies: [app]',
        [`${web}/playbooks/empty.yml`]: '- {hosts: all, gather_facts: false}',
        ...role('roles/app'),
        ...role(`${web}/roles/app`),
      },
      named,
    ],
    'by the keyword `collections` of each import of a file': [
      [`${web}/roles/app`],
      {
        ...site('tasks: [import_tasks: app.yml, {import_tasks: app.yml, collections: [acme.web]}]'),
        'app.yml': '- import_role: {name: app}',
        ...role('roles/app'),
        ...role(`${web}/roles/app`),
      },
    ],
    'outside a collection whose playbook is only a copy': [
      ['roles/app'],
      {
        'ansible.cfg': '[defaults]\nroles_path = roles\ncollections_path = collections\n',
        'site.yml': `- import_playbook: old/${web}/playbooks/site.yml\n- import_playbook: ansible_collections/a/b/site.yml`,
        [`old/${web}/playbooks/site.yml`]: play('roles: [app]'),
        'ansible_collections/a/b/site.yml': play('roles: [app]'),
        ...role(`${web}/roles/app`),
        ...role('roles/app'),
      },
      named,
    ],
  });
});

it('a fact in the name of a role fits the roles of the project, and others only by their collection', async () => {
  const setsX = (path: string): Entries => ({
    [`${path}/tasks/main.yml`]: `- set_fact: {x: ${path}}`,
  });
  const installed = '/opt/ansible_collections/other/web/roles';
  const names = [
    '{{ ansible_system }}_app',
    'other.web.db_{{ ansible_system }}',
    '{{ playbook_dir }}/lib/{{ ansible_system }}_job',
  ];
  const fitting = [
    `${installed}/db_one`,
    'src/roles/one_app',
    'roles/group/two_app',
    'lib/one_job',
  ];
  const { stdout } = await run(
    {
      ...site(`tasks: [${names.map((name) => `include_role: {name: "${name}"}`).join(', ')}]`),
      'src/galaxy.yml': 'namespace: acme\nname: web\n',
      ...(Object.assign(
        {},
        ...[...fitting, `${installed}/one_app`, 'old/lib/one_job'].map(setsX),
      ) as Entries),
    },
    'explain h x --json',
    { env: { ANSIBLE_COLLECTIONS_PATH: '/opt' } },
  );
  const { plays = [] } = JSON.parse(stdout) as Explained;
  expect(plays.flatMap((own) => own.possible_values.map(({ value }) => value))).to.have.members(
    fitting,
  );
});
