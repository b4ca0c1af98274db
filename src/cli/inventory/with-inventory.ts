/**
 * The preamble of commands. A command says what it needs (a path, a loaded or a resolved inventory)
 * and runs only if the inventory exists. Errors inside the inventory are left to the command.
 */
import { addIfImplicit } from '../../ansible/ordinary/implicit-localhost.js';
import { hasErrors, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { resolveApplied, type Resolution } from '../../inventory/pipeline.js';
import type { System } from '../../base/platform/system.js';
import { everything, type Selection } from '../../inventory/resolve/select.js';
import type { CommandRequest } from '../arguments/context.js';
import type { CommandResult } from '../terminal/output.js';
import { failure, withMistakes } from '../terminal/report-failure.js';
import { locateInventory } from './locate.js';
import { withInventoryName } from './suggest-host.js';
import {
  openTyped,
  sortDiagnostics,
  type OpenInventory,
} from '../../ansible/layers/open-inventory.js';
import { openFiles } from '../../ansible/files/files.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { findRivalValue, type RivalRequest } from '../../query/show/rival-values.js';
import { openAnalysis } from '../../analysis/analysis.js';

type Run<Need> = (need: Need) => CommandResult | Promise<CommandResult>;

export async function withInventoryPath(
  system: System,
  request: CommandRequest,
  run: Run<string>,
): Promise<CommandResult> {
  const located = locateInventory(system, request);
  return located.ok ? await run(located.value) : failure(system, [located.error], request.colour);
}

/**
 * The diagnostics are those of loading, and the errors for the sources that were not read. With these,
 * only a command that sets `acceptsGaps` runs.
 */
export async function withOpenInventory(
  system: System,
  request: CommandRequest,
  run: Run<Outcome<OpenInventory>>,
): Promise<CommandResult> {
  const analysis = openAnalysis(system);
  const runIfRead = async ({
    value,
    diagnostics: later,
  }: Outcome<OpenInventory>): Promise<CommandResult> => {
    const diagnostics = [...value.unreadSources, ...later];
    const isUnreadable = value.format !== 'typed' && !value.isSound;
    return isUnreadable || (value.unreadSources.length > 0 && request.acceptsGaps !== true)
      ? failure(system, diagnostics, request.colour)
      : await run({ value, diagnostics });
  };
  const { ordinary, environment, mixed, alreadyOpen } = request;
  if (alreadyOpen !== undefined) return await runIfRead(alreadyOpen);
  if (ordinary !== undefined) return await runIfRead(await analysis.openOrdinary(ordinary));
  return await withInventoryPath(system, request, async (path) =>
    runIfRead(
      await (mixed && environment?.typed[0] === path
        ? analysis.open(environment, mixed)
        : analysis.openTyped(path)),
    ),
  );
}

/** The selected hosts of an inventory, with the diagnostics of loading and resolving. */
export interface OpenResolution extends Omit<Resolution, 'loaded'> {
  readonly inventory: OpenInventory;
}

export async function withResolvedInventory(
  system: System,
  request: CommandRequest,
  selection: Selection,
  run: Run<OpenResolution>,
): Promise<CommandResult> {
  const runAndReport = async (resolution: OpenResolution): Promise<CommandResult> =>
    withMistakes(system, await run(resolution), resolution.diagnostics, request.colour);
  if ((request.alreadyOpen ?? request.ordinary ?? request.mixed) !== undefined)
    return await withOpenInventory(system, request, (opened) =>
      runAndReport(resolveOrdinary(opened, selection)),
    );
  return await withInventoryPath(system, request, async (path) =>
    runAndReport(openResolution(system, await resolveApplied(system, path, selection))),
  );
}

export function openResolution(system: System, resolution: Resolution): OpenResolution {
  const inventory = openTyped(openFiles(system), resolution.loaded);
  return {
    ...resolution,
    inventory,
    diagnostics: withInventoryName(resolution.diagnostics, inventory),
  };
}

/** A source that was not read makes the resolution invalid. */
export function resolveOrdinary(
  { value: inventory, diagnostics: earlier }: Outcome<OpenInventory>,
  selection: Selection = everything,
): OpenResolution {
  const { value: resolved, diagnostics: later } = inventory.select(selection);
  const all = [
    ...new Set([...inventory.unreadSources, ...earlier, ...withInventoryName(later, inventory)]),
  ];
  const diagnostics = inventory.format === 'typed' ? sortDiagnostics(inventory, all) : all;
  return { inventory, resolved, diagnostics, valid: !hasErrors(diagnostics) };
}

/** The warnings about the sources beside a typed inventory, for an answer that shows hosts but no values. */
export function listUnmerged({ format, warnings }: OpenInventory): readonly Diagnostic[] {
  return format === 'typed' ? warnings : [];
}

/** An error if a later typed inventory overrides a value that the answer uses. */
export function findRivals(
  inventory: OpenInventory,
  selected: ResolvedInventory,
  request: RivalRequest,
): readonly Diagnostic[] {
  return inventory.laterTyped?.length ? findRivalValue(inventory, selected, request) : [];
}

/** Selects `localhost` even if the inventory does not list it. */
export function selectIfImplicit(listed: OpenResolution, host: string): OpenResolution {
  const value = listed.valid ? listed.inventory : addIfImplicit(listed.inventory, host);
  if (value === listed.inventory) return listed;
  const diagnostics = listed.diagnostics.filter(({ code }) => code !== 'resolve/unknown-selection');
  return resolveOrdinary({ value, diagnostics }, { ...everything, hosts: [host] });
}
