/** The groups that tasks put the host into, and the variables of `add_host`. */
import {
  after,
  afterPlays,
  files,
  mayFail,
  mayHold,
  open,
  play,
  playsIn,
  row,
  set,
  twoHosts,
  withFacts,
  type Part,
  type PrecedenceRow,
} from './row.js';

export const inGroups = (names: string): Part =>
  Object.fromEntries(names.split(' ').map((name) => [`group_vars/${name}.yml`, `x: ${name}`]));
const joins = (title: string, answer: string, groups: string, list: string): PrecedenceRow =>
  row(title, answer, twoHosts, inGroups(groups), after(list));

const grouped = [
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
];

const adds = (
  title: string,
  answer: string,
  keys: string,
  ...parts: readonly Part[]
): PrecedenceRow => row(title, answer, twoHosts, ...parts, afterPlays(keys));
const byFirst = (task: string): string => `hosts: first, tasks: [{add_host: ${task}}]`;
const aroundReader = (task: string): Part => ({
  ...playsIn('inner.yml', 'tasks: [SHOW]'),
  'site.yml': `[{import_playbook: inner.yml}, {gather_facts: false, ${byFirst(task)}}, {import_playbook: inner.yml}]`,
});

const added = [
  ...['name', 'host', 'hostname'].map((key) =>
    adds(`add_host gives variables to its \`${key}\``, 'added', byFirst(`{${key}: h, x: added}`)),
  ),
  ...['groups', 'group', 'groupname'].map((key) =>
    adds(`add_host with \`${key}\``, 'b', byFirst(`{name: h, ${key}: "a, b"}`), inGroups('a b c')),
  ),
  adds(
    'add_host for another host',
    'UNSET',
    byFirst('{name: first, x: added, groups: a}'),
    inGroups('a'),
  ),
  adds(
    'add_host reads the first host of its play',
    'first',
    'hosts: all, tasks: [{add_host: {name: h, x: "{{ y }}"}}]',
  ),
  adds(
    'add_host runs only for the first host',
    'UNSET',
    'hosts: all, tasks: [{add_host: {name: "{{ y }}", x: added}}]',
  ),
  adds(
    'add_host with serial runs for any host',
    'UNSET or added: added',
    'hosts: all, serial: 1, tasks: [{add_host: {name: "{{ y }}", x: added}}]',
  ),
  adds(
    'add_host on localhost',
    'added',
    'hosts: localhost, tasks: [{add_host: {name: h, x: added}}]',
  ),
  adds(
    'add_host in a play without hosts',
    'UNSET or added: UNSET',
    'hosts: absent, tasks: [{add_host: {name: h, x: added}}]',
  ),
  adds(
    'add_host in a loop over a group',
    'a',
    byFirst('{name: "{{ item }}", groups: [a]}, loop: "{{ groups.g }}"'),
    inGroups('a'),
  ),
  adds('the later add_host wins', 'b', byFirst('{name: h, x: "{{ item }}"}, loop: [a, b]')),
  adds(
    'add_host that only may run',
    'UNSET or added: UNSET',
    byFirst(`{name: h, x: added}, ${mayFail}`),
  ),
  adds(
    'add_host with a name that only a run decides',
    'UNSET or added or a: added',
    byFirst(`{name: "${open}", x: added, groups: a}`),
    inGroups('a'),
  ),
  adds(
    'add_host with a name that cannot be this host',
    'UNSET',
    byFirst(`{name: "new_${open}", x: added}`),
  ),
  adds('add_host beats group_vars', 'added', byFirst('{name: h, x: added}'), inGroups('g')),
  adds(
    'add_host loses to host_vars',
    'host_vars/h',
    byFirst('{name: h, x: added}'),
    files('host_vars/h'),
  ),
  row('add_host counts in its own play', 'added', after('{add_host: {name: h, x: added}}')),
  row(
    "add_host loses to the play's vars",
    'play',
    after('{add_host: {name: h, x: added}}', 'vars: {x: play}'),
  ),
  row(
    'a play that runs twice may see the variables of add_host',
    'UNSET or added: added',
    twoHosts,
    aroundReader('{name: h, x: added}'),
  ),
  row(
    'a play that runs twice may see the groups of add_host',
    'UNSET or a: a',
    twoHosts,
    inGroups('a h'),
    aroundReader('{name: h, groups: a}'),
  ),
  row(
    'a play that runs twice sees no groups of other hosts',
    'UNSET',
    twoHosts,
    inGroups('a'),
    aroundReader('{name: new, groups: a}'),
  ),
  adds(
    'add_host with `order` runs for any host',
    'UNSET or {{ y }}: h',
    'hosts: all, order: reverse_inventory, tasks: [{add_host: {name: h, x: "{{ y }}"}}]',
  ),
  adds(
    'add_host with `serial` has a fixed value',
    'added',
    'hosts: all, serial: 1, tasks: [{add_host: {name: h, x: added}}]',
  ),
  ...(
    [
      ['when: y == "first"', 'late', '{{ y }}', 'first'],
      ['when: true', 'late', '{{ y[:0] }}any', 'UNSET or {{ y[:0] }}any: any'],
      ['when: true', 'late', 'added', 'added'],
      [mayFail, 'late', 'added', 'UNSET or added: UNSET'],
      [mayHold, '"all:!late"', 'added', 'UNSET or added: UNSET'],
    ] as const
  ).map(([keys, hosts, value, answer]) =>
    row(
      `add_host gives ${value} on ${hosts} after group_by with \`${keys}\``,
      answer,
      twoHosts,
      afterPlays(
        `hosts: all, tasks: [{group_by: {key: late}, ${keys}}]`,
        `hosts: ${hosts}, tasks: [{add_host: {name: h, x: "${value}"}}]`,
      ),
    ),
  ),
  adds(
    'add_host in a playbook that only may be imported',
    'UNSET or added: UNSET',
    `import_playbook: inner.yml, ${mayFail}`,
    playsIn('inner.yml', 'tasks: [{add_host: {name: h, x: added}}]'),
  ),
  adds(
    'add_host skips the hosts that its play excludes',
    'h',
    'hosts: "all:!other", tasks: [{add_host: {name: h, x: "{{ y }}"}}]',
  ),
  adds(
    'add_host on 127.0.0.1',
    'added',
    'hosts: [absent, 127.0.0.1], tasks: [{add_host: {name: h, x: added}}]',
  ),
  adds(
    'add_host on a host that only resembles localhost',
    'UNSET or added: UNSET',
    'hosts: [localhost2, mylocalhost], tasks: [{add_host: {name: h, x: added}}]',
  ),
  row(
    'the other arguments of add_host are variables',
    'ab-',
    after(
      `{add_host: {hostname: h, my_name: a, name_too: b}}, ${set("{{ my_name }}{{ name_too }}{{ hostname | default('-') }}")}`,
    ),
  ),
  row(
    '`host` and `group` of add_host are variables too',
    'hlate',
    after(
      `{add_host: {host: h, group: late}}, ${set("{{ host | default('-') }}{{ group | default('-') }}")}`,
    ),
  ),
];

export const groupRows = [...grouped, ...added];
