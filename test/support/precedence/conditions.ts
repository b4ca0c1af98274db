/** Whether a task runs for the host, and so whether what it sets is certain. */
import {
  after,
  afterPlays,
  defaults,
  inFile,
  inRole,
  isOn,
  mayFail,
  mayHold,
  needs,
  onHost,
  play,
  playsIn,
  row,
  set,
  setFact,
  twoHosts,
  vars,
  withFacts,
  type Part,
  type PrecedenceRow,
} from './row.js';

/** Each place that can have a keyword for the task that sets `x`. */
const places: Readonly<Record<string, (keys: string) => Part>> = {
  'a task': (keys) => after(set('fact', keys)),
  'a block': (keys) => after(`{block: [{block: [${setFact}]}], ${keys}}`),
  import_tasks: (keys) => ({ ...inFile, ...after(`{import_tasks: t.yml, ${keys}}`) }),
  include_tasks: (keys) => ({ ...inFile, ...after(`{include_tasks: t.yml, ${keys}}`) }),
  apply: (keys) => ({ ...inFile, ...after(`{include_tasks: {file: t.yml, apply: {${keys}}}}`) }),
  import_role: (keys) => ({ ...inRole, ...after(`{import_role: {name: a}, ${keys}}`) }),
  include_role: (keys) => ({ ...inRole, ...after(`{include_role: {name: a}, ${keys}}`) }),
  'an entry of roles': (keys) => ({
    ...inRole,
    ...play(`roles: [{role: a, ${keys}}], tasks: [SHOW]`),
  }),
  'a dependency': (keys) => ({
    ...inRole,
    ...needs('b', `{role: a, ${keys}}`),
    ...play('roles: [b], tasks: [SHOW]'),
  }),
};

const keywords = [
  ['when: active', 'fact'],
  ['when: not active', 'UNSET'],
  [mayHold, 'UNSET or fact: fact'],
  ['tags: [never]', 'UNSET or fact: UNSET'],
  ['tags: [some]', 'fact'],
] as const;

const inherited = Object.entries(places).flatMap(([place, write]) =>
  keywords.map(([keys, answer]) => row(`\`${keys}\` on ${place}`, answer, isOn, write(keys))),
);

/** No condition of `import_playbook` is evaluated. */
const imported = keywords.map(([keys, answer]) =>
  row(
    `\`${keys}\` on import_playbook`,
    keys.endsWith('active') ? `UNSET or fact: ${answer}` : answer,
    isOn,
    playsIn('inner.yml', `tasks: [${setFact}]`),
    afterPlays(`import_playbook: inner.yml, ${keys}`),
  ),
);

const onTask = (keys: string, answer: string): PrecedenceRow =>
  row(`a task with \`${keys}\``, answer, isOn, after(set('fact', keys)));

const conditions = [
  onTask('when: true', 'fact'),
  onTask('when: false', 'UNSET'),
  onTask('when: [active, word == "text"]', 'fact'),
  onTask('when: [flag is undefined, not active]', 'UNSET'),
  onTask('when: [flag is defined, active]', 'UNSET or fact: UNSET'),
  onTask('when: "flag | default(false)"', 'UNSET or fact: UNSET'),
  onTask('when: "{{ active }}"', 'fact'),
  onTask(`when: "'g' in group_names"`, 'fact'),
  onTask(`when: "'h' not in groups.g"`, 'UNSET'),
  onTask('when: inventory_hostname != "h"', 'UNSET'),
  onTask('when: ansible_host is defined', 'fact'),
  onTask('when: hostvars.h.active', 'fact'),
  onTask('when: (ansible_facts.peers | default(hostvars)).h.active', 'UNSET or fact: fact'),
  onTask('when: active, vars: {active: false}', 'UNSET'),
  onTask('tags: "some,never"', 'UNSET or fact: UNSET'),
  onTask('tags: [nevertheless]', 'fact'),
  onTask(`tags: ["{{ 'some' }}"]`, 'UNSET or fact: fact'),
  onTask('failed_when: false', 'fact'),
  onTask('failed_when: true, ignore_errors: true', 'UNSET or fact: UNSET'),
  row(
    'a condition on a fact',
    'UNSET or fact: fact',
    withFacts(set('fact', 'when: ansible_system == "Linux"')),
  ),
  row(
    'a condition reads an earlier set_fact',
    'UNSET',
    isOn,
    after(`{set_fact: {active: false}}, ${set('fact', 'when: active')}`),
  ),
  row(
    'a condition does not read a later set_fact',
    'fact',
    isOn,
    after(`${set('fact', 'when: active')}, {set_fact: {active: false}}`),
  ),
  row(
    'a condition on what a task only may set',
    'UNSET or fact: fact',
    isOn,
    after(`{set_fact: {active: false}, ${mayFail}}, ${set('fact', 'when: active')}`),
  ),
  row(
    'a condition on the result of a task',
    'UNSET or fact: UNSET',
    isOn,
    after(`{set_fact: {z: 1}, register: word}, ${set('fact', 'when: word == "text"')}`),
  ),
  row(
    'each imported task evaluates the condition again',
    'UNSET',
    isOn,
    { 't.yml': `[{set_fact: {active: false}}, ${setFact}]` },
    after('{import_tasks: t.yml, when: active}'),
  ),
  row(
    'an include evaluates its condition once',
    'fact',
    isOn,
    { 't.yml': `[{set_fact: {active: false}}, ${setFact}]` },
    after('{include_tasks: t.yml, when: active}'),
  ),
  row(
    'the last task that certainly runs wins',
    'b or c: b',
    after(`${set('a', mayHold)}, ${set('b')}, ${set('c', mayFail)}`),
  ),
  row(
    'a possible value that equals the result is no doubt',
    'a',
    after(`${set('a')}, ${set('a', mayFail)}`),
  ),
  row(
    'a task that is skipped still registers',
    'UNSET or ?: UNSET',
    play('tasks: [SHOW, {debug: {}, register: x, when: false}]'),
  ),
  onTask('when: [flag is defined, "active ==="]', 'UNSET or fact: UNSET'),
  onTask('when: [flag is defined, 1]', 'UNSET or fact: UNSET'),
  row(
    'a file that may be loaded does not evaluate the name of a variable',
    'UNSET',
    { 'v.yml': `{"{{ 'x' }}": v}` },
    after(`{include_vars: v.yml, ${mayHold}}`),
  ),
];

const include = (keys: string): string => `{include_role: {name: a, public: true}, ${keys}}`;

const exposure = [
  row(
    '`public: false` keeps an included role private',
    'UNSET',
    vars('a'),
    after('{include_role: {name: a, public: false}}'),
  ),
  ...[
    ['include_role: {name: b, public: true}', 'b/vars'],
    ['import_role: {name: b}', 'a/vars'],
  ].map(([task = '', answer = '']) =>
    row(
      `after a public role with \`${task}\`, the one that was added last wins`,
      answer,
      vars('a'),
      vars('b'),
      { 'roles/a/tasks/main.yml': `- ${task}` },
      after('{include_role: {name: a, public: true}}'),
    ),
  ),
  row(
    'a public include only may expose its role',
    'UNSET or a/vars: a/vars',
    vars('a'),
    after(include(mayHold)),
  ),
  row(
    'a public include for one host exposes its role to all',
    'UNSET or a/vars: a/vars',
    twoHosts,
    vars('a'),
    after(include('when: y == "first"')),
  ),
  row(
    'a default that may be exposed beats an earlier one',
    'b/defaults or a/defaults: a/defaults',
    defaults('a'),
    defaults('b'),
    after(include(mayHold), 'roles: [b]'),
  ),
  row(
    'a default that may be exposed loses to a later one',
    'b/defaults',
    defaults('a'),
    defaults('b'),
    after(`${include(mayHold)}, {include_role: {name: b, public: true}}`),
  ),
  row(
    'a default that may be exposed loses to the inventory',
    'host',
    onHost,
    defaults('a'),
    after(include(mayHold)),
  ),
  row(
    'each public include has its own condition',
    'b/vars or a/vars: b/vars',
    vars('a'),
    vars('b'),
    after(`{include_role: {name: b, public: true}}, ${include(mayFail)}`),
  ),
  row(
    'one round of a public include is enough',
    'a/vars',
    vars('a'),
    { 't.yml': `[${include('when: item')}]` },
    after('{include_tasks: t.yml, loop: [true, false]}'),
  ),
  row(
    'a public include in a file that only may be included',
    'UNSET or a/vars: UNSET',
    vars('a'),
    { 't.yml': `[${include('')}]` },
    after(`{include_tasks: t.yml, ${mayFail}}`),
  ),
  row(
    'a task before a public include does not see its role',
    'play',
    { 'roles/a/vars/main.yml': 'y: role' },
    after(`${set('{{ y }}')}, ${include('')}`, 'vars: {y: play}'),
  ),
  row(
    'a public include after the reader only may count',
    'UNSET or a/vars: UNSET',
    vars('a'),
    play(`tasks: [SHOW, ${include('')}]`),
  ),
  row(
    'import_role in post_tasks is exposed',
    'a/vars',
    vars('a'),
    play('tasks: [SHOW], post_tasks: [{import_role: {name: a}}]'),
  ),
];

export const conditionRows = [...inherited, ...imported, ...conditions, ...exposure];
