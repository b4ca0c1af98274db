/**
 * Formats diagnostics as text, in one of two forms.
 * Without excerpts, each is a single line that ends with its code, so that it stays readable when Ansible joins all lines:
 *   FILE:LINE:COLUMN: error: MESSAGE (FILE:LINE:COLUMN: RELATED) (HELP) [CODE]
 * (without a location if it concerns the command line)
 * With excerpts, for terminals, the source lines are shown and marked. User text is always escaped.
 * Loads late: `--list` of a valid inventory prints no message.
 */
import { styleText } from 'node:util';
import { maxOf, pushAll } from '../data/arrays.js';
import { formatLocation } from '../source/position.js';
import { shorten } from '../text/shorten.js';
import { isNowhere, type Span } from '../source/source.js';
import { escapeControls } from '../text/terminal.js';
import { phrasesOf, wrap } from '../text/wrap.js';
import type { Severity } from './codes.js';
import { forExcerpts } from './conceal.js';
import type { Diagnostic, Related } from './diagnostic.js';
import { excerptOf, type ExcerptLine } from './excerpt.js';
import { counted } from '../text/counted.js';

interface TextOptions {
  readonly colour: boolean;
  readonly excerpts: boolean;
  /** The maximum number of diagnostics to print. The most severe are kept, and the rest are counted. */
  readonly limit: number;
  /** Columns of the terminal, to which the form with excerpts wraps. If not known, excerpts get 100, and nothing wraps. */
  readonly width?: number | undefined;
}

type Style = 'severity' | 'message' | 'mark' | 'related' | 'frame' | 'help' | 'code' | 'place';

/** Colours a piece of text, or returns it unchanged. */
type Paint = (style: Style, text: string) => string;

/** Limits on related locations and on the length of a message. The rest is counted or cut off. */
const maxRelated = 5;
const maxMessageLength = 2000;

/**
 * The minimum terminal width, and the width reserved for the gutter (a line number of up to 6
 * digits, and the bar).
 */
const minWidth = 40;
const frameWidth = 10;

/** A label that wraps continues below its mark, unless that is further right than this. */
const maxLabelIndent = 20;

/** Formats all diagnostics in the given order, with a final line break; '' if there are none. */
export function renderText(diagnostics: readonly Diagnostic[], options: TextOptions): string {
  const concealed = forExcerpts(diagnostics);
  const visible = choose(concealed, options.limit);
  const texts = visible.map((diagnostic) =>
    options.excerpts ? renderExcerpts(diagnostic, options) : renderLine(diagnostic, options),
  );
  const rest = countOfRest(concealed, visible);
  if (rest !== '') texts.push(`… and ${rest}`);
  return texts.map((text) => `${text}\n`).join(options.excerpts ? '\n' : '');
}

/** Keeps at most `limit` diagnostics, in order. Hints are dropped first and errors last. */
function choose(diagnostics: readonly Diagnostic[], limit: number): readonly Diagnostic[] {
  const indices = [...diagnostics.keys()];
  const indicesOf = (severity: Severity): number[] =>
    indices.filter((index) => diagnostics[index]?.severity === severity);
  const chosen = new Set(
    [...indicesOf('error'), ...indicesOf('warning'), ...indicesOf('hint')].slice(0, limit),
  );
  return diagnostics.filter((_, index) => chosen.has(index));
}

function countOfRest(diagnostics: readonly Diagnostic[], visible: readonly Diagnostic[]): string {
  const count = (severity: Severity): string[] => {
    const [total = 0, shownCount = 0] = [diagnostics, visible].map(
      (list) => list.filter((diagnostic) => diagnostic.severity === severity).length,
    );
    const rest = total - shownCount;
    return rest === 0 ? [] : [counted(rest, `more ${severity}`)];
  };
  return [...count('error'), ...count('warning'), ...count('hint')].join(' and ');
}

function renderLine(diagnostic: Diagnostic, options: TextOptions): string {
  const { code, severity, span, message, related, help } = diagnostic;
  const paint = painter(severity, options.colour);
  const relatedTexts = related
    .slice(0, maxRelated)
    .map((note) => `${locationText(note.span)}: ${safe(note.message)}`);
  if (related.length > maxRelated) relatedTexts.push(moreLocations(related));
  return [
    ...(isNowhere(span) ? [] : [paint('place', `${locationText(span)}:`)]),
    `${paint('severity', `${severity}:`)} ${safe(message)}`,
    ...relatedTexts.map((text) => `(${text})`),
    ...(help === undefined ? [] : [`(${safe(help)})`]),
    paint('code', `[${code}]`),
  ].join(' ');
}

function renderExcerpts(diagnostic: Diagnostic, options: TextOptions): string {
  const { code, severity, span, message, help } = diagnostic;
  const paint = painter(severity, options.colour);
  const width = Math.max(options.width ?? 100, minWidth) - frameWidth;
  const main = excerptOf(span, width);
  const related = diagnostic.related
    .slice(0, maxRelated)
    .map((note) => ({ ...note, excerpt: excerptOf(note.span, width) }));
  const gutter = gutterOf([main, ...related.map((note) => note.excerpt)].flat());
  const edge = paint('frame', `${' '.repeat(gutter)} |`);
  const frame = (sign: string, text: string): string =>
    `${' '.repeat(gutter)}${paint('frame', sign)} ${text}`;
  const fit: Fit = (lead, text, indent) =>
    wrap(phrasesOf(text), options.width ?? Infinity, indent, lead);
  const margin = ' '.repeat(gutter);
  const head = `${paint('message', safe(message))} ${paint('code', `[${code}]`)}`;
  const lines = [
    fit(`${paint('severity', `${severity}:`)} `, head, ' '.repeat(severity.length + 2)),
    ...(isNowhere(span) ? [] : [frame('-->', locationText(span))]),
    ...source(main, { gutter, edge, paint, fit, sign: '^', style: 'mark', label: '' }),
  ];
  for (const entry of related) {
    const label = safe(entry.message);
    const place = frame(':::', locationText(entry.span));
    lines.push(entry.excerpt.length === 0 ? fit(`${place}: `, label, `${margin}    `) : place);
    pushAll(
      lines,
      source(entry.excerpt, { gutter, edge, paint, fit, sign: '-', style: 'related', label }),
    );
  }
  if (diagnostic.related.length > maxRelated)
    lines.push(frame(':::', moreLocations(diagnostic.related)));
  if (help !== undefined)
    lines.push(fit(frame(' =', `${paint('help', 'help:')} `), safe(help), margin + helpIndent));
  return lines.join('\n');
}

/** Wraps a text that follows `lead`. Its other lines start with `indent`. */
type Fit = (lead: string, text: string, indent: string) => string;

const helpIndent = ' '.repeat(' = help: '.length);

interface SourceStyle {
  readonly gutter: number;
  readonly edge: string;
  readonly paint: Paint;
  readonly fit: Fit;
  readonly sign: string;
  readonly style: Style;
  readonly label: string;
}

/** Source lines with their numbers, each with its mark below it. The label follows the last mark. */
function source(
  excerpt: readonly ExcerptLine[],
  { gutter, edge, paint, fit, sign, style, label }: SourceStyle,
): string[] {
  if (excerpt.length === 0) return [];
  const lines = excerpt.flatMap((line, index) => {
    const number = paint('frame', `${String(line.number).padStart(gutter)} |`);
    const suffix = label !== '' && index === excerpt.length - 1 ? ` ${label}` : '';
    const mark = fit(
      `${edge} ${' '.repeat(line.markStart)}`,
      paint(style, sign.repeat(line.markWidth) + suffix),
      `${edge} ${' '.repeat(Math.min(line.markStart, maxLabelIndent))}`,
    );
    return [line.text === '' ? number : `${number} ${line.text}`, mark];
  });
  return [edge, ...lines, edge];
}

/** The width of the gutter before the bar: one space plus the digits of the highest line number. */
function gutterOf(excerpt: readonly ExcerptLine[]): number {
  return (
    String(
      maxOf(
        excerpt.map((line) => line.number),
        0,
      ),
    ).length + 1
  );
}

function moreLocations(related: readonly Related[]): string {
  const count = related.length - maxRelated;
  return `and ${counted(count, 'more place')}`;
}

function locationText(span: Span): string {
  return escapeControls(formatLocation(span));
}

/** User text, escaped for the terminal and truncated. */
function safe(text: string): string {
  const cut = shorten(text, maxMessageLength);
  return escapeControls(cut);
}

const severityColours = { error: 'red', warning: 'yellow', hint: 'cyan' } as const;

function painter(severity: Severity, colour: boolean): Paint {
  if (!colour) return (_, text) => text;
  const main = severityColours[severity];
  const formats = {
    severity: ['bold', main],
    message: ['bold'],
    mark: ['bold', main],
    related: ['cyan'],
    frame: ['blue'],
    help: ['bold', 'cyan'],
    code: ['dim'],
    place: ['bold'],
  } as const;
  return (style, text) => styleText([...formats[style]], text, { validateStream: false });
}
