/**
 * Unit tests for parts of `import`: exact JSON, YAML round trips, ranges and Ansible's messages.
 */
import { expect } from 'chai';
import fc from 'fast-check';
import { expandRange } from '../../../src/inventory/model/host-range.js';
import { readMessages } from '../../../src/ansible/ask/messages.js';
import { printed, readExactJson } from '../../../src/ansible/ask/exact-json.js';
import { foldRanges } from '../../../src/base/text/fold-ranges.js';
import { nodeToJson } from '../../../src/inventory/model/json.js';
import { entriesToYaml } from '../../../src/inventory/model/yaml.js';
import { identical } from '../../../src/inventory/resolve/unify.js';
import type { Node } from '../../../src/formats/yaml/node.js';
import { parseDocument } from '../../../src/formats/yaml/read/parse.js';

const style = { unit: '', redact: false, markTemplates: false };

function read(json: string): Node {
  const parsed = readExactJson(printed(json));
  if (!parsed.ok) throw new Error(`${parsed.error.message} at ${parsed.error.span.start}`);
  return parsed.value;
}

describe('exact JSON', () => {
  const texts: readonly (readonly [string, string])[] = [
    ['12345678901234567890123', '12345678901234567890123'],
    ['1.0', '1.0'],
    ['1', '1'],
    ['-0.0', '-0.0'],
    ['1e+22', '1e+22'],
    ['{"a": 1, "a": 2}', '{"a": 2}'],
    ['{"__ansible_vault": "x"}', '{"__ansible_vault": "x"}'],
    ['"\\u00e9\\ud83d\\ude00\\n"', '"é😀\\n"'],
    [' [ ] ', '[]'],
  ];
  for (const [json, expected] of texts)
    it(`keeps ${json}`, () => expect(nodeToJson(read(json), style, '')).to.equal(expected));

  for (const json of ['', '{', '[1,]', '{"a" 1}', '01', 'nul', '1 2', '"a', "'a'"]) {
    it(`rejects ${json}`, () => expect(readExactJson(printed(json)).ok).to.equal(false));
  }

  it('reads any JSON', () => {
    fc.assert(
      fc.property(fc.json({ stringUnit: 'binary' }), (json) => {
        expect(JSON.parse(nodeToJson(read(json), style, ''))).to.deep.equal(JSON.parse(json));
      }),
    );
  });
});

describe('written YAML', () => {
  const words = fc.constantFrom(
    'yes',
    'No',
    '~',
    '',
    '0644',
    '1e3',
    '1.5',
    '-',
    '- a',
    'a: b',
    'a #b',
    '#',
    '{{ x }}',
    'two\nlines\n',
    'a\n\n',
    '\ta',
    ' a',
    'a ',
    "it's",
    '"',
    '\\',
    '=',
    '<<',
    '2001-12-14',
    '12:30',
    '---',
    '...',
    '!x',
    '&a',
    '*a',
    '%',
    '@',
    '`',
    '|',
    '>',
    '\u2028',
    '\ufeff',
    '\u0085',
    'null',
    'y',
    'é',
    '192.0.2.1',
  );
  const text = fc.oneof(
    words,
    fc.string({ unit: 'binary' }).filter((each) => !/\p{Cs}/u.test(each)),
    fc.array(words, { maxLength: 4 }).map((each) => each.join('\n')),
  );
  const key = text.filter((each) => !each.startsWith('__ansible_') && each.length < 100);
  const { value } = fc.letrec<{ value: unknown }>((tie) => ({
    value: fc.oneof(
      { maxDepth: 4, withCrossShrink: true },
      text,
      fc.constantFrom(null, true, false, 0, -1, 1.5, 1e22, 5e-324),
      text.map((each) => ({ __ansible_unsafe: each })),
      fc
        .constantFrom('\n', '')
        .map((end) => ({ __ansible_vault: `$ANSIBLE_VAULT;1.1;AES256\n3133\n6162${end}` })),
      fc.array(tie('value'), { maxLength: 3 }),
      fc.dictionary(key, tie('value'), { maxKeys: 3, noNullPrototype: true }),
    ),
  }));

  it('reads back as the same values', () => {
    const check = (input: unknown): void => {
      const node = read(JSON.stringify(input));
      const yaml = `a:\n${entriesToYaml([{ key: 'it', value: node }], '  ')}`;
      const { value: document, diagnostics } = parseDocument({
        path: '/it',
        name: 'it',
        text: yaml,
      });
      expect(
        diagnostics.map(({ message }) => message),
        yaml,
      ).to.deep.equal([]);
      const outer = document.root?.kind === 'map' ? document.root.entries[0]?.value : undefined;
      const inner = outer?.kind === 'map' ? outer.entries[0]?.value : undefined;
      expect(inner !== undefined && identical(inner, node), yaml).to.equal(true);
    };
    fc.assert(fc.property(value, check), { numRuns: 500 });
  });
});

describe('folded ranges', () => {
  const tables: readonly (readonly [readonly string[], readonly string[]])[] = [
    [['web1', 'web2', 'web3'], ['web[1:3]']],
    [['web08', 'web09', 'web10'], ['web[08:10]']],
    [['n9', 'n10', 'n11'], ['n[9:11]']],
    [
      ['n09', 'n10', 'n100'],
      ['n[09:10]', 'n100'],
    ],
    [
      ['a1', 'a3'],
      ['a1', 'a3'],
    ],
    [['a1', 'a3', 'a5'], ['a[1:5:2]']],
    [
      ['a2', 'a1'],
      ['a2', 'a1'],
    ],
    [
      ['a1b1', 'a1b2', 'a2b1'],
      ['a1b[1:2]', 'a2b1'],
    ],
    [['192.0.2.9', '192.0.2.10'], ['192.0.2.[9:10]']],
    [['1', '2'], ['[1:2]']],
    [
      ['a', 'b'],
      ['a', 'b'],
    ],
    [
      ['a01', 'a2'],
      ['a01', 'a2'],
    ],
  ];
  for (const [names, expected] of tables) {
    it(names.join(' '), () =>
      expect(
        foldRanges(names.map((name) => ({ name, signature: '' }))).map(({ name }) => name),
      ).to.deep.equal(expected),
    );
  }

  it('expand to the sequence that they replace', () => {
    const name = fc
      .tuple(
        fc.constantFrom('a', 'b-'),
        fc.constantFrom('0', '1', '2', '3', '08', '09', '10', '11', '099', '100'),
        fc.constantFrom('', '.x', '1'),
      )
      .map((parts) => parts.join(''));
    fc.assert(
      fc.property(
        fc.uniqueArray(name, { maxLength: 12 }),
        fc.array(fc.constantFrom('', 'x'), { minLength: 12, maxLength: 12 }),
        (names, whats) => {
          const folded = foldRanges(
            names.map((name, index) => ({ name, signature: whats[index] ?? '' })),
          );
          const expanded = folded.flatMap((range) => {
            const expansion = expandRange(range.name);
            return expansion.ok ? expansion.value : [expansion.error];
          });
          expect(expanded).to.deep.equal(names);
        },
      ),
    );
  });
});

describe("Ansible's messages", () => {
  it('are unfolded, and reported once with the first location', () => {
    const old =
      '[WARNING]:  * Failed to parse /a/some-folder/hosts with ini plugin: it is\nwrong\nERROR! Completely failed\n';
    expect(readMessages(old).map(({ kind, text }) => [kind, text])).to.deep.equal([
      ['warning', 'Failed to parse /a/some-folder/hosts with ini plugin: it is wrong'],
      ['error', 'Completely failed'],
    ]);
    const fresh = [1, 2]
      .map((line) => `[WARNING]: Found x.\nOrigin: /a/b.yml:${line}:3\n\n1 x\n  ^\n\n`)
      .join('');
    expect(readMessages(fresh)).to.deep.equal([
      { kind: 'warning', text: 'Found x.', origin: { path: '/a/b.yml', line: 1 }, count: 2 },
    ]);
    expect(readMessages('no such thing\n')).to.deep.equal([
      { kind: 'error', text: 'no such thing', origin: undefined, count: 1 },
    ]);
  });

  it('keep what a failed script printed', () => {
    const printed =
      '[WARNING]: Exit code 1.\n\n<<< caused by >>>\n\nStandard error from inventory script:\nno\ntoken\n\n';
    expect(readMessages(printed).map(({ text }) => text)).to.deep.equal([
      'Exit code 1. Standard error from inventory script: no token',
    ]);
  });
});
