/** The plays that apply to the host. */
import { inGroups } from './groups.js';
import {
  after,
  afterPlays,
  mayFail,
  mayHold,
  open,
  row,
  set,
  setFact,
  twoHosts,
  typed,
  type PrecedenceRow,
} from './row.js';

const may = (seen: string): string => `UNSET or fact: ${seen}`;
const matches = (pattern: string, answer: string, earlier = ''): PrecedenceRow =>
  row(
    `hosts: ${pattern} ${earlier}`,
    answer,
    twoHosts,
    afterPlays(`hosts: all, tasks: [${earlier}]`, `hosts: ${pattern}, tasks: [${setFact}]`),
  );
const late = (keys = ''): string => `{group_by: {key: late, parents: [top]}, ${keys}}`;
const byName = `{group_by: {key: "in_${open}"}}`;
const anyGroup = '{group_by: {key: "{{ (ansible_facts.peers | default(hostvars)).h.y | upper }}"}}';
const addToAny =
  '{add_host: {name: h, groups: "{{ (ansible_facts.peers | default(hostvars)).h.y | upper }}"}}';
const ofFact = '{group_by: {key: "{{ ansible_system }}"}, ignore_errors: true}';
const alone = {
  'inventory/inventory.yaml':
    '#!/usr/bin/env inventory-script\nplugin: inventory-script\nhosts: [{name: h}]',
};

export const patternRows = [
  matches('[other, g]', 'fact'),
  matches('"all:!g"', 'UNSET'),
  matches('"!other"', 'fact'),
  matches('"g:&other"', 'UNSET'),
  matches('"&g"', 'fact'),
  matches('"~^h"', 'fact'),
  matches('"{{ target }}", vars: {target: g}', 'fact'),
  matches('"{{ target }}", vars: {target: [other]}', 'UNSET'),
  matches(`"{{ target | default('other') }}"`, 'UNSET'),
  matches('"{{ groups.g }}"', 'fact'),
  matches(`"{{ groups['g'] | random }}"`, may('fact')),
  matches('"{{ groups.other | random }}"', 'UNSET'),
  matches(`"{{ ['g'] | random }}"`, may('fact')),
  matches(`"o{{ ['ther'] | random }}"`, 'UNSET'),
  matches('late', 'fact', late()),
  matches('top', 'fact', late()),
  matches('"la*"', 'fact', late()),
  matches('"x*"', 'UNSET', late()),
  matches('"late[0]"', may('UNSET'), late()),
  matches('"all:!late"', 'UNSET', late()),
  matches('absent', 'UNSET', late()),
  matches('late', 'UNSET', late('when: y == "first"')),
  matches('late', may('fact'), late(mayHold)),
  matches('"g:&late"', may('fact'), late(mayHold)),
  matches('"all:!late"', may('fact'), late(mayFail)),
  matches('in_h', may('fact'), byName),
  matches('"in_*"', may('fact'), byName),
  matches('"~in_."', may('fact'), byName),
  matches('"out_*"', 'UNSET', byName),
  matches('other', 'UNSET', byName),
  matches('other', may('UNSET'), anyGroup),
  matches('first', 'UNSET', anyGroup),
  matches('late', 'fact', '{add_host: {name: h, groups: late}}'),
  row(
    'a play for a group has its variables, even if the host only may join it',
    'late',
    inGroups('late'),
    {
      'site.yml': `- {hosts: all, gather_facts: false, tasks: [${late(mayHold)}]}\n- {hosts: late, gather_facts: false, tasks: [SHOW]}`,
    },
  ),
  matches('"late[0:1]"', may('fact'), late()),
  matches('"~^x"', 'UNSET', late()),
  matches('late', 'fact', `${late(mayFail)}, ${late()}`),
  matches('localhost', 'UNSET', anyGroup),
  matches('"all:!localhost"', 'fact', anyGroup),
  matches('"x*"', may('UNSET'), anyGroup),
  matches('Linux', may('UNSET'), ofFact),
  matches('other', 'UNSET', ofFact),
  matches('other', 'UNSET', `{add_host: {name: h, groups: "new_${open}"}}`),
  matches('other', 'UNSET', addToAny),
  matches('empty', may('UNSET'), addToAny),
  matches(
    'other',
    may('fact'),
    `{add_host: {name: h, groups: "{{ (ansible_facts.peers | default(hostvars)).h.flag | default('other') }}"}}`,
  ),
  matches(`"{{ groups[ 'other' ]|random }}"`, 'UNSET'),
  matches(`"{{ (groups['other'] + groups['g']) | shuffle }}"`, may('fact')),
  matches(`"{{ (groups.other + ['h']) | shuffle }}"`, may('fact')),
  matches(`"{{ 'h' | random }}"`, may('fact')),
  matches(`[absent, "{{ groups.g | random }}"]`, may('fact')),
  ...(
    [
      ['', 'fact'],
      [late(), 'UNSET'],
      [late(mayFail), may('fact')],
      [`${late(mayFail)}, ${late()}`, 'UNSET'],
    ] as const
  ).map(([earlier, answer]) =>
    row(
      `hosts: ungrouped ${earlier}`,
      answer,
      alone,
      afterPlays(`hosts: all, tasks: [${earlier}]`, `hosts: ungrouped, tasks: [${setFact}]`),
    ),
  ),
  row(
    'a host that joins a group leaves `ungrouped`',
    'late',
    alone,
    after(`{group_by: {key: late}}, ${set("{{ group_names | join('+') }}")}`),
  ),
  ...(
    [
      ['"late:absent"', 'late'],
      ['"g:&late"', 'late'],
      ['"late:z"', 'UNSET or late or z: late'],
      ['"la*"', 'UNSET or late or z: late'],
    ] as const
  ).map(([hosts, answer]) =>
    row(
      `what a play for ${hosts} knows of the groups that the host may join`,
      answer,
      inGroups(answer === 'late' ? 'late' : 'late z'),
      {
        'site.yml': `- {hosts: all, gather_facts: false, tasks: [${late(mayHold)}, {group_by: {key: z}, ${mayFail}}]}\n- {hosts: ${hosts}, gather_facts: false, tasks: [SHOW]}`,
      },
    ),
  ),
  ...['loop: [[other]]', 'with_list: [[other]]', 'vars: {item: [other]}'].map((keys) =>
    matches('other', may('fact'), `{add_host: {name: h, groups: "{{ item | random }}"}, ${keys}}`),
  ),
  matches(
    'other',
    'UNSET',
    '{add_host: {name: h, groups: "{{ item | random }}"}, loop: [[late]], name: other}',
  ),
  matches('empty', may('UNSET'), ofFact),
  matches('"{{ [1] | random | string }}"', may('UNSET')),
  matches(`"{{ groups['other'] | random }}"`, 'UNSET'),
  matches(`'~h|\\N{COMMA}'`, may('fact')),
  matches('"all:!late"', may('UNSET'), `${late(mayHold)}, {group_by: {key: z}}`),
  ...(
    [
      ['late', 'fact'],
      ['other', 'UNSET or fact: UNSET'],
    ] as const
  ).map(([group, answer]) =>
    row(
      `\`groups\` after a variable has put the hosts into ${group}`,
      answer,
      twoHosts,
      after(
        `{group_by: {key: "{{ z }}"}}, ${set('fact', `when: "groups.other == ['first']"`)}`,
        `vars: {z: ${group}}`,
      ),
    ),
  ),
  matches('"all:!ungrouped"', 'fact', anyGroup),
  matches(`"all:!{{ ['other'] | random }}"`, may('fact')),
  matches('"all:!in_h"', may('UNSET'), byName),
  matches(
    '"o*"',
    may('UNSET'),
    `{add_host: {name: h, groups: "{{ item | random }}"}, loop: [[late], [other]], when: "item[0] == 'late' or flag is defined"}`,
  ),
  ...(
    [
      ['{group_by: {key: child}}', 'fact'],
      [
        `{group_by: {key: "chi{{ (ansible_facts.peers | default(hostvars)).h.end }}"}}`,
        may('fact'),
      ],
    ] as const
  ).map(([task, answer]) =>
    row(
      `a play for the parent of a group of the inventory, after ${task}`,
      answer,
      typed(
        'tags: {g: {}, top: {order: 1}, child: {includes: [top], order: 2}}',
        'vars: {end: ld}',
      ),
      afterPlays(`hosts: all, tasks: [${task}]`, `hosts: top, tasks: [${setFact}]`),
    ),
  ),
  matches('"~(?!h)first"', 'UNSET'),
  matches('"all[0]"', 'UNSET', '{group_by: {key: other, parents: [all]}}'),
  matches('"all[0]"', 'UNSET', anyGroup),
  matches('"{{ target }}", vars: {target: []}', 'UNSET'),
  matches('"g[-1]"', may('UNSET'), '{add_host: {name: new, groups: g}}'),
  matches('"all[-1]"', may('UNSET'), '{add_host: {name: new}}'),
  matches('"g[0]"', 'fact', '{add_host: {name: new, groups: g}}'),
  row(
    'a host that has joined a group is not in a play that requires `ungrouped`',
    'UNSET',
    alone,
    afterPlays(`hosts: all, tasks: [${late()}]`, `hosts: "all:&ungrouped", tasks: [${setFact}]`),
  ),
  row(
    'a host that joins a group loses the variables of `ungrouped`',
    'UNSET',
    alone,
    inGroups('ungrouped'),
    after('{group_by: {key: late}}'),
  ),
  row(
    'the hosts of a play come before its own group_by',
    'fact',
    twoHosts,
    afterPlays(`hosts: "{{ groups.g }}", tasks: [${setFact}, {group_by: {key: g}}]`),
  ),
  matches('"g[-1]"', 'fact', '{add_host: {name: new, groups: other}}'),
  matches('"other[-1]"', 'UNSET', '{add_host: {name: new, groups: other}}'),
  row(
    'an index of two digits from the end may name another host after add_host',
    may('UNSET'),
    {
      'inventory/inventory.yaml':
        '#!/usr/bin/env inventory-script\nplugin: inventory-script\nhosts: [{name: h}, {name: "a[1:9]"}]',
    },
    afterPlays(
      'hosts: h, tasks: [{add_host: {name: new}}]',
      `hosts: "all[-10]", tasks: [${setFact}]`,
    ),
  ),
];
