/** What the tasks of a play may set or create. */
import { expect } from 'chai';
import { lineOf, type Project } from '../../../src/analysis/playbooks/model.js';
import { openInterpreter } from '../../../src/analysis/traces/interpreter.js';
import { openSetters } from '../../../src/analysis/traces/setters.js';
import { endOf } from '../../../src/analysis/traces/steps.js';
import { listGaps, listLayers } from '../../../src/analysis/traces/values.js';
import { listCreated } from '../../../src/analysis/playbooks/run-time.js';
import { openNoHosts, otherHost } from '../../../src/analysis/plays/hosts.js';
import { planForAnyHost } from '../../../src/analysis/plays/run-playbooks.js';
import { wordSearcher } from '../../../src/analysis/playbooks/word-search.js';
import { openInMemory } from '../../support/analysis/memory-project.js';
import { play, task, vault, type Texts } from '../../support/analysis/name-projects.js';

const inPlay = (text: string): Texts => play(`tasks: [{${text}}]`);
const inRole = (text: string): Texts => ({ ...play('roles: [app]'), ...task(text) });
const inFile = (text: string): Texts => ({ ...inPlay('include_tasks: t.yml'), 't.yml': text });

const decryptAs = ({ files }: Project, plaintext: string): Promise<boolean> =>
  files.decrypt(() => ({
    isConfigured: true,
    decrypt: () => Promise.resolve({ ok: true, value: { plaintext } }),
  }));

function runAll(project: Project) {
  const interpreter = openInterpreter(project, { hosts: openNoHosts() });
  return project.plays.map((own) => planForAnyHost(interpreter, own).run());
}

/** What may have set a variable at the end of the plays, and what could not be read. */
function describeSetters(runs: ReturnType<typeof runAll>, name: string): readonly string[] {
  return runs.flatMap((run) => [
    ...listLayers(endOf(run), otherHost, [name]).possible.above.map(
      ({ kind, gap, vars }) => `${kind} ${gap?.kind ?? lineOf(vars)}`,
    ),
    ...listGaps(run, otherHost).map(({ kind }) => `tasks ${kind}`),
  ]);
}

const setters: readonly (readonly [title: string, files: Texts, expected: string])[] = [
  ['a prompt', play('vars_prompt: [{name: other}, {name: app_port}]'), 'vars_prompt site.yml:1'],
  ['`register`', inPlay('ping: {}, register: app_port'), 'register site.yml:1'],
  ['`set_fact`', inPlay('set_fact: {app_port: 1, other: 2}'), 'set_fact site.yml:1'],
  [
    '`add_host`',
    inRole('add_host: {name: "{{ a }}", app_port: 1}'),
    'add_host roles/app/tasks/main.yml:1',
  ],
  ['no argument of another module', inPlay('template: {app_port: 1}, register: other'), ''],
  [
    'one of several files that set variables',
    { ...inPlay('include_tasks: t.yml, register: other'), 't.yml': '- set_fact: {app_port: 1}' },
    'set_fact t.yml:1',
  ],
  ['a computed name', inFile('- set_fact: {a: 1, "app_{{ b }}": 1}'), 'set_fact t.yml:1'],
  ['a computed start of a name', inFile('- set_fact: {"{{ b }}_port": 1}'), 'set_fact t.yml:1'],
  ['a computed name as key=value', inFile('- set_fact: app_{{ b }}=1'), 'set_fact t.yml:1'],
  [
    'a name that ends in a statement',
    inFile('- set_fact: {"app_{% if a %}port{% endif %}": 1}'),
    'set_fact t.yml:1',
  ],
  ['no computed name that does not fit', inFile('- set_fact: {"db_{{ b }}": 1}'), ''],
  ['an encrypted task file', inFile(vault), 'tasks encrypted'],
  ['a broken task file with the name', inFile('- set_fact: {app_port: 1'), 'tasks invalid'],
  ['a broken task file that loads variables', inFile('- include_vars: [a'), 'tasks invalid'],
  ['no broken task file that only reads it', inFile('- debug: {var: app_port'), ''],
  [
    'no file of a role that holds no tasks',
    { ...inRole('ping:'), 'roles/app/tasks/README.md': 'Use [include_vars: {' },
    '',
  ],
  [
    'a loaded file',
    { ...inPlay('include_vars: v.yml'), 'v.yml': 'app_port: 1' },
    'include_vars v.yml:1',
  ],
  ['a missing file', inPlay('include_vars: v.yml'), 'include_vars missing-file'],
  ['a file that a run picks', inPlay('include_vars: "v/{{ a }}.yml"'), 'include_vars templated'],
  [
    'a file outside the project',
    { ...inPlay('include_vars: ../v.yml'), '../v.yml': 'other: 1' },
    'include_vars outside',
  ],
];

describe('a play may set a variable through', () => {
  for (const [title, files, expected] of setters)
    it(`${title}, however many names were asked for before`, () => {
      for (const count of [0, 12]) {
        const runs = runAll(openInMemory(files));
        for (let index = 0; index < count; index++) describeSetters(runs, `name${index}`);
        expect(describeSetters(runs, 'app_port').join(', '), `after ${count}`).to.equal(expected);
      }
    });
});

describe('an encrypted file of variables', () => {
  it('sets what its text says, once it is decrypted', async () => {
    const project = openInMemory({
      ...play('vars_prompt: [{name: port}], tasks: [include_vars: v.yml]'),
      'v.yml': vault,
    });
    const find = () => describeSetters(runAll(project), 'port');
    expect(find()).to.deep.equal(['vars_prompt site.yml:1', 'include_vars encrypted']);
    await decryptAs(project, 'other: 1');
    expect(find()).to.deep.equal(['vars_prompt site.yml:1']);
  });
});

describe('the `vars` of a task', () => {
  for (const key of ['port', '"port"', "'port'", 'port ', 'a-b'])
    it(`are found with the key <${key}>, after many other names`, () => {
      const project = openInMemory(inRole(`{ping: {}, vars: {${key}: 1}}`));
      const findAll = openSetters(runAll(project), [otherHost]);
      const find = (name: string) => findAll(name, true).spans;
      for (let index = 0; index < 12; index++) expect(find(`name${index}`)).to.be.empty;
      expect(find(key.replaceAll(/["' ]/g, '')).map(lineOf)).to.deep.equal([
        'roles/app/tasks/main.yml:1',
      ]);
    });
});

describe('an encrypted task file', () => {
  it('is not followed even when it is decrypted, since any name in it may be a secret', async () => {
    const project = openInMemory(inFile(vault));
    runAll(project);
    await decryptAs(project, '- {set_fact: {port: 1}}');
    expect(describeSetters(runAll(project), 'port')).to.deep.equal(['tasks encrypted']);
  });
});

describe('a search for a word', () => {
  it('gives the same texts before and after they are split into words', () => {
    const { search, listWords } = wordSearcher(['a a ab a-b', '', 'ab_', 'b a a']);
    const expected = [[0, 3], [0], [0], []];
    expect(['a', 'ab', 'a-b', 'c'].map(search)).to.deep.equal(expected);
    expect([...listWords()]).to.have.members(['a', 'ab', 'b', 'ab_']);
    expect(['a', 'ab', 'a-b', 'c'].map(search)).to.deep.equal(expected);
  });
});

describe('the names that a task creates', () => {
  const renaming = { 'ansible.cfg': '[defaults]\nforce_valid_group_names = always\n' };
  for (const [text, expected, settings] of [
    [`group_by: {key: "{{ 'a.b' if c else 'd' }}"}`, 'group a.b d'],
    ['group_by: {key: "{{ item.key }}"}, with_dict: {web: "{{ a }}"}', 'group web'],
    ['group_by: {key: "1 a-{{ b }}2-c"}', 'group __a_*2_c', renaming],
    ['add_host: {name: a-b, groups: a-b}', 'host a-b, group a_b', renaming],
    ['add_host: {name: a}}, {template: {name: b, groups: c}', 'host a'],
  ] as const)
    it(`are found in ${text}`, () => {
      const lines = listCreated(openInMemory({ ...inPlay(text), ...settings })).map(
        ({ kind, patterns }) => [kind, ...patterns.map((parts) => parts.join('*'))].join(' '),
      );
      expect(lines.join(', ')).to.equal(expected);
    });
});
