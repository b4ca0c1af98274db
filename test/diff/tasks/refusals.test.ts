/** `diff --tasks` compares the refusals of Ansible one by one. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { systemWithSides } from '../../support/diff/diff-edits.js';

const main = 'roles/shop/tasks/main.yml';
const more = 'roles/shop/tasks/a.yml';
const project = {
  'inventory.yaml': 'hosts: [{name: web1}]',
  'site.yml': '- {hosts: all, roles: [shop]}\n',
  [main]: '- include: a.yml\n- import_tasks: b.yml\n- command: go\n',
  [more]: '- command: a\n',
  'roles/shop/tasks/b.yml': '- command: b\n',
};

type Files = Readonly<Record<string, string>>;

/** The place and the reason of each refusal in the report. */
async function listRefusals(edits: Files, old: Files = {}): Promise<readonly string[]> {
  const system = systemWithSides({ ...project, ...old }, { ...project, ...old, ...edits });
  const { stdout, stderr } = await runCommandLine(system, ['diff', '/old', '/new', '--tasks']);
  expect(stderr).to.equal('');
  const refusals = [...stdout.matchAll(/(\w+\.yml:\d+).*\n +Ansible refuses (.*)/g)];
  expect(stdout.match(/Ansible refuses/g) ?? [], stdout).to.have.length(refusals.length);
  return refusals.map(([, place = '', reason = '']) => `${place} ${reason.split(/[,;]/)[0] ?? ''}`);
}

const removed = '`include` was removed in ansible-core 2.16';
const further = 'the playbook at one more place';
const accepted = { [main]: '- import_tasks: a.yml\n' };

const rows: readonly (readonly [title: string, edits: Files, refusals: string[], old?: Files])[] = [
  [
    'a first `include`',
    { [main]: '- ansible.builtin.include: a.yml\n' },
    [`main.yml:1 the playbook: ${removed}`],
    accepted,
  ],
  [
    'the last `include` is replaced',
    accepted,
    [`main.yml:1 the playbook on the old side: ${removed}`],
  ],
  ['an old refusal moves', { [main]: `- ping:\n${project[main]}` }, []],
  ['the line of an old refusal is edited', { [main]: project[main].replace('a.yml', 'b.yml') }, []],
  [
    'another slip in the same file',
    { [main]: `${project[main]}  becom: true\n` },
    [`main.yml:4 ${further}: \`becom\` is no keyword`],
  ],
  [
    'the same slip once more',
    { [main]: `- include: b.yml\n${project[main]}` },
    [`main.yml:1 ${further}: ${removed}`],
  ],
  [
    'the same slip twice more',
    { [main]: `- include: b.yml\n- include: c.yml\n${project[main]}` },
    ['main.yml:1 the playbook at 2 more places'],
  ],
  [
    'a slip is mended, and made in another task',
    { [main]: '- import_tasks: a.yml\n- include: b.yml\n- command: go\n' },
    [`main.yml:2 ${further}: ${removed}`],
  ],
  [
    'a slip behind an `include`',
    { [more]: '- command: a\n  becom: true\n' },
    [`a.yml:2 ${further}: \`becom\` is no keyword`],
  ],
  [
    'a slip behind an `include` with a loop',
    { [more]: '- command: a\n  becom: true\n' },
    ['a.yml:2 the file: `becom` is no keyword'],
    { [main]: '- {include: a.yml, loop: [1]}\n' },
  ],
  [
    'a playbook that comes to look like data',
    { 'site.yml': '- {hosts: all, rules: [absent]}\n' },
    ['site.yml:1 the playbook: `rules` is no keyword of a play'],
    { 'site.yml': '- {hosts: all, roles: [absent]}\n' },
  ],
];

describe('refusals in a diff', () => {
  for (const [title, edits, expected, old] of rows)
    it(title, async () => {
      expect(await listRefusals(edits, old)).to.deep.equal(expected);
    });
});
