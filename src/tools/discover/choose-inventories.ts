/** Turns files, folders and a list of changed files into the inventories that a command works on. */
import { resolve } from 'node:path';
import { fail, ok, type Result } from '../../base/data/result.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { FileStore } from '../../inventory/load/file-store.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { nowhere } from '../../base/source/source.js';
import { affectedInventories, type AffectingFile } from './affected-inventories.js';
import type { Targets } from './targets.js';
import { searchUnignored } from '../../ansible/environments/search-folders.js';
import { openFiles, type Files } from '../../ansible/files/files.js';

export interface Inventories {
  /**
   * Absolute paths in the order of the operands. Paths below one folder are sorted by code point.
   */
  readonly paths: readonly string[];
  /** Like `paths`, but including the inventories that the change does not affect. */
  readonly allPaths: readonly string[];
  /** Why each inventory is affected; undefined unless the choice is limited to a change. */
  readonly causes: ReadonlyMap<string, readonly AffectingFile[]> | undefined;
  /** One error for each operand that does not lead to an inventory. */
  readonly errors: readonly Diagnostic[];
  readonly files: Files;
  readonly store: FileStore;
}

export interface Choice extends Pick<Targets, 'operands' | 'isRecursive'> {
  /** Absolute paths. If set, only the inventories that depend on them are chosen. */
  readonly changedPaths: readonly string[] | undefined;
  /** Finds the one inventory of an operand that is not searched. */
  readonly locate: (operand: string) => Result<string, Diagnostic>;
}

export async function chooseInventories(system: System, choice: Choice): Promise<Inventories> {
  const files = openFiles(system);
  const store = files.store();
  const paths = new Set<string>();
  const errors: Diagnostic[] = [];
  for (const operand of choice.operands) {
    const inventories = await expandOperand(files, operand, choice);
    if (inventories.ok) for (const path of inventories.value) paths.add(path);
    else errors.push(inventories.error);
  }
  const allPaths = [...paths];
  const causes = choice.changedPaths && affectedInventories(store, allPaths, choice.changedPaths);
  return { paths: causes ? [...causes.keys()] : allPaths, allPaths, causes, errors, files, store };
}

async function expandOperand(
  files: Files,
  operand: string,
  { isRecursive, locate }: Choice,
): Promise<Result<readonly string[], Diagnostic>> {
  const { system } = files;
  const path = resolve(system.cwd, operand);
  if (!isRecursive || system.kindOf(path) !== 'folder') {
    const located = locate(operand);
    return located.ok ? ok([located.value]) : located;
  }
  const paths = await searchUnignored(files, path);
  if (paths.length > 0) return ok(paths);
  const message = `no inventory found below \`${displayName(system.cwd, path)}\``;
  return fail(
    diagnostic('load/not-found', nowhere, message, {
      help: 'start each inventory with `plugin: inventory-script`, and check that Git does not ignore it',
    }),
  );
}
