/** Modes, dotted names and lists in brackets. Each table is one project, for both `lint` and real Ansible. */
import type { Files } from '../../support/repository.js';

/** `since` means from ansible-core 2.19 on. */
type ModeVerdict = 'decimal' | 'decimal since' | 'octal';

/** The rest of a task that makes the file `@`, and means the mode 0644. For a folder, it means 0744. */
export const modes: readonly (readonly [ModeVerdict, task: string])[] = [
  ['decimal', 'file: {path: @, state: touch, mode: 644}'],
  ['decimal', 'ansible.builtin.lineinfile: {path: @, line: a, create: true, mode: 644}'],
  ['decimal', 'copy: {src: hosts.ini, dest: @/, directory_mode: 744}'],
  ['decimal', 'file: path=@ state=touch, args: {mode: 644}'],
  ['decimal', 'action: {module: file, path: @, state: touch, mode: 644}'],
  ['decimal', 'file: {path: @, state: touch, mode: "{{ of_play }}"}'],
  ['decimal', 'file: {path: @, state: touch, mode: "{{ of_role }}"}'],
  ['decimal', 'file: {path: @, state: touch, mode: "{{ of_group }}"}'],
  ['decimal', 'file: {path: @, state: touch, mode: "{{ of_host_line }}"}'],
  ['decimal', 'file: "path=@ state=touch mode={{ of_section }}"'],
  ['decimal', 'file: {path: @, state: touch, mode: "{{ item }}"}, loop: [644]'],
  ['decimal since', 'file: {path: @, state: touch, mode: "{{ alias }}"}'],
  ['decimal since', 'file: {path: @, state: touch, mode: "{{ item.mode }}"}, loop: [{mode: 644}]'],
  ['decimal since', 'file: "path=@ state=touch mode={{ item.mode }}", with_items: "{{ entries }}"'],
  ['decimal since', 'file: {path: @, state: touch, mode: "{{ item.value }}"}, with_dict: {a: 644}'],
  ['decimal since', 'file: {path: @, state: touch, mode: "{{ absent | default(644) }}"}'],
  ['octal', 'file: {path: @, state: touch, mode: "644"}'],
  ['octal', 'file: {path: @, state: touch, mode: 0644}'],
  ['octal', 'file: {path: @, state: touch, mode: 420}'],
  ['octal', 'file: path=@ state=touch mode=644'],
  ['octal', 'file: {path: @, state: touch, mode: "0{{ spared }}"}'],
  ['octal', 'file: {path: @, state: touch, mode: "{{ spared | string }}"}'],
  ['octal', 'file: {path: @, state: touch, mode: "{{ spared }}"}, vars: {spared: "0644"}'],
  ['octal', 'file: {path: @, state: touch, mode: "{{ quoted_in_ini }}"}'],
];

export const modeProject: Files = {
  'hosts.ini': 'web1 of_host_line=644 quoted_in_ini="0644"\n[all:vars]\nof_section=644\n',
  'group_vars/all.yml':
    'of_group: 644\nalias: "{{ aliased }}"\naliased: 644\nentries: [{mode: 644}]\nspared: 644\n',
  'roles/app/defaults/main.yml': 'of_role: 644\n',
  'site.yml': playbook(
    'roles: [app], vars: {of_play: 644}',
    modes.map(([, task], index) => task.replace('@', `made${index}`)),
  ),
};

/** A task, and whether it prints something else from 2.19 on. */
export const lists: readonly (readonly ['differs' | 'same', task: string])[] = [
  ['differs', 'debug: {msg: "{% for n in of_group %}<{{ n }}>{% endfor %}"}'],
  ['differs', `debug: {msg: "{{ lookup('template', 'list.j2') }}"}`],
  ['differs', 'debug: {msg: "{{ of_block | join }}"}'],
  ['differs', 'debug: {msg: "{{ of_ini | default([]) | unique }}"}'],
  ['differs', 'debug: {msg: "{{ [] | union(shop.ports) | sort }}"}'],
  ['differs', 'debug: {msg: "{{ item }}"}, loop: "{{ of_fact }}"'],
  ['differs', 'debug: {msg: "{{ item }}"}, loop: "{{ of_pair }}"'],
  ['differs', 'debug: {msg: "{{ item }}"}, loop: "{{ summand + [3] }}"'],
  ['differs', 'debug: {msg: "{{ item }}"}, with_items: "{{ alias }}"'],
  ['differs', 'debug: {msg: "{{ item }}"}, loop: "[{{ one }}]"'],
  ['differs', 'debug: {msg: "{{ item }}"}, with_items: ["[{{ one }}, 2]"]'],
  ['differs', 'debug: {msg: "{{ item }}"}, with_list: "[{{ one }}, 2]"'],
  ['differs', 'debug: {msg: "{{ item }}"}, with_indexed_items: "[{{ one }}, 2]"'],
  ['differs', 'debug: {msg: "{{ item }}"}, with_nested: ["[{{ one }}, 2]", [3]]'],
  ['differs', 'debug: {msg: "{{ item }}"}, with_together: ["[{{ one }}, 2]", [3]]'],
  ['differs', 'debug: {msg: "{{ item | join }}"}, loop: ["[{{ one }}, 2]"]'],
  [
    'differs',
    'debug: {msg: "{{ own | first }}"}, vars: {own: "{% if one %}[1]{% else %}[]{% endif %}"}',
  ],
  ['same', 'debug: {msg: "{{ spared | from_yaml | join }}"}'],
  ['same', 'debug: {msg: "{{ reparsed | join }}"}'],
  ['same', 'debug: {msg: "{{ spared | join }}"}, vars: {spared: [1]}'],
  ['same', 'debug: {msg: "{% set spared = [1] %}{{ spared | join }}"}'],
  ['same', 'debug: {msg: "{{ (tested | from_yaml if tested is string else tested) | join }}"}'],
  ['same', 'debug: {msg: "{{ item }}"}, loop: "{{ [one, 2] }}"'],
  ['same', 'debug: {msg: "{{ item }}"}, loop: ["[{{ inventory_hostname }}]"]'],
  ['same', 'debug: {msg: "{{ item }}"}, with_items: "[{{ inventory_hostname }}]"'],
  ['same', 'debug: {msg: "{{ item }}"}, with_items: "[{{ one }}] and [{{ one }}]"'],
  ['same', 'debug: {msg: "{{ heading }} {{ heading | length }}"}'],
];

const built = `"[{% for n in [1, 2] %}'a{{ n }}',{% endfor %}]"`;
const builtNames = [
  'of_group',
  'of_template',
  'summand',
  'aliased',
  'spared',
  'reparsed',
  'tested',
];

export const listProject: Files = {
  'hosts.ini': `web1\n[all:vars]\nof_ini=${built}\n`,
  'group_vars/all.yml': `${builtNames.map((name) => `${name}: ${built}\n`).join('')}one: 1
alias: "{{ aliased }}"
heading: "[{{ inventory_hostname }}]"
shop: {ports: ${built}}
of_block: |
  [
  {% for n in [1, 2] %}
    "a{{ n }}",
  {% endfor %}
  ]
`,
  'templates/list.j2': '{% for n in of_template %}<{{ n }}>{% endfor %}',
  'site.yml': playbook(
    `ignore_errors: true, pre_tasks: [{set_fact: {of_fact: ${built}, reparsed: "{{ reparsed | from_yaml }}"}}, {set_fact: 'of_pair="[{{ one }}, 2]"'}]`,
    lists.map(([, task]) => task),
  ),
};

/** A file that sets a dotted name to 2, an expression that should give that, and whether it does. */
export const dottedNames: readonly (readonly [
  'lost' | 'meant',
  file: string,
  text: string,
  expression: string,
])[] = [
  ['lost', 'hosts.ini', 'web1 shop.a=2\n', 'shop.a'],
  ['lost', 'more.ini', '[all:vars]\nshop.b=2\n', 'shop.b'],
  ['lost', 'more.yml', 'all:\n  hosts:\n    web1:\n      shop.c: 2\n', 'shop.c'],
  ['lost', 'host_vars/web1.yml', 'shop.d: 2\n', 'shop.d'],
  ['lost', 'roles/app/vars/main.yml', '"shop.e": 2\n', 'shop.e'],
  ['lost', 'roles/app/defaults/main.yml', 'cart.size.max: 2\n', 'cart.size.max'],
  ['lost', 'vars/named.yml', 'shop.f: 2\n', 'shop.f'],
  ['lost', 'vars/included.yml', 'shop.g: 2\n', 'shop.g'],
  ['meant', 'vars/mapped.yml', 'shop.h: 2\n', 'mapped.values() | first'],
  ['meant', 'group_vars/all/a.yml', 'shop.i: 2\n', "lookup('vars', 'shop.i')"],
  ['meant', 'group_vars/all/b.yml', 'shop.j: 2\n', "hostvars.web1['shop.j']"],
  [
    'meant',
    'group_vars/all/c.yml',
    'web1.example.org: 2\n',
    "lookup('vars', inventory_hostname ~ '.example.org')",
  ],
  ['meant', 'group_vars/all/d.yml', 'kernel: {vm.swappiness: 2}\n', 'kernel.values() | first'],
];

export const dottedInventories = ['-i', 'hosts.ini', '-i', 'more.ini', '-i', 'more.yml'];

export const dottedProject: Files = {
  ...Object.fromEntries(dottedNames.map(([, file, text]) => [file, text])),
  'group_vars/all/shop.yml': 'shop: {port: 80}\n',
  'site.yml': playbook(
    'roles: [app], vars_files: [vars/named.yml], pre_tasks: [{include_vars: included.yml}, {include_vars: {file: mapped.yml, name: mapped}}]',
    dottedNames.map(
      ([, , , expression]) => `debug: {msg: "is {{ (${expression}) | default(1) }}"}`,
    ),
  ),
};

/** The line of `site.yml` that has the task of a row. */
export function lineOfRow(index: number): number {
  return index + 2;
}

function playbook(keywords: string, tasks: readonly string[]): string {
  const rows = tasks.map((task, index) => `    {name: row ${index}, ${task}},\n`);
  return `- {hosts: all, gather_facts: false, ${keywords}, tasks: [\n${rows.join('')}  ]}\n`;
}
