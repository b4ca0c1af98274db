/** Explains why the value of a record does not fit its field. Quotes that value, and nothing else. */
import type { SourceField } from '../model/host-source.js';
import type { Node } from '../../formats/yaml/node.js';
import { shorten } from '../../base/text/shorten.js';
import { didYouMean, nearest } from '../../base/text/suggest.js';
import { expectation } from '../types/phrases.js';
import { enumTexts, typeText, type Type } from '../types/type.js';
import type { RecordError } from './answer.js';
import { tagOfValue } from './data-tags.js';
import { alternativesOf, convertValue, textNode } from './field-values.js';
import {
  findMarks,
  hasSpacedWords,
  splitCell,
  writeWithoutSpaces,
  type Separators,
} from './split-cell.js';

export function describeMismatch(field: SourceField, value: Node, isText: boolean): RecordError {
  const { type, node } = narrow(field.type, value, isText, field.separators);
  const expected = type.kind === 'refined' ? `type \`${typeText(type)}\`` : expectation(type, '');
  return {
    message: `: \`${field.name}\`: expected ${expected}, got ${describeValue(node)}`,
    help: adviseOn(field, type, node) ?? adviseOnSpaces(field, value, node),
    related: [{ span: field, message: 'the field is declared here' }],
  };
}

/** Finds the innermost part that does not fit, and the type that it was meant to have. */
function narrow(
  type: Type,
  node: Node,
  isText: boolean,
  separators: Separators | undefined,
): { type: Type; node: Node } {
  if (type.kind === 'named') return narrow(type.type, node, isText, separators);
  if (type.kind === 'union') {
    const [only, second] = type.members.filter((member) => typeText(member) !== 'null');
    return only === undefined || second !== undefined
      ? { type, node }
      : narrow(only, node, isText, separators);
  }
  if (type.kind !== 'list') return { type, node };
  const cells =
    isText && node.kind === 'string' ? splitCell(node.value, separators).map(textNode) : [];
  const item = (node.kind === 'list' ? node.items : cells).find(
    (part) => !convertValue(part, type.item, isText, separators),
  );
  return item === undefined ? { type, node } : narrow(type.item, item, isText, separators);
}

/** Advice for a `part` that is only a word of the cell's item, such as the `Non` of `Non Production`. */
function adviseOnSpaces({ separators }: SourceField, cell: Node, part: Node): string | undefined {
  if (separators !== undefined || cell.kind !== 'string' || part.kind !== 'string')
    return undefined;
  const isWord =
    part !== cell &&
    splitCell(cell.value, findMarks([cell.value])).some(
      (item) => hasSpacedWords(item) && splitCell(item).includes(part.value),
    );
  return isWord
    ? `the cell was split at its spaces; to keep the words together, add \`${writeWithoutSpaces([cell.value])}\` beside the field's \`type\``
    : undefined;
}

function adviseOn(field: SourceField, type: Type, node: Node): string | undefined {
  if (node.kind === 'null')
    return `to allow that, declare the type \`${typeText(field.type)} | null\`; to omit such records, use \`where\``;
  const from = field.from?.value ?? field.name;
  if (node.kind === 'int' && typeText(type) === 'string')
    return `convert it: \`from: ${from} | string\``;
  if (node.kind !== 'string') return undefined;
  const choices = alternativesOf(type).flatMap((member) =>
    member.kind === 'enum' ? enumTexts(member) : [],
  );
  const lowered = node.value.toLowerCase();
  const tag = tagOfValue(lowered);
  if (tag !== lowered && choices.includes(tag))
    return `in the enum, write \`${tag}\` as the data spells it; the name of its tag still gets \`_\` between the words`;
  const near = nearest(node.value, choices);
  if (near !== undefined) return didYouMean(near);
  const filter = convertValue(node, type, true)?.kind;
  return filter === 'int' || filter === 'float' || filter === 'bool'
    ? `convert it: \`from: ${from} | ${filter}\``
    : undefined;
}

/** Unlike `describeNode`, never reads the source text, which holds the record's other values. */
export function describeValue(node: Node): string {
  switch (node.kind) {
    case 'string':
    case 'unsafe':
      return node.value === '' ? 'an empty string' : `the string \`${shorten(node.value, 60)}\``;
    case 'int':
    case 'float':
      return `the ${node.kind === 'int' ? 'integer' : 'float'} \`${String(node.value)}\``;
    case 'bool':
      return `the boolean \`${String(node.value)}\``;
    case 'list':
    case 'map':
      return `a ${node.kind}`;
    default:
      return 'no value';
  }
}
