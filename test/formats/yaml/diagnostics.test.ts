/**
 * Every syntax error with its source, location and message. `‹…›` marks the span of the diagnostic.
 */
import { expect } from 'chai';
import { codes } from '../../../src/base/diagnostics/codes.js';
import { valueRows } from '../../support/formats/faulty-values.js';
import { invalidRows } from '../../support/formats/invalid-yaml.js';
import { parse } from '../../support/formats/syntax.js';
import { type Row, itReports } from '../../support/formats/syntax-diagnostics.js';

const rows: readonly Row[] = [
  // The document as a whole
  ['‹›', 'syntax/empty', 'the file does not contain a YAML document'],
  ['‹›# only a comment\n\n', 'syntax/empty', 'the file does not contain a YAML document'],
  ['‹›---\n', 'syntax/empty', 'the file does not contain a YAML document'],
  [
    'a: 1\n‹---›\nb: 2\n',
    'syntax/multiple-documents',
    'a second YAML document starts here, but a file can have only one',
  ],
  [
    'a: 1\n# ---\n...\n‹---›\n',
    'syntax/multiple-documents',
    'a second YAML document starts here, but a file can have only one',
  ],
  [
    'a: 1\n...\n‹b: ›2\n',
    'syntax/multiple-documents',
    'a second YAML document starts here, but a file can have only one',
  ],
  [
    '‹$ANSIBLE_VAULT;1.1;AES256›\n6162\n',
    'syntax/whole-file-vault',
    'the whole file is encrypted with Ansible Vault',
    'decrypt it and encrypt individual values instead: `ansible-vault encrypt_string` creates a `!vault` value',
  ],
  [
    'vars:‹\u00a0›\n  a: 1\n',
    'syntax/invalid-space',
    'unexpected character U+00A0 NO-BREAK SPACE after `:`, where YAML expects a space',
    'use ordinary spaces, or quote the text if the character is intended',
  ],
  [
    'a: 1\n‹\u3000\u3000›b: 2: 3\n',
    'syntax/invalid-space',
    'unexpected character U+3000 IDEOGRAPHIC SPACE (the first of 2) in the indentation, where YAML expects spaces',
  ],
  [
    'a: x‹\u0007›\nb: \u0008\u0000\n',
    'syntax/control-character',
    'the text contains the raw control character U+0007, and 2 more',
  ],
  [
    '# ‹\u007f›\na: 1\n',
    'syntax/control-character',
    'the text contains the raw control character U+007F',
  ],
  [
    'a: "‹\ud800›"\n',
    'syntax/control-character',
    'the text contains the raw control character U+D800',
  ],
  [
    'a: x‹\u2028›y\n',
    'syntax/invalid',
    'unexpected character U+2028 outside quotes: Ansible reads it as a line break',
    'remove it, or write `\\u2028` inside double quotes',
  ],

  // No YAML at all, or not yet
  [
    'tags:\n  base:\n‹<<<<<<<› HEAD\n    order: 10\n=======\n    order: 20\n>>>>>>> feature\nhosts: []\n',
    'syntax/invalid',
    '`<<<<<<<` is a conflict marker from an unfinished merge',
    'resolve the conflict and remove the lines that start with `<<<<<<<`, `=======` and `>>>>>>>`',
  ],
  [
    'hosts:\n  - name: a\n‹=======›\n  - name: b\n',
    'syntax/invalid',
    '`=======` is a conflict marker from an unfinished merge',
  ],
  [
    'hosts: []\r\n‹=======›\r\ntags: {}\r\n',
    'syntax/invalid',
    '`=======` is a conflict marker from an unfinished merge',
  ],
  [
    'hosts: []\n‹>>>>>>>› feature\n',
    'syntax/invalid',
    '`>>>>>>>` is a conflict marker from an unfinished merge',
  ],
  [
    '# our servers\n\n‹[web]›\nweb1\nweb2 ansible_host=192.0.2.2\n',
    'syntax/invalid',
    'this is a section of an INI file, not YAML',
    'if this is an Ansible inventory, `lint` checks it as it is; to convert it: `inventory-script import -i inventory.yaml`',
  ],
  ['‹[prod:children]›\nweb\n', 'syntax/invalid', 'this is a section of an INI file, not YAML'],

  // Keys
  ['a: 1\n‹a›: 2\n', 'syntax/duplicate-key', 'the key `a` is set twice in one map'],
  ['a: {b: 1, ‹"b"›: 2}\n', 'syntax/duplicate-key', 'the key `b` is set twice in one map'],
  [
    'a: {<<: {x: 1}, ‹<<›: {y: 1}}\n',
    'syntax/duplicate-key',
    '`<<` is set twice in one map',
    'use one `<<` with a list, in reverse order so that the same values win: `<<: [{y: 1}, {x: 1}]`',
  ],
  [
    'a: &a {x: 1}\nb: &b {x: 2}\nc:\n  <<: *a\n  y: 1\n  ‹<<›: *b\n',
    'syntax/duplicate-key',
    '`<<` is set twice in one map',
    'use one `<<` with a list, in reverse order so that the same values win: `<<: [*b, *a]`',
  ],
  [
    'a: &a {x: 1}\nb: &b {x: 2}\nc:\n  <<: [*a, *b]\n  ‹<<›:\n    - *b\n    - {z: 1}\n',
    'syntax/duplicate-key',
    '`<<` is set twice in one map',
    'use one `<<` with a list of maps; to keep the same values, start with the maps of the last `<<`',
  ],
  [
    'a: &a {x: 1}\nb: &b {x: 2}\nc:\n  <<: [ *a, {z: 1}, ]\n  ‹<<›:\n    - *b\n    - *a\n',
    'syntax/duplicate-key',
    '`<<` is set twice in one map',
    'use one `<<` with a list, in reverse order so that the same values win: `<<: [*b, *a, *a, {z: 1}]`',
  ],
  [
    '‹2024›: x\n',
    'syntax/key-not-string',
    'the key `2024` is a number to Ansible, but keys must be strings',
    'quote it: `"2024"`, and apply `| string` to a number that looks it up',
  ],
  [
    '‹1.5›: x\n',
    'syntax/key-not-string',
    'the key `1.5` is a number to Ansible, but keys must be strings',
    'quote it: `"1.5"`, and apply `| string` to a number that looks it up',
  ],
  [
    '‹on›: x\n',
    'syntax/key-not-string',
    'the key `on` is true to Ansible, but keys must be strings',
    'quote it: `"on"`',
  ],
  [
    '‹~›: x\n',
    'syntax/key-not-string',
    'the key `~` is null to Ansible, but keys must be strings',
    'quote it: `"~"`',
  ],
  [
    '‹2001-12-14›: x\n',
    'syntax/key-not-string',
    'the key `2001-12-14` is a date to Ansible, but keys must be strings',
    'quote it: `"2001-12-14"`',
  ],
  ['‹›: x\n', 'syntax/key-not-string', 'a key is empty', 'write a key before the colon'],
  [
    '‹[a, b]›: x\n',
    'syntax/key-not-string',
    'expected a string as the key, got a list',
    'write a string as the key',
  ],
  [
    '? ‹{a: 1}›\n: x\n',
    'syntax/key-not-string',
    'expected a string as the key, got a map',
    'write a string as the key',
  ],
  [
    '!vault ‹k›: x\n',
    'syntax/key-not-string',
    'a key has a tag that is only valid on values',
    'remove the tag',
  ],
  [
    '‹2001-02-30›: x\n',
    'syntax/invalid-date',
    '`2001-02-30` looks like a date, but is not a valid one',
  ],
  [
    `a: 1\n"b\\n${'k'.repeat(70)}": 2\n‹"b\\n${'k'.repeat(70)}"›: 3\n`,
    'syntax/duplicate-key',
    `the key \`b ${'k'.repeat(38)}…\` is set twice in one map`,
  ],
  [
    'a: &n 1\n‹*n› : x\n',
    'syntax/key-not-string',
    'the key `*n` is a number to Ansible, but keys must be strings',
  ],
  [
    'a: ‹{{ x }}›\n',
    'syntax/key-not-string',
    'YAML reads `{{ x }}` as a nested map, not as a template',
    'quote it: `"{{ x }}"`',
  ],
  [
    'a: [‹{{ x }}›, b]\n',
    'syntax/key-not-string',
    'YAML reads `{{ x }}` as a nested map, not as a template',
    'quote it: `"{{ x }}"`',
  ],

  // Tags
];

describe('the parser', () => {
  const allRows = [...rows, ...valueRows, ...invalidRows];
  itReports(allRows);

  const billionLaughs = ['a0: &a0 [x, x, x, x, x, x, x, x, x, x]'];
  for (let level = 1; level < 12; level++)
    billionLaughs.push(
      `a${level}: &a${level} [${Array(10)
        .fill(`*a${level - 1}`)
        .join(', ')}]`,
    );

  it('reports syntax/too-many-aliases for a few lines that expand to billions of values', () => {
    const { value, diagnostics } = parse(`${billionLaughs.join('\n')}\n`);
    expect(diagnostics.map((diagnostic) => diagnostic.code)).to.deep.equal([
      'syntax/too-many-aliases',
    ]);
    expect(diagnostics[0]?.message).to.equal(
      'with `*a3`, aliases expand to more than 100000 values',
    );
    expect(value.root).to.equal(undefined);
  });

  it('reports syntax/too-many-aliases for an expansion through merge keys', () => {
    const lines = ['a0: &a0 {k0: 1}'];
    for (let level = 1; level < 3000; level++)
      lines.push(`a${level}: &a${level} {<<: *a${level - 1}, k${level}: 1}`);
    expect(
      parse(`${lines.join('\n')}\n`).diagnostics.map((diagnostic) => diagnostic.code),
    ).to.deep.equal(['syntax/too-many-aliases']);
  });

  it('accepts ten thousand aliases of one small anchor', () => {
    const lines = [
      'base: &base {a: 1, b: [x, y], c: {d: e}}',
      'list:',
      ...Array<string>(10_000).fill('- *base'),
    ];
    const merges = [
      'map:',
      ...Array.from({ length: 10_000 }, (_, index) => `  k${index}: {<<: *base, e: 1}`),
    ];
    expect(parse([...lines, ...merges, ''].join('\n')).diagnostics).to.deep.equal([]);
  });

  it('reports syntax/too-deep for brackets, blocks, aliases and extreme nesting', () => {
    const codesOf = (text: string): string[] =>
      parse(text).diagnostics.map((diagnostic) => diagnostic.code);
    const nested = (levels: number): string => `${'['.repeat(levels)}${']'.repeat(levels)}`;
    expect(codesOf(nested(100))).to.deep.equal([]);
    expect(codesOf(nested(101))).to.deep.equal(['syntax/too-deep']);
    expect(parse(nested(101)).diagnostics[0]?.span.start).to.equal(100);
    expect(codesOf(nested(100_000))).to.deep.equal(['syntax/too-deep']);
    expect(codesOf(`a: ${'{b: '.repeat(99)}1${'}'.repeat(99)}\n`)).to.deep.equal([]);
    expect(codesOf(`a: ${'{b: '.repeat(100)}1${'}'.repeat(100)}\n`)).to.deep.equal([
      'syntax/too-deep',
    ]);
    expect(codesOf('- '.repeat(101))).to.deep.equal(['syntax/too-deep']);
    expect(codesOf('- '.repeat(100_000))).to.deep.equal(['syntax/too-deep']);
    expect(
      codesOf(Array.from({ length: 120 }, (_, index) => `${' '.repeat(index)}a:\n`).join('')),
    ).to.deep.equal(['syntax/too-deep']);
    expect(codesOf(`a: &x ${nested(60)}\nb: ${'['.repeat(39)}*x${']'.repeat(39)}\n`)).to.deep.equal(
      [],
    );
    expect(codesOf(`a: &x ${nested(60)}\nb: ${'['.repeat(40)}*x${']'.repeat(40)}\n`)).to.deep.equal(
      ['syntax/too-deep'],
    );
  });

  it('points to the first occurrence of a duplicate', () => {
    const related = (text: string): unknown =>
      parse(text).diagnostics.map((diagnostic) =>
        diagnostic.related.map(({ span, message }) => [span.start, span.end, message]),
      );
    expect(related('a: 1\nbc: 2\nbc: 3\n')).to.deep.equal([[[5, 7, '`bc` is first set here']]]);
    expect(related('a: {<<: {}, <<: {}}\n')).to.deep.equal([[[4, 6, '`<<` is first set here']]]);
    expect(related('a: &x 1\nb: &x 2\n')).to.deep.equal([[[3, 5, '`&x` is first set here']]]);
    expect(related('a: &x [*x]\n')).to.deep.equal([[[3, 5, '`&x` is set here']]]);
    expect(related('a: [1}\n')).to.deep.equal([[[3, 4, '`[` opens here']]]);
  });

  it('reports all independent errors of a file at once', () => {
    const text = 'a: 1\na: 2\n2024: x\nb: *no\nc: !foo x\nd: .inf\ne: {{ x }}\nf: 2001-02-30\n';
    expect(parse(text).diagnostics.map((diagnostic) => diagnostic.code)).to.deep.equal([
      'syntax/duplicate-key',
      'syntax/key-not-string',
      'syntax/unknown-anchor',
      'syntax/unknown-tag',
      'syntax/not-finite',
      'syntax/key-not-string',
      'syntax/invalid-date',
    ]);
  });

  it('has a test case for every code', () => {
    const tested = new Set([
      ...allRows.map(([, code]) => code),
      'syntax/too-many-aliases',
      'syntax/too-deep',
      'syntax/too-large',
      'syntax/reads-differently',
      'syntax/odd-space',
      'syntax/unformatted',
      'syntax/cannot-format',
    ]);
    expect([...tested].sort()).to.deep.equal(
      Object.keys(codes)
        .filter((code) => code.startsWith('syntax/'))
        .sort(),
    );
  });
});
