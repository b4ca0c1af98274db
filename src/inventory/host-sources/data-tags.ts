/** The tags of an `each` entry. Data can only select among the values of an enum, so the author decides. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { isPlaceholder, type HostRecord } from '../model/host-source.js';
import type { Name, NameList } from '../model/inventory.js';
import { textOf } from '../model/read.js';
import { isTagName } from '../model/safe-name.js';
import { spanOf, type Span } from '../../base/source/source.js';
import { findEntry, type MapNode, type Node, type StringNode } from '../../formats/yaml/node.js';
import { plainType, typeText, type Literal, type Type } from '../types/type.js';
import { compileText, scalarText, type EntryContext } from './field-references.js';

interface CompiledTags {
  /** Every tag that a record can select, at the reference that selects it. */
  readonly selectable: readonly Name[];
  readonly fill: (record: HostRecord) => NameList;
}

/** An item of `tags`. */
interface TagItem {
  readonly span: Span;
  readonly select: (record: HostRecord) => readonly string[];
}

export function compileTags(context: EntryContext, entry: MapNode): CompiledTags {
  const written = findEntry(entry, 'tags')?.value;
  const nodes = written?.kind === 'list' ? written.items : [written ?? []].flat();
  const selectable: Name[] = [];
  const items = nodes.flatMap((node): TagItem[] => {
    if (isPlaceholder(node)) return [compileItem(context, node.written, selectable)];
    const names = [textOf(node) ?? []].flat();
    return [{ span: node, select: () => names }];
  });
  // Records with the same tags share one list, which later phases recognize.
  const lists = new Map<string, NameList>();
  return {
    selectable,
    fill(record) {
      let key = '';
      for (const { select } of items) key += `${select(record).join(',')} `;
      let list = lists.get(key);
      if (list === undefined) lists.set(key, (list = listTags(items, record)));
      return list;
    },
  };
}

function listTags(items: readonly TagItem[], record: HostRecord): NameList {
  const spans = new Map<string, Span>();
  for (const { span, select } of items)
    for (const name of select(record)) if (!spans.has(name)) spans.set(name, span);
  return {
    names: [...spans.keys()],
    withSpans: () => [...spans].map(([name, span]) => ({ name, ...spanOf(span) })),
  };
}

function compileItem(context: EntryContext, node: StringNode, selectable: Name[]): TagItem {
  const { pieces, references } = compileText(context, node);
  const [reference, second] = references.values();
  const choices = reference && listChoices(reference.type);
  if (
    reference === undefined ||
    second !== undefined ||
    choices === undefined ||
    pieces.some((piece) => piece.kind === 'reference' && !references.has(piece))
  ) {
    const message =
      reference === undefined || choices !== undefined
        ? 'a tag from data needs exactly one reference, to a field of the source'
        : `\`${reference.name}\` cannot select a tag: its type \`${typeText(reference.type)}\` is not an enum`;
    context.diagnostics.push(
      diagnostic('source/free-tag', node, message, {
        help: 'list the allowed tags in the type of the field, as in `{enum: [web, db]}`; for free text, set a variable and use `ansible.keyed_groups`',
      }),
    );
    return { span: node, select: () => [] };
  }
  const tagName = (choice: string): string =>
    tagOfValue(choice, (value) =>
      pieces.map((piece) => (piece.kind === 'text' ? piece.text : value)).join(''),
    );
  const names = new Map(choices.map((choice) => [choice, [tagName(choice)]]));
  const choiceByTag = new Map<string, string>();
  for (const choice of names.keys()) {
    const name = tagName(choice);
    const rival = choiceByTag.get(name);
    if (rival === undefined) selectable.push({ name, ...spanOf(node) });
    else context.diagnostics.push(reportSharedTag(node, name, [rival, choice]));
    choiceByTag.set(name, choice);
  }
  const select = (value: Node): readonly string[] => {
    if (value.kind === 'list') return value.items.flatMap(select);
    const text = scalarText(value);
    return text === undefined ? [] : (names.get(text) ?? [tagName(text)]);
  };
  return { span: node, select: (record) => select(reference.read(record)) };
}

/**
 * The tag that a value selects. `fill` adds the text around the reference. If that gives no valid
 * name, the value loses its accents, and `_` joins its words: `são paulo (old)` selects `sao_paulo_old`.
 */
export function tagOfValue(value: string, fill = (text: string): string => text): string {
  if (isTagName(fill(value))) return fill(value);
  const unaccented = value.normalize('NFD').replace(/\p{M}/gu, '');
  const words = unaccented.match(/[\p{L}\p{N}]+/gu);
  const name = words && fill(words.join('_'));
  return name !== null && isTagName(name) ? name : fill(value);
}

function reportSharedTag(
  span: Span,
  tag: string,
  [first, second]: readonly [string, string],
): Diagnostic {
  return diagnostic(
    'check/group-collision',
    span,
    `the values \`${first}\` and \`${second}\` would both select the tag \`${tag}\``,
    { help: 'rename one of them in the enum, and in the data or with `from`' },
  );
}

/** The values of an enum, or of the items of a list; undefined if there can be any others. */
export function listChoices(type: Type): readonly string[] | undefined {
  if (type.kind === 'named') return listChoices(type.type);
  if (type.kind === 'refined')
    return type.constraints.enum ? listTexts(type.constraints.enum) : listChoices(type.base);
  const plain = plainType(type);
  switch (plain.kind) {
    case 'enum':
      return listTexts(plain.values);
    case 'list':
      return listChoices(plain.item);
    case 'union': {
      const choices = plain.members.map(listChoices);
      return choices.includes(undefined) ? undefined : choices.flatMap((names) => names ?? []);
    }
    default:
      return plain.kind === 'unknown-type' || typeText(plain) === 'null' ? [] : undefined;
  }
}

function listTexts(values: readonly Literal[]): string[] {
  return values.flatMap((literal) => (literal.kind === 'null' ? [] : [String(literal.value)]));
}
