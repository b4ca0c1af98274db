/**
 * How a change alters the files that `template`, `copy` and services write on hosts. All text in it may be
 * published.
 */
import type { Span } from '../../base/source/source.js';
import type { ChangeLine } from './change-line.js';
import type { MissingName } from './task-changes.js';

/** One destination that changes alike on some hosts. */
export interface FileChange {
  readonly status: 'changed' | 'may change' | 'added' | 'no longer written' | 'fails';
  readonly path: string;
  readonly hosts: readonly string[];
  /** The task or config that writes it, on the new side if that has it. */
  readonly span: Span;
  /** The display name of its template, or of the file that is copied. */
  readonly source: string | undefined;

  /** The conditions for writing it that only a run decides. */
  readonly conditions: readonly string[];
  /** Those of the `conditions` that the project has written as `when`. */
  readonly guards: readonly string[];
  /** Short names for some of the other `conditions`, such as `rescue`. */
  readonly labels: readonly string[];
  /** The changed variables and files that it reads. */
  readonly causes: readonly string[];
  /** Set if it fails because a name is not defined. */
  readonly missingName?: MissingName | undefined;
  /** With the status `fails`: true if the failure stops `--fail-on failure`. */
  readonly isNewFailure?: boolean | undefined;
  readonly notifies: readonly string[];
  /** Such as "mode 0644 → 0600". */
  readonly remarks: readonly string[];

  /**
   * Set if it comes from a role or collection whose required version changes, while only one version is installed:
   * its name.
   */
  readonly bumped?: string | undefined;
  /** A heading has a space as its sign, and a line that changes in a hidden part has `~`. */
  readonly lines: readonly ChangeLine[];
}
