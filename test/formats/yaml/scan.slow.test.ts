/** The tolerant scanner agrees with the parser on valid text, and keeps the damage of broken text local. */
import { expect } from 'chai';
import fc from 'fast-check';
import type { Entry, Node } from '../../../src/formats/yaml/node.js';
import { lineAt } from '../../../src/base/yaml-tokens/lines.js';
import { scanTokens } from '../../../src/base/yaml-tokens/tokens.js';
import { sketchOf, sketchValues } from '../../../src/formats/yaml/read/sketch.js';
import { parse, sourceOf, writtenText } from '../../support/formats/syntax.js';
import { anyPieces, mutated, wellFormed } from '../../support/formats/yaml-documents.js';
import { yamlSamples } from '../../support/formats/yaml-samples.js';

const runs = { numRuns: 300 };

function expectSameShape(scanned: Node | undefined, parsed: Node): void {
  if (scanned === undefined) expect.fail(`no value at ${parsed.start}`);
  const { text } = parsed.source;
  // The parser replaces aliases by their values.
  if (scanned.kind === 'null' && text[scanned.start] === '*') return;
  if (parsed.kind === 'map' && scanned.kind === 'map') {
    // The parser resolves merge keys, and aliases that are keys.
    const ownEntries = scanned.entries.filter(
      ({ start, end }) =>
        !/^<<$|^\*/.test(text.slice(start, end)) && !text.endsWith('!!merge ', start),
    );
    // The sketch leaves out a key without text, such as a tag alone.
    const writtenKeys = parsed.entries.filter(
      ({ key, start, end }) => key !== '' || /^[^!&]/.test(text.slice(start, end)),
    );
    if (ownEntries.length === scanned.entries.length)
      expect(ownEntries).to.have.length(writtenKeys.length);
    for (const { start, end, key, value } of ownEntries) {
      const entry: Entry | undefined = parsed.entries.find((entry) => entry.start === start);
      if (entry?.end !== end)
        expect.fail(`the parser has no key from ${start} to ${end} in ${JSON.stringify(text)}`);
      if (!/[\r\n\\\u2028]|^\d/.test(text.slice(start, end))) expect(key).to.equal(entry.key);
      expectSameShape(value, entry.value);
    }
  } else if (parsed.kind === 'list' && scanned.kind === 'list') {
    expect(scanned.items).to.have.length(parsed.items.length);
    for (const [index, item] of parsed.items.entries()) expectSameShape(scanned.items[index], item);
  } else if (/^[^!&]/.test(writtenText(parsed)))
    expect([scanned.start, scanned.end]).to.deep.equal([parsed.start, parsed.end]);
  if (/^[[{]/.test(writtenText(parsed))) expect(writtenText(scanned)).to.equal(writtenText(parsed));
}

/** Compares scanner and parser; false if the text is not a valid map or list. */
function compareWithParser(text: string): boolean {
  const {
    value: { root },
    diagnostics,
  } = parse(text);
  // The loader removes byte-order marks.
  if (diagnostics.length > 0 || text.startsWith('\ufeff')) return false;
  if (root?.kind !== 'map' && root?.kind !== 'list') return false;
  const nodes = sketchValues(root.source);
  expect(nodes).to.have.length(1);
  expectSameShape(nodes[0], root);
  return true;
}

function outline(node: Node): string {
  if (node.kind === 'list') return `[${node.items.map(outline).join(' ')}]`;
  if (node.kind !== 'map') return writtenText(node);
  return `{${node.entries.map(({ key, value }) => `${key}=${outline(value)}`).join(' ')}}`;
}

describe('the scanner', () => {
  it('finds the keys and spans of the parser in all examples, fixtures and constructs', () => {
    expect(yamlSamples().filter(compareWithParser).length).to.be.greaterThan(400);
  });

  it('finds the keys and spans of the parser in generated documents', () => {
    const texts = fc.oneof(wellFormed, mutated(wellFormed));
    fc.assert(
      fc.property(texts, (text) => {
        fc.pre(compareWithParser(text));
      }),
      runs,
    );
  });

  it('leaves out a key without text, but not an empty one in quotes', () => {
    const text = 'a: {? !!str : b, c: d}\ne: {"": f}\n';
    expect(compareWithParser(text)).to.equal(true);
    expect(outline(sketchOf(sourceOf(text)))).to.equal('{a={c=d} e={=f}}');
  });

  it('finds the same keys in single lines as in whole documents', () => {
    fc.assert(
      fc.property(wellFormed, (text) => {
        for (const { startsEntry, kind, start, end } of scanTokens(text)) {
          if (!startsEntry || kind === '-') continue;
          const line = lineAt(text, start);
          expect(line.key).to.include({ column: start - line.start, end: end - line.start });
        }
      }),
    );
  });

  it('splits any text into tokens and whitespace, and sketches it', () => {
    fc.assert(
      fc.property(fc.oneof(anyPieces, mutated(wellFormed)), (text) => {
        const tokenTexts = scanTokens(text).map(({ start, end }) => text.slice(start, end));
        expect(tokenTexts).to.not.include('');
        expect(tokenTexts.join('').replace(/\s/g, '')).to.equal(text.replace(/\s/g, ''));
        for (const { start, end } of sketchOf(sourceOf(text)).entries)
          expect(end).to.be.within(start + 1, text.length);
      }),
      runs,
    );
  });

  const brokenTexts: readonly (readonly [fault: string, text: string, tree: string])[] = [
    ['an open bracket', 'a: [x\nb: [y]\n', '{a=[x] b=[y]}'],
    ['an open bracket after a comma', 'a: {x: 1,\nb:\n  c: {y: 2}\n', '{a={x=1} b={c={y=2}}}'],
    ['an open bracket in a list', 'a:\n- {x: [1\n- {x: 2}\n', '{a=[{x=[1]} {x=2}]}'],
    ['an open quote', 'a: "x\nb: "y"\n', '{a="x b="y"}'],
    ['an open quote before a key', 'a:\n  "x\n  b: "y"\n', '{a={b="y"}}'],
    ['a first key without a colon', 'a:\n  na\n  b: 1\n', '{a={b=1}}'],
    ['a later key without a colon', 'a:\n  b: 1\n  na\n  c: 2\n', '{a={b=1 c=2}}'],
    ['text before a block', 'a: x\n  b: 1\nc: 2\n', '{a={b=1} c=2}'],
    ['two colons', 'a: b: c\nd: 1\n', '{a=b d=1}'],
    ['a misaligned key', 'a:\n    b: 1\n  c: 2\nd: 3\n', '{a={b=1} d=3}'],
    ['a stray bracket', 'a: [x]]\nb: 1\n', '{a=[x] b=1}'],
    ['conflict markers', 'a:\n<<<<<<< x\n  b: 1\n=======\n  c: 2\n>>>>>>> y\nd: 1\n', '{a= d=1}'],
  ];
  for (const [fault, text, tree] of brokenTexts) {
    it(`recovers from ${fault}`, () => {
      expect(outline(sketchOf(sourceOf(text)))).to.equal(tree);
    });
  }

  it('finishes on hostile input', () => {
    for (const piece of ['a: [\n', '[', '- ', 'a: "\n', '[] ', '!<', '? ', 'a: [b,\n'])
      expect(sketchOf(sourceOf(`x: 1\n${piece.repeat(10_000)}`)).entries[0]?.key).to.equal('x');
  });
});
