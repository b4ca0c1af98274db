/**
 * Decides whether a task runs for a host, from the conditions that it inherits, its own `when` and tags, and the `meta`
 * tasks that can end a play. The answer is a list of *doubts*, the conditions that only a run decides:
 *
 *     when: true                           []            it runs
 *     when: false                          undefined     it does not run
 *     when: ansible_memtotal_mb > 4000     [ownDoubt]    it may run
 *
 * A *step* is a task at one place in the run of a play. Its *scope* has the conditions and keywords that it inherits,
 * outermost first. A condition with `enters` is the play or an include, which a host enters once. A condition with
 * `when` comes from a block, an import or a role, and is checked again at each task.
 */
import { isSelected } from './tags.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { flagOf, itemsAt } from '../playbooks/fields.js';
import { isOptional, maySetNothing } from '../playbooks/tasks.js';
import { lowest, type Value, type Verdict } from '../playbooks/value.js';
import type { Variables } from '../playbooks/variables.js';
import { variablesAt } from './read.js';
import type { Condition, Doubts, Scope, Step } from './trace.js';
import type { ByHost } from './by-host.js';
import type { Gap } from '../playbooks/project-files.js';

/**
 * Stands for any doubt about a single task, such as its own `when`. A later step that inherits the same condition as an
 * earlier one can take that condition as true, but never this one.
 */
export const ownDoubt: Condition = { depth: -1 };

export const noDoubts: readonly Condition[] = [];

export function withCondition(scope: Scope, condition: Omit<Condition, 'depth'>): Scope {
  const { conditions } = scope;
  return { ...scope, conditions: [...conditions, { ...condition, depth: conditions.length }] };
}

/** The scope of the tasks that inherit the keywords of a block, an import, the entry of a role or `apply`. */
export function withKeywords(outer: Scope, node: Node): Scope {
  if (node.kind !== 'map') return outer;
  const when = itemsAt(node, 'when');
  const scope = { ...outer, keywords: [...outer.keywords, node] };
  // `isOptional` is true if the tasks may have no effect although their `when` holds. That adds a condition which is
  // always a doubt. If the cause is a `failed_when` or `run_once` (`maySetNothing`), the condition is empty. Otherwise
  // the cause is a tag such as `never`, and the reason `tags` lets `findDoubts` leave it to the command line.
  const outsideWhen = isOptional(node)
    ? withCondition(scope, maySetNothing(node) ? {} : { reason: 'tags' })
    : scope;
  return when.length === 0 ? outsideWhen : withCondition(outsideWhen, { when });
}

/** The innermost value of a keyword such as `run_once`. */
export function findKeyword({ scope, task }: Step, key: string): Node | undefined {
  const owner = [...scope.keywords, task?.node].findLast((node) => nodeAt(node, key));
  return nodeAt(owner, key);
}

export function hasFlag(step: Step, key: string): boolean {
  return flagOf(findKeyword(step, key)) === true;
}

/** The doubts whether a host gets into the play and the includes around a step. No `when` is checked again. */
export function findEntryDoubts({ scope }: Pick<Step, 'scope'>, host: string): Doubts {
  const { conditions } = scope;
  const doubts = new Set<Condition>();
  for (const { enters } of conditions) {
    const doubtsOfEntry = enters ? enters(host) : noDoubts;
    if (doubtsOfEntry === undefined) return undefined;
    for (const doubt of doubtsOfEntry) doubts.add(doubt);
  }
  return doubts.size === 0 ? noDoubts : [...doubts];
}

/** Whether a host may get into the play and the includes around a step. */
export function mayReach(step: Pick<Step, 'scope'>, host: string): boolean {
  return findEntryDoubts(step, host) !== undefined;
}

/**
 * Whether every host of the play gets into a scope, whatever its variables are. The first condition is the play itself.
 */
export function isReachedByAll({ conditions }: Scope): boolean {
  return conditions.slice(1).every(({ isForAll }) => isForAll);
}

/**
 * Records a *gap*: a role or file that a step needs, and that cannot be read. By default, this affects each host that
 * gets there.
 */
export function noteGap(
  step: Step,
  gap: Gap | undefined,
  isMetBy: ByHost<boolean> = (host) => mayReach(step, host),
): void {
  if (gap !== undefined) step.run.gaps.push({ gap, step, isMetBy });
}

/** Gives the variables that beat all others in one iteration of a loop, such as `item`. */
export type Overlay = (name: string) => Value | undefined;

/** Whether a step runs for a host. `overlay` has the variables of one iteration of its loop. */
export function findDoubts(step: Step, host: string, overlay?: Overlay): Doubts {
  // `isSelected` says whether `--tags` and `--skip-tags` let the task run.
  if (isSelected(step) === 'no') return undefined;
  const entryDoubts = findEntryDoubts(step, host);
  if (entryDoubts === undefined) return undefined;
  // Whether a task such as `meta: end_host` has ended the play for the host.
  const ended = step.hasEnded?.(host);
  if (ended === 'yes') return undefined;
  const { conditions } = step.scope;
  // If the play may have ended for the host, its first condition, which is the play itself, becomes a doubt.
  const doubts = new Set([...entryDoubts, ...(ended === 'may' ? conditions.slice(0, 1) : [])]);
  const openVariables = (isTesting: boolean): Variables => {
    const variables = variablesAt({ step, host, isTesting });
    return overlay ? variables.overlay(overlay) : variables;
  };
  // In `{when: x, block: [set_fact: {y: 1}, TASK]}`, TASK certainly sees `y`, since it runs only if `x` holds. While
  // the inherited `x` itself is judged, `y` is not certain. `isTesting` turns that assumption off.
  let variablesForInherited: Variables | undefined;
  for (const condition of conditions) {
    // If the `flags` of the command line are known, `isSelected` has judged the tags.
    const isJudgedByFlags = condition.reason === 'tags' && step.run.interpreter.flags !== undefined;
    // The conditions with `enters` are the play and the includes, which `findEntryDoubts` has judged.
    if (condition.enters !== undefined || isJudgedByFlags) continue;
    const verdict = condition.when
      ? decideAll((variablesForInherited ??= openVariables(true)), condition.when)
      : 'may';
    if (verdict === 'no') return undefined;
    if (verdict === 'may') doubts.add(condition);
  }
  const verdict = decideOwn(step, () => openVariables(false));
  if (verdict === 'no') return undefined;
  if (verdict === 'may') doubts.add(ownDoubt);
  return doubts.size === 0 ? noDoubts : [...doubts];
}

/** Judges the task's own `when`, tags and `failed_when`, apart from what it inherits. */
function decideOwn(step: Step, openVariables: () => Variables): Verdict {
  const { task, mayHaveLeftRole } = step;
  const when = itemsAt(task?.node, 'when');
  // `maySetNothing` is true for a task that may fail, as with `failed_when`. `isOptional` is also true for a tag such
  // as `never`, which `isSelected` judges better if a command line is known.
  const mayDoNothing = step.run.interpreter.flags ? maySetNothing : isOptional;
  // `mayHaveLeftRole` is true after a `meta: end_role`.
  const isSure =
    !mayHaveLeftRole && !(task && mayDoNothing(task.node)) && isSelected(step) === 'yes';
  return lowest(
    when.length === 0 ? 'yes' : decideAll(openVariables(), when, hasFlag(step, 'ignore_errors')),
    isSure ? 'yes' : 'may',
  );
}

/** Whether all conditions hold. `lowest` takes the weaker verdict, in the order `no`, `may`, `yes`. */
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
