/**
 * Characters that look like a space where YAML needs a real one. A single message names the
 * character and its location, whether YAML rejects the document, gives it the wrong shape, or
 * accepts the character as part of a string.
 */
import { expect } from 'chai';
import { validatePath } from '../../../src/inventory/pipeline.js';
import { formatLocation } from '../../../src/base/source/position.js';
import { memorySystem } from '../../support/memory-system.js';

/**
 * Returns all diagnostics as `line:column severity message`. `_` in the input represents U+00A0.
 */
function diagnose(
  text: string,
  extraFiles: Readonly<Record<string, string>> = {},
): readonly string[] {
  const entries = Object.entries({ '/n/inventory.yaml': text, ...extraFiles }).map(
    ([path, content]) => [path, content.replaceAll('_', '\u00a0')] as const,
  );
  const { diagnostics } = validatePath(
    memorySystem(Object.fromEntries(entries)),
    '/n/inventory.yaml',
  );
  return diagnostics.map(
    ({ severity, message, span }) =>
      `${formatLocation(span).replace(/^.*\/|inventory\.yaml:/g, '')} ${severity} ${message}`,
  );
}

const nbsp = 'unexpected character U+00A0 NO-BREAK SPACE';
const behindColon = 'after `:`, where YAML expects a space';
const behindDash = 'after `-`, where YAML expects a space';
const inIndentation = 'in the indentation, where YAML expects spaces';

const table: readonly (readonly [string, string, ...string[]])[] = [
  ['a key alone', 'vars:\n  a:_1\n', `2:5 error ${nbsp} ${behindColon}`],
  [
    'every key',
    'vars:\n  a:_1\n  b:_2\n',
    `2:5 error ${nbsp} ${behindColon}`,
    `3:5 error ${nbsp} ${behindColon}`,
  ],
  ['a key among others', 'vars:\n  a: 1\n  b:_2\n  c: 3\n', `3:5 error ${nbsp} ${behindColon}`],
  ['the last key', 'vars:\n  a: 1\n  b:_2\n', `3:5 error ${nbsp} ${behindColon}`],
  ['a quoted key', 'vars:\n  "a":_1\n', `2:7 error ${nbsp} ${behindColon}`],
  ['a key with a map below it', 'vars:_\n  a: 1\n', `1:6 error ${nbsp} ${behindColon}`],
  ['a key of a section', 'tags:\n  web:\n    order:_1\n', `3:11 error ${nbsp} ${behindColon}`],
  [
    'all of the indentation',
    'vars:\n__b: 2\n',
    `2:1 error ${nbsp} (the first of 2) ${inIndentation}`,
  ],
  [
    'the indentation below another key',
    'vars:\n  a: 1\n__b: 2\n',
    `3:1 error ${nbsp} (the first of 2) ${inIndentation}`,
  ],
  ['a part of the indentation', 'vars:\n  a: 1\n _b: 2\n', `3:2 error ${nbsp} ${inIndentation}`],
  ['one too many', 'vars:\n  a: 1\n  _b: 2\n', `3:3 error ${nbsp} ${inIndentation}`],
  [
    'the indentation of a tag, without errors for its users',
    'tags:\n__web: {}\nservices: {}\n',
    `2:1 error ${nbsp} (the first of 2) ${inIndentation}`,
  ],
  [
    'items of a list',
    'vars:\n  l:\n    -_a\n    -_b\n',
    `3:6 error ${nbsp} ${behindDash}`,
    `4:6 error ${nbsp} ${behindDash}`,
  ],
  ['a later item', 'vars:\n  l:\n    - a\n    -_b\n', `4:6 error ${nbsp} ${behindDash}`],
  ['an item that should be a map', 'include:\n  -_a.yaml\n', `2:4 error ${nbsp} ${behindDash}`],
  [
    'the ends of values',
    'vars:\n  a: _1\n  b: 2_\n',
    `2:6 error ${nbsp} at the start of an unquoted value`,
    `3:7 error ${nbsp} at the end of an unquoted value`,
  ],
  ['the end of a key', 'vars:\n  a_: 1\n', `2:4 error ${nbsp} at the end of an unquoted key`],
  [
    'a comment',
    'vars:\n  a: 1_# one\n',
    `2:7 error ${nbsp} before \`#\`, which starts a comment only after a space`,
  ],
  [
    'maps and lists in brackets',
    'vars: {a:_1,_b: 2, c: [x,_y]}\n',
    `1:10 error ${nbsp} ${behindColon}`,
    `1:13 error ${nbsp} before a key, where YAML expects a space`,
    `1:26 error ${nbsp} at the start of an unquoted value`,
  ],
  ['text behind quotes', 'vars:\n  a: "x"_\n', `2:9 error ${nbsp} where YAML expects a space`],
  [
    'a string that contains it',
    'vars:\n  a: «_x_» 10_000\n  b: "_x_"\n  c: |\n    _x:_1\n  # _c:_x\n',
  ],
  ['a name in another place', 'vars: {a: note:_x}\n'],
];

/** Characters that are each tested after a colon. */
const characters: readonly (readonly [string, string])[] = [
  ['\u2007', 'U+2007 FIGURE SPACE'],
  ['\u202f', 'U+202F NARROW NO-BREAK SPACE'],
  ['\u3000', 'U+3000 IDEOGRAPHIC SPACE'],
  ['\u2003', 'U+2003 EM SPACE'],
  ['\u200b', 'U+200B ZERO WIDTH SPACE'],
  ['\u2060', 'U+2060 WORD JOINER'],
  ['\ufeff', 'U+FEFF ZERO WIDTH NO-BREAK SPACE (byte-order mark)'],
];

describe('a character that only looks like a space', () => {
  for (const [name, text, ...expected] of table)
    it(`is named: ${name}`, () => {
      expect(diagnose(`${text}hosts: []\n`)).to.deep.equal(
        expected.map((each) => each.replaceAll('_', '\u00a0')),
      );
    });
  for (const [character, name] of characters)
    it(`is named: ${name}`, () => {
      expect(diagnose(`vars:\n  a:${character}1\nhosts: []\n`)).to.deep.equal([
        `2:5 error unexpected character ${name} ${behindColon}`,
      ]);
      expect(diagnose(`hosts: []\n${character}vars: {}\n`)).to.deep.equal([
        `2:1 error unexpected character ${name} ${inIndentation}`,
      ]);
    });
  it('is looked for up to the first line, which may be empty', () => {
    expect(diagnose('\n\na:_1\nb: 2\n')).to.deep.equal([`3:3 error ${nbsp} ${behindColon}`]);
    expect(diagnose('\nb: [\n')).to.have.length(1);
  });
  it('is not an error as the byte-order mark of a file', () => {
    expect(diagnose('\ufeffhosts: []\n')).to.deep.equal([]);
  });
  it('is named beside the error that it causes', () => {
    expect(
      diagnose('variables: {a: integer}\nhosts: [{name: gena, vars: {a: _1}}]\n'),
    ).to.deep.equal([
      '2:32 error `a`: expected an integer, got the string `\u00a01`',
      `2:32 error ${nbsp} at the start of an unquoted value`,
    ]);
  });
  it('suppresses follow-up errors, such as unknown tags and missing hosts', () => {
    expect(diagnose('hosts: [{name: gena, tags: [web]}]\ntags:\n__web: {}\n')).to.have.length(1);
    expect(diagnose('hosts:_[]\n')).to.deep.equal([`1:7 error ${nbsp} ${behindColon}`]);
    expect(diagnose('tags: {}\nhosts:\n  -_name: gena\n')).to.deep.equal([
      `3:4 error ${nbsp} ${behindDash}`,
    ]);
  });
  it('is named in files that the inventory reads', () => {
    const service = { '/n/app.yaml': 'configs:\n  main:_{path: /a, template: {inline: ""}}\n' };
    expect(
      diagnose('services: {app: {order: 1, file: app.yaml}}\nhosts: []\n', service)[0],
    ).to.match(/2:8 error unexpected character U\+00A0 NO-BREAK SPACE after `:`/);
    const included = { '/n/more.yaml': 'tags:\n  web:_{}\n' };
    expect(diagnose('include: [more.yaml]\nhosts: []\n', included)[0]).to.match(
      /2:7 error unexpected character U\+00A0 NO-BREAK SPACE after `:`/,
    );
  });
});
