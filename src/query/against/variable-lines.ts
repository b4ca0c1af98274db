/** Lays out the variables of `explain --against` as a table: the name, and the value of each host with its place. */
import { maxOf } from '../../base/data/arrays.js';
import { textWidth } from '../../base/text/columns.js';
import type { Style } from '../../base/text/styled-terminal.js';
import { escapeControls } from '../../base/text/terminal.js';
import { locationText } from '../explain/explain-text.js';
import type { ListingLayout } from '../explain/host-listing.js';
import { mapPair, type ComparedValue, type VariableDifference } from './model.js';
import { valueCells } from './value-cells.js';

/** They mark the lines of HOST and of OTHER. */
export const signs = ['<', '>'] as const;

/** In a pipe, a longer name does not move the values of the other lines. */
const maxPipeNameWidth = 40;
/** A value gets this many columns even if its line then overflows. */
const minValueWidth = 24;

export function variableLines(
  variables: readonly VariableDifference[],
  layout: ListingLayout,
): readonly string[] {
  const limit = layout.terminal ? layout.terminal.width * 0.3 : maxPipeNameWidth;
  const widths = variables.map(({ path }) => textWidth(path)).filter((width) => width <= limit);
  const nameWidth = maxOf(widths, 0);
  return variables.flatMap((variable) => linesOf(variable, nameWidth, layout));
}

function linesOf(
  variable: VariableDifference,
  nameWidth: number,
  { terminal, isVerbose }: ListingLayout,
): readonly string[] {
  const { path, sides, causes } = variable;
  const paint = (style: Style, text: string): string => terminal?.paint(style, text) ?? text;
  const places = mapPair(sides, placeText);
  const taken = nameWidth + maxOf(places.map(textWidth), 0) + '    <   '.length;
  const room = terminal && !isVerbose ? Math.max(minValueWidth, terminal.width - taken) : Infinity;
  const values = valueCells(variable, room);
  const valueWidth = maxOf(values.map(textWidth), 0);
  const cells = ([0, 1] as const).map((side) => {
    const value = room === Infinity && valueWidth > 60 ? values[side] : pad(values[side], valueWidth);
    const place = places[side] && paint('aside', places[side]);
    return `${signs[side]} ${value}  ${place}`.trimEnd();
  });
  if (causes !== undefined && causes.names.length > 0)
    cells.push(paint('aside', escapeControls(`  reads ${causes.names.join(', ')}`)));
  const name = escapeControls(path);
  const row = (label: string, cell: string): string => `  ${pad(label, nameWidth)}  ${cell}`;
  if (terminal === undefined) return cells.map((cell) => row(name, cell));
  return textWidth(name) > nameWidth
    ? [`  ${name}`, ...cells.map((cell) => row('', cell))]
    : cells.map((cell, index) => row(index === 0 ? name : '', cell));
}

function placeText({ origins, isCertain }: ComparedValue): string {
  const places = escapeControls(origins.map(locationText).join(' and '));
  return isCertain ? places : `${places} (?)`.trimStart();
}

function pad(text: string, width: number): string {
  return text + ' '.repeat(Math.max(0, width - textWidth(text)));
}
