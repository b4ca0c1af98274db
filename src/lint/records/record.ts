/** All that the program must know about one code of `lint`. What a user reads, with the severity, is in the catalogue of codes. */
import type { Code } from '../../base/diagnostics/codes.js';
import type { LintRule } from '../rule.js';

export interface LintRecord {
  /** The rules that look for it. The list is empty if the gate or the reading of the inventory reports it. */
  readonly rules: readonly LintRule[];
  /**
   * What a run needs, besides the inputs of these rules, to find all its findings. A run that has less does not call an
   * ignore comment with this code unused.
   */
  readonly needs: readonly Need[];
  readonly about: Topic;
  readonly subject: Subject;
  /**
   * The advice for a finding in an installed role, if the user's own files may be the cause. It is either a remedy
   * that comes before "upgrade or replace the role", or the help of the finding as it is.
   */
  readonly ifInstalled?: { readonly remedy: string } | 'keep the help';
  /** Set if whoever calls a role may supply what is missing. In a role that no play uses, the finding is then a hint. */
  readonly dependsOnCaller?: true;
  /** Set if the message lists hosts. If several inventories have the finding, it is printed with the hosts of the first. */
  readonly namesHosts?: true;
}

export type Need =
  /** The files in Ansible's formats, which the editor does not read for a typed inventory. */
  | 'files'
  /** All playbooks, and not only those of `--playbook`, with every source of the inventory. */
  | 'all plays'
  /** Every source that may add hosts or groups. */
  | 'all hosts'
  /** `lint` never reports it. */
  | 'another command';

/** What kind of thing a finding says. */
type Topic =
  /** What is written there is wrong. */
  | 'mistake'
  /** What is written there has no effect. An editor greys it out. */
  | 'unused'
  /** Nothing sets, reads or has a name. The gate drops the finding if a file that Git ignores mentions the name. */
  | 'absence'
  /** The file cannot be parsed, so the gate cannot tell which other findings it had. */
  | 'unreadable file'
  /** This machine or revision lacks something, such as a state. A review lists that as not known, and not as a warning. */
  | 'machine';

/**
 * Where the gate finds the name that it prints after the code. It prints no value and no host, so choose `none` unless the
 * text is always a name. A finding can also state its subject itself (`forGate` in `diagnostic.ts`).
 */
export type Subject =
  | 'none'
  /** The text at its place, which is the name of a variable, key, module, filter, file, host or group. */
  | 'place'
  /** The text at its place, which is the name of a handler and may have spaces. */
  | 'handler'
  /** The key at its place, if that starts a line. A key within a value may be a secret. */
  | 'top key'
  /** The `name` of its `fold`. */
  | 'fold'
  /** It has no subject, but its suggestion is a word of Ansible, which may be printed. */
  | 'suggestion';

export type LintRecords = Readonly<Partial<Record<Code, LintRecord>>>;
