/**
 * Writes Ansible's values in the order and notation of their sources. The source text of a value is
 * only copied if it parses to the value that Ansible read. Otherwise, the value is serialized from
 * scratch, and its comments stay with their keys.
 */
import { entriesToYaml, textToYaml } from '../../../inventory/model/yaml.js';
import { identical } from '../../../inventory/resolve/unify.js';
import { markerOf, type Node } from '../../../formats/yaml/node.js';
import { quoted } from '../../../formats/yaml/format/scalar-style.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import type { Source } from '../../../base/source/source.js';
import { escapeControls } from '../../../base/text/terminal.js';
import { commentsIn, subtreeOf, type Item } from '../../../formats/inventory-text/item.js';
import { notationOf, readNotation } from '../../../ansible/ask/outline/notation.js';
import type { Outline, OwnerOutline } from '../../../ansible/ask/outline/outline.js';
import type { Plan, PlannedVariable } from '../plan.js';
import type { CommentLedger } from './comment-ledger.js';
import { collectionField, createField, spaced, type OutputField, type Notes } from './field.js';

/**
 * The state for writing one file. Fields must be created in output order, because an alias must
 * come after its anchor.
 */
export interface ValueWriter {
  readonly outline: Outline;
  readonly comments: CommentLedger;
  /** Anchor name → its source file, and the notations of the anchor and its dependencies. */
  readonly anchors: Map<string, { readonly source: Source; readonly notations: readonly string[] }>;
}

/** Writes the `vars` or `defaults` of a group or host. If there are no variables, writes only the comments. */
export function varsFields(
  writer: ValueWriter,
  vars: readonly PlannedVariable[],
  { mentions, variables }: OwnerOutline,
  key: Plan['groupKey'] = 'vars',
): OutputField[] {
  const { comments } = writer;
  const keys = mentions.filter(({ role }) => role === 'vars').map(({ item }) => item);
  const files = mentions.filter(({ role }) => role === 'file').map(({ item }) => item);
  const filesBySource = new Map(files.map((file) => [file.source, file]));
  const headOf = (file: Item | undefined): readonly string[] => {
    const lines = comments.take(file?.above ?? []);
    return lines.length === 0 ? [] : ['', ...lines, ''];
  };
  const children = [
    ...entryFields(writer, vars, variables, ({ source }) => headOf(filesBySource.get(source))),
    ...commentFields(files.flatMap(headOf)),
  ];
  const { above, beside, below } = comments.notesOf(keys);
  if (vars.length === 0)
    return [
      ...commentFields([...above, beside.trim()].filter(Boolean)),
      ...children,
      ...commentFields(below),
    ];
  const prefersInline =
    variables.length > 0 && variables.every(({ parent }) => parent?.form === 'flow');
  const notes = { above: above[0] === '' ? above.slice(1) : above, beside, below };
  return [collectionField(`${key}:`, children, { ...notes, prefersInline })];
}

/** Wraps comment lines in a field. Returns no field if `lines` is empty. */
export function commentFields(lines: readonly string[]): OutputField[] {
  return lines.length === 0 ? [] : [createField('', { above: lines })];
}

/**
 * Writes a map entry or list item. `items` are the source items that set it, by ascending
 * precedence.
 */
export function valueField(
  writer: ValueWriter,
  label: string,
  value: Node,
  items: readonly Item[],
): OutputField {
  const { comments } = writer;
  const item = items.at(-1);
  const notation = item && copyNotation(writer, item, value);
  const notes =
    item && notation?.includes('\n') === true
      ? multiLineNotes(comments, item, items)
      : comments.notesOf(items, 'original');
  const field =
    notation === undefined
      ? rewrittenField(writer, label, value, items)
      : leafField(label, notation, value);
  const remaining = comments.take(items.flatMap(commentsIn));
  return {
    ...field,
    ...notes,
    below: [...remaining, ...notes.below],
    inline: label === '-' || isSafeInFlow(label.slice(0, -1)) ? field.inline : undefined,
  };
}

/**
 * Collects the comments of a copied multi-line value. Its last line must not get a new comment,
 * because it may be part of a block scalar.
 */
function multiLineNotes(comments: CommentLedger, item: Item, items: readonly Item[]): Notes {
  const [last] = comments.take(subtreeOf(item).flatMap(({ beside }) => beside));
  const { above, beside, below } = comments.notesOf(items, 'original');
  return {
    above: beside === '' ? above : [...above, beside.trim()],
    beside: last === undefined ? '' : `  ${last}`,
    below,
  };
}

/** Formats a key or name for use in a flow collection. */
export function flowText(text: string): string {
  const yaml = textToYaml(text);
  return isSafeInFlow(yaml) ? yaml : quoted(text);
}

function isSafeInFlow(yaml: string): boolean {
  return /^["'[{]/.test(yaml) || !/^[!&*]|[,[\]{}?:]|^$/.test(yaml);
}

/**
 * Writes entries in source order, followed by those without a source item. `headOf` adds comment
 * lines above an item.
 */
function entryFields(
  writer: ValueWriter,
  entries: readonly PlannedVariable[],
  items: readonly Item[],
  headOf: (item: Item) => readonly string[] = () => [],
): OutputField[] {
  const values = new Map(entries.map(({ name, value }) => [name, value]));
  const itemsByKey = groupedBy(items, ({ key }) => key ?? '');
  const fields = items.flatMap((item, index) => {
    const key = item.key ?? '';
    const [value, setters = []] = [values.get(key), itemsByKey.get(key)];
    if (setters.at(-1) !== item) return [];
    const head = commentFields(headOf(item));
    if (value === undefined) return [...head, ...omittedFields(writer, key, setters)];
    const field = valueField(writer, `${keyText(key, item)}:`, value, setters);
    const startsFile = index > 0 && items[index - 1]?.source !== item.source;
    return [...head, startsFile && field.above.length > 0 ? spaced(field) : field];
  });
  const unsourced = entries.filter(({ name }) => !itemsByKey.has(name));
  return [
    ...fields,
    ...unsourced.map(({ name, value }) => valueField(writer, `${textToYaml(name)}:`, value, [])),
  ];
}

/** Formats a key with its original quoting, unless it would then not parse as a string. */
function keyText(key: string, { source, start, end, form }: Item): string {
  const text = source.text.slice(start, end);
  const isPlain = text === key && /^[a-z]$/i.test(key);
  const isQuoted =
    /^["']/.test(text) && text.slice(1, -1) === key && !['json', 'ini'].includes(form);
  return isPlain || isQuoted ? text : textToYaml(key);
}

/**
 * Writes an omitted key's comments and adds a remark, so that the comments do not seem to describe
 * the next key.
 */
function omittedFields(
  { comments }: ValueWriter,
  key: string,
  items: readonly Item[],
): OutputField[] {
  const lines = comments.take(items.flatMap(commentsIn));
  const remark =
    lines.length === 0 || key === '<<' ? [] : [`# (${escapeControls(key)} was not imported)`];
  return commentFields([...lines, ...remark]);
}

function rewrittenField(
  writer: ValueWriter,
  label: string,
  value: Node,
  items: readonly Item[],
): OutputField {
  const item = items.at(-1);
  let children: readonly OutputField[] = [];
  if (value.kind === 'list')
    children = value.items.map((member, index) =>
      valueField(writer, '-', member, item?.children.slice(index, index + 1) ?? []),
    );
  if (value.kind === 'map' && value.entries.length > 0) {
    const entries = value.entries.map((entry) => ({ name: entry.key, value: entry.value }));
    children = entryFields(
      writer,
      entries,
      items.flatMap((setter) => setter.children),
    );
  }
  if (children.length === 0)
    return leafField(
      label,
      entriesToYaml([{ key: 'key', value }], '').slice('key:'.length, -1),
      value,
    );
  const text = markerText(value);
  const wasOneLine = item?.form === 'ini' || item?.form === 'flow';
  return wasOneLine && text === ''
    ? collectionField(label, children)
    : createField(label, { text, children });
}

function leafField(label: string, text: string, value: Node): OutputField {
  const yaml = text.trim();
  if (text.includes('\n') || /^[!&*|>]/.test(yaml)) return createField(label, { text });
  if (isSafeInFlow(yaml)) return createField(label, { text, inline: yaml });
  return createField(label, {
    text,
    inline: value.kind === 'string' ? quoted(value.value) : undefined,
  });
}

function markerText(value: Node): string {
  return markerOf(value) === '!replace' ? ' !replace' : '';
}

/**
 * Returns the item's source text if it parses to `value` at this point in the output. Also marks
 * the comments inside it as written, and registers its anchors.
 */
function copyNotation(
  { comments, anchors }: ValueWriter,
  item: Item,
  value: Node,
): string | undefined {
  if (!isCopiedWhole(item)) return undefined;
  const notation = markerText(value) + notationOf(item);
  // The value of such a block scalar depends on the blank lines that follow it.
  if (/(?:^|\s)[|>]\d?\+/.test(notation)) return undefined;
  const parts = subtreeOf(item);
  const defined = parts.flatMap(({ anchor }) => anchor ?? []);
  const inner = commentsIn(item).filter(
    ({ offset }) => offset >= item.valueStart && offset < item.valueEnd,
  );
  if (defined.some((name) => anchors.has(name)) || inner.some((comment) => comments.has(comment)))
    return undefined;
  const used = parts
    .flatMap(({ alias }) => anchors.get(alias ?? '') ?? [])
    .filter(({ source }) => source === item.source);
  const notations = [...new Set(used.flatMap((anchor) => anchor.notations)), notation];
  const reading = readNotation(notations);
  if (reading === undefined || !identical(reading, value)) return undefined;
  comments.take(inner);
  for (const name of defined) anchors.set(name, { source: item.source, notations });
  return notation;
}

/**
 * False for ordinary block collections. These are written entry by entry, so that their indentation
 * matches the rest of the output.
 */
function isCopiedWhole({ form, anchor, hasTag, children }: Item): boolean {
  if (form !== 'block') return form === 'scalar' || form === 'block-scalar' || form === 'flow';
  return anchor !== undefined || hasTag === true || children.some(({ key }) => key === '<<');
}
