/** Of the roles that are added while a play runs, the last one wins. The role `r` has the only reader. */
import { forBoth, mayFail, mayHold, play, tasks, type Part, type PrecedenceRow } from './row.js';

const include = (name: string, keys = ''): string =>
  `{include_role: {name: ${name}, public: true}, ${keys}}`;
const [a, b] = [include('a'), include('b')];
const [importA, includeFile] = ['{import_role: {name: a}}', '{include_tasks: t.yml}'];
const [importB, importC] = ['{import_role: {name: b}}', '{import_role: {name: c}}'];
const includeC = '{include_role: {name: c}}';
const reader = '{include_role: {name: r}}';

const inPlay = (title: string, answer: string, keys: string, ...parts: Part[]): PrecedenceRow[] =>
  forBoth(title, answer, 'a b', tasks('r'), ...parts, play(keys));

export const exposureRows: readonly PrecedenceRow[] = [
  inPlay(
    'pre_tasks add a role before roles do',
    'b/PART',
    `pre_tasks: [${a}], roles: [c, r]`,
    tasks('c', b),
  ),
  inPlay(
    'tasks add a role before post_tasks do',
    'b/PART',
    `tasks: [${a}], post_tasks: [${b}, ${reader}]`,
  ),
  inPlay(
    'a role that is added again later counts already',
    'a/PART',
    `tasks: [${b}, ${a}, ${reader}, ${a}]`,
  ),
  inPlay('a role that is added again wins again', 'a/PART', `tasks: [${a}, ${b}, ${a}, ${reader}]`),
  inPlay(
    'a role that may be added again keeps its first place',
    'b/PART or a/PART: b/PART',
    `tasks: [${a}, ${b}, ${include('a', mayFail)}, ${reader}]`,
  ),
  inPlay(
    'a role that is added for certain settles an earlier doubt',
    'b/PART',
    `tasks: [${include('a', mayHold)}], post_tasks: [${b}, ${reader}]`,
  ),
  inPlay(
    'a file that is included again imports its role again',
    'a/PART',
    `tasks: [${includeFile}, ${b}, ${includeFile}, ${reader}]`,
    { 't.yml': `[${importA}]` },
  ),
  inPlay(
    'a file that is included again later only may win',
    'b/PART or a/PART: b/PART',
    `tasks: [${includeFile}, ${b}, ${reader}, ${includeFile}]`,
    { 't.yml': `[${importA}]` },
  ),
  inPlay(
    'an included file imports before it includes',
    'b/PART',
    `tasks: [${includeFile}, ${reader}]`,
    {
      't.yml': `[${b}, ${importA}]`,
    },
  ),
  inPlay(
    'an included role imports before it is added',
    'b/PART',
    `tasks: [${b}, ${reader}]`,
    tasks('b', importA),
  ),
  inPlay(
    'an included role imports before it is added, although another role imports the same',
    'b/PART',
    `tasks: [${include('d', 'when: false')}], post_tasks: [${b}, ${reader}]`,
    tasks('b', importC),
    tasks('c', importA),
    tasks('d', importC),
  ),
  inPlay(
    'the imports of an included role keep their order, although another role shares one',
    'b/PART',
    `tasks: [${include('d', 'when: false')}], post_tasks: [${include('e')}, ${reader}]`,
    tasks('c', importA),
    tasks('d', importC),
    tasks('e', `${importC}, ${importB}`),
  ),
  ...Object.entries({
    'after them': ['b/PART', `${importC}, ${importB}, ${reader}`],
    'after them, in the other order': ['a/PART', `${importB}, ${importC}, ${reader}`],
    'after a skipped one': [
      'a/PART',
      `{import_role: {name: b}, when: false}, ${importC}, ${reader}`,
    ],
    'after a skipped one that follows': [
      'b/PART',
      `${importC}, {import_role: {name: b}, when: false}, ${reader}`,
    ],
    'before a skipped one': [
      'b/PART',
      `${importC}, ${reader}, {import_role: {name: b}, when: false}`,
    ],
    'before them': ['b/PART', `${reader}, ${importA}, ${importB}`],
    'between them': ['b/PART', `${importC}, ${reader}, ${importB}`],
  }).flatMap(([place, [answer = '', list = '']]) =>
    inPlay(
      `the imports of an included file keep their order for a task ${place}`,
      answer,
      `tasks: [${include('d', 'when: false')}], post_tasks: [${includeFile}]`,
      tasks('c', importA),
      tasks('d', importC),
      { 't.yml': `[${list}]` },
    ),
  ),
  inPlay(
    'the oldest core skips the imports of a role that is included again',
    'b/PART or a/PART: b/PART, a/PART',
    `tasks: [${includeC}, ${b}, ${includeC}, ${reader}]`,
    tasks('c', importA),
  ),
  inPlay(
    'the oldest core skips the imports of an included role that the play has imported',
    'b/PART or a/PART: b/PART, a/PART',
    `tasks: [${importC}, ${importB}, ${includeC}, ${reader}]`,
    tasks('c', importA),
  ),
  forBoth(
    'the imports of a role apply for certain, although it may have been included before',
    'a/PART',
    'a',
    tasks('r'),
    tasks('c', importA),
    play(`tasks: [{include_role: {name: c}, ${mayFail}}, ${includeC}, ${reader}]`),
  ),
  inPlay(
    'an included role includes after it is added',
    'a/PART',
    `tasks: [${b}, ${reader}]`,
    tasks('b', a),
  ),
  inPlay(
    'a role that is added after a loop with unknown items wins',
    'b/PART',
    `tasks: [{include_tasks: t.yml, loop: "{{ [(ansible_facts.peers | default(hostvars)).h.inventory_hostname] }}"}, ${b}, ${reader}]`,
    { 't.yml': `[${a}]` },
  ),
].flat();
