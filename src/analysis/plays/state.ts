/** The state of a run: its writes, and which of them a reader sees. */
import { countBefore } from '../../base/data/arrays.js';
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

function createLog<Change>(): Log<Change> {
  const all = new Map<Write<Change>, readonly string[] | NameTest>();
  // These may set names that are not written down. The list of a name takes them in when it is used.
  const open: { readonly write: Write<Change>; readonly fits: (name: string) => boolean }[] = [];
  const named = new Map<string, { readonly writes: Write<Change>[]; taken: number }>();
  const listFor = (name: string): Write<Change>[] => {
    const list = memo(named, name, () => ({ writes: [], taken: 0 }));
    if (list.taken < open.length)
      for (const { write, fits } of open.slice(list.taken)) if (fits(name)) list.writes.push(write);
    list.taken = open.length;
    return list.writes;
  };
  const joined = new Map<unknown, { count: number; writes: readonly Write<Change>[] }>();
  return {
    namesOf: (write) => all.get(write),
    append(write, names) {
      all.set(write, names);
      if (typeof names === 'function') open.push({ write, fits: names });
      else if (!names.some(isTemplated))
        for (const name of new Set(names)) listFor(name).push(write);
      else {
        const patterns = names.map(toPattern);
        open.push({ write, fits: (name) => patterns.some((one) => fitsPattern(one, name)) });
      }
    },
    find(names) {
      if (names?.length === 1) return listFor(names[0] ?? '');
      const kept = joined.get(names);
      if (kept?.count === all.size) return kept.writes;
      const writes = [...new Set(names?.flatMap(listFor) ?? all.keys())];
      joined.set(names, {
        count: all.size,
        writes: writes.sort((a, b) => a.step.time - b.step.time),
      });
      return writes;
    },
  };
}

export function countWrites(writes: readonly Write<unknown>[], until: number): number {
  return countBefore(writes, ({ step }) => step.time < until);
}

/** Gets a change, and whether it has certainly happened. It returns true if it needs no earlier one. */
type Visit<Change> = (change: Change, isCertain: boolean) => boolean;

/** Visits the changes that may have happened before a reader, the latest first. `skips` spares the evaluation of a write. */
export function visitChanges<Change>(
  writes: readonly Write<Change>[],
  viewpoint: Viewpoint,
  visit: Visit<Change>,
  skips?: (write: Write<Change>) => boolean,
): void {
  const { step: reader, host } = viewpoint;
  const end = countWrites(writes, reader.until);
  let early = end < writes.length ? findEarly(writes, end, viewpoint) : undefined;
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
 * The later writes that may have happened already: in an earlier iteration of a loop whose items are not
 * known, or by another host. They are older than all that the reader's own iteration has written.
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
  const changes = writes
    .slice(start, countWrites(writes, outermost.end))
    .flatMap((write) =>
      write.isShared || write.step.time < repeatsUntil ? write.guesses(host) : [],
    );
  return { since: innermost.start, changes: changes.reverse() };
}

export function listOutOfOrder(conditions: readonly Condition[]): readonly Stretch[] {
  return conditions.flatMap(({ stretch }) =>
    stretch && stretch.order !== 'linear' ? stretch : [],
  );
}

/** Certainty is relative: a condition that the reader has itself counts as true, and a rival of one as false. */
function judge(
  doubts: readonly Condition[],
  { step: { scope }, isTesting }: Viewpoint,
  isShared: boolean,
): Verdict {
  let verdict: Verdict = 'yes';
  for (const doubt of doubts) {
    const ofReader = scope.conditions[doubt.depth];
    if (ofReader === doubt && !(isTesting === true && doubt.when)) continue;
    const isRival = doubt.stretch !== undefined && doubt.stretch === ofReader?.stretch;
    if (isRival && !isShared && listOutOfOrder(scope.conditions).every(isNoRepeat)) return 'no';
    verdict = 'may';
  }
  return verdict;
}

function isNoRepeat({ order }: Stretch): boolean {
  return order !== 'repeats';
}

/** What a play and the earlier ones could not read. */
export function listGapsUpTo({ state, index }: PlayRun): readonly GapWrite[] {
  return state.runs.slice(0, index + 1).flatMap(({ gaps }) => gaps);
}
