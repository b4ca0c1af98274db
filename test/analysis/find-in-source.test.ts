/** A long file gives the same results as a short one, but is not searched for a name that nothing reads. */
import { expect } from 'chai';
import { findInSource } from '../../src/analysis/questions/find-in-source.js';

const sourceOf = (length: number) => ({ path: '/a', name: 'a', text: 'a'.repeat(length) });

describe('findInSource', () => {
  for (const length of [1, 100_000])
    it(`gives results only if a text of length ${length} passes the test`, () => {
      const find = (): number[] => [1];
      expect(findInSource(sourceOf(length), () => true, find)).to.deep.equal([1]);
      expect(findInSource(sourceOf(length), () => false, find)).to.deep.equal([]);
    });

  it('does not test a long text without results', () => {
    const test = (): boolean => expect.fail('the text was searched');
    expect(findInSource(sourceOf(100_000), test, () => [])).to.deep.equal([]);
  });
});
