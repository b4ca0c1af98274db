/**
 * `apply`: publishes the exports of an inventory to its state. With `--all`, its upstreams are
 * applied first. Each inventory is applied atomically: if there is an error, nothing is written,
 * the old state is kept, and the exit code is 1.
 * Loads late: only `apply` needs it.
 */
import { hasErrors, type Diagnostic } from '../../diagnostics/diagnostic.js';
import type { ExportUse } from '../../diff/exports.js';
import { createFileStore } from '../../load/file-store.js';
import { parseUnset } from '../../state/supplied-values.js';
import { parseDocument } from '../../syntax/read/parse.js';
import type { System } from '../../platform/system.js';
import { displayName } from '../../source/display-name.js';
import { escapeControls } from '../../text/terminal.js';
import type { VaultOptions } from '../../vault/identities.js';
import { openKeyring } from '../../vault/keyring.js';
import type { CommandRequest } from '../arguments/context.js';
import { findUses } from '../../diff/consumers.js';
import { locateInventory } from '../inventory/locate.js';
import { commandForPath, ownCommand } from '../inventory/own-command.js';
import type { CommandResult } from '../terminal/output.js';
import { painter } from '../terminal/painter.js';
import { diagnosticsText } from '../terminal/report-failure.js';
import { appliedJson, appliedText, summaryText } from './print-applied.js';
import { applyAll, type AppliedStep } from '../../apply/apply-all.js';
import { applyInventory } from '../../apply/apply-inventory.js';
import { readSuppliedValues, type ValueFlags } from '../../apply/read-values.js';

/** The options of `apply` in addition to the inventory. */
export interface ApplyOptions extends ValueFlags {
  /** The names of exports whose values are withdrawn. */
  readonly unsets: readonly string[];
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
  readonly format: 'text' | 'json';
}

export async function runApply(
  system: System,
  commandRequest: CommandRequest,
  options: ApplyOptions,
): Promise<CommandResult> {
  const located = locateInventory(system, commandRequest);
  if (!located.ok) return failed(system, commandRequest, [located.error]);
  const values = await readSuppliedValues(system, options);
  if (hasErrors(values.diagnostics)) return failed(system, commandRequest, values.diagnostics);
  const drafts = options.isDryRun ? new Map<string, string>() : undefined;
  const usesOf = await consumersBelow(system, options.consumers);
  if (typeof usesOf === 'string')
    return { exitCode: 1, stdout: '', stderr: `inventory-script: ${escapeControls(usesOf)}\n` };
  const store = createFileStore(system);
  const keyring = openKeyring(system, options.vault);
  const apply = async (path: string): Promise<AppliedStep> => {
    const isNamed = path === located.value;
    return await applyInventory(system, path, {
      store,
      supplied: isNamed ? values.value : [],
      withdrawn: isNamed ? options.unsets.map(parseUnset) : [],
      keyring,
      rekey: isNamed && options.rekey,
      allowSensitive: options.allowSensitive,
      patience: options.lockTimeout * 1000,
      drafts,
      uses: await usesOf?.(path),
      command: isNamed ? ownCommand(system, commandRequest, path) : commandForPath(system, path),
    });
  };
  const results = options.all
    ? await applyAll(store, located.value, apply)
    : [await apply(located.value)];
  return resultOf(system, commandRequest, options, results);
}

/**
 * Returns a function that finds references to the exports of an inventory. Returns undefined if
 * there are no folders, and an error message if one of them does not exist.
 */
async function consumersBelow(
  system: System,
  folders: readonly string[],
): Promise<((path: string) => Promise<readonly ExportUse[]>) | string | undefined> {
  if (folders.length === 0) return undefined;
  const find = async (path: string): Promise<readonly ExportUse[] | string> => {
    const uses = await findUses(system, { folders, tree: undefined }, path, parseDocument);
    return 'problem' in uses ? uses.problem : uses;
  };
  const first = await find('');
  return typeof first === 'string'
    ? first
    : async (path) => {
        const uses = await find(path);
        return typeof uses === 'string' ? [] : uses;
      };
}

function resultOf(
  system: System,
  commandRequest: CommandRequest,
  { isDryRun, all: isAll, format }: ApplyOptions,
  results: readonly AppliedStep[],
): CommandResult {
  const paint = painter(system, commandRequest.colour);
  const isFailed = results.some(({ result }) => result === 'failed' || result === 'skipped');
  const name = (path: string): string => escapeControls(displayName(system.cwd, path));
  const text = (): string =>
    [
      ...results.map((applied) => appliedText(system, applied, isDryRun, paint)),
      isAll ? summaryText(results, isDryRun) : '',
      isDryRun && !isFailed ? 'dry run: nothing written\n' : '',
    ].join('');
  return {
    exitCode: isFailed ? 1 : 0,
    stdout: format === 'json' ? appliedJson(results, isDryRun) : text(),
    stderr: results
      .map(({ path, cause, diagnostics }) =>
        cause === undefined
          ? diagnosticsText(system, diagnostics, commandRequest.colour)
          : `inventory-script: skipped ${name(path)}, because it needs ${name(cause)}\n`,
      )
      .join(''),
  };
}

function failed(
  system: System,
  commandRequest: CommandRequest,
  diagnostics: readonly Diagnostic[],
): CommandResult {
  return {
    exitCode: 1,
    stdout: '',
    stderr: diagnosticsText(system, diagnostics, commandRequest.colour),
  };
}
