import { expect } from 'chai';
import fc from 'fast-check';
import { cellsOf, escapeControls } from '../../../src/base/text/terminal.js';

const width = (text: string): number => cellsOf(text).reduce((sum, cell) => sum + cell.width, 0);

describe('escapeControls', () => {
  const rows: [title: string, text: string, shown: string][] = [
    ['an escape sequence', '\x1b[31mred\x1b[0m', '\\x1b[31mred\\x1b[0m'],
    ['a sequence that sets the window title', '\x1b]0;owned\x07', '\\x1b]0;owned\\x07'],
    ['a C1 control', '\u009b31m', '\\x9b31m'],
    ['line breaks and tabs', 'a\r\nb\tc', 'a\\r\\nb\\tc'],
    ['NUL and DEL', '\0\x7f', '\\x00\\x7f'],
    ['line separators', 'a\u2028b\u2029', 'a\\u2028b\\u2029'],
    ['bidirectional overrides', 'a\u202eb\u2066c', 'a\\u202eb\\u2066c'],
    ['invisible characters', 'pay\u200bpal\ufeff', 'pay\\u200bpal\\ufeff'],
    ['noncharacters, which YAML forbids even in comments', '\ufffe\uffff', '\\ufffe\\uffff'],
    ['tag characters', 'x\u{e0041}', 'x\\u{e0041}'],
    ['half of a surrogate pair', 'a\ud83d!', 'a\\ud83d!'],
  ];
  for (const [title, text, escaped] of rows) {
    it(`escapes ${title}`, () => {
      expect(escapeControls(text)).to.equal(escaped);
    });
  }

  it('preserves letters of every script, emoji and their joiners', () => {
    for (const text of [
      'gena',
      'Привет',
      '日本',
      'می‌خواهم',
      'e\u0301',
      '👩‍👩‍👧',
      '🇩🇪',
      '1️⃣',
      'a\u00a0b',
    ])
      expect(escapeControls(text)).to.equal(text);
  });

  it('leaves nothing unsafe, and a second pass changes nothing', () => {
    fc.assert(
      fc.property(fc.string({ unit: 'binary' }), (text) => {
        const escaped = escapeControls(text);
        for (const character of escaped)
          expect(character.codePointAt(0)).to.satisfy(
            (code: number) => code >= 0x20 && (code < 0x7f || code > 0x9f),
          );
        expect(escaped).to.not.match(/\p{Cs}/u);
        expect(escapeControls(escaped)).to.equal(escaped);
      }),
    );
  });
});

describe('cellsOf', () => {
  const widths: [text: string, columns: number][] = [
    ['', 0],
    ['gena', 4],
    ['日本', 4],
    ['ｗｉｄｅ', 8],
    ['한글', 4],
    ['e\u0301', 1],
    ['👩‍👩‍👧', 2],
    ['🇩🇪', 2],
    ['✅ ok', 5],
    ['Привет', 6],
    ['\u001b', 4],
    ['\t', 4],
    ['ab\t', 4],
    ['abcd\t', 8],
    ['日\tx', 5],
  ];
  for (const [text, columns] of widths) {
    it(`measures ${JSON.stringify(text)} as ${columns}`, () => {
      expect(width(text)).to.equal(columns);
    });
  }

  it('covers the text without gaps, in order', () => {
    fc.assert(
      fc.property(fc.string({ unit: 'binary' }), (text) => {
        let end = 0;
        for (const cell of cellsOf(text)) {
          expect(cell.start).to.equal(end);
          end = cell.end;
        }
        expect(end).to.equal(text.length);
      }),
    );
  });
});
