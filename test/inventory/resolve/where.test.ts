/** A failing condition of `hosts --where` is either an error or a warning, never both. */
import { expect } from 'chai';
import { hostsWhere } from '../../../src/inventory/resolve/where.js';
import { nowhere } from '../../../src/base/source/source.js';
import { resolutionOf } from '../../support/diff-sides.js';

describe('a condition that fails', () => {
  for (const [condition, strict, code] of [
    ['1 +', false, 'check/expression'],
    ['1 > "a"', false, 'resolve/condition-skipped'],
    ['1 > "a"', true, 'resolve/expression'],
    ['unsupported', false, 'resolve/expression'],
    ['"x" * 10000000000', false, 'resolve/expression'],
  ] as const)
    it(`${condition}${strict ? ' with strict' : ''} selects no host and reports ${code}`, () => {
      const { resolved } = resolutionOf(
        `hosts: [{name: a, vars: {unsupported: "{{ lookup('env', 'A') }}"}}]`,
      );
      const { value, diagnostics } = hostsWhere(
        resolved,
        { value: condition, span: { ...nowhere } },
        strict,
      );
      expect(value).to.deep.equal([]);
      expect(diagnostics.map((diagnostic) => diagnostic.code)).to.deep.equal([code]);
    });
});
