import { expect } from 'chai';
import { bind } from '../src/bind.js';
import { JinjaError, UnknownSignal } from '../src/error.js';
import { yamlFilters } from '../src/files/to-yaml.js';
import { force } from '../src/run.js';
import { startRun } from '../src/session.js';
import { dictOf, isDict, list, trusted, undefinedValue, type Raw } from '../src/values.js';

type Row = readonly [value: string, text: string, options?: string];

/** Measured with the module `template` of ansible-core 2.22. Values and options are expressions. */
const measured: Readonly<Record<string, readonly Row[]>> = {
  to_yaml: [
    ["{'b': [1, 2], 'a': {'c': none}}", 'a: {c: null}\nb: [1, 2]\n'],
    ["[[1, [2]], {'a': {'b': true}}]", '- - 1\n  - [2]\n- a: {b: true}\n'],
    ["{'a': [], 'b': {}}", 'a: []\nb: {}\n'],
    ['[]', '[]\n'],
    ["(1, 'a')", '[1, a]\n'],
    ["'text'", 'text\n'],
    ["''", "''\n"],
    ['none', 'null\n'],
    [
      "[1.0, -0.0, 1e16, 1.5e-7, 10 ** 20, 'inf' | float, '-inf' | float, 'nan' | float]",
      '[1.0, -0.0, 1.0e+16, 1.5e-07, 100000000000000000000, .inf, -.inf, .nan]\n',
    ],
    [
      "['yes', 'y', 'Off', 'oFF', '~', 'null', '<<', '=']",
      "['yes', y, 'Off', oFF, '~', 'null', '<<', '=']\n",
    ],
    [
      "['1', '0644', '08', '0x1F', '1_0', '22:22', '1.', '1e3', '1.0e+3', '1.2.3']",
      "['1', '0644', 08, '0x1F', '1_0', '22:22', '1.', 1e3, '1.0e+3', 1.2.3]\n",
    ],
    [
      "['2020-01-01', '2020-1-1', '2020-1-1 1:00:00']",
      "['2020-01-01', 2020-1-1, '2020-1-1 1:00:00']\n",
    ],
    ["['a:b', 'a,b', 'a?', '-a', 'a#b']", "['a:b', 'a,b', 'a?', -a, a#b]\n"],
    [
      "'word ' * 18 ~ 'end'",
      'word word word word word word word word word word word word word word word word word word end\n',
      "{'width': -1}",
    ],
    [
      "'word ' * 18 ~ 'end'",
      'word word word word word word word word word word word word word word word word word\n  word end\n',
      "{'width': 4}",
    ],
    ["{'a': range(8) | list}", 'a: [0, 1, 2, 3,\n  4, 5, 6, 7]\n', "{'width': 12}"],
    ["{'one': 1, 'two': 2, 'three': 3}", '{one: 1, three: 3,\n  two: 2}\n', "{'width': 12}"],
    ["{'a_long_key': [1]}", 'a_long_key: [\n  1]\n', "{'width': 8}"],
    ["{'a': {'b': [1]}}", 'a:\n      b: [1]\n', "{'indent': 6}"],
    ["{'a': [1]}", 'a:\n- 1\n', "{'default_flow_style': false}"],
    ['[1]', '--- [1]\n', "{'explicit_start': true}"],
    ["'a'", '--- a\n', "{'explicit_start': true}"],
  ],
  to_nice_yaml: [
    [
      "['a:b', 'a,b', '?a', 'a: b', 'a:', 'a #b', '-', '- a', '---a']",
      "- a:b\n- a,b\n- ?a\n- 'a: b'\n- 'a:'\n- 'a #b'\n- '-'\n- '- a'\n- '---a'\n",
    ],
    [
      "[' a', 'a ', '*a', '%a', \"it's\", \"'a'\", 'a\"b', 'é日本']",
      "- ' a'\n- 'a '\n- '*a'\n- '%a'\n- it's\n- '''a'''\n- a\"b\n- é日本\n",
    ],
    ["{'a': 'one\\ntwo\\n'}", "a: 'one\n\n    two\n\n    '\n"],
    ["'\\none\\n\\ntwo'", "'\n\n    one\n\n\n    two'\n"],
    [
      "['one\\n  two', 'one \\ntwo', 'a\\t\"b\"\\\\', 'a\\r\\n']",
      '- "one\\n  two"\n- "one \\ntwo"\n- "a\\t\\"b\\"\\\\"\n- "a\\r\\n"\n',
    ],
    [
      "{'a': 'word ' * 17 ~ 'end'}",
      'a: word word word word word word word word word word word word word word word word\n    word end\n',
    ],
    [
      "{'a': 'one two three  four five six'}",
      'a: one two three  four\n    five six\n',
      "{'width': 10}",
    ],
    ["{'a': '# one two three four '}", "a: '# one two\n    three four '\n", "{'width': 10}"],
    [
      "{'a': 'one\\ttwo three   four five'}",
      'a: "one\\ttwo\n    three   four\n    five"\n',
      "{'width': 10}",
    ],
    [
      "{'a': [{'b': 1, 'c': [2]}, [3, 4], []], 'd': {'e': {} } }",
      'a:\n-   b: 1\n    c:\n    - 2\n-   - 3\n    - 4\n- []\nd:\n    e: {}\n',
    ],
    [
      "{'a': [{'b': 1, 'c': [2]}, [3, 4]]}",
      'a:\n- b: 1\n  c:\n  - 2\n- - 3\n  - 4\n',
      "{'indent': 2}",
    ],
    ["{'a': {'b': 1}}", 'a:\n  b: 1\n', "{'indent': 10}"],
    ["{'b': 1, 'a': 2, 'B': 3}", 'B: 3\na: 2\nb: 1\n'],
    ["{'b': 1, 'a': 2}", 'b: 1\na: 2\n', "{'sort_keys': false}"],
    ['{10: 1, 2.5: 2, true: 3}', 'true: 3\n2.5: 2\n10: 1\n'],
    ["{'b': 1, 80: 2, '80': 3, none: 4, '': 5}", "b: 1\n80: 2\n'80': 3\nnull: 4\n'': 5\n"],
    ["{'a': [{'b': 1}]}", '{a: [{b: 1}]}\n', "{'default_flow_style': true}"],
    ["{'a': [1]}", 'a: [1]\n', "{'default_flow_style': none}"],
    ["{'a': 1}", '---\na: 1\n', "{'explicit_start': true}"],
  ],
};

const expression = (text: string): Raw => trusted(`{% set result = ${text} %}{{ result }}`);

function apply(name: string, value: Raw, options = '{}', positional: bigint[] = []): unknown {
  const { run } = startRun({ lookup: () => undefined });
  const { signature, run: filter } = yamlFilters[name] ?? expect.fail(name);
  const dict = force(run, expression(options));
  const entries = isDict(dict) ? [...dict.entries] : expect.fail(options);
  const named = new Map(entries.map(([key, entry]) => [String(key), force(run, entry.value)]));
  return filter(run, force(run, value), bind(run, name, signature, { positional, named }));
}

describe('the YAML filters', () => {
  for (const [name, rows] of Object.entries(measured))
    for (const [value, text, options] of rows)
      it(`write ${value} | ${name}(${options ?? ''})`, () => {
        expect(apply(name, expression(value), options)).to.equal(text);
      });

  it('take a positional argument as the indentation only in to_nice_yaml', () => {
    const value = expression("{'a': {'b': []} }");
    expect(apply('to_nice_yaml', value, '{}', [3n])).to.equal('a:\n   b: []\n');
    expect(apply('to_yaml', value, '{}', [3n])).to.equal('a:\n  b: []\n');
  });

  it('evaluate lazy items, and stop at an unknown one', () => {
    expect(apply('to_yaml', list([expression('1 + 1')]))).to.equal('[2]\n');
    const unknown = list([{ kind: 'unknown', reason: 'a fact' }]);
    expect(() => apply('to_yaml', unknown)).to.throw(UnknownSignal);
  });

  const shared = list([1n]);
  const nested = (depth: number): Raw => (depth === 0 ? null : list([nested(depth - 1)]));
  const failures: readonly (readonly [what: string, kind: string, Raw, options?: string])[] = [
    ['a list that occurs twice', 'unsupported', list([shared, shared])],
    ['a vault value', 'unsupported', list([{ kind: 'vault', ciphertext: '' }])],
    ['a date', 'unsupported', { kind: 'datetime', ms: 0, micros: 0 }],
    ['an emoji', 'unsupported', '\u{1f600}'],
    ['a control character', 'unsupported', '\u001b'],
    ['a long key', 'unsupported', dictOf([['é'.repeat(65), 1n]])],
    ['a key with a line break', 'unsupported', dictOf([['a\nb', 1n]])],
    ['another option', 'unsupported', null, "{'default_style': '|'}"],
    ['allow_unicode, which Ansible rejects', 'unsupported', null, "{'allow_unicode': true}"],
    ['a width that is no int', 'unsupported', null, "{'width': '80'}"],
    ['an undefined item', 'undefined', list([undefinedValue('no such variable')])],
    ['deep nesting', 'limit', nested(300)],
    ['too much text', 'limit', list(['1:'.repeat(300_000), 'a '.repeat(300_000)])],
  ];
  for (const [what, kind, value, options] of failures)
    it(`fail for ${what}`, () => {
      expect(() => apply('to_yaml', value, options))
        .to.throw(JinjaError)
        .with.property('kind', kind);
    });
});
