/** Compares the exports of two states, and formats their values for display. */
import { nodeToJson } from '../model/json.js';
import { redacted } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { byCodePoint } from '../../base/data/order.js';
import { shorten } from '../../base/text/shorten.js';
import { escapeControls } from '../../base/text/terminal.js';
import { typeKey } from '../types/data.js';
import type { ExportContent } from './envelope.js';
import { withoutUnsafe } from './nodes.js';

export interface ExportChange {
  readonly name: string;
  readonly before: ExportContent | undefined;
  readonly after: ExportContent | undefined;
}

type Exports = ReadonlyMap<string, ExportContent>;

/** The maximum length of a value in a line. */
const maxValueLength = 120;

/** The exports that differ, in code point order; `1` and `1.0` differ. */
export function changesBetween(before: Exports, after: Exports): readonly ExportChange[] {
  const names = [...new Set([...before.keys(), ...after.keys()])].sort(byCodePoint);
  const changes = names.map((name): ExportChange => ({
    name,
    before: before.get(name),
    after: after.get(name),
  }));
  return changes.filter((change) => identity(change.before) !== identity(change.after));
}

/** A key for comparing exports. The order of map keys matters, since plays can observe it. */
function identity(content: ExportContent | undefined): string {
  return content === undefined
    ? ''
    : [typeKey(content.type), content.sensitive, content.origin, exactJson(content.value)].join(
        '\n',
      );
}

/** A value on one line, shortened if it is long. */
export function displayValue({
  value,
  sensitive,
}: Pick<ExportContent, 'value' | 'sensitive'>): string {
  if (sensitive) return redacted;
  const text = escapeControls(
    nodeToJson(withoutUnsafe(value), { unit: '', redact: true, markTemplates: false }, ''),
  );
  return shorten(text, maxValueLength);
}

/** Compares values exactly: `1` and `1.0` differ, and so do maps with different key orders. */
export function isSameValue(left: Node, right: Node): boolean {
  return exactJson(left) === exactJson(right);
}

/** Formats a value for comparison, without redacting its secrets. */
export function exactJson(value: Node): string {
  return nodeToJson(value, { unit: '', redact: false, markTemplates: false }, '');
}
