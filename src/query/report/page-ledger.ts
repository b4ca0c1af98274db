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
import { hasPublicTemplate } from '../../analysis/templates/convert-value.js';

export interface Ledger {
  /** Call it after everything has been added. */
  listTables(): Pick<
    PageData,
    'texts' | 'locations' | 'layers' | 'parts' | 'origins' | 'leaves' | 'variables' | 'tables'
  >;
  /** Adds a string, escaping characters that can reorder or hide text, and returns its index. */
  text(text: string): number;
  location(span: Span): number;
  /** `result` is the result of the leaf's templates, if they were evaluated. */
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
export function openLedger(originsAt: (span: Span) => readonly string[]): Ledger {
  const texts = createTable<string>();
  const layers = createTable<PageLayer>();
  const locations = createTable<readonly number[]>();
  const parts = createTable<readonly [layer: number, location: number, text: number]>();
  const leaves = createTable<readonly number[]>();
  const variables = createTable<readonly number[]>();
  const tables = createTable<readonly number[]>();
  /** Maps the location of a value to pairs of that location and the text of an upstream origin. */
  const origins = new Map<number, readonly number[]>();
  const text = texts.add;
  const location = ({ source, start }: Span): number => {
    const { line, column } = positionAt(source, start);
    return locations.add([text(source.name), line, column]);
  };
  /** Cached, because hosts share layers. */
  const partsByLayer = new Map<MapNode, Map<Node, number>>();
  const part = ({ layer, node, span }: Contribution): number => {
    const layerCache = memo(partsByLayer, layer.vars, () => new Map<Node, number>());
    return memo(layerCache, node, () => {
      const place = location(span);
      memo(origins, place, () => originsAt(span).flatMap((origin) => [place, text(origin)]));
      return parts.add([layers.add(layerRow(layer)), place, text(nodeText(node, true))]);
    });
  };
  const value = (leaf: Leaf, [first, second]: readonly number[]): number => {
    if (leaf.outcome !== 'value') return -1;
    if (first === undefined || second !== undefined || leaf.winners[0]?.node.kind === 'map')
      return text(valueText(leaf, true));
    return parts.rows[first]?.[2] ?? -1;
  };
  return {
    listTables: () => ({
      texts: texts.rows.map(escapeControls),
      locations: locations.rows.flat(),
      layers: layers.rows,
      parts: parts.rows.flat(),
      origins: [...origins.values()].flat(),
      leaves: leaves.rows,
      variables: variables.rows,
      tables: tables.rows,
    }),
    text,
    location,
    // The row is described at `PageLeaf`.
    leaf(leaf, result) {
      const winners = leaf.winners.map(part);
      return leaves.add([
        text(pathText(leaf.keys)),
        flagsOf(leaf, result),
        result === undefined ? value(leaf, winners) : text(nodeText(result, true)),
        winners.length,
        ...winners,
        leaf.remover === undefined ? -1 : part(leaf.remover),
        ...leaf.losers.flatMap((loser) => [reasons[loser.reason], part(loser)]),
      ]);
    },
    variable: (name, leafNumbers) => variables.add([text(name), ...leafNumbers]),
    table: tables.add,
  };
}

function layerRow({ kind, name, order, amendsTag }: Layer): PageLayer {
  // A report has no layers of plays.
  const owner = [kind as PageLayer[0], name ?? null, order ?? null] as const;
  return amendsTag ? [...owner, true] : owner;
}

/** The bits of `LeafFlag` above the two for the outcome. */
const bits = { secret: 4, unknown: 8, conflict: 16, evaluated: 32, unevaluated: 64 };

function flagsOf(leaf: Leaf, result: Node | undefined): number {
  let flags = outcomes[leaf.outcome] | (isConflict(leaf) ? bits.conflict : 0);
  for (const { node } of leaf.winners)
    flags |= (holdsRedacted(node) ? bits.secret : 0) | (node.kind === 'unknown' ? bits.unknown : 0);
  if (result !== undefined)
    return flags | bits.evaluated | (holdsRedacted(result) ? bits.secret : 0);
  return flags | (hasPublicTemplate(leaf.value) ? bits.unevaluated : 0);
}

/** A list of distinct rows, each of which is a string or a flat list. `add` returns the index of a row. */
function createTable<Row extends string | readonly unknown[]>(): {
  readonly rows: readonly Row[];
  readonly add: (row: Row) => number;
} {
  const rows: Row[] = [];
  const indexes = new Map<string, number>();
  return { rows, add: (row) => memo(indexes, String(row), () => rows.push(row) - 1) };
}
