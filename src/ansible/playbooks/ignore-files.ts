/** Whether the `.gitignore` files of a project cover a path. Git is not asked, so a copy without `.git` gives the same answer. */
import { join } from 'node:path';
import type { Files } from '../files/files.js';
import { compileGlob, type Matches } from '../output/glob.js';
import { relativePath } from '../../base/source/relative-path.js';

interface IgnoreRule {
  readonly isNegated: boolean;
  readonly isForFolders: boolean;
  /** One for each part of a path. Undefined stands for `**`. */
  readonly segments: readonly (Matches | undefined)[];
}

/** `file` is in `root`, and need not exist. */
export function isIgnoredByGit(files: Files, root: string, file: string): boolean {
  const names = relativePath(root, file).split('/');
  const read = (path: string, depth: number): readonly (readonly [IgnoreRule, number])[] =>
    files.keep(isIgnoredByGit, path, () => readRules(files, path)).map((rule) => [rule, depth]);
  const rules = [...read(join(root, '.git/info/exclude'), 0)];
  // Nothing below an ignored folder can be included again.
  return names.some((_name, index) => {
    for (const rule of read(join(root, names.slice(0, index).join('/'), '.gitignore'), index))
      rules.push(rule);
    const isFolder = index < names.length - 1;
    const last = rules.findLast(
      ([rule, depth]) =>
        (isFolder || !rule.isForFolders) && fits(rule, names.slice(depth, index + 1)),
    );
    return last?.[0].isNegated === false;
  });
}

function readRules(files: Files, path: string): readonly IgnoreRule[] {
  const read = files.read(path);
  const lines = read.ok ? read.value.text.split('\n').map((line) => line.trimEnd()) : [];
  return lines
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => {
      const pattern = line.replace(/^!|\/$/g, '');
      const whole = pattern.includes('/') ? pattern.replace(/^\//, '') : `**/${pattern}`;
      const globs = whole
        .replace(/\/\*\*$/, '/**/*')
        .replaceAll('[^', '[!')
        .replace(/\\(.)/g, escapeGlob);
      return {
        isNegated: line.startsWith('!'),
        isForFolders: line.endsWith('/'),
        segments: globs.split('/').map((glob) => (glob === '**' ? undefined : compileGlob(glob))),
      };
    });
}

function escapeGlob(_escape: string, character: string): string {
  return '*?['.includes(character) ? `[${character}]` : character;
}

function fits({ segments }: IgnoreRule, names: readonly string[]): boolean {
  /** How many names the segments so far can stand for, in rising order. */
  let counts = [0];
  for (const matches of segments) {
    const [least = Infinity] = counts;
    counts = matches
      ? counts.flatMap((count) =>
          count < names.length && matches(names[count] ?? '') ? count + 1 : [],
        )
      : [...names.keys(), names.length].filter((count) => count >= least);
  }
  return counts.includes(names.length);
}
