/** Takes the entries of a YAML map out of a file, as text and with their comments. */
import { edited, type TextEdit } from '../../../base/source/edits.js';
import type { Source, Span } from '../../../base/source/source.js';
import { endOfLine, startOfLine, startOfNextLine } from '../../../base/yaml-tokens/characters.js';
import {
  columnOf,
  isCommentLine,
  lineAt,
  linesBefore,
  linesFrom,
  type Line,
} from '../../../base/yaml-tokens/lines.js';
import type { Token } from '../../../base/yaml-tokens/token.js';
import { tokensIn } from '../../../base/yaml-tokens/tokens.js';
import { entriesOf } from '../../../formats/yaml/look-up.js';
import type { Entry, MapNode } from '../../../formats/yaml/node.js';
import { parseAnsibleYaml } from '../../../formats/yaml/read/ansible-yaml.js';
import { parseDocument } from '../../../formats/yaml/read/parse.js';
import { isSameInOrder } from '../../../inventory/resolve/key-order.js';
import { editsFor } from '../../../lint/removal-edits.js';
import { withoutDoubleBlanks, type RangeEdit } from '../../../lint/removal-lines.js';

/** An entry as it would stand in the first column of a block map. */
interface EntryLines {
  readonly comments: readonly string[];
  readonly lines: readonly string[];
}

/** The tokens from a key, or from the start of a list item, to the end of its value. */
export function listTokensFrom({ source, start }: Span): readonly Token[] {
  const tokens: Token[] = [];
  for (const token of tokensIn({ source, start, end: source.text.length })) {
    if (token.kind === 'comment') continue;
    const [first = token] = tokens;
    if (token !== first && isAfterValue(first, token)) break;
    tokens.push(token);
  }
  return tokens;
}

function isAfterValue(first: Token, token: Token): boolean {
  if (first.depth > 0)
    return token.depth === first.depth && (token.kind === ',' || token.kind === 'close');
  if (!token.startsLine || token.depth > 0 || token.column > first.column) return false;
  // The dashes of a list may stand in the column of its key.
  return token.column < first.column || token.kind !== '-' || first.kind === '-';
}

/** The start of the line after a block entry or item. Comments that are indented further belong to it. */
export function findBlockEnd(span: Span): number {
  const { text } = span.source;
  const tokens = listTokensFrom(span);
  const column = tokens[0]?.column ?? 0;
  for (const line of linesFrom(text, startOfNextLine(text, tokens.at(-1)?.end ?? span.end)))
    if (!isCommentLine(line) || columnOf(line) <= column) return line.start;
  return text.length;
}

function isInFlow(span: Span): boolean {
  return (tokensIn(span).next().value?.depth ?? 0) > 0;
}

export function readEntryLines(entry: Entry, map: MapNode): EntryLines {
  const { text } = entry.source;
  if (isInFlow(entry)) {
    const [first = '', ...rest] = splitLines(text.slice(entry.start, findFlowEnd(entry)));
    // JSON needs no space after a colon.
    const head = first.replace(/^("(?:[^"\\]|\\.)*"\s*:)(?=\S)/, '$1 ');
    const comment = findFlowComment(map);
    const lines = [head, ...rest.map((line) => `  ${line.trimStart()}`)];
    return { comments: comment ? [text.slice(comment.start, comment.end).trim()] : [], lines };
  }
  const { start, end } = findBlockRange(entry);
  const keyLine = startOfLine(text, entry.start);
  const indent = new RegExp(`^ {0,${entry.start - keyLine}}`);
  const dedent = (part: string): string[] => splitLines(part).map((one) => one.replace(indent, ''));
  return { comments: dedent(text.slice(start, keyLine)), lines: dedent(text.slice(keyLine, end)) };
}

export function findFlowEnd(span: Span): number {
  return listTokensFrom(span).at(-1)?.end ?? span.end;
}

export function splitLines(text: string): string[] {
  return text === '' ? [] : text.replace(/\r?\n$/, '').split(/\r?\n/);
}

/** The comment after a flow map with one entry, which can only be about that entry. */
function findFlowComment({ source: { text }, entries, end }: MapNode): RangeEdit | undefined {
  const lineEnd = endOfLine(text, end);
  const isAboutEntry = entries.length === 1 && /^\s+#/.test(text.slice(end, lineEnd));
  return isAboutEntry ? { start: end, end: lineEnd, text: '' } : undefined;
}

/** The lines that go with an entry. Those from `removedStart` on leave the file. */
function findBlockRange(entry: Entry): Record<'start' | 'removedStart' | 'end', number> {
  const { text } = entry.source;
  const keyLine = lineAt(text, entry.start);
  const end = findBlockEnd(entry);
  const column = columnOf(keyLine);
  const alone = { start: keyLine.start, removedStart: keyLine.start, end };
  let start = keyLine.start;
  for (const line of linesBefore(text, keyLine.start)) {
    if (!isCommentLine(line) || columnOf(line) !== column || isAboutOthers(line, entry.key)) break;
    // A rule of dashes marks the title of a section.
    if (/^\s*#\s*[#=*-]{4}/.test(line.text)) return alone;
    start = line.start;
  }
  const [next, afterNext] = [...linesFrom(text, end, 2)];
  const words = entry.key.toLowerCase().split('_');
  if (next?.key?.column !== column) return { start, removedStart: start, end };
  // A comment above `db_host` and `db_port` is the heading of both.
  if (next.key.name.toLowerCase().split('_')[0] === words[0]) return alone;
  // A comment above a longer run of keys may be about the first or about all, so both places get it.
  const comment = text.slice(start, keyLine.start).toLowerCase();
  const isOwn = afterNext?.isBlank !== false || words.every((word) => comment.includes(word));
  return { start, removedStart: isOwn ? start : keyLine.start, end };
}

/** A comment about the whole file, or another variable that is commented out. */
function isAboutOthers({ text }: Line, key: string): boolean {
  const [, name = key] = /^\s*#+ ?([a-z][a-z\d]*_\w+):/.exec(text) ?? [];
  const aboutFile =
    /^#!|SPDX-|Copyright|-\*-|\b(?:vim|yaml-language-server):|yamllint disable-file/;
  return name !== key || aboutFile.test(text);
}

/** The text of a file without these entries; undefined if they cannot be taken out cleanly. */
export function withoutEntries(
  source: Source,
  removed: readonly { readonly entry: Entry; readonly map: MapNode }[],
): string | undefined {
  const { text } = source;
  const inFlow = removed.filter(({ entry }) => isInFlow(entry));
  const keys = inFlow.map(({ entry }) => ({ kind: 'key', key: entry }) as const);
  const flowEdits = keys.length === 0 ? [] : editsFor(keys, [parseDocument(source).value]);
  if (flowEdits === undefined) return undefined;
  const ranges: RangeEdit[] = [];
  const inBlock = removed.map(({ entry }) => entry).filter((entry) => !isInFlow(entry));
  for (const entry of inBlock.sort((a, b) => a.start - b.start)) {
    const { removedStart, end } = findBlockRange(entry);
    const range = { start: removedStart, end, text: '' };
    const last = ranges.at(-1);
    if (last === undefined || text.slice(last.end, range.start).trim() !== '') ranges.push(range);
    else ranges[ranges.length - 1] = { ...last, end: range.end };
  }
  const isFirst = ({ start, end }: RangeEdit): boolean =>
    removed.some(({ map }) => map.start >= start && map.start < end) &&
    ![...linesBefore(text, start, 1)].some(isCommentLine);
  const edits: TextEdit[] = [
    ...flowEdits,
    ...inFlow.flatMap(({ map }) => findFlowComment(map) ?? []),
    ...ranges.map((range) => withoutDoubleBlanks(text, range, isFirst(range))),
  ].map((range) => ({ ...range, source }));
  return edited(
    text,
    edits.sort((a, b) => a.start - b.start),
  );
}

/** The text of a variables file without these variables. Undefined if another would change too, as one with an alias of a removed value does. */
export function withoutVariables(source: Source, names: ReadonlySet<string>): string | undefined {
  const root = parseAnsibleYaml(source);
  const map = root.ok ? root.value : undefined;
  if (map?.kind !== 'map') return undefined;
  const text = withoutEntries(
    source,
    map.entries.flatMap((entry) => (names.has(entry.key) ? { entry, map } : [])),
  );
  const rest = text === undefined ? undefined : parseAnsibleYaml({ ...source, text });
  const expected = { ...map, entries: map.entries.filter(({ key }) => !names.has(key)) };
  return rest?.ok && isSameInOrder(expected, { ...map, entries: entriesOf(rest.value) })
    ? text
    : undefined;
}
