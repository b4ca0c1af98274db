/** What is said of the playbooks, roles and files that cannot be read. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';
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
} from '../../support/analysis/small-projects.js';
import { vaultText } from '../../support/vault.js';

const encrypted = vaultText('y: a\n', 'pw');

describe('explain says why it cannot follow', () => {
  const imports = (...names: string[]): Entries => ({
    'site.yml': sets('own') + names.map((name) => `- import_playbook: ${name}\n`).join(''),
  });
  const outside = { '/out/main.yml': sets('outside'), ...role('/out/app') };
  const link = { linkTo: '/out' };
  check({
    'the import of a playbook': [
      [
        'own',
        'templated: the playbook `{{ stage }}.yml` has a name that only a run decides',
        'outside: the playbook `/out/main.yml` is outside the project',
        'missing-playbook: the playbook `acme.web.deploy.yaml` does not exist',
        'missing-playbook: the playbook `` is not installed',
      ],
      {
        ...imports(
          '"{{ stage }}.yml"',
          '/out/main.yml',
          'acme.web.deploy.yaml',
          'empty.yml',
          '[a]',
        ),
        ...outside,
        [`${web}/playbooks/deploy.yml`]: sets('web'),
        'empty.yml': '---\n',
      },
      named,
    ],
    'a playbook that is a map, but follows one with parameters or an extension': [
      [
        'own',
        'inner',
        'web',
        'invalid: `map.yml` is not a list of plays',
        'invalid: `tasks.yml` has a play without `hosts`',
      ],
      {
        ...imports('map.yml', 'inner.yml a=1', 'acme.web.deploy.yml', 'tasks.yml'),
        'map.yml': '{hosts: all, vars: {x: map}, tasks: [debug: {var: x}]}',
        'inner.yml': sets('inner'),
        'tasks.yml': '- {vars: {x: task}, tasks: [debug: {var: x}]}',
        [`${web}/playbooks/deploy.yml`]: sets('web'),
      },
      named,
    ],
    'roles and tasks outside the project': [
      [
        'host',
        'outside: the role `/out/app` is outside the project',
        'outside: the task file `/out/main.yml` is outside the project',
        'missing-file: the task file `roles` does not exist',
        'missing-role: the role `` is not installed',
      ],
      {
        ...site(
          'roles: [/out/app], tasks: [import_tasks: /out/main.yml, import_tasks: roles, import_role: {}]',
        ),
        ...outside,
        ...role('roles/other'),
      },
    ],
    'a folder of roles that is a link out of the project': [
      ['host', 'outside: the role `app` is outside the project'],
      { ...site('roles: [app]'), ...outside, roles: link },
    ],
    'a role in roles_path that is a link out of the project': [
      ['host', 'outside: the role `app` is outside the project'],
      {
        ...site('roles: [app]'),
        ...outside,
        'ansible.cfg': rolesPath('lib'),
        'lib/app': { linkTo: '/out/app' },
      },
    ],
    'the name of a role that an encrypted file may set': [
      [
        'host',
        'encrypted: `y.yml` is encrypted',
        'templated: the role `{{ y }}` has a name that only a run decides',
      ],
      {
        ...site('vars: {y: b}, vars_files: [y.yml], roles: ["{{ y }}"]'),
        'y.yml': encrypted,
        ...role('roles/b'),
      },
    ],
    'the task files of a role, but ignores its other files': [
      [
        'host',
        'encrypted: `roles/app/tasks/main` is encrypted',
        'encrypted: `roles/app/handlers/more.yml` is encrypted',
      ],
      {
        ...site('roles: [app]'),
        'roles/app/tasks/main': encrypted,
        'roles/app/tasks/old.yml.orig': encrypted,
        'roles/app/tasks/unused.yml': '- [',
        'roles/app/handlers/more.yml': encrypted,
      },
    ],
    'a role that depends on itself, but follows one that includes the role that needs it': [
      ['host', 'cycle: the role `a` depends on itself'],
      {
        'site.yml': play('roles: [a]') + play('roles: [b]'),
        'roles/a/meta/main.yml': 'dependencies: [a]',
        'roles/b/meta/main.yml': 'dependencies: [c]',
        'roles/c/tasks/main.yml': '- {include_role: {name: b}, when: again}',
      },
    ],
    'a name with a fact that no file fits': [
      ['host', 'templated: `os/{{ ansible_system }}.yml` is a name that only a run decides'],
      site('tasks: [include_vars: "os/{{ ansible_system }}.yml"]'),
    ],
    'a link that leads nowhere': [
      ['host', 'missing-file: `roles/app/vars/main.yml` does not exist'],
      { ...site('roles: [app]'), 'roles/app/vars/main.yml': { linkTo: 'gone.yml' } },
    ],
    'a file that imports itself after an include': [
      ['host', 'cycle: `b.yml` imports itself'],
      {
        ...site('tasks: [include_tasks: a.yml]'),
        'a.yml': '- include_tasks: b.yml',
        'b.yml': '- import_tasks: b.yml',
      },
    ],
  });

  const chain = (file: (at: number) => readonly [string, string]): Entries =>
    Object.fromEntries(Array.from({ length: 66 }, (_, at) => file(at)));
  check({
    'more than 64 levels of playbooks': [
      ['limit: there are too many imports to follow `64.yml`'],
      chain((at) => [`${at}.yml`, `- import_playbook: ${at + 1}.yml`]),
      { flags: '--playbook 0.yml' },
    ],
    'more than 64 levels of roles': [
      ['host', 'limit: roles are nested too deeply to follow `r64`'],
      {
        ...site('roles: [r0]'),
        ...chain((at) => [`roles/r${at}/meta/main.yml`, `dependencies: [r${at + 1}]`]),
        ...role('roles/r66'),
      },
      named,
    ],
    'more than 64 levels of task files': [
      ['host', 'limit: task files are nested too deeply to follow `64.yml`'],
      {
        ...site('tasks: [import_tasks: 0.yml]'),
        ...chain((at) => [`${at}.yml`, `- import_tasks: ${at + 1}.yml`]),
      },
      named,
    ],
  });
});

it('a warning counts the missing roles that it does not name', async () => {
  const warn = async (names: string): Promise<string> =>
    (await run(site(`roles: [${names}]`), 'get h x -v', named)).stderr;
  expect(await warn('a, b, c, d, e, f, g, h, i, j'))
    .to.include('`j`')
    .and.not.include('more');
  expect(await warn('a, b, c, d, e, f, g, h, i, j, k')).to.include('`j` and 1 more');
});

it('explain says that the search for playbooks has stopped at its limit', async () => {
  const system = memorySystem(
    { '/p/inventory.yaml': 'hosts: [{name: h, vars: {x: 1}}]', '/p/data': { folder: true } },
    { cwd: '/p' },
  );
  const names = Array.from({ length: 100_001 }, (_, index) => `${index}.png`);
  const { stdout } = await runCommandLine(
    {
      ...system,
      listFolder: (path) => (path === '/p/data' ? names : system.listFolder(path)),
      kindOf: (path) => (path.endsWith('.png') ? 'file' : system.kindOf(path)),
      realPath: (path) => path,
    },
    ['explain', 'h', 'x', '-v'],
  );
  expect(stdout).to.include('stopped after 100000 entries');
});
