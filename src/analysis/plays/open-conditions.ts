/**
 * Puts into words the *doubts* about a task: the conditions for it that only a run decides. Each text continues "it
 * runs if …", such as `ansible_os_family == "Debian"` or "its handler is notified".
 *
 * A *step* is a task, or the start of a play, role or file. Its scope has the conditions that it inherits, outermost
 * first.
 */
import { needsTags, findLoop } from '../playbooks/tasks.js';
import { isSelected, listTags } from './tags.js';
import { basename } from 'node:path';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { itemsAt, textOf } from '../playbooks/fields.js';
import { ownDoubt } from './conditions.js';
import type { Condition, Step, Viewpoint } from './trace.js';

export interface Doubt {
  /** The text for the user. */
  readonly written: string;
  /** Set for the doubts that are not a `when`, so that a caller can word them in its own way. */
  readonly kind?: 'play' | 'handler' | 'never' | 'meta' | 'repeat' | 'rescue' | 'once' | 'choice';
  /** A `when`, and the step whose variables it reads. */
  readonly when?: { readonly node: Node; readonly step: Step };
  /** For the kind `choice`: the include, which may lead to another file or role instead. */
  readonly include?: Step;
}

/**
 * Describes the `doubts` that `findDoubts` has given for a step and host. The `when`s are not evaluated here, so the
 * caller may still find that one of them holds, or fails for an item of a loop.
 */
export function describeDoubts(
  { step, host }: Viewpoint,
  doubts: readonly Condition[],
): readonly Doubt[] {
  // Without doubts, the steps around this one add nothing, unless the play itself needs `--tags`.
  const chain = doubts.length === 0 && !needsTags(step.play.node) ? [] : listChain(step);
  const ofChain = chain.flatMap((outer, index) => {
    const inner = chain[index + 1];
    // The condition that `outer` adds for the steps inside it. Only that of an include has `isOnlyWay`, which says
    // whether a host gets to exactly this file or role if the `when` of the include holds.
    const addedCondition = inner?.scope.conditions[outer.scope.conditions.length];
    const isUndecidedInclude =
      inner !== undefined &&
      addedCondition?.isOnlyWay !== undefined &&
      doubts.includes(addedCondition);
    return [
      ...listDoubtsOfRescueAndTags(outer),
      ...(isUndecidedInclude ? describeInclude(outer, inner, addedCondition.isOnlyWay(host)) : []),
    ];
  });
  // `ownDoubt` stands for any doubt about the task itself.
  const ownWhen = doubts.includes(ownDoubt) ? itemsAt(step.node, 'when') : [];
  return [
    ...listDoubtsOfPlay(step, host),
    ...(doubts.some(({ reason }) => reason === 'repeated role')
      ? [{ kind: 'repeat', written: 'its role has not run yet' } as const]
      : []),
    ...ofChain,
    ...[...doubts.flatMap(({ when = [] }) => when), ...ownWhen].map((node) => fromWhen(node, step)),
  ];
}

export function fromWhen(node: Node, step: Step): Doubt {
  return {
    written: (node.kind === 'bool' ? String(node.value) : (textOf(node) ?? ''))
      .trim()
      .replaceAll(/\s+/g, ' '),
    when: { node, step },
  };
}

/** `inner` is the start of the file or role that the task `outer` may include. */
function describeInclude(outer: Step, inner: Step, isOnlyWay: boolean): readonly Doubt[] {
  // The `when` of an include with a loop may read the item, which only the inner step has.
  const reader = outer.task && findLoop(outer.task) ? inner : outer;
  const when = itemsAt(outer.task?.node, 'when').map((node) => fromWhen(node, reader));
  if (isOnlyWay) return when;
  const name = inner.kind === 'role' ? inner.use?.role.name : basename(inner.path ?? '');
  return [...when, { kind: 'choice', written: `the run includes ${name ?? ''}`, include: outer }];
}

/** The doubts about whether the host is in the play, whether a `meta` task ends it first, and about being a handler. */
function listDoubtsOfPlay(
  { scope, hasEnded, mayHaveLeftRole, isHandler }: Step,
  host: string,
): readonly Doubt[] {
  return [
    // The first condition is the play itself, and `enters` gives its doubts for a host.
    ...(scope.conditions[0]?.enters?.(host)?.length
      ? [{ kind: 'play', written: 'the play runs on the host' } as const]
      : []),
    ...(hasEnded?.(host) === 'may' || mayHaveLeftRole
      ? [{ kind: 'meta', written: 'no `meta` task skips it' } as const]
      : []),
    ...(isHandler ? [{ kind: 'handler', written: 'its handler is notified' } as const] : []),
  ];
}

/**
 * The doubts of a task that stands in a `rescue`, or that runs only with some tags. The tasks of the `block` itself get
 * no doubt, although an earlier one may fail.
 */
function listDoubtsOfRescueAndTags(step: Step): readonly Doubt[] {
  const { task, run, isHandler } = step;
  const isRescue = task?.blocks.some(
    (block, depth) => task.parts[depth] === nodeAt(block, 'rescue'),
  );
  const tags =
    task === undefined || isHandler || task.action.startsWith('import_') ? [] : listTags(step);
  // With the `flags` of a command line, `isSelected` judges the tag `never`.
  const isNever =
    run.interpreter.flags === undefined && tags.includes('never') && !tags.includes('always');
  return [
    ...(isRescue === true
      ? [{ kind: 'rescue', written: 'a task of its block fails' } as const]
      : []),
    ...(isNever ? [{ kind: 'never', written: '--tags names it' } as const] : []),
    ...(isSelected(step) === 'may' ? [{ written: 'its tags are selected' }] : []),
  ];
}

/** The steps that lead to a step, outermost first, and the step itself. */
export function listChain(step: Step): readonly Step[] {
  const chain = [step];
  for (let outer = step.parent; outer !== undefined; outer = outer.parent) chain.push(outer);
  return chain.reverse();
}
