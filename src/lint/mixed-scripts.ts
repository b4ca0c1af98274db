/** Finds host names that mix writing systems, whose letters can look alike. */
import { diagnostic } from '../base/diagnostics/diagnostic.js';
import { plain, type Finding } from './finding.js';
import { filesOf, type Linted } from './linted.js';

/** Scripts whose letters are easily confused, or are rarely mixed in one name. */
const scripts: readonly (readonly [name: string, letter: RegExp])[] = [
  ['Latin', /\p{Script=Latin}/u],
  ['Cyrillic', /\p{Script=Cyrillic}/u],
  ['Greek', /\p{Script=Greek}/u],
  ['Armenian', /\p{Script=Armenian}/u],
  ['Georgian', /\p{Script=Georgian}/u],
  ['Hebrew', /\p{Script=Hebrew}/u],
  ['Arabic', /\p{Script=Arabic}/u],
  ['Devanagari', /\p{Script=Devanagari}/u],
  ['Thai', /\p{Script=Thai}/u],
  ['Cherokee', /\p{Script=Cherokee}/u],
  [
    'East Asian',
    /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}\p{Script=Bopomofo}]/u,
  ],
];

export function findMixedScripts(linted: Linted): Finding[] {
  return filesOf(linted)
    .flatMap((file) => file.hosts)
    .flatMap(({ name }) => {
      if (/^\p{ASCII}*$/u.test(name.name)) return [];
      const usedScripts = scripts.flatMap(([script, letter]) => {
        const letters = [
          ...new Set(Array.from(name.name).filter((character) => letter.test(character))),
        ];
        return letters.length === 0 ? [] : [{ script, letters }];
      });
      if (usedScripts.length < 2) return [];
      const parts = usedScripts.map(({ script, letters }) => `${script} (\`${letters.join('')}\`)`);
      return [
        plain(
          diagnostic(
            'lint/mixed-scripts',
            name,
            `host name \`${name.name}\` mixes several alphabets: ${parts.join(', ')}`,
            { help: 'use a single alphabet, because similar letters are easy to confuse' },
          ),
        ),
      ];
    });
}
