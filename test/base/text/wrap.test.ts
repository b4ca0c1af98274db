/** Wrapping: examples, and the laws that hold for any text and width. */
import { stripVTControlCharacters } from 'node:util';
import { styleText } from 'node:util';
import { expect } from 'chai';
import fc from 'fast-check';
import { textWidth } from '../../../src/base/text/columns.js';
import { phrasesOf, wrap } from '../../../src/base/text/wrap.js';

const red = (text: string): string => styleText('red', text, { validateStream: false });

describe('wrapping', () => {
  const rows: readonly (readonly [title: string, text: string, lines: readonly string[]])[] = [
    ['fills each line', 'aaaa bbbb cccc dddde ff', ['aaaa bbbb cccc dddde', '  ff']],
    [
      'keeps a command whole',
      'you can run `git add .` first',
      ['you can run', '  `git add .` first'],
    ],
    ['keeps a cell whole', 'port = 8080  my dir/a.yml:1', ['port = 8080', '  my dir/a.yml:1']],
    ['keeps a place whole', 'the play at (my dir/a.yml:1)', ['the play at', '  (my dir/a.yml:1)']],
    ['prefers a semicolon', 'it is unread; it may set', ['it is unread;', '  it may set']],
    [
      'breaks a quote that fits on no line',
      '"aaaa bbbb cccc dddd eeee"',
      ['"aaaa bbbb cccc dddd', '  eeee"'],
    ],
    [
      'never breaks a path',
      'in roles/web/tasks/main.yml now',
      ['in', '  roles/web/tasks/main.yml', '  now'],
    ],
    [
      'indents a path less if it then fits',
      'in roles/web/tasks/a.ym',
      ['in', 'roles/web/tasks/a.ym'],
    ],
    [
      'counts wide characters twice',
      '日本語日本語 日本語日本語',
      ['日本語日本語', '  日本語日本語'],
    ],
    [
      'colours each line',
      red('aaaa bbbb cccc dddde ff'),
      [red('aaaa bbbb cccc dddde'), `  ${red('ff')}`],
    ],
  ];
  for (const [title, text, lines] of rows)
    it(title, () => {
      expect(wrap(phrasesOf(text), 20, '  ', '').split('\n')).to.deep.equal(lines);
    });

  const word = fc.string({
    unit: fc.constantFrom(...'ab/;`"⟦⟧():1語'.split('')),
    minLength: 1,
    maxLength: 30,
    size: 'max',
  });
  const text = fc
    .array(fc.tuple(word, fc.boolean(), fc.constantFrom(' ', ' ', '  ')), {
      minLength: 1,
      maxLength: 30,
    })
    .map((words) =>
      words
        .map(([plain, isRed, gap]) => (isRed ? red(plain) : plain) + gap)
        .join('')
        .trimEnd(),
    );
  const wordsOf = (lines: string): readonly string[] =>
    stripVTControlCharacters(lines).trim().split(/\s+/);

  it('loses and breaks no word, and only a single word exceeds the width', () => {
    fc.assert(
      fc.property(text, fc.integer({ min: 1, max: 120 }), fc.nat(12), (line, width, indent) => {
        const wrapped = wrap(phrasesOf(line), width, ' '.repeat(indent));
        expect(wordsOf(wrapped)).to.deep.equal(wordsOf(line));
        for (const row of stripVTControlCharacters(wrapped).split('\n'))
          if (textWidth(row) > width) expect(wordsOf(row)).to.have.length(1);
      }),
    );
  });

  it('leaves a line that fits as it is', () => {
    fc.assert(
      fc.property(text, (line) => {
        expect(wrap(phrasesOf(line), textWidth(stripVTControlCharacters(line)))).to.equal(line);
      }),
    );
  });
});
