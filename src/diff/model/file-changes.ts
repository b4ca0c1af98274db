/** What a change does to the files on hosts. All text in it may be published. */
import type { Span } from '../../base/source/source.js';
import type { ChangeLine } from './change-line.js';
import type { MissingName } from './task-changes.js';

/** One destination that changes alike on some hosts. */
export interface FileChange {
  readonly status: 'changed' | 'may change' | 'added' | 'no longer written' | 'fails';
  readonly path: string;
  readonly hosts: readonly string[];
  /** The task or config, and the display name of its source, on the newer side if that has it. */
  readonly span: Span;
  readonly source: string | undefined;

  /** What only a run decides about whether it is written. */
  readonly conditions: readonly string[];
  /** Of these, the ones that the project has written as `when`. */
  readonly guards: readonly string[];
  /** Short names for some of the others, such as `rescue`. */
  readonly labels: readonly string[];
  /** The changed variables and files that it reads. */
  readonly causes: readonly string[];
  /** Set if it fails because a name is not defined. */
  readonly missingName?: MissingName | undefined;
  /** With the status `fails`: true if it does so newly and certainly, or has lost a name. */
  readonly isNewFailure?: boolean | undefined;
  readonly notifies: readonly string[];
  /** Such as "mode 0644 → 0600". */
  readonly remarks: readonly string[];

  /** The role or collection of which both sides have read one version, although they require different ones. */
  readonly bumped?: string | undefined;
  /** A heading has a space as its sign, and a line that changes in a hidden part has `~`. */
  readonly lines: readonly ChangeLine[];
}
