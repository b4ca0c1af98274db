/** Compares the quick reader with the full parser on random documents. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from 'chai';
import fc from 'fast-check';
import { parseDocument } from '../../../src/formats/yaml/read/parse.js';
import { fullTree, bare, agrees, values } from '../../support/quick-read.js';

const root = fileURLToPath(new URL('../../..', import.meta.url));

describe('the quick reader, on random documents,', () => {
  it('agrees on maps that begin like the one before', () => {
    const keys = ['yes', '"yes"', 'a', '"a"', "'a'", 'ab', 'a.b', '"a: b"', '1'];
    const pairs = fc.oneof(
      { weight: 3, arbitrary: fc.subarray(['a', 'ab', 'a.b', '"yes"'], { minLength: 1 }) },
      { weight: 1, arbitrary: fc.array(fc.constantFrom(...keys), { minLength: 1, maxLength: 4 }) },
    );
    const items = fc
      .tuple(fc.constantFrom('- ', '- {'), pairs)
      .map(([open, names]) =>
        open === '- '
          ? `- ${names.map((name) => `${name}: 1`).join('\n  ')}\n`
          : `- {${names.map((name) => `${name}: 1`).join(', ')}}\n`,
      );
    let quick = 0;
    fc.assert(
      fc.property(fc.array(items, { minLength: 2, maxLength: 4 }), (maps) => {
        if (agrees(`k:\n${maps.join('')}`) === 'quick') quick++;
      }),
      { numRuns: 600 },
    );
    expect(quick).to.be.greaterThan(20);
    for (const text of [
      'k:\n- a: 1\n  b: 2\n- a: 1\n  b: 2\n  a: 3\n',
      'k: [{a: 1}, {a: 1, a: 2}]\n',
      'k: {a: 1, b: {a: 1, b: 2}, a: 1}\n',
    ])
      expect(agrees(text), text).to.equal('full');
  });

  it('agrees on flow collections with arbitrary line breaks', () => {
    const blank = fc.oneof(
      { weight: 6, arbitrary: fc.constantFrom('', ' ') },
      { weight: 2, arbitrary: fc.constantFrom('\n  ', '\n    ', ' # c\n   ', '\n\n  ') },
      { weight: 1, arbitrary: fc.constantFrom('\n', '\n ', '  ', '#c\n ', ' #\n') },
    );
    const { flow } = fc.letrec<{ flow: string }>((tie) => {
      const entry = fc
        .tuple(fc.constantFrom('a', 'b', '"c"', "'d e'", 'yes'), fc.constantFrom(':', ': '), blank)
        .map((parts) => parts.join(''));
      const body = (key: fc.Arbitrary<string>, [open, close]: readonly [string, string]) =>
        fc
          .tuple(
            blank,
            fc.array(fc.tuple(key, tie('flow'), blank, blank), { maxLength: 3 }),
            fc.constantFrom('', '', '', ','),
          )
          .map(
            ([first, items, last]) =>
              `${open}${first}${items.map(([name, value, before, after]) => `${name}${value}${before},${after}`).join('')}`.replace(
                /,([^,]*)$/,
                (_, rest: string) => `${last}${rest}`,
              ) + close,
          );
      return {
        flow: fc.oneof(
          { depthSize: 'small', withCrossShrink: true },
          fc.constantFrom('x', 'a b', '5', '"q"', '"q\\n\\"w\\\\"', "'it''s'", '- 1', 'no', '~'),
          body(fc.constant(''), ['[', ']']),
          body(entry, ['{', '}']),
        ),
      };
    });
    const text = fc
      .tuple(fc.constantFrom('', 'k: ', 'k:\n  j: ', 'k:\n  - ', 'k:\n- a: '), flow, blank)
      .map(([lead, value, end]) =>
        `${lead}${value}${end}\nz: 1\n`.replace(lead === '' ? 'z: 1\n' : '\0', ''),
      );
    let quick = 0;
    fc.assert(
      fc.property(text, (document) => {
        if (agrees(document) === 'quick') quick++;
      }),
      { numRuns: 3000 },
    );
    expect(quick).to.be.greaterThan(600);
  });

  it('agrees on nested documents', () => {
    const { document } = fc.letrec<{ document: string; block: readonly string[] }>((tie) => ({
      document: fc
        .array(fc.tuple(fc.constantFrom('a', 'b', 'tags', 'hosts', 'yes', '"q"'), tie('block')), {
          minLength: 1,
          maxLength: 4,
        })
        .map((sections) =>
          sections
            .map(([key, lines]) =>
              lines.length === 1 && !lines[0]?.includes('\n')
                ? `${key}: ${lines[0] ?? ''}\n`
                : `${key}:\n${lines.map((line) => `  ${line}\n`).join('')}`,
            )
            .join(''),
        ),
      block: fc.oneof(
        { depthSize: 'small', withCrossShrink: true },
        fc
          .oneof(
            {
              weight: 9,
              arbitrary: fc.constantFrom('x', 'a b', '5', '"q"', '[a, b]', '{a: 1}', 'no'),
            },
            { weight: 1, arbitrary: fc.constantFrom(...values) },
          )
          .map((value) => [value]),
        fc
          .array(fc.tuple(fc.constantFrom('x', 'y', 'z', 'name', "'w'"), tie('block')), {
            minLength: 1,
            maxLength: 3,
          })
          .map((entries) =>
            entries.flatMap(([key, lines]) =>
              lines.length === 1
                ? [`${key}: ${lines[0] ?? ''}`]
                : [`${key}:`, ...lines.map((line) => `  ${line}`)],
            ),
          ),
        fc
          .array(tie('block'), { minLength: 1, maxLength: 3 })
          .map((items) =>
            items.flatMap((lines) =>
              lines.map((line, index) => (index === 0 ? `- ${line}` : `  ${line}`)),
            ),
          ),
      ),
    }));
    let quick = 0;
    fc.assert(
      fc.property(document, (text) => {
        if (agrees(text) === 'quick') quick++;
      }),
      { numRuns: 400 },
    );
    expect(quick).to.be.greaterThan(20);
  });

  it('gives the same tree if it can read only some sections of a file', () => {
    const texts = [
      'a: &x {n: 1}\nb: *x\nhosts:\n- {name: h, tags: [t, u]}\n- name: i\n  vars: {v: 1}\n',
      'hosts:\n- name: h\n- name: i\n- name: j\n- name: k\ntags:\n  t: {vars: {s: !unset }}\n',
      'plugin: inventory-script\nhosts: [{name: h}, {name: i}]\nvars:\n  text: |\n    one\n    b: two\n',
    ];
    for (const text of texts) {
      const source = { path: '/t.yaml', name: 't.yaml', text };
      const { value, diagnostics } = parseDocument(source);
      expect(diagnostics).to.deep.equal([]);
      expect(value.root && bare(value.root)).to.deep.equal(fullTree(text));
      expect(value.usesMarkers).to.equal(text.includes('!unset'));
    }
  });

  it('agrees on every example and fixture', () => {
    const files = ['examples', 'test/fixtures'].flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
        .filter((name) => /\.ya?ml$/.test(name))
        .map((name) => join(root, folder, name)),
    );
    const quick = files.filter((file) => agrees(readFileSync(file, 'utf8')) === 'quick');
    expect(quick.length).to.be.greaterThan(10);
  });
});
