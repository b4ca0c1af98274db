/**
 * Prints diagnostics as SARIF to standard output. If size limits cause results to be omitted,
 * prints a note to standard error.
 */
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { renderSarif } from '../../base/diagnostics/render-sarif.js';
import { limitForSarif } from '../../base/diagnostics/sarif-limits.js';
import type { Source } from '../../base/source/source.js';
import { version } from '../../base/platform/version.js';
import type { CommandResult } from './output.js';

export function sarifResult(
  diagnostics: readonly Diagnostic[],
  exitCode: CommandResult['exitCode'],
  nameOf: (source: Source) => string,
): CommandResult {
  const { note } = limitForSarif(diagnostics);
  return {
    exitCode,
    stdout: renderSarif(diagnostics, { version, nameOf }),
    stderr: note === undefined ? '' : `inventory-script: ${note}\n`,
  };
}
