/** The definitions and uses of a variable in a whole project. */
import { expect } from 'chai';
import { findDefinitions } from '../../../src/analysis/search/definitions.js';
import { findUses, isUsed } from '../../../src/analysis/search/uses.js';
import { lineOf } from '../../../src/analysis/playbooks/model.js';
import { open, play, task, template, vault } from '../../support/analysis/name-projects.js';
import type { Files } from '../../support/repository.js';

type Row = readonly [title: string, files: Files, expected: readonly string[]];

const uses: readonly Row[] = [
  ['a template', template('{{ app_port }} app_port'), ['name']],
  ['a condition', task('{ping: {}, when: app_port > 1}'), ['name']],
  ['a variable', { 'group_vars/all': 'url: "x:{{ app_port }}"\n' }, ['name']],
  ['an INI inventory', { hosts: 'a url="x:{{ app_port }}"\n' }, ['name']],
  ['`vars`', template("{{ vars.app_port }}{{ vars.get('app_port') }}"), ['name', 'name']],
  ['the lookup', template("{{ lookup('vars', 'app_port') }}"), ['name']],
  ['`hostvars`', template('{{ hostvars[a].app_port }}'), ['hostvars']],
  ['`extract`', template("{{ a | map('extract', hostvars, 'app_port') }}"), ['hostvars']],
  ['a computed name', template("{{ vars[kind ~ '_port'] }}"), ['computed']],
  ['a key', template('{{ item.app_port }}'), ['word']],
  ['a plugin', { 'action_plugins/a.py': 'task_vars["app_port"]\n' }, ['word']],
  ['`compose`', { 'c.yml': 'plugin: constructed\ncompose: {a: app_port}\n' }, ['name']],
  ['a task file named like documentation', { 'license.yml': '- when: app_port\n' }, ['name']],
  [
    'a template named like documentation',
    { 'roles/a/templates/README.md': '{{ app_port }}' },
    ['name'],
  ],
  [
    'a file whose name only starts like it',
    { 'README.j2': '{{ app_port }}', 'a.md.j2': '{{ app_port }}' },
    ['name', 'name'],
  ],
  ['a condition in a .yaml file', { 'tasks/a.yaml': '- when: app_port\n' }, ['name']],
  [
    'a comment in a template of YAML',
    { 'roles/a/templates/a.yml': '# {{ app_port }}\n' },
    ['name'],
  ],
  ['a broken file', task('when: ["{{ app_port }}"'), ['name']],
  [
    'a typed inventory',
    { 'inventory.yaml': 'hosts: [{name: a}]\nansible: {compose: {b: app_port}}\n' },
    ['name'],
  ],
  ['no definition', { 'group_vars/all.yml': 'app_port: 1 # {{ app_port }}\n' }, []],
  ['no longer name', template('{{ app_ports }} {{ my_app_port }}'), []],
  ['no documentation', { 'README.md': '{{ app_port }}\n' }, []],
];

const definitions: readonly Row[] = [
  ['a default', { 'roles/app/defaults/main.yml': 'app_port: 1\n' }, ['role_defaults app']],
  ['the vars of a role', { 'roles/a/vars/Debian.yml': 'app_port: 1\n' }, ['role_vars a']],
  ['group_vars', { 'staging/group_vars/web/a.yml': 'app_port: 1\n' }, ['group_vars web']],
  ['host_vars', { 'host_vars/a.example.org': '{"app_port": 1}\n' }, ['host_vars a.example.org']],
  [
    'an INI inventory',
    { hosts: 'a app_port=1\n[all:vars]\napp_port=2\n' },
    ['inventory', 'inventory'],
  ],
  ['a YAML inventory', { 'a.yml': 'all:\n  hosts:\n    a: {app_port: 1}\n' }, ['inventory']],
  ['a play', play('vars: {app_port: 1}'), ['play_vars']],
  ['a prompt', play('vars_prompt: [{name: app_port}]'), ['vars_prompt']],
  ['a parameter', play('roles: [{role: a, app_port: 1}]'), ['role_params a']],
  [
    'a dependency',
    { 'roles/b/meta/main.yml': 'dependencies: [{role: a, app_port: 1}]\n' },
    ['role_params a'],
  ],
  ['an import', { 'a.yml': '- {import_playbook: b.yml, vars: {app_port: 1}}\n' }, ['import_vars']],
  [
    'a hidden file of vars_files',
    { ...play('vars_files: [.a.yml]'), '.a.yml': 'app_port: 1\n' },
    ['vars_files'],
  ],
  [
    'include_vars',
    { ...play('tasks: [{include_vars: a.yml}]'), 'a.yml': 'app_port: 1\n' },
    ['include_vars'],
  ],
  ['a file for -e', { 'etc/globals.yml': 'app_port: 1\n' }, ['file']],
  ['set_fact', task('set_fact: app_port=1'), ['set_fact']],
  ['a computed set_fact', task('set_fact: {"{{ a }}_port": 1}'), ['set_fact']],
  ['a computed set_fact without quotes', task('set_fact:\n        app_{{ a }}: 1'), ['set_fact']],
  ['a computed set_fact in one line', task('set_fact: app_{{ a }}=1'), ['set_fact']],
  ['register', task('{ping: {}, register: app_port}'), ['register']],
  ['a loop', task('{ping: {}, loop_control: {loop_var: app_port}}'), ['loop_var']],
  ['a block, once', task('{block: [ping: {}, ping: {}], vars: {app_port: 1}}'), ['task vars']],
  ['include_role', task('{include_role: {name: a}, vars: {app_port: 1}}'), ['role_entry_vars a']],
  [
    'a name without an extension',
    { 'roles/a/defaults/main': 'app_port: 1\n', 'group_vars/b/c': 'app_port: 1\n' },
    ['role_defaults a', 'group_vars b'],
  ],
  ['JSON in a role', { 'roles/a/vars/a.json': '{"app_port": 1}' }, ['role_vars a']],
  [
    'a name with an extension inside',
    { 'host_vars/a.yml.org.yaml': 'app_port: 1\n' },
    ['host_vars a.yml.org'],
  ],
  [
    'a handler',
    { 'roles/a/handlers/main.yml': '- {ping: {}, register: app_port}\n' },
    ['register'],
  ],
  [
    'a role outside `roles`',
    {
      'lib/a/defaults/main.yml': 'app_port: 1\n',
      'lib/b/tasks/main': '[]',
      'lib/b/vars/a.yml': 'app_port: 1\n',
    },
    ['role_defaults a', 'role_vars b'],
  ],
  [
    'the `vars` beside a playbook',
    {
      'ops/site.yml': '- hosts: all\n',
      'ops/tasks/main.yml': '[]',
      'ops/vars/a.yml': 'app_port: 1\n',
    },
    ['file'],
  ],
  [
    'a `vars` folder of no role',
    {
      'lib/tasks/main.yml.bak': '',
      'lib/tasks/domain.yml': '',
      'lib/vars/a.yaml': 'app_port: 1\n',
    },
    ['file'],
  ],
  [
    'a loaded file among the files of a role',
    { ...play('vars_files: [roles/a/files/a.yml]'), 'roles/a/files/a.yml': 'app_port: 1\n' },
    ['vars_files'],
  ],
  [
    'a loaded file with any extension',
    { ...play('vars_files: [a.vars]'), 'a.vars': 'app_port: 1\n' },
    ['vars_files'],
  ],
  [
    'the files that a template may name',
    {
      ...play('vars_files: ["os/{{ a }}"]'),
      'os/a.json': '{"app_port": 1}',
      'os/b.yml.bak': 'app_port: 1\n',
    },
    ['vars_files'],
  ],
  ['a sample', { 'a.yml.sample': 'app_port: 1\n' }, ['file']],
  [
    'a typed inventory',
    { 'inventory.yaml': 'hosts: [{name: a, vars: {app_port: 1}}]\n' },
    ['inventory'],
  ],
  [
    'a map that looks like an inventory',
    { 'a.yml': 'db: {hosts: {a: }}\napp_port: 1\n' },
    ['file'],
  ],
  [
    'a linked file, once',
    {
      'a.yml': { linkTo: 'group_vars/b.yml' },
      'group_vars/b.yml': 'app_port: 1\n',
      'z.yml': { linkTo: 'group_vars/b.yml' },
    },
    ['group_vars b'],
  ],
  [
    'a role that a play names by its path',
    { ...play('roles: [lib/a]'), 'lib/a/vars/main.yml': 'app_port: 1\n' },
    ['role_vars lib/a'],
  ],
  [
    'a role beside a playbook',
    { ...play('vars: {}'), 'lib/a/defaults/main.yml': 'app_port: 1\n' },
    ['role_defaults a'],
  ],
  [
    'a .yml file that a template may name',
    { ...play('vars_files: ["os/{{ a }}"]'), 'os/a.yml': 'app_port: 1\n' },
    ['vars_files'],
  ],
  [
    'a file with any extension that include_vars names',
    { ...play('tasks: [include_vars: a.vars]'), 'a.vars': 'app_port: 1\n' },
    ['include_vars'],
  ],
  [
    'variables of a group that look like the settings of a plugin',
    { 'group_vars/a.yml': 'plugin: constructed\napp_port: 1\n' },
    ['group_vars a'],
  ],
  [
    'folders whose names only resemble those of a role',
    { 'roles/a/old_vars/a.yml': 'app_port: 1\n', 'roles/a/vars_old/a.yml': 'app_port: 1\n' },
    ['file', 'file'],
  ],
  ['no option of a plugin', { 'c.yml': 'plugin: constructed\napp_port: 1\n' }, []],
  [
    'no backup',
    {
      'group_vars/a~': 'app_port: 1\n',
      'group_vars/b/a.yml.bak': 'app_port: 1\n',
      'roles/a/vars/a.yml.bak': 'app_port: 1\n',
      'roles/a/tasks/a.bak': '- register: app_port\n',
    },
    [],
  ],
  ['no template', { 'templates/a.yml': 'app_port: 1\n', 'a.j2': '[all:vars]\napp_port=1\n' }, []],
  ['no key of a value', { 'group_vars/all.yml': 'a: {app_port: 1}\n' }, []],
  ['no argument of a module', task('uri: {app_port: 1}'), []],
  ['no file that a role copies', { 'roles/a/files/a.yml': 'app_port: 1\n' }, []],
];

/** The gaps of the uses, and then those of the definitions. */
const gaps: readonly (readonly [string, Files, readonly string[], readonly string[]])[] = [
  ['a missing role', play('roles: [mail]'), ['missing-role'], ['missing-role']],
  ['an encrypted file', { 'group_vars/all.yml': vault }, ['encrypted'], ['encrypted']],
  ['an encrypted key', { 'roles/a/files/a.key': vault }, [], []],
  ['a missing file of variables', play('vars_files: [a.yml]'), [], ['missing-file']],
  [
    'a missing playbook',
    { 'a.yml': '- import_playbook: b.yml\n' },
    ['missing-playbook'],
    ['missing-playbook'],
  ],
  [
    'a missing file of tasks',
    play('tasks: [import_tasks: a.yml]'),
    ['missing-file'],
    ['missing-file'],
  ],
  [
    'a linked file outside the project',
    { ...play('vars_files: [a.yml]'), 'a.yml': { linkTo: import.meta.filename } },
    ['outside'],
    ['outside'],
  ],
  [
    'alternatives of which none exists',
    play('vars_files: [[a.yml, b.yml]]'),
    [],
    ['missing-file', 'missing-file'],
  ],
  [
    'too many imports',
    Object.fromEntries(
      Array.from({ length: 66 }, (_, at) => [
        `${at}.yml`,
        at === 65 ? '- hosts: all\n' : `- import_playbook: ${at + 1}.yml\n`,
      ]),
    ),
    ['limit'],
    ['limit'],
  ],
  ['a templated file of tasks', play('tasks: [include_tasks: "{{ a }}"]'), [], []],
  ['a role of this program', play('roles: [inventory_script.core.services]'), [], []],
  ['a templated file of variables', play('vars_files: ["os/{{ a }}.yml"]'), [], ['templated']],
  [
    'alternatives of which one exists',
    { ...play('vars_files: [[a.yml, b.yml]]'), 'b.yml': '{}' },
    [],
    [],
  ],
  [
    'an encrypted file without an extension',
    { 'host_vars/a': vault },
    ['encrypted'],
    ['encrypted'],
  ],
  ['an encrypted template', { 'roles/a/templates/a.j2': vault }, ['encrypted'], []],
  [
    'an encrypted file of a role',
    { 'roles/app/vars/main.yaml': vault },
    ['encrypted'],
    ['encrypted'],
  ],
  [
    'encrypted files that are only copied',
    { 'roles/app/files/a.yml': vault, 'a.j2.key': vault, 'a.yml.key': vault },
    [],
    [],
  ],
  ['a broken file with the name', task('when: [app_port'), ['invalid'], ['invalid']],
  ['a broken file without it', task('when: [other'), [], []],
];

describe('the uses of a variable', () => {
  for (const [title, files, expected] of uses)
    it(`include ${title}`, () => {
      const project = open(files);
      expect(findUses(project, 'app_port').uses.map(({ how }) => how)).to.deep.equal(expected);
      expect(isUsed(project, 'app_port')).to.equal(expected.length > 0);
    });

  it('are the same once the project has been indexed', () => {
    const project = open({ ...template('\n{{ app_port }}'), ...task('when: app_port') });
    for (let round = 0; round < 50; round++)
      expect(findUses(project, 'app_port').uses.map(({ span }) => lineOf(span))).to.deep.equal([
        'roles/app/tasks/main.yml:1',
        'roles/app/templates/a.j2:2',
      ]);
  });
});

describe('the definitions of a variable', () => {
  for (const [title, files, expected] of definitions)
    it(`include ${title}`, () => {
      const kinds = findDefinitions(open(files), 'app_port').definitions.map(({ kind, owner }) =>
        `${kind} ${owner ?? ''}`.trim(),
      );
      expect(kinds).to.deep.equal(expected);
    });
});

describe('the gaps of a question about a variable', () => {
  for (const [title, files, ...expected] of gaps)
    it(`are right for ${title}`, () => {
      const answers = [findUses, findDefinitions].map((find) => find(open(files), 'app_port'));
      expect(answers.map((answer) => answer.gaps.map(({ kind }) => kind))).to.deep.equal(expected);
    });
});
