/** The ways to write the name of a file or role. */
import { after, defaults, files, play, row, set, typed, withFacts } from './row.js';

export const spellingRows = [
  row(
    'a role has both `vars/a.yml` and `vars/vars/a.yml`',
    'UNSET or inner or outer: inner, outer',
    play('roles: [a]', 'tasks: [SHOW]'),
    {
      'roles/a/tasks/main.yml': '[include_vars: vars/a.yml]',
      'roles/a/vars/a.yml': 'x: outer',
      'roles/a/vars/vars/a.yml': 'x: inner',
    },
  ),
  row(
    'a role has both `tasks/a.yml` and `tasks/tasks/a.yml`',
    'inner',
    play('roles: [a]', 'tasks: [SHOW]'),
    {
      'roles/a/tasks/main.yml': '[include_tasks: tasks/a.yml]',
      'roles/a/tasks/a.yml': `[${set('outer')}]`,
      'roles/a/tasks/tasks/a.yml': `[${set('inner')}]`,
    },
  ),
  row(
    'import_role with a template is exposed to earlier tasks',
    'b/defaults',
    defaults('a'),
    defaults('b'),
    play(`vars: {y: b}, tasks: [SHOW, {import_role: {name: "{{ y }}"}}]`),
  ),
  row(
    'include_tasks with an unsafe name',
    'a',
    { 'a.yml': `[${set('a')}]` },
    after('{include_tasks: !unsafe a.yml }'),
  ),
  row(
    'include_tasks with a space in the name',
    'a b',
    { 'a b.yml': `[${set('a b')}]` },
    after('{include_tasks: a b.yml}'),
  ),
  row(
    'set_fact with spaces in quotes',
    'one two three',
    after(`{set_fact: 'x="one two three" y=1'}`),
  ),
  row(
    'a fact in a name finds the tasks beside the playbook, but no playbook',
    'UNSET or Linux: Linux',
    {
      'Linux.yml': `- ${set('Linux')}`,
      'Other.yml': `- hosts: all\n  set_fact: {x: play}`,
      'webApp.yml': `- ${set('app')}`,
      'setup-apt.yml': `- ${set('apt')}`,
    },
    withFacts('{include_tasks: "{{ ansible_system }}.yml"}'),
  ),
  row(
    'a fact in a name finds the variables beside the playbook, also with a list',
    'UNSET or Linux: Linux',
    { 'Linux.yml': 'x: Linux\nlist:\n  - a' },
    withFacts('{include_vars: "{{ ansible_system }}.yml"}'),
  ),
  row(
    'a name follows a variable whose template reads a fact',
    'UNSET or os/Linux: os/Linux',
    files('os/Linux other/a'),
    withFacts(
      '{include_vars: "{{ own_file }}"}',
      'vars: {own_file: "os/{{ ansible_system }}.yml"}',
    ),
  ),
  row(
    'a name that starts with a statement',
    'UNSET or b_os or a_os: a_os',
    files('a_os b_os'),
    withFacts('{include_vars: "{% if ansible_system %}a{% else %}b{% endif %}_os.yml"}'),
  ),
  row(
    'a name with a statement before its folder',
    'UNSET or os_a/v: os_a/v',
    files('os_a/v'),
    withFacts('{include_vars: "os_{% if ansible_system %}a{% endif %}/v.yml"}'),
  ),
  row(
    'a condition that gives a text',
    'UNSET or fact: UNSET',
    typed('', 'vars: {y: ""}'),
    after(set('fact', 'when: y, ignore_errors: true')),
  ),
  row(
    'a fact in a name beats the variable of the host',
    'UNSET or os/Other or os/Linux: os/Linux',
    typed('', 'vars: {ansible_system: Other}'),
    files('os/Linux os/Other'),
    withFacts('{include_vars: "os/{{ ansible_system }}.yml"}'),
  ),
  row(
    'a name reads one key of a map whose other key only a run decides',
    'a',
    files('a b'),
    after(
      '{include_vars: "{{ m.name }}.yml"}',
      'vars: {m: {name: a, other: "{{ (ansible_facts.peers | default(hostvars)).h.group_names }}"}}',
    ),
  ),
  row('set_fact may set `module`', 'UNSET', after('{set_fact: {module: x=fact}}')),
  row(
    'empty sections of a play name nothing',
    'play',
    play('vars: {x: play}, vars_files: ~, roles: ~, pre_tasks: ~, tasks: [SHOW]'),
  ),
];
