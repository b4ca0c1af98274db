/** What only a run decides about whether a task runs, in words that continue "if …". */
import { basename } from 'node:path';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { itemsOf, textOf, stringsIn } from '../playbooks/fields.js';
import { isFixed } from './actions/include.js';
import { ownDoubt, hasFlag } from './conditions.js';
import type { Condition, Step, Viewpoint } from './trace.js';

export interface Doubt {
  readonly written: string;
  /** A `when`, and the step whose variables it reads. */
  readonly when?: { readonly node: Node; readonly step: Step };
  /** An include that may lead elsewhere. */
  readonly include?: Step;
}

/** `doubts` are those that `findDoubts` gives for the step. A `when` among the results may still hold, or fail for an item. */
export function describeDoubts(
  { step, host }: Viewpoint,
  doubts: readonly Condition[],
): readonly Doubt[] {
  const chain = doubts.length === 0 ? [] : listChain(step);
  const around = chain.flatMap((outer, index) => {
    const inner = chain[index + 1];
    const entry = inner?.scope.conditions[outer.scope.conditions.length];
    const isOpen = inner !== undefined && entry?.enters !== undefined && doubts.includes(entry);
    return [...listReasons(outer).map(fromWords), ...(isOpen ? describeInclude(outer, inner) : [])];
  });
  const own = doubts.includes(ownDoubt) ? itemsOf(nodeAt(step.node, 'when')) : [];
  return [
    ...listDoubtsOfPlay(step, host).map(fromWords),
    ...around,
    ...[...doubts.flatMap(({ when = [] }) => when), ...own].map((node) => fromWhen(node, step)),
  ];
}

function fromWords(written: string): Doubt {
  return { written };
}

function fromWhen(node: Node, step: Step): Doubt {
  return { written: (textOf(node) ?? '').trim().replaceAll(/\s+/g, ' '), when: { node, step } };
}

/** `inner` is the start of the file or role that the task `outer` may include. */
function describeInclude(outer: Step, inner: Step): readonly Doubt[] {
  const when = itemsOf(nodeAt(outer.task?.node, 'when')).map((node) => fromWhen(node, inner));
  const isGuess = inner.scope.conditions[outer.scope.conditions.length]?.isGuess === true;
  if (!isGuess && !mayVary(outer)) return when;
  const name = inner.kind === 'role' ? inner.use?.role.name : basename(inner.path ?? '');
  return [...when, { written: `the run includes ${name ?? ''}`, include: outer }];
}

function listDoubtsOfPlay(
  { scope, hasEnded, mayHaveLeftRole, isHandler }: Step,
  host: string,
): readonly string[] {
  return [
    ...(scope.conditions[0]?.enters?.(host)?.length ? ['the play runs on the host'] : []),
    ...(hasEnded?.(host) === 'may' || mayHaveLeftRole ? ['no `meta` task skips it'] : []),
    ...(isHandler ? ['its handler is notified'] : []),
  ];
}

/** The steps that lead to a step, outermost first, and the step itself. */
function listChain(step: Step): readonly Step[] {
  return step.parent === undefined ? [step] : [...listChain(step.parent), step];
}

/** A task before a `rescue` is taken to run, like any other task that follows one which may fail. */
function listReasons({ task, node, scope }: Step): readonly string[] {
  const isRescue = task?.blocks.some(
    (block, depth) => task.parts[depth] === nodeAt(block, 'rescue'),
  );
  const tags = [...scope.keywords, node].flatMap((one) => stringsIn(itemsOf(nodeAt(one, 'tags'))));
  return [
    ...(isRescue === true ? ['a task of its block fails'] : []),
    ...(tags.some((tag) => /\bnever\b/.test(tag)) ? ['--tags names it'] : []),
  ];
}

function mayVary(step: Step): boolean {
  return step.task !== undefined && (!isFixed(step.task) || hasFlag(step, 'run_once'));
}
