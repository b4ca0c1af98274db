/** Finds host names that mix writing systems, whose letters can look alike, such as `web1` with a Cyrillic `е`. */
import { diagnostic } from '../base/diagnostics/diagnostic.js';
import { plain, type Finding } from './finding.js';
import { filesOf, type Linted } from './linted.js';
import { once } from '../base/data/memo.js';

/** Scripts whose letters are easily confused, or are rarely mixed in one name. */
const alphabets = [
  'Latin',
  'Cyrillic',
  'Greek',
  'Armenian',
  'Georgian',
  'Hebrew',
  'Arabic',
  'Devanagari',
  'Thai',
  'Cherokee',
];

/** For each script, a pattern that matches its letters. The East Asian ones are mixed on purpose, and count as one. */
const listScripts = once((): readonly (readonly [name: string, letter: RegExp])[] => [
  ...alphabets.map((name) => [name, new RegExp(`\\p{Script=${name}}`, 'gu')] as const),
  [
    'East Asian',
    /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}\p{Script=Bopomofo}]/gu,
  ],
]);

export function findMixedScripts(linted: Linted): Finding[] {
  return filesOf(linted)
    .flatMap((file) => file.hosts)
    .flatMap(({ name }) => {
      if (/^\p{ASCII}*$/u.test(name.name)) return [];
      const parts = listScripts().flatMap(([script, letter]) => {
        const letters = [...new Set(name.name.match(letter))].join('');
        return letters === '' ? [] : `${script} (\`${letters}\`)`;
      });
      if (parts.length < 2) return [];
      const message = `host name \`${name.name}\` mixes several alphabets: ${parts.join(', ')}`;
      const help = 'use a single alphabet, because similar letters are easy to confuse';
      return plain(diagnostic('lint/mixed-scripts', name, message, { help }));
    });
}
