/** Finds both sides of the one inventory that a command line of `diff` names, or that `get` would read. */
import { basename, dirname, isAbsolute, join, resolve } from 'node:path';
import type { Environment } from '../../ansible/environments/environment.js';
import { findFormat, resolveSources } from '../../ansible/environments/source-format.js';
import { fail, ok, type Result } from '../../base/data/result.js';
import { findRepository, type GitFailure, type Repository } from '../../base/git/repository.js';
import type { System } from '../../base/platform/system.js';
import { runFolder } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import { isInventoryName } from '../../inventory/load/recognize.js';
import { mapBoth, otherOf, type Both } from '../model/both.js';
import type { Comparison, DiffOperand } from './operands.js';
import { commitsOf } from './revision-range.js';
import {
  borrowEnvironment,
  dropMissingSources,
  findOnSide,
  followFolders,
  type Origins,
  type SideRequest,
} from './side-environments.js';
import { openSnapshots, snapshotOfDisk, type Machine, type Snapshot } from './snapshots.js';
import { listNamed } from '../../ansible/environments/find-environment.js';
import { chooseRepository, type Purpose } from './choose-repository.js';

interface SingleRequest extends SideRequest {
  /** What `get` would read on this machine, if `files` is empty. */
  readonly onDisk: Environment | undefined;
  readonly purpose: Purpose;
  /** True if this machine has the inventory that `-i` or a setting names, so that it needs no repository. */
  readonly mayLackHistory: boolean;
}

/** Where one side looks for its inventory. */
interface SidePlace {
  readonly snapshot: Snapshot;
  readonly target: string;
  /** Sources beside the target, which `-i` names. */
  readonly others: readonly string[];
  /** Set if the side has its own default inventory. It says whether that may be outside the target. */
  readonly accepts?: ((path: string) => boolean) | undefined;
}

export async function findSides(
  machine: Machine,
  comparison: Comparison,
  request: SingleRequest,
): Promise<Result<Origins, GitFailure>> {
  const { system } = machine;
  const { old, new: current } = comparison;
  const paths = [old, current].flatMap((side) => (side.kind === 'path' ? side.argument : []));
  const [file] = request.files;
  if (paths.length > 0 && file !== undefined)
    return fail({ problem: `expected one inventory, got ${file} and ${paths.join(' and ')}` });
  const places =
    old.kind === 'path' && current.kind === 'path'
      ? ok(
          mapBoth({ old, new: current }, ({ argument }) => ({
            snapshot: snapshotOfDisk(machine, 'path', argument),
            target: resolve(system.cwd, argument),
            others: [],
          })),
        )
      : await findPlaces(machine, comparison, { ...request, files: [...paths, ...request.files] });
  return places.ok ? openPlaces(system, places.value, request) : places;
}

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
  const own = mapBoth(comparison, (operand) => operandPath(system, repository, operand));
  const shared =
    target === undefined ? (own.old ?? own.new ?? root) : await followTarget(system, target);
  const commits = await commitsOf(repository, operands, comparison.fromMergeBase);
  if (!commits.ok) return fail(withPathHelp(system, commits.error));
  const outside = [own.old, own.new].find((path) => path !== undefined && !isWithin(root, path));
  if (outside !== undefined)
    return fail({ problem: `\`${outside}\` is outside the repository \`${root}\`` });
  const [oldCommit, newCommit] = commits.value;
  const snapshots = await openSnapshots(machine, repository, { old: oldCommit, new: newCommit });
  if (!snapshots.ok) return snapshots;
  const { isIgnored } = snapshots.value;
  const sources = named.map((path) => (path === target ? shared : followFolders(system, path)));
  const chosen = followFolders(system, onDisk?.typed[0] ?? onDisk?.sources[0] ?? root);
  const isDefault =
    named.length === 0 &&
    target !== undefined &&
    !(onDisk?.origin === 'found' && isIgnored(chosen));
  return ok(
    mapBoth(own, (path, key): SidePlace => {
      const snapshot = snapshots.value[key];
      if (path !== undefined) return { snapshot, target: path, others: [] };
      const other = own[otherOf(key)] ?? shared;
      // An ignored inventory is only read if the revision's side names another path.
      const isNamed = snapshot.kind === 'working tree' && other !== shared && isIgnored(shared);
      return {
        snapshot: isNamed ? snapshotOfDisk(machine, 'working tree') : snapshot,
        target: shared,
        others: sources.length > 1 || !sources.includes(shared) ? sources : [],
        accepts: isDefault ? (source) => isWithin(root, source) : undefined,
      };
    }),
  );
}

/** The path by which the revisions know the target. */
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
  const origins = mapBoth(places, ({ snapshot, target, others }, key) => {
    const { files } = snapshot.analysis;
    const [own, other] = [environments[key], environments[otherOf(key)]];
    const sources = others.length > 0 ? others : [target];
    // A file that says nothing about its format, such as an empty one, has that of the other side.
    const isUnclear =
      other?.typed.length === 0 && findFormat(files.system, own?.sources ?? sources) === 'unknown';
    if (!isUnclear) return { ...snapshot, target, environment: own };
    const expected = other.origin === 'named' ? { ...other, sources } : other;
    return { ...snapshot, target, environment: borrowEnvironment(files, expected) };
  });
  return ok(dropMissingSources(origins));
}

function findAt(
  system: System,
  { snapshot, target, others, accepts }: SidePlace,
  request: SideRequest,
): Result<Environment | undefined, GitFailure> {
  const { files } = snapshot.analysis;
  const own = accepts && findOnSide(files, { ...request, files: [] });
  if (own?.ok === false) return own;
  const follow = (paths: readonly string[]): readonly string[] =>
    paths.map((path) => followFolders(system, path));
  const environment = own?.value && {
    ...own.value,
    sources: follow(own.value.sources),
    typed: follow(own.value.typed),
  };
  if (environment?.sources.some((source) => accepts?.(source)) === true) return ok(environment);
  // The working directory is no source, although it may hold some.
  const named = findOnSide(files, { ...request, files: others.length > 0 ? others : [target] });
  const isSearch = accepts !== undefined && files.system.kindOf(target) === 'folder';
  return named.ok && isSearch && named.value?.typed.length === 0 ? ok(undefined) : named;
}

/**
 * Outside a repository, reports a nonexistent operand as a missing file, unless it looks like a
 * revision.
 */
function missingFile(system: System, operands: readonly DiffOperand[]): GitFailure | undefined {
  const areRevisions = operands.every((operand) => operand.kind === 'revision');
  const missing = operands.find(
    (operand) =>
      operand.kind === 'revision' &&
      operand.path === undefined &&
      (areRevisions
        ? /\.ya?ml$/.test(operand.revision)
        : operand.revision !== 'HEAD' && !/[~^@{}]/.test(operand.revision)),
  );
  return missing?.kind === 'revision'
    ? {
        problem: `\`${missing.revision}\` does not exist, and \`${system.cwd}\` is not in a Git repository`,
      }
    : undefined;
}

/** Returns the absolute path of the inventory in a `REVISION:PATH` operand. */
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
function withPathHelp(system: System, failure: GitFailure): GitFailure {
  const { unknown, help } = failure;
  if (unknown === undefined || help !== undefined) return failure;
  if (system.kindOf(resolve(system.cwd, unknown)) !== undefined)
    return {
      ...failure,
      help: 'a file or folder with that name exists; omit `--git` to compare it',
    };
  return {
    ...failure,
    help: `there is no such file in \`${system.cwd}\` either; for a deleted file, use -i`,
  };
}
