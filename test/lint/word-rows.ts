/** Tasks with a word that ansible-core lacks, and their look-alikes. Each is harmless in check mode. */
import type { Files } from '../support/repository.js';

/** `finding` is the code without `lint/unknown-`, and a part of the text. `only` names the core that lacks the word. */
export type WordRow = readonly [task: string, finding?: string, only?: 'oldest' | 'newest'];

const show = (code: string): string => `debug: {msg: "{{ ${code} }}"}`;
const service = 'name: none, use: systemd';
const fetchNothing = 'url: "file:///nonexistent"';

export const argumentRows: readonly WordRow[] = [
  ['file: {path: ., onwer: root}', 'argument: `file` has no argument `onwer`, so the task fails'],
  ['ansible.builtin.stat: {path: ., colour: red}', 'argument: `ansible-doc stat` lists'],
  ['ansible.legacy.stat: {path: ., get_mim: false}', 'argument: did you mean `get_mime`?'],
  ['stat: path=. folow=yes', 'argument: did you mean `follow`?'],
  ['stat: path=., args: {folow: true}', 'argument: `folow`'],
  ['action: stat path=. folow=yes', 'argument: `folow`'],
  ['local_action: {module: stat, path: ., folow: true}', 'argument: `folow`'],
  ['stat: {path: ., when: true}', 'argument: indent it like `stat`'],
  ['command: date, args: {warn: false}', 'argument: no longer has the argument `warn`'],
  ['shell: date warn=no', 'argument: remove it'],
  ['debug: {message: hello}', 'argument: `message`'],
  ['debug: {msg: hello, my world}', 'argument: `debug` has no such argument'],
  ['assert: {that: true, fail_mgs: x}', 'argument: did you mean `fail_msg`?'],
  ['include_vars: {file: none.yml, nmae: x}', 'argument: did you mean `name`?'],
  [`service: {${service}, enable: true}`, 'argument: did you mean `enabled`?'],
  [
    'template: {src: a.j2, dest: ./new, bakcup: true}, check_mode: false',
    'argument: whenever it has to write the file',
  ],
  ['stat: {path: ., get_md5: false}', 'argument: no longer has the argument `get_md5`', 'newest'],
  ['command: {cmd: date, expand_argument_vars: false}', 'argument: needs a newer', 'oldest'],
  ['stat: {name: ., attr: false}'],
  ['command: echo colour=red'],
  ['shell: {cmd: date, executable: /bin/sh, chdir: /}'],
  [`stat: "{{ {'path': '.'} }}"`],
  [`stat: "{{ 'path' }}=."`],
  ['stat: {path: ., colour: "{{ omit }}"}'],
  ['stat: {path: ., colour: "{{ unset | default(omit) }}"}'],
  ['set_fact: {colour: red}'],
  ['add_host: {name: other, colour: red}, when: false'],
  ['package: {name: none, update_cache: false, use: ping}, when: false'],
  ['template: {src: a.j2, dest: ./a, directory_mode: "0755", decrypt: true}, check_mode: false'],
  ['assemble: {src: parts, dest: ./b, remote_src: false, force: true}, check_mode: false'],
  [`service: {${service}, daemon_reload: false}`],
  ['stat: {path: ., colour: red}, when: ansible_version.major < 2'],
  ['getent: {colour: red}'],
];

export const choiceRows: readonly WordRow[] = [
  [`service: {${service}, state: restart}`, 'choice: did you mean `restarted`?'],
  ['systemd: name=none state=stop', 'choice: did you mean `stopped`?'],
  [`service: {${service}, state: running}`, 'choice: write `started`'],
  ['file: {path: ., state: folder}', 'choice: `state` of `file` has no choice `folder`'],
  ['file: {path: ., state: present}', 'choice: write one of `absent`, `directory`, `file`'],
  ['file: {path: ., state: Directory}', 'choice: did you mean `directory`?'],
  ['file: {path: ., state: true}', 'choice: has no choice `yes`'],
  ['file: {path: ., state: "my secret words"}', 'choice: has no such choice'],
  [
    `uri: {${fetchNothing}, follow_redirects: yes}, check_mode: false`,
    'choice: write `all`',
    'newest',
  ],
  [`file: {path: ., state: "{{ 'directory' }}"}`],
  ['file: {path: ., state: directory}, args: {state: folder}'],
  ['yum_repository: {name: none, state: absent, reposdir: ., ip_resolve: 4}'],
  ['template: {src: a.j2, dest: ./a, newline_sequence: "\\r\\n"}'],
  ['lineinfile: {path: a.j2, line: x, insertafter: ^cone}'],
];

export const filterRows: readonly WordRow[] = [
  [show('1 | defualt(2)'), 'filter: did you mean `default`?'],
  [show('1 | ansible.builtin.to_jsonn'), 'filter: did you mean `ansible.builtin.to_json`?'],
  [show('1 | ansible.builtin.whatever'), 'filter: has no filter `ansible.builtin.whatever`'],
  [show('1 is defnied'), 'filter: has no test `defnied`'],
  [show('{} | failed'), 'filter: write `is failed`'],
  [show('1 is bool'), 'filter: `bool` is a filter, and not a test'],
  [show("['a'] | map('uper') | list"), 'filter: did you mean `upper`?'],
  [show("[{'a': 1}] | selectattr('a', 'equalsto', 1) | list"), 'filter: `equalto`'],
  ['debug: {}, when: "{} | changed"', 'filter: write `is changed`'],
  ['assert: {that: "[] | lenght == 0"}', 'filter: did you mean `length`?'],
  ['template: {src: slip.j2, dest: ./a}', 'filter: did you mean `lower`?'],
  [show("'a' | normpath"), 'filter: needs a newer', 'oldest'],
  [show("'a' | string | ansible.builtin.quote")],
  [show("'a' | search('a')")],
  [show("'a' | lowers")],
  [show("'a' is mathc")],
  // Another machine may have these filters, or they are far from every known name. This one lacks them, so a run skips the task.
  ...['ipv6', "ansible.builtin.json_query('a')", 'ant', 'something_else'].map((filter): WordRow => [
    `${show(`'a' | ${filter}`)}, when: "lookup('env', 'NO_SUCH_NAME') == 'yes'"`,
  ]),
  [show("'a | defualt'")],
  ['debug: {msg: "{% raw %}{{ 1 | defualt }}{% endraw %}"}'],
  ['debug: {msg: !unsafe "{{ 1 | defualt }}"}'],
  ['copy: {src: copied.j2, dest: ./a}'],
];

/** Ansible refuses a whole playbook for one of these. */
export const moduleRows: readonly WordRow[] = [
  ['lineinflie: {}', 'module: did you mean `lineinfile`?'],
  ['action: comand cmd=date', 'module: did you mean `command`?'],
  ['ansible.builtin.whatever: {}', 'module: if a collection has this module'],
  ['ansible.builtin.builtin.ping: {}', 'module: did you mean `ansible.builtin.ping`?'],
  ['ansible.buitin.ping: {}', 'module: did you mean `ansible.builtin.ping`?'],
  ['mount_facts: {}', 'module: needs a newer', 'oldest'],
  ['meta: flush_handler', 'choice: did you mean `flush_handlers`?'],
  ['meta: flush_handlers'],
  ['pint: {}'],
  ['ansible.legacy.pint: {}'],
  ['pings: {}'],
  ['fire: {}, collections: [pottery.kiln]'],
  ['user: {colour: red}, collections: [pottery.kiln]'],
  ['ansible.builtin.ini_file: {}'],
  ['mount: {}'],
];

const module = '#!/bin/sh\n# WANT_JSON\necho \'{"changed": false}\'\n';
const python =
  'from ansible.module_utils.basic import AnsibleModule\nAnsibleModule({"colour": {}}, supports_check_mode=True).exit_json()\n';
const plugin = (type: string, name: string): string =>
  `class ${type}Module:\n    def ${type.toLowerCase()}s(self):\n        return {"${name}": lambda *_: True}\n`;

/** What the rows need beside their playbook. */
export const wordFiles: Files = {
  'inventory.yaml': 'hosts: [{name: web1}]\n',
  'ansible.cfg': '[defaults]\nlibrary = more\n',
  'a.j2': 'a\n',
  'slip.j2': "{% macro one() %}{{ 'a' | lwoer }}{% endmacro %}{{ one() }}\n",
  'files/copied.j2': '{{ 1 | defualt }}\n',
  'parts/one': 'one\n',
  'library/pint': module,
  'library/getent': module,
  'more/pings': module,
  'filter_plugins/kiln.py': plugin('Filter', 'search'),
  'test_plugins/kiln.py': plugin('Test', 'mathc'),
  'roles/glaze/tasks/main.yml': '[]\n',
  'roles/glaze/filter_plugins/glaze.py': plugin('Filter', 'lowers'),
  ...Object.fromEntries(
    [
      'pottery/kiln/plugins/modules/fire.py',
      'pottery/kiln/plugins/modules/user.py',
      'community/general/plugins/modules/ini_file.py',
      'ansible/posix/plugins/modules/mount.py',
    ].map((path) => [`collections/ansible_collections/${path}`, python]),
  ),
};

/** A playbook with each task on a line of its own, from the line `firstLine` on. */
export function writePlaybook(rows: readonly WordRow[]): string {
  const tasks = rows.map(([task], index) => `  - {name: row ${index}, ${task}}\n`);
  return `- hosts: all\n  gather_facts: false\n  ignore_errors: true\n  roles: [glaze]\n  tasks:\n${tasks.join('')}`;
}

export const firstLine = 6;
