/**
 * The subcommands of `state`. Most need only the location of the state, so that they also work if
 * the inventory has errors.
 * Loads late: only `state` needs it.
 */
import type { Outcome } from '../../diagnostics/diagnostic.js';
import type { System } from '../../platform/system.js';
import { appliedJson, appliedText, type Applied } from '../apply/print-applied.js';
import type { CommandRequest } from '../arguments/context.js';
import { Misuse } from '../arguments/misuse.js';
import { ownCommand } from '../inventory/own-command.js';
import { findOwnState } from '../../apply/own-state.js';
import type { CommandResult } from '../terminal/output.js';
import { painter } from '../terminal/painter.js';
import { diagnosticsText, failure } from '../terminal/report-failure.js';
import { pullState, pushState } from '../../apply/move-state.js';
import { rollBack } from '../../apply/rollback.js';
import { showState } from './show-state.js';
import type { StateOptions, StateContext } from '../../apply/state-context.js';
import { unlockState } from '../../apply/unlock-state.js';
import { purgeHistory, showHistory } from '../../apply/versions.js';
import { withInventoryPath } from '../inventory/with-inventory.js';

export async function runState(
  system: System,
  commandRequest: CommandRequest,
  options: StateOptions,
): Promise<CommandResult> {
  const { action, argument } = options;
  if (argument !== undefined && !['rollback', 'pull', 'push'].includes(action))
    // Uses the wording of yargs, so that it is explained like any other unexpected argument.
    throw new Misuse(`Unknown argument: ${argument}`);
  return await withInventoryPath(system, commandRequest, async (path) => {
    const declaration = findOwnState(system, path);
    if ('diagnostics' in declaration)
      return failure(system, declaration.diagnostics, commandRequest.colour);
    const command = ownCommand(system, commandRequest, path);
    const context: StateContext = { system, path, declaration, command, options };
    switch (action) {
      case 'rollback':
        return appliedResult(context, commandRequest, await rollBack(context));
      case 'push':
        return appliedResult(context, commandRequest, await pushState(context));
      case 'purge':
        return outcomeResult(context, commandRequest, await purgeHistory(context));
      case 'show':
      case 'history':
      case 'pull':
      case 'unlock': {
        const run = { show: showState, history: showHistory, pull: pullState, unlock: unlockState };
        const result = await run[action](context);
        return typeof result === 'string'
          ? { exitCode: 0, stdout: result, stderr: '' }
          : failure(system, [result], commandRequest.colour);
      }
    }
  });
}

function appliedResult(
  { system, options }: StateContext,
  { colour }: CommandRequest,
  applied: Applied,
): CommandResult {
  const { json, isDryRun } = options;
  const isFailed = applied.result === 'failed';
  const text = (): string =>
    appliedText(system, applied, isDryRun, painter(system, colour)) +
    (isDryRun && !isFailed ? 'dry run: nothing written\n' : '');
  return {
    exitCode: isFailed ? 1 : 0,
    stdout: json ? appliedJson([applied], isDryRun) : text(),
    stderr: diagnosticsText(system, applied.diagnostics, colour),
  };
}

function outcomeResult(
  { system }: StateContext,
  { colour }: CommandRequest,
  { value, diagnostics }: Outcome<string | undefined>,
): CommandResult {
  return {
    exitCode: value === undefined ? 1 : 0,
    stdout: value ?? '',
    stderr: diagnosticsText(system, diagnostics, colour),
  };
}
