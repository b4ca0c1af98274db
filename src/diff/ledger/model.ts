/**
 * The types of the *ledger*, which checks that a review accounts for every edit. It cuts the changed files into units
 * (such as tasks) and leaves (their single values), and gives each edited leaf a fate:
 *
 *     - name: Start the app     # a new text here is `harmless`
 *       command: start 81       # an edit here is `shown` if the review lists the task, and `idle` if all hosts skip it
 */
import type { Span } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import type { EditReason } from '../model/reasons.js';

/** A task, a variable, the entry of a role, a key of a role's metadata, or a block or play without its tasks. */
export interface Unit {
  readonly kind: 'task' | 'block' | 'play' | 'import' | 'role entry' | 'variable' | 'metadata';
  /** The name of a variable. For a play or a role entry, what tells it from the others of its file. */
  readonly name: string;
  readonly span: Span;
  /** For a variable that a task sets, or has in its `vars`: that task. */
  readonly task?: Span | undefined;
  /** The play in whose text it stands. */
  readonly play?: Span;
  readonly leaves: readonly Leaf[];
}

/** One scalar, or one empty list or map, with the keys that lead to it within its unit. */
export interface Leaf {
  /** For an argument, the short name of its module. Tasks, blocks and `include_tasks` share the scope `task`. */
  readonly scope: string;
  readonly keys: readonly string[];
  readonly value: Node;
  /**
   * - `label`: it only describes or selects, like `name` and `tags`.
   * - `plumbing`: it decides which calls are made, and is no part of one, like `loop` and `notify`.
   * - `condition`: it is an expression without braces.
   */
  readonly role: 'label' | 'plumbing' | 'condition' | 'value';
}

/**
 * What has become of an edit. Only an `unexplained` one keeps the review from saying that nothing changes.
 * - `shown`: the review has an entry for it.
 * - `harmless`: its text alone shows that it changes nothing, as with a new name or another spelling.
 * - `rewritten`: it says the same in another way, and the comparison has found no call that changes.
 * - `idle`: it reaches no host, for a reason that is printed.
 * - `unexplained`: none of these holds. Its reason is printed too.
 */
export type Fate =
  | { readonly kind: 'shown' | 'harmless' | 'rewritten' }
  | { readonly kind: 'idle'; readonly reason: EditReason; readonly isUnreached: boolean }
  | {
      readonly kind: 'unexplained';
      readonly reason: EditReason;
      /** True if the reason only says that no effect was found. */
      readonly isBare?: boolean;
      /** The condition in a template on which the effect depends, as it is written. */
      readonly guard?: string;
      /** True if the reason is only known to hold with the variables that are in Git. */
      readonly isOfGitVariables?: boolean;
    };

/** An edit with its fate. */
export interface Judged {
  readonly fate: Fate;
  readonly span: Span;
  /** Names what was edited within the file. Empty for a whole file. */
  readonly key: string;
}

export const shown: Fate = { kind: 'shown' };
export const harmless: Fate = { kind: 'harmless' };
export const rewritten: Fate = { kind: 'rewritten' };

export function idle(reason: EditReason): Fate {
  return { kind: 'idle', reason, isUnreached: false };
}

/** Idle for a reason that holds whatever the hosts and their variables are. */
export function unreached(reason: EditReason): Fate {
  return { kind: 'idle', reason, isUnreached: true };
}

/** Unexplained, with a reason that says no more than that no effect was found. */
export function withoutEffect(reason: EditReason): Fate {
  return { kind: 'unexplained', reason, isBare: true };
}

export function unexplained(reason: EditReason): Fate {
  return { kind: 'unexplained', reason };
}

/**
 * The fate of an edit that has no effect only as long as some variable is undefined, which an unread vault or a missing
 * role may set.
 */
export const hangsOnUndefined = unexplained('hangs-on-undefined');

export const skippedByAll = idle('skipped');

/** The fate of a template that no task names. A variable of an unseen inventory may name it, wherever it is. */
export const strayTemplate = idle('outside-folders');
