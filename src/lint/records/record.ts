/**
 * The record of a diagnostic code: the rules that find it, and how `lint`, the editor and the gate (`diff --fail-on`)
 * treat its findings. The description and the severity of the code are in `base/diagnostics/catalogue/`.
 */
import type { Code } from '../../base/diagnostics/codes.js';
import type { LintRule } from '../rule.js';

export interface LintRecord {
  /** The rules that look for the code. There are none if something else reports it, such as the gate or `validate`. */
  readonly rules: readonly LintRule[];
  /**
   * What a run must have read, besides the inputs of these rules, to find every finding of the code. A run that has
   * read less does not report an ignore comment with this code as unused.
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
  /** `lint` cannot find all findings of the code, since another command reports some or all of them. */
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
  /** The text that the finding points at, which is the name of a variable, key, module, filter, file, host or group. */
  | 'place'
  /** The text that the finding points at, which is the name of a handler and may have spaces. */
  | 'handler'
  /** The key that the finding points at, if that starts a line. A key within a value may be a secret. */
  | 'top key'
  /** The `name` in the finding's `fold`, by which it is joined with similar findings. */
  | 'fold'
  /** The finding has no subject, but its suggestion is a word of Ansible, which may be printed. */
  | 'suggestion';

/** The values of the fields that a record leaves out. With these, the gate prints no name from the project. */
export const recordDefaults: LintRecord = {
  rules: [],
  needs: [],
  about: 'mistake',
  subject: 'none',
};

export type LintRecords = Readonly<Partial<Record<Code, Partial<LintRecord>>>>;
