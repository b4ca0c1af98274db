/** Document symbols and inlay hints. */
import { findEntry, type Entry, type Node } from '../../formats/yaml/node.js';
import { spanOf, type Span } from '../../base/source/source.js';
import { typeText } from '../../inventory/types/type.js';
import type { LocatedDocument } from '../session/session.js';

export interface OutlineSymbol {
  readonly name: string;
  readonly detail: string;
  readonly kind:
    | 'section'
    | 'host'
    | 'tag'
    | 'service'
    | 'component'
    | 'type'
    | 'value'
    | 'upstream';
  readonly span: Span;
  readonly nameSpan: Span;
  readonly children: readonly OutlineSymbol[];
}

const kinds: Readonly<Record<string, OutlineSymbol['kind']>> = {
  tags: 'tag',
  services: 'service',
  types: 'type',
  upstreams: 'upstream',
  binaries: 'component',
  configs: 'component',
  processes: 'component',
};

/** Sections with their definitions; services with their components. */
export function outlineOf({ draft }: LocatedDocument): readonly OutlineSymbol[] {
  return draft.root.entries
    .filter((entry) => isDirectEntry(entry, draft.root))
    .map((entry) => ({ ...symbol(entry, 'section'), children: membersOf(entry) }));
}

function membersOf({ key, value }: Entry): readonly OutlineSymbol[] {
  if (value.kind === 'list') return key === 'hosts' ? value.items.flatMap(hostSymbol) : [];
  if (value.kind !== 'map' || ['plugin', 'ansible', 'state'].includes(key)) return [];
  return value.entries
    .filter((entry) => isDirectEntry(entry, value))
    .map((entry) => ({
      ...symbol(entry, kinds[key] ?? 'value'),
      children: key === 'services' ? componentsOf(entry.value) : [],
    }));
}

function componentsOf(service: Node): readonly OutlineSymbol[] {
  if (service.kind !== 'map') return [];
  return service.entries.flatMap(({ key, value }) =>
    kinds[key] === 'component' && value.kind === 'map'
      ? value.entries.map((entry) => symbol(entry, 'component'))
      : [],
  );
}

function hostSymbol(item: Node): OutlineSymbol[] {
  const name = item.kind === 'map' ? findEntry(item, 'name')?.value : undefined;
  return name?.kind === 'string' && name.value !== ''
    ? [
        {
          name: name.value,
          detail: '',
          kind: 'host',
          span: spanOf(item),
          nameSpan: spanOf(name),
          children: [],
        },
      ]
    : [];
}

function symbol(entry: Entry, kind: OutlineSymbol['kind']): OutlineSymbol {
  const order = entry.value.kind === 'map' ? findEntry(entry.value, 'order')?.value : undefined;
  const end = entry.value.start >= entry.end ? Math.max(entry.end, entry.value.end) : entry.end;
  return {
    name: entry.key === '' ? '""' : entry.key,
    detail: order?.kind === 'int' ? `order ${order.value}` : '',
    kind,
    span: { source: entry.source, start: entry.start, end },
    nameSpan: spanOf(entry),
    children: [],
  };
}

/** Whether an entry is written in the map itself rather than merged in with `<<`. */
export function isDirectEntry(entry: Entry, map: Span): boolean {
  return entry.start >= map.start && entry.end <= map.end;
}

interface Hint {
  readonly span: Span;
  readonly text: string;
  readonly kind: 'type' | 'order';
}

/** Inlay hints between two offsets: inferred types of exports, and the order of each tag that is mentioned. */
export function hintsIn(
  { analysis, draft }: LocatedDocument,
  start: number,
  end: number,
): readonly Hint[] {
  const { loaded } = analysis.bestResolution();
  const after = ({ source, end: endOffset }: Span): Span => ({
    source,
    start: endOffset,
    end: endOffset,
  });
  const isWithin = (span: Span): boolean =>
    span.source.path === draft.source.path && span.start >= start && span.end <= end;
  const types = loaded.exports
    .filter(
      (exported) =>
        exported.typeSpan === undefined &&
        exported.type.kind !== 'unknown-type' &&
        isWithin(exported),
    )
    .map((exported): Hint => ({
      span: after(exported),
      text: `: ${typeText(exported.type)}`,
      kind: 'type',
    }));
  const orders = analysis.mentions().flatMap((mention): Hint[] => {
    const order =
      mention.kind === 'tag' &&
      !mention.isDefinition &&
      mention.compared === undefined &&
      isWithin(mention.span)
        ? loaded.inventory.tags.get(mention.name)?.order
        : undefined;
    return order === undefined
      ? []
      : [{ span: after(mention.span), text: ` ${order}`, kind: 'order' }];
  });
  return [...types, ...orders];
}
