/** Prints explanations as text or JSON: one line for each leaf and, if a path is given, one for each overridden value. */
import { nodeToJson } from '../../model/json.js';
import type { Node } from '../../syntax/node.js';
import { positionAt, placeOf } from '../../text/position.js';
import { shorten } from '../../text/shorten.js';
import type { Span } from '../../text/source.js';
import type { ExportOrigin, StateOrigin } from '../../upstream/export-origins.js';
import { pathText } from '../../text/path-text.js';
import { escapeControls } from '../../text/terminal.js';
import {
  isConflict,
  type Contribution,
  type Leaf,
  type Loser,
  type LossReason,
} from './explain.js';
import { describeLayer } from './layers.js';

const reasons: Readonly<Record<LossReason, string>> = {
  replaced: 'replaced',
  identical: 'identical',
  unset: 'unset',
  conflict: 'CONFLICT',
};

/** Returns the sources of the values that references in the scalar at a place refer to. */
export type OriginsAt = (scalar: Span) => readonly ExportOrigin[];

/** The group that carries a variable instead of its host, by the variable's name in the inventory. */
export type CarrierOf = (variable: string) => string | undefined;

/** Additional information for explanations, if it is known. */
export interface ExplainContext {
  readonly originsAt?: OriginsAt | undefined;
  readonly carrierOf?: CarrierOf | undefined;
}

/** Explanations as lines. `withLosers` adds the values that each one overrides, and the sources of values from upstreams. */
export function explainText(
  leaves: readonly Leaf[],
  withLosers: boolean,
  { originsAt = () => [], carrierOf = () => undefined }: ExplainContext = {},
): string {
  const lines = (withLosers ? leaves : leaves.filter(isToldAlone)).flatMap((leaf) => {
    const [first = '', ...more] = withLosers ? linesWithLosers(leaf, originsAt) : [leafLine(leaf)];
    const carrier = carrierIn(leaf, carrierOf);
    return [carrier === undefined ? first : `${first}  on the group ${carrier}`, ...more];
  });
  return lines.map((line) => `${escapeControls(line)}\n`).join('');
}

/**
 * Explanations as JSON: `{"host", "leaves": [{"path", "value", "winners": [{place, layer, upstreams?}], "carrier", "losers": […],
 * "remover"}]}`; for a list of hosts, `"hosts"` replaces `"host"`.
 */
export function explainJson(
  host: string | readonly string[],
  leaves: readonly Leaf[],
  withLosers: boolean,
  { originsAt = () => [], carrierOf = () => undefined }: ExplainContext = {},
): string {
  const contributionData = (contribution: Contribution): object =>
    dataOf(contribution, originsAt(contribution.span));
  const chosen = withLosers ? leaves : leaves.filter(isToldAlone);
  const data = chosen.map((leaf) => ({
    path: rawJson(JSON.stringify(pathText(leaf.keys))),
    ...(leaf.outcome === 'value' ? { value: rawJson(valueText(leaf)) } : {}),
    winners: leaf.winners.map(contributionData),
    ...carrierData(carrierIn(leaf, carrierOf)),
    ...(leaf.remover === undefined ? {} : { remover: contributionData(leaf.remover) }),
    ...(withLosers || isConflict(leaf)
      ? {
          losers: leaf.losers.map((loser) => ({
            ...contributionData(loser),
            ...writtenValue(loser),
            reason: loser.reason,
          })),
        }
      : {}),
  }));
  return `${stringify({ [typeof host === 'string' ? 'host' : 'hosts']: host, leaves: data })}\n`;
}

/** The location of a leaf's value; empty for a leaf without a value. */
function carrierIn({ keys, outcome }: Leaf, carrierOf: CarrierOf): string | undefined {
  return outcome === 'value' ? carrierOf(keys[0] ?? '') : undefined;
}

function carrierData(carrier: string | undefined): object {
  return carrier === undefined ? {} : { carrier };
}

/** The output without a path: the host's values, and every conflict. */
function isToldAlone(leaf: Leaf): boolean {
  return leaf.outcome === 'value' || isConflict(leaf);
}

function leafLine(leaf: Leaf): string {
  const conflicts = leaf.losers.filter((loser) => loser.reason === 'conflict');
  const origin = originText(leaf.remover === undefined ? leaf.winners : [leaf.remover]);
  return [
    headText(leaf),
    origin,
    ...conflicts.map(
      (conflict) => `CONFLICT with ${shownText(conflict.node)}  ${originText([conflict])}`,
    ),
  ].join('  ');
}

function linesWithLosers(leaf: Leaf, originsAt: OriginsAt): string[] {
  const addition = ({ node }: Contribution): string =>
    node.kind === 'list' ? 'appended' : 'merged';
  const rows: (readonly [string, Contribution])[] = [
    ...leaf.winners.map(
      (winner, index) => [index === 0 ? 'wins' : addition(winner), winner] as const,
    ),
    ...[...leaf.losers].reverse().map((each: Loser) => [reasons[each.reason], each] as const),
  ];
  if (leaf.remover !== undefined) rows.unshift(['wins', leaf.remover]);
  return [
    headText(leaf),
    ...rows.flatMap(([label, writer]) => [
      `  ${label.padEnd(9)}  ${shorten(shownText(writer.node), 120)}  ${originText([writer])}`,
      ...originsAt(writer.span).map((origin) => `${' '.repeat(13)}${exportOriginText(origin)}`),
    ]),
  ];
}

function headText(leaf: Leaf): string {
  const values = { nothing: 'is not set', map: '= a map', value: `= ${valueText(leaf, true)}` };
  return `${pathText(leaf.keys)} ${values[leaf.outcome]}`;
}

/** "network.vpc_id  network/inventory.yaml:3:3  declared", or the state that holds it; deeper ones are indented. */
export function exportOriginText({ name, depth, exported, state }: ExportOrigin): string {
  return `${'  '.repeat(depth)}${name}  ${placeOf(exported)}  ${state === undefined ? 'declared' : stateText(state)}`;
}

function stateText({ place, serial, time, user, status }: StateOrigin): string {
  return [
    `state ${place}`,
    ...(serial === undefined ? [] : [`serial ${serial}`]),
    ...(time === undefined ? [] : [`applied ${time}`]),
    ...(user === undefined ? [] : [`by ${user}`]),
    ...(status === 'missing' ? ['not applied yet'] : []),
    ...(status === 'newer' ? ['newer than the state above'] : []),
  ].join(', ');
}

/** The locations of contributions and their layers. */
export function originText(contributions: readonly Contribution[]): string {
  return contributions
    .map((contribution) => `${placeOf(contribution.span)}  ${describeLayer(contribution.layer)}`)
    .join('  and  ');
}

/** The merged value of a leaf. */
export function valueText({ value }: Leaf, inWords = false): string {
  return value === undefined ? 'null' : nodeText(value, inWords);
}

/** A source value on one line, without secrets; `inWords` describes unknown values in words. */
export function nodeText(node: Node, inWords = false): string {
  if (node.kind === 'unset') return '!unset';
  return nodeToJson(
    withShownMarkers(node),
    { unit: '', redact: true, inWords, markTemplates: false },
    '',
  );
}

/** Text output: unknown values are described in words. */
function shownText(node: Node): string {
  return nodeText(node, true);
}

/** A source value may contain `!unset`, which has no equivalent in JSON. */
function withShownMarkers(node: Node): Node {
  if (node.kind === 'unset') return { ...node, kind: 'string', value: '!unset' };
  return node.kind === 'map'
    ? {
        ...node,
        entries: node.entries.map((entry) => ({ ...entry, value: withShownMarkers(entry.value) })),
      }
    : node;
}

/** The overridden value; `!unset` has none. */
function writtenValue({ node }: Contribution): object {
  return node.kind === 'unset' ? {} : { value: rawJson(nodeText(node)) };
}

function dataOf({ span, layer }: Contribution, origins: readonly ExportOrigin[]): object {
  return {
    place: placeData(span),
    layer: { kind: layer.kind, name: layer.name, order: layer.order },
    ...(origins.length === 0 ? {} : { upstreams: origins.map(originData) }),
  };
}

/** JSON output, with fixed keys and `null` for unknown values. */
export function originData({ name, depth, exported, state }: ExportOrigin): object {
  return {
    export: name,
    depth,
    place: placeData(exported),
    declared: state === undefined,
    state:
      state === undefined
        ? null
        : {
            place: state.place,
            serial: state.serial ?? null,
            time: state.time ?? null,
            user: state.user ?? null,
            status: state.status,
          },
  };
}

function placeData(span: Span): object {
  return { file: span.source.path, ...positionAt(span.source, span.start) };
}

/** JSON text that is embedded unchanged in other JSON, so that numbers keep every digit. */
interface RawJson {
  readonly raw: string;
}

function rawJson(raw: string): RawJson {
  return { raw };
}

/** `JSON.stringify` with 2 spaces, which inserts embedded JSON text. */
function stringify(data: object): string {
  const raws: string[] = [];
  const mark = '\uE000raw:';
  const text = JSON.stringify(
    data,
    (_key, value: unknown) => {
      if (typeof value !== 'object' || value === null || !('raw' in value)) return value;
      return `${mark}${raws.push((value as RawJson).raw) - 1}`;
    },
    2,
  );
  return text.replace(
    new RegExp(`"${mark}(\\d+)"`, 'g'),
    (_match, index: string) => raws[Number(index)] ?? 'null',
  );
}
