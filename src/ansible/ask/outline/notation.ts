/**
 * Extracts the source text of a value, and checks that it parses to the value that Ansible read.
 */
import { hasErrors } from '../../../base/diagnostics/diagnostic.js';
import { identical } from '../../../inventory/resolve/unify.js';
import type { Node } from '../../../formats/yaml/node.js';
import { parseDocument } from '../../../formats/yaml/read/parse.js';
import { shellWords } from '../../../base/text/shell-words.js';
import { printed } from '../exact-json.js';
import type { Item } from '../../../formats/inventory-text/item.js';

/**
 * Returns the text after the colon or dash. Continuation lines are indented as if the key were in
 * the first column.
 */
export function notationOf({ source, valueStart, valueEnd, form, column }: Item): string {
  const [first = '', ...lines] = source.text.slice(valueStart, valueEnd).trimEnd().split(/\r?\n/);
  const contentIndent = lines.find((line) => line.trim() !== '')?.search(/[^ ]/) ?? 0;
  const isReindented = form === 'block-scalar' && !/[|>][-+]?\d/.test(first);
  const margin = isReindented ? contentIndent : column;
  const shifted = lines.map((line) => {
    const rest = line.slice(Math.min(margin, line.search(/[^ ]|$/)));
    return isReindented && rest !== '' ? `  ${rest}` : rest;
  });
  return [first.replace(/^(?=\S)|^\t+/, ' '), ...shifted].join('\n');
}

/**
 * Parses the last of `notations`; the others only supply its anchors. Returns undefined if
 * this format rejects the text, for example because a key is a number.
 */
export function readNotation(notations: readonly string[]): Node | undefined {
  const text = notations.map((notation, index) => `key${index}:${notation}\n`).join('');
  const {
    value: { root },
    diagnostics,
  } = parseDocument(printed(text));
  if (hasErrors(diagnostics) || root?.kind !== 'map') return undefined;
  return root.entries.length === notations.length ? root.entries.at(-1)?.value : undefined;
}

/** Whether the item's source text is known to represent `value`. */
export function hasValue(item: Item, value: Node): boolean {
  if (item.form === 'encrypted') return false;
  const notation = notationOf(item);
  if (item.form === 'ini' && value.kind === 'string')
    return [notation.trim(), shellWords(notation)?.join(' ')].includes(value.value);
  const reading = readNotation([notation]);
  return reading !== undefined && identical(reading, value);
}
