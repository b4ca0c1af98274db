/** The groups that tasks put the host into. */
import {
  after,
  files,
  mayFail,
  mayHold,
  merging,
  open,
  play,
  playsIn,
  row,
  set,
  twoHosts,
  typed,
  withFacts,
  type Part,
  type PrecedenceRow,
} from './row.js';

export const inGroups = (names: string): Part =>
  Object.fromEntries(names.split(' ').map((name) => [`group_vars/${name}.yml`, `x: ${name}`]));
const joins = (title: string, answer: string, groups: string, list: string): PrecedenceRow =>
  row(title, answer, twoHosts, inGroups(groups), after(list));

export const groupRows = [
  row(
    'a group_by that runs twice names another group the second time',
    'in_b',
    inGroups('in_a in_b'),
    { 't.yml': '[{group_by: {key: "in_{{ z }}"}}]' },
    after(`{set_fact: {z: a}}, {include_tasks: t.yml}, {set_fact: {z: b}}, {include_tasks: t.yml}`),
  ),
  row(
    'a group_by that only may run can make a group of the host deeper',
    'z or g: g',
    {
      'inventory/inventory.yaml':
        '#!/usr/bin/env inventory-script\nplugin: inventory-script\ntags: {g: {}, z: {}}\nhosts: [{name: h, tags: [g, z]}]',
    },
    inGroups('g z'),
    after(`{group_by: {key: g, parents: [outer]}, ${mayHold}}`),
  ),
  joins(
    'group_by counts in its own play',
    'in_h',
    'in_h in_first',
    '{group_by: {key: "in_{{ y }}"}}',
  ),
  joins('group_by as key=value', 'in_h', 'in_h in_first', '{group_by: "key=in_{{ y }}"}'),
  joins(
    'group_by replaces spaces on older cores',
    'UNSET or a-b: a-b, UNSET',
    'a-b',
    '{group_by: {key: a b}}',
  ),
  joins('group_by that is skipped', 'UNSET', 'a', '{group_by: {key: a}, when: y == "first"}'),
  joins('group_by that only may run', 'UNSET or a: a', 'a', `{group_by: {key: a}, ${mayHold}}`),
  joins(
    'a group that may be joined loses by its name',
    'g',
    'a g',
    `{group_by: {key: a}, ${mayHold}}`,
  ),
  joins(
    'a group that may be joined wins by its name',
    'g or z: z',
    'z g',
    `{group_by: {key: z}, ${mayHold}}`,
  ),
  joins('group_by in a loop', 'b', 'a b c', '{group_by: {key: "{{ item }}"}, loop: [b, a]}'),
  joins('group_by joins the parents', 'p', 'p q', '{group_by: {key: a, parents: [p]}}'),
  joins(
    'group_by with a list of parents from a template',
    'q',
    'p q',
    `{group_by: {key: a, parents: "{{ ['p', 'q'] }}"}}`,
  ),
  joins(
    'a child beats the parent that group_by gives it',
    'a',
    'a p',
    '{group_by: {key: a, parents: p}}',
  ),
  joins(
    'group_by with a parent that only a run decides',
    'UNSET or in_h or a: a',
    'a in_h',
    `{group_by: {key: a, parents: ["in_${open}"]}}`,
  ),
  joins(
    'group_by with a key that only a run decides',
    'UNSET or in_h or in_first: in_h',
    'in_h in_first out',
    `{group_by: {key: "in_${open}"}}`,
  ),
  joins('group_by with run_once', 'UNSET or a: UNSET', 'a', '{group_by: {key: a}, run_once: true}'),
  joins('group_by can join a group of the inventory', 'other', 'other', '{group_by: {key: other}}'),
  row(
    'group_by with a fact',
    'UNSET or os_Linux or os_BSD: os_Linux',
    inGroups('os_Linux os_BSD a'),
    withFacts('{group_by: {key: "os_{{ ansible_system }}"}}'),
  ),
  row(
    'group_by after the reader only may count',
    'UNSET or a: UNSET',
    inGroups('a'),
    play('tasks: [SHOW, {group_by: {key: a}}]'),
  ),
  row(
    'a name reads the variables of a joined group',
    'a',
    files('a b'),
    { 'group_vars/late.yml': 'z: a' },
    after('{group_by: {key: late}}, {include_vars: "{{ z }}.yml"}'),
  ),
  row(
    'a value is not known if a group that may be joined sets it',
    'UNSET or {{ z }}: late',
    { 'group_vars/all.yml': 'z: all', 'group_vars/late.yml': 'z: late' },
    after(`{group_by: {key: late}, ${mayHold}}, ${set('{{ z }}')}`),
  ),
  ...(
    [
      ['', 'late', 'fact'],
      [mayHold, 'late', 'UNSET or fact: fact'],
      [mayHold, 'g', 'fact'],
      [mayHold, 'absent', 'UNSET'],
    ] as const
  ).map(([keys, group, answer]) =>
    row(
      `\`${group}\` in group_names after group_by ${keys}`,
      answer,
      after(
        `{group_by: {key: late}, ${keys}}, ${set('fact', `when: "'${group}' in group_names"`)}`,
      ),
    ),
  ),
  row(
    'a play that runs twice may have joined a group in between',
    'UNSET or a: a',
    inGroups('a b'),
    playsIn('inner.yml', 'tasks: [SHOW]'),
    {
      'site.yml':
        '[{import_playbook: inner.yml}, {hosts: all, gather_facts: false, tasks: [{group_by: {key: a}}]}, {import_playbook: inner.yml}]',
    },
  ),
  row(
    'a group that group_by fills is not known in `groups`',
    'UNSET or fact: fact',
    twoHosts,
    play(
      'tasks: [{group_by: {key: "in_{{ y }}"}}]',
      `tasks: [${set('fact', `when: "groups.in_h == ['h']"`)}, SHOW]`,
    ),
  ),
  {
    ...joins(
      'group_by applies force_valid_group_names',
      'a_b',
      'a-b a_b',
      '{group_by: {key: a-b}}',
    ),
    env: { ANSIBLE_TRANSFORM_INVALID_GROUP_CHARS: 'silently' },
  },
  row(
    'a group that may be joined has a file with errors',
    'all or ?: all',
    inGroups('all'),
    { 'group_vars/late.yml': 'x: [' },
    after(`{group_by: {key: late}, ${mayFail}}`),
  ),
  row(
    'group_names is known if the host may only join a group that it has',
    'g',
    after(`{group_by: {key: g}, ${mayHold}}, ${set('{{ group_names[0] }}')}`),
  ),
  row(
    'a file with errors, of a group that may be joined, may set what a task reads',
    'UNSET or {{ z }} or ?: all',
    { 'group_vars/all.yml': 'z: all', 'group_vars/late.yml': 'z: [' },
    after(`{group_by: {key: late}, ${mayFail}}, ${set('{{ z }}')}`),
  ),
  ...(
    [
      ['groups.all | length == 2', '{group_by: {key: late}}', 'fact'],
      ['groups.all | length == 2', '{add_host: {name: new}}', 'UNSET or fact: UNSET'],
      ['groups.g | length == 1', '{add_host: {name: new}}', 'fact'],
      ['groups.g | length == 1', '{add_host: {name: g}}', 'fact'],
      ['not groups.ungrouped', '{add_host: {name: new}}', 'UNSET or fact: UNSET'],
      ['groups.all | length == 2', '{add_host: {host: new}}', 'UNSET or fact: UNSET'],
      ['groups.all | length == 2', '{add_host: {hostname: new}}', 'UNSET or fact: UNSET'],
      ['groups.g | length == 1', '{add_host: {name: new, group: "a, g"}}', 'UNSET or fact: UNSET'],
      ['groups.g | length == 1', '{add_host: {name: new, groupname: g}}', 'UNSET or fact: UNSET'],
      ['groups.g | length == 1', '{group_by: {key: a, parents: g}}', 'UNSET or fact: UNSET'],
      ['groups.g | length == 1', '{group_by: {key: g}}', 'UNSET or fact: UNSET'],
    ] as const
  ).map(([condition, task, answer]) =>
    row(
      `\`${condition}\` after ${task}`,
      answer,
      twoHosts,
      after(`${task}, ${set('fact', `when: ${condition}`)}`),
    ),
  ),
  row(
    'a group is not known in `groups` after group_by has filled its child',
    'UNSET or fact: fact',
    typed('tags: {g: {}, child: {includes: [top]}, top: {}}'),
    after(`{group_by: {key: child}}, ${set('fact', `when: "'h' in groups.top"`)}`),
  ),
  row('a later play does not change `groups`', 'fact', twoHosts, {
    'site.yml': `- {hosts: h, gather_facts: false, tasks: [${set('fact', 'when: groups.g | length == 1')}, SHOW]}
- {hosts: first, gather_facts: false, tasks: [{group_by: {key: g}}]}`,
  }),
  row(
    'a group_by with a template in an earlier play changes `groups`',
    'UNSET or fact: UNSET',
    twoHosts,
    play(
      'vars: {z: g}, tasks: [{debug: {}}, {debug: {}}, {group_by: {key: "{{ z }}"}}]',
      `tasks: [${set('fact', 'when: groups.g | length == 1')}, SHOW]`,
    ),
  ),
  joins(
    'a group that may be joined beats its parent',
    'UNSET or a or p: a',
    'a p',
    `{group_by: {key: a, parents: p}, ${mayHold}}`,
  ),
  joins(
    'a group that may be joined wins by the depth that its parent gives it',
    'g or a: a',
    'a g',
    `{group_by: {key: a, parents: p}, ${mayHold}}`,
  ),
  joins(
    'a group whose name only a run decides wins by the depth that its parent gives it',
    'g or a_h: a_h',
    'a_h g',
    `{group_by: {key: "a_${open}", parents: p}}`,
  ),
  merging(
    row(
      'a lower group that may be joined may add keys to a map that a task reads',
      'UNSET or fact: fact',
      { 'group_vars/g.yml': 'z: {own: 1}', 'group_vars/a.yml': 'z: {more: 1}' },
      after(`{group_by: {key: a}, ${mayHold}}, ${set('fact', 'when: z.more is defined')}`),
    ),
  ),
  row(
    'a group that may be joined may change what a task reads, by the depth that its parent gives it',
    'UNSET or {{ z }}: a',
    { 'group_vars/g.yml': 'z: g', 'group_vars/a.yml': 'z: a' },
    after(`{group_by: {key: a, parents: p}, ${mayHold}}, ${set('{{ z }}')}`),
  ),
  joins(
    'the second group that a host joins gives it its parent',
    'p',
    'p',
    '{group_by: {key: a}}, {group_by: {key: b, parents: p}}, {include_vars: {file: "group_vars/{{ x }}.yml"}}',
  ),
  joins(
    'only group_by takes `key` for a group',
    'UNSET',
    'a',
    '{set_fact: {key: a}}, {group_by: {key: b}}',
  ),
  joins(
    'only add_host takes `group` for a group',
    'UNSET',
    'a',
    '{set_fact: {host: h, group: a}}, {add_host: {name: first}}',
  ),
  joins(
    'the parent `all` is not among group_names',
    'a+g',
    'z',
    `{group_by: {key: a, parents: all}}, ${set("{{ group_names | join('+') }}")}`,
  ),
  joins(
    'add_host with a known and an unknown group in one text',
    'a or in_h: in_h',
    'a in_h out',
    `{add_host: {name: h, groups: "a,in_${open}"}}`,
  ),
  joins(
    'a comma in a template does not separate groups',
    'UNSET or in_h: in_h',
    'in_h out',
    `{add_host: {name: h, groups: "in_{{ (ansible_facts.peers | default(hostvars)).h.y | replace('a', 'b') }}"}}`,
  ),
  joins(
    'a task does not change the groups that its own condition reads',
    'a',
    'a',
    '{add_host: {name: h, groups: a}, when: groups.g | length == 1 and groups.a is undefined or groups.all | length == 2}',
  ),
  row(
    'a group that may be joined changes only what it sets',
    'all',
    { 'group_vars/all.yml': 'z: all', 'group_vars/late.yml': 'w: late' },
    after(`{group_by: {key: late}, ${mayHold}}, ${set('{{ z }}')}`),
  ),
  row(
    'one of two groups that may be joined changes what a task reads',
    'UNSET or {{ z }}: b',
    { 'group_vars/all.yml': 'z: all', 'group_vars/a.yml': 'w: a', 'group_vars/b.yml': 'z: b' },
    after(`{group_by: {key: "{{ item }}"}, loop: [a, b], ${mayHold}}, ${set('{{ z }}')}`),
  ),
  ...(
    [
      ['a, b, c, d', 'fact'],
      ['a, b, c, d, e', 'UNSET or fact: fact'],
    ] as const
  ).map(([groups, answer]) =>
    joins(
      `a parent is in group_names while the host may join ${groups}`,
      answer,
      'z',
      `{group_by: {key: child, parents: p}}, {group_by: {key: "{{ item }}"}, loop: [${groups}], ${mayHold}}, ${set('fact', `when: "'p' in group_names"`)}`,
    ),
  ),
  row(
    'a handler with group_by may have changed `groups`',
    'UNSET or fact: UNSET',
    twoHosts,
    after(
      `{set_fact: {w: 1}, changed_when: true, notify: later}, {meta: flush_handlers}, ${set('fact', 'when: groups.g | length == 1')}`,
      'vars: {z: g}, handlers: [{name: later, group_by: {key: "{{ z }}"}}]',
    ),
  ),
  ...[
    '{group_by: {key: a, parents: [b]}}',
    '{add_host: {name: h, groups: [a, b]}}',
    '{add_host: {name: "{{ item }}", groups: "{{ item }}b"}, loop: [new, h]}',
    '{add_host: {name: h, groups: "{{ item }}"}, loop: [a, b]}',
  ].map((task) =>
    row(
      `a play that runs twice may see each group of ${task}`,
      task.includes('}}b') ? 'UNSET or hb: hb' : 'UNSET or b: b',
      inGroups(task.includes('}}b') ? 'hb' : 'b'),
      playsIn('inner.yml', 'tasks: [SHOW]'),
      {
        'site.yml': `[{import_playbook: inner.yml}, {hosts: all, gather_facts: false, tasks: [${task}]}, {import_playbook: inner.yml}]`,
      },
    ),
  ),
];
