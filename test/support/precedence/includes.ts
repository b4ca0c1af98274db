/** What blocks and includes give to their tasks, and which maps are merged. */
import {
  after,
  file,
  mayFail,
  mayHold,
  merging,
  play,
  row,
  set,
  setFact,
  tasks,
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
];
