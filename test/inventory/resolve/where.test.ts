/** A failing condition of `hosts --where` is either an error or a warning, never both. */
import { expect } from 'chai';
import { hostsWhere } from '../../../src/inventory/resolve/where.js';
import { nowhere } from '../../../src/base/source/source.js';
import { resolutionOf } from '../../support/diff/diff-sides.js';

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

  for (const [condition, warnings] of [
    ['cpus > 8 or memroy > 64', [/fails on .*`b`.*memroy/]],
    ['cpus > 8 or gpus > 0', []],
    ['cpus > 8 or disk.size > 0', []],
    ['cpus > 8 or ansible_port == 22', []],
  ] as const)
    it(`${condition} warns only of a variable that no host has`, () => {
      const { resolved } = resolutionOf(
        'hosts: [{name: a, transport: {port: 2}, vars: {cpus: 16, gpus: 1}}, {name: b, vars: {cpus: 1, memory: 128, disk: {}}}]',
      );
      const { value, diagnostics } = hostsWhere(
        resolved,
        { value: condition, span: { ...nowhere } },
        false,
      );
      expect(value.map(({ host }) => host.name)).to.deep.equal(['a']);
      expect(diagnostics, diagnostics[0]?.message).to.have.length(warnings.length);
      for (const warning of warnings) expect(diagnostics[0]?.message).to.match(warning);
    });
});
