/** Visits all statements and expressions of a template, also those in macros and blocks. */
import type { FileStatement, Node, Statement } from '../nodes.js';
import { bodiesOf, expressionsOf, partsOf } from '../parts.js';

/** Visits a statement before those in its body. */
export function walkStatements(
  statements: readonly Statement[],
  visit: (statement: Statement) => void,
): void {
  for (const outer of statements) {
    visit(outer);
    if (outer.type !== 'of file') walkStatements(bodiesOf(outer), visit);
    else if ('body' in outer.statement) walkStatements(outer.statement.body, visit);
  }
}

/** Visits an expression before its parts. One that stands directly in a statement has no `parent`. */
export function walkExpressions(
  statements: readonly Statement[],
  visit: (node: Node, parent: Node | undefined) => void,
): void {
  const walk = (node: Node, parent: Node | undefined): void => {
    visit(node, parent);
    for (const part of partsOf(node)) walk(part, node);
  };
  walkStatements(statements, (outer) => {
    const nodes = outer.type === 'of file' ? listOfFile(outer.statement) : expressionsOf(outer);
    for (const node of nodes) walk(node, undefined);
  });
}

function listOfFile(statement: FileStatement): readonly Node[] {
  if ('file' in statement) return [statement.file];
  if (statement.type === 'set attribute') return [statement.object, statement.value];
  const fallbacks = statement.parameters.flatMap(({ fallback }) => fallback ?? []);
  return 'call' in statement ? [...fallbacks, statement.call] : fallbacks;
}
