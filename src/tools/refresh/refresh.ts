/** `refresh`: updates the snapshots of an inventory, and compares what Ansible gets before and after. */
import { dirname } from 'node:path';
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import type { Resolution } from '../../inventory/pipeline.js';
import { compareInventories } from '../../diff/compare/compare.js';
import type { Diff, Side } from '../../diff/model/model.js';
import {
  updateSnapshots,
  type RefreshOptions,
  type SnapshotUpdate,
} from '../../ansible/fetch/update-snapshots.js';

export interface Refreshed extends Omit<SnapshotUpdate, 'resolutions'> {
  /** What changes for Ansible; undefined if an error other than a guard prevents the comparison. */
  readonly diff: Diff | undefined;
}

export async function refreshSources(
  system: System,
  inventory: string,
  options: RefreshOptions,
): Promise<Outcome<Refreshed>> {
  const { value, diagnostics } = await updateSnapshots(system, inventory, options);
  const { sources, resolutions, isWritten } = value;
  const diff =
    resolutions && compareInventories(asSide(resolutions.before), asSide(resolutions.after));
  return { value: { sources, diff, isWritten }, diagnostics };
}

function asSide({ resolved, loaded: { workspace, exports } }: Resolution): Side {
  const { documents, upstreams, path } = workspace;
  return { resolved, documents, exports, uses: upstreams?.uses ?? [], folder: dirname(path) };
}
