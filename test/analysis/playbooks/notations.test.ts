/** The less common ways in which a file reads or defines a variable. */
import { expect } from 'chai';
import { findDefinitions } from '../../../src/analysis/search/definitions.js';
import { findUses, isUsed } from '../../../src/analysis/search/uses.js';
import { openInMemory } from '../../support/analysis/memory-project.js';
import { play, task, template, type Texts } from '../../support/analysis/name-projects.js';

type Row = readonly [title: string, files: Texts, expected: readonly string[]];

const reads: readonly Row[] = [
  ['`debug` as key=value', task('debug: var=app_port'), ['name']],
  ['a template in a key', task('set_fact: {"a_{{ app_port }}": 1}'), ['name']],
  ['a template that starts with it', { 'roles/app/templates/a': '{{app_port}}' }, ['name']],
  ['`vars.get`', template("{{ vars.get('app_port') }}{{ a.get('app_port') }}"), ['name', 'word']],
  [
    'a formatted name',
    template("{{ vars['%s_port' % a] }}\n{{ vars['{}_port'.format(a)] }}"),
    ['computed', 'computed'],
  ],
  ['a name with a call', template("{{ vars[f(a[0]) ~ '_port'] }}"), ['computed']],
  ['a computed name in `get`', template("{{ vars.get(kind ~ '_port') }}"), ['computed']],
  [
    'a computed name in `extract`',
    template("{{ a | map('extract', hostvars, b ~ '_port') }}"),
    ['computed'],
  ],
  ['a computed key', template("{% set a = hostvars[b] %}{{ a[kind ~ '_port'] }}"), ['computed']],
  [
    'a name that is put together first',
    template("{% set n = kind ~ '_port' %}{{ vars[n] }}"),
    ['computed'],
  ],
  [
    '`merge_variables`',
    template("{{ lookup('community.general.merge_variables', '_port') }}"),
    ['computed'],
  ],
  ['`varnames`', template("{{ query('varnames', '^app_') }}"), ['computed']],
  ['`groups` of a plugin', { 'c.yml': 'plugin: constructed\ngroups: {a: app_port}\n' }, ['name']],
  [
    '`keyed_groups`',
    { 'c.yml': 'plugin: constructed\nkeyed_groups: [{key: app_port}]\n' },
    ['name'],
  ],
  ['`debug` with a verbosity', task('debug: verbosity=1 var=app_port'), ['name']],
  ['`debug` as an action', task('action: debug var=app_port'), ['name']],
  ['no `var=` of another module', task('command: var=app_port'), []],
  ['no `var=` in a message', task('debug: msg=a,var=app_port'), []],
  ['a template after `var=`', task('debug: var={{ a }}.app_port'), []],
  ['a condition around a template', task('{ping: {}, when: "app_port == {{ a }}"}'), ['name']],
  ['a template in a condition', task('{ping: {}, when: "a == {{ app_port }}"}'), ['name']],
  ['no start of a name in a condition', task('{ping: {}, when: "a or app_port{{ a }}"}'), []],
  ['no part of a name in a condition', task('{ping: {}, when: "{{ a }}app_port"}'), []],
  ['no filter', template('{{ a | app_port }}'), []],
  ['a local name', template('{% set app_port = a %}{{ app_port }}'), ['word', 'word']],
  [
    'a part of a string',
    template("{{ vars['app_port b'] }}{{ vars.a('app_port') }}"),
    ['word', 'word'],
  ],
  ['a name after a call', template("{{ hostvars }}{{ extract(a) ~ '_port' }}"), []],
  ['a lookup of several names', template("{{ q('vars', 'a', 'app_port') }}"), ['name']],
  ['a lookup of joined texts', template("{{ q('vars', 'app_' ~ 'port') }}"), ['computed']],
  [
    'a computed name in `hostvars`',
    template("{{ hostvars[a]['{0}_port'.format(b[0])] }}"),
    ['computed'],
  ],
  ['a call in `hostvars`', template("{{ hostvars[a][f(b[0]) ~ '_port'] }}"), ['computed']],
  ['no name after `hostvars`', template("{{ hostvars[a][b] ~ '_port' }}"), []],
  ['`extract` as a filter', template("{{ a | extract(hostvars, b ~ '_port') }}"), ['computed']],
  ['no joined text without a lookup', template("{{ app_port }}{{ a ~ '_port' }}"), ['name']],
  [
    'any word of a plugin',
    { 'c.yml': 'plugin: a\nb: app_port == 1\nc: a#app_port\n' },
    ['word', 'word'],
  ],
  [
    'no key of a plugin',
    { 'c.yml': 'plugin: a\napp_port: app_port=1 app_port  = 2\nkeyed_groups: [{}]\n' },
    [],
  ],
  ['no comment of a plugin', { 'c.yml': '# app_port\nplugin: constructed # see app_port\n' }, []],
];

const definitions: readonly Row[] = [
  [
    'the vars of a YAML inventory',
    { 'a.yml': 'all:\n  hosts: {a: {}}\n  vars: {app_port: 1}\n' },
    ['inventory'],
  ],
  ...['pre_tasks', 'post_tasks', 'handlers'].map((key): Row => [
    `\`${key}\``,
    play(`${key}: [{set_fact: {app_port: 1}}]`),
    ['set_fact'],
  ]),
  ['the vars of an entry', play('roles: [{role: a, vars: {app_port: 1}}]'), ['role_entry_vars a']],
  ['`apply`', task('include_role: {name: a, apply: {vars: {app_port: 1}}}'), ['task vars']],
  ['`index_var`', task('{ping: {}, loop: [], loop_control: {index_var: app_port}}'), ['loop_var']],
  [
    'the `name` of `include_vars`',
    task('include_vars: {file: a.yml, name: app_port}'),
    ['include_vars'],
  ],
  ['`add_host`', task('add_host: {name: a, app_port: 1}'), ['add_host']],
  [
    'a name with a dash, and `compose`',
    { 'a.yml': 'all:\n  hosts: {a: {}}\n  vars: {app-port: 1}\ncompose: {app_port: a}\n' },
    ['inventory', 'inventory'],
  ],
  ['no argument of a template', task('template: {name: app_port, app_port: 1}'), []],
  [
    'the vars of an import',
    { 'site.yml': '- {ansible.builtin.import_playbook: a.yml, vars: {app_port: 1}}\n' },
    ['import_vars'],
  ],
  [
    'the vars of a task with a name',
    task('{include_vars: {file: a.yml, name: a}, vars: {app_port: 1}}'),
    ['task vars'],
  ],
  ['a computed name as key=value', task('set_fact: app_{{ a }}=1'), ['set_fact']],
  ['no computed name in `vars`', task('{set_fact: {"{{ a }}": 1}, vars: {"app_{{ a }}": 1}}'), []],
  [
    'several ways, in the order of the text',
    play('tasks: [{register: app_port, set_fact: {"app_{{ a }}": 1}}], vars: {app_port: 1}'),
    ['register', 'set_fact', 'play_vars'],
  ],
  ['no argument of another module', task('user: {name: app_port, app_port: 1}'), []],
];

describe('a file reads a variable through', () => {
  for (const [title, files, expected] of reads)
    it(title, () => {
      expect(findUses(openInMemory(files), 'app_port').uses.map(({ how }) => how)).to.deep.equal(
        expected,
      );
    });
});

describe('a variable counts as used', () => {
  it('if it fits the expression of `varnames`', () => {
    const project = openInMemory(template("{{ query('varnames', '^app_.+') }}"));
    expect(['app_port', 'db_port'].map((name) => isUsed(project, name))).to.deep.equal([
      true,
      false,
    ]);
  });
});

describe('a file defines a variable through', () => {
  for (const [title, files, expected] of definitions)
    it(title, () => {
      const { definitions: places } = findDefinitions(openInMemory(files), 'app_port');
      expect(places.map(({ kind, owner }) => [kind, owner].join(' ').trim())).to.deep.equal(
        expected,
      );
    });
});
