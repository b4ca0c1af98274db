/**
 * The preamble of commands. A command says what it needs (a path, a loaded or a resolved inventory)
 * and runs only if the inventory exists. Errors inside the inventory are left to the command.
 */
import { hasErrors, type Outcome } from '../../base/diagnostics/diagnostic.js';
import {
  loadApplied,
  resolveApplied,
  resolveHosts,
  type LoadedInventory,
  type Resolution,
} from '../../pipeline.js';
import type { System } from '../../base/platform/system.js';
import { everything, type Selection } from '../../inventory/resolve/select.js';
import type { CommandRequest } from '../arguments/context.js';
import type { CommandResult } from '../terminal/output.js';
import { failure } from '../terminal/report-failure.js';
import { locateInventory } from './locate.js';
import { loadOrdinary } from '../../ansible/ordinary/load-ordinary.js';

type Run<Need> = (need: Need) => CommandResult | Promise<CommandResult>;

export async function withInventoryPath(
  system: System,
  request: CommandRequest,
  run: Run<string>,
): Promise<CommandResult> {
  const located = locateInventory(system, request);
  return located.ok ? await run(located.value) : failure(system, [located.error], request.colour);
}

export async function withLoadedInventory(
  system: System,
  request: CommandRequest,
  run: Run<Outcome<LoadedInventory>>,
): Promise<CommandResult> {
  if (request.ordinary !== undefined) {
    const loaded = await loadOrdinary(system, request.ordinary);
    return loaded.value.sound
      ? await run(loaded)
      : failure(system, loaded.diagnostics, request.colour);
  }
  return await withInventoryPath(system, request, async (path) =>
    run(await loadApplied(system, path)),
  );
}

export async function withResolvedInventory(
  system: System,
  request: CommandRequest,
  selection: Selection,
  run: Run<Resolution>,
): Promise<CommandResult> {
  if (request.ordinary !== undefined)
    return await withLoadedInventory(system, request, (loaded) =>
      run(resolveOrdinary(loaded, selection)),
    );
  return await withInventoryPath(system, request, async (path) =>
    run(await resolveApplied(system, path, selection)),
  );
}

export function resolveOrdinary(
  { value: loaded, diagnostics: earlier }: Outcome<LoadedInventory>,
  selection: Selection = everything,
): Resolution {
  const { value: resolved, diagnostics: later } = resolveHosts(loaded, selection);
  const diagnostics = [...earlier, ...later];
  return { loaded, resolved, diagnostics, valid: !hasErrors(diagnostics) };
}
