/**
 * User regular expressions follow ECMAScript with the `u` flag, and run in time linear in the
 * input.
 */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect } from 'chai';
import fc from 'fast-check';
import { compilePattern, patternFault } from '../../../src/inventory/types/pattern/pattern.js';

/** Expressions that match one character, and strings to search. */
const characters = [
  'a',
  'b',
  '.',
  '\\d',
  '\\D',
  '\\w',
  '\\W',
  '\\s',
  '\\S',
  '[ab]',
  '[^a]',
  '[\\w.]',
  '[a-c\\-]',
  '[\\]\\b]',
  '[]',
  '[^]',
  'é',
  '😀',
  '[😀-😂]',
  '\\u{1F600}',
  '\\uD83D\\uDE00',
  '\\ud83d',
  '\\p{L}',
  '\\P{Lu}',
  '\\p{WSpace}',
  '\\p{Script=Greek}',
  '\\x61',
  '\\cA',
  '\\0',
  '\\.',
  '\\/',
];
const pattern = fc
  .letrec<{ pattern: string }>((tie) => ({
    pattern: fc.oneof(
      { maxDepth: 4, depthSize: 'small' },
      fc.constantFrom(...characters),
      fc.constantFrom('^', '$', '\\b', '\\B', ''),
      fc.tuple(tie('pattern'), tie('pattern')).map((parts) => parts.join('')),
      fc.tuple(tie('pattern'), tie('pattern')).map((parts) => parts.join('|')),
      fc
        .tuple(
          fc.constantFrom('(', '(?:', '(?<name>'),
          tie('pattern'),
          fc.constantFrom(
            '',
            '*',
            '+',
            '?',
            '*?',
            '+?',
            '??',
            '{2}',
            '{0,2}',
            '{1,}',
            '{0}',
            '{1,2}?',
          ),
        )
        .map(([opening, body, quantifier]) => `${opening}${body})${quantifier}`),
    ),
  }))
  .pattern.map((source) => source.replaceAll('<name>', (_, index: number) => `<n${index}>`));
const text = fc
  .array(
    fc.constantFrom(
      ...[
        'a',
        'b',
        'c',
        'A',
        '1',
        '_',
        '.',
        '-',
        ' ',
        '\n',
        '\r',
        '\u2028',
        '\v',
        '\u00a0',
        '\ufeff',
        '\0',
      ],
      ...['\u0001', 'é', 'λ', '😀', '😂', '\ud83d', '\ude00'],
    ),
    { maxLength: 8 },
  )
  .map((parts) => parts.join(''));

describe('patterns', () => {
  it('match where a `RegExp` with the flag `u` matches', () => {
    fc.assert(
      fc.property(pattern, text, (source, value) => {
        const native = nativeOf(source);
        if (native === undefined) return patternFault(source)?.isRefusal === false;
        // V8 looks for `\B` inside of surrogate pairs, too.
        const subject = source.includes('\\B')
          ? value.replace(/[^\0-\u{d7ff}\u{e000}-\uffff]/gu, 'é')
          : value;
        expect(patternFault(source)).to.equal(undefined);
        return compilePattern(source).test(subject) === native.test(subject);
      }),
      { numRuns: 5_000 },
    );
  });

  for (const [source, min, max] of [
    ['a{1001}', 1001, 1001],
    ['.{0,4096}', 0, 4096],
    ['\\S{1500,3000}', 1500, 3000],
    ['\\p{L}{2500,}', 2500, Infinity],
    ['(a{1,2}){2,800}', 2, 1600],
    ['((a{2}){600}){1,1}', 1200, 1200],
    ['(a{1,99999999999}){0}a', 1, 1],
  ] as const)
    it(`count beyond 1,000: ${source}`, () => {
      const compiled = compilePattern(`^${source}$`);
      const lengths = [min - 1, min, 999, 1000, 1001, 2000, max, max + 1];
      for (const length of lengths.filter((each) => each >= 0 && each < Infinity))
        expect(compiled.test('a'.repeat(length)), `${length}`).to.equal(
          length >= min && length <= max,
        );
    });

  for (const [source, fault] of [
    ['a(?=b)', 'it contains a lookahead, `(?=…)`'],
    ['^(?!a)', 'it contains a lookahead, `(?!…)`'],
    ['(?<=a)b', 'it contains a lookbehind, `(?<=…)`'],
    ['((?<!a)b)*', 'it contains a lookbehind, `(?<!…)`'],
    ['(a)\\1', 'it contains a back reference, `\\1`'],
    ['(?<x>a)[\\]]\\k<x>', 'it contains a back reference, `\\k<x>`'],
    ['(a{1,1000}){1,1000}', 'it is too large once its repetitions are expanded'],
    ['a{1,99999999999999999999}', 'it is too large once its repetitions are expanded'],
    ['((){1000}){1000}', 'it is too large once its repetitions are expanded'],
    ['('.repeat(101) + ')'.repeat(101), 'its groups are nested more than 100 levels deep'],
    ['('.repeat(4000) + ')'.repeat(4000), 'its groups are nested more than 100 levels deep'],
    ['a'.repeat(1_000_000), 'it is too large (1000000 characters, at most 10000)'],
  ] as const) {
    it(`do not support ${source.slice(0, 40)}`, () => {
      expect(patternFault(source)).to.deep.equal({ fault, isRefusal: true });
      expect(compilePattern(source).test('ab')).to.equal(false);
    });
  }

  for (const source of ['(', 'a**', '[b-a]', '\\-', 'a{2,1}', '(?i)a', '\\k<x>', '\\1', '{'])
    it(`must be well-formed: ${source}`, () => {
      expect(patternFault(source)?.isRefusal).to.equal(false);
    });

  for (const source of [
    '^(a+)+$',
    '^(a|a)*$',
    '(a*)*b',
    '(.*)*x',
    '^(([a-z])+.)+[A-Z]([a-z])+$',
    '(a?){500}a{500}b',
    '^(a|aa|aaa)+$',
    'a*a*a*a*a*a*a*a*b',
  ]) {
    it(`take time in proportion to the text: ${source}`, () => {
      const compiled = compilePattern(source);
      for (const length of [40, 200_000]) {
        const started = performance.now();
        expect(compiled.test(`${'a'.repeat(length)}!`)).to.equal(false);
        expect(performance.now() - started).to.be.lessThan(10_000);
      }
    });
  }

  it('take bounded memory, however many there are', () => {
    const before = liveBytes();
    // Each of these takes about three megabytes while it is kept.
    for (let number = 0; number < 100; number++)
      expect(compilePattern(`(a{1,90}){1,90}|${number}$`).test('b')).to.equal(false);
    expect(liveBytes() - before).to.be.lessThan(150_000_000);
  });
});

function liveBytes(): number {
  setFlagsFromString('--expose-gc');
  runInNewContext('gc()');
  return process.memoryUsage().heapUsed;
}

function nativeOf(source: string): RegExp | undefined {
  try {
    return new RegExp(source, 'u');
  } catch {
    return undefined;
  }
}
