/**
 * Lists the places where a condition reads what may be a registered result, for `misread-results.ts`:
 *
 *     probe is failed     # asks for the outcome `failed`
 *     probe.changed       # asks for the outcome `changed`
 *     probe or forced     # takes the whole result as true or false
 */
import { stringOf } from '../../formats/jinja/expressions.js';
import { readAccess } from '../../analysis/jinja/read-access.js';
import { shortPluginName } from '../../base/text/ansible-names.js';
import {
  walkExpressions,
  type JinjaNode,
  type JinjaStatement,
} from '../../formats/jinja/template-files.js';
import { collectFromExpressions } from '../../analysis/jinja/parse-code.js';

/** The keys of a result that `failed_when` and `changed_when` decide. */
export type Outcome = 'failed' | 'changed';

export interface ResultRead {
  readonly name: string;
  /** The expression that reads it. */
  readonly node: JinjaNode;
  /** What the condition asks about. `whole` means that the result itself is an operand of `or`. */
  readonly asks: Outcome | 'whole';
}

const outcomeOfTest: ReadonlyMap<string, Outcome> = new Map([
  ['failed', 'failed'],
  ['failure', 'failed'],
  ['succeeded', 'failed'],
  ['success', 'failed'],
  ['successful', 'failed'],
  ['changed', 'changed'],
  ['change', 'changed'],
]);

export function listResultReads(statements: readonly JinjaStatement[]): readonly ResultRead[] {
  const reads = collectFromExpressions(
    statements,
    (node, parent): ResultRead | [] =>
      readTest(node) ?? readSelection(node) ?? readKey(node, parent) ?? [],
  );
  const operands = statements.flatMap((statement) =>
    statement.type === 'output' ? listWholeOperands(statement.value, false) : [],
  );
  return [...reads, ...operands];
}

/**
 * Whether a read leaves the decision to the rest of its condition, if the outcome never happens. That is so for
 * `probe is failed or …` and `probe is succeeded and …`. The items of a list of conditions are joined by `and`.
 */
export function isNeutral({ node }: ResultRead, statements: readonly JinjaStatement[]): boolean {
  const parents = new Map<JinjaNode, JinjaNode | undefined>();
  walkExpressions(statements, (part, parent) => parents.set(part, parent));
  // What the read gives if the outcome never happens: only `succeeded`, `success` and `successful` are true then.
  let isTrue = node.type === 'test' && shortPluginName(node.name).startsWith('succe');
  // Go outwards past filters such as `| bool`, and past each `not`, which turns the value over.
  let outer = parents.get(node);
  for (; outer?.type === 'unary' || outer?.type === 'filter'; outer = parents.get(outer))
    if (outer.type === 'unary') isTrue = !isTrue;
  // The read is the whole condition, so only the `and` of a list can join it to others.
  if (outer === undefined) return isTrue;
  // `true and rest` and `false or rest` both give `rest`.
  return outer.type === 'logic' && isTrue === (outer.operator === 'and');
}

/**
 * Returns `probe` for `probe.results`, which holds the results of a loop. The filters `default` and `list` may follow.
 */
export function findLoopedResult(node: JinjaNode): string | undefined {
  if (node.type === 'filter' && /^(?:d|default|list)$/.test(node.name))
    return findLoopedResult(node.value);
  const [name, key, ...more] = listWords(node);
  return key === 'results' && more.length === 0 ? name : undefined;
}

/** Reads a test such as `probe is failed`. */
function readTest(node: JinjaNode): ResultRead | undefined {
  if (node.type !== 'test') return undefined;
  const [name, ...keys] = listWords(node.value);
  return keys.length === 0 ? toRead(name, node, shortPluginName(node.name)) : undefined;
}

/** Reads `probe.results | select('failed')` and `probe.results | selectattr('failed')`. */
function readSelection(node: JinjaNode): ResultRead | undefined {
  if (node.type !== 'filter' || !/^(?:select|reject)(?:attr)?$/.test(node.name)) return undefined;
  const [word = '', test = ''] = node.args.positional.map(stringOf);
  return test.endsWith('defined') ? undefined : toRead(findLoopedResult(node.value), node, word);
}

/**
 * Reads a key such as `probe.failed`. `probe.failed is defined` and `'failed' in probe` do not count: they ask whether
 * the task was skipped.
 */
function readKey(node: JinjaNode, parent: JinjaNode | undefined): ResultRead | undefined {
  if (node.type === 'compare' || (parent?.type === 'test' && parent.name.endsWith('defined')))
    return undefined;
  const [name, key, ...more] = listWords(node);
  const isOutcome = (key === 'failed' || key === 'changed') && more.length === 0;
  return isOutcome ? toRead(name, node, key) : undefined;
}

function toRead(name: string | undefined, node: JinjaNode, word: string): ResultRead | undefined {
  const asks = outcomeOfTest.get(word);
  return name === undefined || asks === undefined ? undefined : { name, node, asks };
}

/**
 * The bare names that an `or` takes as truth values. `probe` in `(probe or {}).rc` is none, since that `or` picks a
 * value.
 */
function listWholeOperands(node: JinjaNode, isOperand: boolean): readonly ResultRead[] {
  if (node.type === 'name') return isOperand ? [{ name: node.name, node, asks: 'whole' }] : [];
  if (node.type === 'logic')
    return [node.left, node.right].flatMap((side) =>
      listWholeOperands(side, node.operator === 'or'),
    );
  if (node.type === 'unary') return listWholeOperands(node.operand, false);
  if (node.type === 'conditional') return listWholeOperands(node.test, false);
  const isJudged = node.type === 'test' || (node.type === 'filter' && node.name === 'bool');
  return isJudged ? listWholeOperands(node.value, false) : [];
}

/** A variable and its keys. The result of another host is left out, since other tasks may have run there. */
function listWords(node: JinjaNode): readonly (string | undefined)[] {
  const access = readAccess(node);
  return access?.through === 'name' ? access.steps.map(({ word }) => word) : [];
}
