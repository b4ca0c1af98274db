/** Arrays that are too large to be spread into the arguments of a call. */
import { expect } from 'chai';
import { findOddBlanks } from '../../../src/formats/yaml/errors/odd-blanks.js';
import { parseDocument } from '../../../src/formats/yaml/read/parse.js';
import { maxOf, minOf, pushAll } from '../../../src/base/data/arrays.js';
import { alignColumns } from '../../../src/base/text/columns.js';

const length = 150_000;

describe('very large arrays', () => {
  it('pushAll, maxOf and minOf accept 150,000 numbers', () => {
    const numbers = [-1];
    pushAll(numbers, Array.from({ length }).keys());
    expect(numbers).to.have.lengthOf(length + 1);
    expect(minOf(numbers)).to.equal(-1);
    expect(maxOf(numbers)).to.equal(length - 1);
    expect(maxOf(numbers, length)).to.equal(length);
  });

  it('finds a no-break space at the end of a list of 150,000 items', () => {
    const text = `x:\n${'- a\n'.repeat(length)}- b\u00a0\n`;
    const { value: document } = parseDocument({ path: '/a.yaml', name: 'a.yaml', text });
    expect(findOddBlanks(document).map(({ start }) => start)).to.deep.equal([text.length - 2]);
  });

  it('aligns a table of 150,000 rows', () => {
    const rows = [['a', 'b'], ...Array.from({ length }, () => []), ['long', 'c']];
    expect(alignColumns(rows, undefined)[0]).to.equal('a     b');
  });
});
