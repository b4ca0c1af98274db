/** The variables that a value reads whenever it is evaluated, whichever way its conditions turn out. */
import { oncePerObject } from '../../base/data/memo.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import type { Span } from '../../base/source/source.js';
import { wordSpan } from '../../base/source/word-span.js';
import type { Node, StringNode } from '../../formats/yaml/node.js';
import {
  parseTemplate,
  partsOf,
  shortName,
  type ExpressionNode,
  type Statement,
} from '../../formats/jinja/expressions.js';
import { asRead, type VariableRead } from '../../formats/jinja/read-variables.js';
import { scanJinja } from '../../formats/jinja/scan-jinja.js';
import { listTemplates, type Path } from './convert-value.js';

export interface NeededVariable extends Pick<VariableRead, 'name' | 'keys'> {
  /** Where in the value the template stands. */
  readonly path: Path;
  /** True if the template may have a result without it, as with `default`. */
  readonly isOptional: boolean;
  readonly locate: () => Span;
}

/** Finds none in a secret, or in a template that only Ansible can parse. */
export const listNeeded = oncePerObject((value: Node): readonly NeededVariable[] =>
  (isSensitive(value) ? [] : listTemplates(value, [])).flatMap(({ node, path }) =>
    listInTemplate(node).map(({ name, keys, start, isOptional }) => ({
      name,
      keys,
      path,
      isOptional,
      locate: () =>
        wordSpan({ value: node.value, span: node }, { start, end: start + name.length }),
    })),
  ),
);

type Need = VariableRead & Pick<NeededVariable, 'isOptional'>;

function listInTemplate(node: StringNode): readonly Need[] {
  const parsed = isSensitive(node) ? undefined : parseTemplate(node.value);
  if (parsed === undefined || 'error' in parsed) return [];
  const needs = parsed.template.statements.flatMap(firstOf).flatMap((own) => listIn(own, false));
  if (!node.value.includes('{%')) return needs;
  const tokens = scanJinja(node.value, 'template');
  const locals = new Set(tokens.flatMap(({ kind, text }) => (kind === 'local' ? text : [])));
  return needs.filter(({ name }) => !locals.has(name));
}

/** What a statement evaluates before it chooses anything. */
function firstOf(statement: Statement): ExpressionNode | readonly ExpressionNode[] {
  if (statement.type === 'output' || statement.type === 'set') return statement.value;
  if (statement.type === 'for') return statement.iterable;
  return (statement.type === 'if' ? statement.branches[0]?.test : undefined) ?? [];
}

/** These may not use their arguments. `mandatory` shows that the variable is to be given on the command line. */
const allowsUndefined = /^(?:d|default|mandatory|ternary|(?:un)?defined|type_debug|none)$/;

function listIn(node: ExpressionNode, isOptional: boolean): readonly Need[] {
  const read = asRead(node);
  if (read !== undefined) return [{ ...read, isOptional }];
  if (node.type === 'conditional') return listIn(node.test, isOptional);
  if (node.type === 'logic') return listIn(node.left, isOptional);
  if (
    (node.type === 'filter' || node.type === 'test') &&
    allowsUndefined.test(shortName(node.name))
  )
    return listIn(node.value, isOptional || shortName(node.name) !== 'ternary');
  const callee = node.type === 'call' && node.callee.type === 'name' ? node.callee : undefined;
  return partsOf(node).flatMap((part) => (part === callee ? [] : listIn(part, isOptional)));
}
