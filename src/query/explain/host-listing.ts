/**
 * The text of `explain HOST`: all values of one host, each with its place. In a terminal, a file is
 * named once, above the values that it gives, and the files are in the order of their precedence:
 *
 *   group_vars/all.yml
 *      1  http_port  8080
 *         shop
 *      3    url      "http://localhost:{{ http_port }}"
 *                    → "http://localhost:8080"
 *
 * In a pipe, each value is one whole line, in the order of the names, so that `grep` works:
 *
 *   http_port = 8080  group_vars/all.yml:1:12
 */
import { decidingIn, type Contribution, type Leaf } from '../../ansible/layers/fold.js';
import { describeLayer, type Layer } from '../../ansible/layers/host-layers.js';
import { describePlay, lineNumberOf } from '../../analysis/playbooks/model.js';
import { isOldCoreNote } from '../../analysis/templates/notes.js';
import { maxOf } from '../../base/data/arrays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { textWidth, truncate, padEnd } from '../../base/text/columns.js';
import { counted } from '../../base/text/counted.js';
import type { Style, Terminal } from '../../base/text/styled-terminal.js';
import { escapeControls } from '../../base/text/terminal.js';
import { phrasesOf, wrap } from '../../base/text/wrap.js';
import {
  carrierIn,
  conflictTexts,
  hasNoLine,
  headText,
  isListedByDefault,
  locationText,
  recordTexts,
  rivalsText,
  type BriefResult,
  type ExplainContext,
  outcomeText,
} from './explain-text.js';

interface HostListing {
  readonly host: string;
  readonly leaves: readonly Leaf[];
  /** All layers of the host, lowest first. */
  readonly layers: readonly Layer[];
  readonly context: ExplainContext;
}

export interface ListingLayout {
  /** Undefined in a pipe. */
  readonly terminal: Terminal | undefined;
  /** True to wrap long values in a terminal, instead of cutting them. */
  readonly isVerbose: boolean;
}

/** One value of the host. */
interface Row {
  readonly leaf: Leaf;
  /** The places that give the value, lowest first. There are several if lists were appended. */
  readonly origins: readonly Contribution[];
  /** What its templates give. There are several results if the named plays disagree. */
  readonly results: readonly BriefResult[];
  /** What it often shares with its neighbours: its record of a host source, and the group that carries it. */
  readonly remarks: readonly string[];
}

/** In a pipe, a longer name and value do not move the places of the other lines. */
const maxPipeColumn = 60;
/** In a terminal, the room for the number of a line. */
const gutter = 6;
/** Follows a value that an unread file may override, and a result that rests on an assumption. */
const doubtMark = ' (?)';

export function hostListingText(listing: HostListing, layout: ListingLayout): string {
  const { host, leaves, layers, context } = listing;
  const { terminal, isVerbose } = layout;
  const rows = leaves.filter(isListedByDefault).map((leaf) => toRow(leaf, context));
  if (rows.length === 0) {
    const hasUnread = layers.some(({ isUnread }) => isUnread);
    return `${escapeControls(host)} has no variables${hasUnread ? ' that could be read' : ''}\n`;
  }
  const lines = terminal ? terminalLines(listing, rows, terminal, isVerbose) : pipeLines(rows);
  const notes = listNotes(host, rows, terminal === undefined).map(
    (note) => `note: ${escapeControls(note)}`,
  );
  const gap = terminal && notes.length > 0 ? [''] : [];
  return [...lines, ...gap, ...notes].map((line) => `${line}\n`).join('');
}

function toRow(leaf: Leaf, context: ExplainContext): Row {
  const carrier = carrierIn(leaf, context);
  return {
    leaf,
    origins: decidingIn(leaf),
    results: context.additions?.get(leaf)?.results ?? [],
    remarks: [
      ...recordTexts(leaf, context),
      ...(carrier === undefined ? [] : [`on the group ${carrier}`]),
    ],
  };
}

/** The list has no room for the doubts about each value, so it only marks them. */
function listNotes(host: string, rows: readonly Row[], isPipe: boolean): readonly string[] {
  const results = rows.flatMap((row) => row.results);
  const oldCoreNote = results.flatMap(({ notes }) => notes).find(isOldCoreNote);
  const hasMarks = results.some(isDoubted) || (isPipe && rows.some(({ leaf }) => leaf.rivals));
  return [
    ...(oldCoreNote ? [oldCoreNote.text] : []),
    ...(hasMarks
      ? [
          `a run may see another value where${doubtMark} stands; \`explain ${host} VARIABLE\` says why`,
        ]
      : []),
  ];
}

/** A result that is not known gives the reason itself. */
function isDoubted({ isKnown, notes }: BriefResult): boolean {
  return isKnown && notes.length > 0;
}

/** Describes a layer, unless the path of its file says the same, as `group_vars/all.yml` does. */
function describeUnlessObvious({ layer, span }: Contribution): string {
  const { kind, name = '' } = layer;
  const folders: Partial<Record<Layer['kind'], string>> = {
    group_vars: `/group_vars/${name}`,
    host_vars: '/host_vars/',
    role_defaults: `/${name}/defaults/`,
    role_vars: `/${name}/vars/`,
  };
  const folder = folders[kind];
  return folder !== undefined && `/${span.source.name}`.includes(folder)
    ? ''
    : describeLayer(layer);
}

function describeOrigin(origin: Contribution): string {
  return `${locationText(origin)}  ${describeUnlessObvious(origin)}`.trimEnd();
}

/** Such as `→ "http://localhost:8080"`. */
function describeResult({ text, place }: BriefResult, { results }: Row): string {
  const play = place && results.length > 1 ? ` in ${describePlay(place.play)}` : '';
  return `→ ${text}${play}`;
}

function pipeLines(rows: readonly Row[]): readonly string[] {
  const describe = (row: Row): string => {
    const { leaf, results } = row;
    const parts = [headText(leaf), ...results.map((result) => describeResult(result, row))];
    const mark = leaf.rivals !== undefined || results.some(isDoubted) ? doubtMark : '';
    return escapeControls(parts.join(' ')) + mark;
  };
  const column = widestWithin(rows.map(describe), maxPipeColumn);
  return rows.map((row) => {
    const origins = row.origins.map(describeOrigin).join('  and  ');
    const cells = [origins, ...row.remarks, ...conflictTexts(row.leaf)];
    return `${padEnd(describe(row), column)}  ${escapeControls(cells.join('  '))}`;
  });
}

/** The layout of the values below one heading. */
interface Table extends Terminal {
  readonly nameWidth: number;
  /** Makes a value fit into a number of columns, unless it is to be wrapped. */
  readonly fit: (value: string, room: number) => string;
}

function terminalLines(
  { host, layers }: HostListing,
  rows: readonly Row[],
  terminal: Terminal,
  isVerbose: boolean,
): readonly string[] {
  const cutValues: string[] = [];
  const fit = (value: string, room: number): string => {
    if (isVerbose || textWidth(value) <= room) return escapeControls(value);
    cutValues.push(value);
    return truncate(value, room);
  };
  const rank = ({ origins }: Row): number =>
    layers.findIndex((layer) => layer === origins.at(-1)?.layer);
  const sections = groupedBy(
    rows.toSorted((left, right) => rank(left) - rank(right)),
    (row) => headingOf(row, terminal),
  );
  const lines = [...sections].flatMap(([heading, section]) => {
    // A name that is longer than two fifths of the terminal gets a line of its own.
    const names = section.map(({ leaf }) => indentedKey(leaf.keys));
    const table = { ...terminal, fit, nameWidth: widestWithin(names, terminal.width * 0.4) };
    const sorted = inFileOrder(section);
    return [
      '',
      heading,
      ...sorted.flatMap((row, index) => [
        ...mapLines(row, sorted[index - 1], terminal),
        ...rowLines(row, table),
      ]),
    ];
  });
  const variables = counted(new Set(rows.map(({ leaf }) => leaf.keys[0])).size, 'variable');
  const hint = cutValues.length === 0 ? '' : ' (-v shows long values whole)';
  return [`${escapeControls(host)}: ${variables}${hint}`, ...lines];
}

/** The values of one variable stay together, even if some are written elsewhere, at a YAML anchor. */
function inFileOrder(rows: readonly Row[]): readonly Row[] {
  const start = ([{ origins }]: readonly [Row, ...Row[]]): number =>
    origins.at(-1)?.span.start ?? 0;
  const variables = [...groupedBy(rows, ({ leaf }) => leaf.keys[0]).values()];
  return variables.sort((left, right) => start(left) - start(right)).flat();
}

function headingOf({ leaf, origins, remarks }: Row, { paint }: Terminal): string {
  const origin = origins.at(-1);
  const layer = origin ? describeUnlessObvious(origin) : '';
  const details = [layer, ...remarks, rivalsText(leaf)].filter(Boolean);
  return [
    paint('file', escapeControls(origin?.span.source.name ?? '')),
    ...details.map((detail) => paint('aside', escapeControls(detail))),
  ].join('  ');
}

/** The width of a column for these texts. One that is wider than `limit` sticks out, and does not widen the column. */
export function widestWithin(texts: readonly string[], limit = Infinity): number {
  return maxOf(
    texts.map(textWidth).filter((width) => width <= limit),
    0,
  );
}

/** The last key of a path, indented by its depth. */
function indentedKey(keys: readonly string[]): string {
  return '  '.repeat(Math.max(0, keys.length - 1)) + escapeControls(keys.at(-1) ?? '');
}

/** Names the maps around a value, unless the row above is in them too. */
function mapLines({ leaf: { keys } }: Row, above: Row | undefined, { paint }: Terminal): string[] {
  const firstNew = keys.findIndex((key, depth) => key !== above?.leaf.keys[depth]);
  return keys
    .slice(0, -1)
    .map(
      (_key, depth) => ' '.repeat(gutter) + paint('title', indentedKey(keys.slice(0, depth + 1))),
    )
    .slice(firstNew);
}

function rowLines(row: Row, { width, paint, nameWidth, fit }: Table): readonly string[] {
  const { leaf, origins, results } = row;
  const origin = origins.at(-1);
  const line = origin && !hasNoLine(origin) ? lineNumberOf(origin.span) : '';
  const name = indentedKey(leaf.keys);
  const start = `${paint('aside', String(line).padStart(gutter - 2))}  ${paint('title', name)}`;
  const padding = nameWidth - textWidth(name);
  const column = ' '.repeat(gutter + nameWidth + 2);
  const room = width - column.length;
  const cell = (text: string, lead = column): string =>
    wrap(phrasesOf(text), width, `${column}  `, lead);
  const remark = (style: Style, text: string): string => cell(paint(style, escapeControls(text)));
  const resultLine = (result: BriefResult): string => {
    const text = describeResult(result, row);
    if (!result.isKnown) return remark('doubt', text);
    return isDoubted(result)
      ? cell(paint('doubt', fit(text, room - doubtMark.length) + doubtMark))
      : cell(paint('result', fit(text, room)));
  };
  const value = fit(outcomeText(leaf), room);
  return [
    ...(padding < 0 ? [start, cell(value)] : [cell(value, start + ' '.repeat(padding + 2))]),
    ...results.map(resultLine),
    ...origins.slice(0, -1).map((lower) => remark('aside', `extends ${describeOrigin(lower)}`)),
    ...conflictTexts(leaf).map((text) => remark('failure', text)),
  ];
}
