/** The values that plays and tasks give, the files that they find, and what outlasts a play. */
import {
  afterPlays,
  defaults,
  file,
  files,
  play,
  playsIn,
  row,
  set,
  setFact,
  tasks,
  typed,
  vars,
  type Part,
  type PrecedenceRow,
} from './row.js';

const imported = (keys: string): Part => ({
  'site.yml': '- {import_playbook: inner.yml, vars: {x: import}}',
  ...playsIn('inner.yml', `${keys}, tasks: [SHOW]`),
});

const givenValues = [
  row(
    'a parameter stays in its role',
    'UNSET',
    tasks('a', ''),
    play('roles: [{role: a, x: parameter}], tasks: [SHOW]'),
  ),
  row(
    'the vars of an entry lose to set_fact',
    'fact',
    tasks('a'),
    play(`pre_tasks: [${setFact}], roles: [{role: a, vars: {x: entry}}]`),
  ),
  row(
    'the vars of an entry leak on older cores',
    'UNSET or entry: entry, UNSET',
    tasks('a', ''),
    play('roles: [{role: a, vars: {x: entry}}], tasks: [SHOW]'),
  ),
  row(
    'the vars of an entry beat role vars on newer cores',
    'a/vars or entry: a/vars, entry',
    vars('a'),
    tasks('a'),
    play('roles: [{role: a, vars: {x: entry}}]'),
  ),
  row(
    'the vars of include_role beat set_fact',
    'include',
    tasks('a'),
    play(`tasks: [${setFact}, {include_role: {name: a}, vars: {x: include}}]`),
  ),
  row(
    'the vars of a block around include_role lose to set_fact',
    'fact',
    tasks('a'),
    play(`tasks: [${setFact}, {block: [{include_role: {name: a}}], vars: {x: block}}]`),
  ),
  row(
    'the vars of include_tasks beat set_fact',
    'include',
    { 't.yml': '[SHOW]' },
    play(`tasks: [${setFact}, {include_tasks: t.yml, vars: {x: include}}]`),
  ),
  row(
    'the vars of import_role beat role vars',
    'import',
    vars('a'),
    tasks('a'),
    play('tasks: [{import_role: {name: a}, vars: {x: import}}]'),
  ),
  row(
    'the vars of import_role lose to set_fact',
    'fact',
    tasks('a'),
    play(`tasks: [${setFact}, {import_role: {name: a}, vars: {x: import}}]`),
  ),
  row("the vars of import_playbook beat the play's vars", 'import', imported('vars: {x: play}')),
  row(
    'the vars of import_playbook lose to vars_files',
    'f',
    file('f'),
    imported('vars_files: [f.yml]'),
  ),
  {
    ...row(
      "the vars of import_playbook replace the play's, and are merged with the inventory's",
      "{{ m | sort | join('+') }}: host+outer",
      typed('', 'vars: {m: {host: 1}}'),
      playsIn('inner.yml', `vars: {m: {play: 1}, x: "{{ m | sort | join('+') }}"}, tasks: [SHOW]`),
      {
        'site.yml': '- {import_playbook: middle.yml, vars: {m: {outer: 1}}}',
        'middle.yml': '- {import_playbook: inner.yml, vars: {m: {middle: 1}}}',
      },
    ),
    env: { ANSIBLE_HASH_BEHAVIOUR: 'merge' },
  },
];

const template = "{{ hostvars.h.y | default('none') }}";
const throughHostvars = `x: "${template}"`;
const hostY = typed('', 'vars: {y: host}');

const lookUps = [
  row(
    "hostvars ignores the play's vars",
    `${template}: host`,
    hostY,
    play(`vars: {${throughHostvars}, y: play}, tasks: [SHOW]`),
  ),
  row(
    'hostvars ignores role vars',
    `${template}: host`,
    hostY,
    { 'roles/a/vars/main.yml': 'y: role' },
    play(`vars: {${throughHostvars}}, roles: [a], tasks: [SHOW]`),
  ),
  row(
    'hostvars ignores role defaults',
    `${template}: none`,
    { 'roles/a/defaults/main.yml': 'y: role' },
    play(`vars: {${throughHostvars}}, roles: [a], tasks: [SHOW]`),
  ),
  row(
    'a name in vars_files can use host variables',
    'host',
    hostY,
    file('host'),
    file('other'),
    play('vars_files: ["{{ y }}.yml"], tasks: [SHOW]'),
  ),
  row(
    'an entry of vars_files with an undefined name is skipped',
    'f or UNREAD: f',
    file('f'),
    play('vars_files: [f.yml, "os/{{ nope }}.yml"], tasks: [SHOW]'),
  ),
  row(
    'a file that fits an undefined name may apply',
    'f or os/bsd or UNREAD: f',
    file('f'),
    file('os/bsd'),
    play('vars_files: [f.yml, "os/{{ nope }}.yml"], tasks: [SHOW]'),
  ),
  row(
    'vars/NAME is tried before NAME',
    'vars/f',
    file('f'),
    file('vars/f'),
    play('vars_files: [f.yml], tasks: [SHOW]'),
  ),
  row(
    'a nested list loads the first file that exists',
    'e',
    file('e'),
    file('f'),
    play('vars_files: [[absent.yml, e.yml, f.yml]], tasks: [SHOW]'),
  ),
  row(
    'a role is also looked up from the working directory',
    'c/defaults',
    defaults('c'),
    playsIn('plays/site.yml', 'roles: [roles/c], tasks: [SHOW]'),
  ),
];

const laterPlays = [
  row(
    'set_fact lasts into later plays',
    'fact',
    play(`tasks: [${setFact}]`, 'vars: {x: play}, tasks: [SHOW]'),
  ),
  row(
    'include_vars lasts into later plays',
    'f',
    file('f'),
    play('tasks: [{include_vars: f.yml}]', 'vars: {x: play}, tasks: [SHOW]'),
  ),
  row(
    'group_by lasts into later plays',
    'group_vars/late',
    file('group_vars/late'),
    play('tasks: [{group_by: {key: late}}]', 'tasks: [SHOW]'),
  ),
  row(
    'import_playbook with an expression of playbook_dir',
    'inner',
    playsIn('inner.yml', `tasks: [${set('inner')}]`),
    afterPlays(`import_playbook: "{{ playbook_dir ~ '/inner.yml' }}"`),
  ),
  row(
    'import_playbook with a name that only a run decides',
    'UNSET or UNREAD: inner',
    playsIn('inner.yml', `tasks: [${set('inner')}]`),
    afterPlays(`import_playbook: "{{ ['inner'] | random }}.yml"`),
  ),
  row(
    'each import of a playbook has its own vars',
    'second',
    playsIn('inner.yml', `tasks: [${set('{{ y }}')}]`),
    afterPlays(
      'import_playbook: inner.yml, vars: {y: first}',
      'import_playbook: inner.yml, vars: {y: second}',
    ),
  ),
];

const withY = typed('', 'vars: {y: a}');

const namesAndPrompts = [
  row(
    'a name in vars_files reads an earlier file',
    'b',
    withY,
    files('a b'),
    { 'y.yml': 'y: b' },
    play('vars_files: [y.yml, "{{ y }}.yml"], tasks: [SHOW]'),
  ),
  row(
    'a name in vars_files reads a default',
    'b',
    files('a b'),
    { 'roles/c/defaults/main.yml': 'y: b' },
    play('vars_files: ["{{ y }}.yml"], roles: [c], tasks: [SHOW]'),
  ),
  row(
    'a prompt may replace the vars of the play',
    'play or ?: typed',
    play(
      'vars: {x: play}, vars_prompt: [{name: x, default: typed, private: false}], tasks: [SHOW]',
    ),
  ),
  row(
    'a prompt loses to vars_files',
    'a',
    file('a'),
    play(
      'vars_files: [a.yml], vars_prompt: [{name: x, default: typed, private: false}], tasks: [SHOW]',
    ),
  ),
  row(
    'a name in vars_files from a prompt',
    'UNSET or os/b or os/a or UNREAD: os/b',
    withY,
    files('os/a os/b'),
    play(
      'vars_prompt: [{name: y, default: b, private: false}], vars_files: ["os/{{ y }}.yml"], tasks: [SHOW]',
    ),
  ),
  row(
    'a prompt may replace the vars of import_playbook',
    'import or ?: typed',
    playsIn('inner.yml', 'vars_prompt: [{name: x, default: typed, private: false}], tasks: [SHOW]'),
    { 'site.yml': '- {import_playbook: inner.yml, vars: {x: import}}' },
  ),
  row(
    'a name in vars_files reads the vars of the play, below a file that lacks them',
    'a',
    file('a'),
    { 'other.yml': 'z: 1' },
    play('vars: {y: a}, vars_files: [other.yml, "{{ y }}.yml"], tasks: [SHOW]'),
  ),
  row(
    'a name in vars_files reads a file that only may be loaded',
    'UNSET or v/b or v/a or UNREAD: v/b',
    file('v/a'),
    file('v/b'),
    withY,
    { 'w/a.yml': 'z: b', 'w/c.yml': 'z: a' },
    play(
      'vars_files: ["w/{{ (ansible_facts.peers | default(hostvars)).h.y }}.yml", "v/{{ z }}.yml"], tasks: [SHOW]',
    ),
  ),
];

export const playRows: readonly PrecedenceRow[] = [
  ...givenValues,
  ...lookUps,
  ...laterPlays,
  ...namesAndPrompts,
];
