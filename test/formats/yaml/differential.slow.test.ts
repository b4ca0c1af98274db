/**
 * The retry with another layout changes nothing in a document that js-yaml reads as it is. The
 * tests compare trees, spans, codes, locations and messages.
 */
import { expect } from 'chai';
import fc from 'fast-check';
import { isParseError, readEvents, type Event } from '../../../src/formats/yaml/read/events.js';
import { unfoldFlow } from '../../../src/formats/yaml/read/flow-layout.js';
import { buildDocument } from '../../../src/formats/yaml/read/tree.js';
import constructs from '../../data/yaml-constructs.json' with { type: 'json' };
import scalars from '../../data/yaml-scalars.json' with { type: 'json' };
import {
  parse,
  sourceOf,
  spansOf,
  summarizeDiagnostic,
  treeOf,
} from '../../support/formats/syntax.js';
import { mutated, wellFormed } from '../../support/formats/yaml-documents.js';
import type { Document } from '../../../src/formats/yaml/node.js';
import type { Outcome } from '../../../src/base/diagnostics/diagnostic.js';

const documents = [
  'hosts:\n  - name: web1\n    tags: [a, b]\n    vars: {x: {y: z}, n: [1, 2]}\n  - {name: h2, tags: [x,\n      y]}\n',
  'a: &a\n  b: [1, 2,\n    3]\n  c: {\n    x: 1, # c\n    y: "foo\n      bar"\n   }\nd: *a\n',
  'a:\n- x\n- - y\n  - z\n-\n- k: v\n  l: w\n- &n\n  - !!str\n',
  'a: |\n  one\n    more\n\n  last\nb: >-\n  a\n  b\n\n  c\nc: |2\n    two\nd: |+\n  keep\n\ne: |\n\n\nf: !vault |\n  $ANSIBLE_VAULT;1.1;AES256\n  61\n',
  '%TAG !e! tag:yaml.org,2002:\n---\na: !e!str 12\nb: !<tag:yaml.org,2002:int> "3"\n...\n',
  '&m\n&k a: 1\nb: !replace\n  !!str c: d\n? explicit\n: value\n? - l\n: - m\n',
  'a: {b, c: , "d":1, ? e : f, [g]: h}\ni: [j: k, ? l, *m : n]\n',
  'a: "x\\\n  y\\\n\n  z"\nb: "x \n\n  y"\nc: \'x\n\n\n  y\'\nd: plain\n  text\n\n  more\n',
];

function outcomeOf(text: string, events: readonly Event[], unfolded = false): Outcome<Document> {
  return buildDocument(sourceOf(text), text, [...events], { unfolded });
}

function view({ value, diagnostics }: Outcome<Document>): unknown {
  const root = value.root === undefined ? null : [treeOf(value.root), spansOf(value.root)];
  return {
    root,
    marks: value.usesMarkers,
    summarizeDiagnostic: diagnostics.map(
      (diagnostic) => `${summarizeDiagnostic(diagnostic)} ${diagnostic.span.start}`,
    ),
  };
}

/**
 * Whether the layouts are known to differ on a document, for reasons that no inventory has: marks,
 * directives, or a string as the root.
 */
function isOdd(text: string): boolean {
  return (
    text.includes('\ufeff') ||
    /^%/m.test(text) ||
    /^[ \t]+---/m.test(text) ||
    /^(?:---|\.\.\.|#[^\r\n]*|\s+)*[|>]/.test(text)
  );
}

/** Compares the two layouts, and returns false if js-yaml does not read the document as it is. */
function compare(text: string): boolean {
  const events = readEvents(text);
  if (isParseError(events)) return false;
  const layout = unfoldFlow(text);
  expect(layout.text).to.have.length(text.length);
  const unfolded = readEvents(layout.text);
  if (isParseError(unfolded)) expect.fail(`unfolded: ${unfolded.reason}`);
  expect(view(outcomeOf(text, unfolded, true))).to.deep.equal(view(outcomeOf(text, events)));
  return true;
}

describe('the two layouts of a document', () => {
  for (const text of documents) {
    it(`agree on ${JSON.stringify(text)}`, () => {
      expect(compare(text)).to.equal(true);
    });
  }

  it('agree on all measured constructs', () => {
    const compared = constructs.map(({ text }) => compare(text));
    expect(compared.filter(Boolean).length).to.be.greaterThan(130);
  });

  it('agree on all measured scalars, after a key and in brackets', () => {
    const compared = scalars.flatMap(({ written }) => [
      compare(`a: ${written}\n`),
      compare(`a: [${written}]\nb: {c: ${written}}\n`),
    ]);
    expect(compared.filter(Boolean).length).to.be.greaterThan(270);
  });

  it('agree on generated documents', () => {
    fc.assert(
      fc.property(wellFormed, (text) => {
        compare(text);
      }),
      { numRuns: 800 },
    );
  });

  it('agree on documents that a few edits may have broken', () => {
    fc.assert(
      fc.property(
        mutated(wellFormed).filter((text) => !isOdd(text)),
        (text) => {
          compare(text);
        },
      ),
      { numRuns: 500 },
    );
  });
});

describe('a syntax error', () => {
  it('is reported although deep nesting follows it', () => {
    const { diagnostics } = parse(`a: b: c\nd:\n${'- '.repeat(20_000)}x\ne: 1\n`);
    expect(diagnostics.map(({ code }) => code)).to.deep.equal(['syntax/invalid']);
  });
});

describe('a layout that PyYAML reads and js-yaml refuses', () => {
  const rows: readonly (readonly [broken: string, straight: string])[] = [
    ['a: [\n  b\n]\n', 'a: [b]\n'],
    ['a: {\n  b: c,\n}\nd: e\n', 'a: {b: c}\nd: e\n'],
    ['a: [\nb,\nc d,\n]\n', 'a: [b, c d]\n'],
    [
      'a:\n  b: [\n  {c: 1,\n  d: 2}, # x\n  # y\n  e\n    f\n  ]\ng: [\n]\n',
      'a:\n  b: [{c: 1, d: 2}, e f]\ng: []\n',
    ],
    ['- [\na,\n"b",\n"c\n d"]\n- x\n', '- [a, "b", "c d"]\n- x\n'],
    ['a: [b]#c\nd: "e"#f\n', 'a: [b]\nd: "e"\n'],
    ['# c\n  &root\nhosts: []\n', 'hosts: []\n'],
    ['---\n  !!map # c\n &root\na: [\n]\n', 'a: []\n'],
    ['---\r\n    &root\r\n  &k a: 1\r\n  b: 2\r\n', 'a: 1\nb: 2\n'],
    ['---\n  !!seq\n- a\n', '- a\n'],
    ['a: [-, b]\n', 'a: ["-", b]\n'],
    ['a: [b,\tc]\n', 'a: [b, c]\n'],
    [
      'a: "[" # {\nb: [\n  c\n]\nd: |\n  [ {\ne: x [ y\n  [ z\nf: [\n]\n',
      'a: "["\nb: [c]\nd: |\n  [ {\ne: x [ y [ z\nf: []\n',
    ],
  ];
  for (const [broken, straight] of rows) {
    it(`${JSON.stringify(broken)} is ${JSON.stringify(straight)}`, () => {
      const { value, diagnostics } = parse(broken);
      expect(diagnostics.map(summarizeDiagnostic)).to.deep.equal([]);
      expect(treeOf(value.root ?? expect.fail('no root'))).to.deep.equal(
        treeOf(parse(straight).value.root ?? expect.fail('no root')),
      );
      for (const span of [value.root])
        expect(span?.end).to.equal(broken.trimEnd().length - (broken.endsWith('#f\n') ? 2 : 0));
    });
  }
});
