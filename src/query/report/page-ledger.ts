/**
 * The tables of the page's data. Values that occur often are stored once and referred to by index. Indexes are assigned in
 * order of occurrence, so equal inventories produce equal tables.
 */
import { holdsRedacted } from '../../base/secrecy/secrecy.js';
import type { MapNode, Node } from '../../formats/yaml/node.js';
import { memo } from '../../base/data/memo.js';
import { positionAt } from '../../base/source/position.js';
import { pathText } from '../../base/text/path-text.js';
import type { Span } from '../../base/source/source.js';
import { escapeControls } from '../../base/text/terminal.js';
import {
  isConflict,
  type Contribution,
  type Leaf,
  type LossReason,
} from '../../ansible/layers/fold.js';
import { nodeText, valueText } from '../explain/explain-text.js';
import type { Layer } from '../../ansible/layers/host-layers.js';
import type { PageData, PageLayer } from '@inventory-script/report-page/shape';
import { hasPublicTemplate } from '../explain/list-values.js';

export interface Ledger {
  readonly tables: Pick<
    PageData,
    'texts' | 'locations' | 'layers' | 'parts' | 'origins' | 'leaves' | 'variables' | 'tables'
  >;
  /** Adds a string, escaping characters that can reorder or hide text, and returns its index. */
  text(text: string): number;
  location(span: Span): number;
  /** `result` is that of its templates. */
  leaf(leaf: Leaf, result?: Node): number;
  variable(name: string, leaves: readonly number[]): number;
  table(variables: readonly number[]): number;
}

const outcomes: Readonly<Record<Leaf['outcome'], number>> = { nothing: 0, value: 1, map: 2 };
const reasons: Readonly<Record<LossReason, number>> = {
  replaced: 0,
  identical: 1,
  unset: 2,
  conflict: 3,
};

/** Creates empty tables. `originsAt` describes the upstream origins of the value at a location. */
export function openLedger(originsAt: (span: Span) => readonly string[] = () => []): Ledger {
  const texts = register(escapeControls, (raw) => raw);
  const layers = register(
    // A report has no layers of plays.
    ({ kind, name, order, amendsTag }: Layer): PageLayer => {
      const owner = [kind as PageLayer[0], name ?? null, order ?? null] as const;
      return amendsTag ? [...owner, true] : owner;
    },
    ({ kind, name, order, amendsTag }) => [kind, order, amendsTag, name].join(' '),
  );
  const lists = (): Register<readonly number[], readonly number[]> =>
    register(
      (list) => list,
      (list) => list.join(),
    );
  const [leaves, variables, tables] = [lists(), lists(), lists()];
  const [locations, parts] = [triples(), triples()];
  const text = texts.add;
  const locationIndex = ({ source, start }: Span): number => {
    const { line, column } = positionAt(source, start);
    return locations.add(text(source.name), line, column);
  };
  const origins = originTable(locationIndex, (span) => originsAt(span).map(text));
  /** Cached, because hosts share layers. */
  const partsByLayer = new Map<MapNode, Map<Node, number>>();
  const part = ({ layer, node, span }: Contribution): number => {
    const layerCache = memo(partsByLayer, layer.vars, () => new Map<Node, number>());
    return memo(layerCache, node, () =>
      parts.add(layers.add(layer), origins.location(span), text(nodeText(node, true))),
    );
  };
  const value = (leaf: Leaf, winners: readonly number[]): number => {
    const [first, ...rest] = winners;
    if (first === undefined || rest.length > 0 || leaf.winners[0]?.node.kind === 'map')
      return text(valueText(leaf, true));
    return parts.flat[first * 3 + 2] ?? -1;
  };
  return {
    tables: {
      texts: texts.rows,
      locations: locations.flat,
      layers: layers.rows,
      parts: parts.flat,
      origins: origins.flat,
      leaves: leaves.rows,
      variables: variables.rows,
      tables: tables.rows,
    },
    text,
    location: locationIndex,
    leaf: (leaf, result) => leaves.add(leafRow(leaf, result, { text, part, value })),
    variable: (name, leafNumbers) => variables.add([text(name), ...leafNumbers]),
    table: (list) => tables.add(list),
  };
}

/**
 * Builds `PageData.origins`. `location` returns a span's index and records which exports supply the
 * value at that span.
 */
function originTable(
  numberOf: (span: Span) => number,
  originsAt: (span: Span) => readonly number[],
): { readonly flat: readonly number[]; location(span: Span): number } {
  const flat: number[] = [];
  const visited = new Set<number>();
  return {
    flat,
    location(span) {
      const index = numberOf(span);
      if (!visited.has(index)) for (const origin of originsAt(span)) flat.push(index, origin);
      visited.add(index);
      return index;
    },
  };
}

/** Functions that return the indexes stored in a leaf's row. */
interface LeafNumbers {
  readonly text: (text: string) => number;
  readonly part: (contribution: Contribution) => number;
  readonly value: (leaf: Leaf, winners: readonly number[]) => number;
}

/** Encodes a leaf as described for `PageLeaf`. */
function leafRow(
  leaf: Leaf,
  result: Node | undefined,
  { text, part, value }: LeafNumbers,
): readonly number[] {
  const winners = leaf.winners.map(part);
  const isTemplate = hasPublicTemplate(leaf.value);
  return [
    text(pathText(leaf.keys)),
    ...(result === undefined
      ? [
          flagsOf(leaf) | (isTemplate ? 64 : 0),
          leaf.outcome === 'value' ? value(leaf, winners) : -1,
        ]
      : [flagsOf(leaf) | 32 | (holdsRedacted(result) ? 4 : 0), text(nodeText(result, true))]),
    winners.length,
    ...winners,
    leaf.remover === undefined ? -1 : part(leaf.remover),
    ...leaf.losers.flatMap((loser) => [reasons[loser.reason], part(loser)]),
  ];
}

function flagsOf(leaf: Leaf): number {
  let flags = outcomes[leaf.outcome] | (isConflict(leaf) ? 16 : 0);
  for (const { node } of leaf.winners)
    flags |= (holdsRedacted(node) ? 4 : 0) | (node.kind === 'unknown' ? 8 : 0);
  return flags;
}

/** Creates a table of distinct number triples, stored in one flat list. */
function triples(): {
  readonly flat: readonly number[];
  add(first: number, second: number, third: number): number;
} {
  const flat: number[] = [];
  const indexByKey = new Map<string, number>();
  return {
    flat,
    add(first, second, third) {
      const key = `${first} ${second} ${third}`;
      return memo(indexByKey, key, () => flat.push(first, second, third) / 3 - 1);
    },
  };
}

interface Register<In, Out> {
  readonly rows: readonly Out[];
  readonly add: (item: In) => number;
}

function register<In, Out>(
  convert: (item: In) => Out,
  keyOf: (item: In) => string,
): Register<In, Out> {
  const rows: Out[] = [];
  const indexByKey = new Map<string, number>();
  return {
    rows,
    add(item) {
      const key = keyOf(item);
      return memo(indexByKey, key, () => rows.push(convert(item)) - 1);
    },
  };
}
