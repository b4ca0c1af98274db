/**
 * Lists the expressions of a template that must give a list: what a `for` loops over, and what a filter for lists gets.
 * In `{{ (ports + extra) | join(',') }}`, these are `ports` and `extra`.
 */
import { listBoundNames } from '../../analysis/jinja/read-statements.js';
import { oncePerObject } from '../../base/data/memo.js';
import { shortName } from '../../formats/jinja/expressions.js';
import {
  walkExpressions,
  walkStatements,
  type JinjaNode,
  type JinjaStatement,
} from '../../formats/jinja/template-files.js';

export interface ListRead {
  readonly operand: JinjaNode;
  /** `for`, or the name of the filter. */
  readonly reader: string;
}

/** These filters take lists as arguments too. */
const combiningFilters: ReadonlySet<string> = new Set(
  'difference intersect product symmetric_difference union zip zip_longest'.split(' '),
);

/** The filters whose input must be a list. Those that are as useful for text, such as `length`, are left out. */
const listFilters: ReadonlySet<string> = new Set([
  ...combiningFilters,
  ...`batch first flatten groupby items2dict join last list map max min random reject rejectattr select selectattr
  shuffle sort subelements sum unique`.split(/\s+/),
]);

/**
 * Lists the expressions that are read as lists. One that starts with a name which the template itself sets is left out.
 */
export const listListReads = oncePerObject(
  (statements: readonly JinjaStatement[]): readonly ListRead[] => {
    const reads: ListRead[] = [];
    const locals = listBoundNames(statements);
    const add = (sum: JinjaNode, reader: string): void => {
      for (const operand of listSummands(sum))
        if (!locals.has(findBase(operand) ?? '')) reads.push({ operand, reader });
    };
    walkStatements(statements, (outer) => {
      if (outer.type === 'for') add(outer.iterable, 'for');
    });
    walkExpressions(statements, (node) => {
      if (node.type !== 'filter') return;
      const reader = shortName(node.name);
      if (listFilters.has(reader)) add(node.value, reader);
      if (combiningFilters.has(reader))
        for (const operand of node.args.positional) add(operand, reader);
    });
    return reads;
  },
);

/** Splits `a + b + c` into its operands. Each of them must be a list if the sum is. */
export function listSummands(node: JinjaNode): readonly JinjaNode[] {
  return node.type === 'binary' && node.operator === '+'
    ? [node.left, node.right].flatMap(listSummands)
    : [node];
}

/** The variable that an expression such as `shop.ports | default([])` starts with. */
function findBase(node: JinjaNode): string | undefined {
  if (node.type === 'attribute' || node.type === 'item') return findBase(node.object);
  if (node.type === 'filter') return findBase(node.value);
  if (node.type === 'conditional') return findBase(node.then);
  return node.type === 'name' ? node.name : undefined;
}
