/** Formats a YAML document, and verifies that its values, their order and its comments are unchanged. */
import { diagnostic, type Outcome } from '../../../base/diagnostics/diagnostic.js';
import { edited, type TextEdit } from '../../../base/source/edits.js';
import { startOf, type Source, type Span } from '../../../base/source/source.js';
import { markerOf, type Node } from '../node.js';
import { parseDocument } from '../read/parse.js';
import { refuseTooLarge } from '../read/too-large.js';
import { startOfLine, startOfNextLine } from '../../../base/yaml-tokens/characters.js';
import { isLeaf, type Token } from '../../../base/yaml-tokens/token.js';
import { scanTokens } from '../../../base/yaml-tokens/tokens.js';
import { layOut } from './layout.js';

type FormatRange = Pick<Span, 'start' | 'end'>;

/**
 * Returns the edits that format a source, in order. With a `range`, only those lines are formatted.
 * If reindenting them alone would change a value, the range grows to the enclosing top-level
 * sections. A source with syntax errors yields those errors and no edits.
 */
export function formatDocument(source: Source, range?: FormatRange): Outcome<readonly TextEdit[]> {
  const { text } = source;
  const {
    value: { root },
    diagnostics,
  } = parseDocument(source);
  if (diagnostics.length > 0 || (root?.kind !== 'map' && root?.kind !== 'list'))
    return { value: [], diagnostics };
  const tokens = scanTokens(text);
  const allEdits = layOut(text, tokens).map((edit) => ({ source, ...edit }));
  const lines = range && linesAround(text, range);
  const ranges = lines === undefined ? [] : [lines, sectionsAround(text, tokens, lines)];
  for (const { start, end } of [...ranges, { start: 0, end: text.length }]) {
    const edits = allEdits.filter(
      (edit) => edit.start >= start && (edit.start < end || end === text.length),
    );
    if (edits.length === 0 || isEquivalent(root, tokens, edited(text, edits)))
      return { value: edits, diagnostics: [] };
  }
  const tooLarge = refuseTooLarge({ ...source, text: edited(text, allEdits) });
  if (tooLarge !== undefined) return { value: [], diagnostics: [tooLarge] };
  const refusal = diagnostic(
    'syntax/cannot-format',
    startOf(source),
    'cannot format the file without changing its content',
    { help: 'format it by hand; the file is unchanged' },
  );
  return { value: [], diagnostics: [refusal] };
}

function linesAround(text: string, { start, end }: FormatRange): FormatRange {
  return { start: startOfLine(text, start), end: startOfNextLine(text, Math.max(start, end - 1)) };
}

function sectionsAround(
  text: string,
  tokens: readonly Token[],
  { start, end }: FormatRange,
): FormatRange {
  const keys = tokens.filter(
    ({ startsEntry, column, kind }) => startsEntry && column === 0 && kind !== '-',
  );
  return {
    start: keys.findLast((key) => key.start <= start)?.start ?? 0,
    end: keys.find((key) => key.start >= end)?.start ?? text.length,
  };
}

/**
 * Whether `formatted` has the same values as `root`, and the same comments, anchors and punctuation
 * as `tokens`.
 */
function isEquivalent(root: Node, tokens: readonly Token[], formatted: string): boolean {
  const { value, diagnostics } = parseDocument({ ...root.source, text: formatted });
  return (
    diagnostics.length === 0 &&
    isSameTree(root, value.root) &&
    skeletonOf(root.source.text, tokens) === skeletonOf(formatted, scanTokens(formatted))
  );
}

function skeletonOf(text: string, tokens: readonly Token[]): string {
  return tokens
    .map((token) => (isLeaf(token) ? '' : text.slice(token.start, token.end)))
    .join('\n');
}

function isSameTree(left: Node, right: Node | undefined): boolean {
  if (left.kind !== right?.kind || markerOf(left) !== markerOf(right)) return false;
  if (left.kind === 'list' && right.kind === 'list')
    return (
      left.items.length === right.items.length &&
      left.items.every((item, index) => isSameTree(item, right.items[index]))
    );
  if (left.kind === 'map' && right.kind === 'map')
    return (
      left.entries.length === right.entries.length &&
      left.entries.every(
        ({ key, value }, index) =>
          key === right.entries[index]?.key && isSameTree(value, right.entries[index].value),
      )
    );
  return !('value' in left && 'value' in right) || Object.is(left.value, right.value);
}
