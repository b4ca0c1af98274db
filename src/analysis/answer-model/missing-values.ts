/**
 * Picks and shortens the warnings that say why a value may be missing, such as an encrypted file, or another inventory
 * whose exports were never published.
 */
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

/**
 * Among the warnings about unread files, only those about encrypted ones have a help, which says what is wrong with the
 * password.
 */
export function isOfEncryptedFile({ code, help }: Diagnostic): boolean {
  return code === 'ansible/unread-vars-file' && help !== undefined;
}

/**
 * Whether a warning only says that no password was given for a variables file. It is false if a password does not fit or
 * is ignored, which the user may not expect.
 */
export function lacksPassword(warning: Diagnostic): boolean {
  return (
    isOfEncryptedFile(warning) &&
    asksToOpen(warning) &&
    warning.message.includes('` is encrypted, and ')
  );
}

/**
 * If more than `max` warnings are about encrypted files, those with the same help become one. That one names some of the
 * files, unless `max` is 1 or less.
 */
export function foldEncryptedFiles(
  warnings: readonly Diagnostic[],
  max: number,
): readonly Diagnostic[] {
  if (warnings.filter(isOfEncryptedFile).length <= max) return warnings;
  const describe = (names: readonly string[]): string =>
    `${names.length} encrypted files were not read, and may override values` +
    (max > 1 ? `: ${someNames(names)}` : '');
  return foldFindings(
    warnings.map((diagnostic) => {
      const { help = '', span } = diagnostic;
      const fold = { key: help, name: span.source.name, isBrief: true, describe };
      return isOfEncryptedFile(diagnostic) ? { diagnostic, fold } : { diagnostic };
    }),
  );
}
