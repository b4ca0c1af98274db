/**
 * The types of the catalog, which lists what the tasks of a play do on one host, without running them:
 *
 *     - apt: {name: "{{ item }}"}          # two entries of the kind `Call`, one for each item
 *       loop: [git, curl]
 *     - {reboot: {}, when: false}          # `Skipped`
 *     - include_role: {name: missing}      # `Unknown`, since the role cannot be read
 *
 * Entries still hold secrets, so each caller must hide them.
 */
import type { Span } from '../../base/source/source.js';
import type { Gap } from '../playbooks/project-files.js';
import type { Step } from '../plays/trace.js';
import type { Argument, FileWrite, Inputs, OpenCondition } from '../host-files/model.js';
import type { Fault } from './faults/model.js';

export type Entry = Call | Skipped | Unknown;

interface Placed {
  /** The place in the run of the play: a task, or the start of a play, role or file. */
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
  /** Keywords such as `become`, including the inherited ones, and the variables that Ansible itself reads. */
  readonly keywords: ReadonlyMap<string, Argument>;
  /** The conditions of the call that only a run decides. */
  readonly conditions: readonly OpenCondition[];
  readonly notifies: readonly string[];
  /** What `template`, `copy` or a config writes. */
  readonly files: readonly FileWrite[];
  /** What the call depends on beside its arguments, keywords, conditions and files, such as the script that it runs. */
  readonly inputs: Inputs;
  /** Set only when two revisions are compared: the item of the loop, if that is a text or an integer. */
  readonly item?: Argument | undefined;
  /**
   * Set only when two revisions are compared: each condition in `that` of `assert`, and in keywords such as
   * `failed_when`.
   */
  readonly checks?: ReadonlyMap<string, readonly Check[]>;
  /** The real paths of the files that it has read. */
  readonly used: ReadonlySet<string>;
  /** The names that its task has read, and that nothing visible sets. */
  readonly unset?: ReadonlySet<string>;
  /**
   * Set if the call stands for a role or file that could not be read. `args` are then the parameters of that role or
   * file.
   */
  readonly gap?: Gap;
  /** Set if it fails, or may. */
  readonly fault?: Fault | undefined;
  /** Set if one of its conditions gives no boolean. */
  readonly refusal?: RefusedCondition | undefined;
  /**
   * True if the task would be skipped or has no item, but Ansible may fail on it before that. The call then only
   * carries this fault, and has no arguments.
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
  /** What the condition gives in place of a boolean, such as `a list`. */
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

/**
 * A playbook, role or file that could not be read; `gap` says which and why. It may run any task, and read anything.
 */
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
