/** The data of services as Python's `str()` prints it. */
import { expect } from 'chai';
import { pythonTextOfData } from '../../../src/ansible/output/python-text.js';
import { nowhere } from '../../../src/base/source/source.js';

describe('data as Python prints it', () => {
  const unsafe = { special: { ...nowhere, kind: 'unsafe', value: '{{ x }}' } } as const;
  for (const [data, expected] of [
    ['text', 'text'],
    [unsafe, '{{ x }}'],
    [['a', 1, true], "['a', 1, True]"],
    [{ a: unsafe, b: undefined }, "{'a': '{{ x }}'}"],
  ] as const)
    it(expected, () => {
      expect(pythonTextOfData(data)).to.equal(expected);
    });
});
