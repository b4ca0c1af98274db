/** The iterations of a task: one for each item of its loop, or a single one without a loop. */
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { spanOf } from '../../base/source/source.js';
import { shortPluginName } from '../../base/text/ansible-names.js';
import { findEntry, type Entry, type MapNode, type Node } from '../../formats/yaml/node.js';
import { itemsOf } from '../playbooks/fields.js';
import { mapAt, textAt, undecidedAt } from '../playbooks/nodes.js';
import type { Gap } from '../playbooks/project-files.js';
import { findLoop, listLoopVariables } from '../playbooks/tasks.js';
import { knownValue, nodeOf, unknownValue, notSet, type Value } from '../playbooks/value.js';
import type { Variables } from '../playbooks/variables.js';
import { containsTemplate } from '../templates/convert-value.js';
import { withOrigin, originOfResult } from '../templates/origin.js';
import { findDoubts, withDoubt, type Overlay } from './conditions.js';
import { findFirst, follow } from './find-files.js';
import type { Doubts, TaskStep } from './trace.js';

export interface Iteration {
  /** Counts from 0. The candidates of `with_first_found` share one, since only one of them is taken. */
  readonly index: number;
  /** The item and its index, if there is a loop. */
  readonly vars?: MapNode;
  /** True if the item may not be in the loop. */
  readonly isGuess: boolean;
  /** Set if the loop is not known, so that this stands for any number of items. It is the value of each. */
  readonly anyItem?: Value;
  /** Set beside the candidates of `with_first_found`, if there may be others. */
  readonly gap?: Gap | undefined;
}

/** A longer loop counts as not known. */
const maxItems = 500;

const withoutLoop: readonly Iteration[] = [{ index: 0, isGuess: false }];

export function listIterations(step: TaskStep, ofTask: Variables): readonly Iteration[] {
  const loop = findLoop(step.task);
  if (loop === undefined) return withoutLoop;
  // Ansible evaluates the loop before it gives `ansible_host` its default.
  const variables = ofTask.overlay((name) =>
    name === 'ansible_host' && ofTask.read(name) === notSet
      ? unknownValue('fact', loop)
      : undefined,
  );
  const [item = '', counter] = listLoopVariables(step.task);
  const toIteration = (value: Node, index: number, isGuess: boolean): Iteration => {
    const number: Node =
      value.kind === 'unknown' && isGuess ? value : { ...spanOf(loop), kind: 'int', value: index };
    const vars = mapAt(loop.value, [
      [item, value],
      ...(counter ? [[counter, number] as const] : []),
    ]);
    return { index, vars, isGuess };
  };
  const any = toIteration(undecidedAt(loop.value), 0, true);
  const located = findFirst(step, variables, loop);
  if (located !== undefined) {
    const { paths, isKnown, gap } = located;
    const candidates = paths.map((path) => toIteration(textAt(loop.value, path), 0, !isKnown));
    return gap ? [...candidates, { ...any, gap }] : candidates;
  }
  const items = listItems(loop, variables);
  if (items !== undefined && items.length <= maxItems)
    return items.map((value, index) => toIteration(value, index, false));
  const whole = variables.evaluate(loop.value);
  const isOpen = whole.kind !== 'unknown' || /^(?:template|order)$/.test(whole.cause);
  return [{ ...any, anyItem: isOpen ? unknownValue('input', loop) : whole }];
}

export function overlayOf({ vars, anyItem }: Iteration): Overlay | undefined {
  if (vars === undefined) return undefined;
  return (name) => {
    const value = findEntry(vars, name)?.value;
    if (value?.kind === 'unknown') return anyItem ?? unknownValue('input', value);
    return value && knownValue(value);
  };
}

export function withItem(variables: Variables, iteration: Iteration): Variables {
  const overlay = overlayOf(iteration);
  return overlay ? variables.overlay(overlay) : variables;
}

/** Whether the task runs in this iteration. */
export function findDoubtsIn(
  step: TaskStep,
  host: string,
  iteration: Iteration,
  overlay = overlayOf(iteration),
): Doubts {
  const doubts = findDoubts(step, host, overlay);
  return doubts && iteration.isGuess ? withDoubt(doubts) : doubts;
}

function listItems({ key, value }: Entry, variables: Variables): readonly Node[] | undefined {
  const kind = key === 'loop' ? 'list' : shortPluginName(key.slice('with_'.length));
  if (!/^(?:dict|list|items)$/.test(kind)) return undefined;
  const whole = evaluateParts(variables, value);
  if (isSensitive(whole)) return undefined;
  if (kind === 'dict') {
    const origin = originOfResult(whole);
    const keepOrigin = (name: Node): Node => (origin ? withOrigin(name, origin) : name);
    const entries = whole.kind === 'map' ? whole.entries : undefined;
    return entries?.map((entry) =>
      mapAt(entry, [
        ['key', keepOrigin(textAt(entry, entry.key))],
        ['value', entry.value],
      ]),
    );
  }
  const isOneItem = kind === 'items' && whole.kind === 'string' && !containsTemplate(whole);
  if (whole.kind !== 'list' && !isOneItem) return undefined;
  const items = itemsOf(whole);
  if (kind === 'list') return items;
  const mayBeList = (item: Node): boolean =>
    item.kind === 'string' && /^\{[{%](?!.*\}\}.).*[%}]\}$/s.test(item.value);
  return items.some(mayBeList)
    ? undefined
    : items.flatMap((item) => (item.kind === 'list' ? item.items : item));
}

/**
 * One part that is not known leaves the others known. An item that is a text then stays as it is written,
 * so that its fixed text still counts in a name.
 */
function evaluateParts(variables: Variables, written: Node, depth = 0): Node {
  const result = nodeOf(variables.compute(written));
  if (result !== undefined && originOfResult(result)?.readsHidden !== true) return result;
  const node = depth === 0 ? follow(variables, written) : written;
  // Evaluated part by part, one secret does not hide the other items.
  if (result !== undefined && node.kind !== 'list' && node.kind !== 'map') return result;
  const evaluate = (part: Node): Node => evaluateParts(variables, part, depth + 1);
  if (isSensitive(node)) return node;
  if (node.kind === 'list') return { ...node, items: node.items.map(evaluate) };
  if (node.kind === 'map')
    return {
      ...node,
      entries: node.entries.map((one) => ({ ...one, value: evaluate(one.value) })),
    };
  return depth < 2 ? node : undecidedAt(node);
}
