import { expect } from 'chai';
import { matchTerms } from '../../../src/analysis/groups/terms.js';

describe('the terms of a pattern that name a group', () => {
  const rows: readonly (readonly [string, readonly number[]])[] = [
    ['webservers:web', [11]],
    ['webservers:&web[0]', [12]],
    ['web, !web', [0, 6]],
  ];
  for (const [text, starts] of rows)
    it(`are found at their own places in ${text}`, () => {
      const source = { path: '/site.yml', name: 'site.yml', text };
      const pattern = { value: text, span: { source, start: 0, end: text.length } };
      expect(matchTerms(pattern, ['web']).map(({ span }) => span.start)).to.deep.equal(starts);
    });
});
