/**
 * The preamble of `report`: an inventory with all that is known to be wrong with it. That is what
 * `validate` says about a typed inventory, and what `lint` says about an ordinary one.
 */
import type { PlayOptions } from '../../ansible/layers/play-view.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import type { Selection } from '../../inventory/resolve/select.js';
import { validateApplied } from '../../inventory/pipeline.js';
import { lintOrdinary } from '../../lint/lint-project.js';
import { mostSeriousFirst } from '../../lint/most-serious-first.js';
import type { CommandRequest } from '../arguments/context.js';
import type { CommandResult } from '../terminal/output.js';
import { addValidation } from './add-validation.js';
import {
  openResolution,
  resolveOrdinary,
  withInventoryPath,
  withOpenInventory,
  withResolvedInventory,
  type OpenResolution,
} from './with-inventory.js';

export interface CheckedResolution extends OpenResolution {
  /**
   * What `lint` reports, if it has run. These are kept apart from `diagnostics`, because even one
   * with the level `error` leaves the inventory valid.
   */
  readonly findings?: readonly Diagnostic[] | undefined;
}

export async function withCheckedInventory(
  system: System,
  request: CommandRequest & Selection,
  { playbookDir }: PlayOptions,
  run: (resolution: CheckedResolution) => Promise<CommandResult>,
): Promise<CommandResult> {
  const { ordinary, mixed } = request;
  if (ordinary !== undefined)
    return await withOpenInventory(system, request, (opened) => {
      const resolution = resolveOrdinary(opened, request);
      if (!resolution.valid) return run(resolution);
      // The rules need all hosts, whichever are selected.
      const findings = lintOrdinary(resolveOrdinary(opened), ordinary.sources, {
        playbooks: [],
        playbookDir,
      });
      return run({ ...resolution, findings: mostSeriousFirst(findings) });
    });
  if (mixed !== undefined)
    return await withResolvedInventory(system, request, request, async (resolution) =>
      run(await addValidation(system, resolution, request)),
    );
  return await withInventoryPath(system, request, async (path) =>
    run(openResolution(system, await validateApplied(system, path, request))),
  );
}
