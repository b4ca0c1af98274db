import { expect } from 'chai';
import fc from 'fast-check';
import { areTwins, findTwins } from '../../../src/base/text/twins.js';

describe('twins', () => {
  for (const [first, second, expected] of [
    ['server', 'servers', true],
    ['server', 'sever', true],
    ['server', 'servre', true],
    ['server', 'esrver', true],
    ['eu-west', 'eu_west', true],
    ['web', 'web2', true],
    ['web12', 'web21', true],
    ['web1', 'web2', false],
    ['web1', 'webs', false],
    ['web', 'web', false],
    ['server', 'sevrre', false],
    ['server', 'rervse', false],
    ['db', 'dbxx', false],
  ] as const)
    it(`${first} and ${second} are ${expected ? '' : 'no '}twins`, () => {
      expect([areTwins(first, second), areTwins(second, first)]).to.deep.equal([
        expected,
        expected,
      ]);
    });

  it('the index finds what comparing all pairs finds', () => {
    const names = fc.array(fc.stringMatching(/^[ab1]{0,7}$/), { minLength: 20, maxLength: 40 });
    fc.assert(
      fc.property(names, names, (wanted, words) => {
        const twins = findTwins(wanted, words);
        for (const name of wanted)
          expect([...(twins.get(name) ?? [])]).to.have.members([
            ...new Set(words.filter((word) => areTwins(name, word))),
          ]);
      }),
    );
  });
});
