/** Formats scalars: removes needless quotes, and indents the lines after the first. */
import { isPlainText } from './scalar-style.js';
import {
  endOfLine,
  isLineBreak,
  skipBlanks,
  startOfNextLine,
} from '../../../base/yaml-tokens/characters.js';
import { scanBlockScalar } from '../../../base/yaml-tokens/scalars.js';
import type { Token } from '../../../base/yaml-tokens/token.js';
import { indentWidth, type IndentLevel } from './indentation.js';

/** Replaces a range of the text. */
export type Replace = (start: number, end: number, replacement: string) => void;

/** Templates, references, ranges, patterns and expressions keep their quotes, so they can be moved into brackets. */
const syntaxCharacters = /[{}[\]"'\\#*]/;

/** Without quotes, editing `1.2.3` to `1.3` would turn it into a number. */
const versionLike = /^\d/;

/** Whether every YAML parser would read a quoted scalar as the same string without its quotes. */
export function hasNeedlessQuotes(text: string, { start, end, depth }: Token): boolean {
  const content = text.slice(start + 1, end - 1);
  return (
    isPlainText(content) &&
    !syntaxCharacters.test(content) &&
    !versionLike.test(content) &&
    (depth === 0 || !/[,:?]/.test(content))
  );
}

/**
 * Moves the later lines of a plain or quoted scalar to `column`. Returns the column after the
 * scalar; undefined if it has only one line.
 */
export function indentContinuation(
  text: string,
  { start, end }: Token,
  column: number,
  replace: Replace,
): number | undefined {
  let endColumn: number | undefined;
  for (let offset = start + 1; offset < end; offset++) {
    if (!isLineBreak(text, offset - 1)) continue;
    const content = skipBlanks(text, offset);
    replace(offset, content, isLineBreak(text, content) ? '' : ' '.repeat(column));
    endColumn = column + end - content;
  }
  return endColumn;
}

/**
 * Indents a block scalar below its key or dash. Returns the scalar's header and end offset. The end
 * includes any trailing blanks that belong to the value.
 */
export function indentBlock(
  text: string,
  token: Token,
  owner: IndentLevel | undefined,
  replace: Replace,
): { readonly header: string; readonly end: number } {
  const block = scanBlockScalar(text, token.start, owner?.oldColumn ?? -1);
  const { header, column } = block;
  const indent = ' '.repeat((owner?.column ?? 0) + Number(/\d/.exec(header)?.[0] ?? indentWidth));
  let { end } = token;
  if (end === token.start + header.length) return { header, end };
  const blankLines: [start: number, end: number][] = [];
  for (
    let start = startOfNextLine(text, token.start);
    start < block.end;
    start = startOfNextLine(text, start)
  ) {
    const lineEnd = endOfLine(text, start);
    if (lineEnd - start <= column) {
      blankLines.push([start, lineEnd]);
      continue;
    }
    for (const line of blankLines.splice(0)) replace(...line, '');
    replace(start, start + column, indent);
    end = lineEnd;
  }
  return { header, end };
}
