/**
 * A `Review` is what the printers get. `publish/` makes it from the comparisons, as plain data: it has no function,
 * no syntax node, no whole text of a file, and no secret that its audience may not see. The `Shown…` types are the
 * published forms of the types of a comparison. The printers may not import those, so this file also passes on the
 * few helpers that they need.
 */
import type { Runs } from './runs.js';
import type { UpstreamJson } from '../../query/explain/explain-json.js';
import type { Both } from './both.js';
import {
  type Doubt,
  type Edit,
  type InventoryEntry,
  type LoadFailure,
  mapResult,
} from './comparison.js';
import type { FileChange } from './file-changes.js';
import type { DescribedWarning } from './gate-warning.js';
import type {
  Cause,
  Change,
  Diff,
  SideKey,
  SideName,
  UncomparedFile as FoundFile,
} from './model.js';
import type { CallChange, TaskNotice } from './task-changes.js';
import type { Verdict, Weight } from './verdict.js';

export type { InventoryEntry, Verdict };
export {
  findMissingName,
  findUncertainty,
  isCertain,
  nameModule,
  startsOrStops,
  type MissingName,
} from './task-changes.js';
export { isAffected, isLacking, listResults, resultOf } from './comparison.js';
export { namesOf, splitBy, unite, type Group } from './lists.js';
export { isNewFailure, lacksSource } from './verdict.js';
export type { Run, Trap } from './runs.js';
export type { VersionChange } from './version-changes.js';
export type { RoleOffPath, UnreadSource } from './comparison.js';
export type { Action, SideName, Subject } from './model.js';

export type { Cause };

/** A review has a sentence in the place of each reason. */
export type UncomparedFile = FoundFile<string>;

export interface Place {
  /** The display name, and the absolute path. */
  readonly file: string;
  readonly path: string;
  readonly line: number;
  readonly column: number;
  /** Such as `site.yml:3:5`. */
  readonly text: string;
}

/** With a `place` instead of a `span`, which holds the whole text of its file. */
export type Placed<Entry> = Entry extends { readonly span: unknown }
  ? Omit<Entry, 'span'> & { readonly place: Place }
  : Entry;

export type ShownFile = Placed<FileChange>;
export type ShownTask = Placed<CallChange>;
export type ShownNotice = Placed<TaskNotice>;
export type ShownWarning = Placed<DescribedWarning>;
export type ShownDoubt = WordedDoubt & { readonly weight: Weight };

export interface ShownEdit extends Pick<Edit, 'key' | 'isBare'> {
  readonly place: Place;
  readonly reason: string;
}

export type WordedDoubt =
  | Exclude<Doubt, { readonly kind: 'uncompared-file' | 'unexplained-edit' | 'left-out-source' }>
  | { readonly kind: 'uncompared-file'; readonly uncompared: UncomparedFile }
  | ({ readonly kind: 'unexplained-edit' } & ShownEdit)
  | ({ readonly kind: 'left-out-source'; readonly help?: string | undefined } & Readonly<
      Record<'file' | 'reason', string>
    >);

/**
 * The verdict, and what could not be checked. Each inventory has one, and so do the changed files that no inventory
 * uses.
 */
export interface ShownRemainder {
  readonly comparesTasks: boolean;
  readonly verdict: Verdict;
  readonly doubts: readonly ShownDoubt[];
  readonly idleEdits: readonly ShownEdit[];
}

/** `Changes` is `ChangesForPeople` or `ChangesForPrograms`. */
export interface InventoryReview<Changes = ChangesForPeople>
  extends ShownRemainder, Pick<Diff, 'hosts' | 'isOrdinary'> {
  readonly names: Both<SideName>;
  readonly changes: Changes;
  readonly files: readonly ShownFile[];
  readonly tasks: readonly ShownTask[];
  readonly loadFailures: readonly Placed<LoadFailure<string>>[];
  readonly warnings: readonly ShownWarning[];
  readonly taskNotices: readonly ShownNotice[];
  readonly runs: Runs;
  /** True if arguments of tasks or lines of files are left out, which `--tasks` would show. */
  readonly omitsLines?: boolean;
  /** True if the tasks are too many to be compared unasked. */
  readonly omitsTasks: boolean;
  /** The hosts of `files` and `tasks` that neither inventory has, such as the target of a `delegate_to`. */
  readonly outsideHosts: readonly string[];
  /** The sides on which values are hidden because the other side has a secret of its own. */
  readonly redactedSides: readonly SideKey[];
}

/** The parts of a change that hold no value. */
export interface ChangeHead extends Pick<
  Change,
  | 'subject'
  | 'action'
  | 'switched'
  | 'name'
  | 'keys'
  | 'hosts'
  | 'reorders'
  | 'tags'
  | 'effects'
  | 'isUncertain'
> {
  readonly cause: Cause | undefined;
  readonly old: ShownAspect | undefined;
  readonly new: ShownAspect | undefined;
  readonly consumers: readonly { readonly reference: string; readonly place: Place }[] | undefined;
}

/** One side of a change. `type` and `value` are words for people, and JSON for programs. */
export interface ShownAspect {
  readonly name: string | undefined;
  readonly type: string | undefined;
  readonly value: string | undefined;
  /** True if a part is redacted, in which case different values may look the same. */
  readonly isSecret: boolean;
  readonly place: Place | undefined;
}

/** The changes of an inventory for text and Markdown. Those that are shown as one are grouped. */
export interface ChangesForPeople {
  /** The added, removed, renamed and moved hosts. The changes in a group have the same action and the same tags. */
  readonly hosts: readonly {
    readonly changes: readonly [ChangeHead, ...ChangeHead[]];
    readonly derived: ShownDerived | undefined;
    /** The plays that the hosts join or leave, if they come or go, and the page has no entries for these plays. */
    readonly plays?: readonly string[];
  }[];
  readonly variables: readonly HostGroup<ShownChange>[];
  readonly others: readonly ShownChange[];
  readonly notices: readonly ChangeHead[];
  /** What holds for all results of templates. */
  readonly note: string | undefined;
}

/** Changes of variables with the same hosts and the same cause. */
export interface HostGroup<Entry> {
  readonly hosts: readonly string[];
  readonly cause: Cause | undefined;
  readonly changes: readonly Entry[];
  /** How the other hosts differ from the first one, whose `changes` are shown: in their places only, or in values too. */
  readonly differ: 'nothing' | 'places' | 'values';
}

export interface ShownChange extends ChangeHead {
  /** True if both values are hidden, so that all there is to say is that they differ. */
  readonly isHidden: boolean;
  /** For long values: the items or lines that differ. */
  readonly parts: ItemChanges | PartDifference | undefined;
  /** For a value of an upstream: a line for each step of its way. */
  readonly origins: readonly string[];
  readonly derived: ShownDerived | undefined;
}

/** The difference of two lists of maps. */
export interface ItemChanges {
  readonly unit: 'keys';
  readonly changes: readonly ItemChange[];
  /** True if the items that both lists have are in another order. */
  readonly isReordered: boolean;
}

/** An item or a key in it, with its words on the sides that have it. */
export interface ItemChange extends Partial<Both<string | undefined>> {
  /** Such as `[name=anna].shell`, or `[2].port` if the items have no names. */
  readonly path: string;
}

/** The items or lines that only one side has. If there are none, only the order differs. */
export interface PartDifference {
  readonly unit: 'items' | 'lines';
  /** The number of items or lines on the old side. */
  readonly oldCount: number;
  readonly removed: readonly string[];
  readonly added: readonly string[];
}

/** The values that a change alters through templates. */
export interface ShownDerived {
  readonly isInPlays: boolean;

  readonly results: readonly ShownResult[];
  readonly notes: readonly string[];
}

export interface ShownResult {
  readonly name: string;
  /** The old and the new result, or one remark on both. */
  readonly words: readonly [old: string, current: string] | string;
  readonly hosts: readonly string[];
  /** Set if this is an example: the number of hosts on which the value changes. */
  readonly exampleOf?: number;
}

/** The changes of an inventory for JSON, one by one. */
export interface ChangesForPrograms {
  readonly changes: readonly ListedChange[];
  readonly notices: readonly ListedChange[];
}

export interface ListedChange extends ChangeHead {
  readonly origins: readonly UpstreamJson[] | undefined;
  readonly derived: readonly ListedDerived[] | undefined;
}

/** A value that changes through its template, with the fields that it has in JSON. */
export interface ListedDerived {
  readonly name: string;
  readonly keys: readonly string[];
  readonly connection: boolean;
  readonly notes: readonly string[];
  readonly results: readonly (Both<ListedResult> & { readonly hosts: readonly string[] })[];
}

/** The result of a template, with the fields that it has in JSON. */
export interface ListedResult {
  /** JSON text. */
  readonly value?: string;
  readonly redacted?: true;
  /** Why there is no value. */
  readonly unknown?: string;
  readonly too_large?: true;
  readonly omitted?: true;
}

/**
 * The review of a change: one for each inventory, the `rest` for the changed files that no inventory uses, and the
 * verdict on all.
 */
export interface Review<Changes = ChangesForPeople> {
  readonly inventories: readonly InventoryEntry<InventoryReview<Changes>>[];
  readonly rest: ShownRemainder;
  readonly verdict: Verdict;
}

/** Rewrites the review of each compared inventory. */
export function mapInventories(
  review: Review,
  convert: (result: InventoryReview) => InventoryReview,
): Review {
  return { ...review, inventories: review.inventories.map((entry) => mapResult(entry, convert)) };
}
