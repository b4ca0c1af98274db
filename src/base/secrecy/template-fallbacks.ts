/** Finds the strings that a template can give as its result, such as `x` in `{{ vault_pw | default('x') }}`. */
import type { OffsetRange } from '../source/ranges.js';

const code = /\{\{[^]{0,2000}?\}\}/g;
/** YAML's double quotes put a backslash before those of Jinja, and its single quotes double them. */
const string = /(''|\\"|['"])((?:(?!\1).){0,500})\1/dg;

/** What stands before a result: `default(`, `d(`, `or`, `else`, or the start of an argument of `ternary`. */
const beforeResult =
  /(?:\b(?:default|d|ternary)\s*\(|\bor|\belse|\bternary\s*\([^()]{0,200},)\s*\(?\s*$/;
/** A string that is compared, or searched for, is no result. */
const afterOperand = /^\s*(?:[=!]=|(?:not\s+)?in\b)/;

/** The ranges are those of the strings without their quotes. An empty string is no secret. */
export function findTemplateFallbacks(text: string): readonly OffsetRange[] {
  if (!text.includes('{{')) return [];
  return [...text.matchAll(code)].flatMap(({ 0: expression, index: offset }) =>
    [...expression.matchAll(string)].flatMap((match) => {
      const [start = 0, end = 0] = match.indices?.[2] ?? [];
      const before = expression.slice(0, match.index);
      const after = expression.slice(match.index + match[0].length);
      const isBranch = /^\s*if\b/.test(after) && /(?:\{\{-?|\()\s*$/.test(before);
      const isResult =
        isBranch || (beforeResult.test(before.slice(-250)) && !afterOperand.test(after));
      return isResult && end > start ? { start: offset + start, end: offset + end } : [];
    }),
  );
}
