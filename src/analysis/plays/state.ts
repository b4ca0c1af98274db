/**
 * Remembers which tasks of a playbook may change variables or groups, and decides which of their changes a later task
 * sees on a host, and how certainly:
 *
 *     - when: probe.rc == 0
 *       block:
 *         - set_fact: {port: 8080}
 *         - debug: {var: port}    # certainly sees 8080, since it runs under the same condition
 *     - debug: {var: port}        # may see it
 *
 * A *step* is a task at one place of a run, and its `time` is its position there. The record of a step such as this
 * `set_fact` is a *write*.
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

/** Gets a change, and whether it has certainly happened. It returns true if it needs no earlier one. */
type Visit<Change> = (change: Change, isCertain: boolean) => boolean;

/**
 * Visits the changes that may have happened before a host gets to a step, the latest first. `viewpoint` has that step
 * and host. A write for which `skips` is true is not evaluated.
 *
 * With `serial` or in a loop, a task further down may have run already. Its changes are called *early*. They are
 * visited once, just before the first write that is older than `early.since`. For a task that reads `x` in a file which
 * is included in a loop of unknown length, the order is:
 * 1. the `set_fact` tasks above it in that file, which have run in this iteration;
 * 2. those below it, the early ones, which may have run in the iteration before;
 * 3. those before the include.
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
    // The `doubts` of a change are its conditions that only a run decides.
    for (const { change, doubts } of write.effects(host).toReversed()) {
      const verdict = judge(doubts, viewpoint, write.isShared);
      if (verdict === 'no') continue;
      if (visit(change, verdict === 'yes' && write.step.time < reader.time)) return;
    }
  }
}

/**
 * The changes of later tasks that may have happened already: in an earlier iteration of a loop whose items are not
 * known, or by a host that is further on. They are older than all writes from the time `since` on, which belong to the
 * current iteration. `firstLater` is the index of the first write that the step does not see anyway.
 */
function findEarly<Change>(
  writes: readonly Write<Change>[],
  firstLater: number,
  { step, host }: Viewpoint,
): { readonly since: number; readonly changes: readonly Change[] } | undefined {
  const stretches = listOutOfOrder(step.scope.conditions);
  const [outermost, innermost] = [stretches[0], stretches.at(-1)];
  if (outermost === undefined || innermost === undefined) return undefined;
  // The end of the outermost part that the host itself may have run through before.
  const repeatsUntil = stretches.find(({ order }) => order === 'repeats')?.end ?? 0;
  // A later write counts if it reaches other hosts (`isShared`), or if the host itself may have run it in an earlier
  // iteration. Evaluating it could need this step, so its `guesses` are taken: all that it may change, by its text.
  const changes = writes
    .slice(firstLater, countWrites(writes, outermost.end))
    .flatMap((write) =>
      write.isShared || write.step.time < repeatsUntil ? write.guesses(host) : [],
    );
  return { since: innermost.start, changes: changes.reverse() };
}

/**
 * The plays and includes around a step in which it may see the writes of later tasks, outermost first. A `Stretch` is
 * the range of times of a play, or of one iteration of an include.
 */
export function listOutOfOrder(conditions: readonly Condition[]): readonly Stretch[] {
  return conditions.flatMap(({ stretch }) =>
    stretch && stretch.order !== 'linear' ? stretch : [],
  );
}

/**
 * Whether a change has happened for the step that reads it. `doubts` are the conditions of the change that only a run
 * decides. A condition that the reader has too counts as true. If the change lies in another of the files that one
 * include may choose, it has not happened. It still may have if an earlier iteration may have chosen that file, or if
 * the write reaches other hosts than the one that runs it (`isShared`).
 */
function judge(
  doubts: readonly Condition[],
  { step: { scope }, isTesting }: Viewpoint,
  isShared: boolean,
): Verdict {
  let verdict: Verdict = 'yes';
  for (const doubt of doubts) {
    // The reader's condition at the same depth of nesting.
    const ofReader = scope.conditions[doubt.depth];
    // While an inherited `when` is being evaluated, it does not count as true yet.
    const isBeingTested = isTesting === true && doubt.when !== undefined;
    if (ofReader === doubt && !isBeingTested) continue;
    // The files that one include may choose, such as `Debian.yml` and `RedHat.yml`, have conditions with one `stretch`.
    const isOtherBranch = doubt.stretch !== undefined && doubt.stretch === ofReader?.stretch;
    if (isOtherBranch && !isShared && !scope.conditions.some(mayRepeat)) return 'no';
    verdict = 'may';
  }
  return verdict;
}

/** Whether a host may have run through a play or include before, as in a loop of unknown length. */
function mayRepeat({ stretch }: Condition): boolean {
  return stretch?.order === 'repeats';
}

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
  const namesByWrite = new Map<Write<Change>, readonly string[] | NameTest>();
  // The writes whose names are computed, such as `set_fact: {"{{ item }}_port": 80}`. `listFor('web_port')` adds those
  // that fit to the list of that name, and `checked` counts how many of them it has tried for the name.
  const computedWrites: { readonly write: Write<Change>; readonly fits: NameTest }[] = [];
  const byName = new Map<string, { readonly writes: Write<Change>[]; checked: number }>();
  const listFor = (name: string): Write<Change>[] => {
    const list = memo(byName, name, () => ({ writes: [], checked: 0 }));
    for (; list.checked < computedWrites.length; list.checked++) {
      const { write, fits } = itemAt(computedWrites, list.checked);
      if (fits(name)) list.writes.push(write);
    }
    return list.writes;
  };
  // The answers about several names hold until the next write.
  const cachedAnswers = new Map<unknown, readonly Write<Change>[]>();
  return {
    namesOf: (write) => namesByWrite.get(write),
    append(write, names) {
      namesByWrite.set(write, names);
      cachedAnswers.clear();
      if (typeof names === 'function') computedWrites.push({ write, fits: names });
      else if (names.some(isTemplated)) {
        const patterns = names.map(toPattern);
        computedWrites.push({
          write,
          fits: (name) => patterns.some((pattern) => fitsPattern(pattern, name)),
        });
      } else for (const name of new Set(names)) listFor(name).push(write);
    },
    find(names) {
      if (names?.length === 1) return listFor(names[0] ?? '');
      return memo(cachedAnswers, names, () =>
        [...new Set(names?.flatMap(listFor) ?? namesByWrite.keys())].sort(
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

/** The roles and files that a play and the earlier ones could not read. */
export function listGapsUpTo({ state, index }: PlayRun): readonly GapWrite[] {
  return state.runs.slice(0, index + 1).flatMap(({ gaps }) => gaps);
}

/** Whether an earlier play of the playbook has an `add_host`. */
export function mayHaveAddedHosts({ state, index }: PlayRun): boolean {
  return state.joins.some(
    ({ step, written }) => step.run.index < index && written.some(({ kind }) => kind === 'host'),
  );
}

/** A copy of a step that takes no condition as true. Only the writes that happen in any case are certain for it. */
export function withoutConditions(step: Step): Step {
  return { ...step, scope: { ...step.scope, conditions: [] } };
}
