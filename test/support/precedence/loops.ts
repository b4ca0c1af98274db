/** The rounds of loops, and what `set_fact` computes. */
import {
  after,
  files,
  hostY,
  mayFail,
  open,
  play,
  row,
  set,
  setFact,
  typed,
  withFacts,
  type PrecedenceRow,
} from './row.js';

const copies = `[${set('{{ y }}')}]`;
const data = typed(
  '',
  'vars: {y: host, list: [a, b], nested: [[a, b]], empty: [], map: {a: one, b: two}}',
);
const inLoop = (value: string, keys: string, answer: string): PrecedenceRow =>
  row(`\`${value}\` with \`${keys}\``, answer, data, after(set(value, keys)));

const loops = [
  row(
    'a round reads what the last one has set, although a parameter outranks it',
    'pab',
    play('roles: [{role: a, x: p}]', 'tasks: [SHOW]'),
    { 'roles/a/tasks/main.yml': `[${set('{{ x }}{{ item }}', 'loop: [a, b]')}]` },
  ),
  inLoop('{{ item }}', 'loop: [a, b]', 'b'),
  inLoop('{{ item }}', 'loop: "{{ list }}"', 'b'),
  inLoop('{{ item }}', 'loop: [a, "{{ y }}"]', 'host'),
  inLoop('{{ item }}', 'loop: [a, b], when: item == "a"', 'a'),
  inLoop('fact', 'loop: "{{ empty }}"', 'UNSET'),
  inLoop('{{ item }}', 'with_items: [c, [a, b]]', 'b'),
  inLoop('{{ item }}', 'with_items: "{{ nested }}"', 'b'),
  inLoop('{{ item }}', 'with_items: ["{{ list }}"]', 'b'),
  inLoop('{{ item }}', 'with_items: "{{ y }}"', 'host'),
  inLoop(
    'fact',
    'with_items: ["{{ (ansible_facts.peers | default(hostvars)).h.empty }}"]',
    'UNSET or fact: UNSET',
  ),
  inLoop('fact', 'with_items: ["{{ (ansible_facts.peers | default(hostvars)).h.y }}.yml"]', 'fact'),
  inLoop('fact', 'loop: ["{{ (ansible_facts.peers | default(hostvars)).h.empty }}"]', 'fact'),
  inLoop('{{ item[0] }}', 'with_list: [[cd, b]]', 'cd'),
  inLoop('{{ item[0] }}', 'loop: [[cd, b]]', 'cd'),
  inLoop('{{ item.key }}-{{ item.value }}', 'with_dict: "{{ map }}"', 'b-two'),
  inLoop('{{ item.key }}', 'with_ansible.builtin.dict: {c: 1}', 'c'),
  inLoop(
    'fact',
    'with_dict: "{{ (ansible_facts.peers | default(hostvars)).h.map }}"',
    'UNSET or fact: fact',
  ),
  inLoop('{{ item[0] }}', 'with_nested: [[a, b], [c]]', 'b'),
  inLoop('fact', 'with_fileglob: ["*.absent"]', 'UNSET'),
  inLoop(
    'fact',
    'loop: "{{ (ansible_facts.peers | default(hostvars)).h.empty }}"',
    'UNSET or fact: UNSET',
  ),
  inLoop('{{ y }}', 'loop: [a], loop_control: {loop_var: y}', 'a'),
  inLoop('{{ item }}-{{ at }}', 'loop: [a, b], loop_control: {index_var: at}', 'b-1'),
  inLoop('{{ y }}', 'loop_control: {loop_var: y}', 'host'),
  row(
    'set_fact in a loop reads its earlier rounds',
    'abc or a: abc',
    after(`${set('a')}, ${set('{{ x }}{{ item }}', 'loop: [b, c]')}`),
  ),
  row(
    'a condition in a loop reads the earlier rounds',
    'b or a: b',
    after(`${set('a')}, ${set('{{ item }}', 'loop: [b, c], when: x == "a"')}`),
  ),
  row(
    'a condition may hold only in a later round',
    'c or a: c',
    after(`${set('a')}, ${set('{{ item }}', 'loop: [b, c], when: item == "b" or x == "b"')}`),
  ),
  row(
    'set_fact reads the value that it replaces',
    'ab or a: ab',
    after(`${set('a')}, ${set('{{ x }}b')}`),
  ),
  row(
    'the item of an include beats set_fact',
    'a',
    { 't.yml': '[SHOW]' },
    play(`tasks: [${setFact}, {include_tasks: t.yml, loop: [a], loop_control: {loop_var: x}}]`),
  ),
  row(
    'the item of a task counts only there',
    'UNSET or ?: UNSET',
    after('{debug: {}, loop: [a], loop_control: {loop_var: x}}'),
  ),
  row(
    'an item that only a run decides',
    'UNSET or ?: a',
    data,
    { 't.yml': '[SHOW]' },
    play(
      'tasks: [{include_tasks: t.yml, loop: "{{ (ansible_facts.peers | default(hostvars)).h.list[:1] }}", loop_control: {loop_var: x}}]',
    ),
  ),
  ...['include_tasks: t.yml', 'include_role: {name: a}'].flatMap((action) =>
    (
      [
        ['loop: [a, b]', 'b'],
        ['loop: [a, b], when: y == "a"', 'a'],
        ['loop: []', 'UNSET'],
        ['loop: [a, "{{ (ansible_facts.peers | default(hostvars)).h.y }}"]', 'a or {{ y }}: host'],
        ['loop: "{{ (ansible_facts.peers | default(hostvars)).h.list }}"', 'UNSET or {{ y }}: b'],
      ] as const
    ).map(([keys, answer]) =>
      row(
        `\`${action}\` with \`${keys}\``,
        answer,
        data,
        { 't.yml': copies, 'roles/a/tasks/main.yml': copies },
        after(`{${action}, ${keys}, loop_control: {loop_var: y}}`),
      ),
    ),
  ),
  row(
    'include_vars in a loop loads each file',
    'a',
    files('a b'),
    after('{include_vars: "{{ item }}.yml", loop: [b, a]}'),
  ),
  inLoop(
    '{{ item }}',
    'with_items: [a, "{{ (ansible_facts.peers | default(hostvars)).h.empty }}"]',
    'UNSET or {{ item }}: a',
  ),
  inLoop('fact', `with_items: ["a${open}", "${open}-${open}"]`, 'fact'),
  inLoop('fact', 'with_items: "{{ map }}"', 'UNSET or fact: fact'),
  row(
    'one of several facts reads its earlier rounds',
    'abc or a: abc',
    after(`${set('a')}, {set_fact: {z: 1, x: "{{ x }}{{ item }}"}, loop: [b, c]}`),
  ),
  row(
    'loop_var means nothing without a loop',
    'UNSET',
    after('{debug: {}, loop_control: {loop_var: x}}'),
  ),
  row(
    'an item that only a run decides, beside its index',
    `UNSET or ${open}: host`,
    data,
    { 't.yml': '[SHOW]' },
    play(
      `tasks: [{include_tasks: t.yml, loop: ["${open}"], loop_control: {loop_var: x, index_var: at}}]`,
    ),
  ),
];

const computed = [
  row(
    'set_fact evaluates its value at once',
    'host',
    data,
    after(`${set('{{ y }}')}, {set_fact: {y: late}}`),
  ),
  row('set_fact as key=value', 'host and', data, after(`{set_fact: "z=1 x='{{ y }} and'"}`)),
  row(
    'set_fact with its full name',
    'fact',
    after('{ansible.builtin.set_fact: {x: fact, cacheable: false}}'),
  ),
  row('set_fact through `action`', 'fact', after('{action: set_fact x=fact}')),
  row('set_fact through `module`', 'fact', after('{local_action: {module: set_fact, x: fact}}')),
  row('set_fact through `args`', 'fact', after('{set_fact: {z: 1}, args: {x: fact}}')),
  row(
    'set_fact with the value of a fact',
    'UNSET or {{ ansible_system }}: Linux',
    withFacts(set('{{ ansible_system }}')),
  ),
  row('set_fact with a default', 'fallback', after(set("{{ flag | default('fallback') }}"))),
  row('set_fact with a longer word', 'not yes', after(set('not yes'))),
  row(
    'set_fact with a computed name',
    'fact',
    after('{set_fact: {"{{ key }}": fact}}', 'vars: {key: x}'),
  ),
  row(
    'set_fact that computes another name',
    'UNSET',
    after('{set_fact: {"{{ key }}": fact}}', 'vars: {key: z}'),
  ),
  row(
    'set_fact with the names of a loop',
    'one',
    after('{set_fact: {"{{ item.key }}": "{{ item.value }}"}, with_dict: {x: one, z: two}}'),
  ),
  row(
    'set_fact with a name that only a run decides',
    'a or ?: a',
    typed('', 'vars: {y: host}'),
    after(`${set('a')}, {set_fact: {"{{ (ansible_facts.peers | default(hostvars)).h.y }}": fact}}`),
  ),
  row(
    'set_fact with a name that cannot be this one',
    'UNSET',
    data,
    after('{set_fact: {"z_{{ (ansible_facts.peers | default(hostvars)).h.y }}": fact}}'),
  ),
  row(
    'set_fact reads a default that nothing overrides',
    'default',
    { 'roles/a/defaults/main.yml': 'y: default' },
    after(set('{{ y }}'), 'roles: [a]'),
  ),
  row(
    'set_fact reads the inventory above a default',
    'host',
    data,
    { 'roles/a/defaults/main.yml': 'y: default' },
    after(set('{{ y }}'), 'roles: [a]'),
  ),
  row(
    'set_fact reads what beats a possible value',
    'late',
    after(`{set_fact: {y: early}, ${mayFail}}, {set_fact: {y: late}}, ${set('{{ y }}')}`),
  ),
  row('set_fact with a text that starts like a boolean', 'no more', after(set('no more'))),
  row(
    'older cores turn `yes` into a boolean',
    'UNSET or {{ z }}!: True!, yes!',
    after(`{set_fact: {z: "yes"}}, ${set('{{ z }}!')}`),
  ),
  row(
    'all arguments of set_fact but `cacheable` are variables',
    'abcd-',
    after(
      `{set_fact: {host: a, is_cacheable: b, cacheable_too: c, module: d, cacheable: false}}, ${set("{{ host }}{{ is_cacheable }}{{ cacheable_too }}{{ module }}{{ cacheable | default('-') }}")}`,
    ),
  ),
  row(
    '`module` is no variable',
    'none',
    after(`{action: {module: set_fact, z: 1}}, ${set("{{ module | default('none') }}")}`),
  ),
  row('set_fact with quotes in key=value', 'a b', after(`{set_fact: "y='c d' x=\\"a b\\" z=e"}`)),
  row('set_fact with single quotes in key=value', 'a b', after(`{set_fact: "x='a b' z=e"}`)),
  row(
    'set_fact with a name whose start and end overlap in this one',
    'UNSET',
    hostY,
    after(`{set_fact: {"x${open}x": fact}}`),
  ),
  row(
    'set_fact with a name whose middle and end overlap in this one',
    'UNSET',
    hostY,
    after(`{set_fact: {"${open}x${open}x": fact}}`),
  ),
];

export const loopRows = [
  ...loops,
  ...computed,
  row(
    'the index of a loop that is not known may be any',
    'UNSET or fact: fact',
    data,
    after(
      set(
        'fact',
        'loop: "{{ (ansible_facts.peers | default(hostvars)).h.list }}", loop_control: {index_var: at}, when: at == 1',
      ),
    ),
  ),
  row(
    'include_vars in a loop may repeat the word `file`',
    'b',
    files('a b'),
    after('{include_vars: {file: "{{ item.file }}.yml"}, loop: [{file: a}, {file: b}]}'),
  ),
  row(
    'set_fact with a name whose known part rules this one out',
    'UNSET',
    hostY,
    after(`{set_fact: {"{{ z }}${open}": fact}}`, 'vars: {z: other_}'),
  ),
];
