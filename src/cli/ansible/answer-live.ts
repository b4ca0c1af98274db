/**
 * Answers Ansible after fetching the live sources that are too old.
 * Loads late: only such a fetch needs it.
 */
import { hasErrors, diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { renewSnapshots, type Renewal } from '../../tools/refresh/renew-snapshots.js';
import { makeLiveFolder } from '../../tools/refresh/write-snapshots.js';
import { nowhere } from '../../base/source/source.js';
import type { CommandResult } from '../terminal/output.js';
import { diagnosticsText, failure } from '../terminal/report-failure.js';

/** `answer` reads the snapshots in a folder. The warnings of the fetch are printed, as no later run knows them. */
export async function answerLive(
  system: System,
  renewal: Omit<Renewal, 'liveFolder'>,
  answer: (liveFolder: string) => CommandResult | Promise<CommandResult>,
): Promise<CommandResult> {
  const fetchInto = (liveFolder: string, notes: Diagnostic[]): Promise<CommandResult> =>
    renewSnapshots(system, { ...renewal, liveFolder }, async (diagnostics) => {
      if (hasErrors(diagnostics)) return failure(system, diagnostics);
      const result = await answer(liveFolder);
      const warnings = diagnosticsText(system, [...notes, ...diagnostics]);
      return { ...result, stderr: warnings + result.stderr };
    });
  const kept = makeLiveFolder(system, renewal.inventory);
  if (kept.ok) return await fetchInto(kept.value, []);
  const message = `the snapshots of live sources cannot be kept: ${kept.error}`;
  const help = 'set INVENTORY_SCRIPT_CACHE_DIR to a private folder';
  const temporary = system.makeTemporaryFolder();
  if ('failure' in temporary)
    return failure(system, [diagnostic('source/not-written', nowhere, message, { help })]);
  try {
    return await fetchInto(temporary.path, [
      diagnostic('source/not-compared', nowhere, `${message}; every run fetches them`, { help }),
    ]);
  } finally {
    system.removeFolder(temporary.path);
  }
}
