/**
 * Adds lines to the maps and lists of a YAML file, and creates the maps that are missing. Every other line stays as it
 * is, except that a collection in flow style becomes a block if something is added to it.
 */
import { groupedBy } from '../../../base/data/grouped-by.js';
import { edited } from '../../../base/source/edits.js';
import type { Source, Span } from '../../../base/source/source.js';
import { endOfLine, startOfLine } from '../../../base/yaml-tokens/characters.js';
import { columnOf, isCommentLine, linesBefore } from '../../../base/yaml-tokens/lines.js';
import { tokensIn } from '../../../base/yaml-tokens/tokens.js';
import { entriesOf, itemsOf } from '../../../formats/yaml/look-up.js';
import type { Entry, Node } from '../../../formats/yaml/node.js';
import type { RangeEdit } from '../../../lint/removal-lines.js';
import { findBlockEnd, findFlowEnd, listTokensFrom, splitLines } from './entry-lines.js';

export interface Addition {
  /** The keys and indices that lead to the collection. */
  readonly path: readonly (string | number)[];
  /** Whole entries or items, starting in the first column. */
  readonly lines: readonly string[];
  /** True to put them before the entries of a map. */
  readonly isFirst?: boolean;
}

/** A key or a dash with its value. */
interface Member {
  readonly step: string | number;
  readonly head: Span;
  readonly value: Node;
}

export function withAdditions(
  source: Source,
  root: Node | undefined,
  additions: readonly Addition[],
): string {
  const { text } = source;
  const lineBreak = text.includes('\r\n') ? '\r\n' : '\n';
  const whole = listNewLines([], additions)
    .last.map((line) => `${line}\n`)
    .join('');
  const inEmpty = whole === '' ? [] : [{ start: text.length, end: text.length, text: whole }];
  const edits = (root && root.kind !== 'null' ? addToBlock(root, additions, true) : inEmpty).map(
    (edit) => {
      const isOnLastLine = edit.start === text.length && !text.endsWith('\n');
      const added = isOnLastLine ? `\n${edit.text}` : edit.text;
      return { ...edit, source, text: added.replaceAll('\n', lineBreak) };
    },
  );
  // The sort is stable, so an inner collection is completed before the outer one.
  return edited(
    text,
    edits.sort((a, b) => a.start - b.start),
  );
}

export function indented(lines: readonly string[], width = 2): string[] {
  return lines.map((line) => (line === '' ? '' : ' '.repeat(width) + line));
}

function columnAt({ source, start }: Span): number {
  return start - startOfLine(source.text, start);
}

function listMembers(node: Node): readonly Member[] {
  if (node.kind === 'map')
    return node.entries.map((entry) => ({ step: entry.key, head: entry, value: entry.value }));
  const tokens = [...tokensIn(node)];
  const dashes = tokens.filter(({ kind, column }) => kind === '-' && column === tokens[0]?.column);
  return itemsOf(node).map((value, step) => ({
    step,
    head: { ...(dashes[step] ?? value), source: node.source },
    value,
  }));
}

function listBelow(additions: readonly Addition[], step: string | number): readonly Addition[] {
  return additions.flatMap((one) =>
    one.path[0] === step ? { ...one, path: one.path.slice(1) } : [],
  );
}

/** The lines that go before and after the members of a collection. */
function listNewLines(
  members: readonly Member[],
  additions: readonly Addition[],
): Record<'first' | 'last', readonly string[]> {
  const own = additions.filter(({ path }) => path.length === 0);
  const steps = new Set(members.map(({ step }) => step));
  const missing = additions.flatMap(({ path: [step] }) =>
    step === undefined || steps.has(step) ? [] : step,
  );
  const created = [...new Set(missing)].flatMap((step) => {
    const { first, last } = listNewLines([], listBelow(additions, step));
    const key = /^[a-z_][\w.-]*$/i.test(`${step}`) ? step : JSON.stringify(step);
    return [`${key}:`, ...indented([...first, ...last])];
  });
  return {
    first: own.flatMap(({ lines, isFirst }) => (isFirst ? lines : [])),
    last: [...own.flatMap(({ lines, isFirst }) => (isFirst ? [] : lines)), ...created],
  };
}

function addToBlock(node: Node, additions: readonly Addition[], isRoot = false): RangeEdit[] {
  const members = listMembers(node);
  const [firstMember, lastMember] = [members[0], members.at(-1)];
  if (firstMember === undefined || lastMember === undefined) return [];
  const insert = (start: number, lines: readonly string[]): RangeEdit[] => {
    const text = indented(lines, columnAt(firstMember.head)).join('\n');
    return lines.length === 0 ? [] : [{ start, end: start, text: `${text}\n` }];
  };
  const byStep = groupedBy(additions, ({ path }) => path[0]);
  const inner = members.flatMap((member) => {
    const below = listBelow(byStep.get(member.step) ?? [], member.step);
    if (below.length === 0) return [];
    return isBlock(member.value) ? addToBlock(member.value, below) : [toBlock(member, below)];
  });
  if (!isRoot) {
    const { first, last } = listNewLines(members, additions);
    return [
      ...insert(findHeadingStart(firstMember.head), first),
      ...inner,
      ...insert(findBlockEnd(lastMember.head), last),
    ];
  }
  // A new section goes before the tags and hosts, which are long.
  const next = entriesOf(node).find(({ key }) => key === 'tags' || key === 'hosts');
  const sections = [...byStep.values()].flatMap((section) => {
    const { last } = listNewLines(members, section);
    if (last.length === 0) return [];
    if (next === undefined) return insert(findBlockEnd(lastMember.head), ['', ...last]);
    return insert(findHeadingStart(next), isSpaced(next) ? [...last, ''] : last);
  });
  return [...inner, ...sections];
}

function isSpaced(entry: Entry): boolean {
  return /\n\r?\n$/.test(entry.source.text.slice(0, findHeadingStart(entry)));
}

/** The start of the comments directly above a key, unless they begin the file. */
function findHeadingStart(key: Span): number {
  const { text } = key.source;
  const keyLine = startOfLine(text, key.start);
  let start = keyLine;
  for (const line of linesBefore(text, keyLine)) {
    if (!isCommentLine(line) || columnOf(line) !== columnAt(key)) return start;
    start = line.start;
  }
  return keyLine;
}

function isBlock(node: Node): boolean {
  const isCollection = node.kind === 'map' || node.kind === 'list';
  return isCollection && !'{['.includes(node.source.text.charAt(node.start));
}

/** Replaces the flow collection or the null of a member with a block. Its comments follow the key or dash. */
function toBlock({ step, head, value }: Member, additions: readonly Addition[]): RangeEdit {
  const { source } = head;
  const tokens = listTokensFrom(head);
  const start = tokens.find(({ kind }) => kind === ':' || kind === '-')?.end ?? head.end;
  const end = endOfLine(source.text, tokens.at(-1)?.end ?? start);
  const comments = [...tokensIn({ source, start, end })]
    .filter(({ kind }) => kind === 'comment')
    .map((token) => source.text.slice(token.start, token.end));
  const lines = indented(expand(value, additions), columnAt(head) + 2);
  const beside = comments.map((comment) => ` ${comment}`).join('');
  const [first = '', ...rest] = lines;
  // The comment of a host stays on the line with its name.
  if (typeof step === 'number' && (beside === '' || /^ *name: /.test(first)))
    return { start, end, text: [` ${first.trimStart()}${beside}`, ...rest].join('\n') };
  return { start, end, text: [beside, ...lines].join('\n') };
}

/** The members of a flow collection as the lines of a block, with the additions. */
function expand(node: Node, additions: readonly Addition[]): readonly string[] {
  const { text } = node.source;
  const members = listMembers(node);
  const lines = members.flatMap(({ step, head, value }) => {
    const below = listBelow(additions, step);
    const isItem = typeof step === 'number';
    if (below.length > 0 && !isItem)
      return [`${text.slice(head.start, head.end)}:`, ...indented(expand(value, below))];
    const end = isItem ? value.end : findFlowEnd(head);
    const written = splitLines(text.slice(head.start, end)).map((line) => line.trimStart());
    const [first = '', ...rest] = below.length > 0 ? expand(value, below) : written;
    return [isItem ? `- ${first}` : first, ...indented(rest)];
  });
  const { first, last } = listNewLines(members, additions);
  return [...first, ...lines, ...last];
}
