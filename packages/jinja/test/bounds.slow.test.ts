/** Checks that every evaluation is bounded, and that no input crashes the engine. */
import { expect } from 'chai';
import fc from 'fast-check';
import { evaluate, parseExpression, parseTemplate, render } from '../src/jinja.js';
import { freshBudget, type Budget } from '../src/limits.js';
import { filters, tests } from '../src/registry.js';
import type { Raw } from '../src/values.js';
import { evaluateLine, fromTagged, scopeOf, toTagged, type Tagged } from './engine.js';
import { variables } from './measured.js';

describe('jinja: every evaluation has limits', () => {
  const scope = scopeOf(variables);
  const huge: readonly string[] = [
    "'x' * 10**9",
    '[1] * 10**9',
    'range(10**9) | list',
    'range(10**9) | sum',
    '9**9**9',
    '10**5000',
    '1 in range(10**30)',
    "'%1000000000d' % 1",
    "'{:1000000000}'.format(1)",
    "'a' | center(10**9)",
    "'a'.zfill(10**9)",
    "'a'.ljust(10**9)",
    'range(1000) | product(range(1000)) | list',
    'range(60) | permutations(5) | list',
    'range(40) | combinations(20) | list',
    'range(50000) | permutations | list',
    'range(50000) | combinations(50000) | list | length',
    'range(50000) | combinations(49999) | list | length',
    "'a' | indent(10**9)",
    '[1] | batch(10**9, 0) | list',
    'l | slice(10**9) | list',
    `'${'a'.repeat(40)}b' | regex_search('^(a+)+$')`,
    `'${'a'.repeat(40)}' is match('(a|a)*$b')`,
    `'${'a'.repeat(5000)}' | regex_replace('(?:a)*b', 'x')`,
    "('x' * 900000) ~ ('x' * 900000)",
    "('x' * 900000) | replace('x', 'yyyy')",
    "'%s' * 100000 % ('x',)",
    '1.__lshift__(10**9)',
    `${'('.repeat(5000)}1${')'.repeat(5000)}`,
    `${'-'.repeat(5000)}1`,
    `${'not '.repeat(5000)}1`,
    `1${' + 1'.repeat(30000)}`,
    '['.repeat(5000),
    `'${'['.repeat(5000)}' | from_json`,
    `1${' if 1 else 1'.repeat(5000)}`,
    'x'.repeat(200_000),
    "'a' | comment(prefix_count=10**9)",
  ];
  for (const text of huge) {
    it(text.length > 60 ? `${text.slice(0, 60)}… (${text.length})` : text, () => {
      const outcome = evaluateLine(text, scope);
      if ('value' in outcome) expect(JSON.stringify(outcome.value).length).to.be.lessThan(200);
    });
  }

  it('stops a template with too many loop iterations', () => {
    const outcome = evaluateLine(
      '{% for a in range(1000) %}{% for b in range(1000) %}{% for c in range(1000) %}x{% endfor %}{% endfor %}{% endfor %}',
      scope,
    );
    expect('error' in outcome && outcome.error).to.equal('limit');
  });

  it('stops the output of shared values that expand exponentially', () => {
    const outcome = evaluateLine(
      `{% set a = [1] %}${'{% set a = [a, a, a, a, a, a, a, a] %}'.repeat(12)}{{ a }}`,
      scope,
    );
    expect('error' in outcome && outcome.error).to.equal('limit');
  });
});

describe('jinja: work inside one step counts too', () => {
  const scope = scopeOf(variables);
  // A smaller budget keeps the tests quick.
  const refill = (budget: Budget): void => {
    Object.assign(budget, freshBudget(), { visits: 1_000_000, characters: 5_000_000 });
  };
  const doubled = (wrapper: string, result: string): string => {
    const step = ['a', 'b'].map((name) => `{% set ${name} = ${wrapper.replaceAll('X', name)} %}`);
    return `{% set a = 1 %}{% set b = 1 %}${step.join('').repeat(40)}{{ ${result} }}`;
  };
  const repeated = (expression: string): string =>
    `{% set s = 'x' * 999999 %}{% set l = [1] * 99999 %}{% for i in range(50000) %}{% set z = ${expression} %}{% endfor %}`;
  for (const text of [
    doubled('[X, X]', 'a == b'),
    doubled('[X, X]', 'a | to_json'),
    doubled('(X, X)', '{a: 1}'),
    doubled("{'a': X, 'b': X}", 'a | combine(b, recursive=true)'),
    repeated('s[0]'),
    repeated('s[:1]'),
    repeated('s | length'),
    repeated("s.startswith('y')"),
    repeated("'y' in s"),
    repeated('l + []'),
    repeated('[1] * 99999'),
    'range(99999) | batch(1) | unique',
    'range(0, 99999 * 2 ** 64, 2 ** 64) | unique',
    'range(99999) | batch(1) | sum(start=[])',
    'range(99999) | zip_longest(*([[]] * 50000))',
    "range(99999) | map(attribute='a.' * 400000)",
    "(['x' * 999999] * 99999) | string",
    "(['x' * 999999] * 99999) | map('upper')",
    "(['X' * 999999] * 99999) | sort",
    "(['x'] * 99999) | map('center', 999999)",
    "[{'x' * 999999: 1}] * 99999",
    '[10 ** 4000] * 99999',
    "('%999999s' * 99999) % (('x',) * 99999)",
    "('{0:999999}' * 99999).format('x')",
    "('x' * 99999) | regex_replace('()', '\\\\1' * 400000)",
    "('a' * 999999).rfind('a' * 500000 ~ 'b')",
    "('a\\n' * 400) | wordwrap(1, wrapstring='x' * 999999)",
    "'x' | to_datetime('<!--' * 12000)",
  ])
    it(text.slice(-70), () => {
      const outcome = evaluateLine(text, { lookup: scope.lookup, work: { refill } });
      expect('error' in outcome && outcome.error).to.equal('limit');
    });

  for (const [text, length] of [
    ["('a' ~ ' ' * 400000 ~ 'b ') | trim", 400_002],
    ["(' ' * 400000 ~ 'a b c').rsplit(None, 1)", 2],
    ["('a ' * 400000).rsplit(None, 99998)", 99_999],
    ["('<' * 900000) | striptags", 900_000],
    ["('<!--' * 200000) | striptags", 800_000],
    ["('/' * 900000 ~ 'a/b') | dirname", 900_001],
    ["('a' ~ '/' * 900000 ~ 'a/b') | win_dirname", 900_002],
    ["(['abcdefghi'] * 99999) | path_join", 999_989],
    ["(['a/' * 400000] * 2) | commonpath", 799_999],
  ] as const)
    it(`is linear in ${text}`, () => {
      const outcome = evaluateLine(`(${text}) | length`, scope);
      expect(outcome).to.deep.equal({ value: { int: String(length) } });
    });

  it('keeps the whitespace around the remainder of a split, as Python does', () => {
    const outcome = evaluateLine("' a b '.split(None, 1) + ' a b '.rsplit(None, 1)", scope);
    expect(outcome).to.deep.equal({ value: { list: ['a', 'b ', ' a', 'b'] } });
  });
});

describe('jinja: robust against any input', () => {
  const scope = scopeOf(variables);
  const words = fc.constantFrom(
    'name',
    'n',
    'l',
    'd',
    'tags',
    'nope',
    'people',
    'templated',
    '1',
    '0',
    '1.5',
    "'a'",
    "''",
    'true',
    'none',
    '[',
    ']',
    '(',
    ')',
    '{',
    '}',
    '.',
    ',',
    ':',
    '|',
    '~',
    '+',
    '-',
    '*',
    '/',
    '//',
    '%',
    '**',
    '==',
    '!=',
    '<',
    '>=',
    '=',
    ' in ',
    ' is ',
    ' not ',
    ' and ',
    ' or ',
    ' if ',
    ' else ',
    '{{',
    '}}',
    '{%',
    '%}',
    '{#',
    '#}',
    ' for ',
    ' set ',
    'endif',
    'endfor',
    '\\',
    "'",
    '"',
    ...[...filters.keys()].map((name) => `|${name}`),
    ...[...tests.keys()].map((name) => ` is ${name}`),
    '(1)',
    "('a')",
    '(l)',
    "('a', 'b')",
    "(attribute='name')",
    '.split',
    '.items()',
    '[0]',
    '[1:]',
    '[-1]',
  );
  const expectValidOutcome = (text: string): void => {
    const parsed = parseExpression(text);
    const error = 'error' in parsed ? parsed.error : undefined;
    const result = 'error' in parsed ? undefined : evaluate(parsed.expression, scope);
    const report =
      error ??
      (result?.kind === 'error' || result?.kind === 'undefined' ? result.error : undefined);
    if (report === undefined) return;
    expect(report.message).to.not.equal('');
    expect(report.start).to.be.within(0, text.length);
    expect(report.end).to.be.within(report.start, text.length);
  };
  it('handles random sequences of tokens', () => {
    fc.assert(
      fc.property(fc.array(words, { maxLength: 14 }), (parts) => {
        expectValidOutcome(parts.join(''));
      }),
      { numRuns: 4000 },
    );
  });
  it('handles arbitrary strings', () => {
    fc.assert(
      fc.property(fc.string({ unit: 'grapheme', maxLength: 60 }), (text) => {
        expectValidOutcome(text);
      }),
      { numRuns: 1500 },
    );
  });
  it('handles random templates', () => {
    fc.assert(
      fc.property(fc.array(words, { maxLength: 14 }), (parts) => {
        const parsed = parseTemplate(parts.join(''));
        if (!('error' in parsed)) expect(render(parsed.template, scope).kind).to.be.a('string');
      }),
      { numRuns: 2000 },
    );
  });
  it('handles random regular expressions', () => {
    const piece = fc.constantFrom(
      'a',
      'b',
      '.',
      '*',
      '+',
      '?',
      '{1,2}',
      '(',
      ')',
      '(?:',
      '(?P<x>',
      '(?=',
      '(?<!',
      '[',
      ']',
      '^',
      '$',
      '|',
      '\\d',
      '\\b',
      '\\1',
      '\\',
      '-',
      '(?i)',
      '(?>',
    );
    fc.assert(
      fc.property(
        fc.array(piece, { maxLength: 12 }),
        fc.string({ maxLength: 20 }),
        (parts, text) => {
          const vars = new Map<string, Raw>([
            ['p', parts.join('')],
            ['t', text],
          ]);
          const parsed = parseExpression('t | regex_findall(p)');
          if (!('error' in parsed))
            expect(
              evaluate(parsed.expression, { lookup: (name) => vars.get(name) }).kind,
            ).to.be.oneOf(['value', 'error']);
        },
      ),
      { numRuns: 4000 },
    );
  });
  it('escapes DEL only in ASCII output, as Python does', () => {
    const parsed = parseExpression('(x | to_json) ~ (x | to_json(ensure_ascii=false))');
    if ('error' in parsed) throw new Error(parsed.error.message);
    expect(evaluate(parsed.expression, { lookup: () => '\x7f' })).to.deep.equal({
      kind: 'value',
      value: '"\\u007f""\x7f"',
    });
  });
  it('round-trips any value through to_json and from_json', () => {
    const value: fc.Arbitrary<Tagged> = fc.letrec<{ value: Tagged }>((tie) => ({
      value: fc.oneof(
        { maxDepth: 3 },
        fc.constant(null),
        fc.boolean(),
        fc.string().filter((text) => !/\{[{%#]/.test(text)),
        fc.bigInt().map((int) => ({ int: int.toString() })),
        fc.array(tie('value'), { maxLength: 4 }).map((items) => ({ list: items })),
        fc
          .dictionary(fc.string(), tie('value'), { maxKeys: 4 })
          .map((fields) => ({ dict: Object.entries(fields) })),
      ),
    })).value;
    fc.assert(
      fc.property(value, (input) => {
        const raw = fromTagged(input);
        const parsed = parseExpression('x | to_json | from_json');
        if ('error' in parsed) throw new Error(parsed.error.message);
        const result = evaluate(parsed.expression, { lookup: () => raw });
        expect(result.kind === 'value' ? toTagged(result.value) : result).to.deep.equal(input);
      }),
      { numRuns: 500 },
    );
  });
});
