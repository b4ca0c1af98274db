/** Helpers for traversing the syntax tree of an expression or template. */
import type { CallArguments, Node, Statement } from './nodes.js';

/** Returns a node's direct children. */
export function partsOf(node: Node): readonly Node[] {
  switch (node.type) {
    case 'constant':
    case 'name':
      return [];
    case 'list':
    case 'tuple':
      return node.items;
    case 'concat':
      return node.parts;
    case 'dict':
      return node.pairs.flatMap(({ key, value }) => [key, value]);
    case 'attribute':
      return [node.object];
    case 'item':
      return [node.object, node.key];
    case 'slice':
      return present([node.object, node.from, node.to, node.step]);
    case 'call':
      return [node.callee, ...argumentsOf(node.args)];
    case 'filter':
    case 'test':
      return [node.value, ...argumentsOf(node.args)];
    case 'unary':
      return [node.operand];
    case 'binary':
    case 'logic':
      return [node.left, node.right];
    case 'compare':
      return [node.first, ...node.rest.map((comparison) => comparison.operand)];
    case 'conditional':
      return present([node.test, node.then, node.otherwise]);
  }
}

export function argumentsOf(args: CallArguments): Node[] {
  return present([
    ...args.positional,
    ...args.named.map((argument) => argument.value),
    args.star,
    args.starStar,
  ]);
}

/** The outermost expressions of statements, including those in their bodies. */
export function expressionsIn(statements: readonly Statement[]): readonly Node[] {
  return statements.flatMap((statement) => [
    ...expressionsOf(statement),
    ...expressionsIn(bodiesOf(statement)),
  ]);
}

/** The expressions of a statement itself, without those in its bodies. */
export function expressionsOf(statement: Statement): readonly Node[] {
  switch (statement.type) {
    case 'text':
    case 'set block':
    case 'of file':
      return [];
    case 'output':
    case 'set':
      return [statement.value];
    case 'if':
      return present(statement.branches.map((branch) => branch.test));
    case 'for':
      return present([statement.iterable, statement.condition]);
  }
}

/** The statements inside a statement. */
export function bodiesOf(statement: Statement): readonly Statement[] {
  switch (statement.type) {
    case 'text':
    case 'output':
    case 'set':
    case 'of file':
      return [];
    case 'set block':
      return statement.body;
    case 'if':
      return statement.branches.flatMap((branch) => branch.body);
    case 'for':
      return [...statement.body, ...(statement.otherwise ?? [])];
  }
}

function present(nodes: readonly (Node | undefined)[]): Node[] {
  return nodes.filter((node) => node !== undefined);
}

/** The operands of a chain such as `a and b and c`. */
export function listOperands(node: Node, operator: 'and' | 'or'): readonly Node[] {
  return node.type === 'logic' && node.operator === operator
    ? [...listOperands(node.left, operator), ...listOperands(node.right, operator)]
    : [node];
}
