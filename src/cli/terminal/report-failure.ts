/**
 * Prints diagnostics to standard error. A terminal gets source excerpts and colour. Elsewhere, each
 * diagnostic is one self-contained line, because Ansible rewraps the output of a failing script.
 */
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { renderText } from '../../base/diagnostics/render-text.js';
import type { System } from '../../base/platform/system.js';
import { decideColour } from './colour.js';
import { isTerminal, terminalWidth, type CommandResult, type TextResult } from './output.js';
import { screenWidth } from './screen.js';
import { listMistakes } from '../../base/diagnostics/likely-mistakes.js';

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
  // Only the full command line puts the width into the `System`, so `--list` and `--host` measure it here.
  const width = screenWidth(system, 'stderr') ?? terminalWidth('stderr');
  return renderText(diagnostics, {
    colour: decideColour({ flag: colour, env: system.env, isTerminal: terminal }),
    excerpts: terminal || width !== undefined,
    limit: maxDiagnostics,
    width,
  });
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

/** Reports the likely mistakes of an inventory above the messages of a command that goes on despite them. */
export function withMistakes(
  system: System,
  result: CommandResult,
  diagnostics: readonly Diagnostic[],
  colour?: boolean,
): CommandResult {
  const text = diagnosticsText(system, listMistakes(diagnostics), colour);
  return text === '' ? result : { ...result, stderr: text + result.stderr };
}

/** The result of a run that failed for a cause that has no place in a file. */
export function failureMessage(cause: string): TextResult {
  return { exitCode: 1, stdout: '', stderr: `inventory-script: ${cause}\n` };
}
