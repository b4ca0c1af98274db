/** What roles expose to their play, to each other, and to the roles that they use. */
import {
  defaults,
  file,
  forBoth,
  needs,
  play,
  row,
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
];

export const roleRows = [...exposure, ...betweenRoles, ...handedDown];
