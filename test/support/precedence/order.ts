/** The order in which tasks run, and what can end or repeat them. */
import { handler, handlerRows, notify } from './handlers.js';
import { repeatRows } from './repeats.js';
import {
  after,
  afterPlays,
  inFile,
  inRole,
  isOn,
  mayFail,
  mayHold,
  needs,
  play,
  playsIn,
  row,
  set,
  setFact,
  tasks,
  twoHosts,
  vars,
} from './row.js';

const failures = [
  row(
    'a block with rescue may stop early',
    'UNSET or fact: UNSET',
    afterPlays(`hosts: all, tasks: [{block: [{fail: {}}, ${setFact}], rescue: [{debug: {}}]}]`),
  ),
  row(
    'rescue may not run',
    'UNSET or fact: UNSET',
    after(`{block: [{set_fact: {z: 1}}], rescue: [${setFact}]}`),
  ),
  row(
    'always runs despite rescue',
    'fact',
    after(`{block: [{set_fact: {z: 1}}], rescue: [{set_fact: {z: 2}}], always: [${setFact}]}`),
  ),
  row(
    'a block with only always runs',
    'fact',
    after(`{block: [${setFact}], always: [{set_fact: {z: 1}}]}`),
  ),
  row('always comes after the block', 'b', after(`{always: [${set('b')}], block: [${set('a')}]}`)),
  row(
    'always may not run in a block with rescue',
    'UNSET or fact: fact',
    after(
      `{block: [{block: [{set_fact: {z: 2}}], always: [${setFact}]}], rescue: [{set_fact: {z: 1}}]}`,
    ),
  ),
  ...['import_tasks', 'include_tasks'].map((action) =>
    row(
      `rescue counts for the file of ${action}`,
      'UNSET or fact: UNSET',
      inFile,
      after(`{block: [{set_fact: {z: 1}}], rescue: [{${action}: t.yml}]}`),
    ),
  ),
  ...['end_host', 'end_play', 'end_batch'].map((word) =>
    row(
      `the tasks after ${word} may not run`,
      'a or b: a',
      afterPlays(`hosts: all, tasks: [${set('a')}, {meta: ${word}, ${mayHold}}, ${set('b')}]`),
    ),
  ),
  row(
    'end_host in a role ends the play',
    'UNSET or fact: UNSET',
    tasks('a', `{meta: end_host, ${mayHold}}`),
    afterPlays(`hosts: all, roles: [a], tasks: [${setFact}]`),
  ),
  row(
    'end_host whose condition fails ends nothing',
    'fact',
    isOn,
    afterPlays(`hosts: all, tasks: [{meta: end_host, when: not active}, ${setFact}]`),
  ),
  row(
    'end_play for another host ends the play',
    'UNSET or fact: UNSET',
    twoHosts,
    afterPlays(`hosts: all, tasks: [{meta: end_play, when: y == "first"}, ${setFact}]`),
  ),
  row(
    'another meta task ends nothing',
    'a',
    afterPlays(`hosts: all, tasks: [{meta: flush_handlers}, ${set('a')}, {meta: end_host}]`),
  ),
];

const order = [
  row(
    'pre_tasks come before roles',
    'fact',
    inRole,
    play(`roles: [a], pre_tasks: [${set('pre')}], tasks: [SHOW]`),
  ),
  row('roles come before tasks', 'task', inRole, after(set('task'), 'roles: [a]')),
  row(
    'tasks come before post_tasks',
    'post',
    afterPlays(`hosts: all, post_tasks: [${set('post')}], tasks: [${setFact}]`),
  ),
  row(
    'a dependency comes before its role',
    'b',
    inRole,
    needs('b', 'a'),
    tasks('b', set('b')),
    play('roles: [b], tasks: [SHOW]'),
  ),
  row(
    'a task after the reader only may count',
    'UNSET or fact: UNSET',
    play(`tasks: [SHOW, ${setFact}]`),
  ),
  row(
    'a handler may run',
    'fact or handler: handler',
    afterPlays(`hosts: all, tasks: [${setFact}, ${notify}], handlers: [${handler}]`),
  ),
  row(
    'a handler of a role may run after later tasks',
    'fact or handler: handler',
    tasks('a', notify),
    { 'roles/a/handlers/main.yml': `[${handler}]` },
    afterPlays(`hosts: all, roles: [a], tasks: [${setFact}]`),
  ),
  row(
    'a handler may run before a role',
    'UNSET or handler: handler',
    tasks('a'),
    play(`pre_tasks: [${notify}], roles: [a], handlers: [${handler}]`),
  ),
  row(
    'a handler may decide a later condition',
    'UNSET or fact: UNSET',
    isOn,
    after(
      `${notify}, {meta: flush_handlers}, ${set('fact', 'when: active')}`,
      'handlers: [{name: later, set_fact: {active: false}}]',
    ),
  ),
  row(
    'a handler may include tasks',
    'UNSET or fact: fact',
    inFile,
    afterPlays(`hosts: all, tasks: [${notify}], handlers: [{name: later, include_tasks: t.yml}]`),
  ),
  row(
    'a role that is named again is skipped',
    'b',
    inRole,
    tasks('b', set('b')),
    play('roles: [a, b, a], tasks: [SHOW]'),
  ),
  row(
    'a dependency that is named again is skipped',
    'b',
    inRole,
    tasks('b', set('b')),
    needs('b', 'a'),
    needs('c', 'a'),
    play('roles: [b, c], tasks: [SHOW]'),
  ),
  row(
    'a role with other parameters runs again',
    'fact',
    inRole,
    tasks('b', set('b')),
    play('roles: [{role: a, n: 1}, b, {role: a, n: 2}], tasks: [SHOW]'),
  ),
  row(
    'a role with the same parameters is skipped',
    'b',
    inRole,
    tasks('b', set('b')),
    play('roles: [{role: a, n: v, m: 1}, b, {name: a, m: 1, n: "v"}], tasks: [SHOW]'),
  ),
  row(
    'a role that allows duplicates runs again',
    'fact',
    inRole,
    { 'roles/a/meta/main.yml': 'allow_duplicates: true' },
    tasks('b', set('b')),
    play('roles: [a, b, a], tasks: [SHOW]'),
  ),
  row(
    'a role that was skipped may run at its next entry',
    'b or fact: fact',
    inRole,
    tasks('b', set('b')),
    needs('c', 'a'),
    play('roles: [{role: c, when: false}, b, a], tasks: [SHOW]'),
  ),
  row(
    'a handler of a role may decide a value in a later play',
    'UNSET or {{ y }}: handler',
    tasks('a', notify),
    { 'roles/a/handlers/main.yml': '[{name: later, set_fact: {y: handler}}]' },
    play('roles: [a], tasks: [{set_fact: {y: task}}]', `tasks: [${set('{{ y }}')}, SHOW]`),
  ),
  row(
    'an included role runs again',
    'fact',
    inRole,
    after(`{include_role: {name: a}}, ${set('b')}, {include_role: {name: a}}`),
  ),
  row(
    'a file that includes itself ends with its last task',
    'b',
    { 't.yml': `[${set('a')}, {include_tasks: t.yml, ${mayFail}}, ${set('b')}]` },
    afterPlays('hosts: all, tasks: [{include_tasks: t.yml}]'),
  ),
  row(
    'a playbook that is imported again runs again',
    'inner',
    playsIn('inner.yml', 'tasks: [{set_fact: {y: inner}}]'),
    afterPlays(
      'import_playbook: inner.yml',
      'hosts: all, tasks: [{set_fact: {y: between}}]',
      'import_playbook: inner.yml',
      `hosts: all, tasks: [${set('{{ y }}')}]`,
    ),
  ),
  row(
    'a play that runs twice may see what comes between',
    'UNSET or fact: fact',
    playsIn('inner.yml', 'tasks: [SHOW]'),
    {
      'site.yml': `[{import_playbook: inner.yml}, {hosts: all, gather_facts: false, tasks: [${setFact}]}, {import_playbook: inner.yml}]`,
    },
  ),
  row(
    'the tasks below the handlers are no handlers',
    'b',
    after(`${set('a')}, ${set('b')}`, 'handlers: [{name: later, set_fact: {z: 1}}]'),
  ),
  row(
    'the tasks above the handlers are no handlers',
    'b',
    play(`tasks: [${set('a')}, ${set('b')}, SHOW], handlers: [{name: later, set_fact: {z: 1}}]`),
  ),
  row(
    'a value that no task sees is no doubt',
    'a',
    play(`tasks: [${set('a')}, SHOW, ${set('b')}, ${set('a')}]`),
  ),
  row(
    'a role that is skipped still runs its dependencies',
    'fact',
    inRole,
    { 'roles/a/meta/main.yml': 'allow_duplicates: true' },
    tasks('b', set('b')),
    needs('c', 'a'),
    tasks('c', '{set_fact: {z: 1}}'),
    play('roles: [c, b, c], tasks: [SHOW]'),
  ),
  row(
    'a role that tags have left out may run at its next entry',
    'b or fact: fact',
    inRole,
    tasks('b', set('b')),
    needs('c', 'a'),
    play('roles: [{role: c, tags: [never]}, b, a], tasks: [SHOW]'),
  ),
  row(
    'a role whose tasks were skipped may run at its next entry',
    'b or fact: fact',
    tasks('a', set('fact', 'when: active')),
    tasks('b', '{set_fact: {x: b, active: true}}'),
    play('vars: {active: false}, roles: [a, b, a], tasks: [SHOW]'),
  ),
  row(
    'a role that includes itself ends with its last task',
    'b',
    tasks('a', `${set('a')}, {include_role: {name: a}, ${mayFail}}, ${set('b')}`),
    afterPlays('hosts: all, roles: [a]'),
  ),
  row(
    'a file that is included twice runs in order',
    'b',
    { 't.yml': `[${set('a')}, ${set('b')}]` },
    afterPlays('hosts: all, tasks: [{include_tasks: t.yml}, {include_tasks: t.yml}]'),
  ),
  row(
    'a task has what was set after the first one',
    'late',
    afterPlays(`hosts: all, tasks: [{debug: {}}, {set_fact: {y: late}}, ${set('{{ y }}')}]`),
  ),
  row(
    'the tasks of a play have what was set after its roles',
    'fact',
    tasks('a', '{debug: {}}'),
    after(setFact, 'roles: [a]'),
  ),
  row(
    'a dependency of an included role does not run again',
    'between',
    tasks('a', set('a')),
    needs('b', 'a'),
    after(`${set('between')}, {include_role: {name: b}}`, 'roles: [a]'),
  ),
];

export const orderRows = [
  ...failures,
  ...order,
  ...handlerRows,
  row(
    'a task beats a loop before it whose items are not known',
    'last',
    isOn,
    inFile,
    after(
      `{include_tasks: t.yml, loop: "{{ [(ansible_facts.peers | default(hostvars)).h.word] }}"}, ${set('last')}`,
    ),
  ),
  row(
    'a role has a doubt that later tasks settle',
    'a or b: b',
    tasks('a'),
    play(
      `pre_tasks: [${set('a')}, ${set('b', mayHold)}], roles: [a], tasks: [${set('a')}, {debug: {}}]`,
    ),
  ),
  row(
    'a task that sets another variable leaves the doubt',
    'a or b: b',
    after(`${set('a')}, ${set('b', mayHold)}, {set_fact: {z: 1}}`),
  ),
  row(
    'a role that a later role includes in public gives nothing yet',
    'UNSET',
    tasks('r'),
    tasks('b', '{include_role: {name: a, public: true}}'),
    vars('a'),
    play('roles: [r, b], tasks: [{debug: {}}]'),
  ),
  ...repeatRows,
];
