/**
 * Checks whether upstream values can be inserted into a user's template. None of their characters
 * may become part of the template syntax.
 */
import { openTemplates } from '@inventory-script/jinja/open-templates';
import {
  holdsTemplate,
  startsWithHeader,
  templateMarkers,
} from '@inventory-script/jinja/template-markers';
import type { Piece, Reference } from './reference-text.js';

/** A reference whose value must not be used at its position. */
export interface Danger {
  readonly reference: Reference;
  readonly fault: string;
}

/** A harmless placeholder for a value, used to analyse the surrounding string. */
const neutral = 'x';

/** Whether the text is a template regardless of the values of its references. */
export function isOwnTemplate(pieces: readonly Piece[]): boolean {
  return holdsTemplate(join(pieces, () => neutral));
}

/**
 * The first reference whose text would become part of the template in `pieces`. A reference without a known value is
 * harmless.
 */
export function findDanger(
  pieces: readonly Piece[],
  texts: ReadonlyMap<Reference, string>,
): Danger | undefined {
  const textOf = (reference: Reference): string => texts.get(reference) ?? neutral;
  const hasHeader = startsWithHeader(join(pieces, () => neutral));
  const faultAt = faultsIn(join(pieces, textOf), hasHeader);
  let start = 0;
  for (const piece of pieces) {
    const end = start + (piece.kind === 'text' ? piece.text : textOf(piece)).length;
    const fault = piece.kind === 'text' ? undefined : faultAt(start, end);
    if (piece.kind === 'reference' && fault !== undefined) return { reference: piece, fault };
    start = end;
  }
  return undefined;
}

/**
 * Returns a function that explains why the value between `start` and `end` in the template is
 * unsafe, if it is. Values must be checked from left to right.
 */
function faultsIn(
  template: string,
  hasHeader: boolean,
): (start: number, end: number) => string | undefined {
  const headerEnd = hasHeader ? `${template}\n`.indexOf('\n') : -1;
  const markerAt = overlapping(templateMarkers(template));
  const templates = openTemplates(template);
  const expressionAt = overlapping(templates);
  const textAt = overlapping(templates.flatMap(({ texts }) => texts));
  return (start, end) => {
    if (start <= headerEnd) return 'its value would become part of the `#jinja2:` header';
    const marker = markerAt(start, end);
    if (marker !== undefined)
      return marker.start >= start && marker.end <= end
        ? 'its value contains template markers'
        : 'its value would become part of a template marker';
    if (!hasHeader && expressionAt(start, end) === undefined) return undefined;
    const value = template.slice(start, end);
    const isText = hasHeader || textAt(start, end) !== undefined;
    return (isText ? isHarmless(value) : isLiteral(value))
      ? undefined
      : 'its value would become part of the expression';
  };
}

/** Whether a value would be read as a literal in an expression, rather than as a name or code. */
function isLiteral(text: string): boolean {
  return /^(?:-?\d[\d.]*(?:e[+-]?\d+)?|true|false)?$/.test(text);
}

/** Whether a value can neither end a string literal nor call anything inside an expression. */
function isHarmless(text: string): boolean {
  return /^[\w .:/@+,=-]*$/.test(text);
}

interface TemplateRange {
  readonly start: number;
  readonly end: number;
}

/**
 * Returns a function that finds the first of `ranges` to overlap `start`–`end`. Calls must be made
 * in ascending order.
 */
function overlapping<T extends TemplateRange>(
  ranges: readonly T[],
): (start: number, end: number) => T | undefined {
  let index = 0;
  return (start, end) => {
    while ((ranges[index]?.end ?? Infinity) <= start) index++;
    const range = ranges[index];
    return range !== undefined && range.start < end ? range : undefined;
  };
}

function join(pieces: readonly Piece[], textOf: (reference: Reference) => string): string {
  return pieces.map((piece) => (piece.kind === 'text' ? piece.text : textOf(piece))).join('');
}
