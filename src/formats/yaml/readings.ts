/**
 * Warns about plain scalars that Ansible reads differently from YAML 1.2, which most editors and
 * tools use. Each spelling gets one warning, with both readings and an unambiguous alternative.
 */
import type { Help } from '../../base/diagnostics/suggestion.js';
import type { Span } from '../../base/source/source.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { anyOf, writeText } from './advice.js';
import { findEntry, type Document, type ListNode, type MapNode, type Node } from './node.js';
import { parseFloatingPoint, parseInteger } from './read/numbers.js';
import { boolValue, plainType } from './read/plain-scalars.js';
import { hasTag, isPlain } from './source-text.js';
import { isoText } from './read/timestamps.js';

interface ScalarReading {
  readonly type: 'string' | 'null' | 'bool' | 'number' | 'date';
  /** The value as it appears in a message. */
  readonly display: string;
}

interface Spelling {
  /** The first untagged occurrence; undefined until one is found. */
  first: Span | undefined;
  readonly ansible: ScalarReading;
  readonly core: ScalarReading;
  count: number;
}

/** Returns warnings about ambiguous keys and values, in order of first occurrence. */
export function findDifferentReadings(document: Document): Diagnostic[] {
  if (document.root === undefined) return [];
  const spellings = new Map<string, Spelling | undefined>();
  const counted = new Set<number>();
  for (const scalar of candidates(document.root)) {
    const text = scalar.source.text.slice(scalar.start, scalar.end);
    if (!spellings.has(text)) spellings.set(text, newSpelling(text));
    const spelling = spellings.get(text);
    if (spelling === undefined || counted.has(scalar.start) || hasTag(scalar)) continue;
    counted.add(scalar.start);
    spelling.count++;
    if (spelling.first === undefined || scalar.start < spelling.first.start)
      spelling.first = scalar;
  }
  const warnings = [...spellings].flatMap(([text, spelling]) =>
    spelling?.first === undefined ? [] : [warning(text, spelling, spelling.first)],
  );
  return warnings.sort((a, b) => a.span.start - b.span.start);
}

/** Collects the unquoted scalars that may not be strings. Aliased ones can appear twice. */
function candidates(root: Node): Span[] {
  const spans: Span[] = [];
  const stack: Collection[] = [];
  const visit = (node: Node): void => {
    if (node.kind === 'map' || node.kind === 'list') stack.push(node);
    else if (mayDiffer(node)) spans.push(node);
  };
  visit(root);
  const done = root.source.text.includes('*') ? new Set<Node>() : undefined;
  const settings = settingsOf(root);
  for (let node = stack.pop(); node !== undefined; node = stack.pop()) {
    if (node === settings) continue;
    if (done?.has(node) === true) continue;
    done?.add(node);
    if (node.kind === 'map') {
      for (const entry of node.entries) {
        visit(entry.value);
        if (startsLikeNumber(entry) && plainType(entry.key) === 'string') spans.push(entry);
      }
    } else for (const item of node.items) visit(item);
  }
  return spans;
}

/**
 * Returns `ansible.lint`, which is exempt: only this program reads it, so `off` is unambiguous
 * there.
 */
function settingsOf(root: Node): Node | undefined {
  const ansible = root.kind === 'map' ? findEntry(root, 'ansible')?.value : undefined;
  return ansible?.kind === 'map' ? findEntry(ansible, 'lint')?.value : undefined;
}

type Collection = MapNode | ListNode;

/** Matches addresses and versions. Numbers and dates never contain two dots. */
const dotted = /\.[^.]*\./;

function mayDiffer(node: Exclude<Node, Collection>): boolean {
  switch (node.kind) {
    case 'string':
      return startsLikeNumber(node) && !dotted.test(node.value);
    case 'int':
    case 'float':
    case 'bool':
    case 'null':
      return isPlain(node);
    case 'vault':
    case 'unsafe':
    case 'unset':
    case 'unknown':
      return false;
  }
}

/** True for plain text that starts with a digit, a sign or a dot: all other strings are strings in YAML 1.2 too. */
function startsLikeNumber({ source, start, end }: Span): boolean {
  const code = start < end ? source.text.charCodeAt(start) : 0;
  return (code >= 48 && code <= 57) || code === 45 || code === 46 || code === 43;
}

function newSpelling(text: string): Spelling | undefined {
  // Most numbers are plain decimal integers, which all parsers read the same way.
  if (/^(?:0|[1-9]\d{0,14})$/.test(text)) return undefined;
  const ansible = readingOfAnsible(text);
  const core = readingOfCore(text);
  if (ansible.type === core.type && ansible.display === core.display) return undefined;
  return { ansible, core, count: 0, first: undefined };
}

function warning(text: string, { ansible, core, count }: Spelling, first: Span): Diagnostic {
  const countText =
    count === 1 ? '' : `, here and in ${count - 1} more ${count === 2 ? 'place' : 'places'}`;
  const message = `\`${text}\` is ${ansible.display} to Ansible and ${core.display} in YAML 1.2${countText}`;
  return diagnostic('syntax/reads-differently', first, message, { help: helpFor(text, ansible) });
}

/** Suggests the quoted form and, if there is one, an unambiguous spelling of Ansible's value. */
function helpFor(text: string, ansible: ScalarReading): Help {
  const asText = writeText(`"${text}"`, {
    suffix: ' if it is text',
    isCertain: ansible.type === 'string',
  });
  if (ansible.type === 'string' || ansible.type === 'date') return asText;
  return anyOf(`${asText.text}, \`${ansible.display}\` if not`, asText, writeText(ansible.display));
}

function readingOfAnsible(text: string): ScalarReading {
  switch (plainType(text)) {
    case 'null':
      return { type: 'null', display: 'null' };
    case 'bool':
      return { type: 'bool', display: String(boolValue(text)) };
    case 'int':
      return { type: 'number', display: numberText(parseInteger(text)) };
    case 'float':
      return { type: 'number', display: numberText(parseFloatingPoint(text)) };
    case 'timestamp':
      return { type: 'date', display: `the date \`${isoText(text) ?? text}\`` };
    case 'string':
    case 'merge':
    case 'value':
      return textReading;
  }
}

const textReading: ScalarReading = { type: 'string', display: 'text' };
const coreNull = /^(?:~|null|Null|NULL)$/;
const coreBool = /^(?:true|True|TRUE|false|False|FALSE)$/;
const coreInteger = /^[-+]?[0-9]+$|^0o[0-7]+$|^0x[0-9a-fA-F]+$/;
const coreFloat = /^[-+]?(?:\.[0-9]+|[0-9]+(?:\.[0-9]*)?)(?:[eE][-+]?[0-9]+)?$/;

/** Resolves a plain scalar with the YAML 1.2 core schema. */
function readingOfCore(text: string): ScalarReading {
  if (coreNull.test(text)) return { type: 'null', display: 'null' };
  if (coreBool.test(text)) return { type: 'bool', display: text.toLowerCase() };
  if (coreInteger.test(text))
    return { type: 'number', display: numberText(coreIntegerValue(text)) };
  if (coreFloat.test(text))
    return { type: 'number', display: numberText(parseFloatingPoint(text)) };
  return textReading;
}

function coreIntegerValue(text: string): ReturnType<typeof parseInteger> {
  if (text.startsWith('0o')) return parseInteger(`0${text.slice(2)}`);
  return parseInteger(text.startsWith('0x') ? text : text.replace(/^([-+]?)0+(?=[0-9])/, '$1'));
}

function numberText(value: number | bigint | string): string {
  if (value === 'too-large') return 'a number that is too large';
  return Object.is(value, -0) ? '-0' : String(value);
}
