/** What is too long to follow, or may repeat, leaves a doubt. */
import {
  after,
  hostY,
  inRole,
  needs,
  open,
  play,
  row,
  set,
  setFact,
  tasks,
  type Part,
} from './row.js';

const afterHosts = (count: number): Part => ({
  'inventory/inventory.yaml': `#!/usr/bin/env inventory-script
plugin: inventory-script
hosts: [{name: "a[1:${count}]"}, {name: h}]`,
});
const onH = (...list: readonly string[]): Part => ({
  'site.yml': [...list, 'hosts: h, tasks: [SHOW]']
    .map((keys) => `- {gather_facts: false, ${keys}}`)
    .join('\n'),
});

export const limitRows = [
  row(
    'a loop with too many items',
    'UNSET or {{ item }}: last',
    after(set('{{ item }}', `loop: [${'a, '.repeat(500)}last]`)),
  ),
  row(
    'a file that a guess in a guess names again',
    'last or UNREAD: last',
    hostY,
    {
      'd/a.yml': `[{include_tasks: "../e/${open}.yml"}]`,
      'd/b.yml': `[{include_tasks: "../e/${open}.yml"}]`,
      'e/a.yml': `[${setFact}]`,
    },
    after(`{include_tasks: "d/${open}.yml"}, ${set('last')}`),
  ),
  row(
    'a file that two guesses name runs in order',
    'last',
    hostY,
    { 'd/a.yml': `[${setFact}]` },
    after(`{include_tasks: "d/${open}.yml"}, {include_tasks: "d/${open}.yml"}, ${set('last')}`),
  ),
  row(
    'a role that is included below a role that includes it runs in order',
    'last',
    tasks('a', `{include_role: {name: a, tasks_from: other}}, ${set('last')}`),
    { 'roles/a/tasks/other.yml': `[${setFact}]` },
    play('roles: [a], tasks: [SHOW]'),
  ),
  row(
    'a loop with the most items that are followed',
    'last',
    after(set('{{ item }}', `loop: [${'a, '.repeat(499)}last], when: item == "last"`)),
  ),
  row(
    'a play with more than a hundred tasks runs in order',
    'last',
    after(`${'{set_fact: {z: 1}}, '.repeat(101)}${setFact}, ${set('last')}`),
  ),
  row(
    'the files that a guess in a guess names once run in order',
    'last',
    hostY,
    {
      'd/a.yml': `[{include_tasks: "../e/${open}.yml"}]`,
      'e/a.yml': `[${setFact}, {include_tasks: ../t.yml}]`,
      'e/b.yml': `[${setFact}, {include_tasks: ../t.yml}]`,
      't.yml': `[${setFact}]`,
    },
    after(`{include_tasks: "d/${open}.yml"}, ${set('last')}`),
  ),
  row(
    'a dependency that allows duplicates runs again after many entries',
    'fact',
    inRole,
    { 'roles/a/meta/main.yml': 'allow_duplicates: true' },
    tasks('b', set('b')),
    needs('c', 'a'),
    play(
      `roles: [${[1, 2, 3, 4, 5, 6, 7, 8].map((n) => `{role: c, n: ${n}}`).join(', ')}, b, {role: c, n: 9}], tasks: [SHOW]`,
    ),
  ),
  row(
    'a dependency without duplicates is skipped after many entries',
    'b',
    inRole,
    { 'roles/a/meta/main.yml': 'dependencies: []' },
    tasks('b', set('b')),
    needs('c', 'a'),
    play(
      `roles: [${[1, 2, 3, 4, 5, 6, 7, 8].map((n) => `{role: c, n: ${n}}`).join(', ')}, b, {role: c, n: 9}], tasks: [SHOW]`,
    ),
  ),
  row(
    'add_host with `serial` is certain on a host that comes after many others',
    'added',
    afterHosts(50),
    onH('hosts: h, serial: 1, tasks: [{add_host: {name: h, x: added}}]'),
  ),
  ...(
    [
      [7, '{{ inventory_hostname }}', 'added'],
      [8, '{{ inventory_hostname }}', 'added'],
      [49, 'h', 'added'],
      [50, 'h', 'added'],
    ] as const
  ).map(([count, name, answer]) =>
    row(
      `add_host for ${name} runs on the only host of a new group, after ${count} other hosts`,
      answer,
      afterHosts(count),
      onH(
        'hosts: h, tasks: [{group_by: {key: late}}]',
        `hosts: late, tasks: [{add_host: {name: "${name}", x: added}}]`,
      ),
    ),
  ),
  ...Object.entries({ 8: 'UNSET', 9: 'UNSET' }).map(([count, answer]) =>
    row(
      `add_host is in a file that only the second of ${count} other hosts includes`,
      answer,
      afterHosts(Number(count)),
      { 't.yml': '[{add_host: {name: "{{ inventory_hostname }}", x: added}}]' },
      onH('hosts: all, tasks: [{include_tasks: t.yml, when: inventory_hostname == "a2"}]'),
    ),
  ),
  row(
    'add_host with `serial` is in a file that only the variables of many hosts lead to',
    'added',
    afterHosts(9),
    { 'group_vars/all.yml': 'z: t/add.yml', 't/add.yml': '[{add_host: {name: h, x: added}}]' },
    onH('hosts: "a*", serial: 5, tasks: [{include_tasks: "{{ z }}"}]'),
  ),
];
