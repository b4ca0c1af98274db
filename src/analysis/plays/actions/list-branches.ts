/**
 * Groups the hosts of an include by the file or role to which it leads them. Each such *target* is a *branch*, and each
 * iteration of a loop has its own branches:
 *
 *     - include_tasks: "{{ item }}-{{ os }}.yml"    first iteration: `a-debian.yml` and `a-redhat.yml`
 *       loop: [a, b]                                second iteration: `b-debian.yml` and `b-redhat.yml`
 *
 * Each host comes with a list that has one `Choice` of targets for each iteration. Hosts with equal choices share one
 * list, and `classes` maps each list to its hosts. Above, there is one list for Debian, and one for Red Hat.
 */
import { memo, oncePerObject } from '../../../base/data/memo.js';
import type { Decided } from '../decide-now.js';
import type { Choice, Target } from './find-targets.js';
import { groupedBy } from '../../../base/data/grouped-by.js';

/** One file or role in one iteration, and the hosts that take it. */
export interface Branch {
  readonly target: Target;
  /** For each host's list of choices that leads here, the choice of this iteration. */
  readonly choices: Map<readonly Choice[], Choice>;
  /** True if the loop is not known, so that a host may enter it any number of times. */
  readonly repeats: boolean;
  /** Undefined if all hosts of the step take it. */
  hosts?: Set<string>;
  /** True if it is a guess for at least one of its hosts. */
  isGuess: boolean;
}

/** For each iteration, the branches among which a host chooses. */
export const listBranches = oncePerObject(
  ({ classes }: Decided<Choice>): readonly (readonly Branch[])[] => {
    // The branches by the index of their iteration, and then by the key of their target.
    const iterations = new Map<number, Map<string, Branch>>();
    for (const list of classes.keys())
      for (const choice of list) {
        // An iteration with `anyItem` stands for a whole unknown loop, and comes first.
        const repeats = choice.iteration.anyItem !== undefined;
        const branches = memo(
          iterations,
          repeats ? -1 : choice.iteration.index,
          () => new Map<string, Branch>(),
        );
        for (const target of choice.targets)
          memo(branches, target.key, () => ({
            target,
            choices: new Map(),
            repeats,
            isGuess: false,
          })).choices.set(list, choice);
      }
    return [...iterations]
      .sort(([a], [b]) => a - b)
      .map(([, byKey]) => {
        const branches = [...byKey.values()];
        shareFromFiles(branches);
        for (const branch of branches) {
          const lists = [...branch.choices.keys()];
          if (lists.length < classes.size)
            branch.hosts = new Set(lists.flatMap((list) => classes.get(list) ?? []));
          branch.isGuess = [...branch.choices.values()].some(isCandidate);
        }
        return branches;
      });
  },
);

/** Whether the choice is a guess: its name is not known, or its item only may be in the loop. */
function isCandidate({ isKnown, iteration }: Choice): boolean {
  return !isKnown || (iteration.isGuess && iteration.anyItem === undefined);
}

/**
 * In older versions, such as 2.18, all hosts that include a role get the `tasks_from` and `vars_from` of one of them.
 * So if a role has several branches, each of their hosts becomes a possible host of all of them.
 */
function shareFromFiles(branches: readonly Branch[]): void {
  for (const ofRole of groupedBy(branches, ({ target }) => target.use?.role.path).values()) {
    const choicesOfRole = ofRole.length < 2 ? [] : ofRole.flatMap(({ choices }) => [...choices]);
    for (const [list, choice] of choicesOfRole)
      for (const { choices } of ofRole) choices.set(list, { ...choice, isKnown: false });
  }
}
