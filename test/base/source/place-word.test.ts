/** Words are found in the source text of a scalar, in every style of YAML. */
import { expect } from 'chai';
import fc from 'fast-check';
import { stringify } from 'yaml';
import type { StringNode } from '../../../src/formats/yaml/node.js';
import { parseDocument } from '../../../src/formats/yaml/read/parse.js';
import { wordSpan } from '../../../src/base/source/word-span.js';

function valueIn(text: string): StringNode {
  const { root } = parseDocument({ path: '/a.yaml', name: 'a.yaml', text }).value;
  const node = root?.kind === 'map' ? root.entries[0]?.value : undefined;
  return node?.kind === 'string' ? node : expect.fail(`no string in ${text}`);
}

describe('wordSpan', () => {
  it('returns a span that covers exactly that word of the value', () => {
    const noise = fc
      .array(fc.constantFrom('word ', '\nn', "'", '"', '\\', '😀', 'a\tb', '#', '\u0007'), {
        maxLength: 20,
      })
      .map((parts) => parts.join(''));
    const style = fc.constantFrom(
      'PLAIN',
      'QUOTE_SINGLE',
      'QUOTE_DOUBLE',
      'BLOCK_LITERAL',
      'BLOCK_FOLDED',
    );
    fc.assert(
      fc.property(noise, noise, style, (before, after, defaultStringType) => {
        const text = stringify(
          { a: `${before} word ${after}` },
          { defaultStringType, lineWidth: 0 },
        );
        const span = valueIn(text);
        const { start, end } = wordSpan(
          { value: span.value, span },
          { start: before.length + 1, end: before.length + 5 },
        );
        expect(valueIn(`${text.slice(0, start)}other${text.slice(end)}`).value).to.equal(
          `${before} other ${after}`,
        );
      }),
      { numRuns: 200 },
    );
  });

  it('returns the whole scalar for a word that is written with escapes', () => {
    const span = valueIn('a: "w\\x6frd"');
    expect(wordSpan({ value: span.value, span }, { start: 0, end: 4 })).to.equal(span);
  });
});
