/** The structure of a document: tags, markers, anchors, merge keys, spans and error recovery. */
import { expect } from 'chai';
import type { Node } from '../../../src/formats/yaml/node.js';
import { isPlain } from '../../../src/formats/yaml/source-text.js';
import {
  parse,
  rootOf,
  summarizeDiagnostic,
  treeOf,
  valueOfA,
  writtenText,
} from '../../support/formats/syntax.js';
import { check } from '../../support/formats/syntax-rows.js';

describe('keys', () => {
  check([
    [
      '__proto__: 1\nconstructor: {prototype: 2}\ntoString: x\n',
      [
        'm',
        [
          ['__proto__', ['i', '1']],
          ['constructor', ['m', [['prototype', ['i', '2']]]]],
          ['toString', ['s', 'x']],
        ],
      ],
    ],
    [
      '"2024": a\n\'on\': b\n"": c\n=: d\n',
      [
        'm',
        [
          ['2024', ['s', 'a']],
          ['on', ['s', 'b']],
          ['', ['s', 'c']],
          ['=', ['s', 'd']],
        ],
      ],
    ],
    [
      '08: a\n1e3: b\ny: c\n',
      [
        'm',
        [
          ['08', ['s', 'a']],
          ['1e3', ['s', 'b']],
          ['y', ['s', 'c']],
        ],
      ],
    ],
    [
      'a: &k name\n*k : x\n',
      [
        'm',
        [
          ['a', ['s', 'name']],
          ['name', ['s', 'x']],
        ],
      ],
    ],
  ]);

  it('are checked for duplicates even in a map with twenty thousand entries', () => {
    const lines = Array.from({ length: 20_000 }, (_, index) => `key${index}: ${index}`);
    expect(
      parse([...lines, 'key7: x', ''].join('\n')).diagnostics.map(
        (diagnostic) => diagnostic.message,
      ),
    ).to.deep.equal(['the key `key7` is set twice in one map']);
  });
});

describe('spans', () => {
  /** [document, source text of the value of `a`] */
  const rows: readonly (readonly [text: string, written: string])[] = [
    ['a: x y # c\n', 'x y'],
    ['a: "x \\n y"\n', '"x \\n y"'],
    ["a: 'it''s'\n", "'it''s'"],
    ['a: x\n  y\nb: 1\n', 'x\n  y'],
    ['a: !!str &n x\n', 'x'],
    ['a: &n !!str\n  "x"\n', '"x"'],
    ['a: |\n  x\n   y\n\nb: 1\n', '|\n  x\n   y'],
    ['a: !!str >-  # c\n  x\n  \n\nb: 1\n', '>-  # c\n  x'],
    ['a: |+\nb: 1\n', '|+'],
    ['a: {b: [c, d ], e: }  # f\n', '{b: [c, d ], e: }'],
    ['a: [b, # ]\n  c,\n  ]\n', '[b, # ]\n  c,\n  ]'],
    ['a: !replace &n {b: c}\n', '{b: c}'],
    ['a:\n  b: c # d\n  e:\n    - f\n\n# g\nh: i\n', 'b: c # d\n  e:\n    - f'],
    ['a:\n- b\n-\nc: d\n', '- b\n-'],
    ['a: !x\n  b: c\n'.replace('!x', '!!map'), 'b: c'],
    ['a: !unset # c\n', '!unset'],
    ['a: &n\nb: 1\n', ''],
    ['a: [b: c, d]\n', '[b: c, d]'],
    ['? a\n: - b\n  - c\n', '- b\n  - c'],
  ];
  for (const [text, spelling] of rows) {
    it(`${JSON.stringify(text)}: ${JSON.stringify(spelling)}`, () => {
      expect(writtenText(valueOfA(text))).to.equal(spelling);
    });
  }

  it('put an empty value right after the colon or dash, or after its tag and anchor', () => {
    const starts = (text: string): number => valueOfA(text).start;
    expect(starts('a:\n')).to.equal(2);
    expect(starts('a : # c\nb: 1\n')).to.equal(3);
    expect(starts('a: !!null\n')).to.equal(9);
    expect(starts('a: &n  # c\n')).to.equal(5);
    expect(starts('a: !!str &n\n')).to.equal(11);
    const list = valueOfA('a:\n- \n-\n  # c\n- [{b, "c": }]\n');
    if (list.kind !== 'list') expect.fail('no list');
    expect(list.items.slice(0, 2).map((item) => item.start)).to.deep.equal([4, 7]);
  });

  it('cover the pair of a single-pair map in brackets', () => {
    const list = valueOfA('a: [b: c, {d: 1}: e, f]\n'.replace('{d: 1}: e, ', ''));
    expect(list.kind === 'list' ? list.items.map(writtenText) : undefined).to.deep.equal([
      'b: c',
      'f',
    ]);
  });

  it('cover the key of an entry', () => {
    const map = rootOf('"k 1": a\n? k2\n: b\n!!str &n k3 : c\n');
    expect(
      map.kind === 'map'
        ? map.entries.map((entry) => entry.source.text.slice(entry.start, entry.end))
        : undefined,
    ).to.deep.equal(['"k 1"', 'k2', 'k3']);
  });

  it('use source offsets with CRLF, after emoji and in unfolded brackets', () => {
    expect(writtenText(valueOfA('b: 😀\r\nc: [\r\n  d\r\n]\r\na: x\r\n'))).to.equal('x');
  });

  it('distinguish plain scalars from others', () => {
    const kinds = ['x', '12', '"x"', "'x'", '|\n  x', '>\n  x', '!!str x'].map((spelling) =>
      isPlain(valueOfA(`a: ${spelling}\n`)),
    );
    expect(kinds).to.deep.equal([true, true, false, false, false, false, true]);
    expect(isPlain(valueOfA('a:\n'))).to.equal(false);
  });
});

describe('text', () => {
  check([
    ['a: "\u2028 x \u2029"\n', ['m', [['a', ['s', '\u2028x\u2029']]]]],
    ['a: "x\u2028\ny"\n'.replace('\ny', '\n  y'), ['m', [['a', ['s', 'x\u2028\ny']]]]],
    ["a: 'x\x85y'\n", ['m', [['a', ['s', 'x y']]]]],
    ['a: "x\\\n\n\n  y"\n', ['m', [['a', ['s', 'x\n\ny']]]]],
    [
      'a: "\\x41\\u00e9\\U0001F600\\0\\e\\_\\N\\L\\P\\/\\\t"\n',
      ['m', [['a', ['s', 'Aé😀\0\x1b\xa0\x85\u2028\u2029/\t']]]],
    ],
    ['a: "\\\\ud800"\n', ['m', [['a', ['s', '\\ud800']]]]],
    ['a: größe 日本語 🙂\n', ['m', [['a', ['s', 'größe 日本語 🙂']]]]],
    ['a: |\n  x', ['m', [['a', ['s', 'x']]]]],
    ['a: |\n  x\n', ['m', [['a', ['s', 'x\n']]]]],
    ['a: >+\n  x\n\n', ['m', [['a', ['s', 'x\n\n']]]]],
    ['a:\tb\n', ['m', [['a', ['s', 'b']]]]],
    ['- x', ['l', [['s', 'x']]]],
    ['x', ['s', 'x']],
  ]);
});

describe('after an error,', () => {
  const rows: readonly (readonly [text: string, code: string, tree: unknown])[] = [
    [
      'a: 1\na: 2\nb: 3\n',
      'syntax/duplicate-key',
      [
        'm',
        [
          ['a', ['i', '1']],
          ['b', ['i', '3']],
        ],
      ],
    ],
    [
      '2024: x\nb: 3\n',
      'syntax/key-not-string',
      [
        'm',
        [
          ['2024', ['s', 'x']],
          ['b', ['i', '3']],
        ],
      ],
    ],
    [
      'a: {{ x }}\nb: 3\n',
      'syntax/key-not-string',
      [
        'm',
        [
          ['a', ['s', '{{ x }}']],
          ['b', ['i', '3']],
        ],
      ],
    ],
    [
      'a: !foo [x]\nb: 3\n',
      'syntax/unknown-tag',
      [
        'm',
        [
          ['a', ['l', [['s', 'x']]]],
          ['b', ['i', '3']],
        ],
      ],
    ],
    [
      'a: *x\nb: 3\n',
      'syntax/unknown-anchor',
      [
        'm',
        [
          ['a', ['n']],
          ['b', ['i', '3']],
        ],
      ],
    ],
    ['<<: *x\nb: 3\n', 'syntax/unknown-anchor', ['m', [['b', ['i', '3']]]]],
    [
      'a: .inf\nb: 3\n',
      'syntax/not-finite',
      [
        'm',
        [
          ['a', ['s', '.inf']],
          ['b', ['i', '3']],
        ],
      ],
    ],
    [
      'a: !replace [x]\nb: 3\n',
      'syntax/tag-mismatch',
      [
        'm',
        [
          ['a', ['l', [['s', 'x']]]],
          ['b', ['i', '3']],
        ],
      ],
    ],
  ];
  for (const [text, code, tree] of rows) {
    it(`${code}: ${JSON.stringify(text)}`, () => {
      const { value, diagnostics } = parse(text);
      expect(diagnostics.map((diagnostic) => diagnostic.code)).to.deep.equal([code]);
      expect(treeOf(value.root ?? expect.fail('no root'))).to.deep.equal(tree);
    });
  }

  it('a control character does not hide independent errors', () => {
    expect(parse('a: x\u0007\nb: .inf\n').diagnostics.map(summarizeDiagnostic)).to.deep.equal([
      'syntax/control-character "\\u0007" the text contains the raw control character U+0007',
      'syntax/not-finite ".inf" `.inf` in `b` is not a finite number',
    ]);
  });

  it('nodes of the same kind have the same fields in the same order, for fast access', () => {
    const shapes = (node: Node): string[] => [
      `${node.kind}: ${Object.keys(node).join(' ')}`,
      ...(node.kind === 'map'
        ? node.entries.flatMap((entry) => [
            `entry: ${Object.keys(entry).join(' ')}`,
            ...shapes(entry.value),
          ])
        : []),
      ...(node.kind === 'list' ? node.items.flatMap(shapes) : []),
    ];
    const text =
      'a: [x, "x", !!str x, 1, 0x1, !!int 1, 2001-12-14]\nb: &b {c: ~}\nd: *b\ne: {<<: *b, f: null, g: , h: yes, i: !!bool on}\nj: !unsafe {k: v, l: [m]}\n';
    const allShapes = new Set([
      ...shapes(rootOf(text)),
      ...shapes(rootOf('a: {b: x}\nc:\n  - d: "e"\n')),
    ]);
    expect([...allShapes].sort()).to.deep.equal([
      'bool: source start end kind value',
      'entry: source start end key value',
      'int: source start end kind value',
      'list: source start end kind items marker',
      'map: source start end kind entries marker',
      'null: source start end kind',
      'string: source start end kind value',
      'unsafe: source start end kind value',
    ]);
  });
});
