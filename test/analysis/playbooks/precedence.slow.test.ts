/** Which layer wins. `precedence.slow.ansible.test.ts` checks the same rows against real plays. */
import { memorySystem } from '../../support/memory-system.js';
import { checkAnswers } from '../../support/precedence/check-answers.js';
import { typedRows } from '../../support/precedence/all-rows.js';

describe('precedence in a play', () => {
  for (const row of typedRows)
    it(row.title, async () => {
      const files = Object.entries(row.files).map(([path, text]) => [`/p/${path}`, text] as const);
      await checkAnswers(memorySystem(Object.fromEntries(files), { cwd: '/p', env: row.env }), row);
    });
});
