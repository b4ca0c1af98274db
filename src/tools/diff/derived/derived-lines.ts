/** Formats the values that change through templates, as lines below the change that causes them. */
import { redacted } from '../../../base/secrecy/secrecy.js';
import { counted } from '../../../base/text/counted.js';
import { namesText } from '../../../base/text/fold-ranges.js';
import { shorten } from '../../../base/text/shorten.js';
import { displayNode } from '../display.js';
import { contrast, line, maxValueLength, type Block } from '../change-line.js';
import type { Change, DerivedResult, DerivedValue, TemplateResult } from '../model.js';
import { joinResults, joinDerived } from './collect.js';
import { withoutUnsafeMarks } from '../../../ansible/templates/evaluate-value.js';
import { isOldCoreNote } from '../../../ansible/templates/old-cores.js';

/** With more different results than this, one of them is shown as an example. */
const maxResults = 3;

/** The lines for changes that are shown as one. */
export function derivedLines(changes: readonly Change[]): Block {
  const values = joinDerived(changes.flatMap(({ derived = [] }) => derived));
  if (values.length === 0) return [];
  const isInPlays = changes.some(({ cause }) => cause?.plays !== undefined);
  const notes = new Set(values.flatMap((value) => value.notes));
  return [
    line(' ', [
      isInPlays ? '  through templates:' : "  through templates, with the inventory's values:",
    ]),
    ...values.flatMap((value) => valueLines(value, isInPlays)),
    ...[...notes]
      .filter((note) => !isOldCoreNote(note))
      .map((note) => line(' ', [`  note: ${note}`])),
  ];
}

/** The number of values that change through templates, and whether one decides a connection. */
export function summarizeDerived(changes: readonly Change[]): string {
  const values = changes.flatMap(({ derived = [] }) => derived);
  const count = new Set(values.map(({ name }) => name)).size;
  const connections = new Set(
    values.flatMap(({ name, isConnection }) => (isConnection ? name : [])),
  );
  const among = connections.size === 0 ? '' : ` (including ${[...connections].join(', ')})`;
  const note = values.flatMap(({ notes }) => notes).find(isOldCoreNote);
  return count === 0
    ? ''
    : `; ${counted(count, 'value')} affected through templates${among}${note ? `; ${note}` : ''}`;
}

/** Whether a change moves a connection variable through a template. */
export function movesConnection({ derived }: Change): boolean {
  return derived?.some(({ isConnection }) => isConnection) === true;
}

function valueLines({ name, keys, results }: DerivedValue, isShared: boolean): Block {
  const [first] = results;
  const lines = (result: DerivedResult, hosts: string): Block =>
    resultLines(`  ${name}`, result, keys.at(-1), hosts);
  const joined = joinResults(results, maxResults);
  if (first === undefined || joined !== undefined)
    return (joined ?? []).flatMap((result) =>
      lines(result, `on ${counted(result.hosts.length, 'host')}: ${namesText(result.hosts, 3)}`),
    );
  // Several plays may report a host.
  const count = isShared
    ? new Set(results.flatMap(({ hosts }) => hosts)).size
    : results.reduce((sum, { hosts }) => sum + hosts.length, 0);
  return lines(first, `on ${counted(count, 'host')}, shown for ${first.hosts[0] ?? ''}`);
}

function resultLines(
  title: string,
  { old, new: current, hasPassword }: DerivedResult,
  key: string | undefined,
  hosts: string,
): Block {
  const oneLine = (text: string): Block => [line('~', [title, text, hosts])];
  if (old.kind === 'secret' && current.kind === 'secret')
    return oneLine('may change (secret, not shown)');
  if (old.kind === 'unknown' && current.kind === 'unknown')
    return oneLine(`may change (not known: ${shorten(current.reason, maxValueLength)})`);
  const [before, after] = contrast(
    wordsOf(old, key, hasPassword),
    wordsOf(current, key, hasPassword),
  );
  if (before === after && before.includes(redacted)) return oneLine('different value (not shown)');
  return before.length + after.length <= 100
    ? oneLine(`${before} → ${after}`)
    : [line('~', [title, hosts]), line('-', [`    ${before}`]), line('+', [`    ${after}`])];
}

function wordsOf(result: TemplateResult, key: string | undefined, hasPassword: boolean): string {
  if (result.kind === 'unknown') return `(not known: ${result.reason})`;
  if (result.kind === 'secret' || hasPassword) return redacted;
  return result.kind === 'omit'
    ? '(omitted)'
    : displayNode(withoutUnsafeMarks(result.node), key).words;
}
