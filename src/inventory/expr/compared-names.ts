/**
 * Finds string literals that expressions compare with host properties, or use as keys in `hostvars`
 * and `groups`. Computed strings are not found. Examples: `'edge' in inventory_tags`,
 * `inventory_services … is contains('app')`, `inventory_hostname == 'web1'`,
 * `stage in ['dev', 'prod']`.
 */
import { wordSpan } from '../../base/source/word-span.js';
import { spanOf, type Span, type Spanned } from '../../base/source/source.js';
import { expressionAt, partsOf, type Expression } from '../../formats/jinja/expressions.js';
import { codeRanges, type JinjaForm, type ValueKeys } from '../../formats/jinja/scan-jinja.js';

interface ComparedSubject {
  /** `value` means that the string is compared with an ordinary variable. */
  readonly kind: 'tag' | 'service' | 'group' | 'host' | 'value';
  /** The variable path that the string is compared with. */
  readonly keys: ValueKeys;
}

export interface ComparedName extends ComparedSubject {
  readonly name: string;
  /** The text without its quotes. */
  readonly span: Span;
}

type ComparedNode = Expression['node'];

/** Variables that contain names. */
const collections: ReadonlyMap<unknown, ComparedSubject['kind']> = new Map([
  ['inventory_tags', 'tag'],
  ['inventory_services', 'service'],
  ['group_names', 'group'],
] as const);

/** Variables whose keys are names. */
const directories: ReadonlyMap<unknown, ComparedSubject['kind']> = new Map([
  ['hostvars', 'host'],
  ['groups', 'group'],
] as const);

/** Returns the compared strings in an expression or template, skipping code that does not parse. */
export function comparedNames(
  text: Spanned<string>,
  form: JinjaForm = 'expression',
): readonly ComparedName[] {
  return codeRanges(text.value, form).flatMap((range) => {
    const code = text.value.slice(range.start, range.end);
    const parsed = expressionAt({ value: code, span: spanOf(text.span) });
    if (!parsed.ok) return [];
    return [...comparisons(parsed.value.node)].flatMap(([literal, subject]) => {
      const name = code.slice(literal.start + 1, literal.end - 1);
      if (subject === undefined || literal.type !== 'constant' || literal.value !== name) return [];
      const start = range.start + literal.start + 1;
      return [{ ...subject, name, span: wordSpan(text, { start, end: start + name.length }) }];
    });
  });
}

/** A node that may be a string, and what it is compared with. */
type ComparedOperand = readonly [ComparedNode, ComparedSubject | undefined];

function* comparisons(node: ComparedNode): Generator<ComparedOperand> {
  if (node.type === 'compare') {
    let left = node.first;
    for (const { operator, operand } of node.rest) {
      yield* pairs(left, operator, operand);
      left = operand;
    }
  } else if (node.type === 'test') {
    const [first] = node.args.positional;
    if (first !== undefined) yield* pairs(node.value, node.name, first);
  } else if (node.type === 'item' && node.object.type === 'name') {
    const kind = directories.get(node.object.name);
    yield [node.key, kind && { kind, keys: [node.object.name] }];
  }
  for (const child of partsOf(node)) yield* comparisons(child);
}

function pairs(
  left: ComparedNode,
  operator: string,
  right: ComparedNode,
): readonly ComparedOperand[] {
  if (operator === 'contains') return pairs(right, 'in', left);
  if (['==', '!=', 'eq', 'ne', 'equalto'].includes(operator))
    return [
      [left, valueSubject(right)],
      [right, valueSubject(left)],
    ];
  if (operator !== 'in' && operator !== 'not in') return [];
  return right.type === 'list' || right.type === 'tuple'
    ? right.items.map((item) => [item, valueSubject(left)])
    : [[left, itemSubject(right)]];
}

function valueSubject(node: ComparedNode): ComparedSubject | undefined {
  const keys = keysOf(node);
  return (
    keys && { kind: keys.length === 1 && keys[0] === 'inventory_hostname' ? 'host' : 'value', keys }
  );
}

function itemSubject(node: ComparedNode): ComparedSubject | undefined {
  const variable = variableOf(node);
  const kind = collections.get(variable);
  if (kind !== undefined) return { kind, keys: [variable, null] };
  const keys = keysOf(node);
  return keys && { kind: 'value', keys: [...keys, null] };
}

/** The variable at the start of a chain of filters and keys. */
function variableOf(node: ComparedNode): string | null {
  if (node.type === 'name') return node.name;
  if (node.type === 'filter') return variableOf(node.value);
  return node.type === 'attribute' || node.type === 'item' ? variableOf(node.object) : null;
}

/** Returns the variable path if the node is a plain access such as `db.host`. */
function keysOf(node: ComparedNode): ValueKeys | undefined {
  if (node.type === 'name') return [node.name];
  if (node.type === 'attribute') return keysOf(node.object)?.concat(node.name);
  if (node.type !== 'item') return undefined;
  const { key } = node;
  return keysOf(node.object)?.concat(
    key.type === 'constant' && typeof key.value === 'string' ? key.value : null,
  );
}
