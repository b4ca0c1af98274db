/** Which name is suggested for an unknown one. */
import { expect } from 'chai';
import { nearest } from '../../../src/base/text/suggest.js';

const rows: readonly [name: string, candidates: readonly string[], near: string | undefined][] = [
  ['wbe', ['web', 'db'], 'web'],
  ['egde', ['edge'], 'edge'],
  ['vras', ['vars', 'tags'], 'vars'],
  ['inculde', ['include'], 'include'],
  ['Web', ['web'], 'web'],
  ['we', ['web'], 'web'],
  ['binarys', ['binaries', 'configs'], 'binaries'],
  ['reigon', ['region'], 'region'],
  ['keyed-group', ['keyed_groups'], 'keyed_groups'],
  ['apt', ['rpm', 'deb'], undefined],
  ['nope', ['home'], undefined],
  ['foo', ['fix'], undefined],
  ['a', ['b'], undefined],
  ['web', ['web'], undefined],
  ['web', ['wib', 'wab'], 'wab'],
];

describe('nearest', () => {
  for (const [name, candidates, near] of rows)
    it(`${name} among ${candidates.join(', ')}: ${near ?? 'none'}`, () => {
      expect(nearest(name, candidates)).to.equal(near);
    });
});
