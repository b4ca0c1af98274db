/** Lays out the variables of `explain --against` as a table: the name, and the value of each host with its place. */
import { lineOf } from '../../analysis/playbooks/model.js';
import { textWidth, padEnd } from '../../base/text/columns.js';
import type { Terminal } from '../../base/text/styled-terminal.js';
import { escapeControls } from '../../base/text/terminal.js';
import { hasNoLine, locationText } from '../explain/explain-text.js';
import { type ListingLayout, widestWithin } from '../explain/host-listing.js';
import type { ComparedValue, Pair, VariableDifference } from './model.js';
import { valueCells } from './value-cells.js';

/** They mark the lines of HOST and of OTHER. */
export const signs = ['<', '>'] as const;

/** In a pipe, a longer name does not move the values of the other lines. */
const maxPipeNameWidth = 40;
/** A longer value does not move the place of the other. */
const maxAlignedWidth = 60;
/** A value gets this many columns even if its line then overflows. */
const minValueWidth = 24;

/** `hosts` are the names of HOST and OTHER. */
export function variableLines(
  variables: readonly VariableDifference[],
  hosts: Pair<string>,
  layout: ListingLayout,
): readonly string[] {
  const { terminal } = layout;
  const limit = terminal ? terminal.width / 4 : maxPipeNameWidth;
  const nameWidth = widestWithin(
    variables.map(({ path }) => path),
    limit,
  );
  const row = (label: string, cell: string): string => `  ${padEnd(label, nameWidth)}  ${cell}`;
  const width = (terminal?.width ?? Infinity) - textWidth(row('', ''));
  return variables.flatMap((variable) => {
    const name = escapeControls(variable.path);
    const cells = cellsOf(variable, hosts, layout.isVerbose ? Infinity : width, terminal);
    if (terminal === undefined) return cells.map((cell) => row(name, cell));
    return textWidth(name) > nameWidth
      ? [`  ${name}`, ...cells.map((cell) => row('', cell))]
      : cells.map((cell, index) => row(index === 0 ? name : '', cell));
  });
}

/** One text of `width` columns for each host, and one for what an equal template reads. */
function cellsOf(
  variable: VariableDifference,
  hosts: Pair<string>,
  width: number,
  terminal: Terminal | undefined,
): readonly string[] {
  const { sides, causes } = variable;
  const aside = (text: string): string => terminal?.paint('aside', text) ?? text;
  const roomBeside = (places: readonly string[]): number =>
    width - '<   '.length - widestWithin(places);
  const whole = sides.map((side) => placeText(side, terminal === undefined));
  const isTight = widestWithin(valueCells(variable, Infinity)) > roomBeside(whole);
  // The sign of the line says whose `host_vars` these are.
  const places = whole.map((place, index) =>
    isTight ? place.replaceAll(`host_vars/${hosts[index] ?? ''}`, 'host_vars/…') : place,
  );
  const values = valueCells(variable, Math.max(minValueWidth, roomBeside(places)));
  const valueWidth = Math.min(widestWithin(values), maxAlignedWidth);
  const cells = values.map((value, index) => {
    const place = places[index] ?? '';
    const rest = place === '' ? value : `${padEnd(value, valueWidth)}  ${aside(place)}`;
    return `${signs[index] ?? ''} ${rest}`;
  });
  const read = causes?.names.join(', ') ?? '';
  return read === '' ? cells : [...cells, aside(escapeControls(`  reads ${read}`))];
}

/** In a pipe, a line may be read alone, so `(?)` marks a value that an unread file may override. */
function placeText({ origins, isCertain }: ComparedValue, isPipe: boolean): string {
  const places = origins.map((origin) =>
    isPipe || hasNoLine(origin) ? locationText(origin) : lineOf(origin.span),
  );
  const mark = isPipe && !isCertain ? ' (?)' : '';
  return escapeControls(places.join(' and ') + mark).trimStart();
}
