/** The variables files that tasks load. */
import {
  after,
  file,
  files,
  hostY,
  mayFail,
  open,
  play,
  row,
  set,
  tasks,
  withFacts,
  type PrecedenceRow,
} from './row.js';

export const loads = (
  title: string,
  answer: string,
  names: string,
  ...[task, keys]: [task: string, playKeys?: string]
): PrecedenceRow => row(title, answer, hostY, files(names), after(`{${task}}`, keys));

const variablesFiles = [
  loads('include_vars tries vars/ first', 'vars/a', 'a vars/a', 'include_vars: a.yml'),
  loads('include_vars with `file`', 'a', 'a b', 'include_vars: {file: "{{ y }}.yml"}'),
  loads('include_vars as key=value', 'a', 'a b', 'include_vars: "file={{ y }}.yml"'),
  loads(
    'a name from a template in a variable',
    'a',
    'a b',
    'include_vars: "{{ z }}"',
    'vars: {z: "{{ y }}.yml"}',
  ),
  loads(
    'a name from the name of the host',
    'h',
    'h b',
    'include_vars: "{{ playbook_dir }}/{{ inventory_hostname_short }}.yml"',
  ),
  loads(
    'a name from the groups of the host',
    'g',
    'g b',
    'include_vars: "{{ group_names[0] }}.yml"',
  ),
  loads('a name with a default', 'b', 'a b', `include_vars: "{{ flag | default('b') }}.yml"`),
  loads(
    'a name that only a run decides',
    'UNSET or os/b or os/a or UNREAD: os/a',
    'os/a os/b c',
    `include_vars: "os/${open}.yml"`,
  ),
  loads(
    'the known part of a name counts',
    'UNSET or a/a or UNREAD: a/a',
    'a/a b/a',
    `include_vars: "{{ y }}/${open}.yml"`,
  ),
  loads(
    'the fixed text in a variable counts',
    'UNSET or os/a or UNREAD: os/a',
    'os/a c',
    'include_vars: "{{ z }}.yml"',
    `vars: {z: "os/${open}"}`,
  ),
  loads(
    'a name that chooses between words',
    'UNSET or os/b or os/a: os/a',
    'os/a os/b',
    'include_vars: "os/{% if hostvars.h.y %}a{% else %}b{% endif %}.yml"',
  ),
  loads(
    'a name that chooses between folders',
    'UNSET or UNREAD: os/b/a',
    'os/b/a',
    'include_vars: "os/{% if hostvars.h.y %}b/a{% endif %}.yml"',
  ),
  loads(
    'a name from a prompt',
    'UNSET or os/b or os/a or UNREAD: os/b',
    'os/a os/b',
    'include_vars: "os/{{ y }}.yml"',
    'vars_prompt: [{name: y, default: b, private: false}]',
  ),
  loads(
    'a name from -e',
    'UNSET or os/a or UNREAD: UNSET',
    'os/a',
    `include_vars: "os/{{ flag }}.yml", ${mayFail}`,
  ),
  loads(
    'a file that is missing',
    'UNSET or UNREAD: UNSET',
    'a',
    'include_vars: b.yml, ignore_errors: true',
  ),
  loads(
    'a file that is missing in a task that is skipped',
    'UNSET',
    'a',
    'include_vars: "{{ y }}x.yml", when: false',
  ),
  row(
    'a name from an earlier set_fact',
    'b',
    hostY,
    files('a b'),
    after('{set_fact: {y: b}}, {include_vars: "{{ y }}.yml"}'),
  ),
  row(
    'a name from an earlier include_vars',
    'b',
    hostY,
    files('a b'),
    { 'y.yml': 'y: b' },
    after('{include_vars: y.yml}, {include_vars: "{{ y }}.yml"}'),
  ),
  row(
    'a name after a file that cannot be read',
    'UNSET or os/a or UNREAD: os/a',
    hostY,
    files('os/a'),
    after(
      `{include_vars: "y/${open}.yml", ignore_errors: true}, {include_vars: "os/{{ flag | default('a') }}.yml"}`,
    ),
  ),
  row(
    'a name from a fact',
    'UNSET or os/Linux or os/BSD: os/Linux',
    files('os/Linux os/BSD'),
    withFacts('{include_vars: "os/{{ ansible_system }}.yml"}'),
  ),
  row(
    'a name that adds to a fact',
    'UNSET or os/Linux or UNREAD: os/Linux',
    files('os/Linux'),
    withFacts(`{include_vars: "os/{{ ansible_system ~ '' }}.yml"}`),
  ),
  row(
    'a name from the environment',
    'UNSET or os/a or UNREAD: os/a',
    files('os/a'),
    withFacts(`{include_vars: "os/{{ ansible_env.ABSENT | default('a') }}.yml"}`),
  ),
  row(
    'a name in a role',
    'roles/a/vars/a',
    files('roles/a/vars/a vars/a'),
    tasks('a', '{include_vars: "{{ role_name }}.yml"}'),
    play('roles: [a], tasks: [SHOW]'),
  ),
  row(
    'a file with errors may change which file is loaded next',
    'a or UNREAD: a',
    hostY,
    file('a'),
    { 'bad.yml': 'x: [' },
    after('{include_vars: bad.yml, ignore_errors: true}, {include_vars: "{{ y }}.yml"}'),
  ),
  loads(
    'a name from a variable that refers to itself',
    'UNSET or os/a or UNREAD: UNSET',
    'os/a',
    `include_vars: "os/{{ z }}.yml", ${mayFail}`,
    'vars: {z: "{{ z }}"}',
  ),
  loads(
    'a name from variables that resemble those of Ansible',
    'a',
    'a b',
    `include_vars: "{{ my_hostvars | default(inventory_files) | default('a') }}.yml"`,
  ),
  ...[
    `${open}{{ ansible_system }}`,
    '{{ ansible_system | default(flag) }}',
    "{{ ['a'] | random }}",
    '{{ my_ansible_system }}',
    '{{ ansible_config_file }}',
    '{{ ansible_collection_path }}',
    "{{ lookup('dig', ansible_system) }}",
    '{{ inventory_file | basename }}',
  ].map((name) =>
    loads(
      `\`${name}\` may lead to any file`,
      'UNSET or os/a or UNREAD: UNSET',
      'os/a',
      `include_vars: "os/${name}.yml", ${mayFail}`,
    ),
  ),
  ...['{{ ansible_system | lower }}', '{{ ansible_a_dir_name }}'].map((name) =>
    loads(
      `\`${name}\` is one word`,
      'UNSET or os/a: UNSET',
      'os/a',
      `include_vars: "os/${name}.yml", ${mayFail}`,
    ),
  ),
];

const held = set("{{ m.x | default('none') }}");
const holders = [
  row(
    'include_vars with `name` sets only that variable',
    'UNSET',
    file('a'),
    after('{include_vars: {file: a.yml, name: m}}'),
  ),
  row(
    'include_vars with `name` puts the file into it',
    'a',
    file('a'),
    after(`{include_vars: {file: a.yml, name: "{{ 'm' }}"}}, ${held}`),
  ),
  row(
    'include_vars with `name` joins the files of `dir`',
    'd/b',
    files('d/a d/b'),
    { 'd/c.yml': 'z: 1' },
    after(`{include_vars: {dir: d, name: m}}, ${held}`),
  ),
  row(
    'include_vars with `name` only may run',
    'UNSET or ?: UNSET',
    file('a'),
    after(`{include_vars: {file: a.yml, name: x}, ${mayFail}}`),
  ),
  row(
    'include_vars with `name` in each round',
    'b',
    files('a b'),
    after(`{include_vars: {file: "{{ item }}.yml", name: m}, loop: [a, b]}, ${held}`),
  ),
  loads(
    'include_vars with `hash_behaviour`',
    'UNSET or a: a',
    'a',
    'include_vars: {file: a.yml, hash_behaviour: replace}',
  ),
  loads(
    '`dir` loads files in the order of their names',
    'd/b',
    'd/b d/a',
    'include_vars: {dir: d}',
  ),
  loads(
    '`dir` loads a folder after its files',
    'd/a/a',
    'd/a/a d/b',
    'include_vars: {dir: "{{ playbook_dir }}/d"}',
  ),
  loads('`dir` with a template', 'a/f', 'a/f b/f', 'include_vars: {dir: "{{ y }}"}'),
  loads(
    '`dir` that only a run decides',
    'UNSET or d/a/f or UNREAD: d/a/f',
    'd/a/f',
    `include_vars: {dir: "d/${open}"}`,
  ),
  ...['depth: 1', 'files_matching: b', 'ignore_files: [a.yml]', 'extensions: [yml]'].map((filter) =>
    loads(
      `\`dir\` with \`${filter}\``,
      'UNSET or d/b or d/a: d/b',
      'd/a d/b',
      `include_vars: {dir: d, ${filter}}`,
    ),
  ),
  row(
    '`dir` skips other kinds of files',
    'json',
    { 'd/a.json': '{"x": "json"}', 'd/b.yml.txt': 'x: text' },
    after('{include_vars: {dir: d, ignore_unknown_extensions: true}}'),
  ),
  ...['d', 'vars/d'].map((folder) =>
    row(
      `\`dir: ${folder}\` in a role`,
      'roles/a/vars/d/f',
      files('roles/a/vars/d/f d/f'),
      tasks('a', `{include_vars: {dir: ${folder}}}`),
      play('roles: [a], tasks: [SHOW]'),
    ),
  ),
  row(
    'include_vars with a `name` that only a run decides',
    `UNSET or {{ a.x | default('none') }} or UNREAD: a`,
    hostY,
    file('a'),
    after(`{include_vars: {file: a.yml, name: "${open}"}}, ${set("{{ a.x | default('none') }}")}`),
  ),
  row(
    'include_vars with `name` and a file that has errors',
    `UNSET or {{ m.x | default('none') }}: none`,
    files('d/a'),
    { 'd/b.yml': 'x: [' },
    after(`{include_vars: {dir: d, name: m}, ignore_errors: true}, ${held}`),
  ),
  loads(
    '`dir` loads folders in the order of their paths',
    'd/a/c/f',
    'd/a/c/f d/a-b/f',
    'include_vars: {dir: d}',
  ),
  row(
    '`dir` starts at the file of its task',
    'sub/d/f',
    files('sub/d/f d/f vars/d/f'),
    { 'sub/t.yml': '[{include_vars: {dir: d}}]' },
    after('{import_tasks: sub/t.yml}'),
  ),
  loads(
    '`dir` loads a deep folder before the next one',
    'd/b/f',
    'd/a/c/f d/b/f',
    'include_vars: {dir: d}',
  ),
  loads('`dir` does not try vars/ outside a role', 'd/f', 'd/f vars/d/f', 'include_vars: {dir: d}'),
];

export const loadRows = [...variablesFiles, ...holders];
