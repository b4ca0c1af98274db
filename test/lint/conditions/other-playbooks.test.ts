/** A condition is blamed only for a value that can get to it. */
import {
  expectFindings,
  listFindings,
  systemWith,
  type LintRow,
} from '../../support/lint-findings.js';
import type { Files } from '../../support/repository.js';

const task = (condition: string): string => `- {ping: {}, when: ${condition}}\n`;
const tasks = 'roles/app/tasks/main.yml';
const defaults = 'roles/app/defaults/main.yml';
const app = {
  'inventory.yaml': 'hosts: [{name: web1}]\n',
  'site.yml': '- {hosts: all, roles: [app]}\n',
};
const broken = (text: string): string => `${tasks}:1 warning lint/broken-condition: ${text}`;
const setsWord = 'tasks: [{set_fact: {extra: word}}]';
const switched = { ...app, [defaults]: '{}\n', [tasks]: task('extra | default(false)') };
const otherRole = { 'roles/db/tasks/main.yml': '- ping:\n' };

/** Each project sets `extra` to a string, but not for the task that reads it. */
const elsewhere: Readonly<Record<string, Files>> = {
  'a fact of another playbook': { 'other.yml': `- {hosts: all, ${setsWord}}\n` },
  'a result of another playbook': {
    'other.yml': '- {hosts: all, tasks: [{ping: , register: extra}]}\n',
  },
  'a variable of another playbook': { 'other.yml': '- {hosts: all, vars: {extra: word}}\n' },
  'a prompt of another playbook': { 'other.yml': '- {hosts: all, vars_prompt: [{name: extra}]}\n' },
  'a variables file of another playbook': {
    'other.yml': '- {hosts: all, vars_files: [more.yml]}\n',
    'more.yml': 'extra: word\n',
  },
  'a default of a role of another playbook': {
    ...otherRole,
    'other.yml': '- {hosts: all, roles: [db]}\n',
    'roles/db/defaults/main.yml': 'extra: word\n',
  },
  'a fact of a role that nothing uses': {
    'roles/db/tasks/main.yml': '- set_fact: {extra: word}\n',
  },
  'a parameter of another role': {
    ...otherRole,
    'site.yml': '- {hosts: all, roles: [app, {role: db, extra: word}]}\n',
  },
  'a variable of another play': {
    'site.yml': '- {hosts: all, vars: {extra: word}}\n- {hosts: all, roles: [app]}\n',
  },
  'a fact of a later play': {
    'site.yml': `- {hosts: all, roles: [app]}\n- {hosts: all, ${setsWord}}\n`,
  },
  'a fact of other hosts': {
    'inventory.yaml': 'hosts: [{name: web1}, {name: db1}]\n',
    'site.yml': `- {hosts: db1, ${setsWord}}\n- {hosts: web1, tasks: [{ping: , when: extra | default(false)}]}\n`,
  },
  'a fact of another playbook, behind a default': {
    [defaults]: 'wanted: "{{ extra | default(false) }}"\n',
    [tasks]: task('wanted'),
    'other.yml': `- {hosts: all, ${setsWord}}\n`,
  },
  'a fact of a playbook that does not use the role': {
    'site.yml': `- {hosts: all, ${setsWord}}\n`,
  },
};

const rows: readonly LintRow[] = [
  ...Object.entries(elsewhere).map(([title, files]): LintRow => [
    title,
    { ...switched, ...files },
    [],
  ]),
  [
    'a fact of a playbook that is imported first',
    {
      ...switched,
      'other.yml': `- {hosts: all, ${setsWord}}\n`,
      'all.yml': '- import_playbook: other.yml\n- import_playbook: site.yml\n',
    },
    [broken('a string from `extra` (other.yml:1)')],
  ],
  [
    'a result of an earlier play',
    {
      ...switched,
      'site.yml':
        '- {hosts: all, tasks: [{ping: , register: extra}]}\n- {hosts: all, roles: [app]}\n',
    },
    [broken('the whole result `extra` (site.yml:1)')],
  ],
  [
    'a fact of another host in `hostvars`',
    {
      ...switched,
      [tasks]: task('hostvars.localhost.extra'),
      'site.yml': `- {hosts: localhost, ${setsWord}}\n- {hosts: all, roles: [app]}\n`,
    },
    [broken('a string from `extra` (site.yml:1)')],
  ],
];

describe('a value that plays set', () => {
  for (const [title, files, expected] of rows)
    it(title, async () => {
      const findings = await listFindings(systemWith(files), []);
      expectFindings(
        findings.filter(({ code }) => code.includes('condition')),
        expected,
      );
    });
});
