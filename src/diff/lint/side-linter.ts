/**
 * The interface through which the gate, `diff --fail-on`, runs `lint` on the two sides of a change. `lint-sides.ts`
 * implements it, and the command passes it in, so that the comparison itself loads no rule.
 */
import type { Environment } from '../../ansible/environments/environment.js';
import type { Code } from '../../base/diagnostics/codes.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Both } from '../model/both.js';
import type { GateWarning } from '../model/gate-warning.js';
import type { PlaySide } from '../plays/play-side.js';

/** A warning or error of `lint`, without its message. Its `subject` and `suggestion` are names, and never values. */
export interface LintFinding extends GateWarning {
  /** The code or name that the finding is about, as it is written. It may be a secret, so it is only compared. */
  readonly text: string;
  /** False if `text` is an expression or a value. Such a finding counts as the same one after an edit of its `text`. */
  readonly isName: boolean;
  readonly isError: boolean;
}

export interface LintedSide {
  /** The findings that the comments and the configured levels do not turn off, one for each position. */
  readonly findings: readonly LintFinding[];
  /** The paths of the files that could not be read or parsed. */
  readonly unreadable: ReadonlySet<string>;
}

export interface SideLinter {
  /**
   * The result for the new side. `others` are the warnings of `diff` itself, from `LinterRequest`, without those that a
   * comment or a configured level turns off.
   */
  readonly current: LintedSide & { readonly others: readonly GateWarning[] };
  /** Whether the findings with this code say that a name is missing, such as a variable that nothing sets or reads. */
  readonly isAboutAbsence: (code: Code) => boolean;
  /** Whether the findings with this code say that a whole file cannot be parsed. */
  readonly isAboutUnreadableFile: (code: Code) => boolean;
  /**
   * Lints the old side with the levels of the new one. `likely` runs only the rules that have found something on the
   * new side.
   */
  readonly lintOld: (rules: 'likely' | 'all') => Promise<LintedSide>;
}

export interface SideToLint extends PlaySide {
  readonly environment: Environment | undefined;
  /** The diagnostics of loading it. */
  readonly diagnostics: readonly Diagnostic[];
}

export interface LinterRequest {
  readonly sides: Both<SideToLint>;
  /** The warnings that `diff` has found itself. */
  readonly others: readonly GateWarning[];
}

export type OpenLinter = (request: LinterRequest) => Promise<SideLinter>;
