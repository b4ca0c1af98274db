/** Suggestions for names that are shortened on the command line. */
import { expect } from 'chai';
import { suggestion } from '../../../src/base/text/suggest.js';

describe('the help for an abbreviated name', () => {
  for (const [name, names, help] of [
    ['web1', ['web10.example.org', 'web1.example.org'], 'did you mean `web1.example.org`?'],
    ['prod', ['production', 'staging'], 'did you mean `production`?'],
    ['db', ['db.east', 'db.west'], 'known: `db.east`, `db.west`'],
    ['p', ['production'], 'known: `production`'],
  ] as const) {
    it(`${name}: ${help}`, () => {
      expect(suggestion(name, names)).to.equal(help);
    });
  }
});
