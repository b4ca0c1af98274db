/**
 * Finds the two sides of a single inventory: the one that the command line of `diff` names, or else the default one. It
 * takes two steps. `findPlaces` opens the revisions and decides at which path each side looks. `openPlaces` then finds
 * the sources that each side has there.
 *
 * The *default* inventory is the one that a command reads without `-i`. An *environment* is the list of sources that
 * Ansible merges for a run. It is *ordinary* if it has no `typed` inventory.
 */
import { basename, dirname, isAbsolute, join, resolve } from 'node:path';
import type { Environment } from '../../ansible/environments/environment.js';
import { findFormat, resolveSources } from '../../ansible/environments/source-format.js';
import { fail, ok, type Result } from '../../base/data/result.js';
import { findRepository, type GitFailure, type Repository } from '../../base/git/repository.js';
import type { System } from '../../base/platform/system.js';
import { runFolder } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import { isInventoryName } from '../../inventory/load/recognize.js';
import { mapBoth, otherOf, type Both, listPresent } from '../model/both.js';
import { type Comparison, type DiffOperand, listPathOperands } from './operands.js';
import { commitsOf } from './revision-range.js';
import {
  borrowEnvironment,
  dropMissingSources,
  findOnSide,
  followFolders,
  type Origins,
  type SideRequest,
  mapSources,
} from './side-environments.js';
import { openSnapshots, snapshotOfDisk, type Machine, type Snapshot } from './snapshots.js';
import { listNamed } from '../../ansible/environments/find-environment.js';
import { chooseRepository, type Purpose } from './choose-repository.js';
import { mainSourceOf } from './side.js';

interface SingleRequest extends SideRequest {
  /** The default inventory on this machine. Undefined if `files` name one, or there is none. */
  readonly onDisk: Environment | undefined;
  readonly purpose: Purpose;
  /** True if this machine has the inventory that `-i` or a setting names, so that it needs no repository. */
  readonly mayLackHistory: boolean;
}

/** Where one side looks for its inventory. */
interface SidePlace {
  readonly snapshot: Snapshot;
  /** The file or folder of the inventory. */
  readonly target: string;
  /** The sources to read there: all that `-i` names, or else just the target. */
  readonly sources: readonly string[];
  /** Set if the side first looks for its own default inventory. That is taken if it has a source within this folder. */
  readonly defaultWithin?: string | undefined;
}

export async function findSides(
  machine: Machine,
  comparison: Comparison,
  request: SingleRequest,
): Promise<Result<Origins, GitFailure>> {
  const { system } = machine;
  const { old, new: current } = comparison;
  const paths = listPathOperands(comparison);
  const [file] = request.files;
  if (paths.length > 0 && file !== undefined)
    return fail({ problem: `expected one inventory, got ${file} and ${paths.join(' and ')}` });
  if (old.kind === 'path' && current.kind === 'path') {
    const onDisk = mapBoth({ old, new: current }, ({ argument }) => {
      const target = resolve(system.cwd, argument);
      return { snapshot: snapshotOfDisk(machine, 'path', argument), target, sources: [target] };
    });
    return openPlaces(system, onDisk, request);
  }
  const places = await findPlaces(machine, comparison, {
    ...request,
    files: [...paths, ...request.files],
  });
  return places.ok ? openPlaces(system, places.value, request) : places;
}

/** Opens the sides in Git. At least one operand is a revision. */
async function findPlaces(
  machine: Machine,
  comparison: Comparison,
  { files, onDisk, purpose, mayLackHistory }: SingleRequest,
): Promise<Result<Both<SidePlace>, GitFailure>> {
  const { system } = machine;
  const operands = [comparison.old, comparison.new];
  const named = resolveSources(system, listNamed(system, files));
  const target = findTarget(system, operands, named, onDisk);
  const opened = await chooseRepository(machine, {
    ...purpose,
    paths: target === undefined ? [] : [target],
    operands,
    isNamed: named.length > 0,
    mayLackHistory,
  });
  if (!opened.ok) return fail(missingFile(system, operands) ?? opened.error);
  const repository = opened.value;
  const { root } = repository;
  // For each side, the path in its `REVISION:PATH`, if the operand has one.
  const operandPaths = mapBoth(comparison, (operand) => operandPath(system, repository, operand));
  // The path for a side that has no `REVISION:PATH` of its own.
  const sharedPath =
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
  const namedSources = named.map((path) =>
    path === target ? sharedPath : followFolders(system, path),
  );
  const sources = namedSources.length > 0 ? namedSources : [sharedPath];
  // Each side follows its own default inventory, unless a search on this machine has found one that Git ignores. Both
  // sides then look at the path of that one.
  const isFoundAndIgnored =
    onDisk?.origin === 'found' && isIgnored(followFolders(system, mainSourceOf(onDisk) ?? root));
  const usesDefault = named.length === 0 && target !== undefined && !isFoundAndIgnored;
  return ok(
    mapBoth(operandPaths, (path, side): SidePlace => {
      const snapshot = snapshots.value[side];
      if (path !== undefined) return { snapshot, target: path, sources: [path] };
      // The snapshot of the working tree hides the files that Git ignores. An ignored inventory is read from the disk
      // only if the other side names another path to compare it with.
      const otherPath = operandPaths[otherOf(side)] ?? sharedPath;
      const readsIgnored =
        snapshot.kind === 'working tree' && otherPath !== sharedPath && isIgnored(sharedPath);
      return {
        snapshot: readsIgnored ? snapshotOfDisk(machine, 'working tree') : snapshot,
        target: sharedPath,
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
  const [typed] = onDisk?.typed ?? [];
  if (typed !== undefined) return isInventoryName(basename(typed)) ? dirname(typed) : typed;
  const source = onDisk?.sources.find((path) => isAbsolute(path));
  return source ?? (withPath.length === 0 ? runFolder(system) : undefined);
}

function openPlaces(
  system: System,
  places: Both<SidePlace>,
  request: SideRequest,
): Result<Origins, GitFailure> {
  const located = mapBoth(places, (place) => findAt(system, place, request));
  if (!located.old.ok) return located.old;
  if (!located.new.ok) return located.new;
  const environments = { old: located.old.value, new: located.new.value };
  const origins = mapBoth(places, ({ snapshot, target, sources }, key) => {
    const { files } = snapshot.analysis;
    const environment = environments[key];
    const other = environments[otherOf(key)];
    // A file that says nothing about its format, such as an empty one, has that of the other side.
    const isUnclear =
      other?.typed.length === 0 &&
      findFormat(files.system, environment?.sources ?? sources) === 'unknown';
    if (!isUnclear) return { ...snapshot, target, environment };
    // If the user has named the sources, this side keeps its own paths, and takes only the format.
    const expected = other.origin === 'named' ? { ...other, sources } : other;
    return { ...snapshot, target, environment: borrowEnvironment(files, expected) };
  });
  return ok(dropMissingSources(origins));
}

/** The environment that one side has at its place; undefined if it has none. */
function findAt(
  system: System,
  { snapshot, target, sources, defaultWithin }: SidePlace,
  request: SideRequest,
): Result<Environment | undefined, GitFailure> {
  const { files } = snapshot.analysis;
  const findNamed = (named: readonly string[]): ReturnType<typeof findOnSide> =>
    findOnSide(files, { ...request, files: named });
  if (defaultWithin === undefined) return findNamed(sources);
  // Without any paths, this finds the default inventory of the side.
  const defaultOfSide = findNamed([]);
  if (!defaultOfSide.ok) return defaultOfSide;
  const environment =
    defaultOfSide.value && mapSources(defaultOfSide.value, (path) => followFolders(system, path));
  if (environment?.sources.some((source) => isWithin(defaultWithin, source)))
    return ok(environment);
  const atTarget = findNamed(sources);
  // A folder that nobody has named, such as the working directory, is no ordinary source, although it may hold some.
  const isOrdinary = atTarget.ok && atTarget.value?.typed.length === 0;
  return isOrdinary && files.system.kindOf(target) === 'folder' ? ok(undefined) : atTarget;
}

/** Outside a repository, an operand that does not exist was parsed as a revision. This reports it if it looks like a file. */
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
