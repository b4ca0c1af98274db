/** The warnings that a command prints beside values. Without `--verbose`, those of one kind share a line. */
import { foldEncryptedFiles, isMissingValue } from '../../analysis/answer-model/missing-values.js';
import { foldGapWarnings } from '../../analysis/playbooks/gap-messages.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { isVerbose } from '../../base/platform/verbosity.js';
import { mentionIgnoredSetting } from '../inventory/passwords.js';
import { diagnosticsText } from './report-failure.js';

/** The warnings about unapplied upstreams and unread files, for commands that print values. */
export function notAppliedText(
  system: System,
  diagnostics: readonly Diagnostic[],
  colour?: boolean,
): string {
  return besideValuesText(system, diagnostics.filter(isMissingValue), colour);
}

/** Like `diagnosticsText`, for the messages of a command that prints values. */
export function besideValuesText(
  system: System,
  diagnostics: readonly Diagnostic[],
  colour?: boolean,
): string {
  const shown = isVerbose(system)
    ? diagnostics
    : foldGapWarnings(foldEncryptedFiles(diagnostics, 1));
  return diagnosticsText(system, mentionIgnoredSetting(system, shown), colour);
}
