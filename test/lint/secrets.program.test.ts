/** On a terminal, `lint` shows the lines of its findings. */
import { expect } from 'chai';
import { createProject } from '../support/lint-findings.js';
import { tool } from '../support/ansible.js';
import { runOnTerminal } from '../support/terminal.js';
import { base, play } from './template-rows.js';

describe('lint hides the value of a misspelled password', () => {
  for (const [title, others] of [
    ['with the prefix of a role', 'shop_a: 1\nshop_b: 1\n'],
    ['without one', ''],
  ])
    it(`in a variable ${title}`, async () => {
      const cwd = createProject({
        ...base,
        'site.yml': play('roles: [a]'),
        'group_vars/web.yml': 'shop_pasword: hunter2\n',
        'roles/a/defaults/main.yml': `${others}shop_password: ""\n`,
        'roles/a/tasks/main.yml': '- debug: {var: shop_password}\n',
      });
      const { shown } = await runOnTerminal(tool, ['lint'], { cwd });
      expect(shown).to.include('shop_pasword: ').and.not.to.include('hunter2');
    });
});

it('lint hides the value of a misspelled password inside a map', async () => {
  const cwd = createProject({
    'inventory.yaml':
      'variables: {db.password: string}\nhosts: [{name: a, vars: {db: {pasword: hunter2}}}]\n',
  });
  const { shown } = await runOnTerminal(tool, ['lint'], { cwd });
  expect(shown).to.include('pasword: ').and.not.to.include('hunter2');
});
