/**
 * Prints explanations as text or JSON: one line for each leaf and, if a path is given, one for each
 * overridden value.
 */
import type { Node } from '../../formats/yaml/node.js';
import { positionAt, formatLocation } from '../../base/source/position.js';
import { shorten } from '../../base/text/shorten.js';
import type { Span } from '../../base/source/source.js';
import type { ExportOrigin, StateOrigin } from '../../inventory/upstream/export-origins.js';
import { pathText } from '../../base/text/path-text.js';
import { joinEscaped } from '../../base/text/terminal.js';
import { isConflict, type Contribution, type Leaf, decidingIn } from '../../ansible/layers/fold.js';
import { describeLayer } from '../../ansible/layers/host-layers.js';
import {
  recordOriginData,
  recordOriginText,
  recordText,
  type RecordOriginsAt,
} from './record-origins.js';
import { explainLoss } from '../../ansible/layers/loss-rules.js';
import type { ResultNote } from '../../analysis/templates/notes.js';
import { mapParts } from '../../formats/yaml/walk.js';
import type {
  ExplainJson,
  LeafJson,
  LeavesJson,
  OriginJson,
  PlaceJson,
  RawJson,
  UpstreamJson,
} from './explain-json.js';
import type { PlayPlace } from '../../analysis/answer-model/model.js';
import { oneLineJson } from './one-line-json.js';

/** Returns the upstream origins of the references in a scalar. */
export type OriginsAt = (scalar: Span) => readonly ExportOrigin[];

/**
 * Returns the group that carries a variable to its hosts, if any. Takes the variable's name as it
 * appears in the inventory.
 */
export type CarrierOf = (variable: string) => string | undefined;

/** Lines below a leaf, and more fields of its JSON. */
export interface LeafAddition {
  readonly lines: readonly string[];
  readonly data: Pick<LeafJson, 'evaluations'>;
  /** For a short answer: one result, or several if the named plays disagree. */
  readonly results: readonly BriefResult[];
}

/** The result of the templates in a value. */
export interface BriefResult {
  readonly text: string;
  readonly isKnown: boolean;
  readonly value: Node | undefined;
  readonly place?: PlayPlace | undefined;
  /** The variables that the templates name, each with its value, and then with its place. */
  readonly reads?: readonly (readonly [string, string])[];
  readonly notes: readonly ResultNote[];
}

/** Additional information for explanations, if it is known. */
export interface ExplainContext {
  readonly originsAt?: OriginsAt | undefined;
  readonly carrierOf?: CarrierOf | undefined;
  readonly recordsAt?: RecordOriginsAt | undefined;
  readonly additions?: ReadonlyMap<Leaf, LeafAddition> | undefined;
}

/** Prints explanations as text. `withLosers` adds overridden values and upstream origins. */
export function explainText(
  leaves: readonly Leaf[],
  withLosers: boolean,
  context: ExplainContext = {},
): string {
  const lines = (withLosers ? leaves : leaves.filter(isListedByDefault)).flatMap((leaf) => {
    const [first = '', ...rest] = withLosers
      ? linesWithLosers(leaf, context)
      : [leafLine(leaf, context)];
    const carrier = carrierIn(leaf, context);
    return [
      carrier === undefined ? first : `${first}  on the group ${carrier}`,
      ...rest,
      ...(context.additions?.get(leaf)?.lines ?? []),
    ];
  });
  return joinEscaped(lines);
}

/**
 * Explanations as JSON: `{"host", "leaves": [{"path", "value", "winners": [{place, layer, upstreams?}], "carrier", "losers": […],
 * "remover"}]}`; for a list of hosts, `"hosts"` replaces `"host"`.
 */
export function explainJson(
  host: string | readonly string[],
  leaves: readonly Leaf[],
  withLosers: boolean,
  context: ExplainContext = {},
): string {
  return explanationToJson(explainData(host, leaves, withLosers, context));
}

/** The data of `explainJson`, for `explanationToJson`. */
export function explainData(
  host: string | readonly string[],
  leaves: readonly Leaf[],
  withLosers: boolean,
  context: ExplainContext,
): LeavesJson {
  const { originsAt, recordsAt, additions } = context;
  const contributionData = (contribution: Contribution): OriginJson => ({
    ...dataOf(contribution, originsAt?.(contribution.span)),
    records: recordOriginData(recordsAt?.(contribution.span) ?? []),
  });
  const listedLeaves = withLosers ? leaves : leaves.filter(isListedByDefault);
  const data = listedLeaves.map((leaf): LeafJson => ({
    path: rawJson(JSON.stringify(pathText(leaf.keys))),
    value: leaf.outcome === 'value' ? rawJson(valueText(leaf)) : undefined,
    winners: leaf.winners.map(contributionData),
    possible_winners: leaf.rivals?.map((layer) => dataOf({ layer, span: layer.vars })),
    carrier: carrierIn(leaf, context),
    remover: leaf.remover && contributionData(leaf.remover),
    losers:
      withLosers || isConflict(leaf)
        ? leaf.losers.map((loser) => ({
            ...contributionData(loser),
            value: loser.node.kind === 'unset' ? undefined : nodeJson(loser.node),
            reason: loser.reason,
            ...explainLoss(leaf, loser),
          }))
        : undefined,
    ...additions?.get(leaf)?.data,
  }));
  return { ...(typeof host === 'string' ? { host } : { hosts: host }), leaves: data };
}

/** Returns the carrier group of a leaf; undefined if it has no value or no carrier. */
export function carrierIn(
  { keys, outcome, winners }: Leaf,
  { carrierOf }: ExplainContext,
): string | undefined {
  const isFromFile = winners.some(({ layer }) => layer.combines !== undefined);
  return outcome === 'value' && !isFromFile ? carrierOf?.(keys[0] ?? '') : undefined;
}

/** The files that cannot be read and would override a value; empty if there are none. */
export function rivalsText({ rivals = [] }: Leaf): string {
  const names = rivals.map(({ vars }) => vars.source.name);
  const where = names.length > 2 ? `one of ${names.length} unread files` : names.join(' or ');
  return names.length === 0 ? '' : `unless set in ${where}`;
}

/** Whether a leaf is listed when no path is given. Only values and conflicts are. */
export function isListedByDefault(leaf: Leaf): boolean {
  return leaf.outcome === 'value' || isConflict(leaf);
}

function leafLine(leaf: Leaf, context: ExplainContext): string {
  return [
    headText(leaf),
    originText(decidingIn(leaf)),
    ...recordTexts(leaf, context),
    ...(leaf.rivals === undefined ? [] : [rivalsText(leaf)]),
    ...conflictTexts(leaf),
  ].join('  ');
}

/** The records of host sources that a value is taken from. */
export function recordTexts({ winners }: Leaf, { recordsAt }: ExplainContext): readonly string[] {
  const origins = winners.flatMap(({ span }) => recordsAt?.(span) ?? []);
  return [...new Set(origins.map(({ record }) => record))].map(recordText);
}

/** The values of other tags of the same order that contradict the winner. */
export function conflictTexts({ losers }: Leaf): readonly string[] {
  return losers
    .filter((loser) => loser.reason === 'conflict')
    .map((conflict) => `CONFLICT with ${nodeText(conflict.node, true)}  ${originText([conflict])}`);
}

/** One place that sets a value. */
export interface Row {
  readonly label: string;
  readonly writer: Contribution;
  /** Why it lost, and where its references and records come from. */
  readonly remarks: readonly string[];
}

/** The winners of a leaf, then its losers from the highest. */
export function listRows(leaf: Leaf, { originsAt, recordsAt }: ExplainContext): readonly Row[] {
  const addition = ({ node }: Contribution): string =>
    node.kind === 'list' ? 'appended' : 'merged';
  const first = leaf.winners.length > 1 ? 'base' : 'wins';
  const toRow = (label: string, writer: Contribution): Row => {
    const loss = 'reason' in writer ? explainLoss(leaf, writer) : undefined;
    const remarks = [
      ...(loss === undefined ? [] : [`lost: ${loss.why}`]),
      ...(originsAt?.(writer.span) ?? []).map(exportOriginText),
      ...(recordsAt?.(writer.span) ?? []).map(recordOriginText),
    ];
    return { label, writer, remarks };
  };
  return [
    ...(leaf.remover === undefined ? [] : [toRow('wins', leaf.remover)]),
    ...leaf.winners.map((winner, index) => toRow(index === 0 ? first : addition(winner), winner)),
    ...leaf.losers
      .toReversed()
      .map((loser) => toRow(loser.reason === 'conflict' ? 'CONFLICT' : loser.reason, loser)),
  ];
}

export function rowText(label: string, ...cells: readonly string[]): string {
  return `  ${[label.padEnd(9), ...cells].join('  ')}`;
}

function linesWithLosers(leaf: Leaf, context: ExplainContext): string[] {
  return [
    headText(leaf),
    ...(leaf.rivals ?? []).map((rival) =>
      rowText('may win', '(cannot be read)', rival.vars.source.name, describeLayer(rival)),
    ),
    ...listRows(leaf, context).flatMap(fullRowLines),
  ];
}

/** A row with all its remarks, for `--verbose`. */
export function fullRowLines({ label, writer, remarks }: Row): readonly string[] {
  return [
    rowText(label, shorten(nodeText(writer.node, true), 120), originText([writer])),
    ...remarks.map((remark) => rowText('', remark)),
  ];
}

/** Such as `port = 80` or `port is not set`. */
export function headText(leaf: Leaf): string {
  return `${pathText(leaf.keys)} ${leaf.outcome === 'nothing' ? '' : '= '}${outcomeText(leaf)}`;
}

/** The value of a leaf, or else the words "is not set" or "a map". */
export function outcomeText(leaf: Leaf): string {
  if (leaf.outcome === 'value') return valueText(leaf, true);
  return leaf.outcome === 'map' ? 'a map' : 'is not set';
}

/**
 * Formats an origin, such as "network.vpc_id network/inventory.yaml:3:3 declared". For an applied
 * value, the state replaces "declared". Indirect origins are indented.
 */
export function exportOriginText({ name, depth, exported, state }: ExportOrigin): string {
  return `${'  '.repeat(depth)}${name}  ${formatLocation(exported)}  ${state === undefined ? 'declared' : stateText(state)}`;
}

function stateText({ location, serial, time, user, status }: StateOrigin): string {
  return [
    `state ${location}`,
    ...(serial === undefined ? [] : [`serial ${serial}`]),
    ...(time === undefined ? [] : [`applied ${time}`]),
    ...(user === undefined ? [] : [`by ${user}`]),
    ...(status === 'missing' ? ['not applied yet'] : []),
    ...(status === 'newer' ? ['changed since the state above was applied'] : []),
  ].join(', ');
}

/** The locations of contributions and their layers. */
export function originText(contributions: readonly Pick<Contribution, 'span' | 'layer'>[]): string {
  return contributions
    .map((contribution) => `${locationText(contribution)}  ${describeLayer(contribution.layer)}`)
    .join('  and  ');
}

/** A script or plugin gives a value no line. */
export function hasNoLine({ span, layer }: Pick<Contribution, 'span' | 'layer'>): boolean {
  return layer.rank !== undefined && layer.isUnread !== true && span.source.text === '';
}

export function locationText(contribution: Pick<Contribution, 'span' | 'layer'>): string {
  const { span } = contribution;
  return hasNoLine(contribution) ? `${span.source.name} (no line)` : formatLocation(span);
}

/** The merged value of a leaf. */
export function valueText({ value }: Leaf, inWords = false): string {
  return value === undefined ? 'null' : nodeText(value, inWords);
}

/**
 * Formats a source value on one line, without secrets. With `inWords`, unknown values are replaced
 * by a description.
 */
export function nodeText(node: Node, inWords = false): string {
  if (node.kind === 'unset') return '!unset';
  return oneLineJson(withUnsetAsString(node), inWords);
}

/** A value as a field of the JSON of `explain`, without secrets. */
export function nodeJson(node: Node): RawJson {
  return rawJson(nodeText(node));
}

/** A source value may contain `!unset`, which has no equivalent in JSON. */
function withUnsetAsString(node: Node): Node {
  if (node.kind === 'unset') return { ...node, kind: 'string', value: '!unset' };
  return node.kind === 'map' ? mapParts(node, withUnsetAsString) : node;
}

export function dataOf(
  { span, layer }: Pick<Contribution, 'span' | 'layer'>,
  origins: readonly ExportOrigin[] = [],
): OriginJson {
  return {
    place: hasNoLine({ span, layer })
      ? { file: span.source.path || null, line: null, column: null }
      : locationData(span),
    layer: { kind: layer.kind, name: layer.name, order: layer.order },
    ...(origins.length === 0 ? {} : { upstreams: origins.map(originData) }),
  };
}

/** JSON output, with fixed keys and `null` for unknown values. */
export function originData({ name, depth, exported, state }: ExportOrigin): UpstreamJson {
  return {
    export: name,
    depth,
    place: locationData(exported),
    declared: state === undefined,
    state:
      state === undefined
        ? null
        : {
            place: state.location,
            serial: state.serial ?? null,
            time: state.time ?? null,
            user: state.user ?? null,
            status: state.status,
          },
  };
}

export function locationData(span: Span): PlaceJson {
  return { file: span.source.path, ...positionAt(span.source, span.start) };
}

export function rawJson(raw: string): RawJson {
  return { raw };
}

/** Prints data as JSON with an indentation of 2 and a final newline. Inserts `RawJson` values verbatim. */
export function explanationToJson(data: ExplainJson): string {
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
  return `${text}\n`.replace(
    new RegExp(`"${mark}(\\d+)"`, 'g'),
    (_match, index: string) => raws[Number(index)] ?? 'null',
  );
}
