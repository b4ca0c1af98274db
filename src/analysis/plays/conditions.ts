/** Whether a step runs for a host: the conditions that it inherits, its own `when`, and what can end a play. */
import { isSelected } from './tags.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { flagOf, itemsOf } from '../playbooks/fields.js';
import { isOptional, maySetNothing } from '../playbooks/tasks.js';
import { lowest, type Value, type Verdict } from '../playbooks/value.js';
import type { Variables } from '../playbooks/variables.js';
import { variablesAt } from './read.js';
import type { Condition, Doubts, Scope, Step } from './trace.js';

/** A doubt of the step's own, which no reader shares. */
export const ownDoubt: Condition = { depth: -1 };

export const noDoubts: readonly Condition[] = [];

export function withCondition(scope: Scope, condition: Omit<Condition, 'depth'>): Scope {
  const { conditions } = scope;
  return { ...scope, conditions: [...conditions, { ...condition, depth: conditions.length }] };
}

/** For the tasks that inherit the keywords of a block, an import, a role's entry or `apply`. */
export function withKeywords(outer: Scope, node: Node): Scope {
  if (node.kind !== 'map') return outer;
  const when = itemsOf(nodeAt(node, 'when'));
  const scope = { ...outer, keywords: [...outer.keywords, node] };
  const tagged = isOptional(node)
    ? withCondition(scope, maySetNothing(node) ? {} : { reason: 'tags' })
    : scope;
  return when.length === 0 ? tagged : withCondition(tagged, { when });
}

/** The innermost value of a keyword such as `run_once`. */
export function findKeyword({ scope, task }: Step, key: string): Node | undefined {
  return (
    nodeAt(task?.node, key) ??
    nodeAt(
      scope.keywords.findLast((node) => nodeAt(node, key)),
      key,
    )
  );
}

export function hasFlag(step: Step, key: string): boolean {
  return flagOf(findKeyword(step, key)) === true;
}

/** Whether a host gets into the play and the includes around a step. No `when` is checked again. */
export function findEntryDoubts({ scope }: Pick<Step, 'scope'>, host: string): Doubts {
  const { conditions } = scope;
  const doubts = new Set<Condition>();
  for (const { enters } of conditions) {
    const more = enters ? enters(host) : noDoubts;
    if (more === undefined) return undefined;
    for (const doubt of more) doubts.add(doubt);
  }
  return doubts.size === 0 ? noDoubts : [...doubts];
}

/** What a task has in one iteration of its loop, above all other variables. */
export type Overlay = (name: string) => Value | undefined;

/** Whether a task runs for a host, with these variables. */
export function findDoubts(step: Step, host: string, overlay?: Overlay): Doubts {
  const entry = isSelected(step) === 'no' ? undefined : findEntryDoubts(step, host);
  const ended = entry && (step.hasEnded?.(host) ?? 'no');
  if (entry === undefined || ended === 'yes') return undefined;
  const { conditions } = step.scope;
  // A later task of the same play knows that the host has gone on.
  const doubts = new Set([...entry, ...(ended === 'may' ? conditions.slice(0, 1) : [])]);
  const open = (isTesting: boolean): Variables => {
    const variables = variablesAt({ step, host, isTesting });
    return overlay ? variables.overlay(overlay) : variables;
  };
  let testing: Variables | undefined;
  for (const condition of conditions) {
    if (
      condition.enters !== undefined ||
      (condition.reason === 'tags' && step.run.interpreter.flags)
    )
      continue;
    const verdict = condition.when ? decideAll((testing ??= open(true)), condition.when) : 'may';
    if (verdict === 'no') return undefined;
    if (verdict === 'may') doubts.add(condition);
  }
  const verdict = decideOwn(step, () => open(false));
  if (verdict === 'no') return undefined;
  if (verdict === 'may') doubts.add(ownDoubt);
  return doubts.size === 0 ? noDoubts : [...doubts];
}

function decideOwn(step: Step, openVariables: () => Variables): Verdict {
  const { task, mayHaveLeftRole } = step;
  const when = itemsOf(nodeAt(task?.node, 'when'));
  const isOpen = step.run.interpreter.flags ? maySetNothing : isOptional;
  const isSure = !mayHaveLeftRole && !(task && isOpen(task.node)) && isSelected(step) === 'yes';
  return lowest(
    when.length === 0 ? 'yes' : decideAll(openVariables(), when, hasFlag(step, 'ignore_errors')),
    isSure ? 'yes' : 'may',
  );
}

function decideAll(
  variables: Variables,
  conditions: readonly Node[],
  ignoresErrors = false,
): Verdict {
  let verdict: Verdict = 'yes';
  for (const condition of conditions) {
    verdict = lowest(verdict, variables.decide(condition, ignoresErrors));
    if (verdict === 'no') break;
  }
  return verdict;
}

export function withDoubt(doubts: NonNullable<Doubts>, doubt = ownDoubt): NonNullable<Doubts> {
  return doubts.includes(doubt) ? doubts : [...doubts, doubt];
}

export function toVerdict(doubts: Doubts): Verdict {
  if (doubts === undefined) return 'no';
  return doubts.length === 0 ? 'yes' : 'may';
}

/** Equal for equal doubts of one step. */
export function keyOfDoubts(doubts: Doubts): string {
  return doubts?.map(({ depth }) => depth).join() ?? 'no';
}
