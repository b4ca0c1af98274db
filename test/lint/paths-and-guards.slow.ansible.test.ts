/** Real Ansible confirms misspelled paths, versions that lose their zero, and what a guard on its version spares. */
import { expect } from 'chai';
import { nodeSystem } from '../../src/base/platform/system.js';
import { ansibleVersions, isAtLeast, type Ansible } from '../support/ansible.js';
import { runCommandLine } from '../support/command-line.js';
import { describeMachine } from '../support/file-law/machine.js';
import { listFindings } from '../support/lint-findings.js';
import { testRepository, type Files } from '../support/repository.js';
import { lines, play, site, tasks } from './task-rows.js';

/** `code` is that of the only finding. Without one, the play runs, and the gate has no objection. */
type Row = readonly [title: string, files: Files, code?: string];

const playWith = (fields: string): Files => site(play(`gather_facts: false, ${fields}`));

const project: Files = {
  'inventory.yaml': 'hosts: [{name: web1}]\n',
  ...playWith('roles: [app]'),
  ...tasks('debug:'),
  'roles/app/files/banner.txt': 'Welcome\n',
  'roles/app/templates/motd.j2': 'Welcome\n',
  'roles/proxy/tasks/main.yml': lines('debug:'),
};

const show = (code: string): string => `debug: {msg: "{{ ${code} }}"}`;
const needsVersion = `assert: {that: "app_version | string == '1.20'"}`;

const onEveryCore: readonly Row[] = [
  ['a misspelled role', playWith('roles: [app, prxoy]'), 'misspelled-path'],
  ['a misspelled source', tasks('copy: {src: bannre.txt, dest: ./out}'), 'misspelled-path'],
  ['a misspelled file of a lookup', tasks(show("q('file', 'bannre.txt')")), 'misspelled-path'],
  ['a misspelled template', tasks(show("lookup('template', 'mtod.j2')")), 'misspelled-path'],
  [
    'paths that exist, are written first, or may be absent',
    tasks(
      show("lookup('file', 'banner.txt') ~ lookup('template', 'motd.j2')"),
      show("lookup('file', 'bannre.txt', errors='ignore')"),
      `{${show("lookup('template', 'mtod.j2')")}, ignore_errors: true}`,
      '{copy: {content: a, dest: roles/app/files/banners.txt}, check_mode: false}',
      'copy: {src: banners.txt, dest: ./out}',
    ),
  ],
  [
    'a version in a default',
    { ...tasks(needsVersion), 'roles/app/defaults/main.yml': 'app_version: 1.20\n' },
    'version-as-number',
  ],
  [
    'a version in a play',
    playWith(`vars: {app_version: 1.20}, tasks: [${needsVersion}]`),
    'version-as-number',
  ],
];

const guard = `when: "ansible_version.full is version('2.17', '>=')"`;
const newerFilter = show("'a' | normpath");
const newerArgument = 'command: {cmd: date, expand_argument_vars: false}';
const newerModule = 'ansible.builtin.mount_facts: {}';
const modern = { 'roles/app/tasks/modern.yml': lines(newerArgument, newerFilter, newerModule) };
const onlyArgument = {
  'roles/app/tasks/modern.yml': lines(`{${newerArgument}, check_mode: false}`),
};

const onOldestCore: readonly Row[] = [
  [
    'newer words in a guarded task, block, template and import',
    {
      ...tasks(
        `{${newerFilter}, ${guard}}`,
        `{block: [${newerFilter}, ${newerArgument}], ${guard}}`,
        `{template: {src: motd.j2, dest: ./out}, ${guard}}`,
        `{import_tasks: modern.yml, ${guard}}`,
      ),
      ...onlyArgument,
      'roles/app/templates/motd.j2': "{{ 'a' | normpath }}\n",
    },
  ],
  [
    'newer words two files below a guarded include',
    {
      ...tasks(`{include_tasks: outer.yml, ${guard}}`),
      ...modern,
      'roles/app/tasks/outer.yml': lines('import_tasks: modern.yml'),
    },
  ],
  [
    'a newer argument in a guarded role',
    { ...playWith(`roles: [{role: app, ${guard}}]`), ...tasks(newerArgument) },
  ],
  ['a newer filter beside a guard', tasks(`{debug: {}, ${guard}}`, newerFilter), 'unknown-filter'],
  [
    'a newer argument in a file that is also included without a guard',
    {
      ...tasks(`{include_tasks: modern.yml, ${guard}}`, 'include_tasks: modern.yml'),
      ...onlyArgument,
    },
    'unknown-argument',
  ],
  ['a newer module in a guarded task', tasks(`{${newerModule}, ${guard}}`), 'unknown-module'],
];

const onNewestCore: readonly Row[] = [
  ['a slip under a guard', tasks(`{${show('1 | defualt(2)')}, ${guard}}`), 'unknown-filter'],
];

async function confirm(ansible: Ansible, [, files, code]: Row): Promise<void> {
  const repository = testRepository(project);
  repository.write(files);
  const { cwd } = repository.system();
  const system = { ...nodeSystem, cwd, env: describeMachine(ansible) };
  const findings = await listFindings(system, ['-i', 'inventory.yaml']);
  expect(findings.map((finding) => finding.code)).to.deep.equal(code ? [`lint/${code}`] : []);
  // The gate stops for no hint.
  const stops = code !== undefined && code !== 'version-as-number';
  const gate = await runCommandLine(system, ['diff', 'HEAD', '--tasks', '--fail-on', 'warning']);
  expect(gate.exitCode, gate.stdout + gate.stderr).to.equal(stops ? 1 : 0);
  const args = ['-i', 'web1,', '-c', 'local', '--check', 'site.yml'];
  const run = await ansible.run('ansible-playbook', args, { cwd });
  expect(run.code !== 0, run.stdout + run.stderr).to.equal(code !== undefined);
}

for (const ansible of await ansibleVersions())
  describe(`paths, versions and guards with ${ansible.label}`, () => {
    const ofCore = isAtLeast(ansible, 2, 17) ? onNewestCore : onOldestCore;
    for (const row of [...onEveryCore, ...ofCore])
      it(`${row[2] ? 'fails on' : 'accepts'} ${row[0]}`, async () => {
        await confirm(ansible, row);
      });
  });
