/** Finds the sides of the inventory that the command line names, or that `get` would read, and says why there are none. */
import { isAbsolute } from 'node:path';
import type { Environment } from '../../ansible/environments/environment.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { ok, type Result } from '../../base/data/result.js';
import { openRepository, type GitFailure } from '../../base/git/repository.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import { mapBoth } from '../../tools/diff/both.js';
import type { Depth } from '../../tools/diff/comparison.js';
import { withoutRunning } from '../../tools/diff/review-change.js';
import { comparisonOf, type Comparison } from '../../tools/diff/sides/operands.js';
import type { PairOptions } from '../../tools/diff/sides/pair-inventories.js';
import { followFolders, isAbsent, type Origins } from '../../tools/diff/sides/side-environments.js';
import { isPartlyUnread } from '../../tools/diff/sides/side.js';
import type { Machine } from '../../tools/diff/sides/snapshots.js';
import {
  findEnvironment,
  listNamed,
  notifyOfOtherInventory,
} from '../../ansible/environments/find-environment.js';
import { explainNotFound, noteLeftOutSources } from '../inventory/locate.js';
import type { DiffRequest, Refusal } from './choice.js';
import { findSides, type SingleRequest } from './find-sides.js';

export interface UsualSides {
  readonly origins: Origins;
  /** What this machine has in the place of the inventory. */
  readonly located: Environment | Diagnostic;
  /** The same, if it exists and no word names it. */
  readonly onDisk: Environment | undefined;
  /** True if an operand has a path, as in `diff PATH` and `diff REV:PATH`. */
  readonly hasPaths: boolean;
  /** True if the user has named no inventory in any way. */
  readonly isDefault: boolean;
  /** True if no side has the inventory, or a source is missing or would have to run. */
  readonly isRefused: boolean;
}

export async function findUsualSides(
  machine: Machine,
  { command, options }: DiffRequest,
  { operands, files }: Pick<PairOptions, 'operands' | 'files'>,
): Promise<UsualSides | Refusal> {
  const { system } = machine;
  const comparison = comparisonOf(system, operands, options.git);
  const { depth } = options.play;
  const search = { scriptPath: command.scriptPath, hasPassword: options.hasPassword, files, depth };
  const locate = (words: readonly string[]): Environment | Diagnostic => {
    const located = findEnvironment(system, { ...search, files: words });
    const request = { ...command, file: words[0], takesUnconverted: true };
    return located.ok ? located.value : explainNotFound(system, located.error, request);
  };
  const sides = [comparison.old, comparison.new];
  const paths = sides.flatMap((side) => (side.kind === 'path' ? side.argument : []));
  // Without Git, each side must exist.
  const checked = files.length === 0 && paths.length === 2 ? paths : [];
  const errors = checked.map((path) => locate([path])).filter((located) => 'code' in located);
  if (errors.length > 0) return { kind: 'refusal', cause: errors };
  const located = locate([...files, ...paths]);
  const onDisk = files.length + paths.length === 0 && 'sources' in located ? located : undefined;
  if (onDisk?.origin === 'found') notifyOfOtherInventory(system, onDisk.sources[0] ?? '');
  for (const file of files.length === 1 ? files : paths)
    noteLeftOutSources(system, { ...command, file });
  const hasPaths = paths.length > 0 || sides.some((side) => 'path' in side && side.path);
  const opened = await findSides(machine, comparison, { ...search, onDisk });
  const mayBeBeside = !hasPaths && (!opened.ok || isAboutProject(onDisk, depth));
  const beside = mayBeBeside
    ? await findSidesBeside(machine, comparison, search, located)
    : undefined;
  const result = beside ?? opened;
  if (!result.ok) return { kind: 'refusal', cause: result.error };
  const origins = result.value;
  const isRefused =
    isAbsent(origins) || isPartlyUnread(origins, withoutRunning(origins, options).open);
  const isDefault = !hasPaths && listNamed(system, files).length === 0;
  return { origins, located, onDisk, hasPaths, isDefault, isRefused };
}

/** The revisions of the inventory's own repository say nothing about the tasks of a project that only names it. */
function isAboutProject(onDisk: Environment | undefined, depth: Depth): boolean {
  return onDisk?.origin === 'configured' && depth !== 'values';
}

/** The sides in the repository of the working directory, without the inventory, if that lies outside of it. */
async function findSidesBeside(
  machine: Machine,
  comparison: Comparison,
  search: Omit<SingleRequest, 'onDisk'>,
  located: Environment | Diagnostic,
): Promise<Result<Origins, GitFailure> | undefined> {
  if ('code' in located || located.origin === 'found') return undefined;
  const { system } = machine;
  const repository = await openRepository(system, system.cwd);
  const first = located.sources.find((source) => isAbsolute(source));
  if (!repository.ok || first === undefined) return undefined;
  const target = followFolders(system, first);
  if (isWithin(repository.value.root, target)) return undefined;
  const opened = await findSides(machine, comparison, { ...search, files: [], onDisk: undefined });
  if (!opened.ok) return opened;
  const sides = mapBoth(opened.value, (origin) => ({ ...origin, target, environment: undefined }));
  return ok({ ...sides, missing: [] });
}

/** For an inventory that neither side has. */
export function refuseAbsent(
  system: System,
  { command }: DiffRequest,
  { located, origins: { old, new: current } }: UsualSides,
): Refusal {
  const path = 'code' in located ? current.target : (located.typed[0] ?? located.sources[0] ?? '');
  const isOnDisk =
    'code' in located ? system.kindOf(path) === 'file' : system.kindOf(path) !== undefined;
  if (current.kind === 'working tree' && isOnDisk) {
    const problem = `Git ignores the inventory \`${displayName(system, path)}\`, so no revision has it`;
    const help = 'commit it, or compare two files or folders: `diff OLD NEW`';
    return { kind: 'refusal', cause: { problem, help } };
  }
  if (command.file === undefined && 'code' in located && old.target === current.target)
    return { kind: 'refusal', cause: [located] };
  const problem = `inventory \`${current.target}\` does not exist on either side`;
  return { kind: 'refusal', cause: { problem } };
}
