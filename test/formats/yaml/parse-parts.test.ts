/** Parsing a text in parts gives the same tree and the same errors as parsing it whole. */
import { expect } from 'chai';
import fc from 'fast-check';
import type { Outcome } from '../../../src/base/diagnostics/diagnostic.js';
import { readText } from '../../../src/formats/yaml/read/full-parse.js';
import type { Document } from '../../../src/formats/yaml/node.js';
import { parseSteps } from '../../../src/formats/yaml/read/parse.js';
import { parseParts, sketchParts } from '../../../src/formats/yaml/read/parse-parts.js';
import { sketchOf } from '../../../src/formats/yaml/read/sketch.js';
import { runSteps } from '../../../src/base/data/steps.js';
import { parse, sourceOf, spansOf, summarizeDiagnostic, treeOf } from '../../support/syntax.js';
import { mutated, wellFormed } from '../../support/yaml-documents.js';

const hosts = (count: number): string => '  - name: web\n    tags: [a, b]\n'.repeat(count);
const around = (lines: string, count = 7): string =>
  `# fleet\nplugin: x\nfirst: &first {a: 1}\ngroups: {}\nhosts:\n${hosts(count)}${lines}\n${hosts(count)}last: 1\n`;

function view({ value: { root, usesMarkers }, diagnostics }: Outcome<Document>): unknown {
  const errors = diagnostics.map(
    (diagnostic) => `${diagnostic.span.start} ${summarizeDiagnostic(diagnostic)}`,
  );
  return { tree: root && [treeOf(root), spansOf(root)], usesMarkers, errors };
}

/** False if the text cannot be divided. */
function compareWithWhole(text: string): boolean {
  const outcome = runSteps(parseParts(sourceOf(text), 2));
  if (outcome !== undefined)
    expect(view(outcome)).to.deep.equal(view(readText(sourceOf(text), text)));
  return outcome !== undefined;
}

describe('parsing in parts', () => {
  const mistakes = [
    '    na',
    '    vars: {a: [1,',
    '    vars: "x',
    '   vars: 1',
    '    a: b: c',
    '\tx: 1',
  ];
  const constructs = [
    '  - *first',
    '  - <<: *first',
    '  -',
    '    key: !vault |\n      x',
    '    a: !unset',
    '    a: !app',
  ];
  for (const lines of [...mistakes, ...constructs, 'word']) {
    it(`agrees on ${JSON.stringify(lines)} among the hosts`, () => {
      expect([7, 8].map((count) => compareWithWhole(around(lines, count)))).to.deep.equal([
        true,
        true,
      ]);
    });
  }

  it('agrees on CRLF line endings', () => {
    const text = around('    a: |\n      x\n    b:\n    c: [1,\n      2]');
    expect(compareWithWhole(text.replaceAll('\n', '\r\n'))).to.equal(true);
  });

  it('does not split at false section starts, or if a construct affects all sections', () => {
    for (const head of ['a: {\nb: 1,\nc: 2,\nd: 3}\n', 'last: 2\n', '<<: {a: 1}\n', '!unsafe\n'])
      expect(compareWithWhole(head + around('')), head).to.equal(false);
  });

  it('agrees on generated hosts, and on random edits', () => {
    const generated = wellFormed.map((text) => around(`  -\n${text.replace(/^(?=.)/gm, '    ')}`));
    const texts = fc.oneof(generated, mutated(fc.constant(around(''))));
    fc.assert(
      fc.property(texts, (text) => {
        const outcome = runSteps(parseParts(sourceOf(text), 2));
        fc.pre(outcome !== undefined);
        const whole = readText(sourceOf(text), text);
        // If several errors are far apart, the two methods may report different ones.
        if (whole.value.root === undefined) expect(outcome.value.root).to.equal(undefined);
        else expect(view(outcome)).to.deep.equal(view(whole));
      }),
      { numRuns: 100 },
    );
  });

  it('reads a large broken text in many steps, and sketches all its hosts', () => {
    const text = around('    vars: {a: [1,', 600);
    const source = sourceOf(text);
    expect([...parseSteps(source)].length).to.be.greaterThan(30);
    expect(treeOf(sketchParts(source))).to.deep.equal(treeOf(sketchOf(source)));
    expect(parse(text).diagnostics.map(summarizeDiagnostic)).to.deep.equal([
      'syntax/invalid "[" the bracket `[` is never closed',
    ]);
  });
});
