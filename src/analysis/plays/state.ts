/**
 * Keeps the *writes* of a playbook, which are the tasks that may change variables or groups, and decides which of their
 * changes a host sees at a step, and how certainly.
 *
 * A *step* is a task at one place of a run, and its `time` counts the steps. It sees the writes with a smaller time. In a
 * *stretch* (a play, or one iteration of an include) that is not `linear`, as with `serial`, it may also see later
 * writes. Their changes are called *early*. The *doubts* of a change are its conditions that only a run decides.
 */
import { countBefore, itemAt } from '../../base/data/arrays.js';
import { memo } from '../../base/data/memo.js';
import { fitsPattern, isTemplated, toPattern } from '../jinja/name-pattern.js';
import type { Verdict } from '../playbooks/value.js';
import type {
  Condition,
  Log,
  NameTest,
  State,
  Stretch,
  Viewpoint,
  Write,
  PlayRun,
  GapWrite,
  Step,
} from './trace.js';

export function createState(): State {
  return {
    facts: createLog(),
    loaded: createLog(),
    unread: [],
    loadedAsFacts: new Set(),
    added: createLog(),
    joins: [],
    runs: [],
    counts: { all: 0, shared: 0 },
  };
}

/** A log keeps the writes of one kind, with a list for each variable that is written or asked about. */
function createLog<Change>(): Log<Change> {
  const all = new Map<Write<Change>, readonly string[] | NameTest>();
  // The writes that may set names which are not written down. `listFor` adds those that fit a name to its list, and
  // `checked` counts how many of them it has tried.
  const unnamed: { readonly write: Write<Change>; readonly fits: NameTest }[] = [];
  const byName = new Map<string, { readonly writes: Write<Change>[]; checked: number }>();
  const listFor = (name: string): Write<Change>[] => {
    const list = memo(byName, name, () => ({ writes: [], checked: 0 }));
    for (; list.checked < unnamed.length; list.checked++) {
      const { write, fits } = itemAt(unnamed, list.checked);
      if (fits(name)) list.writes.push(write);
    }
    return list.writes;
  };
  // The answers about several names hold until the next write.
  const byNames = new Map<unknown, readonly Write<Change>[]>();
  return {
    namesOf: (write) => all.get(write),
    append(write, names) {
      all.set(write, names);
      byNames.clear();
      if (typeof names === 'function') unnamed.push({ write, fits: names });
      else if (names.some(isTemplated)) {
        const patterns = names.map(toPattern);
        unnamed.push({
          write,
          fits: (name) => patterns.some((pattern) => fitsPattern(pattern, name)),
        });
      } else for (const name of new Set(names)) listFor(name).push(write);
    },
    find(names) {
      if (names?.length === 1) return listFor(names[0] ?? '');
      return memo(byNames, names, () =>
        [...new Set(names?.flatMap(listFor) ?? all.keys())].sort(
          (a, b) => a.step.time - b.step.time,
        ),
      );
    },
  };
}

/** How many of the writes come before a time. */
export function countWrites(writes: readonly Write<unknown>[], until: number): number {
  return countBefore(writes, ({ step }) => step.time < until);
}

/** The one among the writes that a step has made, if there is one. */
export function findWriteOf<T>(step: Step, writes: readonly Write<T>[]): Write<T> | undefined {
  const write = writes[countWrites(writes, step.time)];
  return write?.step === step ? write : undefined;
}

/** Gets a change, and whether it has certainly happened. It returns true if it needs no earlier one. */
type Visit<Change> = (change: Change, isCertain: boolean) => boolean;

/**
 * Visits the changes that may have happened before a host gets to a step, the latest first. A write for which `skips` is
 * true is not evaluated. The early changes are visited once, just before the first write that is older than
 * `early.since`.
 */
export function visitChanges<Change>(
  writes: readonly Write<Change>[],
  viewpoint: Viewpoint,
  visit: Visit<Change>,
  skips?: (write: Write<Change>) => boolean,
): void {
  const { step: reader, host } = viewpoint;
  // `until` is later than `time` for the start of a play or role, which stands for all its tasks. The writes in between
  // are never certain.
  const end = countWrites(writes, reader.until);
  let early = end < writes.length ? findEarly(writes, end, viewpoint) : undefined;
  // The last round, at index -1, has no write. It visits the early changes if no write was older than they are.
  for (let index = end - 1; index >= -1; index--) {
    const write = writes[index];
    if (early !== undefined && (write === undefined || write.step.time < early.since)) {
      if (early.changes.some((change) => visit(change, false))) return;
      early = undefined;
    }
    if (write === undefined || skips?.(write) === true) continue;
    for (const { change, doubts } of write.effects(host).toReversed()) {
      const verdict = judge(doubts, viewpoint, write.isShared);
      if (verdict === 'no') continue;
      if (visit(change, verdict === 'yes' && write.step.time < reader.time)) return;
    }
  }
}

/**
 * The changes of later tasks that may have happened already: in an earlier iteration of a loop whose items are not known,
 * or by a host that is further on. They are older than all writes from the time `since` on, which belong to the current
 * iteration.
 */
function findEarly<Change>(
  writes: readonly Write<Change>[],
  start: number,
  { step, host }: Viewpoint,
): { readonly since: number; readonly changes: readonly Change[] } | undefined {
  const stretches = listOutOfOrder(step.scope.conditions);
  const [outermost, innermost] = [stretches[0], stretches.at(-1)];
  if (outermost === undefined || innermost === undefined) return undefined;
  const repeatsUntil = stretches.find(({ order }) => order === 'repeats')?.end ?? 0;
  // A later write counts if it reaches other hosts, or if the host itself may have run it in an earlier iteration. It may
  // depend on this step, so its `guesses` are taken, which need no evaluation.
  const changes = writes
    .slice(start, countWrites(writes, outermost.end))
    .flatMap((write) =>
      write.isShared || write.step.time < repeatsUntil ? write.guesses(host) : [],
    );
  return { since: innermost.start, changes: changes.reverse() };
}

/** The plays and includes around a step in which it may see the writes of later tasks, outermost first. */
export function listOutOfOrder(conditions: readonly Condition[]): readonly Stretch[] {
  return conditions.flatMap(({ stretch }) =>
    stretch && stretch.order !== 'linear' ? stretch : [],
  );
}

/**
 * Whether a change with these doubts has happened for the step that reads it. A condition that this step has too counts as
 * true. Another branch of an include that it is in counts as false, unless another host or an earlier iteration may have
 * taken it.
 */
function judge(
  doubts: readonly Condition[],
  { step: { scope }, isTesting }: Viewpoint,
  isShared: boolean,
): Verdict {
  let verdict: Verdict = 'yes';
  for (const doubt of doubts) {
    const ofReader = scope.conditions[doubt.depth];
    // While an inherited `when` is being evaluated, it does not count as true yet.
    const isBeingTested = isTesting === true && doubt.when !== undefined;
    if (ofReader === doubt && !isBeingTested) continue;
    const isOtherBranch = doubt.stretch !== undefined && doubt.stretch === ofReader?.stretch;
    if (
      isOtherBranch &&
      !isShared &&
      !scope.conditions.some(({ stretch }) => stretch?.order === 'repeats')
    )
      return 'no';
    verdict = 'may';
  }
  return verdict;
}

/** What a play and the earlier ones could not read. */
export function listGapsUpTo({ state, index }: PlayRun): readonly GapWrite[] {
  return state.runs.slice(0, index + 1).flatMap(({ gaps }) => gaps);
}

/** Whether an earlier play of the playbook has an `add_host`. */
export function mayHaveAddedHosts({ state, index }: PlayRun): boolean {
  return state.joins.some(
    ({ step, written }) => step.run.index < index && written.some(({ kind }) => kind === 'host'),
  );
}

/** A copy of a step that takes no condition as true, so that it sees only the writes that happen in any case as certain. */
export function withoutConditions(step: Step): Step {
  return { ...step, scope: { ...step.scope, conditions: [] } };
}
