/**
 * The preamble of commands. A command says what it needs (a path, a loaded or a resolved inventory)
 * and runs only if the inventory exists. Errors inside the inventory are left to the command.
 */
import type { Outcome } from '../../diagnostics/diagnostic.js';
import {
  loadApplied,
  resolveApplied,
  type LoadedInventory,
  type Resolution,
} from '../../pipeline.js';
import type { System } from '../../platform/system.js';
import type { Selection } from '../../resolve/select.js';
import type { CommandRequest } from '../arguments/context.js';
import type { CommandResult } from '../terminal/output.js';
import { failure } from '../terminal/report-failure.js';
import { locateInventory } from './locate.js';

type Run<Need> = (need: Need) => CommandResult | Promise<CommandResult>;

export async function withInventoryPath(
  system: System,
  request: CommandRequest,
  run: Run<string>,
): Promise<CommandResult> {
  const located = locateInventory(system, request);
  return located.ok ? await run(located.value) : failure(system, [located.error], request.colour);
}

export function withLoadedInventory(
  system: System,
  request: CommandRequest,
  run: Run<Outcome<LoadedInventory>>,
): Promise<CommandResult> {
  return withInventoryPath(system, request, async (path) => run(await loadApplied(system, path)));
}

export function withResolvedInventory(
  system: System,
  request: CommandRequest,
  selection: Selection,
  run: Run<Resolution>,
): Promise<CommandResult> {
  return withInventoryPath(system, request, async (path) =>
    run(await resolveApplied(system, path, selection)),
  );
}
