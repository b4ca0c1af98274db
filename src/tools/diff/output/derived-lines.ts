/** Formats the values that change through templates, as lines below the change that causes them. */
import { memo } from '../../../base/data/memo.js';
import { hidePlainSecrets } from '../../../base/secrecy/hide-plain-secrets.js';
import { redacted } from '../../../base/secrecy/secrecy.js';
import { counted } from '../../../base/text/counted.js';
import { namesText } from '../../../base/text/fold-ranges.js';
import { shorten } from '../../../base/text/shorten.js';
import { displayNode } from '../inventory/display.js';
import { contrast, line, maxValueLength, type Block } from '../change-line.js';
import type { Change, DerivedResult, DerivedValue, TemplateResult } from '../model.js';
import { isOldCoreNote } from '../../../ansible/templates/notes.js';
import { joinResults, joinDerived, keyOfWholeResult } from '../derived/collect.js';
import { withoutWrittenSecrets } from '../../../base/diagnostics/conceal-plain.js';
import type { Node } from '../../../formats/yaml/node.js';
import { mapScalars } from '../../../formats/yaml/walk.js';

/** With more different results than this, one of them is shown as an example. */
const maxResults = 3;

/** The lines for changes that are shown as one. */
export function derivedLines(changes: readonly Change[]): Block {
  const values = joinDerived(changes.flatMap(({ derived = [] }) => derived));
  if (values.length === 0) return [];
  const isInPlays = changes.some(({ cause }) => cause?.plays !== undefined);
  const notes = new Set(
    values.flatMap((value) =>
      value.notes.flatMap((note) => (isOldCoreNote(note) ? [] : note.published)),
    ),
  );
  return [
    line(' ', [
      isInPlays ? '  through templates:' : "  through templates, with the inventory's values:",
    ]),
    ...values.flatMap((value) => valueLines(value, isInPlays)),
    ...[...notes].map((note) => line(' ', [`  note: ${note}`])),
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
  const note = values.flatMap(({ notes }) => notes).find(isOldCoreNote)?.text;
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
  const byResult = new Map<string, Words>();
  const publish = (result: DerivedResult): Words =>
    memo(byResult, keyOfWholeResult(result), () => describe(result, keys));
  const lines = (result: DerivedResult, hosts: string): Block =>
    resultLines(`  ${name}`, publish(result), hosts);
  const joined = joinResults(results, (result) => JSON.stringify(publish(result)), maxResults);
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

/** The old and the new result, or one remark on both. */
type Words = readonly [old: string, current: string] | string;

function describe({ old, new: current }: DerivedResult, keys: readonly string[]): Words {
  if (old.kind === 'secret' && current.kind === 'secret') return 'may change (secret, not shown)';
  if ((old.kind === 'unknown' || old.kind === 'secret') && current.kind === 'unknown')
    return `may change (not known: ${shorten(current.publish(), maxValueLength)})`;
  if (old.kind === 'too-large' && current.kind === 'too-large')
    return 'different value (too large to show)';
  const [before, after] = [wordsOf(old, keys), wordsOf(current, keys)];
  return before === after ? 'different value (not shown)' : contrast(before, after);
}

function wordsOf(result: TemplateResult, keys: readonly string[]): string {
  switch (result.kind) {
    case 'value':
      // While it is marked as unsafe, text with `{{ … }}` can be recognised as a password.
      return displayNode(mapScalars(hidePlainSecrets(result.publish(), keys), toPublishedScalar))
        .words;
    case 'unknown':
      return `(not known: ${result.publish()})`;
    case 'too-large':
      return '(too large to show)';
    case 'omit':
      return '(omitted)';
    case 'secret':
      return redacted;
  }
}

/** The text of a template may be a whole configuration file, with `password = …` in it. */
function toPublishedScalar(node: Node): Node {
  return node.kind === 'string' || node.kind === 'unsafe'
    ? { ...node, kind: 'string', value: withoutWrittenSecrets(node.value) }
    : node;
}

function resultLines(title: string, words: Words, hosts: string): Block {
  if (typeof words === 'string') return [line('~', [title, words, hosts])];
  const [before, after] = words;
  return before.length + after.length <= 100
    ? [line('~', [title, `${before} → ${after}`, hosts])]
    : [line('~', [title, hosts]), line('-', [`    ${before}`]), line('+', [`    ${after}`])];
}
