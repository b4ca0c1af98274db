/** The warnings that say why a value may be missing, such as an encrypted file or an upstream that was not applied. */
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { foldFindings } from '../../base/diagnostics/folding.js';
import { someNames } from '../../base/text/some-names.js';
import { asksToOpen } from '../../inventory/vars-files/read-vars-file.js';

const missingValueCodes = new Set([
  'upstream/no-state',
  'upstream/unknown-group',
  'ansible/unread-vars-file',
  'ansible/unread-play-file',
  'ansible/uncertain-value',
  'import/ansible-failed',
  'import/needs-running',
  'import/skipped-part',
]);

export function listMissingValues(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  return foldEncryptedFiles(diagnostics.filter(isMissingValue), 5);
}

export function isMissingValue({ code }: Diagnostic): boolean {
  return missingValueCodes.has(code);
}

/** Of the unread files, only the encrypted ones have help, which says what is wrong with the password. */
export function isOfEncryptedFile({ code, help }: Diagnostic): boolean {
  return code === 'ansible/unread-vars-file' && help !== undefined;
}

/** Whether a warning is about a variables file for which no password was given. One that does not fit, or is ignored, is news. */
export function lacksPassword(warning: Diagnostic): boolean {
  return (
    isOfEncryptedFile(warning) &&
    asksToOpen(warning) &&
    warning.message.includes('` is encrypted, and ')
  );
}

/** Folds them if there are more than `max`. */
export function foldEncryptedFiles(
  warnings: readonly Diagnostic[],
  max: number,
): readonly Diagnostic[] {
  if (warnings.filter(isOfEncryptedFile).length <= max) return warnings;
  const describe = (names: readonly string[]): string =>
    countEncryptedFiles(names.length) + (max > 1 ? `: ${someNames(names)}` : '');
  return foldFindings(
    warnings.map((diagnostic) => {
      const { help = '', span } = diagnostic;
      const fold = { key: help, name: span.source.name, isBrief: true, describe };
      return isOfEncryptedFile(diagnostic) ? { diagnostic, fold } : { diagnostic };
    }),
  );
}

function countEncryptedFiles(count: number): string {
  return `${count} encrypted files were not read, and may override values`;
}
