/** Conditions that ansible-core 2.19 rejects: their forms, where they are found, and which values count. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import {
  expectFindings,
  listFindings,
  systemWith,
  type LintRow,
  type ReportedFinding,
} from '../../support/lint-findings.js';
import type { Files } from '../../support/repository.js';
import { forms, lintForms, type Verdict } from './forms.js';

function judge({ code, severity, help = '', suggestions }: ReportedFinding): Verdict {
  if (severity === 'hint') return 'hint';
  expect(help.includes('is truthy')).to.equal(suggestions !== undefined);
  if (suggestions !== undefined) return 'truthy';
  return code === 'lint/always-true-condition' ? 'always true' : 'no edit';
}

describe('forms of conditions', () => {
  let findings: Awaited<ReturnType<typeof lintForms>>;
  before(async () => {
    findings = await lintForms();
  });
  for (const [index, [verdict, condition, keyword = 'when']] of forms.entries())
    it(`${verdict}: ${keyword}: ${condition.replace(/\s+/g, ' ')}`, () => {
      expect(findings[index]?.map(judge)).to.deep.equal(verdict === 'sound' ? [] : [verdict]);
    });
});

const task = (condition: string): string => `- {ping: {}, when: ${condition}}\n`;
const tasks = 'roles/app/tasks/main.yml';
const defaults = 'roles/app/defaults/main.yml';
const inventory = (vars: string): Files => ({
  'inventory.yaml': `hosts: [{name: web1, vars: {${vars}}}]\n`,
});
const app = {
  ...inventory(''),
  'site.yml': '- {hosts: all, roles: [app]}\n',
  [defaults]: 'extra: []\n',
  [tasks]: task('extra'),
};
const broken = (text: string, place = `${tasks}:1`): string =>
  `${place} warning lint/broken-condition: ${text}`;
const installed = { 'roles/app/meta/.galaxy_install_info': 'version: 1.0.0\n' };
const chain = Array.from(
  { length: 50 },
  (_, n) => `v${n}: "{{ v${n + 1} or v${n + 1}.a or v${n + 1}.b }}"\n`,
);

const rows: readonly LintRow[] = [
  ['a default', app, [broken(`a list from \`extra\` (${defaults}:1)`)]],
  [
    'the repository of a role',
    { 'defaults/main.yml': 'extra: []\n', 'tasks/main.yml': `  ${task('extra')}` },
    [broken('(defaults/main.yml:1)', 'tasks/main.yml:1')],
  ],
  [
    'the repository of a collection, where another role has the same name for a boolean',
    {
      'galaxy.yml': 'namespace: acme\nname: web\n',
      [defaults]: 'extra: []\n',
      [tasks]: task('extra'),
      'roles/db/defaults/main.yml': 'extra: true\n',
      'roles/db/handlers/main.yml': task('extra'),
    },
    [broken('a list')],
  ],
  [
    'a role entry, a dependency, a block and an assertion in one line',
    {
      'site.yml': '- {hosts: all, roles: [{role: app, when: group_names}]}\n',
      'roles/app/meta/main.yml': 'dependencies: [{role: db, when: group_names}]\n',
      'roles/db/tasks/main.yml': '[]\n',
      [tasks]:
        '- {block: [{ping: {}}, {ping: {}}], when: group_names}\n- assert: that=group_names\n',
    },
    ['roles/app/meta/main.yml:1', `${tasks}:1`, `${tasks}:2`, 'site.yml:1'].map((place) =>
      broken('a list', place),
    ),
  ],
  ['a file that a role only copies', { 'roles/app/files/ci.yml': task('group_names') }, []],
  [
    'lists that have no tasks',
    {
      'ci/steps.yml': '- {name: a, image: b, when: {event: push}}\n',
      'roles/app/vars/jobs.yml': '- {job: a, when: 5}\n',
    },
    [],
  ],
  [
    'tasks outside a folder `tasks`',
    {
      'site.yml': '- {hosts: all, tasks: [{import_tasks: a.yml}]}\n',
      'a.yml': task('group_names'),
      'b.yml': '- {ansible.builtin.ping: {}, when: group_names}\n',
    },
    [broken('a list', 'a.yml:1'), broken('a list', 'b.yml:1')],
  ],
  ['a name that nothing sets', { ...app, [defaults]: '{}\n' }, []],
  ['a filter of a collection', { ...app, [tasks]: task('extra | acme.web.is_ready') }, []],
  [
    'a known filter after it',
    { ...app, [tasks]: task('extra | acme.web.ports | length') },
    [broken('a number')],
  ],
  ['a default that a boolean replaces', { ...app, 'group_vars/all.yml': 'extra: true\n' }, []],
  [
    'an empty default that all hosts replace',
    { ...app, [tasks]: task('extra and true'), 'group_vars/all.yml': 'extra: [a]\n' },
    [],
  ],
  [
    'an empty default that some hosts replace',
    {
      ...app,
      [tasks]: task('extra and true'),
      'inventory.yaml': 'hosts: [{name: web1, vars: {extra: [a]}}, {name: web2}]\n',
    },
    [`${tasks}:1 hint lint/broken-condition: if that is empty`],
  ],
  [
    'a key that only the replaced map lacks',
    {
      ...app,
      [defaults]: 'extra: {}\n',
      [tasks]: task("extra.tls | default('')"),
      ...inventory('extra: {tls: true}'),
    },
    [],
  ],
  [
    'a word in a play that replaces a boolean',
    {
      ...app,
      [defaults]: 'extra: false\n',
      'site.yml': '- {hosts: all, roles: [app], vars: {extra: "yes"}}\n',
    },
    [broken('(site.yml:1)')],
  ],
  [
    'a default that a boolean in the inventory replaces',
    { ...app, ...inventory('extra: true') },
    [],
  ],
  [
    'a default that only a test replaces',
    { ...app, 'roles/app/molecule/default/group_vars/all.yml': 'extra: true\n' },
    [broken('a list')],
  ],
  [
    'a string that replaces a boolean',
    { ...app, [defaults]: 'extra: false\n', 'group_vars/all.yml': 'extra: "no"\n' },
    [`${tasks}:1 warning lint/always-true-condition: \`extra\` (group_vars/all.yml:1)`],
  ],
  [
    'a list in the inventory that replaces a boolean',
    { ...app, [defaults]: 'extra: false\n', ...inventory('extra: [a]') },
    [broken('(inventory.yaml:1)')],
  ],
  [
    'no edit if any value is the word `no`',
    {
      ...app,
      'vars/unused.yml': 'extra: "no"\n',
      [defaults]: '{}\n',
      'group_vars/all.yml': 'extra: a\n',
    },
    [broken('compare the value')],
  ],
  [
    'a list in the vars of a role, which beat the boolean of its play',
    {
      ...app,
      'site.yml': '- {hosts: all, roles: [app], vars: {extra: true}}\n',
      'roles/app/vars/main.yml': 'extra: [a]\n',
    },
    [`${tasks}:1 warning lint/broken-condition: gives a list`],
  ],
  [
    'a number behind a flag, which works while the flag is false',
    {
      ...app,
      [defaults]: 'on_web: false\nextra: [a]\n',
      [tasks]: task('on_web and extra | length'),
    },
    [broken('this condition can give a number')],
  ],
  [
    'a number in every case',
    { ...app, [tasks]: task('extra | length') },
    [broken('this condition gives a number')],
  ],
  [
    'a value that a task converts first',
    {
      ...app,
      [defaults]: 'extra: "no"\n',
      [tasks]: `- import_tasks: first.yml\n${task('extra')}`,
      'roles/app/tasks/first.yml': '- set_fact: {extra: "{{ extra | bool }}"}\n',
    },
    [],
  ],
  [
    'a block that keeps null away',
    {
      ...app,
      [defaults]: 'extra:\n',
      [tasks]: '- {when: extra is not none, block: [{ping: {}, when: extra}]}\n',
    },
    [],
  ],
  [
    'an assertion of a value that users must set',
    { ...app, [defaults]: 'extra:\n', [tasks]: '- assert: {that: extra}\n' },
    [],
  ],
  [
    'values that refer to each other',
    { ...app, [defaults]: `extra: "{{ v0 }}"\n${chain.join('')}v50: "{{ extra }}"\n` },
    [],
  ],
  [
    'installed roles',
    { ...app, ...installed, [tasks]: task('extra') + task(`"'a'"`) },
    [`${tasks}:1 hint lint/installed-condition: reject 2 conditions in installed roles`],
  ],
  [
    'an ignore comment',
    { ...app, [tasks]: `# inventory-script: ignore lint/broken-condition\n${task('extra')}` },
    [],
  ],
  [
    'an ignore comment that is not needed',
    { ...app, [tasks]: `# inventory-script: ignore lint/broken-condition\n${task('not extra')}` },
    [`${tasks}:1 hint lint/unused-ignore: is not reported here`],
  ],
  [
    'an ignore comment that another inventory needs',
    {
      ...app,
      [defaults]: '{}\n',
      [tasks]: `# inventory-script: ignore lint/broken-condition\n${task('extra')}`,
      'inventories/test/hosts': '[web]\nweb2 extra=a\n',
    },
    [],
  ],
  [
    'a file of tasks with a syntax error',
    { 'tasks/main.yml': '- ping:\n\twhen: extra\n' },
    ['tasks/main.yml:2 error syntax/invalid: contains a tab'],
  ],
  [
    'a level',
    { ...app, 'ansible.cfg': '[inventory_script_lint]\nlint/broken-condition = off\n' },
    [],
  ],
];

describe('conditions in a project', () => {
  for (const [title, files, expected] of rows)
    it(title, async () => {
      const findings = await listFindings(systemWith(files), []);
      expectFindings(
        findings.filter(({ code }) => /condition|ignore|not-checked|broken-file|syntax/.test(code)),
        expected,
      );
    });

  it('shows no value', async () => {
    const system = systemWith({
      ...app,
      [defaults]: 'extra: hunter2\n',
      [tasks]: task("db_password == 'hunter2' or extra"),
    });
    for (const format of ['text', 'json', 'sarif']) {
      const { stdout, stderr } = await runCommandLine(system, ['lint', '--format', format]);
      expect(stdout + stderr)
        .to.include(`${defaults}:1`)
        .and.not.to.include('hunter2');
    }
  });

  it('offers no edit for an argument in the form `that=…`', async () => {
    const findings = await listFindings(
      systemWith({ ...app, [tasks]: '- assert: that=extra\n' }),
      [],
    );
    const own = findings.filter(({ code }) => code === 'lint/broken-condition');
    expect(own.map(({ suggestions = [] }) => suggestions)).to.deep.equal([[]]);
  });

  it('--fix edits no task', async () => {
    const system = systemWith(app);
    const { stderr } = await runCommandLine(system, ['lint', '--fix']);
    expect(stderr).to.include('lint/broken-condition');
    expect(readFileSync(join(system.cwd, tasks), 'utf8')).to.equal(task('extra'));
  });
});
