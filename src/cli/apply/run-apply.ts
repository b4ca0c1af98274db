/**
 * `apply`: publishes the exports of an inventory to its state. With `--all`, its upstreams are
 * applied first. Each inventory is applied atomically: if there is an error, nothing is written,
 * the old state is kept, and the exit code is 1.
 * Loads late: only `apply` needs it.
 */
import type { AppliedStep } from '../../tools/apply/apply-all.js';
import { applyInventories, type ApplySettings } from '../../tools/apply/apply-inventories.js';
import { readSuppliedValues, type ValueSources } from '../../tools/apply/read-values.js';
import { hasErrors } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { parseSet, parseUnset, type TextValue } from '../../inventory/state/supplied-values.js';
import { escapeControls } from '../../base/text/terminal.js';
import type { CommandRequest } from '../arguments/context.js';
import { Misuse } from '../arguments/misuse.js';
import { commandForPath, ownCommand } from '../inventory/own-command.js';
import { withInventoryPath } from '../inventory/with-inventory.js';
import type { CommandResult } from '../terminal/output.js';
import { painter } from '../terminal/painter.js';
import { diagnosticsText, failure, failureMessage } from '../terminal/report-failure.js';
import { appliedJson, appliedText, summaryText } from './print-applied.js';

/** The options of `apply` in addition to the inventory. */
interface ApplyOptions extends ApplySettings {
  /** Each `NAME=VALUE`. */
  readonly sets: readonly string[];
  /** Each `NAME=VARIABLE`. */
  readonly setEnvs: readonly string[];
  readonly setFiles: readonly string[];
  /** The names of exports whose values are withdrawn. */
  readonly unsets: readonly string[];
  readonly format: 'text' | 'json';
}

export function runApply(
  system: System,
  request: CommandRequest,
  options: ApplyOptions,
): Promise<CommandResult> {
  return withInventoryPath(system, request, async (named) => {
    const values = await readSuppliedValues(system, parseValueFlags(system, options));
    if (hasErrors(values.diagnostics)) return failure(system, values.diagnostics, request.colour);
    const results = await applyInventories(system, named, {
      ...options,
      ...values.value,
      withdrawn: options.unsets.map(parseUnset),
      commandFor: (path) =>
        path === named ? ownCommand(system, request, path) : commandForPath(system, path),
    });
    return results.ok
      ? resultOf(system, request, options, results.value)
      : failureMessage(escapeControls(results.error));
  });
}

function parseValueFlags(system: System, { sets, setEnvs, setFiles }: ApplyOptions): ValueSources {
  const literals = sets.map((argument) => parseAssignment(argument, '--set', 'NAME=VALUE'));
  const variables = setEnvs.map((argument) =>
    parseAssignment(argument, '--set-env', 'NAME=VARIABLE'),
  );
  const piped = system.machine().secrets.isInteractive()
    ? []
    : literals.map(({ value }) => value.text);
  if ([...piped, ...setFiles].filter((text) => text === '-').length > 1)
    throw new Misuse('`-` is given more than once, but standard input can only be read once');
  return { literals, variables, setFiles };
}

/** The message does not repeat the argument, which may be a secret without its name. */
function parseAssignment(argument: string, flag: string, form: string): TextValue {
  const parsed = parseSet(argument, flag);
  if (parsed === undefined) throw new Misuse(`${flag} expects ${form}`);
  return parsed;
}

function resultOf(
  system: System,
  commandRequest: CommandRequest,
  { isDryRun, all: isAll, format }: ApplyOptions,
  results: readonly AppliedStep[],
): CommandResult {
  const paint = painter(system, commandRequest.colour);
  const isFailed = results.some(({ result }) => result === 'failed' || result === 'skipped');
  const name = (path: string): string => escapeControls(displayName(system, path));
  const text = (): string =>
    [
      ...results.map((applied) => appliedText(system, applied, isDryRun, paint)),
      isAll ? summaryText(results, isDryRun) : '',
      isDryRun && !isFailed ? 'dry run: nothing written\n' : '',
    ].join('');
  return {
    exitCode: isFailed ? 1 : 0,
    stdout: format === 'json' ? appliedJson(results, isDryRun) : text(),
    stderr: results
      .map(({ path, cause, diagnostics }) =>
        cause === undefined
          ? diagnosticsText(system, diagnostics, commandRequest.colour)
          : `inventory-script: skipped ${name(path)}, because it needs ${name(cause)}\n`,
      )
      .join(''),
  };
}
