/** What a change does to the tasks of hosts. All text in it may be published. */
import type { Span } from '../../base/source/source.js';
import type { ChangeLine } from './change-line.js';

/**
 * What an entry stands for:
 * - `task`: a task, a handler, or a component of a service
 * - `play`: the keywords and the connection of a play
 * - `playbook`: a playbook that is renamed, or that Ansible refuses
 * - `role`: a role that was not read
 * - `vault`: a changed file that Ansible Vault has encrypted
 * - `unread`: anything else that was not read or compared
 */
export type ChangeKind = 'task' | 'play' | 'playbook' | 'role' | 'vault' | 'unread';

/** One task, or another part of a run, that changes alike on some hosts. */
export interface CallChange extends Reach, Failing, Doubtful, Folding {
  readonly kind: ChangeKind;
  readonly status:
    | 'changed'
    | 'may change'
    | 'added'
    | 'no longer run'
    | 'moved'
    | 'fails'
    | 'works again';
  /** Only a `task` has one. */
  readonly module: string | undefined;
  /** As it is written. */
  readonly name: string | undefined;
  readonly role: string | undefined;
  /** On the newer side, if that has it. */
  readonly span: Span;
  /** Its changed arguments and keywords; or those that it has, if it is added or removed. */
  readonly lines: readonly ChangeLine[];
  /** Why it fails, or why it may change although it looks the same. */
  readonly reason?: string | undefined;
  readonly isHandler?: boolean | undefined;
  /** True if the change edits, adds or removes the text of the task. */
  readonly isEdited?: boolean | undefined;
  /** For a task of a role that starts to run: the settings that the change gives this role, and those around it. */
  readonly settings?: readonly RoleSettings[] | undefined;
  readonly notifies: readonly string[];
  /** The tasks that read its result, and so may change too. */
  readonly readers: readonly string[];
}

/** Where and when it runs. */
interface Reach {
  /** Display names. Empty for a service. */
  readonly playbooks: readonly string[];
  readonly hosts: readonly string[];
  /** The pattern of a play without hosts, for which a host stood in. */
  readonly standIn?: string | undefined;
  /** What only a run decides about whether it happens. */
  readonly conditions: readonly string[];
  /** Of these, the ones that the project has written as `when`. The others are in our words. */
  readonly guards?: readonly string[] | undefined;
  /** Short names for some of the others, such as `rescue`. */
  readonly labels?: readonly string[] | undefined;
  /** The `when`s that the change gives the task, also those that are known to hold. Unset if its lines or its file have them. */
  readonly newGuards?: readonly string[] | undefined;
  /** Set if it has the tag `never`. */
  readonly onlyWith?: readonly string[] | undefined;
}

/** For the status `fails`. */
interface Failing {
  /** Set if it fails because a name is not defined. */
  readonly missingName?: MissingName | undefined;
  /** True if it stops the gate: it fails newly and certainly, or has lost a name. */
  readonly isNewFailure?: boolean | undefined;
}

/** For the status `may change`: what is known. */
interface Doubtful {
  /** For an edited task that no host is known to run: its edit, as it is written. */
  readonly edit?: readonly ChangeLine[] | undefined;
  /** Set if it looks the same, but an unknown part depends on something else: the names of what has changed. */
  readonly changedNames?: readonly string[] | undefined;
  /** Set if it looks the same, but a part was not read: the changed variables and files that this part may read. */
  readonly mayRead?: readonly string[] | undefined;
  /** The variables that name the files among these. */
  readonly handedBy?: readonly string[] | undefined;
  /** Set if that part is a role: why it was not read. A role in a submodule is `not checked out`. */
  readonly absence?: 'not installed' | 'not checked out' | undefined;
  /** Set if only a run chooses its source: whether that could `be` one of the files in `mayRead`, or `read` a variable there. */
  readonly openSource?: 'be' | 'read' | undefined;
  /** True if it stands for the hosts that a limit on the work has left out. */
  readonly isOverLimit?: boolean | undefined;
  /** The role or collection of which both sides have read one version, although they require different ones. */
  readonly bumped?: string | undefined;
}

/** What decides with which other entries a page folds it. */
interface Folding {
  /** True if its whole role starts or stops running, or if it only inherits another keyword. */
  readonly isOfRole: boolean;
  /** True if it starts or stops with its play, and the host has its role in that playbook on both sides. */
  readonly isRepeat?: boolean | undefined;
  /** True if only some items of its loop start or stop. */
  readonly isOfItems?: boolean | undefined;
  /** For a task that starts or stops: a number that is equal for tasks with the same text. */
  readonly textNumber?: number | undefined;
  /** The first of its lines, if it starts or stops running because a `when` around it is edited. */
  readonly inheritedCondition?: string | undefined;
}

export interface RoleSettings {
  readonly role: string;
  /** False if the play had the role before, and only runs more of its tasks. */
  readonly isAdded: boolean;
  readonly lines: readonly ChangeLine[];
}

/** A variable that a task or template needs, and that nothing defines for it. */
export interface MissingName {
  readonly name: string;
  /** Where the old side defined it, such as `group_vars/all.yml:1`. */
  readonly wasAt?: string | undefined;
  /** Why that definition no longer counts, if it still exists, such as "the playbook has moved away from group_vars/". */
  readonly loss?: string | undefined;
  /** True if neither side defines it and the play asks for it, so that it is no failure. */
  readonly isExpected: boolean;
}

/** A file that can no longer be parsed, or a file or role that a play needs and no longer finds. */
export interface LoadFailure {
  /** The file or role. Other entries that say that it was not read have the same name. */
  readonly name: string;
  readonly isRole?: boolean;
  /** The error, or what names the missing part. */
  readonly span: Span;
  /** Such as "`site.yml` has an error in line 3 (syntax/invalid)". */
  readonly reason: string;
  /** Empty if they are not known. */
  readonly hosts: readonly string[];
}

/** The part of an entry that says what happens to the task. */
export type Finding = Pick<
  CallChange,
  'status' | 'lines' | 'reason' | 'mayRead' | 'handedBy' | 'absence'
> &
  Partial<Pick<CallChange, 'isOfRole' | 'inheritedCondition' | 'missingName' | 'isNewFailure'>>;

/** An edit that changes no call. */
export interface TaskNotice {
  /** Set for an edited task that every host skips: its edit, as it is written. Empty if only its name or spelling changes. */
  readonly edit?: readonly ChangeLine[] | undefined;
  /** True if that task is not edited. `edit` then has what a changed variable or file would change in it. */
  readonly isDormant?: boolean | undefined;
  readonly name: string;
  readonly span: Span;
  readonly reason: string;
}

/** The entry for something that was not read or compared. */
export function toUnreadChange(
  part: Pick<CallChange, 'span' | 'name' | 'reason' | 'hosts'>,
): CallChange {
  return {
    ...part,
    kind: 'unread',
    status: 'may change',
    module: undefined,
    role: undefined,
    playbooks: [],
    lines: [],
    conditions: [],
    notifies: [],
    readers: [],
    isOfRole: false,
  };
}

/** The module of a task, or else a word for what the entry stands for. JSON has this as `module`. */
export function nameModule({ kind, module }: Pick<CallChange, 'kind' | 'module'>): string {
  return module ?? (kind === 'vault' || kind === 'unread' ? 'unknown' : kind);
}

/** Whether the hosts of a task or file get its change in any run without flags. */
export function isCertain({
  status,
  conditions,
  onlyWith,
}: Pick<CallChange, 'conditions' | 'onlyWith'> & { readonly status: string }): boolean {
  return status !== 'may change' && conditions.length === 0 && onlyWith === undefined;
}
