/**
 * Computes results that depend on a host only once for all hosts that are alike. A result is computed when a host first
 * needs it, and is kept with the questions that the computation asked about that host. The next host that gives the
 * same answers gets the same result:
 *
 *     const isLarge = share((host) => ask(sizeOf, host) === 'large');   // runs once for each size
 *
 * A computation must therefore learn about its host only through `ask`, or through other shared results.
 */
import { itemAt } from '../../base/data/arrays.js';
import { memo } from '../../base/data/memo.js';
import { createNumbering } from '../playbooks/numbering.js';

export type ByHost<T> = (host: string) => T;

export interface Sharing {
  /**
   * Wraps a computation. With `keyOf`, results with equal keys become one object, so that what depends on them is
   * shared too.
   */
  readonly share: <T>(compute: ByHost<T>, keyOf?: (result: T) => string) => ByHost<T>;
  /** For a result that is the same for all hosts, although it may look at any of them. */
  readonly once: <T>(compute: () => T) => () => T;
  /** Computes something about another host. Its questions say nothing about the host of the computation around it. */
  readonly apart: <T>(compute: () => T) => T;
  /**
   * Asks a question about the host, and records it for the computation that is running. Answers are compared by
   * identity.
   */
  readonly ask: <T>(question: ByHost<T>, host: string) => T;
  /** Groups hosts by their result. If the result does not depend on the host, its list of hosts is undefined. */
  readonly classify: <T>(
    results: ByHost<T>,
    listHosts: () => Iterable<string>,
  ) => ReadonlyMap<T, readonly string[] | undefined>;
  /** Returns a function that clears the results of all computations that are wrapped after this call. */
  readonly mark: () => () => void;
  /** A number for each object, for use in keys. */
  readonly numberOf: (item: object) => number;
}

/** A question about a host, with the answer that one computation got. */
interface Asked {
  readonly question: ByHost<unknown>;
  readonly answer: unknown;
}

/**
 * One run of a computation, with the questions that it asked. The runs that got another answer to one of these
 * questions are in `forks`, by the index of that question and the answer. So the cases form a decision tree:
 *
 *     first case:   sizeOf = large, osOf = Debian
 *     forks[0]:     sizeOf = small, …
 *     forks[1]:     sizeOf = large, osOf = RedHat, …
 */
interface Case<T> {
  readonly asked: readonly Asked[];
  readonly result: T;
  forks?: Map<number, Map<unknown, Case<T>>>;
}

/** What is kept for one computation: the root of its tree of cases, and the result of each host if hosts can differ. */
interface Kept<T> {
  first: Case<T> | undefined;
  results: Map<string, T> | undefined;
}

/** How deeply shared computations may call each other on the stack. A long chain of `set_fact` would overflow it. */
const maxDepth = 32;

/** Unwinds the stack, so that `job` can run from its bottom. */
class TooDeep extends Error {
  readonly job: () => void;

  constructor(job: () => void) {
    super('a result is needed first');
    this.job = job;
  }
}

/** Without `isShared`, each host computes all its results itself. */
export function createSharing(isShared = true): Sharing {
  const keptOfAllComputations: Kept<unknown>[] = [];
  // The list that collects the questions of the running computation. While it is undefined, they are dropped.
  let openQuestions: Asked[] | undefined;
  const runWithDepthLimit = createDepthLimiter();
  // Runs `compute`, and collects its questions in `into`.
  const runRecording = <T>(into: Asked[] | undefined, compute: ByHost<T>, host: string): T => {
    const outer = openQuestions;
    openQuestions = into;
    try {
      return compute(host);
    } finally {
      openQuestions = outer;
    }
  };
  const runCase = <T>(compute: ByHost<T>, host: string): Case<T> => {
    // Without sharing, each case starts with the question for the name of the host, which no other host answers alike.
    // `String` is that question, since it returns the name that it gets.
    const questions = isShared ? [] : [{ question: String, answer: host }];
    return { asked: questions, result: runRecording(questions, compute, host) };
  };
  const apart: Sharing['apart'] = (compute) => runRecording(undefined, compute, '');
  const share: Sharing['share'] = <T>(unshared: ByHost<T>, keyOf?: (result: T) => string) => {
    const kept: Kept<T> = { first: undefined, results: undefined };
    const compute = keyOf ? withEqualResults(unshared, keyOf) : unshared;
    keptOfAllComputations.push(kept);
    const resultOf = (host: string): T => {
      if (!isSameForAll(kept) && kept.results?.has(host) !== true)
        // The host is new. The search for its case asks questions too, which `apart` hides from the caller.
        runWithDepthLimit(() => {
          const result = apart(() => findOrAddCase(kept, host, () => runCase(compute, host)));
          // The very first case may just have shown that no host needs an entry of its own.
          if (!isSameForAll(kept)) (kept.results ??= new Map()).set(host, result);
        });
      if (isSameForAll(kept)) return kept.first.result;
      // The host has an entry by now, so undefined can only be its result.
      const answer = kept.results?.get(host) as T;
      // The result depends on the host, so the calling computation records this call as one of its own questions.
      openQuestions?.push({ question: resultOf, answer });
      return answer;
    };
    return resultOf;
  };
  return {
    share,
    apart,
    once(compute) {
      // `apart` drops all questions, so `share` keeps one result for every host, and the empty name serves to get it.
      const result = share(() => apart(compute));
      return () => runRecording(undefined, result, '');
    },
    ask(question, host) {
      const answer = runRecording(undefined, question, host);
      openQuestions?.push({ question, answer });
      return answer;
    },
    classify: (results, listHosts) =>
      classify(listHosts, (host, into) => runRecording(into, results, host)),
    mark() {
      const start = keptOfAllComputations.length;
      return () => {
        for (const kept of keptOfAllComputations.slice(start))
          kept.first = kept.results = undefined;
      };
    },
    numberOf: createNumbering(),
  };
}

/** Whether the computation has run and has asked no question, so that its first result holds for all hosts. */
function isSameForAll<T>(kept: Kept<T>): kept is Kept<T> & { first: Case<T> } {
  return kept.first?.asked.length === 0;
}

/** Wraps a computation so that results with the same key become one object. */
function withEqualResults<T>(compute: ByHost<T>, keyOf: (result: T) => string): ByHost<T> {
  let byKey: Map<string, T> | undefined;
  return (host) => {
    const result = compute(host);
    return memo((byKey ??= new Map<string, T>()), keyOf(result), () => result);
  };
}

function classify<T>(
  listHosts: () => Iterable<string>,
  resultOf: (host: string, asked: Asked[] | undefined) => T,
): ReadonlyMap<T, readonly string[] | undefined> {
  const classes = new Map<T, string[]>();
  const asked: Asked[] = [];
  for (const host of listHosts()) {
    // Only the questions for the first host are recorded, while `classes` is still empty.
    const result = resultOf(host, classes.size === 0 ? asked : undefined);
    // The first host was asked no question, so all hosts have its result.
    if (asked.length === 0) return new Map([[result, undefined]]);
    memo(classes, result, () => []).push(host);
  }
  return classes;
}

/**
 * The result of the case whose answers the host gives too. The search follows the questions of a case, and at the first
 * other answer goes on in the fork for that answer. If there is no such fork, `compute` adds it.
 *
 * In the tree shown at `Case`, a large RedHat host answers question 0 like the first case, and question 1 differently.
 * So it goes on in `forks[1]` under `RedHat`, from question 2.
 */
function findOrAddCase<T>(kept: Kept<T>, host: string, compute: () => Case<T>): T {
  const isAnsweredAlike = ({ question, answer }: Asked): boolean => question(host) === answer;
  if (kept.first === undefined) return (kept.first = compute()).result;
  // `start` is the first question of `current` after the fork that has led to it.
  let [current, start] = [kept.first, 0];
  for (;;) {
    const { asked } = current;
    let index = start;
    while (index < asked.length && isAnsweredAlike(itemAt(asked, index))) index++;
    const differing = asked[index];
    // The host answers all questions from `start` on like this case. The earlier ones were checked only in the cases
    // above it, which may have asked other questions. If the host fails one here, its result is computed outside the
    // tree.
    if (differing === undefined)
      return asked.slice(0, start).every(isAnsweredAlike) ? current.result : compute().result;
    const forks = memo((current.forks ??= new Map()), index, () => new Map<unknown, Case<T>>());
    const answer = differing.question(host);
    const next = forks.get(answer);
    if (next === undefined) return memo(forks, answer, compute).result;
    [current, start] = [next, index + 1];
  }
}

/**
 * Returns a function that runs a job, which may start further jobs. If jobs nest too deeply, the stack is unwound and
 * the innermost job runs first. The outer jobs then start again, and find its result cached.
 */
function createDepthLimiter(): (job: () => void) => void {
  let depth = 0;
  const run = (job: () => void): void => {
    depth++;
    try {
      job();
    } finally {
      depth--;
    }
  };
  return (job) => {
    if (depth >= maxDepth) throw new TooDeep(job);
    if (depth > 0) {
      run(job);
      return;
    }
    for (const jobs = [job]; jobs.length > 0;)
      try {
        run(itemAt(jobs, -1));
        jobs.pop();
      } catch (error) {
        if (!(error instanceof TooDeep)) throw error;
        jobs.push(error.job);
      }
  };
}
