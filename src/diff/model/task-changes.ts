/**
 * The entries of a review for tasks that change, start, stop or fail, and for the roles and files that could not be
 * read. An entry (`CallChange`) is put together from the parts below. All text in it may be published.
 */
import type { Span } from '../../base/source/source.js';
import type { ChangeLine } from './change-line.js';

/** One task, or another part of a run, that changes alike on some hosts. */
export type CallChange = CallDescription & Recipients;

/** An entry as one call of a module on one host gives it, before the equal entries of all hosts are joined. */
export type CallDescription = Subject & Finding & Written & Conditions;

/** What an entry stands for. */
export type Subject =
  /** A task, a handler, or a component of a service. */
  | { readonly kind: 'task'; readonly module: string }
  /** The keywords and the connection of a play. */
  | { readonly kind: 'play' }
  /** A playbook that is renamed, or that Ansible refuses. */
  | { readonly kind: 'playbook' }
  /** A role that was not read. */
  | { readonly kind: 'role' }
  /** A changed file that Ansible Vault has encrypted. */
  | { readonly kind: 'vault' }
  /** Anything else that was not read or compared. */
  | { readonly kind: 'unread' };

/** What happens to the subject, with the words for it. */
export type Finding = Outcome & {
  /** Its changed arguments and keywords; or those that it has, if it is added or removed. */
  readonly lines: readonly ChangeLine[];
  /** Why it fails, or why it may change although it looks the same. */
  readonly reason?: string | undefined;
  /** True if its whole role starts or stops running, or if it only inherits another keyword. A page folds such entries. */
  readonly isOfRole?: boolean | undefined;
};

export type Outcome =
  | { readonly status: 'changed' }
  | { readonly status: 'moved' }
  | { readonly status: 'works again' }
  | StartOrStop
  | Failing
  | PossibleChange;

/** A task that only one side runs. The other fields decide how a page folds it. */
interface StartOrStop {
  readonly status: 'added' | 'no longer run';
  /** The first of its lines, if it starts or stops because a `when` around it is edited. */
  readonly inheritedCondition: string | undefined;
  /** True if it starts or stops with its play, and the host has its role in that playbook on both sides. */
  readonly isRepeat: boolean;
  /** True if only some items of its loop start or stop. */
  readonly isOfItems: boolean;
  /** Equal for tasks with the same text, so that a page finds those that have moved. */
  readonly textDigest: string | undefined;
}

interface Failing {
  readonly status: 'fails';
  /** The name that is not defined, if that is why it fails. */
  readonly missingName?: MissingName | undefined;
  /** True if it makes `--fail-on failure` fail. Only `failures/` decides that. */
  readonly isNewFailure: boolean;
}

interface PossibleChange {
  readonly status: 'may change';
  readonly why: Uncertainty;
  /**
   * Set if it comes from a role or collection whose required version changes, while only one version is installed:
   * its name.
   */
  readonly bumped?: string | undefined;
}

/** Why a change is only possible. */
type Uncertainty =
  /** The `lines` or the `reason` of the entry say it. */
  | { readonly kind: 'as worded' }

  /** It looks the same, but an unknown part reads something that has changed. */
  | { readonly kind: 'changed inputs' }
  /**
   * It stands for the hosts that a limit on the work has left out. With `--fail-on`, `gate` says whether they were
   * still checked for failures.
   */
  | { readonly kind: 'over limit'; readonly gate?: 'checked' | 'gave up' | undefined }
  | UnreadPart;

/** It looks the same, but has a part that was not read. */
export interface UnreadPart {
  readonly kind: 'unread part';
  /** The changed variables and files that this part may read. */
  readonly mayRead: readonly string[];

  /** Why the part was not read, if it is a role. A role in a submodule is `not checked out`. */
  readonly absence: 'not installed' | 'not checked out' | undefined;
  /**
   * Set if only a run decides the task's `src`: whether that could `be` one of the files in `mayRead`, or `read` a
   * variable listed there.
   */
  readonly openSource: 'be' | 'read' | undefined;
}

/** The subject as the project has written it. */
interface Written {
  readonly name?: string | undefined;
  readonly role?: string | undefined;
  /** On the newer side, if that has it. */
  readonly span: Span;
  readonly isHandler: boolean;
  /** True if the change edits, adds or removes its text. */
  readonly isEdited: boolean;
  readonly notifies: readonly string[];
}

/** When it runs. */
interface Conditions {
  /** The conditions that only a run decides. */
  readonly conditions: readonly string[];
  /** Those of the `conditions` that the project has written as `when`. The others are in our words. */
  readonly guards: readonly string[];
  /** Short names for some of the other `conditions`, such as `rescue`. */
  readonly labels: readonly string[];

  /** The tags that select it, if it has the tag `never`. */
  readonly onlyWith?: readonly string[] | undefined;
}

/** Who gets it. */
interface Recipients {
  /** Display names. Empty for a service. */
  readonly playbooks: readonly string[];
  readonly hosts: readonly string[];
  /** Set for a play that matches no host, and was compared for a made-up one: its `hosts` pattern. */
  readonly standIn?: string | undefined;
  /** The changed variables and files that it reads. */
  readonly causes: readonly string[];
  /** The tasks that read its result, and so may change too. */
  readonly readers: readonly string[];
}

/** A variable that a task or template needs, and that nothing defines for it. */
export interface MissingName<Why = string> {
  readonly name: string;
  /** Where the old side defined it, such as `group_vars/all.yml:1`. */
  readonly wasAt?: string | undefined;
  /** Why that definition no longer counts, if it still exists. */
  readonly loss?: Why | undefined;
  /** True if neither side defines it and the play asks for it, so that it is no failure. */
  readonly isExpected: boolean;
}

/** An edit that changes no call. */
export interface TaskNotice {
  readonly name: string;
  readonly span: Span;
  readonly reason: string;
}

/** A possible change whose lines or reason say why it is only possible. */
export const mayChange: PossibleChange = { status: 'may change', why: { kind: 'as worded' } };

/** A possible change with no lines, for which `reason` says why. */
export function mayChangeBecause(reason: string): Finding {
  return { ...mayChange, lines: [], reason };
}

/** The fields that a caller of `toEntry` gives. Those that it leaves out are empty. */
type EntryParts = Pick<CallChange, 'span' | 'hosts'> &
  Partial<Written & Conditions & Recipients & Pick<Finding, 'lines' | 'reason'>>;

/** Makes an entry that does not come from a call of a module, such as that of a file which was not read. */
export function toEntry(parts: Subject & Outcome & EntryParts): CallChange {
  return {
    isHandler: false,
    isEdited: false,
    notifies: [],

    lines: [],
    conditions: [],
    guards: [],
    labels: [],

    playbooks: [],

    causes: [],
    readers: [],
    ...parts,
  };
}

/** The entry for something that was not read or compared. */
export function toUnreadChange(parts: EntryParts): CallChange {
  return toEntry({ kind: 'unread', ...mayChange, ...parts });
}

/** The module of a task, or else a word for what the entry stands for. JSON has this as `module`. */
export function nameModule(subject: Subject): string {
  if (subject.kind === 'task') return subject.module;
  return subject.kind === 'vault' || subject.kind === 'unread' ? 'unknown' : subject.kind;
}

export function startsOrStops<Entry extends Outcome>(entry: Entry): entry is Entry & StartOrStop {
  return entry.status === 'added' || entry.status === 'no longer run';
}

/** Gives the `why` of an entry if its status is "may change" and the reason is of this `kind`. */
export function findUncertainty<Kind extends Uncertainty['kind']>(
  entry: Outcome,
  kind: Kind,
): Extract<Uncertainty, { readonly kind: Kind }> | undefined {
  return entry.status === 'may change' && entry.why.kind === kind
    ? (entry.why as Extract<Uncertainty, { readonly kind: Kind }>)
    : undefined;
}

/** The undefined name on which a task or file fails. */
export function findMissingName(entry: {
  readonly status: string;
  readonly missingName?: MissingName | undefined;
}): MissingName | undefined {
  return entry.status === 'fails' ? entry.missingName : undefined;
}

/** Whether the hosts of a task or file get its change in any run without flags. */
export function isCertain({
  status,
  conditions,
  onlyWith,
}: Pick<CallChange, 'conditions'> &
  Partial<Pick<CallChange, 'onlyWith'>> & { readonly status: string }): boolean {
  return status !== 'may change' && conditions.length === 0 && onlyWith === undefined;
}
