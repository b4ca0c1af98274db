/**
 * Words the conditions that only a run decides about a task, for the user. Each text continues "it runs if …", such as
 * `ansible_os_family == "Debian"` or "its handler is notified".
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
  readonly written: string;
  /** Set for the doubts that are not a `when`, so that a caller can word them in its own way. */
  readonly kind?: 'play' | 'handler' | 'never' | 'meta' | 'repeat' | 'rescue' | 'once' | 'choice';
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
  // Without doubts, only the tags of the play can give a reason, so the steps around this one are mostly skipped.
  const chain = doubts.length === 0 && !needsTags(step.play.node) ? [] : listChain(step);
  const around = chain.flatMap((outer, index) => {
    const inner = chain[index + 1];
    // The condition that `outer` adds for the steps inside it. Only that of an include has `isOnlyWay`.
    const entry = inner?.scope.conditions[outer.scope.conditions.length];
    const isOpen = inner !== undefined && entry?.isOnlyWay !== undefined && doubts.includes(entry);
    return [
      ...listReasons(outer),
      ...(isOpen ? describeInclude(outer, inner, entry.isOnlyWay(host)) : []),
    ];
  });
  // `ownDoubt` stands for any doubt about the task itself.
  const ownWhen = doubts.includes(ownDoubt) ? itemsAt(step.node, 'when') : [];
  return [
    ...listDoubtsOfPlay(step, host),
    ...(doubts.some(({ reason }) => reason === 'repeated role')
      ? [{ kind: 'repeat', written: 'its role has not run yet' } as const]
      : []),
    ...around,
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
  // Only the inner step has the item.
  const reader = outer.task && findLoop(outer.task) ? inner : outer;
  const when = itemsAt(outer.task?.node, 'when').map((node) => fromWhen(node, reader));
  if (isOnlyWay) return when;
  const name = inner.kind === 'role' ? inner.use?.role.name : basename(inner.path ?? '');
  return [...when, { kind: 'choice', written: `the run includes ${name ?? ''}`, include: outer }];
}

function listDoubtsOfPlay(
  { scope, hasEnded, mayHaveLeftRole, isHandler }: Step,
  host: string,
): readonly Doubt[] {
  return [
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
 * The doubts that come from the `rescue` and the tags of one step. The tasks before a `rescue` are taken to run, like any
 * task that follows one which may fail.
 */
function listReasons(step: Step): readonly Doubt[] {
  const { task, run, isHandler } = step;
  const isRescue = task?.blocks.some(
    (block, depth) => task.parts[depth] === nodeAt(block, 'rescue'),
  );
  const tags =
    task === undefined || isHandler || task.action.startsWith('import_') ? [] : listTags(step);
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
