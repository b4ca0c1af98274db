/** The warnings that a command prints beside values. Without `--verbose`, those of one kind share a line. */
import { foldGapWarnings } from '../../ansible/playbooks/gap-messages.js';
import { passwordHelp } from '../../ansible/vars-files/read-vars-file.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { foldFindings } from '../../base/diagnostics/folding.js';
import type { System } from '../../base/platform/system.js';
import { isVerbose } from '../../base/platform/verbosity.js';
import { someNames } from '../../base/text/some-names.js';
import { mentionIgnoredSetting } from '../inventory/passwords.js';
import { diagnosticsText } from './report-failure.js';

const missingValueCodes = new Set([
  'upstream/no-state',
  'ansible/unread-vars-file',
  'ansible/unread-play-file',
  'ansible/uncertain-value',
  'import/ansible-failed',
  'import/needs-running',
  'import/skipped-part',
]);

/** The warnings about unapplied upstreams and unread files, for commands that print values. */
export function notAppliedText(
  system: System,
  diagnostics: readonly Diagnostic[],
  colour?: boolean,
): string {
  return besideValuesText(system, diagnostics.filter(isMissingValue), colour);
}

/** The warnings that say why a value may be missing. */
export function listMissingValues(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  return foldEncryptedFiles(diagnostics.filter(isMissingValue), 5);
}

function isMissingValue({ code }: Diagnostic): boolean {
  return missingValueCodes.has(code);
}

/** Whether a warning is about a variables file for which no password was given. One that does not fit, or is ignored, is news. */
export function lacksPassword(warning: Diagnostic): boolean {
  const { help, message } = warning;
  return (
    isOfEncryptedFile(warning) && help === passwordHelp && message.includes('` is encrypted, and ')
  );
}

/** Of the unread files, only the encrypted ones have help, which says what is wrong with the password. */
export function isOfEncryptedFile({ code, help }: Diagnostic): boolean {
  return code === 'ansible/unread-vars-file' && help !== undefined;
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

/** Folds them if there are more than `max`. */
function foldEncryptedFiles(warnings: readonly Diagnostic[], max: number): readonly Diagnostic[] {
  if (warnings.filter(isOfEncryptedFile).length <= max) return warnings;
  const describe = (names: readonly string[]): string =>
    `${names.length} encrypted files were not read, and may override values${max > 1 ? `: ${someNames(names)}` : ''}`;
  return foldFindings(
    warnings.map((diagnostic) => {
      const { help = '', span } = diagnostic;
      const fold = { key: help, name: span.source.name, isBrief: true, describe };
      return isOfEncryptedFile(diagnostic) ? { diagnostic, fold } : { diagnostic };
    }),
  );
}
