/**
 * The types of the catalog, which says what each step of a play does on a host. An entry is a `Call` of a module, a
 * task that is `Skipped`, or something `Unknown` that could not be read. Entries still hold secrets, so each caller
 * must hide them.
 */
import type { Span } from '../../base/source/source.js';
import type { Gap } from '../playbooks/project-files.js';
import type { Step } from '../plays/trace.js';
import type { Argument, FileWrite, Inputs, OpenCondition } from '../host-files/model.js';
import type { Fault } from './faults/model.js';

export type Entry = Call | Skipped | Unknown;

interface Placed {
  readonly step: Step;
  /** The task, or what names the thing that could not be read. */
  readonly span: Span;
  readonly role: string | undefined;
}

/** What calls and skipped tasks have in common. */
export interface Named extends Placed {
  readonly name: Argument | undefined;
  /** Without `ansible.builtin.`. */
  readonly module: string;
  readonly tags: readonly string[];
}

/** One call of a module. A loop gives one for each item. Hosts that make the same call share the object. */
export interface Call extends Named {
  readonly kind: 'call';
  /** With `module_defaults`. A free form has the key `_raw_params`. */
  readonly args: ReadonlyMap<string, Argument>;
  /** Also the inherited ones, and the variables that Ansible itself reads. */
  readonly keywords: ReadonlyMap<string, Argument>;
  /** What only a run decides about whether it happens. */
  readonly conditions: readonly OpenCondition[];
  readonly notifies: readonly string[];
  /** What `template`, `copy` or a config writes. */
  readonly files: readonly FileWrite[];
  /** What it depends on beside its arguments, keywords, conditions and files, such as the script that it runs. */
  readonly inputs: Inputs;
  /** In a comparison: the item of its loop, if that is a text or an integer. */
  readonly item?: Argument | undefined;
  /** In a comparison: the single conditions of `that` in `assert`, and of keywords such as `failed_when`. */
  readonly checks?: ReadonlyMap<string, readonly Check[]>;
  /** The real paths of the files that it has read. */
  readonly used: ReadonlySet<string>;
  /** The names that its task has read, and that nothing visible sets. */
  readonly unset?: ReadonlySet<string>;
  /** Set if it stands for something that could not be read. Its arguments are then the parameters of that. */
  readonly gap?: Gap;
  /** Set if it fails, or may. */
  readonly fault?: Fault | undefined;
  /** Set if one of its conditions gives no boolean. */
  readonly refusal?: RefusedCondition | undefined;
  /**
   * True if the task would be skipped or has no item, and the call only stands for a fault that comes before that. It
   * has no arguments.
   */
  readonly isIdle?: boolean;
  /** Sentences about why a run may have other arguments. */
  readonly notes: readonly string[];
}

export function isCall(entry: Entry): entry is Call {
  return entry.kind === 'call';
}

/** A condition that ansible-core 2.19 and later refuse. */
export interface RefusedCondition {
  readonly written: string;
  /** What it gives, such as `a list`. */
  readonly type: string;
  /** False if the installed version is not known. */
  readonly isCertain: boolean;
  /** The conditions before it that only a run decides. */
  readonly open: readonly OpenCondition[];
}

/** A condition that a module or a keyword gets as code. */
export interface Check {
  readonly written: string;
  /** Undefined if only a run decides it. */
  readonly holds: boolean | undefined;
}

export interface Skipped extends Named {
  readonly kind: 'skipped';
  readonly reason: SkipReason;
}

export type SkipReason =
  | { readonly kind: '--tags' | '--skip-tags' | 'empty loop' | 'ended' | 'repeated role' }
  /** For `run_once`: another host runs the task, or the first host skips it for all. */
  | { readonly kind: 'other host' | 'first host' }
  /** `values` has the variables that the condition names, unless the task has `no_log`. */
  | {
      readonly kind: 'when';
      readonly written: string;
      readonly values: ReadonlyMap<string, Argument | undefined>;
    };

/** Something that could not be read. It may run any task, and read anything. */
export interface Unknown extends Omit<Placed, 'step'> {
  readonly kind: 'unknown';
  /** Undefined for a playbook. */
  readonly step: Step | undefined;
  readonly gap: Gap;
}

/** What one play, or one service, does on a host. */
export interface PlayEntries {
  /** The path of the playbook that is run. Empty for a service. */
  readonly playbook: string;
  readonly name: string | undefined;
  readonly span: Span;
  /** The start of the play. Undefined for a service, and for a playbook that could not be read. */
  readonly start: Call | undefined;
  readonly entries: readonly Entry[];
}
