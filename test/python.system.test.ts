/** Lint, format and types of the Python code. `UPDATE_GOLDEN=1` lets ruff fix what it can. */
import { expect } from 'chai';
import { findPythonCheckers } from '../scripts/tools/python-checkers.mjs';
import { projectRoot } from './support/ansible.js';

const check = await findPythonCheckers();
const mayFix = process.env.UPDATE_GOLDEN === '1';

describe('the Python code', function () {
  for (const [title, checker, args] of [
    ['breaks no rule of ruff', 'ruff', ['check', ...(mayFix ? ['--fix'] : [])]],
    ['is formatted', 'ruff', ['format', ...(mayFix ? [] : ['--diff'])]],
    ['of the plugins and the driver has correct types', 'mypy', []],
  ] as const)
    it(title, async () => {
      const { code, stdout, stderr } = await check(checker, args, projectRoot);
      expect(code, stdout + stderr).to.equal(0);
    });
});
