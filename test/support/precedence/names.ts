/** The task files, roles and playbooks that a template names. */
import {
  after,
  afterPlays,
  defaults,
  file,
  files,
  hostY,
  mayFail,
  mayHold,
  open,
  play,
  playsIn,
  row,
  set,
  setFact,
  tasks,
  withFacts,
} from './row.js';

const sets = (names: string) =>
  Object.fromEntries(names.split(' ').map((name) => [`${name}.yml`, `[${set(name)}]`]));
const roles = { ...tasks('a', set('a')), ...tasks('b', set('b')) };
const playY = 'vars: {y: b}';

export const nameRows = [
  row(
    'with_first_found for tasks',
    'a',
    sets('a b'),
    after('{include_tasks: "{{ item }}", with_first_found: [absent.yml, a.yml, b.yml]}'),
  ),
  row(
    'with_first_found for tasks in a role',
    'roles/a/tasks/a',
    sets('roles/a/tasks/a roles/a/tasks/b'),
    tasks('a', '{include_tasks: "{{ item }}", with_first_found: [absent.yml, a.yml, b.yml]}'),
    play('roles: [a], tasks: [SHOW]'),
  ),
  row(
    'with_first_found for tasks with a name that only a run decides',
    'UNSET or b or os/a or UNREAD: os/a',
    hostY,
    sets('os/a b'),
    after(`{include_tasks: "{{ item }}", with_first_found: ["os/${open}.yml", b.yml]}`),
  ),
  row(
    'include_tasks with a variable of the host',
    'a',
    hostY,
    sets('a b'),
    after('{include_tasks: "{{ y }}.yml"}'),
  ),
  row(
    'include_tasks with a name that only a run decides',
    'UNSET or os/b or os/a or UNREAD: os/a',
    hostY,
    sets('os/a os/b'),
    after(`{include_tasks: "os/${open}.yml"}`),
  ),
  row(
    'include_tasks with a fact',
    'UNSET or os/Linux: os/Linux',
    sets('os/Linux'),
    withFacts('{include_tasks: "os/{{ ansible_system }}.yml"}'),
  ),
  row(
    'include_tasks with a template in an included file',
    'a',
    hostY,
    sets('a b'),
    { 't.yml': '[{include_tasks: "{{ y }}.yml"}]' },
    after('{import_tasks: t.yml}'),
  ),
  row(
    'include_tasks with a template in a role',
    'roles/c/tasks/a',
    hostY,
    sets('roles/c/tasks/a roles/c/tasks/b'),
    tasks('c', '{include_tasks: {file: "{{ y }}.yml"}}'),
    play('roles: [c], tasks: [SHOW]'),
  ),
  row(
    'include_tasks with a name that an included file sets',
    'b',
    hostY,
    sets('b'),
    { 'a.yml': '[{set_fact: {y: b}}]' },
    after('{include_tasks: "{{ y }}.yml"}, {include_tasks: "{{ y }}.yml"}'),
  ),
  row(
    'import_tasks reads the vars of the play',
    'b',
    sets('a b'),
    after('{set_fact: {y: a}}, {import_tasks: "{{ y }}.yml"}', playY),
  ),
  row(
    'import_tasks does not read the host',
    'b',
    hostY,
    sets('a b'),
    after(`{import_tasks: "{{ y | default('b') }}.yml"}`),
  ),
  row(
    'include_role with a variable of the host',
    'a',
    hostY,
    roles,
    after('{include_role: {name: "{{ y }}"}}'),
  ),
  row(
    'include_role in a loop',
    'a',
    roles,
    after('{include_role: {name: "{{ item }}"}, loop: [b, a]}'),
  ),
  row(
    'include_role with a name that only a run decides',
    'UNSET or UNREAD: a',
    hostY,
    roles,
    after(`{include_role: {name: "${open}"}}`),
  ),
  row(
    'include_role with a template has its defaults',
    'a/defaults',
    hostY,
    defaults('a'),
    defaults('b'),
    tasks('a'),
    play('tasks: [{include_role: {name: "{{ y }}"}}]'),
  ),
  row(
    'include_role with a template in public',
    'UNSET or UNREAD: a/defaults',
    hostY,
    defaults('a'),
    after('{include_role: {name: "{{ y }}", public: true}}'),
  ),
  row(
    'import_role reads the vars of the play',
    'b',
    hostY,
    roles,
    after('{import_role: {name: "{{ y }}"}}', playY),
  ),
  row(
    'an entry of roles reads the vars of the play',
    'b',
    hostY,
    roles,
    play(`${playY}, roles: ["{{ y }}"], tasks: [SHOW]`),
  ),
  row(
    'an entry of roles reads vars_files',
    'a',
    roles,
    { 'y.yml': 'y: a' },
    play(`${playY}, vars_files: [y.yml], roles: ["{{ y }}"], tasks: [SHOW]`),
  ),
  row(
    'tasks_from with a template',
    'roles/c/tasks/a',
    hostY,
    sets('roles/c/tasks/a roles/c/tasks/b roles/c/tasks/main'),
    after('{include_role: {name: c, tasks_from: "{{ y }}"}}'),
  ),
  row(
    'tasks_from that only a run decides',
    'UNSET or roles/c/tasks/a or UNREAD: roles/c/tasks/a',
    hostY,
    sets('roles/c/tasks/a'),
    after(`{include_role: {name: c, tasks_from: "${open}"}}`),
  ),
  ...['vars', 'defaults'].flatMap((part) => {
    const parts = [hostY, files(`roles/c/${part}/a roles/c/${part}/b`), tasks('c')];
    const include = (name: string) =>
      play(`tasks: [{include_role: {name: c, ${part}_from: "${name}"}}]`);
    return [
      row(`${part}_from with a template`, `roles/c/${part}/a`, ...parts, include('{{ y }}')),
      row(
        `${part}_from that only a run decides`,
        `UNSET or roles/c/${part}/b or roles/c/${part}/a or UNREAD: roles/c/${part}/a`,
        ...parts,
        include(open),
      ),
    ];
  }),
  ...[
    '{{ playbook_dir }}/inner.yml"',
    `{{ flag | default('inner') }}.yml"`,
    '{{ y }}.yml", vars: {y: inner}',
  ].map((rest) =>
    row(
      `import_playbook: "${rest}`,
      'fact',
      playsIn('inner.yml', `tasks: [${setFact}]`),
      afterPlays(`import_playbook: "${rest}`),
    ),
  ),
  row(
    'a role that is not installed may set anything',
    'fact or UNREAD: fact',
    after(`${setFact}, {include_role: {name: absent}, ${mayFail}}`),
  ),
  row(
    'a file of tasks that is missing may set anything',
    'fact or UNREAD: fact',
    afterPlays(`hosts: all, tasks: [${set('fact')}, {include_tasks: absent.yml, ${mayFail}}]`),
  ),
  row(
    'a name in vars_files reads an earlier file',
    'b',
    hostY,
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
    'a name after an include_vars that only may run',
    'UNSET or os/b or os/a or UNREAD: os/b',
    hostY,
    files('os/a os/b'),
    { 'y.yml': 'y: b' },
    after(`{include_vars: y.yml, ${mayHold}}, {include_vars: "os/{{ y }}.yml"}`),
  ),
];
