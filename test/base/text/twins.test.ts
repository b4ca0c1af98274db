import { expect } from 'chai';
import fc from 'fast-check';
import { areTwins, findTwins, openTwins } from '../../../src/base/text/twins.js';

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

  it('an index of the words lists the twins of a name in their order, also among many alike', () => {
    const names = fc.uniqueArray(fc.stringMatching(/^web_host_[ab1]{0,5}$/), {
      minLength: 150,
      maxLength: 200,
    });
    fc.assert(
      fc.property(names, (words) => {
        const listTwins = openTwins(words);
        for (const name of words)
          expect(listTwins(name)).to.deep.equal(words.filter((word) => areTwins(name, word)));
      }),
      { numRuns: 10 },
    );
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
