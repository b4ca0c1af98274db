/** What `apply`, a rollback or a push changed in an inventory, or would change. */
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Change } from '../../diff/model/model.js';

/** `skipped`: an upstream failed. `read_only`: the state belongs to Terraform or OpenTofu. */
export type ApplyResult = 'changed' | 'unchanged' | 'failed' | 'skipped' | 'read_only';

/** The result for one inventory. */
export interface Applied {
  /** Absolute. */
  readonly path: string;
  readonly result: ApplyResult;
  /** The location of its state for messages; undefined if it failed or was skipped. */
  readonly location: string | undefined;
  /** Undefined if there is no state. */
  readonly serial: number | undefined;
  readonly changes: readonly Change[];
  /** Exports without a value so far. */
  readonly unknown: readonly string[];
  /** Terraform outputs that are not declared as exports. */
  readonly ignoredOutputs: readonly string[];
  /** Exports whose values do not belong on a command line. */
  readonly sensitive?: readonly string[];
  /** Further notes, one line each. */
  readonly notes?: readonly string[];
  readonly diagnostics: readonly Diagnostic[];
}

/** The result for an inventory without changes. */
export function withoutChanges(
  path: string,
  result: ApplyResult,
  diagnostics: readonly Diagnostic[] = [],
): Applied {
  return {
    path,
    result,
    location: undefined,
    serial: undefined,
    changes: [],
    unknown: [],
    ignoredOutputs: [],
    diagnostics,
  };
}

/** The result for an inventory that cannot be loaded. Its warnings are left to `validate`. */
export function notLoaded(path: string, diagnostics: readonly Diagnostic[]): Applied {
  return withoutChanges(
    path,
    'failed',
    diagnostics.filter(({ severity }) => severity === 'error'),
  );
}
