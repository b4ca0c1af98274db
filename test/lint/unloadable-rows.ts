/** Files that Ansible cannot load, or loads in part, each with its look-alikes. */
import type { LintRow } from '../support/lint-findings.js';
import type { Files } from '../support/repository.js';
import { installed, lines, main, play, site, tasks } from './task-rows.js';

/** The text of a variables file, and a part of the finding. Ansible loads those that have none. */
export const yamlTexts: readonly (readonly [text: string, finding?: string])[] = [
  ['a: [hunter2\n', 'the bracket `[` is never closed'],
  ['a:\n\tb: hunter2\n', 'the indentation contains a tab'],
  ['a: {{ hunter2 }}\n', 'quote a value that starts with `{{`'],
  ['a: {{ hunter2 }}/b\n', 'starts with a template must be quoted (quote it)'],
  ['a: hunter2: b\n', 'an unquoted value contains `: `'],
  ['a: @hunter2\n', 'cannot start with `@` (quote it)'],
  ['a: *hunter2\n', 'has no anchor above it'],
  ['a: !hunter2 b\n', 'Ansible does not know this one'],
  ['a: "b\\hunter2"\n', 'unknown escape in double quotes'],
  ['a: 1\nhunter2\n', 'expected `key: value`'],
  ['a:\u00a0hunter2\nb: 1\n', 'NO-BREAK SPACE'],
  ['a: "\x1bhunter2"\n', 'a control character'],
  ['a: 1\n---\nb: 2\n', 'a second YAML document'],
  ['a: &hunter2 1\nb: &hunter2 2\n', 'this anchor is set twice'],
  ['a: {<<: hunter2}\n', 'the merge key `<<` expects a map'],
  ['a: !!int hunter2\n', 'does not fit its tag'],
  ['a: 2020-13-45\n', 'looks like a date'],
  ['a: 0x_\n', 'this text looks like a number'],
  ['a: =\n', 'YAML reserves this sign'],
  ['a: "\\ud800"\n', 'half of a surrogate pair'],
  ['<<<<<<< HEAD\na: 1\n=======\na: 2\n>>>>>>> b\n', 'a conflict marker'],
  ['a: 1\n\t\nb: 2\n', 'a tab stands in place of spaces'],
  ['a: "b"\n\t# c\n', 'a tab stands in place of spaces'],
  ['a: "b\n\t\n  c"\nd: [1,\n\t\n  2]\n'],
  ['a: |\n  b\n  \tc\n'],
  [' ---\na: 1\n', '`---` is indented'],
  ['a: |\n  ---\n'],
  ['b: 1\n&a: 1\n'],
  ['a: 1\na: 2\n'],
  ['a: [\n1\n]\n'],
  ['a: !unsafe "{{"\n'],
  ['{"a": 1,\n\t"b": NaN}'],
  ['a: &b [*b]\n'],
  ['a: [?b]\n'],
  ['---\n  &b\na: 1\n'],
  ['# c\n\ufeff  !!map\n a: 1\n'],
  ['a: |#b\n  c\n'],
  [`a: ${'['.repeat(110)}${']'.repeat(110)}\n`],
];

export const latin1Text = Buffer.from('a: 1\nb: caf\xe9\n', 'latin1');

const badVars = 'a: 1\nb: [\n';
const badTasks = '- ping:\n- debug: {\n';
const withPlay = (fields: string): Files => site(play(`roles: [app], ${fields}`));

/** A file that is broken in its second line, and what makes the play load it. */
export const loadedFiles: readonly (readonly [path: string, text: string, others?: Files])[] = [
  [main, badTasks],
  ['roles/app/handlers/main.yml', badTasks],
  ['roles/app/defaults/main.yml', badVars],
  ['roles/app/vars/main/a.yml', badVars],
  ['roles/app/meta/main.yml', badVars],
  ['roles/app/tasks/os/a.yml', badTasks, tasks('import_tasks: os/a.yml')],
  ['setup.yml', badTasks, withPlay('tasks: [include_tasks: setup.yml]')],
  ['settings/a.conf', badVars, withPlay('vars_files: [settings/a.conf]')],
  ['settings/a.yml', badVars, withPlay('tasks: [include_vars: settings/a.yml]')],
];

const broken = (path: string, severity = 'warning'): string =>
  `${path}:2 ${severity} lint/broken-file: Ansible cannot load this file`;
const unused = (path: string, text: string): LintRow => [path, { [path]: text }, [broken(path)]];
const spared = (path: string, others: Files = {}): LintRow => [
  path,
  { [path]: badVars, ...others },
  [],
];

/** The file has Jinja where YAML allows none. */
export const rendered: Files = {
  'roles/app/vars/a.yml': '{% if true %}\na: 1\n{% endif %}\n',
  ...tasks('template: {src: ../vars/a.yml, dest: ./out}'),
};

export const brokenFiles: readonly LintRow[] = [
  ...loadedFiles.map(([path, text, others]): LintRow => [
    path,
    { ...others, [path]: text },
    [broken(path, 'error')],
  ]),
  unused('roles/old/tasks/main.yml', badTasks),
  unused('roles/old/defaults/main.yml', badVars),
  unused('roles/app/vars/Debian.yml', badVars),
  unused('tasks/a.yml', badTasks),
  unused('vars/a.yml', badVars),
  unused('group_vars/nobody.yml', badVars),
  unused('host_vars/web9.example.org', badVars),
  unused('host_vars/web9.example.org/a.yml', badVars),
  [
    'a role with the name of a skeleton that a play uses',
    { 'roles/example/vars/main.yml': badVars, ...site(play('roles: [example]')) },
    [broken('roles/example/vars/main.yml', 'error')],
  ],
  [
    'a namesake of a file that is copied',
    { 'roles/app/vars/a.yml': badVars, ...tasks('copy: {src: a.yml, dest: /a}') },
    [broken('roles/app/vars/a.yml')],
  ],
  [
    'a file of a known host, which has another code',
    { 'group_vars/all.yml': badVars },
    ['group_vars/all.yml:1 error ansible/unread-vars-file: has an error in line 2'],
  ],
  [
    'a playbook in `tasks/`, which has another code',
    {
      'tasks/a.yml': '- hosts: all\n  tasks: [\n',
      ...site('import_playbook: tasks/a.yml', play('roles: [app]')),
    },
    ['tasks/a.yml:1 error lint/broken-playbook: has an error'],
  ],
  [
    'an installed role, which keeps its hint',
    { [main]: badTasks, ...installed },
    [`${main}:1 hint lint/not-checked: the installed role \`app\``],
  ],
  ['a comment', { [main]: `# inventory-script: ignore lint/broken-file\n${badTasks}` }, []],
  [
    'a comment in a file that nothing loads',
    { 'group_vars/nobody.yml': `# inventory-script: ignore lint/broken-file\n${badVars}` },
    [],
  ],
  ['a file that is rendered', rendered, []],
  ['a vault', { 'roles/app/vars/a.yml': '$ANSIBLE_VAULT;1.1;AES256\n6162\n' }, []],
  spared('roles/app/files/tasks/main.yml'),
  spared('roles/app/templates/a.yml'),
  spared('roles/app/molecule/default/group_vars/all.yml'),
  spared('roles/app/vars/a.sample.yml'),
  spared('roles/_template/defaults/main.yml'),
  spared('skeleton/defaults/main.yml'),
  spared('{{cookiecutter.name}}/defaults/main.yml'),
  spared('new/role/defaults/main.yml', { 'new/copier.yml': '' }),
  spared('new/defaults/main.yml', { 'ansible.cfg': '[galaxy]\nrole_skeleton = new\n' }),
  spared('ci/vars/build.yml'),
];

const twice = (line: number, text: string, severity = 'warning', path = main): string =>
  `${path}:${line} ${severity} lint/duplicate-key: ${text}`;

/** Ansible prints `kept`, and never `lost`. */
export const lostKeys: readonly (readonly [task: string, finding: string])[] = [
  ['debug: msg=lost\n  debug: msg=kept', twice(1, '`debug` is written twice, so the first value')],
  ['debug:\n    msg: lost\n    msg: kept', twice(2, '`msg` is written twice')],
  ['debug: {msg: lost, msg: kept}', twice(1, '`msg` is written twice')],
  ['debug: msg=kept\n  when: false\n\n  when: true', twice(2, 'put both values into one list')],
  ['name: lost\n  ping:\n  name: kept', twice(1, 'add the `-`')],
  [
    'block: [debug: {msg: "{{ a | default(b) }}"}]\n  vars:\n    a: lost\n  vars:\n    b: kept',
    twice(2, 'so `a` is lost'),
  ],
];

const losesNothing = (first: string, last: string): LintRow => [
  `\`${first}\` and \`${last}\``,
  tasks(`ping:\n  ${first}\n  ${last}`),
  [twice(2, 'but nothing is lost', 'hint')],
];

export const duplicateKeys: readonly LintRow[] = [
  ...lostKeys.map(([task, finding]): LintRow => [JSON.stringify(task), tasks(task), [finding]]),
  [
    'a play',
    { 'site.yml': '- hosts: all\n  tasks:\n  - ping:\n  tasks:\n  - setup:\n' },
    [twice(2, '`tasks` is written twice', 'warning', 'site.yml')],
  ],
  losesNothing('become: yes', 'become: true'),
  losesNothing('become_user: "app"', 'become_user: app'),
  losesNothing('tags: a', 'tags: [a, b]'),
  ['the same key in two tasks', tasks('name: a\n  ping:', 'name: b\n  ping:'), []],
  ['text that looks like keys', tasks('debug:\n    msg: |\n      a: 1\n      a: 2'), []],
  ['a key that overrides a merge', tasks('&a {ping: , name: a}', '{<<: *a, name: b}'), []],
  [
    'a comment',
    tasks('ping:\n  name: a # inventory-script: ignore lint/duplicate-key\n  name: b'),
    [],
  ],
  ['data', { 'data.yml': lines('a: 1\n  a: 2') }, []],
  [
    'an installed role that no play uses',
    { ...tasks('{ping: , name: a, name: b}'), ...installed, ...site(play('tasks: []')) },
    [],
  ],
];

/** The `src` of a template, where the file lies, and a part of the finding. Ansible finds those that have none. */
export const templatePlaces: readonly (readonly [src: string, path: string, finding?: string])[] = [
  ['a.j2', 'roles/app/files/a.j2', 'move it to `roles/app/templates/a.j2`'],
  ['etc/b.j2', 'roles/app/files/etc/b.j2', 'it is `roles/app/files/etc/b.j2`'],
  ['c.j2', 'files/c.j2', 'move it to `templates/c.j2`'],
  ['d.j2', 'roles/other/files/d.j2', 'the template `d.j2` does not exist'],
  ['files/e.j2', 'roles/app/files/e.j2'],
  ['../files/f.j2', 'roles/app/files/f.j2'],
  ['files/g.j2', 'files/g.j2'],
];

export const misplacedTemplates: readonly LintRow[] = [
  ...templatePlaces.map(([src, path, finding]): LintRow => [
    `\`${src}\` in ${path}`,
    { ...tasks(`template: {src: ${src}, dest: /etc/motd}`), [path]: '' },
    finding === undefined ? [] : [`${main}:1 error lint/missing-file: ${finding}`],
  ]),
  [
    'a namesake in `templates/` of a caller',
    {
      ...tasks('template: {src: a.j2, dest: /etc/motd}'),
      'roles/app/files/a.j2': '',
      'roles/caller/templates/a.j2': '',
      'roles/caller/meta/main.yml': 'dependencies: [app]\n',
    },
    [],
  ],
];
