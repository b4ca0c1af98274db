/** The less common ways in which a file reads or defines a variable. */
import { expect } from 'chai';
import { findDefinitions } from '../../../src/ansible/analysis/definitions.js';
import { findUses } from '../../../src/ansible/analysis/uses.js';
import { openFiles } from '../../../src/ansible/files/files.js';
import type { Project } from '../../../src/ansible/playbooks/model.js';
import { openProject } from '../../../src/ansible/playbooks/project.js';
import { memorySystem } from '../../support/memory-system.js';
import { play, task, template, type Texts } from '../../support/name-projects.js';

type Row = readonly [title: string, files: Texts, expected: readonly string[]];

function open(files: Texts): Project {
  const texts = Object.entries(files).map(([path, text]) => [`/p/${path}`, text] as const);
  const all = openFiles(memorySystem(Object.fromEntries(texts), { cwd: '/p' }));
  return openProject(all, { inventories: ['/p/hosts'], root: '/p' });
}

const reads: readonly Row[] = [
  ['`debug` as key=value', task('debug: var=app_port'), ['name']],
  ['a template in a key', task('set_fact: {"a_{{ app_port }}": 1}'), ['name']],
  ['a template that starts with it', { 'roles/app/templates/a': '{{app_port}}' }, ['name']],
  ['`vars.get`', template("{{ vars.get('app_port') }}{{ a.get('app_port') }}"), ['name', 'word']],
  [
    'a formatted name',
    template("{{ vars['%s_port' % a] }}{{ vars['{}_port'.format(a)] }}"),
    ['computed', 'computed'],
  ],
  ['a name with a call', template("{{ vars[f(a[0]) ~ '_port'] }}"), ['computed']],
  ['a computed name in `get`', template("{{ vars.get(kind ~ '_port') }}"), ['computed']],
  [
    'a computed name in `extract`',
    template("{{ a | map('extract', hostvars, b ~ '_port') }}"),
    ['computed'],
  ],
  ['a computed key', template("{{ hostvars }}{{ a[kind ~ '_port'] }}"), ['word']],
  ['`varnames`', template("{{ query('varnames', '^app_') }}"), ['computed']],
  ['`groups` of a plugin', { 'c.yml': 'plugin: constructed\ngroups: {a: app_port}\n' }, ['name']],
  [
    '`keyed_groups`',
    { 'c.yml': 'plugin: constructed\nkeyed_groups: [{key: app_port}]\n' },
    ['name'],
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
  ['no argument of another module', task('user: {name: app_port, app_port: 1}'), []],
];

describe('a file reads a variable through', () => {
  for (const [title, files, expected] of reads)
    it(title, () => {
      expect(findUses(open(files), 'app_port').uses.map(({ how }) => how)).to.deep.equal(expected);
    });
});

describe('a file defines a variable through', () => {
  for (const [title, files, expected] of definitions)
    it(title, () => {
      const { definitions: places } = findDefinitions(open(files), 'app_port');
      expect(places.map(({ kind, owner }) => [kind, owner].join(' ').trim())).to.deep.equal(
        expected,
      );
    });
});
