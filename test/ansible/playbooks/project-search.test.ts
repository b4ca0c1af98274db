/** Where playbooks, roles and collections are looked for, and what is said of those that cannot be read. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem, type MemoryEntry, type MemoryOptions } from '../../support/memory-system.js';
import { vaultText } from '../../support/vault.js';

type Entries = Readonly<Record<string, MemoryEntry>>;

interface Explained {
  readonly plays?: readonly Record<'leaves' | 'possible_values', readonly { value: unknown }[]>[];
  readonly unread?: readonly { readonly kind: string; readonly message: string }[];
}

interface Options extends MemoryOptions {
  readonly flags?: string;
}

function run(entries: Entries, line: string, options: Options = {}) {
  const all = Object.entries({
    'inventory.yaml': 'hosts: [{name: h, vars: {x: host}}]',
    ...entries,
  });
  const paths = all.map(
    ([path, entry]) => [path.startsWith('/') ? path : `/p/${path}`, entry] as const,
  );
  const system = memorySystem(Object.fromEntries(paths), { cwd: '/p', ...options });
  return runCommandLine(system, `${line} ${options.flags ?? ''}`.trim().split(' '));
}

/** The values of `x` in the plays, and then what could not be read. */
async function explain(entries: Entries, options?: Options): Promise<readonly unknown[]> {
  const { stdout, stderr } = await run(entries, 'explain h x --json', options);
  expect(stdout, stderr).to.not.equal('');
  const { plays = [], unread = [] } = JSON.parse(stdout) as Explained;
  return [
    ...new Set(plays.flatMap(({ leaves }) => leaves.map(({ value }) => value))),
    ...unread.map(({ kind, message }) => `${kind}: ${message}`),
  ];
}

const play = (keys: string): string => `- {hosts: all, post_tasks: [debug: {var: x}], ${keys}}\n`;
const sets = (value: string): string => play(`vars: {x: ${value}}`);
const site = (keys: string): Entries => ({ 'site.yml': play(keys) });
const role = (path: string): Entries => ({ [`${path}/vars/main.yml`]: `x: ${path}` });
const git = (folder: string): Entries => ({ [`${folder}/.git`]: { folder: true } });
const rolesPath = (path: string): string => `[defaults]\nroles_path = ${path}\n`;
const web = 'collections/ansible_collections/acme/web';
const named = { flags: '--playbook site.yml' };
const encrypted = vaultText('y: a\n', 'pw');

function check(
  cases: Readonly<Record<string, readonly [readonly string[], Entries, Options?]>>,
): void {
  for (const [title, [expected, entries, options]] of Object.entries(cases))
    it(title, async () => {
      expect(await explain(entries, options)).to.deep.equal(expected);
    });
}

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
      ['own', 'inner', 'web', 'invalid: `map.yml` is not a list of plays'],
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
    (await run(site(`roles: [${names}]`), 'get h x', named)).stderr;
  expect(await warn('a, b, c, d, e, f, g, h, i, j'))
    .to.include('`j`')
    .and.not.include('more');
  expect(await warn('a, b, c, d, e, f, g, h, i, j, k')).to.include('`j` and 1 more');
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
    ['explain', 'h', 'x'],
  );
  expect(stdout).to.include('stopped after 100000 entries');
});
