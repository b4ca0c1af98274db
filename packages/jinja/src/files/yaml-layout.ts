/** Indents and folds YAML as libyaml does: a line ends at the first chance after it has passed the width. */
import { failWithSafeMessage } from '../error.js';
import { checkText, spendCharacters, type Budget } from '../limits.js';
import { textLength } from '../run.js';
import type { Scalar } from '../values.js';
import { spellScalar } from './yaml-scalar.js';

export type YamlNode = Scalar | Collection;

interface Collection {
  /** The key of each item; undefined for a list. */
  readonly keys: readonly Scalar[] | undefined;
  readonly items: readonly YamlNode[];
  readonly isFlow: boolean;
}

interface Layout {
  /** The spaces for each level of indentation. */
  readonly step: number;
  readonly width: number;
  readonly marksStart: boolean;
}

interface Page extends Layout {
  readonly budget: Budget;
  text: string;
  column: number;
}

/** What precedes a node, and so decides on its spacing and indentation. */
type Place = 'start' | 'marker' | 'dash' | 'key' | 'bracket' | 'flow';

/** A longer key would be written after `?`. */
const maxKeyBytes = 128;

export function layOutYaml(budget: Budget, root: YamlNode, layout: Layout): string {
  const page: Page = { ...layout, budget, text: '', column: 0 };
  if (layout.marksStart) write(page, '---');
  writeNode(page, root, layout.marksStart ? 'marker' : 'start', 0);
  breakLine(page, 0);
  return page.text;
}

function write(page: Page, text: string): void {
  spendCharacters(page.budget, text.length);
  checkText(page.text.length + text.length);
  page.text += text;
  page.column += textLength(text);
}

function breakLine(page: Page, margin: number): void {
  write(page, `\n${' '.repeat(margin)}`);
  page.column = margin;
}

/** `outer` is the margin of the collection around the node. */
function writeNode(page: Page, node: YamlNode, place: Place, outer: number): void {
  const isScalar = node === null || typeof node !== 'object';
  const isInFlow = place === 'bracket' || place === 'flow';
  const margin = outer + page.step;
  if (!isScalar && !isInFlow && !node.isFlow) {
    const isIndented = place === 'dash' || (place === 'key' && node.keys !== undefined);
    writeBlock(page, node, place, isIndented ? margin : outer);
    return;
  }
  if (place !== 'start' && place !== 'bracket') write(page, ' ');
  if (isScalar) writeScalar(page, node, isInFlow, margin);
  else writeFlow(page, node, margin);
}

function writeBlock(page: Page, { keys, items }: Collection, place: Place, margin: number): void {
  for (const [index, item] of items.entries()) {
    if (index > 0 || place === 'key' || place === 'marker') breakLine(page, margin);
    else write(page, ' '.repeat(margin - page.column));
    const key = keys?.[index];
    write(page, key === undefined ? '-' : spellKey(key, false));
    writeNode(page, item, key === undefined ? 'dash' : 'key', margin);
  }
}

function writeFlow(page: Page, { keys, items }: Collection, margin: number): void {
  write(page, keys === undefined ? '[' : '{');
  for (const [index, item] of items.entries()) {
    if (index > 0) write(page, ',');
    if (page.column > page.width) breakLine(page, margin);
    else if (index > 0) write(page, ' ');
    const key = keys?.[index];
    if (key !== undefined) write(page, spellKey(key, true));
    writeNode(page, item, key === undefined ? 'bracket' : 'flow', margin);
  }
  write(page, keys === undefined ? ']' : '}');
}

function spellKey(key: Scalar, isInFlow: boolean): string {
  if (
    String(key).includes('\n') ||
    String(key).includes('\r') ||
    Buffer.byteLength(String(key)) > maxKeyBytes
  )
    failWithSafeMessage('unsupported', 'writing a long or multi-line key as YAML is not supported');
  const { quote, body } = spellScalar(key, isInFlow);
  return `${quote}${body}${quote}:`;
}

function writeScalar(page: Page, value: Scalar, isInFlow: boolean, margin: number): void {
  const { quote, body } = spellScalar(value, isInFlow);
  write(page, quote);
  for (const { 0: part, index } of body.matchAll(/ +|\n+|[^ \n]+/g)) {
    const canFold = page.column > page.width && index > 0 && index < body.length - 1;
    if (part.startsWith('\n')) {
      // One line break alone would be read as a space.
      write(page, part);
      breakLine(page, margin);
    } else if (canFold && (part === ' ' || (quote === '"' && part.startsWith(' ')))) {
      breakLine(page, margin);
      if (part !== ' ') write(page, `\\${part.slice(1)}`);
    } else write(page, part);
  }
  write(page, quote);
}
