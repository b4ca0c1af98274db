/**
 * Points to `--recursive` if a command has not found a name in the default environment, and the project has others.
 * Loads late: only a failed command needs it.
 */
import { searchForHint } from '../../ansible/environments/suggest-environments.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { runFolder } from '../../base/source/display-name.js';
import type { CommandRequest } from '../arguments/context.js';
import type { CommandResult } from '../terminal/output.js';

/** A command without `--recursive` gives its own `advice`. */
type HintRequest = CommandRequest & { readonly advice?: string };

/** A line for standard error. Empty if the user has named the inventory, or the project has no other. */
export function suggestRecursive(
  system: System,
  { file, advice = 'add `--recursive` (`-r`) to look in all of them' }: HintRequest,
): string {
  if (file !== undefined) return '';
  const { environments } = searchForHint(system, runFolder(system));
  return environments.filter(({ isOnlyDynamic }) => isOnlyDynamic !== true).length < 2
    ? ''
    : `inventory-script: this project has other environments; ${advice}\n`;
}

/** Adds that line to a failure, if one of its `errors` is about an unknown name. */
export function withRecursiveHint(
  system: System,
  request: HintRequest,
  result: CommandResult,
  errors: readonly Diagnostic[],
): CommandResult {
  return errors.some(({ code }) => code === 'resolve/unknown-selection')
    ? { ...result, stderr: result.stderr + suggestRecursive(system, request) }
    : result;
}
