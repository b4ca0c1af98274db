/** What a terminal shows of a file that cannot be loaded. */
import { expect } from 'chai';
import { createProject } from '../support/lint-findings.js';
import { tool } from '../support/ansible.js';
import { runOnTerminal } from '../support/terminal.js';
import { base } from './task-rows.js';

describe('the excerpt of lint/broken-file', () => {
  for (const [path, isShown] of [
    ['group_vars/nobody.yml', false],
    ['vars/secrets.yml', false],
    ['vars/a.yml', true],
  ] as const)
    it(`${isShown ? 'shows' : 'hides'} a value with a harmless name in ${path}`, async () => {
      const cwd = createProject({ ...base, [path]: 'motto: @hunter2\n' });
      const { shown } = await runOnTerminal(tool, ['lint'], { cwd });
      expect(shown).to.include('motto: ');
      expect(shown.includes('hunter2')).to.equal(isShown);
    });
});
