/** Evaluates a value with templates for each task that reads it, since a role or task may replace what they read. */
import type { ListTasks, OpenStep, Task } from '../../../ansible/analysis/plays/with-tasks.js';
import { containsTemplate } from '../../../ansible/templates/convert-value.js';
import { evaluateValue } from '../../../ansible/templates/evaluate-value.js';
import { oncePerObject } from '../../../base/data/memo.js';
import { isSensitive } from '../../../base/secrecy/secrecy.js';
import { findEntry, type Node } from '../../../formats/yaml/node.js';
import { safeName } from '../../../inventory/model/safe-name.js';
import type { ResolvedHost } from '../../../inventory/resolve/resolved-host.js';
import type { PlayResult, ReadResult, VariableRead } from './explain-plays.js';
import { resultData, resultText, toBrief } from './result-text.js';

/** The readers of one value that are evaluated. */
const maxEvaluated = 100;

export interface ReadQuestion {
  readonly host: ResolvedHost;
  readonly keys: readonly string[];
  readonly results: readonly PlayResult[];
  /** The step that gives the explanation above the plays, unless the inventory does. */
  readonly head: VariableRead['step'] | undefined;
}

export function withReadResults(
  { host, keys, results, head }: ReadQuestion,
  listTasks: ListTasks,
  openStep: OpenStep,
): readonly PlayResult[] {
  const evaluate = ({ evaluator, scope }: Task): Omit<ReadResult, 'isShown'> | undefined => {
    const [name = '', ...below] = keys;
    const node = below.reduce(
      childAt,
      scope.variables.get(name) ?? scope.variables.get(safeName(name)),
    );
    if (node === undefined || isSensitive(node) || !containsTemplate(node)) return undefined;
    const result = { ...evaluateValue(evaluator, scope, { node, path: keys }), reads: undefined };
    const isOpen =
      result.notes.some(({ kind }) => kind === 'setter') && result.obstacles.length === 0;
    return {
      text: resultText(result) + (isOpen ? ', unless a task sets what it reads' : ''),
      data: resultData(result),
      brief: toBrief(result),
    };
  };
  const shown = new Set(
    (head ? [openStep(head, host)] : listTasks(host)).map((task) => evaluate(task)?.text),
  );
  const resultAt = oncePerObject((step: VariableRead['step']): ReadResult | undefined => {
    const result = evaluate(openStep(step, host));
    return result && { ...result, isShown: shown.size === 1 && shown.has(result.text) };
  });
  return results.map((own) => ({
    ...own,
    reads: own.reads.map((read, index) => {
      const result = index < maxEvaluated ? resultAt(read.step) : undefined;
      return result ? { ...read, result } : read;
    }),
  }));
}

function childAt(node: Node | undefined, key: string): Node | undefined {
  return node?.kind === 'map' && !isSensitive(node) ? findEntry(node, key)?.value : undefined;
}
