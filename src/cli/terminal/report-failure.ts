/**
 * Prints diagnostics to standard error. A terminal gets source excerpts and colour. Elsewhere, each
 * diagnostic is one self-contained line, because Ansible rewraps the output of a failing script.
 */
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { renderText } from '../../base/diagnostics/render-text.js';
import type { System } from '../../base/platform/system.js';
import { decideColour } from './colour.js';
import { isTerminal, terminalWidth, type CommandResult, type TextResult } from './output.js';
import { foldFindings } from '../../base/diagnostics/folding.js';
import { someNames } from '../../base/text/some-names.js';

/** The maximum number of diagnostics printed in one run; the others are only counted. */
const defaultMaxDiagnostics = 50;

/**
 * Formats up to `maxDiagnostics` diagnostics for standard error; '' if there are none. `colour` is
 * `--color` or `--no-color`, if set.
 */
export function diagnosticsText(
  system: System,
  diagnostics: readonly Diagnostic[],
  colour?: boolean,
  maxDiagnostics = defaultMaxDiagnostics,
): string {
  if (diagnostics.length === 0) return '';
  const terminal = isTerminal('stderr');
  return renderText(diagnostics, {
    colour: decideColour({ flag: colour, env: system.env, isTerminal: terminal }),
    excerpts: terminal,
    limit: maxDiagnostics,
    width: terminalWidth('stderr'),
  });
}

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
  return diagnosticsText(system, listMissingValues(diagnostics), colour);
}

/** The warnings that say why a value may be missing. */
export function listMissingValues(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  return foldEncryptedFiles(diagnostics.filter(({ code }) => missingValueCodes.has(code)));
}

/** Like `diagnosticsText`, for the messages of a command that prints values. */
export function besideValuesText(
  system: System,
  diagnostics: readonly Diagnostic[],
  colour?: boolean,
): string {
  return diagnosticsText(system, foldEncryptedFiles(diagnostics), colour);
}

/** With more warnings than this about encrypted files, the answer itself would scroll out of sight. */
const maxEncryptedFiles = 5;

function foldEncryptedFiles(warnings: readonly Diagnostic[]): readonly Diagnostic[] {
  // Of the unread files, only the encrypted ones have help, which says what is wrong with the password.
  const isEncrypted = ({ code, help }: Diagnostic): boolean =>
    code === 'ansible/unread-vars-file' && help !== undefined;
  if (warnings.filter(isEncrypted).length <= maxEncryptedFiles) return warnings;
  const describe = (names: readonly string[]): string =>
    `${names.length} encrypted files were not read, and may override values: ${someNames(names)}`;
  return foldFindings(
    warnings.map((diagnostic) => {
      const { help = '', span } = diagnostic;
      const fold = { key: help, name: span.source.name, isBrief: true, describe };
      return isEncrypted(diagnostic) ? { diagnostic, fold } : { diagnostic };
    }),
  );
}

/**
 * The result of a failed run: prints errors to standard error and leaves warnings to `validate`.
 */
export function failure(
  system: System,
  diagnostics: readonly Diagnostic[],
  colour?: boolean,
): CommandResult {
  const errors = diagnostics.filter((diagnostic) => diagnostic.severity === 'error');
  return { exitCode: 1, stdout: '', stderr: diagnosticsText(system, errors, colour) };
}

/** The result of a run that failed for a cause that has no place in a file. */
export function failureMessage(cause: string): TextResult {
  return { exitCode: 1, stdout: '', stderr: `inventory-script: ${cause}\n` };
}
