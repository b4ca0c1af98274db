/** Finds the variables that an expression or template can read, in any of its branches, without evaluating it. */
import { expressionsIn, parseTemplate, partsOf } from '@inventory-script/jinja';
import type { Expression } from './expressions.js';

/** A variable with the constant keys after it, such as `db.host`. The offsets are in the text of the expression. */
export interface VariableRead {
  readonly name: string;
  readonly keys: readonly string[];
  readonly start: number;
  readonly end: number;
}

type JinjaNode = Expression['node'];

/** As attributes, these give access to the whole map. */
const mapMethods: ReadonlySet<string> = new Set(['copy', 'get', 'items', 'keys', 'values']);

/** Returns the variables that an expression reads, in source order. */
export function readsOfExpression(node: JinjaNode): readonly VariableRead[] {
  const read = asRead(node);
  return read === undefined ? partsOf(node).flatMap(readsOfExpression) : [read];
}

/**
 * Returns the variables that a template reads, in source order, including those that it sets
 * itself. Empty if it does not parse.
 */
export function readsOfTemplate(text: string): readonly VariableRead[] {
  const parsed = parseTemplate(text);
  return 'error' in parsed
    ? []
    : expressionsIn(parsed.template.statements).flatMap(readsOfExpression);
}

/** Undefined unless the whole node is a variable with constant keys. */
function asRead(node: JinjaNode): VariableRead | undefined {
  if (node.type === 'name') return { name: node.name, keys: [], start: node.start, end: node.end };
  if (node.type !== 'attribute' && node.type !== 'item') return undefined;
  const key =
    node.type === 'attribute' ? node.name : node.key.type === 'constant' && node.key.value;
  if (typeof key !== 'bigint' && (typeof key !== 'string' || mapMethods.has(key))) return undefined;
  const parent = asRead(node.object);
  return parent && { ...parent, keys: [...parent.keys, String(key)], end: node.end };
}
