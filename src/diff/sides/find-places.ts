/**
 * Opens the two sides of a `diff` in Git, and decides at which path each looks for a single inventory. A side that is
 * written as `REVISION:PATH` looks at that path. Any other looks at the *target*, which is a path on this machine:
 *
 *     diff main -i hosts.ini          both sides look at the target `hosts.ini`
 *     diff main:old.ini new.ini       the old side looks at `old.ini`, and the new one at the target `new.ini`
 *     diff main:old.ini HEAD:new.ini  each side has its own path, so there is no target
 *     diff main                       the target is the *default* inventory, which a command reads without `-i`
 *
 * In the last case, each side first looks for its own default inventory, since the change may have moved it.
 */
import { basename, dirname, isAbsolute, join, resolve } from 'node:path';
import type { Environment } from '../../ansible/environments/environment.js';
import { resolveSources } from '../../ansible/environments/source-format.js';
import { fail, ok, type Result } from '../../base/data/result.js';
import { findRepository, type GitFailure, type Repository } from '../../base/git/repository.js';
import type { System } from '../../base/platform/system.js';
import { runFolder } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import { isInventoryName } from '../../inventory/load/recognize.js';
import { mapBoth, otherOf, type Both, listPresent } from '../model/both.js';
import type { Comparison, DiffOperand } from './operands.js';
import { commitsOf } from './revision-range.js';
import { followFolders, type SideRequest } from './side-environments.js';
import { openSnapshots, snapshotOfDisk, type Machine, type Snapshot } from './snapshots.js';
import { listNamed } from '../../ansible/environments/find-environment.js';
import { chooseRepository, type Purpose } from './choose-repository.js';
import { mainSourceOf } from './side.js';

export interface SingleRequest extends SideRequest {
  /** The default inventory on this machine. Undefined if `files` name one, or there is none. */
  readonly onDisk: Environment | undefined;
  readonly purpose: Purpose;
  /** True if this machine has the inventory that `-i` or a setting names, so that it needs no repository. */
  readonly mayLackHistory: boolean;
}

/** Where one side looks for its inventory. */
export interface SidePlace {
  /** The files of the side: a revision, the working tree, or the disk. */
  readonly snapshot: Snapshot;
  /** The file or folder of the inventory. */
  readonly target: string;
  /** The sources to read there: all that `-i` names, or else just the target. */
  readonly sources: readonly string[];
  /** Set if the side first looks for its own default inventory. That is taken if it has a source within this folder. */
  readonly defaultWithin?: string | undefined;
}

/** Opens the sides in Git, and decides where each looks for its inventory. At least one operand is a revision. */
export async function findPlaces(
  machine: Machine,
  comparison: Comparison,
  { files, onDisk, purpose, mayLackHistory }: SingleRequest,
): Promise<Result<Both<SidePlace>, GitFailure>> {
  const { system } = machine;
  // First come the target and the repository, then the files of each side, and last the place of each side in them.
  const operands = [comparison.old, comparison.new];
  const namedPaths = resolveSources(system, listNamed(system, files));
  const isNamed = namedPaths.length > 0;
  const target = findTarget(system, operands, namedPaths, onDisk);
  const chosen = await chooseRepository(machine, {
    ...purpose,
    paths: target === undefined ? [] : [target],
    operands,
    isNamed,
    mayLackHistory,
  });
  if (!chosen.ok) return fail(missingFile(system, operands) ?? chosen.error);
  const repository = chosen.value;
  const { root } = repository;
  // For each side, the path in its `REVISION:PATH`, if the operand has one.
  const operandPaths = mapBoth(comparison, (operand) => operandPath(system, repository, operand));
  // The path for a side that has no `REVISION:PATH` of its own: the real path of the target, or else that of the
  // other side.
  const fallbackPath =
    target === undefined
      ? (operandPaths.old ?? operandPaths.new ?? root)
      : await followTarget(system, target);

  const commits = await commitsOf(repository, operands, comparison.fromMergeBase);
  if (!commits.ok) return fail(withRevisionHelp(system, commits.error));
  const outside = listPresent(operandPaths).find((path) => !isWithin(root, path));
  if (outside !== undefined)
    return fail({ problem: `\`${outside}\` is outside the repository \`${root}\`` });
  const [oldCommit, newCommit] = commits.value;
  const snapshots = await openSnapshots(machine, repository, { old: oldCommit, new: newCommit });
  if (!snapshots.ok) return snapshots;

  const isIgnored = (path: string): boolean => snapshots.value.new.isIgnored?.(path) === true;
  // The sources of `-i`, by the real paths under which Git knows them.
  const namedRealPaths = namedPaths.map((path) =>
    path === target ? fallbackPath : followFolders(system, path),
  );
  const sources = isNamed ? namedRealPaths : [fallbackPath];
  // Each side follows its own default inventory, unless a search on this machine has found one that Git ignores. Both
  // sides then look at the path of that one.
  const isFoundAndIgnored =
    onDisk?.origin === 'found' && isIgnored(followFolders(system, mainSourceOf(onDisk) ?? root));
  const usesDefault = !isNamed && target !== undefined && !isFoundAndIgnored;
  return ok(
    mapBoth(operandPaths, (path, side): SidePlace => {
      const snapshot = snapshots.value[side];
      if (path !== undefined) return { snapshot, target: path, sources: [path] };
      // The snapshot of the working tree hides the files that Git ignores. An ignored inventory is read from the disk
      // only if the other side names another path to compare it with, as in `diff main:old.ini ignored.ini`.
      const otherPath = operandPaths[otherOf(side)] ?? fallbackPath;
      const readsFromDisk =
        snapshot.kind === 'working tree' && otherPath !== fallbackPath && isIgnored(fallbackPath);
      return {
        snapshot: readsFromDisk ? snapshotOfDisk(machine, 'working tree') : snapshot,
        target: fallbackPath,
        sources,
        defaultWithin: usesDefault ? root : undefined,
      };
    }),
  );
}

/** The real path of the target, by which Git knows it. */
async function followTarget(system: System, target: string): Promise<string> {
  const lookup = await findRepository(system, target);
  return lookup.ok
    ? join(lookup.value.repository.root, lookup.value.path)
    : followFolders(system, target);
}

/**
 * The path at which to look for the inventory in each revision: the one that the user has named, the
 * inventory on disk, or the working directory. Undefined if a `REVISION:PATH` operand supplies it.
 */
function findTarget(
  system: System,
  operands: readonly DiffOperand[],
  named: readonly string[],
  onDisk: Environment | undefined,
): string | undefined {
  const withPath = operands.filter(
    (operand) => operand.kind === 'revision' && operand.path !== undefined,
  );
  // Each side has a path of its own.
  if (withPath.length === operands.length) return undefined;
  if (named.length > 0) return named.find((source) => isAbsolute(source)) ?? system.cwd;
  // A `typed` inventory is one in this tool's own format. Under a standard name such as `inventory.yaml`, its folder
  // stands for it.
  const [typed] = onDisk?.typed ?? [];
  if (typed !== undefined) return isInventoryName(basename(typed)) ? dirname(typed) : typed;
  const source = onDisk?.sources.find((path) => isAbsolute(path));
  return source ?? (withPath.length === 0 ? runFolder(system) : undefined);
}

/**
 * An operand that is no existing path is parsed as a revision. Outside a repository, the error for a mistyped file
 * would then be about Git, so this gives a better one if the operand looks like a file.
 */
function missingFile(system: System, operands: readonly DiffOperand[]): GitFailure | undefined {
  const revisions = operands.filter((operand) => operand.kind === 'revision');
  // Beside a path, anything but `HEAD`, `main~1` and the like is a file. Otherwise only a name such as `old.yml` is.
  const looksLikeFile = (word: string): boolean =>
    revisions.length === operands.length
      ? /\.ya?ml$/.test(word)
      : word !== 'HEAD' && !/[~^@{}]/.test(word);
  const missing = revisions.find(
    ({ revision, path }) => path === undefined && looksLikeFile(revision),
  );
  return (
    missing && {
      problem: `\`${missing.revision}\` does not exist, and \`${system.cwd}\` is not in a Git repository`,
    }
  );
}

/**
 * The absolute path in a `REVISION:PATH` operand. As in Git, it starts at the root, unless it begins with `./` or
 * `../`.
 */
function operandPath(
  system: System,
  { root }: Repository,
  operand: DiffOperand,
): string | undefined {
  if (operand.kind !== 'revision' || operand.path === undefined) return undefined;
  return /^\.\.?(?:\/|$)/.test(operand.path)
    ? resolve(system.realPath(system.cwd), operand.path)
    : join(root, operand.path);
}

/**
 * Adds help to an "unknown revision" failure. The user may have meant a path that does not exist,
 * or a path that `--git` treats as a revision.
 */
function withRevisionHelp(system: System, failure: GitFailure): GitFailure {
  const { unknown, help } = failure;
  if (unknown === undefined || help !== undefined) return failure;
  const exists = system.kindOf(resolve(system.cwd, unknown)) !== undefined;
  return {
    ...failure,
    help: exists
      ? 'a file or folder with that name exists; omit `--git` to compare it'
      : `there is no such file in \`${system.cwd}\` either; for a deleted file, use -i`,
  };
}
