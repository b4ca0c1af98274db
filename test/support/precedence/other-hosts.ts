/** Tasks that run on one host, and set a variable for others. */
import {
  after,
  afterPlays,
  file,
  inFile,
  play,
  row,
  set,
  setFact,
  tasks,
  twoHosts,
} from './row.js';

export const otherHostRows = [
  row(
    'run_once sets a fixed value for all hosts',
    'fact',
    twoHosts,
    after(set('fact', 'run_once: true')),
  ),
  row(
    'run_once sets the value of the first host',
    'first',
    twoHosts,
    after(set('{{ y }}', 'run_once: true')),
  ),
  row(
    'run_once of a block counts for its tasks',
    'first',
    twoHosts,
    after(`{block: [${set('{{ y }}')}], run_once: true}`),
  ),
  row(
    'run_once has the condition of the first host',
    'fact',
    twoHosts,
    after(set('fact', 'run_once: true, when: y == "first"')),
  ),
  row(
    'run_once loads the file of the first host',
    'first',
    twoHosts,
    file('first'),
    file('h'),
    after('{include_vars: "{{ y }}.yml", run_once: true}'),
  ),
  row(
    'run_once reads the vars of the play',
    'play',
    twoHosts,
    after(set('{{ z }}', 'run_once: true'), 'vars: {z: play}'),
  ),
  row(
    'run_once reads what was set for the first host',
    'first',
    twoHosts,
    after(`{set_fact: {z: "{{ y }}"}}, ${set('{{ z }}', 'run_once: true')}`, 'vars: {z: play}'),
  ),
  row('`run_once: false` changes nothing', 'h', twoHosts, after(set('{{ y }}', 'run_once: false'))),
  row(
    'delegate_to alone sets the variable of the host',
    'fact',
    twoHosts,
    after(set('fact', 'delegate_to: first')),
  ),
  row(
    'delegate_facts sets it for the other host only',
    'UNSET',
    twoHosts,
    after(set('fact', 'delegate_to: first, delegate_facts: true')),
  ),
  row(
    'delegate_facts may set it from another play',
    'UNSET or fact: fact',
    twoHosts,
    afterPlays(`hosts: first, tasks: [${set('fact', 'delegate_to: h, delegate_facts: true')}]`),
  ),
  row(
    'a play for other hosts sets nothing',
    'UNSET',
    twoHosts,
    afterPlays(`hosts: first, tasks: [${setFact}]`),
  ),
  row(
    'run_once reads what an earlier play has set',
    'first',
    twoHosts,
    play(
      'tasks: [{set_fact: {z: "{{ y }}"}}]',
      `vars: {z: play}, tasks: [${set('{{ z }}', 'run_once: true')}, SHOW]`,
    ),
  ),
  row(
    'run_once does not read what a later play sets',
    'play',
    twoHosts,
    play(
      `vars: {z: play}, tasks: [${set('{{ z }}', 'run_once: true')}]`,
      'tasks: [{set_fact: {z: late}}, SHOW]',
    ),
  ),
  row(
    'delegate_facts may change what a task reads',
    'UNSET or {{ y }}: given',
    twoHosts,
    afterPlays(
      'hosts: first, tasks: [{set_fact: {y: given}, delegate_to: h, delegate_facts: true}]',
      `hosts: h, tasks: [${set('{{ y }}')}]`,
    ),
  ),
  row(
    'delegate_facts loses to a parameter',
    'parameter',
    twoHosts,
    tasks('a'),
    play(
      `pre_tasks: [${set('fact', 'delegate_to: h, delegate_facts: true')}], roles: [{role: a, x: parameter}]`,
    ),
  ),
  row(
    'delegate_facts may set it from another host of the play',
    'UNSET or fact: fact',
    twoHosts,
    after('{set_fact: {z: 1, x: fact}, delegate_to: h, delegate_facts: true, when: y == "first"}'),
  ),

  row('delegate_facts in a later play sets nothing', 'UNSET', twoHosts, {
    'site.yml': `- {hosts: h, gather_facts: false, tasks: [SHOW]}
- {hosts: first, gather_facts: false, tasks: [${set('fact', 'delegate_to: h, delegate_facts: true')}]}`,
  }),
  row(
    'only the task with delegate_facts may set it from another play',
    'UNSET or fact: fact',
    twoHosts,
    afterPlays(
      `hosts: first, tasks: [${set('own')}, ${set('fact', 'delegate_to: h, delegate_facts: true')}]`,
    ),
  ),
  row(
    'delegate_facts of a block counts for its tasks',
    'UNSET or fact: fact',
    twoHosts,
    afterPlays(
      `hosts: first, tasks: [{block: [${setFact}], delegate_to: h, delegate_facts: true}]`,
    ),
  ),
  row(
    'delegate_facts with a computed name',
    'UNSET or fact: fact',
    twoHosts,
    afterPlays(
      `hosts: first, tasks: [{set_fact: {z: 1, "{{ 'X' | lower }}": fact}, delegate_to: h, delegate_facts: true}]`,
    ),
  ),
  row(
    '`run_once: "no"` sets it only for the first host',
    'UNSET or fact: UNSET',
    twoHosts,
    after(set('fact', 'run_once: "no"')),
  ),
  row(
    '`run_once: "on"` counts as true',
    'first',
    twoHosts,
    after(set('{{ y }}', 'run_once: "on"')),
  ),
  row(
    'run_once reads the vars_files of the first host',
    'first',
    twoHosts,
    { 'v/first.yml': 'z: first', 'v/h.yml': 'z: h' },
    after(set('{{ z }}', 'run_once: true'), 'vars: {z: play}, vars_files: ["v/{{ y }}.yml"]'),
  ),
  row(
    'run_once does not read a default that a host overrides',
    'first',
    twoHosts,
    { 'roles/a/defaults/main.yml': 'y: default' },
    after(set('{{ y }}', 'run_once: true'), 'roles: [a]'),
  ),
  row(
    'run_once has the groups of the first host',
    'UNSET',
    twoHosts,
    after(set('fact', `run_once: true, when: "'g' in group_names"`)),
  ),
  row(
    'run_once includes a file only for the first host',
    'UNSET or fact: UNSET',
    twoHosts,
    inFile,
    after('{include_tasks: t.yml, run_once: true}'),
  ),
  row(
    'run_once includes a role only for the first host',
    'UNSET or fact: UNSET',
    twoHosts,
    tasks('a', setFact),
    after('{include_role: {name: a}, run_once: true}'),
  ),
  row(
    'run_once of a block counts for the file that it includes',
    'UNSET or h or first: first',
    twoHosts,
    { 't.yml': `[${set('{{ y }}')}]` },
    after('{block: [{include_tasks: t.yml}], run_once: true}'),
  ),
  row(
    'run_once of a play counts for its tasks',
    'first',
    twoHosts,
    afterPlays(`hosts: all, run_once: true, tasks: [${set('{{ y }}')}]`),
  ),
  row(
    'delegate_facts of a block counts for the file that it includes',
    'UNSET',
    twoHosts,
    inFile,
    afterPlays(
      'hosts: h, tasks: [{block: [{include_tasks: t.yml}], delegate_to: first, delegate_facts: true}]',
    ),
  ),
  row(
    'a host outside the play does not decide the file of an included role',
    'h',
    twoHosts,
    { 'roles/a/tasks/first.yml': `[${set('first')}]`, 'roles/a/tasks/h.yml': `[${set('h')}]` },
    afterPlays('hosts: h, tasks: [{include_role: {name: a, tasks_from: "{{ y }}"}}]'),
  ),
  ...[
    '{import_tasks: t.yml, delegate_to: h, delegate_facts: true}',
    '{include_tasks: {file: t.yml, apply: {delegate_to: h, delegate_facts: true}}}',
  ].map((task) =>
    row(
      `${task} may set it from another play`,
      'UNSET or fact: fact',
      twoHosts,
      inFile,
      afterPlays(`hosts: first, tasks: [${task}]`),
    ),
  ),
  ...[
    'roles: [{role: a, delegate_to: h, delegate_facts: true}]',
    'tasks: [{block: [{import_role: {name: b}}], delegate_to: h, delegate_facts: true}]',
  ].map((keys) =>
    row(
      `${keys} may set it from another play`,
      'UNSET or fact: fact',
      twoHosts,
      tasks('a', setFact),
      tasks('b', '{import_role: {name: a}}'),
      afterPlays(`hosts: first, ${keys}`),
    ),
  ),
  row(
    'a file or role beside those with delegate_facts sets nothing for other hosts',
    'UNSET',
    twoHosts,
    inFile,
    tasks('a', setFact),
    { 'u.yml': '[{set_fact: {z: 1}}]' },
    afterPlays(
      'hosts: first, roles: [a], tasks: [{import_tasks: t.yml}, {import_tasks: u.yml, delegate_to: h, delegate_facts: true}]',
    ),
  ),
  row(
    'delegate_facts in a role may set it from another play',
    'UNSET or fact: fact',
    twoHosts,
    tasks('a', set('fact', 'delegate_to: h, delegate_facts: true')),
    tasks('b', '{debug: {}}'),
    afterPlays('hosts: first, roles: [a, b]'),
  ),
];
