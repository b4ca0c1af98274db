/**
 * Records how far the comparison of tasks got with each changed task, variable and file. `ledger/` reads this to
 * explain the edits that show up nowhere in the review, as in "every host skips it". All paths are real paths. It
 * may hold secrets, and is never printed.
 */
import type { FileUse } from '../../analysis/file-users/file-users.js';
import type { Project } from '../../analysis/playbooks/model.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Both } from './both.js';

/**
 * How far the comparison got with a task, variable or file, from least to most. A *reader* is a task that reads the
 * variable or file, and a *call* is one use of a module on one host.
 * - `unread`: the variable changes, but no task that the comparison follows reads it.
 * - `skipped`: the task or the readers were evaluated, and no host runs any of them.
 * - `overridden`: the readers of a variable run, and get its value from somewhere else.
 * - `traced`: a play gets to the task, but it was not evaluated, because it looked unchanged.
 * - `equal`: calls were compared, and are the same.
 * - `differs`: a call differs, or may differ.
 */
const stages = ['unread', 'skipped', 'overridden', 'traced', 'equal', 'differs'] as const;

export type Stage = (typeof stages)[number];

/** What the comparison has found for one task, variable or file, over all hosts. */
export interface Finding {
  readonly stage: Stage;
  /** True if a host skips it only because a name is undefined, which an unread vault or a missing role may set. */
  readonly isSkipAssumed: boolean;
  /** The names that its calls take for undefined, although something unread may set them. */
  readonly assumedNames: ReadonlySet<string>;
}

/** What is known of the tasks, blocks, role entries and plays of one side. */
interface StepEvidence {
  /** The tasks, blocks, role entries and plays of the changed files, by `keyOfPlace`. */
  readonly findings: ReadonlyMap<string, Finding>;
  /** The tasks and plays that a host runs only on this side, and the `vars` of the imports of those plays, by `keyOfPlace`. */
  readonly lone: ReadonlySet<string>;
  /** For the tasks and blocks of `findings`: the blocks, role entries and plays whose keywords they inherit. */
  readonly surroundings: ReadonlyMap<string, ReadonlySet<Node>>;
}

export interface Evidence {
  readonly projects: Both<Project>;
  /** False if the real hosts are not known, so that made-up ones were compared. */
  readonly areHostsKnown: boolean;
  /**
   * The changed files that were compared as a whole: the sources of the inventory, vaults with the same plain text, and
   * the files that Ansible refuses to load on one side.
   */
  readonly sources: ReadonlySet<string>;
  /** The changed files that the inventory or a play can reach. `inventory` stands for `group_vars` and `host_vars`. */
  readonly kinds: ReadonlyMap<string, FileUse['kind'] | 'inventory'>;
  /** The files in `kinds` that a compared play has loaded, on either side. */
  readonly loaded: ReadonlySet<string>;
  /** The files that fit a computed name of `include_vars`, so that `-e` may choose them. */
  readonly listChoices: () => ReadonlySet<string>;
  /** The files whose variables become the keys of another one, as with `name` in `include_vars`. */
  readonly nested: ReadonlySet<string>;
  /** The old and the new path of each renamed playbook. */
  readonly renamed: readonly Both<string>[];
  /** The files of tasks that a playbook runs only on this side. */
  readonly gained: Both<ReadonlySet<string>>;
  readonly steps: Both<StepEvidence>;
  /** The findings for the changed variables, by name. */
  readonly variables: ReadonlyMap<string, Finding>;
  /** The findings for the changed files, by path. */
  readonly files: ReadonlyMap<string, Finding>;
  /** For the changed templates: the known text of all files that were rendered with them. */
  readonly renderings: Both<ReadonlyMap<string, string>>;
  /**
   * The roles in which a host skips an include only because a name is undefined. `undefined` stands for the tasks of
   * a play itself.
   */
  readonly assumingRoles: ReadonlySet<string | undefined>;
  /** The keywords whose values the comparison looks at, wherever a task inherits them from. */
  readonly comparedKeywords: ReadonlySet<string>;
  /** True if an entry of the review says that a task or a play runs in another order. */
  readonly showsMove: boolean;
}

/** Identifies a task, block or play by its file and the offset at which it starts. */
export function keyOfPlace(path: string, start: number): string {
  return `${start} ${path}`;
}

/** Merges two findings on the same thing. The furthest stage wins. */
export function joinFindings(left: Finding | undefined, right: Finding): Finding {
  if (left === undefined) return right;
  const [first, second] = [left.assumedNames, right.assumedNames];
  return {
    stage: stages.indexOf(left.stage) > stages.indexOf(right.stage) ? left.stage : right.stage,
    isSkipAssumed: left.isSkipAssumed || right.isSkipAssumed,
    assumedNames: second.size === 0 ? first : new Set([...first, ...second]),
  };
}
