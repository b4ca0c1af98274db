/** What a task leaves behind for the others, and what it does not. */
import { after, defaults, file, merging, play, row, tasks, type PrecedenceRow } from './row.js';

const publicRole = 'include_role: {name: a, public: true}';

export const leftoverRows: readonly PrecedenceRow[] = [
  merging(
    row(
      'a later file of an include_vars folder replaces the map of an earlier one',
      'b',
      { 'all/a.yml': 'm: {a: 1}', 'all/b.yml': 'm: {b: 1}' },
      after(`{include_vars: {dir: "{{ playbook_dir }}/all"}}, {set_fact: {x: "{{ m | join }}"}}`),
    ),
  ),
  row(
    'old cores keep the last item of a public role',
    'UNSET or ?: last, UNSET',
    tasks('a', ''),
    after(`{${publicRole}, loop: [first, last], loop_control: {loop_var: x}}`),
  ),
  row(
    'no core exposes the vars of a block around a role',
    'UNSET',
    tasks('a', ''),
    after(`{block: [{import_role: {name: a}}, {${publicRole}}], vars: {x: block}}`),
  ),
  ...[
    ['before the include', 'UNSET or a/defaults: UNSET', 'SHOW, {include_tasks: t.yml}'],
    ['after the include', 'a/defaults', '{include_tasks: t.yml}, SHOW'],
    [
      'after a skipped include',
      'UNSET or a/defaults: UNSET',
      '{include_tasks: t.yml, when: flag is defined}, SHOW',
    ],
  ].map(([where = '', answer = '', list = '']) =>
    row(
      `a role that an included file imports, ${where}`,
      answer,
      defaults('a'),
      { 't.yml': '[{import_role: {name: a}}]' },
      play(`tasks: [${list}]`),
    ),
  ),
  row(
    'a later group_by with an open key does not change `groups` before it',
    'h',
    play(
      `tasks: [{set_fact: {x: "{{ groups.g[0] }}"}}, SHOW, {group_by: {key: "{{ item }}"}, loop: "{{ ['late'] }}"}]`,
    ),
  ),
  row(
    'a group that may be joined, and repeats a value, leaves a name in vars_files known',
    'a',
    file('a'),
    { 'inventory/group_vars/all.yml': 'y: a', 'inventory/group_vars/late.yml': 'y: a' },
    after('{group_by: {key: late}, when: flag is defined}', 'vars_files: ["{{ y }}.yml"]'),
  ),
];
