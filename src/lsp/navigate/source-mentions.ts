/** Finds where host sources and their fields are defined and used in one file's tree. */
import { spanWithin } from '../../base/source/span-within.js';
import type { Span } from '../../base/source/source.js';
import type { Node, StringNode } from '../../formats/yaml/node.js';
import { mayHoldReferences, parseReferences } from '../../inventory/upstream/reference-text.js';
import { spanInScalar } from '../../inventory/upstream/span-in-scalar.js';
import { entriesOf, itemsOf, nodeAt } from '../../formats/yaml/look-up.js';

/** Fits `Mention`. */
interface SourceMention {
  readonly kind: 'host source' | 'source field';
  readonly name: string;
  readonly scope: string;
  readonly span: Span;
  readonly isDefinition: boolean;
  readonly value: Node | undefined;
}

export function fieldScope(inventory: string, sourceName: string): string {
  return `${inventory}#fields of ${sourceName}`;
}

export function findSourceMentions(root: Node, inventory: string): SourceMention[] {
  const mentions: SourceMention[] = [];
  const add = (name: string, at: Span, source?: string, value?: Node): void => {
    mentions.push({
      kind: source === undefined ? 'host source' : 'source field',
      name,
      scope: source === undefined ? inventory : fieldScope(inventory, source),
      span: spanWithin({ value: name, span: at }, { start: 0, end: name.length }),
      isDefinition: value !== undefined,
      value,
    });
  };
  for (const source of entriesOf(nodeAt(root, 'host_sources'))) {
    add(source.key, source, undefined, source.value);
    for (const field of entriesOf(nodeAt(source.value, 'fields')))
      add(field.key, field, source.key, field.value);
  }
  for (const entry of itemsOf(nodeAt(root, 'hosts'))) {
    const [each, amends] = [nodeAt(entry, 'each'), nodeAt(entry, 'amends')];
    if (amends?.kind === 'string') add(amends.value, amends);
    if (each?.kind !== 'string') continue;
    add(each.value, each);
    for (const node of new Set(listReferringTexts(entry)))
      for (const piece of parseReferences(node.value).pieces) {
        if (piece.kind !== 'reference' || piece.upstream.name !== each.value) continue;
        const { upstream: source, export: field } = piece;
        add(source.name, spanInScalar(node, piece.start, source.start, source.end));
        add(field.name, spanInScalar(node, piece.start, field.start, field.end), source.name);
      }
  }
  return mentions;
}

function listReferringTexts(node: Node): StringNode[] {
  if (node.kind === 'string') return mayHoldReferences(node.value) ? [node] : [];
  return [...entriesOf(node).map(({ value }) => value), ...itemsOf(node)].flatMap(
    listReferringTexts,
  );
}

/** The type expressions of a source's fields. */
export function listFieldTypes(source: Node): Node[] {
  return entriesOf(nodeAt(source, 'fields')).flatMap(({ value }) =>
    nodeAt(value, 'from') === undefined ? value : (nodeAt(value, 'type') ?? []),
  );
}
