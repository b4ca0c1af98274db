/** The groups and variables of `add_host`. */
import { inGroups } from './groups.js';
import {
  after,
  afterPlays,
  files,
  mayFail,
  mayHold,
  open,
  playsIn,
  row,
  set,
  twoHosts,
  type Part,
  type PrecedenceRow,
} from './row.js';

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

export const addedHostRows = [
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
    'UNSET',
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
    'UNSET or h or first: h',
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
      ['when: true', 'late', '{{ y[:0] }}any', 'any'],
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
    'UNSET',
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
  row(
    'add_host runs for the next host if a group keeps the first out of the play',
    'added',
    twoHosts,
    afterPlays(
      'hosts: first, tasks: [{group_by: {key: late}}]',
      'hosts: "all:!late", tasks: [{add_host: {name: "{{ y }}", x: added}}]',
    ),
  ),
  adds(
    'add_host runs for the first host that includes its file',
    'added',
    'hosts: all, tasks: [{include_tasks: t.yml, when: y == "h"}]',
    { 't.yml': '[{add_host: {name: h, x: added}}]' },
  ),
  adds(
    'add_host runs in a file that only a later host names',
    'added',
    'hosts: all, tasks: [{include_tasks: "t/{{ y }}.yml"}]',
    { 't/first.yml': '[{debug: {}}]', 't/h.yml': '[{add_host: {name: h, x: added}}]' },
  ),
  adds(
    'add_host runs for the next host if the first has ended',
    'UNSET or added: added',
    'hosts: all, tasks: [{meta: end_host, when: y == "first"}, {add_host: {name: "{{ y }}", x: added}}]',
  ),
  adds(
    'add_host runs for the items of each host that includes its file',
    'UNSET or added: added',
    'hosts: all, tasks: [{include_tasks: t.yml, loop: ["{{ y }}"]}]',
    { 't.yml': '[{add_host: {name: "{{ item }}", x: added}}]' },
  ),
  adds(
    'add_host runs only for the first host if all include its file',
    'UNSET',
    'hosts: all, tasks: [{include_tasks: t.yml, loop: [1]}]',
    { 't.yml': '[{add_host: {name: "{{ y }}", x: added}}]' },
  ),
  adds(
    'add_host does not run for a host that skips its file',
    'UNSET',
    `hosts: all, tasks: [{include_tasks: t.yml, when: 'y == "first" and flag is undefined'}]`,
    { 't.yml': '[{add_host: {name: "{{ y }}", x: added}}]' },
  ),
  row(
    'add_host runs for the first of many hosts that include its file',
    'added',
    {
      'inventory/inventory.yaml':
        '#!/usr/bin/env inventory-script\nplugin: inventory-script\nhosts: [{name: "a[1:9]"}, {name: h}]',
      't.yml': '[{add_host: {name: "{{ inventory_hostname }}", x: added}}]',
    },
    afterPlays('hosts: all, tasks: [{include_tasks: t.yml, when: inventory_hostname == "h"}]'),
  ),
  adds(
    'add_host on localhost does not read a value that a task has replaced',
    'added',
    'hosts: localhost, vars: {z: first}, tasks: [{set_fact: {z: h}}, {add_host: {name: "{{ z }}", x: added}}]',
  ),
  ...Object.entries({
    first: 'added',
    'first, serial: 1': 'added',
  }).map(([hosts, answer]) =>
    adds(
      `add_host on ${hosts} is in a file that only the variables of the host lead to`,
      answer,
      `hosts: ${hosts}, tasks: [{include_tasks: "t/{{ z }}.yml"}]`,
      {
        'group_vars/other.yml': 'z: deep/add',
        't/deep/add.yml': '[{add_host: {name: h, x: added}}]',
      },
    ),
  ),
  adds(
    'add_host with `serial` replaces what an earlier file may have added',
    'last',
    'hosts: all, serial: 1, tasks: [{include_tasks: t.yml, when: y == "h"}, {add_host: {name: h, x: last}}]',
    { 't.yml': '[{add_host: {name: h, x: added}}]' },
  ),
];
