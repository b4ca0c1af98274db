/**
 * Fetches the live sources whose snapshots are too old.
 * Loads late: only such a fetch needs it.
 */
import { fail, ok, type Result } from '../../base/data/result.js';
import {
  hasErrors,
  diagnostic,
  type Diagnostic,
  type Outcome,
} from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { nowhere } from '../../base/source/source.js';
import { renewSnapshots, type Renewal } from '../../ansible/fetch/renew-snapshots.js';
import { makeLiveFolder } from '../../ansible/fetch/write-snapshots.js';
import type { CommandResult } from '../terminal/output.js';
import { failure } from '../terminal/report-failure.js';

/**
 * Returns what `read` makes of the folder with the new snapshots, and the warnings of the fetch. `read` is called while
 * the folder is locked, so that no other run replaces a snapshot first.
 */
export async function fetchLiveSources<Read>(
  system: System,
  renewal: Omit<Renewal, 'liveFolder'>,
  read: (liveFolder: string) => Promise<Read>,
): Promise<Result<Outcome<Read>, CommandResult>> {
  const fetchInto = (
    liveFolder: string,
    notes: readonly Diagnostic[],
  ): Promise<Result<Outcome<Read>, CommandResult>> =>
    renewSnapshots(system, { ...renewal, liveFolder }, async (diagnostics) =>
      hasErrors(diagnostics)
        ? fail(failure(system, diagnostics))
        : ok({ value: await read(liveFolder), diagnostics: [...notes, ...diagnostics] }),
    );
  const lastingFolder = makeLiveFolder(system, renewal.inventory);
  if (lastingFolder.ok) return await fetchInto(lastingFolder.value, []);

  // Without a folder that lasts, the snapshots serve this run alone.
  const message = `the snapshots of live sources cannot be kept: ${lastingFolder.error}`;
  const help = 'set INVENTORY_SCRIPT_CACHE_DIR to a private folder';
  const temporary = system.makeTemporaryFolder();
  if ('failure' in temporary)
    return fail(failure(system, [diagnostic('source/not-written', nowhere, message, { help })]));
  try {
    return await fetchInto(temporary.path, [
      diagnostic('source/not-compared', nowhere, `${message}; every run fetches them`, { help }),
    ]);
  } finally {
    system.removeFolder(temporary.path);
  }
}
