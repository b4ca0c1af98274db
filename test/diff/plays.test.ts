/** What `diff --playbook` reports for several plays, and for roles that are reached in several ways. */
import { expect } from 'chai';
import { describeBothWays, type DiffEdit } from '../support/diff-edits.js';
import type { Files } from '../support/repository.js';

interface Report {
  readonly changes: readonly {
    readonly name: string;
    readonly old?: { readonly value: unknown };
    readonly new?: { readonly value: unknown };
    readonly derived?: readonly {
      readonly name: string;
      readonly results: readonly { readonly new: { readonly value: unknown } }[];
    }[];
  }[];
}

const fleet = {
  'inventory.yaml': 'hosts: [{name: a}, {name: b}]\n',
  'group_vars/all.yml': 'port: 1\nsize: 10\nsum: "{{ port + size }}"\n',
};

async function compare(diff: DiffEdit, files: Files, edit: Files): Promise<Report['changes']> {
  const run = await diff({ ...fleet, ...files }, edit, ['--playbook', 'site.yml', '--json']);
  expect(run.stderr).to.equal('');
  return (JSON.parse(run.stdout) as Report).changes;
}

describeBothWays('diff --playbook', (diff) => {
  const edit = { 'group_vars/all.yml': fleet['group_vars/all.yml'].replace('1\n', '2\n') };
  const rows: readonly (readonly [title: string, plays: string, results: string])[] = [
    ['only sets something else', '{hosts: all, vars: {other: 1}}', 'sum 12'],
    ['gives a template another input', '{hosts: all, vars: {size: 20}}', 'sum 12 22'],
    ['has its own template', '{hosts: all, vars: {own: "{{ sum * 2 }}"}}', 'sum 12, own 24'],
    [
      'gives another input to a template that computes its name',
      `{hosts: all, vars: {own: &own "{{ port + vars['si' ~ 'ze'] }}"}}\n- {hosts: all, vars: {own: *own, size: 20}}`,
      'sum 12 22, own 12 22',
    ],
    [
      'reaches a group with its own file',
      '{hosts: all, tasks: [group_by: {key: large}]}\n- {hosts: large}',
      'sum 12 32',
    ],
  ];
  for (const [title, plays, results] of rows)
    it(`follows templates in a later play that ${title}`, async () => {
      const files = {
        'site.yml': `- {hosts: all}\n- ${plays}\n`,
        'group_vars/large.yml': 'size: 30\n',
      };
      const [change] = await compare(diff, files, edit);
      const lines = change?.derived?.map(({ name, results: own }) =>
        [name, ...own.map((result) => result.new.value)].join(' '),
      );
      expect(lines?.join(', ')).to.equal(results);
    });

  it('pairs the uses of a role by the roles that lead to them', async () => {
    const roles = {
      'roles/base/tasks/main.yml': '- ping:\n',
      'roles/web/meta/main.yml': 'dependencies: [{role: base, level: 1}]\n',
      'roles/db/meta/main.yml': 'dependencies: [{role: base, level: 2}]\n',
    };
    const before = { ...roles, 'site.yml': '- {hosts: all, roles: [web]}\n' };
    const changes = await compare(diff, before, {
      'site.yml': '- {hosts: all, roles: [db, web]}\n',
    });
    expect(changes.map((change) => [change.old?.value, change.new?.value])).to.deep.equal([
      [undefined, 2],
    ]);
  });
});
