/**
 * Turns FILE operands, `--recursive`, `--affected` and `--changed` into the list of inventories
 * that a command works on.
 */
import { resolve } from 'node:path';
import { diagnostic, type Diagnostic } from '../../diagnostics/diagnostic.js';
import { changedFiles, ignoredFiles } from '../../git/changed-files.js';
import { findRepository } from '../../git/repository.js';
import type { FileStore } from '../../load/file-store.js';
import type { System } from '../../platform/system.js';
import { displayName } from '../../source/display-name.js';
import { nowhere } from '../../source/source.js';
import { Misuse } from '../arguments/misuse.js';
import { failureText, resolveRange } from '../../diff/revision-range.js';
import { locateInventory } from '../inventory/locate.js';
import { affectedInventories, type AffectingFile } from '../../discover/affected-inventories.js';
import type { Scope } from '../../discover/scope.js';
import { searchFolders } from '../../discover/search-folders.js';
import { shareFiles } from '../../discover/share-files.js';

export interface Inventories {
  /**
   * Absolute paths in the order of the operands. Paths below one folder are sorted by code point.
   */
  readonly paths: readonly string[];
  /** Like `paths`, but including the inventories that the change does not affect. */
  readonly allPaths: readonly string[];
  /** Why each inventory is affected; undefined unless the scope is limited to a change. */
  readonly causes: ReadonlyMap<string, readonly AffectingFile[]> | undefined;
  /** One error for each operand that does not lead to an inventory. */
  readonly errors: readonly Diagnostic[];
  readonly store: FileStore;
}

/** Throws a `Misuse` if Git cannot compare the revisions. */
export async function chooseInventories(system: System, scope: Scope): Promise<Inventories> {
  const store = shareFiles(system);
  const paths = new Set<string>();
  const errors: Diagnostic[] = [];
  const changed = await changesOf(system, scope);
  for (const operand of scope.operands) {
    const inventories = await inventoriesAt(store, operand, scope.isRecursive);
    if ('severity' in inventories) errors.push(inventories);
    else for (const path of inventories) paths.add(path);
  }
  const allPaths = [...paths];
  const causes = changed && affectedInventories(store, allPaths, changed);
  return {
    paths: causes === undefined ? allPaths : [...causes.keys()],
    allPaths,
    causes,
    errors,
    store,
  };
}

async function inventoriesAt(
  store: FileStore,
  operand: string,
  isRecursive: boolean,
): Promise<readonly string[] | Diagnostic> {
  const { system } = store;
  const path = resolve(system.cwd, operand);
  if (!isRecursive || system.kindOf(path) !== 'folder') {
    const located = locateInventory(system, { file: operand, scriptPath: '', canRecurse: true });
    return located.ok ? [located.value] : located.error;
  }
  const paths = await searchFolders(store, [path], (folder) => ignoredFiles(system, folder));
  if (paths.length > 0) return paths;
  return diagnostic(
    'load/not-found',
    nowhere,
    `no inventory found below \`${displayName(system.cwd, path)}\``,
    {
      help: 'start each inventory with `plugin: inventory-script`, and check that Git does not ignore it',
    },
  );
}

/** The absolute paths of the changed files; undefined unless the scope is limited to a change. */
async function changesOf(
  system: System,
  { operands, revisions, changed }: Scope,
): Promise<readonly string[] | undefined> {
  if (changed !== undefined)
    return [...changed.map((file) => resolve(system.cwd, file)), ...(await removedFiles(system))];
  if (revisions === undefined) return undefined;
  const range = await resolveRange(system, operands, revisions);
  if ('problem' in range) throw new Misuse(failureText(range));
  return range.changed;
}

/** Lists the files removed since the last commit, which Git hooks do not pass as arguments. */
async function removedFiles(system: System): Promise<readonly string[]> {
  const lookup = await findRepository(system, system.cwd);
  const paths =
    'problem' in lookup ? lookup : await changedFiles(system, lookup.repository, 'HEAD');
  return 'problem' in paths ? [] : paths.filter((path) => system.kindOf(path) === undefined);
}
