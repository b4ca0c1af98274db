/**
 * Replaces the strings that refer to a record, in the `each` entries of a file, with placeholders.
 * The schema and the upstreams skip those, and `inventory/host-sources/` fills them in for each record.
 * Loads late: only inventories with `each` entries need it.
 */
import type { Placeholder } from '../model/host-source.js';
import { textAt } from '../model/read.js';
import { findEntry, type MapNode, type Node } from '../../formats/yaml/node.js';
import { failedAt } from '../upstream/reference-result.js';
import { mayHoldReferences, parseReferences } from '../upstream/reference-text.js';
import { mapped, withEntries } from '../upstream/substitute.js';

const fieldsWithReferences: ReadonlySet<string> = new Set(['name', 'tags', 'transport', 'vars']);

/** With `hasUpstreams`, a string that does not refer to the record is left to them. */
export function withPlaceholders(root: MapNode, hasUpstreams: boolean): MapNode {
  const changed = withEntries(root, ({ key, value }) => {
    if (key !== 'hosts' || value.kind !== 'list') return value;
    const items = mapped(value.items, (item) => markEntry(item, hasUpstreams));
    const { source, start, end } = value;
    return items === value.items ? value : { kind: 'list', items, source, start, end };
  });
  return changed.kind === 'map' ? changed : root;
}

function markEntry(entry: Node, hasUpstreams: boolean): Node {
  if (entry.kind !== 'map' || findEntry(entry, 'each') === undefined) return entry;
  const sourceName = textAt(entry, 'each')?.value;
  const refersToRecord = (text: string): boolean =>
    parseReferences(text).pieces.some(
      (piece) => piece.kind === 'reference' && piece.upstream.name === sourceName,
    );
  return withEntries(entry, ({ key, value }) => {
    if (!fieldsWithReferences.has(key)) return value;
    const allowsUpstreams = hasUpstreams && (key === 'vars' || key === 'transport');
    const isDeferred = (text: string): boolean =>
      mayHoldReferences(text) && (!allowsUpstreams || refersToRecord(text));
    return key === 'transport' && value.kind === 'map'
      ? withEntries(value, (field) =>
          field.key === 'type' ? field.value : mark(field.value, isDeferred),
        )
      : mark(value, isDeferred);
  });
}

function mark(node: Node, isDeferred: (text: string) => boolean): Node {
  switch (node.kind) {
    case 'string': {
      if (!isDeferred(node.value)) return node;
      const placeholder: Placeholder = { ...failedAt(node, node.value), written: node };
      return placeholder;
    }
    case 'list': {
      const items = mapped(node.items, (item) => mark(item, isDeferred));
      const { source, start, end, marker } = node;
      return items === node.items ? node : { kind: 'list', items, marker, source, start, end };
    }
    case 'map':
      return withEntries(node, ({ value }) => mark(value, isDeferred));
    default:
      return node;
  }
}
