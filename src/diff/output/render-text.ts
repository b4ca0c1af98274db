/** Lays out the page of a review for a terminal or a pipe. Control characters in the user's text are escaped. */
import { escapeControls } from '../../base/text/terminal.js';
import { phrasesOf, wrap, type Phrase } from '../../base/text/wrap.js';
import type { Cell, Page, Row, Sign, Prose } from './page.js';

/** Colours a text as a line with that sign, or makes it bright as a `title`. A space makes it dim. */
export type DiffPaint = (style: Sign | 'title', text: string) => string;

interface Screen {
  readonly paint: DiffPaint;
  /** Undefined in a pipe, where each row is one line. */
  readonly width?: number | undefined;
}

export function renderText({ verdict, sections, closing }: Page, screen: Screen): string {
  const { paint, width } = screen;
  const fit = (text: string): string => (width === undefined ? text : wrap(text, width));
  const show = (style: Sign | 'title', prose: Prose): readonly string[] =>
    [prose(escapeControls)].filter(Boolean).map((text) => fit(paint(style, text)));
  const paragraphs = [
    show('title', verdict),
    ...sections.map(({ title, entries }) => [
      ...show('@', title),
      ...entries.flat().map((row) => renderRow(row, screen)),
    ]),
    show(' ', closing),
  ];
  const texts = paragraphs.filter((lines) => lines.length > 0).map((lines) => lines.join('\n'));
  return `${texts.join(sections.length === 0 ? '\n' : '\n\n')}\n`;
}

export function renderRow(row: Row, screen: Screen): string {
  const { sign, isDetail } = row;
  const mark = sign === ' ' ? '' : `${screen.paint(sign, sign)} `;
  return layOutCells(isDetail ? `    ${mark}` : mark || '  ', row, screen);
}

/** Paints the cells of a row, and wraps them to the width of the screen. `lead` has the sign and the indentation. */
export function layOutCells(lead: string, { sign, cells }: Row, { paint, width }: Screen): string {
  const show = ({ kind, text }: Cell): string => {
    const safe = escapeControls(text);
    if (kind === 'aside') return paint(' ', safe);
    if (kind === 'words') return sign === 'x' ? paint(sign, safe) : safe;
    return paint('title', sign === '+' || sign === '-' ? paint(sign, safe) : safe);
  };
  if (cells.length === 0) return lead.trimEnd();
  if (width === undefined || cells.every(({ kind }) => kind === 'value'))
    return lead + cells.map(show).join('  ');
  const phrases = cells.map((cell, index): Phrase => {
    const gap = index === 0 ? '' : '  ';
    return cell.kind === 'value' ? { whole: gap + show(cell) } : phrasesOf(gap + show(cell));
  });
  return wrap(phrases, width, '      ', lead);
}
