/**
 * Writes a parsed ECMAScript pattern in the syntax of RE2, with the same meaning. RE2 has other characters in `\s`, `.`
 * and `\p{…}`, so these become ranges. It also repeats nothing more than 1,000 times, so larger counts are split.
 */
import type { AST } from '@eslint-community/regexpp';
import { memo } from '../../../base/data/memo.js';

/** The pattern must have no lookaround, no back reference and no group with flags. */
export function toRe2(pattern: AST.Pattern): string {
  return write(pattern, 1_000);
}

/** RE2 limits the product of nested counts. `maxCount` is what the enclosing ones have left. */
function write(node: AST.Node, maxCount: number): string {
  if ('alternatives' in node)
    return `(?:${node.alternatives.map((option) => write(option, maxCount)).join('|')})`;
  if (node.type === 'Alternative')
    return node.elements.map((element) => write(element, maxCount)).join('');
  if (node.type === 'Quantifier') return writeRepeat(node, maxCount);
  if (node.type === 'Assertion') return node.raw;
  return node.type === 'CharacterClass'
    ? writeClass(node.elements, node.negate)
    : writeClass([node], false);
}

function writeRepeat({ element, min, max }: AST.Quantifier, maxCount: number): string {
  if (max === 0) return '';
  const step = Math.min(maxCount, max === Infinity ? Math.max(min, 1) : max);
  const body = write(element, Math.floor(maxCount / step));
  const repeat = (from: number, to: number): string => {
    if (to <= step) return `${body}{${from},${to}}`;
    if (to === Infinity && from <= step) return `${body}{${from},}`;
    const longer = `${body}{${step}}${repeat(Math.max(from - step, 0), to - step)}`;
    // Each count has only one way through the parts, which keeps matching fast.
    return from >= step ? longer : `(?:${body}{${from},${step - 1}}|${longer})`;
  };
  return repeat(min, max);
}

function writeClass(members: readonly AST.Node[], isNegated: boolean): string {
  const ranges = [...new Set(members.map(writeMember))].join('');
  // RE2 has no empty class.
  if (ranges === '') return `[${isNegated ? '' : '^'}${writeRange(0, 0x10ffff)}]`;
  return `[${isNegated ? '^' : ''}${ranges}]`;
}

const rangesBySet = new Map<string, string>();

function writeMember(node: AST.Node): string {
  if (node.type === 'Character') return writeRange(node.value, node.value);
  if (node.type === 'CharacterClassRange') return writeRange(node.min.value, node.max.value);
  const { raw } = node;
  return /^\\[dw]$/i.test(raw) ? raw : memo(rangesBySet, raw, () => findRanges(raw));
}

/** All characters, in blocks of equal width. No block has both halves of a surrogate pair. */
const blocks = [
  { first: 0, last: 0xdbff, width: 1 },
  { first: 0xdc00, last: 0xffff, width: 1 },
  { first: 0x10000, last: 0x10ffff, width: 2 },
] as const;
const blockTexts = new Map<number, string>();

/** Asks `RegExp` which characters a set such as `\s` has. */
function findRanges(set: string): string {
  const runs = new RegExp(`${set}+`, 'gu');
  return blocks
    .flatMap(({ first, last, width }) => {
      const text = memo(blockTexts, first, () => listCharacters(first, last));
      return Array.from(text.matchAll(runs), ({ index, 0: run }) =>
        writeRange(first + index / width, first + (index + run.length) / width - 1),
      );
    })
    .join('');
}

function listCharacters(first: number, last: number): string {
  const units = new Uint16Array(2 * (last - first + 1));
  let length = 0;
  for (let code = first; code <= last; code++) {
    if (code > 0xffff) units[length++] = 0xd7c0 + (code >> 10);
    units[length++] = code > 0xffff ? 0xdc00 + (code & 0x3ff) : code;
  }
  return Buffer.from(units.buffer, 0, 2 * length).toString('utf16le');
}

function writeRange(first: number, last: number): string {
  return `\\x{${first.toString(16)}}-\\x{${last.toString(16)}}`;
}
