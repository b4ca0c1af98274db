/** Small projects for the rule of `lint` on groups that do not exist, each with its look-alikes. */
import type { LintRow } from '../support/lint-findings.js';
import type { Files } from '../support/repository.js';
import { asService, lines, main, play, site, tasks } from './task-rows.js';

const read = "groups['cache']";
const show = (code = read, more = ''): string => `{debug: {msg: "{{ ${code} }}"}${more}}`;
const when = (condition: string): string => `, when: "${condition}"`;
const reported = (
  file = main,
  line = 1,
  text = 'there is no group `cache`, so this read fails',
): string[] => [`${file}:${line} warning lint/missing-group: ${text}`];
const shared = 'group_vars/all.yml';
const peers = { [shared]: `peers: "{{ ${read} }}"\n` };
const template = 'roles/app/templates/a.j2';
const render = (text: string, more = ''): Files => ({
  ...tasks(`{template: {src: a.j2, dest: /a}${more}}`),
  [template]: text,
});
const after = (task: string): Files => ({
  ...tasks(show()),
  ...site(play(`tasks: [{${task}}]`), play('roles: [app]')),
});

export const missingGroups: readonly LintRow[] = [
  ['an argument', tasks(show()), reported()],
  ['a read with a dot', tasks(show('groups.cache | first')), reported()],
  ['a name with a hyphen', tasks(show("groups['old-cache']")), reported(main, 1, '`old-cache`')],
  ['a loop', tasks(`{ping: {}, loop: "{{ ${read} }}"}`), reported()],
  ['a condition', tasks(`{ping: {}${when(`inventory_hostname in ${read}`)}}`), reported()],
  ['`delegate_to`', tasks(`{ping: {}, delegate_to: "{{ ${read}[0] }}"}`), reported()],
  ['`set_fact`', tasks(`set_fact: {peers: "{{ ${read} }}"}`), reported()],
  [
    'a task that depends on a fact',
    tasks(show(read, when("ansible_os_family == 'Debian'"))),
    reported(),
  ],
  [
    'the condition of a role',
    site(play(`roles: [{role: app${when(`${read} | length > 0`)}}]`)),
    reported('site.yml'),
  ],
  ['the `hosts` of a play', site(play('roles: [app]', `{{ ${read}[0] }}`)), reported('site.yml')],
  [
    'a play on localhost',
    { ...tasks(show()), ...site(play('roles: [app]', 'localhost')) },
    reported(),
  ],
  ['the role of a service', { ...tasks(show()), ...asService }, reported()],
  [
    'a template',
    render(`{{ port }}\n{% for host in ${read} %}{% endfor %}`),
    reported(template, 2),
  ],
  ['a variable that a task reads', { ...peers, ...tasks(show('peers')) }, reported(shared)],
  [
    'a chain of variables',
    {
      ...peers,
      'roles/app/defaults/main.yml': 'app: {peers: ["{{ peers }}"]}',
      ...render('{{ app }}'),
    },
    reported(shared),
  ],
  [
    'a group that only has a variables file',
    { ...tasks(show()), 'group_vars/cache.yml': 'a: 1' },
    reported(),
  ],
  ['several reads', tasks(show(), show()), reported(main, 1, 'so 2 reads of it fail')],
  ['the test of another group', tasks(show(read, when("'all' in groups"))), reported()],
  [
    'a default that comes too late',
    tasks(show(`hostvars[${read}[0]].port | default(1)`)),
    reported(),
  ],
  ['a default', tasks(show(`${read} | default([])`)), []],
  ['a later default', tasks(show(`${read} | first | default('')`)), []],
  ['`get`', tasks(show("groups.get('cache', [])")), []],
  ['`in groups`', tasks(show(`${read} if 'cache' in groups else []`)), []],
  ['`in group_names`', render(`{{ ${read} }}`, when("'cache' in group_names")), []],
  [
    'a guard of the role',
    { ...tasks(show()), ...site(play(`roles: [{role: app${when("'cache' in groups")}}]`)) },
    [],
  ],
  ['a guard of the reader', { ...peers, ...tasks(show('peers | default([])')) }, []],
  ['a task that is off', { [shared]: 'is_on: false', ...tasks(show(read, when('is_on'))) }, []],
  [
    'a branch that is off',
    { [shared]: 'is_on: false', ...render(`{% if is_on %}{{ ${read} }}{% endif %}`) },
    [],
  ],
  ['a variable that nothing reads', peers, []],
  [
    'a default that loses',
    {
      'roles/app/defaults/main.yml': peers[shared],
      [shared]: 'peers: []',
      ...tasks(show('peers')),
    },
    [],
  ],
  ['a play without hosts', { ...tasks(show()), ...site(play('roles: [app]', 'cache')) }, []],
  ['a role that no play uses', { 'roles/old/tasks/main.yml': lines(show()) }, []],
  [
    'an empty group',
    { ...tasks(show()), 'inventory.yaml': 'tags: {cache: {}}\nhosts: [{name: web1}]' },
    [],
  ],
  ['`group_by`', after('group_by: {key: cache}'), []],
  ['`add_host` with a computed group', after('add_host: {name: a, groups: "{{ kind }}"}'), []],
  [
    'a group of another inventory',
    { ...tasks(show()), 'staging.ini': '[cache]\ncache1\n' },
    [],
    'inventory.yaml',
  ],
  [
    'a slip, which another rule reports',
    {
      ...tasks(show()),
      'inventory.yaml': 'tags: {cahce: {}}\nhosts: [{name: web1, tags: [cahce]}]',
    },
    [],
  ],
];
