/** One run of `apply`: the named inventory, and on request its upstreams before it. */
import { fail, ok, type Result } from '../../base/data/result.js';
import type { ExportUse } from '../../diff/inventory/exports.js';
import { findUses } from '../../diff/inventory/consumers.js';
import { createFileStore } from '../../inventory/load/file-store.js';
import type { System } from '../../base/platform/system.js';
import type { CommandFor } from '../../base/text/own-command.js';
import type { VaultOptions } from '../../formats/vault/identities.js';
import { openKeyring } from '../../formats/vault/keyring.js';
import { applyAll, type AppliedStep } from './apply-all.js';
import { applyInventory, type ApplyRequest } from './apply-inventory.js';
import { openFiles } from '../../ansible/files/files.js';

export interface ApplySettings {
  readonly isDryRun: boolean;
  readonly all: boolean;
  readonly vault: VaultOptions;
  /** Applies only to the named inventory, even with `all`. */
  readonly rekey: boolean;
  readonly allowSensitive: boolean;
  /** Seconds to wait for a lock held by another process. */
  readonly lockTimeout: number;
  /** Folders with inventories that may use the exports. */
  readonly consumers: readonly string[];
}

/** The values are for the named inventory. */
interface ApplyRun extends ApplySettings, Pick<ApplyRequest, 'supplied' | 'outputs' | 'withdrawn'> {
  readonly commandFor: (path: string) => CommandFor;
}

/** Fails before anything is applied if the consumers cannot be searched. */
export async function applyInventories(
  system: System,
  named: string,
  run: ApplyRun,
): Promise<Result<readonly AppliedStep[]>> {
  const namedUses = findConsumers(system, run.consumers, named);
  if (!namedUses.ok) return namedUses;
  const drafts = run.isDryRun ? new Map<string, string>() : undefined;
  const store = createFileStore(system);
  const keyring = openKeyring(system, run.vault);
  const apply = async (path: string): Promise<AppliedStep> => {
    const isNamed = path === named;
    const uses = isNamed ? namedUses : findConsumers(system, run.consumers, path);
    return await applyInventory(system, path, {
      store,
      supplied: isNamed ? run.supplied : [],
      outputs: isNamed ? run.outputs : undefined,
      withdrawn: isNamed ? run.withdrawn : [],
      keyring,
      rekey: isNamed && run.rekey,
      allowSensitive: run.allowSensitive,
      patience: run.lockTimeout * 1000,
      drafts,
      uses: uses.ok ? uses.value : [],
      command: run.commandFor(path),
    });
  };
  return ok(run.all ? await applyAll(store, named, apply) : [await apply(named)]);
}

/** The references to the exports of an inventory; undefined if there are no folders to search. */
function findConsumers(
  system: System,
  folders: readonly string[],
  path: string,
): Result<readonly ExportUse[] | undefined> {
  if (folders.length === 0) return ok(undefined);
  const uses = findUses(openFiles(system), { folders, tree: undefined }, path);
  return uses.ok ? uses : fail(uses.error.problem);
}
