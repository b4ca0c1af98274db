/**
 * Decides whether anything in a project may read a variable. It errs on the side of yes: any word in
 * Jinja code counts, also as a key or a string, and so do names that are computed from fixed text.
 */
import { scanJinja, type JinjaForm, type JinjaToken } from '../../inventory/expr/scan-jinja.js';
import { listProjectFiles } from './all-files.js';
import type { Project } from './model.js';
import { fitsPattern, hasFixedText, toPattern, type NamePattern } from './name-pattern.js';
import { isTemplateFile, mayRead, visitCode } from './reads.js';

/** Files are scanned when a question first needs them. */
export function readAnywhere(project: Project): (name: string) => boolean {
  const { files } = project;
  const words = new Set<string>();
  const patterns = new Map<string, NamePattern>();
  const scan = (text: string, form: JinjaForm): void => {
    const tokens = scanJinja(text, form);
    for (const token of tokens) for (const [word] of token.text.matchAll(/\w+/g)) words.add(word);
    if (computesNames.test(text))
      for (const pattern of listComputedNames(tokens)) patterns.set(pattern.join('\0'), pattern);
  };
  const unscanned = new Set(
    listProjectFiles(project).filter((path) => !/\.(?:md|rst)$/.test(path)),
  );
  const scanFiles = (test: (text: string) => boolean, isDone: () => boolean): void => {
    for (const path of unscanned) {
      const source = isDone() ? undefined : files.readIf(path, test);
      if (source === undefined) continue;
      unscanned.delete(path);
      const isYaml = !isTemplateFile(path) && /\.ya?ml/.test(path);
      const root = isYaml ? files.parseIf(path).root : undefined;
      if (root !== undefined) visitCode(root, scan);
      else if (!path.endsWith('.py')) scan(source.text, 'template');
      else for (const [, word = ''] of source.text.matchAll(/["'](\w+)["']/g)) words.add(word);
    }
  };
  scanFiles(
    (text) => computesNames.test(text),
    () => false,
  );
  return (name) => {
    const isRead = (): boolean => words.has(name);
    if (isRead() || [...patterns.values()].some((pattern) => fitsPattern(pattern, name)))
      return true;
    scanFiles(mayRead(name), isRead);
    return isRead();
  };
}

const computesNames = /vars *\[|vars\.get|\bextract\b|["'.]var(?:name)?s["']|\bhostvars\b/;

/** The patterns of names such as `'limit_' ~ kind`, `'%s_port' % kind` and the expression of `varnames`. */
function listComputedNames(tokens: readonly JinjaToken[]): readonly NamePattern[] {
  const wordAt = (index: number): string => tokens[index]?.text ?? '';
  const isJoined = (index: number): boolean => wordAt(index) === '~' || wordAt(index) === '+';
  return tokens
    .flatMap(({ kind, text }, index): NamePattern[] => {
      if (kind !== 'string') return [];
      const value = text.slice(1, -1);
      if (/varnames["']$/.test(wordAt(index - 2))) return value.split('|').map(patternOfExpression);
      const parts = toPattern(value.replaceAll(/%[sd]|\{\d*\}/g, '{{ x }}'));
      return [
        [...(isJoined(index - 1) ? [''] : []), ...parts, ...(isJoined(index + 1) ? [''] : [])],
      ];
    })
    .filter(
      (pattern) => pattern.length > 1 && hasFixedText(pattern) && /^\w{3,}$/.test(pattern.join('')),
    );
}

/** Keeps the longest word of a regular expression, which each match contains. */
function patternOfExpression(expression: string): NamePattern {
  const words = expression.replaceAll(/\\.|\[[^\]]{0,200}\]|\w[?*]/g, ' ').match(/\w+/g) ?? [];
  return [
    '',
    words.reduce((longest, word) => (word.length > longest.length ? word : longest), ''),
    '',
  ];
}
