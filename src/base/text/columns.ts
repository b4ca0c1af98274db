/** Measures and aligns text by its display width in a terminal. */
import { maxOf } from '../data/arrays.js';
import { cellsOf } from './terminal.js';

/** Returns the display width in columns. Unsafe characters are measured in their escaped form. */
export function textWidth(text: string): number {
  return /^[\x20-\x7e]*$/.test(text)
    ? text.length
    : cellsOf(text).reduce((sum, cell) => sum + cell.width, 0);
}

/** Adds spaces up to `width` columns. */
export function padEnd(text: string, width: number): string {
  return text + ' '.repeat(Math.max(0, width - textWidth(text)));
}

/** Escapes text for a terminal and truncates it to `width` columns with `…`. */
export function truncate(text: string, width: number): string {
  const cells = cellsOf(text);
  const firstCells = (count: number): string =>
    cells
      .slice(0, count)
      .map((cell) => cell.printable)
      .join('');
  if (cells.reduce((sum, cell) => sum + cell.width, 0) <= width) return firstCells(cells.length);
  let used = 1;
  const end = cells.findIndex((cell) => (used += cell.width) > width);
  return `${firstCells(Math.max(end, 0))}…`;
}

/**
 * Formats rows as a table with two spaces between columns and no trailing spaces. Truncates cells
 * to fit `maxWidth`, if given.
 */
export function alignColumns(
  rows: readonly (readonly string[])[],
  maxWidth: number | undefined,
): readonly string[] {
  const count = maxOf(
    rows.map((row) => row.length),
    0,
  );
  const widths = Array.from({ length: count }, (_, column) =>
    rows.reduce((widest, row) => Math.max(widest, textWidth(row[column] ?? '')), 0),
  );
  const limits =
    maxWidth === undefined ? widths : shrinkColumns(widths, maxWidth - gap.length * (count - 1));
  return rows.map((row) =>
    row
      .map((cell, column) => padEnd(truncate(cell, limits[column] ?? 0), limits[column] ?? 0))
      .join(gap)
      .trimEnd(),
  );
}

/** The lines of `alignColumns`, each with its line break. */
export function tableText(rows: readonly (readonly string[])[], maxWidth?: number): string {
  return alignColumns(rows, maxWidth)
    .map((line) => `${line}\n`)
    .join('');
}

const gap = '  ';
const minColumnWidth = 8;

/**
 * Shrinks columns to a total of `maxWidth`, if possible. The widest column shrinks first, and the
 * leftmost shrinks only as a last resort.
 */
function shrinkColumns(widths: readonly number[], maxWidth: number): readonly number[] {
  const newWidths = [...widths];
  for (
    let excess = newWidths.reduce((sum, width) => sum + width, 0) - maxWidth;
    excess > 0;
    excess--
  ) {
    const widest = maxOf(newWidths.slice(1));
    const column = widest > minColumnWidth ? newWidths.lastIndexOf(widest) : 0;
    if ((newWidths[column] ?? 0) <= minColumnWidth) break;
    newWidths[column] = (newWidths[column] ?? 0) - 1;
  }
  return newWidths;
}
