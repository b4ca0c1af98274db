/**
 * Evaluates at once, and for all hosts, which files an `include_tasks`, `include_role` or `include_vars` loads:
 *
 *     - include_tasks: "{{ os }}.yml"    # `debian.yml` for some hosts, and `redhat.yml` for the others
 *
 * Other templates are evaluated only when something reads their result, but the walk through a play cannot go on
 * without these names. An answer may turn out to be premature: with `serial`, a host may see what an earlier batch has
 * set in a later task. `runStretch` therefore checks the answers again when the later tasks are known.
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
  /** Maps each distinct list to the hosts that have it, or to undefined if all hosts have the same list. */
  readonly classes: ReadonlyMap<readonly T[], readonly string[] | undefined>;
  /** Gives the list of one host. */
  readonly of: ByHost<readonly T[]>;
}

export function forAllHosts<T>(list: readonly T[]): Decided<T> {
  return { classes: new Map([[list, undefined]]), of: () => list };
}

/**
 * Calls `decide` for all hosts that can get to the task, whatever their conditions are. `describe` gives equal texts
 * for results that lead to the same files.
 */
export function decideNow<T extends { readonly iteration: Iteration }>(
  step: TaskStep,
  decide: ByHost<readonly T[]>,
  describe: (result: T) => string,
): Decided<T> {
  const { run, scope } = step;
  const { share, classify, ask } = run.interpreter.sharing;
  // Two results are alike if they lead to the same files, for the same item of the loop (`vars`). `isGuess` and
  // `anyItem` are set if only a run knows whether the loop has that item.
  const keyOf = (result: T): string => {
    const { vars, isGuess, anyItem } = result.iteration;
    return `${describe(result)} ${isGuess} ${anyItem?.kind ?? ''} ${vars ? keyOfValue(vars) + keyOfOrigin(vars) : ''}`;
  };
  // `share` runs `decide` once for all hosts that are alike, and makes lists with equal keys one object.
  const resultsOf = share(decide, (list) => list.map(keyOf).join('\n'));
  const listHosts = (): Iterable<string> => scope.hosts ?? run.listHosts();
  // `classify` groups the hosts by their list. The lists are copied to `byHost`, since `runStretch` may clear the cache
  // behind `resultsOf`.
  const classes = classify(resultsOf, listHosts);
  const byHost = new Map<string, readonly T[]>();
  for (const [list, hosts] of classes) for (const host of hosts ?? []) byHost.set(host, list);
  const [commonList = []] = classes.keys();
  const none: readonly T[] = [];
  const listOfHost = (host: string): readonly T[] => byHost.get(host) ?? none;
  // If a second evaluation leads to files that were not entered, `noteGap` records that something was not read.
  run.rechecks.push(() => {
    const targets = new Set([...classes.keys()].flat().map(describe));
    const laterResults = [...classify(resultsOf, listHosts).keys()].flat();
    if (!laterResults.every((result) => targets.has(describe(result))))
      noteGap(step, noteOpenName(step, nameOfFile(step.task) || step.task.action));
  });
  // `ask` tells a shared computation that calls `of` that its result depends on this list.
  return classes.size === 1
    ? forAllHosts(commonList)
    : { classes, of: (host) => ask(listOfHost, host) };
}

/**
 * Lets `body` walk through a *stretch* of tasks: a play, or one iteration of an include. If one of the tasks may have
 * read a variable that a later one sets, the cached results of the stretch are cleared, and the names of its includes
 * are evaluated again. `now` gives the number (`time`) that the next step of the run will get. `order` says what can
 * have run before a task:
 * - `linear`: only the tasks above it.
 * - `unordered`: also later tasks, on other hosts.
 * - `repeats`: also later tasks on the host itself, in an earlier iteration.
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
  const clearCachedResults = run.interpreter.sharing.mark();
  const stretch: Stretch = { start: now() - 1, end: Infinity, order, isInStep: order === 'linear' };
  body(stretch);
  stretch.end = now();
  // `body` may have changed the order to `repeats`, as for a file that includes itself. `isInStep` records the real
  // order, since `order` may be reset to `linear` below.
  stretch.isInStep = stretch.order === 'linear';
  // A write is a task that sets variables or groups. `counts` has the number of `all` writes, and of the `shared` ones,
  // which reach other hosts. Without a new write of the kind that an earlier task could see, the stretch is linear.
  const visibleKind = stretch.order === 'repeats' ? 'all' : 'shared';
  if (counts[visibleKind] === countsBefore[visibleKind]) stretch.order = 'linear';
  const isStale = stretch.order !== 'linear' && mayHaveReadEarly(run, stretch);
  // `wasReadEarly` is set if a task of the stretch has read `hostvars` while `body` was running.
  if (!isStale && stretch.wasReadEarly !== true) return;
  clearCachedResults();
  for (const recheck of run.rechecks.slice(firstRecheck)) recheck();
}

/** Whether anything that the play has read so far can be changed by a write in the stretch. */
function mayHaveReadEarly(run: PlayRun, { start, order }: Stretch): boolean {
  // The writes of `set_fact` and `register`, of `include_vars`, of `add_host`, of an `include_vars` whose file cannot
  // be read, and those that put hosts into groups. The last two kinds may change any variable.
  const { facts, loaded, added, unread, joins } = run.state;
  // Whether one of the writes lies in the stretch, and can be seen by an earlier task. The writes are sorted by time,
  // and `countWrites` counts those before the start of the stretch.
  const hasVisibleWrite = (writes: readonly Write<unknown>[]): boolean =>
    writes
      .slice(countWrites(writes, start))
      .some(({ isShared }) => isShared || order === 'repeats');
  // An exposure is an include of a role that makes the variables of that role visible to the whole play.
  const mayChange = (name: string): boolean =>
    [facts, loaded, added].some((log) => hasVisibleWrite(log.find([name]))) ||
    hasVisibleWrite(findExposures(run, [name]));
  return hasVisibleWrite(unread) || hasVisibleWrite(joins) || [...run.namesRead].some(mayChange);
}
