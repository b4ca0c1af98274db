/**
 * The subcommands of `state`. Most need only the location of the state, so that they also work if
 * the inventory has errors.
 * Loads late: only `state` needs it.
 */
import { resolve } from 'node:path';
import type { Result } from '../../base/data/result.js';
import type { Applied } from '../../tools/apply/applied.js';
import { inspectState } from '../../tools/apply/inspect-state.js';
import { pullState, pushState } from '../../tools/apply/move-state.js';
import { findOwnState, notApplied } from '../../tools/apply/own-state.js';
import { rollBack } from '../../tools/apply/rollback.js';
import type { StateContext, StateOptions } from '../../tools/apply/state-context.js';
import { unlockState } from '../../tools/apply/unlock-state.js';
import { purgeHistory, readHistory } from '../../tools/apply/versions.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { escapeControls } from '../../base/text/terminal.js';
import { appliedJson, appliedText } from '../apply/print-applied.js';
import type { CommandRequest } from '../arguments/context.js';
import { Misuse } from '../arguments/misuse.js';
import { ownCommand } from '../inventory/own-command.js';
import { withInventoryPath } from '../inventory/with-inventory.js';
import { isTerminal, type CommandResult } from '../terminal/output.js';
import { painter } from '../terminal/painter.js';
import { diagnosticsText, failure } from '../terminal/report-failure.js';
import { historyJson, historyText, purgedText } from './print-history.js';
import { stateJson, stateText } from './show-state.js';

interface StateFlags extends StateOptions {
  readonly action: 'show' | 'history' | 'rollback' | 'pull' | 'push' | 'purge' | 'unlock';
  /** A serial, or a path; `-` is standard input or output. */
  readonly argument: string | undefined;
  readonly json: boolean;
}

interface StateCommand extends StateContext, Pick<CommandRequest, 'colour'> {
  readonly options: StateFlags;
}

export async function runState(
  system: System,
  request: CommandRequest,
  options: StateFlags,
): Promise<CommandResult> {
  const { action, argument } = options;
  const { colour } = request;
  if (argument !== undefined && !['rollback', 'pull', 'push'].includes(action))
    // Uses the wording of yargs, so that it is explained like any other unexpected argument.
    throw new Misuse(`Unknown argument: ${argument}`);
  return await withInventoryPath(system, request, async (path) => {
    const declaration = findOwnState(system, path);
    if (!declaration.ok) return failure(system, declaration.error, colour);
    const command = ownCommand(system, request, path);
    return await actions[action]({
      system,
      path,
      declaration: declaration.value,
      command,
      options,
      colour,
    });
  });
}

const actions: Readonly<
  Record<StateFlags['action'], (context: StateCommand) => Promise<CommandResult>>
> = {
  async show(context) {
    const { system, path, declaration, command, options, colour } = context;
    const view = await inspectState(context);
    if (view.ok && !options.json && (view.value.state ?? view.value.lock) === undefined)
      return failure(system, [notApplied(system, path, declaration, command)], colour);
    return print(context, view, (value) => (options.json ? stateJson : stateText)(context, value));
  },
  async history(context) {
    const format = context.options.json ? historyJson : historyText;
    return print(context, await readHistory(context), ({ location, versions }) =>
      format(location, versions),
    );
  },
  async rollback(context) {
    return appliedResult(context, await rollBack(context, parseSerial(context.options.argument)));
  },
  async pull(context) {
    const { cwd } = context.system;
    const { argument: file = '-' } = context.options;
    if (file === '-') {
      const kind = isTerminal('stdout') ? 'terminal' : 'pipe';
      return print(context, await pullState(context, { kind }), ({ text }) => text);
    }
    const path = resolve(cwd, file);
    return print(
      context,
      await pullState(context, { kind: 'file', path }),
      ({ serial, location }) =>
        line(`wrote serial ${serial} of ${location} to ${displayName({ cwd }, path)}`),
    );
  },
  async push(context) {
    const { argument } = context.options;
    if (argument === undefined)
      throw new Misuse('state push requires the FILE of a state, or - for standard input');
    return appliedResult(context, await pushState(context, argument));
  },
  async purge(context) {
    const { value, diagnostics } = await purgeHistory(context);
    return {
      exitCode: value === undefined ? 1 : 0,
      stdout: value === undefined ? '' : purgedText(value, context.options.isDryRun),
      stderr: diagnosticsText(context.system, diagnostics, context.colour),
    };
  },
  async unlock(context) {
    const verb = context.options.isDryRun ? 'would remove' : 'removed';
    return print(context, await unlockState(context), ({ location, holder }) =>
      line(
        holder === undefined
          ? `${location} is not locked`
          : `${verb} the lock on ${location}, ${holder}`,
      ),
    );
  },
};

function parseSerial(argument: string | undefined): number {
  if (argument === undefined)
    throw new Misuse('state rollback requires the SERIAL of a version; `state history` lists them');
  if (!/^[1-9]\d{0,14}$/.test(argument))
    throw new Misuse(`state rollback expects a SERIAL, got ${JSON.stringify(argument)}`);
  return Number(argument);
}

function line(text: string): string {
  return `${escapeControls(text)}\n`;
}

function print<T>(
  { system, colour }: StateCommand,
  result: Result<T, Diagnostic>,
  format: (value: T) => string,
): CommandResult {
  return result.ok
    ? { exitCode: 0, stdout: format(result.value), stderr: '' }
    : failure(system, [result.error], colour);
}

function appliedResult({ system, options, colour }: StateCommand, applied: Applied): CommandResult {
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
