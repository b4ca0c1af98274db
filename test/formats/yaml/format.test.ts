/** The formatter: its style, and that it keeps values and comments. */
import { expect } from 'chai';
import fc from 'fast-check';
import { Lexer } from 'yaml';
import { formatDocument } from '../../../src/formats/yaml/format/format-document.js';
import { edited } from '../../../src/base/source/edits.js';
import { parse, rootOf, sourceOf, treeOf } from '../../support/formats/syntax.js';
import { mutated, wellFormed } from '../../support/formats/yaml-documents.js';
import { yamlSamples } from '../../support/formats/yaml-samples.js';

const runs = { numRuns: 150 };

function format(text: string, range?: { start: number; end: number }): string {
  const { value: edits, diagnostics } = formatDocument(sourceOf(text), range);
  expect(
    diagnostics.map(({ code }) => code),
    JSON.stringify(text),
  ).to.deep.equal([]);
  expect(edits.map((edit) => edit.text).join('')).to.match(/^\s*$/);
  return edited(text, edits);
}

function isValid(text: string): boolean {
  return parse(text).diagnostics.length === 0 && !text.startsWith('\ufeff');
}

/** The comments as another library finds them. */
function commentsOf(text: string): string[] {
  return [...new Lexer().lex(text)]
    .filter((token) => token.startsWith('#'))
    .map((token) => token.trimEnd());
}

function expectLaws(text: string): string {
  const formatted = format(text);
  expect(treeOf(rootOf(formatted))).to.deep.equal(treeOf(rootOf(text)));
  expect(format(formatted), 'formatted again').to.equal(formatted);
  return formatted;
}

/** Without `after`, the text is formatted already. */
const rows: readonly (readonly [title: string, before: string, after?: string])[] = [
  ['indents by two', ' a:\n     b:\n      c: 1\n d:\n      x', 'a:\n  b:\n    c: 1\nd:\n  x\n'],
  [
    'indents lists',
    'a:\n-   b: 1\n    c:\n    -  - x\n       - y\n',
    'a:\n  - b: 1\n    c:\n      - - x\n        - y\n',
  ],
  ['normalises spaces', 'a  :   &x  { b:  [ 1 ,2 ],"c":3 }  \n', 'a: &x {b: [1, 2], c: 3}\n'],
  ['keeps spaces that separate', 'a: {b: , c: !unset }\n'],
  ['removes extra empty lines', '\n\na: 1\n \n\n\nb: 2\n\n', 'a: 1\n\nb: 2\n'],
  ['indents in brackets', 'a: [\nb,\n      {\nc: 1}\n   ]\n', 'a: [\n  b,\n  {\n    c: 1}\n]\n'],
  ['aligns with a first entry', 'a:\n- {b: 1,\n c: 2}\n', 'a:\n  - {b: 1,\n     c: 2}\n'],
  ['removes needless quotes', '"a": \'b c\'\nd: ["/e"]\n', 'a: b c\nd: [/e]\n'],
  [
    'keeps needed quotes',
    'a: ["yes", "1.10", "1.2.3", "0644", "1e3", "", "a, b", "c: d", " e", "2001-12-14"]\n',
  ],
  ['keeps the quotes of references and ranges', 'a: "${net.id}"\nb: "x{{ y }}"\nc: "web[1:2]"\n'],
  ['keeps JSON valid', '{\n    "a":["b"]\n}', '{\n  "a": ["b"]\n}\n'],
  [
    'moves block scalars',
    'a: !vault |\n      x  \n\n\n        y\n',
    'a: !vault |\n  x  \n\n\n    y\n',
  ],
  ['follows indentation indicators', 'a:\n    b: |1\n      x\n', 'a:\n  b: |1\n    x\n'],
  ['keeps the line breaks of block scalars', 'a: |+\n  x\n\n\nb: |\n  y'],
  ['indents continued scalars', 'a: x\n      y\nb: "x\n y"\n', 'a: x\n  y\nb: "x\n  y"\n'],
  [
    'moves comments with their keys',
    'a:\n    # 1\n    b: 1\n# 2\n    c:\n        # 3\nd: 1\n',
    'a:\n  # 1\n  b: 1\n# 2\n  c:\n    # 3\nd: 1\n',
  ],
  [
    'keeps comments lined up',
    'a: "x"   # 1\nbcd: "z" # 2\n         # 3\n',
    'a: x     # 1\nbcd: z   # 2\n         # 3\n',
  ],
  ['separates comments', 'a: "x"# 1 \n\nb: "z"  # 2\n', 'a: x # 1\n\nb: z  # 2\n'],
  [
    'keeps comments out of block scalars',
    'a: |\n      x\n    # 1\nb: 1\n',
    'a: |\n  x\n# 1\nb: 1\n',
  ],
  ['keeps CRLF', 'a: \r\n\r\n\r\n- b', 'a:\r\n\r\n  - b\r\n'],
  ['keeps the shebang and markers', '#!/usr/bin/env inventory-script\n---\na: 1\n...\n'],
];

describe('the formatter', () => {
  for (const [title, before, after = before] of rows) {
    it(title, () => {
      expect(expectLaws(before)).to.equal(after);
    });
  }

  it('keeps the values and comments of all examples, fixtures and constructs', () => {
    for (const text of yamlSamples().filter(isValid))
      expect(commentsOf(expectLaws(text))).to.include.deep.members(commentsOf(text));
  });

  it('keeps the values of generated documents, and is idempotent', () => {
    const texts = fc.oneof(
      wellFormed,
      mutated(wellFormed).map((text) => `${text}\n`),
    );
    fc.assert(
      fc.property(texts.filter(isValid), (text) => void expectLaws(text)),
      runs,
    );
  });

  it('keeps the values if it formats any range', () => {
    const texts = wellFormed.map((text) => text.replace(/^ +/gm, '$&$&')).filter(isValid);
    fc.assert(
      fc.property(texts, fc.nat(), fc.nat(30), (text, position, length) => {
        const start = position % text.length;
        const formatted = format(text, { start, end: start + length });
        expect(treeOf(rootOf(formatted))).to.deep.equal(treeOf(rootOf(text)));
      }),
      { ...runs, numRuns: 50 },
    );
  });

  it('formats only the lines of a range', () => {
    expect(format('a:  1\nb:  2\nc:  3\n', { start: 7, end: 12 })).to.equal('a:  1\nb: 2\nc:  3\n');
  });

  it('formats the section of a range that cannot be indented alone', () => {
    expect(format('a:\n    b:\n    c: 2\nd:  3\n', { start: 7, end: 8 })).to.equal(
      'a:\n  b:\n  c: 2\nd:  3\n',
    );
  });
});
