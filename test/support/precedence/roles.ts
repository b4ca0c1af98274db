/** What roles expose to their play, to each other, and to the roles that they use. */
import {
  after,
  defaults,
  file,
  forBoth,
  needs,
  play,
  row,
  setFact,
  tasks,
  vars,
  type PrecedenceRow,
} from './row.js';

const withPrivateRoles = (own: PrecedenceRow): PrecedenceRow => ({
  ...own,
  env: { ANSIBLE_PRIVATE_ROLE_VARS: 'true' },
});

const exposure = [
  ...forBoth(
    'roles are exposed even to pre_tasks',
    'a/PART',
    'a',
    play('pre_tasks: [SHOW], roles: [a]'),
  ),
  ...forBoth(
    'dependencies are exposed even to pre_tasks',
    'b/PART',
    'b',
    needs('a', 'b'),
    play('pre_tasks: [SHOW], roles: [a]'),
  ),
  ...forBoth(
    'import_role is exposed even to pre_tasks',
    'a/PART',
    'a',
    play('pre_tasks: [SHOW], tasks: [{import_role: {name: a}}]'),
  ),
  ...forBoth(
    'a role is exposed despite `when: false`',
    'a/PART',
    'a',
    play('roles: [{role: a, when: false}], tasks: [SHOW]'),
  ),
  ...forBoth(
    'a dependency is exposed despite `when: false`',
    'b/PART',
    'b',
    needs('a', '{role: b, when: false}'),
    play('roles: [a], tasks: [SHOW]'),
  ),
  ...forBoth(
    'import_role is exposed despite `when: false`',
    'a/PART',
    'a',
    play('tasks: [{import_role: {name: a}, when: false}, SHOW]'),
  ),
  ...forBoth(
    'no role reaches the next play',
    'UNSET',
    'a b c',
    needs('a', 'b'),
    play('roles: [a], tasks: [{import_role: {name: c}}]', 'tasks: [SHOW]'),
  ),
  ...forBoth(
    'include_role is private',
    'UNSET',
    'a',
    play('tasks: [{include_role: {name: a}}, SHOW]'),
  ),
  ...forBoth(
    'an included role sees its own values',
    'a/PART',
    'a',
    tasks('a'),
    play('tasks: [{include_role: {name: a}}]'),
  ),
  ...forBoth(
    '`public: true` exposes an included role',
    'a/PART',
    'a',
    play('tasks: [{include_role: {name: a, public: true}}, SHOW]'),
  ),
  ...[
    row('private_role_vars hides vars', 'UNSET', vars('a'), play('roles: [a], tasks: [SHOW]')),
    row(
      'private_role_vars hides defaults on newer cores',
      'UNSET or a/defaults: a/defaults, UNSET',
      defaults('a'),
      play('roles: [a], tasks: [SHOW]'),
    ),
    row(
      '`public: true` overrides private_role_vars on newer cores',
      'UNSET or a/vars: UNSET, a/vars',
      vars('a'),
      play('tasks: [{include_role: {name: a, public: true}}, SHOW]'),
    ),
    row(
      '`public: true` exposes defaults despite private_role_vars',
      'UNSET or a/defaults: a/defaults',
      defaults('a'),
      play('tasks: [{include_role: {name: a, public: true}}, SHOW]'),
    ),
  ].map(withPrivateRoles),
  ...['defaults', 'vars'].map((part) =>
    row(
      `a folder ${part}/main is loaded in the order of its names, without backups and other files`,
      `roles/a/${part}/main/b-a`,
      ...['a', 'b-a', 'b/c', 'z.d/a'].map((name) => file(`roles/a/${part}/main/${name}`)),
      { [`roles/a/${part}/main/z~`]: 'x: backup', [`roles/a/${part}/main/z.txt`]: 'x: text' },
      play('roles: [a], tasks: [SHOW]'),
    ),
  ),
  row(
    'a file in a folder vars/main needs no extension',
    'plain',
    file('roles/a/vars/main/a'),
    { 'roles/a/vars/main/b/c': 'x: plain' },
    play('roles: [{name: a}], tasks: [SHOW]'),
  ),
  row(
    'main.yml is tried before main',
    'a/vars',
    vars('a'),
    { 'roles/a/vars/main': 'x: plain' },
    play('roles: [a], tasks: [SHOW]'),
  ),
  row(
    'vars_from tries the name without an extension first',
    'plain',
    file('roles/a/vars/other'),
    { 'roles/a/vars/other': 'x: plain' },
    after('{import_role: {name: a, vars_from: other}}'),
  ),
  row(
    'a dependency is also looked up beside its role',
    'other/b/vars/main',
    file('other/b/vars/main'),
    { 'other/a/meta/main.yml': 'dependencies: [b]' },
    play('roles: [other/a], tasks: [SHOW]'),
  ),
  row(
    'a dependency with playbook_dir in its name',
    'b/vars',
    vars('b'),
    needs('a', '"{{ playbook_dir }}/roles/b"'),
    play('roles: [a], tasks: [SHOW]'),
  ),
  row(
    'the file of tasks_from exposes the roles that it imports',
    'b/vars',
    vars('b'),
    tasks('a', '{debug: {}}'),
    { 'roles/a/tasks/other.yml': '[{import_role: {name: b}}]' },
    after('{import_role: {name: a, tasks_from: other}}', 'roles: [a]'),
  ),
  row(
    'a file outside a role exposes the roles that it imports',
    'b/vars',
    vars('b'),
    tasks('a', '{import_tasks: ../../../t.yml}'),
    { 't.yml': '[{import_role: {name: b}}]' },
    play('roles: [a], tasks: [SHOW]'),
  ),
  row(
    'import_role in an included file is not exposed to earlier tasks',
    'UNSET or a/vars: UNSET',
    vars('a'),
    { 't.yml': '[{import_role: {name: a}}]' },
    play('tasks: [SHOW, {include_tasks: t.yml}]'),
  ),
];

const betweenRoles = [
  ...forBoth(
    'inside a role, it beats a later role',
    'a/PART',
    'a b',
    tasks('a'),
    play('roles: [a, b]'),
  ),
  ...forBoth('outside, the last role wins', 'a/PART', 'a b', play('roles: [b, a], tasks: [SHOW]')),
  ...forBoth(
    'imports come after roles, even from pre_tasks',
    'a/PART',
    'a b',
    play('pre_tasks: [{import_role: {name: a}}], roles: [b], tasks: [SHOW]'),
  ),
  ...forBoth(
    'outside, a role beats its dependency',
    'a/PART',
    'a b',
    needs('a', 'b'),
    play('roles: [a], tasks: [SHOW]'),
  ),
  ...forBoth(
    'inside a role, it beats its dependency',
    'a/PART',
    'a b',
    needs('a', 'b'),
    tasks('a'),
    play('roles: [a]'),
  ),
  ...forBoth(
    'inside a dependency, it beats the role',
    'b/PART',
    'a b',
    needs('a', 'b'),
    tasks('b'),
    play('roles: [a]'),
  ),
];

const callsOther = tasks('c', '{import_role: {name: d}}');

const handedDown = [
  ...forBoth(
    'a role inherits from each role that reaches it',
    'a/PART or b/PART: a/PART, b/PART',
    'a b',
    tasks('a', '{include_role: {name: c}}'),
    tasks('b', '{include_role: {name: c}}'),
    callsOther,
    tasks('d'),
    play('tasks: [{include_role: {name: a}}, {include_role: {name: b}}]'),
  ),
  ...['defaults', 'vars'].map((part) =>
    row(
      `a role inherits the file of ${part}_from`,
      `roles/c/${part}/other`,
      file(`roles/c/${part}/other`),
      callsOther,
      tasks('d'),
      play(`tasks: [{include_role: {name: c}}, {include_role: {name: c, ${part}_from: other}}]`),
    ),
  ),
  ...forBoth(
    'older cores hand down only two roles to an import',
    'UNSET or a/PART: UNSET, a/PART',
    'a',
    needs('a', 'b'),
    needs('b', 'c'),
    callsOther,
    tasks('d'),
    play('tasks: [{include_role: {name: a}}]'),
  ),
  row(
    'older cores hand down the parameters of only two roles',
    'UNSET or parameter: UNSET, parameter',
    needs('a', 'b'),
    needs('b', 'c'),
    callsOther,
    tasks('d'),
    play('roles: [{role: a, x: parameter}]'),
  ),
  row(
    'all cores hand down the parameters of a role that imports',
    'parameter',
    tasks('a', '{import_role: {name: b}}'),
    needs('b', 'c'),
    callsOther,
    tasks('d'),
    play('roles: [{role: a, x: parameter}]'),
  ),
  row(
    "a role's parameters beat the vars of its include_role",
    'parameter',
    tasks('a', '{include_role: {name: b}, vars: {x: include}}'),
    tasks('b'),
    play('roles: [{role: a, x: parameter}]'),
  ),
  ...['include_tasks', 'import_tasks'].map((action) =>
    row(
      `the vars of ${action} reach the roles in its file`,
      'outer',
      vars('a'),
      tasks('a'),
      { 't.yml': '[{include_role: {name: a}}]' },
      play(`tasks: [{${action}: t.yml, vars: {x: outer}}]`),
    ),
  ),
  row(
    'the vars of include_role reach the dependencies, above set_fact',
    'include',
    needs('a', 'b'),
    tasks('b'),
    play(`tasks: [${setFact}, {include_role: {name: a}, vars: {x: include}}]`),
  ),
];

export const roleRows = [...exposure, ...betweenRoles, ...handedDown];
