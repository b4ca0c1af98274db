/** The lines of a short answer that say where a value is set. Each place and each reason stands once. */
import type { Read } from '../../analysis/answer-model/model.js';
import { isConflict, type Contribution, type Leaf } from '../../ansible/layers/fold.js';
import { describeLayer } from '../../ansible/layers/host-layers.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { pathText } from '../../base/text/path-text.js';
import { shorten } from '../../base/text/shorten.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import {
  headText,
  listRows,
  locationText,
  nodeText,
  originText,
  rowText,
  type ExplainContext,
  type Row,
} from './explain-text.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { addIfNew } from '../../base/data/arrays.js';
import { nameSome } from '../../base/text/some-names.js';
import { keyOfSpan } from '../../analysis/playbooks/model.js';

export const lineWidth = 120;

const [minValueLength, maxLosers, maxLeaves] = [30, 3, 20];

/** Shortens the value so that the line fits. */
export function fitRow(label: string, value: string, ...cells: readonly string[]): string {
  const rest = cells.filter((cell) => cell !== '');
  const room = lineWidth - rowText(label, '', ...rest).length;
  return rowText(label, shorten(value, Math.max(minValueLength, room)), ...rest);
}

export function rowLines(rows: readonly Row[]): readonly string[] {
  const losers = rows.filter(({ label }) => label === 'replaced');
  const hidden = new Set(losers.length > maxLosers ? losers.slice(maxLosers - 1) : []);
  const lines = rows.flatMap((row, index) => {
    const { label, writer, remarks } = row;
    const isNew = (remark: string): boolean =>
      !remark.startsWith('lost: ') || rows[index - 1]?.remarks.includes(remark) !== true;
    if (hidden.has(row)) return [];
    const [text, origin] = [nodeText(writer.node, true), originText([writer])];
    // The first line has only the result of a template.
    const needsLine =
      label === 'wins' && text.includes('{{') && rowText(label, text, origin).length > lineWidth;
    return [
      ...(needsLine ? [rowText(label, origin), fitRow('', text)] : [fitRow(label, text, origin)]),
      ...remarks.filter(isNew).map((remark) => rowText('', remark)),
    ];
  });
  return hidden.size === 0 ? lines : [...lines, rowText('replaced', `${hidden.size} more values`)];
}

/** One line for each value in a map. A map that Ansible replaces whole gets one row, and none for its keys. */
export function mapLines(
  leaves: readonly Leaf[],
  keys: readonly string[],
  context: ExplainContext,
): readonly string[] {
  const all = leaves.map((leaf) => ({ leaf, rows: listRows(leaf, context) }));
  const replaced = new Set(
    all.flatMap(({ leaf, rows }) =>
      rows.flatMap(({ label, remarks, writer }) => {
        const isTop = leaf.outcome === 'map' && leaf.keys.length === keys.length;
        return (isTop && label === 'replaced') || remarks[0]?.endsWith('replaced whole')
          ? writer.layer
          : [];
      }),
    ),
  );
  const isInReplacedMap = ({ label, writer }: Row): boolean =>
    /^(?:replaced|identical)$/.test(label) && replaced.has(writer.layer);
  const kept = all.filter(
    ({ leaf, rows }) => leaf.outcome === 'value' || !rows.some(isInReplacedMap),
  );
  const hasOneLayer = findOnlyWinner(leaves) !== undefined;
  const shown = kept.filter(({ leaf }, index) => index < maxLeaves || isConflict(leaf));
  const lines = shown.flatMap(({ leaf, rows: every }) => {
    const rows = every.filter((row) => !isInReplacedMap(row));
    const [first, second] = rows;
    const [result] = context.additions?.get(leaf)?.results ?? [];
    const evaluated = result ? [`  ${fitRow('evaluated', result.text)}`] : [];
    if (first === undefined || second !== undefined || first.remarks.length > 0)
      return [`  ${headText(leaf)}`, ...rowLines(rows).map((line) => `  ${line}`), ...evaluated];
    const origin = hasOneLayer ? locationText(first.writer) : originText([first.writer]);
    return [
      `  ${shorten(headText(leaf), Math.max(80, 116 - origin.length))}  ${origin}`,
      ...evaluated,
    ];
  });
  const lost = all.flatMap(({ leaf, rows }) =>
    rows.filter(isInReplacedMap).map((row) => ({ leaf, row })),
  );
  const maps = [...groupedBy(lost, ({ row }) => row.writer.layer).values()].map((ofLayer): Row => {
    const { writer, remarks } = ofLayer[0].row;
    const node = partAt(nodeAt(writer.layer.vars, keys[0] ?? '') ?? writer.node, keys);
    const dropped = ofLayer.flatMap(({ leaf }) =>
      leaf.outcome === 'nothing' ? pathText(leaf.keys.slice(keys.length)) : [],
    );
    const more = dropped.length === 0 ? [] : [`no longer set: ${nameSome(dropped)}`];
    return {
      label: 'replaced',
      writer: { ...writer, node, span: node },
      remarks: [...remarks, ...more],
    };
  });
  const rest = kept.length - shown.length;
  return [
    ...lines,
    ...(rest === 0 ? [] : [`  and ${rest} more; --verbose lists all`]),
    ...rowLines(maps),
  ];
}

/** The first winner, if one layer gives all values. */
function findOnlyWinner(leaves: readonly Leaf[]): Contribution | undefined {
  const winners = leaves.flatMap((leaf) => (leaf.outcome === 'value' ? leaf.winners : []));
  return winners.every(({ layer }) => layer === winners[0]?.layer) ? winners[0] : undefined;
}

/** Such as "from group_vars of web". Empty unless one layer gives all values of a map. */
export function describeOnlyLayer(leaves: readonly Leaf[]): string {
  const winner = findOnlyWinner(leaves);
  return winner ? `from ${describeLayer(winner.layer)}` : '';
}

/** Rows for the losing values in the `layers` of plays and roles, such as role defaults. Skips the layers that `listed` already shows. */
export function listLostInPlays(
  layers: readonly Layer[],
  listed: readonly Contribution[],
  keys: readonly string[],
): readonly Row[] {
  const seen = new Set(listed.map(({ layer }) => keyOfSpan(layer.vars)));
  return layers.flatMap((layer) => {
    const whole = nodeAt(layer.vars, keys[0] ?? '');
    if (whole === undefined || !addIfNew(seen, keyOfSpan(layer.vars))) return [];
    const node = partAt(whole, keys);
    return { label: 'replaced', writer: { layer, node, span: node, isSpelled: true }, remarks: [] };
  });
}

/** The remarks that follow the place of a read, such as "through hostvars". */
export function describeRead({
  through,
  place,
  isAssumed,
  mayMeanOtherHost,
}: Read): readonly string[] {
  return [
    ...(through ? [`through ${through}`] : []),
    ...(place.isHostless ? ['where Ansible has no host'] : []),
    ...(isAssumed ? ['presumably, by a role that is not installed'] : []),
    ...(mayMeanOtherHost === true ? ['if it means this host'] : []),
  ];
}

/** The part of a variable's value at a path, or as much as there is of it. */
export function partAt(value: Node, keys: readonly string[]): Node {
  let part = value;
  for (const key of keys.slice(1)) {
    const next = isSensitive(part) ? undefined : nodeAt(part, key);
    if (next === undefined) break;
    part = next;
  }
  return part;
}
