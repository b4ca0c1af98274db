/** What blocks and includes give to their tasks, and which maps are merged. */
import {
  after,
  file,
  hostY,
  isOn,
  mayFail,
  mayHold,
  merging,
  open,
  play,
  row,
  set,
  setFact,
  tasks,
  twoHosts,
  typed,
  vars,
} from './row.js';

const shows = { 't.yml': '[SHOW]' };
const only = (list: string) => play(`tasks: [${list}]`);
const copies = `[${set('{{ y }}')}]`;

const given = [
  ...['{include_vars: ../f.yml}', '{include_tasks: u.yml}'].map((task) =>
    row(
      `a folder that a template names has a file with ${task}`,
      'f',
      file('f'),
      {
        'a/t.yml': '[{debug: {}}]',
        'b/t.yml': `[${task}]`,
        'b/u.yml': '[{include_vars: ../f.yml}]',
      },
      play('vars: {folder: b}, tasks: [{include_tasks: "{{ folder }}/t.yml"}, SHOW]'),
    ),
  ),
  row(
    'the vars of a block reach its tasks',
    'block',
    vars('a'),
    play('roles: [a], tasks: [{block: [SHOW], vars: {x: block}}]'),
  ),
  row(
    'the vars of an inner block beat those of the outer',
    'inner',
    only('{block: [{block: [SHOW], vars: {x: inner}}], vars: {x: outer}}'),
  ),
  row(
    'the vars of a block lose to include_vars',
    'f',
    file('f'),
    only('{include_vars: f.yml}, {block: [SHOW], vars: {x: block}}'),
  ),
  row(
    'the vars of one task only may count for the play',
    'UNSET or task: UNSET',
    after('{debug: {}, vars: {x: task}}'),
  ),
  row(
    'the vars of one include only may count for the play',
    'fact or include: fact',
    { 't.yml': '[{debug: {}}]' },
    after(`${setFact}, {include_tasks: t.yml, vars: {x: include}}`),
  ),
  row(
    'the vars of import_tasks lose to set_fact',
    'fact',
    shows,
    only(`${setFact}, {import_tasks: t.yml, vars: {x: import}}`),
  ),
  row(
    'the vars of include_tasks beat those of a block in the file',
    'include',
    { 't.yml': '[{block: [SHOW], vars: {x: block}}]' },
    only('{include_tasks: t.yml, vars: {x: include}}'),
  ),
  row(
    'the vars of import_tasks lose to those of a block in the file',
    'block',
    { 't.yml': '[{block: [SHOW], vars: {x: block}}]' },
    only('{import_tasks: t.yml, vars: {x: import}}'),
  ),
  row(
    'the vars of an inner include beat those of the outer',
    'inner',
    shows,
    { 'u.yml': '[{include_tasks: t.yml, vars: {x: inner}}]' },
    only('{include_tasks: u.yml, vars: {x: outer}}'),
  ),
  row(
    'the vars of apply reach the tasks',
    'apply',
    shows,
    only('{include_tasks: {file: t.yml, apply: {vars: {x: apply}}}}'),
  ),
  row(
    'the vars of apply lose to set_fact',
    'fact',
    shows,
    only(`${setFact}, {include_tasks: {file: t.yml, apply: {vars: {x: apply}}}}`),
  ),
  row(
    'the vars of apply reach a role',
    'apply',
    vars('a'),
    tasks('a'),
    only('{include_role: {name: a, apply: {vars: {x: apply}}}}'),
  ),
  row(
    'the vars of include_role do not outlast it',
    'UNSET',
    tasks('a', '{debug: {}}'),
    after('{include_role: {name: a}, vars: {x: include}}'),
  ),
  ...[
    'include_tasks: t.yml',
    'import_tasks: t.yml',
    'include_role: {name: a}',
    'import_role: {name: a}',
  ].map((action) =>
    row(
      `set_fact reads the vars of \`${action}\``,
      'given',
      { 't.yml': copies, 'roles/a/tasks/main.yml': copies },
      after(`{${action}, vars: {y: given}}`, 'vars: {y: play}'),
    ),
  ),
  row(
    'set_fact reads the parameter of its role',
    'given',
    { 'roles/a/tasks/main.yml': copies },
    play('roles: [{role: a, y: given}], tasks: [SHOW]'),
  ),
  row(
    'a parameter beats what only may be set',
    'parameter',
    tasks('a'),
    play(`pre_tasks: [${set('fact', mayHold)}], roles: [{role: a, x: parameter}]`),
  ),
  row(
    'set_fact beats a later include_vars',
    'fact',
    file('f'),
    after(`${setFact}, {include_vars: f.yml}`),
  ),
  row(
    'an include_vars that only may run loses to set_fact',
    'fact',
    file('f'),
    after(`${setFact}, {include_vars: f.yml, ${mayHold}}`),
  ),
];

const keys = "{{ m | sort | join('+') }}";
const maps = {
  ...typed('', 'vars: {m: {host: 1}}'),
  'f.yml': 'm: {file: 1}',
  'e.yml': 'm: {early: 1}',
};

const merged = [
  row(
    'include_vars is merged with the inventory',
    'early+file+host',
    maps,
    after(`{include_vars: e.yml}, {include_vars: f.yml}, ${set(keys)}`),
  ),
  row(
    'set_fact replaces an earlier one',
    'b+host',
    maps,
    after(`{set_fact: {m: {a: 1}}}, {set_fact: {m: {b: 1}}}, ${set(keys)}`),
  ),
  row(
    'the vars of blocks replace each other',
    'b+host',
    maps,
    after(`{block: [${set(keys, 'vars: {m: {b: 1}}')}], vars: {m: {a: 1}}}`),
  ),
  row(
    'a map that only may be merged is not known',
    `UNSET or ${keys}: a+file+host`,
    maps,
    after(`{include_vars: f.yml, ${mayHold}}, {set_fact: {m: {a: 1}}}, ${set(keys)}`),
  ),
  row(
    'a text replaces what only may be set, also where maps are merged',
    'late',
    after(`{set_fact: {y: early}, ${mayFail}}, {set_fact: {y: late}}, ${set('{{ y }}')}`),
  ),
  row(
    'a map that only may be set leaves the earlier one uncertain',
    `UNSET or ${keys}: a+host`,
    maps,
    after(`{set_fact: {m: {a: 1}}}, {set_fact: {m: {b: 1}}, ${mayFail}}, ${set(keys)}`),
  ),
].map(merging);

export const includeRows = [
  ...given,
  ...merged,
  row(
    'a map replaces one that only may be set',
    'a',
    maps,
    after(`{include_vars: f.yml, ${mayHold}}, {set_fact: {m: {a: 1}}}, ${set(keys)}`),
  ),
  row(
    'the condition of a block is checked again in the file that it includes',
    'a',
    { 't.yml': `[{set_fact: {x: a, go: false}}, ${set('b')}]` },
    after('{block: [{include_tasks: t.yml}], when: go}', 'vars: {go: true}'),
  ),
  row(
    'the condition of a role is checked again in the file that it includes',
    'a',
    tasks('a', '{include_tasks: t.yml}'),
    { 'roles/a/tasks/t.yml': `[{set_fact: {x: a, go: false}}, ${set('b')}]` },
    play('vars: {go: true}, roles: [{role: a, when: go}], tasks: [SHOW]'),
  ),
  row(
    'the condition of an include is not checked again in the file that this includes',
    'b',
    {
      'u.yml': '[{include_tasks: t.yml}]',
      't.yml': `[{set_fact: {x: a, go: false}}, ${set('b')}]`,
    },
    after('{include_tasks: u.yml, when: go}', 'vars: {go: true}'),
  ),
  row(
    'the condition of apply is checked again in a nested include',
    'a',
    {
      'u.yml': '[{include_tasks: t.yml}]',
      't.yml': `[{set_fact: {x: a, go: false}}, ${set('b')}]`,
    },
    after('{include_tasks: {file: u.yml, apply: {when: go}}}', 'vars: {go: true}'),
  ),
  row(
    'the condition of a block is checked again in the role that it includes',
    'a',
    tasks('a', `{set_fact: {x: a, go: false}}, ${set('b')}`),
    after('{block: [{include_role: {name: a}}], when: go}', 'vars: {go: true}'),
  ),
  row(
    'the vars of include_tasks beat the parameter of its role',
    'include',
    tasks('a', '{include_tasks: t.yml, vars: {y: include}}'),
    { 'roles/a/tasks/t.yml': copies },
    play('roles: [{role: a, y: parameter}], tasks: [SHOW]'),
  ),
  row(
    'only the names among the arguments of include_role decide what it runs',
    'fact',
    tasks('a', setFact),
    isOn,
    after(
      '{include_role: {name: "{{ z }}", rolespec_validate: "{{ (ansible_facts.peers | default(hostvars)).h.active }}"}}',
      'vars: {z: a}',
    ),
  ),
  row(
    'include_role with a `role` that only a run decides',
    'UNSET or fact: fact',
    hostY,
    tasks('xa', setFact),
    after(`{include_role: {role: "x${open}"}}`),
  ),
  row(
    'the file of import_role does not depend on what tasks set',
    'one',
    twoHosts,
    { 'roles/a/tasks/one.yml': `[${set('one')}]`, 'roles/a/tasks/h.yml': `[${set('h')}]` },
    after(
      '{set_fact: {z: "{{ y }}"}}, {import_role: {name: a, tasks_from: "{{ z }}"}}',
      'vars: {z: one}',
    ),
  ),
  row(
    'a task outside roles has no role_path',
    'UNSET or {{ role_path | default(role_name) | default(y) }}: a',
    hostY,
    after(set('{{ role_path | default(role_name) | default(y) }}')),
  ),
  row(
    'vars_files reads playbook_dir through a variable, and after a file that is not known',
    'f',
    hostY,
    file('f'),
    { 'v/a.yml': 'w: 1' },
    play(
      `vars: {z: "{{ playbook_dir }}/f"}, vars_files: ["v/${open}.yml", "{{ z }}.yml"], tasks: [SHOW]`,
    ),
  ),
  merging(
    row(
      'a text leaves no doubt of what only may be set before it, where maps are merged',
      'late',
      after(`${set('early', mayHold)}, ${set('late')}`),
    ),
  ),
  ...Object.entries({
    'on the next line': '- set_fact: {w: 1}\n- include_tasks:\n    "{{ z }}"',
    'in a folded text': '- include_tasks: >-\n    {{ z }}',
    'as `file`': '- include_tasks:\n    file: "{{ z }}"',
    'as a quoted key': '- {"include_tasks" : "{{ z }}"}',
    'after `action`': '- action:\n    module: include_tasks\n    file:\n      "{{ z }}"',
    'as a role': '- include_role:\n    public: false\n    name: "{{ r }}"',
    'as a role in a folded text': '- include_role:\n    name: >-\n      {{ r }}',
    'as a role after a long `apply`':
      '- include_role:\n    apply:\n      tags:\n        - a\n        - b\n        - c\n    name: "{{ r }}"',
  }).map(([title, text]) =>
    row(
      `a role leads to other tasks by a template ${title}`,
      'fact',
      { 'roles/a/tasks/main.yml': text, 'other/b/tasks/main.yml': `[${setFact}]` },
      play(
        'vars: {r: other/b, z: "{{ playbook_dir }}/other/b/tasks/main.yml"}, roles: [a], tasks: [SHOW]',
      ),
    ),
  ),
];
