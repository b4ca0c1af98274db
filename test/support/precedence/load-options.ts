/** The options of `include_vars`, such as `name` and `dir`. */
import { loads } from './loads.js';
import { after, file, files, hostY, mayFail, open, play, row, set, tasks } from './row.js';

const held = set("{{ m.x | default('none') }}");
export const loadOptionRows = [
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
    'UNSET or d/a/f: d/a/f',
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
