/**
 * Most templates are evaluated only when something reads their result. The names and loops of `include_tasks`,
 * `include_role` and `include_vars` cannot wait, since they decide which files are loaded next. `decideNow` evaluates them
 * for all hosts. `runStretch` checks them again after a part of the play in which a task may see what later tasks set, as
 * with `serial`.
 */
import { keyOfOrigin } from '../playbooks/describe-read.js';
import { keyOfValue } from '../playbooks/nodes.js';
import { nameOfFile } from '../playbooks/tasks.js';
import type { ByHost } from './by-host.js';
import { noteOpenName } from './find-files.js';
import type { Iteration } from './loops.js';
import { findExposures } from './ranks.js';
import { countWrites } from './state.js';
import type { PlayRun, Stretch, TaskStep, Write } from './trace.js';
import { noteGap } from './conditions.js';

/** What the iterations of a task lead to, with one item for each iteration. */
export interface Decided<T> {
  /** The hosts for each distinct list. They are undefined if all hosts of the step have the same. */
  readonly classes: ReadonlyMap<readonly T[], readonly string[] | undefined>;
  readonly of: ByHost<readonly T[]>;
}

export function forAllHosts<T>(list: readonly T[]): Decided<T> {
  return { classes: new Map([[list, undefined]]), of: () => list };
}

/**
 * Decides for all hosts that can get to the step, whatever their conditions are. `describe` gives equal texts for results
 * that lead to the same files.
 */
export function decideNow<T extends { readonly iteration: Iteration }>(
  step: TaskStep,
  decide: ByHost<readonly T[]>,
  describe: (result: T) => string,
): Decided<T> {
  const { run, scope } = step;
  const { share, classify, ask } = run.interpreter.sharing;
  const keyOf = (result: T): string => {
    const { vars, isGuess, anyItem } = result.iteration;
    return `${describe(result)} ${isGuess} ${anyItem?.kind ?? ''} ${vars ? keyOfValue(vars) + keyOfOrigin(vars) : ''}`;
  };
  const results = share(decide, (list) => list.map(keyOf).join('\n'));
  const listHosts = (): Iterable<string> => scope.hosts ?? run.listHosts();
  // The result of each host is fixed here, since `runStretch` may clear `results`.
  const classes = classify(results, listHosts);
  const byHost = new Map<string, readonly T[]>();
  for (const [list, hosts] of classes) for (const host of hosts ?? []) byHost.set(host, list);
  const [only = []] = classes.keys();
  const none: readonly T[] = [];
  const lookUp = (host: string): readonly T[] => byHost.get(host) ?? none;
  // If a second evaluation leads to files that were not entered, that is recorded as a gap: something that was not read.
  run.rechecks.push(() => {
    const targets = new Set([...classes.keys()].flat().map(describe));
    const again = [...classify(results, listHosts).keys()].flat();
    if (!again.every((result) => targets.has(describe(result))))
      noteGap(step, noteOpenName(step, nameOfFile(step.task) || step.task.action));
  });
  return classes.size === 1 ? forAllHosts(only) : { classes, of: (host) => ask(lookUp, host) };
}

/**
 * Lets `body` append the steps of a *stretch*: a play, or one iteration of an include. If one of them may have read a
 * variable that a later one sets, the shared results of the stretch are cleared, and the names of its includes are
 * evaluated again. `order` says what can come before a step: with `unordered` the later tasks of other hosts, and with
 * `repeats` also those of the host itself.
 */
export function runStretch(
  run: PlayRun,
  now: () => number,
  order: Stretch['order'],
  body: (stretch: Stretch) => void,
): void {
  const { counts } = run.state;
  const countsBefore = { ...counts };
  const firstRecheck = run.rechecks.length;
  const forget = run.interpreter.sharing.mark();
  const stretch: Stretch = { start: now() - 1, end: Infinity, order, isInStep: order === 'linear' };
  body(stretch);
  stretch.end = now();
  stretch.isInStep = stretch.order === 'linear';
  // `counts` has the number of all writes, and of those that reach other hosts. Without a new write of the kind that an
  // earlier step could see, the stretch is as good as linear.
  const count = stretch.order === 'repeats' ? 'all' : 'shared';
  if (counts[count] === countsBefore[count]) stretch.order = 'linear';
  const isStale = stretch.order !== 'linear' && mayHaveReadEarly(run, stretch);
  // `wasReadEarly` is set if a step of the stretch has read `hostvars` while `body` was running.
  if (!isStale && stretch.wasReadEarly !== true) return;
  forget();
  for (const recheck of run.rechecks.slice(firstRecheck)) recheck();
}

/** Whether anything that the play has read so far can be changed by a write in the stretch. */
function mayHaveReadEarly(run: PlayRun, { start, order }: Stretch): boolean {
  const { facts, loaded, added, unread, joins } = run.state;
  const hasEarly = (writes: readonly Write<unknown>[]): boolean =>
    writes
      .slice(countWrites(writes, start))
      .some(({ isShared }) => isShared || order === 'repeats');
  const mayChange = (name: string): boolean =>
    [facts, loaded, added].some((log) => hasEarly(log.find([name]))) ||
    hasEarly(findExposures(run, [name]));
  return hasEarly(unread) || hasEarly(joins) || [...run.namesRead].some(mayChange);
}
