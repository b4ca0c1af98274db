/** The search for an input among lists that share their parts. */
import { expect } from 'chai';
import { createInputTest } from '../../../src/analysis/host-files/model.js';
import type { Inputs } from '../../../src/formats/jinja/template-files.js';

const count = 3000;

/** Each list has one input and the list before it, so the last one reaches all. */
function buildChain(first: 'string' | 'secret'): readonly Inputs[] {
  const chain: Inputs[] = [[{ kind: first, name: 'first', text: '' }]];
  while (chain.length < count)
    chain.push([{ kind: 'string', name: 'link', text: '' }, chain.at(-1) ?? []]);
  return chain;
}

describe('a test of inputs', () => {
  for (const first of ['string', 'secret'] as const)
    for (const order of ['rising', 'falling'])
      it(`searches a chain that starts with a ${first} in linear time, in ${order} order`, () => {
        let tested = 0;
        const holdsSecret = createInputTest(({ kind }) => ++tested > 0 && kind === 'secret');
        const chain = buildChain(first);
        const answers = (order === 'rising' ? chain : chain.toReversed()).map(holdsSecret);
        expect([...new Set(answers)]).to.deep.equal([first === 'secret']);
        expect(tested).to.be.within(1, 100 * count);
      });
});
