/**
 * The result of comparing the two sides of one inventory: its differences, its failures, and its *doubts*, the
 * things that could not be checked. It may hold secrets, so the printers never see it; `publish/` turns it into a
 * `Review`.
 */
import type { Runs } from './runs.js';
import type { Source, Span } from '../../base/source/source.js';
import type { Both } from './both.js';
import type { FileChange } from './file-changes.js';
import type { DescribedWarning } from './gate-warning.js';
import type { Change, Diff, OtherFile, SideName, UncomparedFile } from './model.js';
import type { SecretTest } from './secret-paths.js';
import type { CallChange, TaskNotice } from './task-changes.js';
import type { VersionChange } from './version-changes.js';
import type { EditReason, FailureReason, Needs, SourceReason } from './reasons.js';

/**
 * Text and Markdown are for people, and tend to be published. JSON is for programs, and shows the secrets that are
 * not encrypted.
 */
export type Audience = 'people' | 'programs';

/**
 * What a review says beside the differences. Each inventory has one, and so do the changed files that no inventory
 * uses.
 */
export interface Remainder {
  /** False if only the inventories and their variables were compared. */
  readonly comparesTasks: boolean;
  readonly doubts: readonly Doubt[];
  /**
   * The edits that reach no host, for a known reason. They are found once for the whole change, so only the remainder
   * of the files that no inventory uses has them.
   */
  readonly idleEdits?: readonly Edit[];
}

export interface Comparison extends Diff, Remainder {
  readonly names: Both<SideName>;
  /** The plays that gain or lose hosts, which is no difference by itself. */
  readonly notices: readonly Change[];
  /** True if a host that `add_host` creates may get a changed variable. Its tasks are compared without its values. */
  readonly mayReachCreatedHosts?: boolean;
  /** Set if tasks were to be compared, and could not be. */
  readonly uncomparedTasks?: UncomparedTasks | undefined;
  readonly loadFailures: readonly LoadFailure[];
  /** Set only with `--fail-on warning`. The warnings about plays are added later, by `publish/`. */
  readonly warnings?: readonly DescribedWarning[] | undefined;
  /** True if the tasks that the changed variables reach are left out, because they are too many. */
  readonly omitsTasks?: boolean;
  /** Whether a value is hidden because of its use or its origin, beside those that are secrets by themselves. */
  readonly isSecret: SecretTest;
}

/** A file that can no longer be parsed, or a file or role that a play needs and no longer finds. */
export interface LoadFailure<Why = FailureReason> {
  /** The file or role. Other entries that say that it was not read have the same name. */
  readonly name: string;
  readonly isRole?: boolean;
  /** The error, or what names the missing part. */
  readonly span: Span;
  readonly reason: Why;
  /** Empty if they are not known. */
  readonly hosts: readonly string[];
}

export interface UncomparedTasks {
  /** Either only one side has the inventory, or the old side has an error. */
  readonly cause: 'only old' | 'only new' | 'broken old side';
  /** The inventory, or the file with the error. */
  readonly file: Pick<Source, 'path' | 'name'>;
  readonly hosts: readonly string[];
}

/** What `publish/` makes of the tasks and files that differ. */
export interface Entries {
  readonly files: readonly FileChange[];
  readonly tasks: readonly CallChange[];
  readonly taskNotices: readonly TaskNotice[];
  /** The sides on which a line, or a part of one, was hidden because it may be a secret. */
  readonly redactedSides: Diff['exposedSides'];
  /** The words of the printed lines. `ledger/` looks them up to check that each edit shows up in the review. */
  readonly printedWords: ReadonlySet<string>;
  /** The hosts of the compared `tasks`. Made-up hosts still have the names under which they were compared. */
  readonly namedHosts: ReadonlySet<string>;
}

export const noEntries: Entries = {
  files: [],
  tasks: [],
  taskNotices: [],
  redactedSides: [],
  printedWords: new Set(),
  namedHosts: new Set(),
};

/**
 * A comparison whose tasks and files have been put into words. Those may be published, but its variables still hold
 * secrets.
 */
export interface WordedComparison extends Comparison, Entries {
  readonly runs?: Runs;
}

/** A reason why the differences may not be all. `verdict.ts` weighs each kind, and `output/unknowns.ts` gives it a place. */
export type Doubt =
  /** A changed file that a play or the inventory may reach, and whose effect is not known. */
  | { readonly kind: 'uncompared-file'; readonly uncompared: UncomparedFile }
  /**
   * A role or collection that is required in another version. Unless both versions were read, its file of requirements
   * is an `uncompared-file` too.
   */
  | ({ readonly kind: 'version-change' } & VersionChange)
  /** A changed file that nothing is known to use. */
  | ({ readonly kind: 'other-file' } & OtherFile)
  /** A changed playbook that is assumed to run only with the inventory of its own folder. */
  | { readonly kind: 'other-playbook'; readonly name: string }
  /** An edit that shows up nowhere in the review, and for which `ledger/` has found no harmless reason. */
  | ({ readonly kind: 'unexplained-edit' } & Edit)
  /** A role that Ansible's search path lacks on both sides. The review has read the folder that is probably meant. */
  | ({ readonly kind: 'guessed-role' } & RoleOffPath)
  /**
   * Like `guessed-role`, but Ansible found the role before the change, or needs another setting for it after the
   * change.
   */
  | ({ readonly kind: 'lost-role' } & RoleOffPath)
  /** A role that was guessed before the change, and that Ansible finds now. */
  | ({ readonly kind: 'regained-role' } & RoleOffPath)
  /** A source of the inventory without which the sides were compared. */
  | {
      readonly kind: 'left-out-source';
      readonly file: string;
      readonly reason: SourceReason;
      readonly help?: string | undefined;
    }
  /** The hosts are not known, so made-up ones were compared. `isAccepted` is true with `--without-hosts`. */
  | {
      readonly kind: 'unknown-hosts';
      /** Empty if the project has no inventory. */
      readonly sources: readonly UnreadSource[];
      readonly isAccepted: boolean;
    }
  /** A source that is kept out of Git, and that both sides have read from this machine. */
  | { readonly kind: 'private-source'; readonly name: string }
  /** The repository whose revisions were compared, which is not that of the working directory. */
  | { readonly kind: 'other-repository'; readonly name: string }
  /**
   * A group or host whose variables the change may concern, and for which no made-up host was compared, because
   * there are too many.
   */
  | { readonly kind: 'left-out-guest'; readonly name: string }
  /** A warning that values are missing, as for a file that cannot be decrypted. */
  | {
      readonly kind: 'unread-values';
      readonly warning: string;
      readonly help: string | undefined;
      readonly isEncrypted: boolean;
    }
  /** A lookup plugin of the project, which may read what changed. */
  | { readonly kind: 'own-lookup'; readonly name: string }
  /** A role or file of tasks that is missing. It is taken to read no file that nothing names. `requirements` would install it. */
  | {
      readonly kind: 'missing-code';
      readonly name: string;
      readonly requirements?: string | undefined;
    }
  /** A role or file that was not read, and may read the changed values of other hosts. */
  | { readonly kind: 'unread-reader'; readonly name: string }
  /** An encrypted file of variables, which is taken to override no visible value. */
  | { readonly kind: 'unread-vault'; readonly name: string; readonly isGitCrypt: boolean }
  /**
   * A task that seems unchanged only if a variable is undefined, which something unread may set. `name` is its
   * place.
   */
  | { readonly kind: 'assumed-undefined'; readonly name: string };

export interface RoleOffPath {
  readonly name: string;
  readonly needs: Needs;
}

/** A source of hosts that could not be read, so that made-up hosts, the *stand-ins*, were compared instead. */
export interface UnreadSource {
  /** The display name. */
  readonly file: string;
  /** Git would not track an `ignored` one, and this machine lacks it. A `private` one is here, but is withheld from this review. */
  readonly cause: 'not run' | 'ignored' | 'missing' | 'private' | 'submodule';
}

/** One edited key or file, as `ledger/` finds it by reading the changed files as plain YAML. */
export interface Edit {
  readonly span: Span;
  /** The variable, keyword or argument. Empty for a whole file. */
  readonly key: string;
  readonly reason: EditReason;
  /** True if the reason is only known to hold with the variables in Git. */
  readonly isOfGitVariables?: boolean | undefined;
  /** The condition of a template on which the effect depends, as it is written. It may hold a secret. */
  readonly guard?: string | undefined;
  /** True if the reason only says that no effect was found. */
  readonly isBare?: boolean | undefined;
}

export function doubtUncompared(files: readonly UncomparedFile[]): readonly Doubt[] {
  return files.map((uncompared) => ({ kind: 'uncompared-file', uncompared }));
}

/** The comparison of two inventories of which nothing else is known. */
export function toComparison(diff: Diff, names: Both<SideName>): Comparison {
  return {
    ...diff,
    names,
    notices: [],
    loadFailures: [],
    doubts: [],
    comparesTasks: false,
    isSecret: () => false,
  };
}

/** One of the inventories that the command was asked to compare. `Result` is its comparison, or later its review. */
export interface InventoryEntry<Result> {
  /** The display name of the inventory. */
  readonly file: string;
  /**
   * The changed files that the inventory depends on. `role` says what a file is to the inventory, such as
   * `variables`.
   */
  readonly causes: readonly { readonly file: string; readonly role: string }[];

  /** True if a changed file reaches it only through its plays, or through a variable that names the file. */
  readonly isReached: boolean;
  /** True for the main inventory, whose fields the JSON output has at its top level. */
  readonly isMain: boolean;
  /**
   * With `errors`, the command fails. `reason` says why the inventory cannot be read, and is undefined if a side has
   * errors.
   */
  readonly outcome:
    | { readonly status: 'unaffected' }
    | {
        readonly status: 'errors' | 'not_compared';
        readonly reason: string | undefined;
      }
    | { readonly status: 'compared'; readonly result: Result };
}

export function mapResult<From, To>(
  { outcome, ...entry }: InventoryEntry<From>,
  convert: (result: From) => To,
): InventoryEntry<To> {
  if (outcome.status !== 'compared') return { ...entry, outcome };
  return { ...entry, outcome: { ...outcome, result: convert(outcome.result) } };
}

export function resultOf<Result>({ outcome }: InventoryEntry<Result>): Result | undefined {
  return outcome.status === 'compared' ? outcome.result : undefined;
}

export function listResults<Result>(entries: readonly InventoryEntry<Result>[]): readonly Result[] {
  return entries.flatMap((entry) => resultOf(entry) ?? []);
}

export function isAffected({ causes, isReached }: InventoryEntry<unknown>): boolean {
  return causes.length > 0 || isReached;
}

/** Whether an inventory was not compared, although the change affects it or the command fails without it. */
export function isLacking(entry: InventoryEntry<unknown>): boolean {
  const { status } = entry.outcome;
  return status === 'errors' || (status === 'not_compared' && isAffected(entry));
}

/**
 * Whether all sources are unread for a normal reason: a script that is not run, or a file that Git ignores. Also
 * true if there is no inventory. Any other unread source may be a mistake.
 */
export function areSourcesSkipped(sources: readonly Pick<UnreadSource, 'cause'>[]): boolean {
  return sources.every(({ cause }) => cause === 'not run' || cause === 'ignored');
}
