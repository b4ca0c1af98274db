/**
 * Finds the old and the new side of the one inventory that `diff` compares in the usual case: the one that the command
 * line names, or else the default one, which a command such as `get` would read. For `diff -i prod main`, these are
 * `prod` at the revision `main` and `prod` in the working tree. It does not search for other inventories. If it fails,
 * it says why.
 */
import { resolve } from 'node:path';
import { findThroughLink } from '../../ansible/environments/find-inventory.js';
import type { Environment } from '../../ansible/environments/environment.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { explainUnfetched } from './absent-submodules.js';
import { comparisonOf, listPathOperands } from './operands.js';
import type { PairOptions } from './pair-inventories.js';
import type { Origins } from './side-environments.js';
import type { Machine } from './snapshots.js';
import {
  findEnvironment,
  listNamed,
  notifyOfOtherInventory,
} from '../../ansible/environments/find-environment.js';
import { type SideChoiceRequest, type FailedChoice, refusal } from './choice.js';
import { findSides } from './find-sides.js';
import { mainSourceOf } from './side.js';
import { fail, type Result } from '../../base/data/result.js';

export interface UsualSides {
  /** Where each side comes from, such as a revision, and the inventory that it has. */
  readonly origins: Origins;
  /** The inventory as this machine has it, or the error which says that it has none. */
  readonly located: Result<Environment, Diagnostic>;
  /** True if an operand has a path, as in `diff PATH` and `diff REV:PATH`. */
  readonly hasPaths: boolean;
  /** True if an operand is a `REV:PATH`, or both are paths. The sides then have just what these name. */
  readonly areSidesNamed: boolean;
  /** True if the user has named no inventory in any way. */
  readonly isDefault: boolean;
}

/** `operands` are the revisions and paths of the command line, and `files` are the values of `-i`. */
export async function findUsualSides(
  machine: Machine,
  { scriptPath, options, explainNotFound, noteLeftOutSources }: SideChoiceRequest,
  { operands, files: namedFiles }: Pick<PairOptions, 'operands' | 'files'>,
): Promise<UsualSides | FailedChoice> {
  const { system } = machine;
  // `init --link` makes a link that serves an inventory. Git usually ignores it, so the inventory itself is compared.
  const files = namedFiles.map((file) => {
    const served = findThroughLink(system, resolve(system.cwd, file));
    return served !== undefined && 'path' in served ? served.path : file;
  });
  // The operand of each side: a revision, a path or the working tree.
  const sideOperands = comparisonOf(system, operands, options.git);
  const search = { scriptPath, hasPassword: options.hasPassword, files };
  const locate = (words: readonly string[]): UsualSides['located'] => {
    const located = findEnvironment(system, { ...search, files: words });
    return located.ok ? located : fail(explainNotFound(system, located.error, words[0]));
  };
  const paths = listPathOperands(sideOperands);
  // If both operands are paths, Git is not involved, and each of them must lead to an inventory.
  const pathsToCheck = files.length === 0 && paths.length === 2 ? paths : [];
  const errors = pathsToCheck
    .map((path) => locate([path]))
    .flatMap((located) => (located.ok ? [] : located.error));
  if (errors.length > 0) return refusal(errors);
  const located = locate([...files, ...paths]);
  // The default inventory of this machine, if nothing is named.
  const onDisk = files.length + paths.length === 0 && located.ok ? located.value : undefined;
  // Tell the user if Ansible would use another inventory than the one that was found, and if other sources in the
  // folder of a typed inventory are not read.
  if (onDisk?.origin === 'found') notifyOfOtherInventory(system, onDisk.sources[0] ?? '');
  for (const file of files.length === 1 ? files : paths) noteLeftOutSources(system, file);
  // A side that is no path itself has a `path` if it was written as `REV:PATH`.
  const areSidesNamed =
    paths.length === 2 ||
    [sideOperands.old, sideOperands.new].some((side) => 'path' in side && side.path);
  const hasPaths = paths.length > 0 || areSidesNamed;
  const sides = await findSides(machine, sideOperands, {
    ...search,
    onDisk,
    purpose: options.play,
    // An inventory that `-i` or a setting names may lie outside any repository.
    mayLackHistory: !hasPaths && located.ok && located.value.origin !== 'found',
  });
  if (!sides.ok) return refusal(sides.error);
  const origins = sides.value;
  // The inventory may lie in a submodule that lacks the commit which a side has recorded.
  const unfetched = explainUnfetched(system, origins);
  if (unfetched !== undefined) return refusal(unfetched);
  const isDefault = !hasPaths && listNamed(system, files).length === 0;
  return { origins, located, hasPaths, areSidesNamed, isDefault };
}

/** The error for an inventory that neither side has. */
export function refuseAbsent(
  system: System,
  { file }: SideChoiceRequest,
  { located, origins: { old, new: current } }: UsualSides,
): FailedChoice {
  // `target` is the place where a side would have the inventory.
  const path = located.ok ? (mainSourceOf(located.value) ?? '') : current.target;
  const kind = system.kindOf(path);
  const isOnDisk = located.ok ? kind !== undefined : kind === 'file';
  // The inventory is on the disk, and yet the working tree side lacks it. So Git must ignore it.
  if (current.kind === 'working tree' && isOnDisk) {
    const problem = `Git ignores the inventory \`${displayName(system, path)}\`, so no revision has it`;
    const help = 'commit it, or compare two files or folders: `diff OLD NEW`';
    return refusal({ problem, help });
  }
  // The user has named nothing, so the error of the search on this machine has the best advice.
  if (file === undefined && !located.ok && old.target === current.target)
    return refusal([located.error]);
  const problem = `inventory \`${current.target}\` does not exist on either side`;
  return refusal({ problem });
}
