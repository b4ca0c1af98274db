/**
 * Lays out a review for a terminal or a pipe: the verdict, the sections with their rows, and the closing line. A row is
 * a sign such as `+` and some cells, with two spaces between the cells. Control characters in the user's text are
 * escaped.
 */
import { escapeControls } from '../../base/text/terminal.js';
import { phrasesOf, wrap, type Phrase } from '../../base/text/wrap.js';
import type { Cell, Page, Row, Sign, Prose } from './page.js';

/**
 * Colours a text like a line of a diff with this sign, such as `+` or `-`. `@` is the style of headings, `x` that of
 * failures, a space is dim, and `title` is bright.
 */
export type DiffPaint = (style: Sign | 'title', text: string) => string;

interface Screen {
  readonly paint: DiffPaint;
  /** Undefined in a pipe, where each row is one line. */
  readonly width?: number | undefined;
}

export function renderText({ verdict, sections, closing }: Page, screen: Screen): string {
  const { paint, width } = screen;
  const fit = (text: string): string => (width === undefined ? text : wrap(text, width));
  /**
   * `Prose` is a function that builds a text, and passes the user's parts through its argument. An empty text gives no
   * line.
   */
  const renderProse = (style: Sign | 'title', prose: Prose): readonly string[] =>
    [prose(escapeControls)].filter(Boolean).map((text) => fit(paint(style, text)));
  const paragraphs = [
    renderProse('title', verdict),
    ...sections.map(({ title, entries }) => [
      ...renderProse('@', title),
      ...entries.flat().map((row) => renderRow(row, screen)),
    ]),
    renderProse(' ', closing),
  ];
  const texts = paragraphs.filter((lines) => lines.length > 0).map((lines) => lines.join('\n'));
  return `${texts.join(sections.length === 0 ? '\n' : '\n\n')}\n`;
}

export function renderRow(row: Row, screen: Screen): string {
  const { sign, isDetail } = row;
  const mark = sign === ' ' ? '' : `${screen.paint(sign, sign)} `;
  // A detail is indented below its entry. Any other row without a sign is aligned with those that have one.
  return layOutCells(isDetail ? `    ${mark}` : mark || '  ', row, screen);
}

/** Paints the cells of a row, and wraps them to the width of the screen. `lead` has the sign and the indentation. */
export function layOutCells(lead: string, { sign, cells }: Row, { paint, width }: Screen): string {
  const paintCell = ({ kind, text }: Cell): string => {
    const safe = escapeControls(text);
    if (kind === 'aside') return paint(' ', safe);
    if (kind === 'words') return sign === 'x' ? paint(sign, safe) : safe;
    return paint('title', sign === '+' || sign === '-' ? paint(sign, safe) : safe);
  };
  if (cells.length === 0) return lead.trimEnd();
  // A `value` is never wrapped.
  if (width === undefined || cells.every(({ kind }) => kind === 'value'))
    return lead + cells.map(paintCell).join('  ');
  const phrases = cells.map((cell, index): Phrase => {
    const gap = index === 0 ? '' : '  ';
    return cell.kind === 'value'
      ? { whole: gap + paintCell(cell) }
      : phrasesOf(gap + paintCell(cell));
  });
  return wrap(phrases, width, '      ', lead);
}
