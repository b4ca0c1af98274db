/**
 * Opens the files that each side of `diff` reads. Such a *snapshot* is a revision, the working tree as Git sees it, or
 * the whole disk. If `main` is compared with the working tree, the old snapshot gives `/repo/site.yml` the content that
 * it has in `main`, and nothing is checked out.
 *
 * That view of the file system is the snapshot's `tree`. Its `analysis` caches what is read from it.
 */
import { createAnalysis, openAnalysis, type Analysis } from '../../analysis/analysis.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { ok, type Result } from '../../base/data/result.js';
import type { Blobs } from '../../base/git/blobs.js';
import { openCommitView } from '../../base/git/commit-view.js';
import { readForeign, type ForeignTest } from '../../base/git/foreign-paths.js';
import {
  openRepository,
  type Commit,
  type GitFailure,
  type Repository,
} from '../../base/git/repository.js';
import { openRevision, type RevisionTree } from '../../base/git/revision-tree.js';
import { hideIgnored, readIgnored, type IgnoreTest } from '../../base/git/unignored-tree.js';
import { overlay, type System } from '../../base/platform/system.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { SideName } from '../model/model.js';
import { addInstalledRoles } from './installed-roles.js';
import type { Both } from '../model/both.js';
import { listUntrackedExtraFiles, withFilesOfDisk } from './extra-files.js';
import { listExtraFiles } from '../../ansible/vars-files/extra-vars.js';

export interface Snapshot extends Pick<SideName, 'kind' | 'name' | 'commit'> {
  /** Set for a revision and for the working tree, as are the two tests below. */
  readonly repository?: Repository;
  /** Whether Git ignores a path. */
  readonly isIgnored?: IgnoreTest;
  /** Whether a path belongs neither to `repository` nor to the repository of the working directory. */
  readonly isForeign?: ForeignTest;
  /** Undefined to read all files on this machine. */
  readonly tree: RevisionTree | undefined;
  /** Whether a path is in a role or collection that is read from the disk, because Git ignores it. */
  readonly isInstalled: (path: string) => boolean;
  /** Undefined for a path that is no file, and if Git ignores the modes of the working tree. */
  readonly isExecutable: (path: string) => boolean | undefined;
  readonly analysis: Analysis;
}

/** This machine, and the analysis of its files. */
export interface Machine {
  readonly system: System;
  readonly analysis: Analysis;
}

const never = (): boolean => false;

/** The same machine, whose analysis has the settings and playbooks of the project in this folder. */
export function inProject({ system }: Machine, project: string): Machine {
  return { system, analysis: openAnalysis(overlay(system, { project })) };
}

/** The files as they are on the disk, without regard to Git. */
export function snapshotOfDisk({ analysis }: Machine, kind: SideName['kind'], name = ''): Snapshot {
  const { system } = analysis.files;
  const isExecutable: Snapshot['isExecutable'] = (path) => {
    const mode = system.kindOf(path) === 'file' ? system.modeOf(path) : undefined;
    return mode === undefined ? undefined : (mode & 0o100) !== 0;
  };
  return {
    kind,
    name,
    commit: undefined,
    tree: undefined,
    isInstalled: never,
    isExecutable,
    analysis,
  };
}

/**
 * Opens both sides in a repository. A side without a commit is the working tree. It lacks the files that Git ignores,
 * and has the others as Git would commit them, so that a clean checkout has no differences.
 */
export function openSnapshots(
  machine: Machine,
  repository: Repository,
  commits: Both<Commit | undefined>,
): OpenedSnapshots {
  const key = JSON.stringify([repository.root, commits.old, commits.new]);
  return memo(openedOn(machine), key, () => readSnapshots(machine, repository, commits));
}

type OpenedSnapshots = Promise<Result<Both<Snapshot>, GitFailure>>;

/** A cache, because the search for environments and the choice of a single one open the same sides. */
const openedOn = oncePerObject((_machine: Machine) => new Map<string, OpenedSnapshots>());

async function readSnapshots(
  machine: Machine,
  repository: Repository,
  commits: Both<Commit | undefined>,
): OpenedSnapshots {
  const { system } = machine;
  const { files } = machine.analysis;
  const disk = files.system;
  // Both sides share the contents that are fetched from Git.
  const blobs: Blobs = new Map();
  // `asCommitted` shows the working tree as Git would commit it. It is only needed if a side has no commit.
  const [ignoreTest, isForeign, asCommitted] = await Promise.all([
    readIgnored(system, repository),
    readForeignToBoth(system, repository),
    commits.old && commits.new ? undefined : openCommitView(disk, repository, blobs),
  ]);
  if (!ignoreTest.ok) return ignoreTest;
  if (asCommitted?.ok === false) return asCommitted;
  const [oldRevision, newRevision] = await Promise.all(
    [commits.old, commits.new].map(
      async (commit) => commit && (await openRevision(system, repository, commit, blobs)),
    ),
  );
  if (oldRevision?.ok === false) return oldRevision;
  if (newRevision?.ok === false) return newRevision;
  const revisions = [oldRevision, newRevision].flatMap((opened) => opened?.value ?? []);
  // The files of `-e @FILE` come from the disk: all of them for the working tree, and the untracked ones for a revision.
  const untrackedExtraFiles = await listUntrackedExtraFiles(files, revisions);
  // The value of `ignoreTest` is undefined if Git ignores nothing.
  const ignoresFiles = ignoreTest.value !== undefined;
  const isIgnored = ignoreTest.value ?? never;
  const workTree = asCommitted?.value.system ?? disk;
  const ofDisk = snapshotOfDisk(machine, 'working tree');
  // Both arguments are undefined for the working tree.
  const toSnapshot = (revision: RevisionTree | undefined, commit: Commit | undefined): Snapshot => {
    // In the working tree, the executable bit counts only if Git trusts the modes of files.
    const isExecutable =
      revision?.isExecutable ??
      (asCommitted?.value.trustsModes ? ofDisk.isExecutable : () => undefined);
    const snapshot = { ...ofDisk, repository, isIgnored, isForeign, isExecutable };
    // A working tree that Git sees just as it is needs no tree, and shares the analysis of the machine.
    const isPlainDisk = revision === undefined && !ignoresFiles && workTree === disk;
    if (isPlainDisk) return snapshot;
    // The tree starts from what Git has or would commit. The files of `-e @FILE` are laid over that, and then the roles
    // and collections that are installed in ignored folders.
    const withExtraFiles = revision
      ? withFilesOfDisk(revision, workTree, untrackedExtraFiles)
      : withFilesOfDisk(hideIgnored(workTree, isIgnored), workTree, new Set(listExtraFiles(files)));
    const tree = ignoresFiles ? addInstalledRoles(withExtraFiles, disk, isIgnored) : withExtraFiles;
    return {
      ...snapshot,
      ...(commit && { kind: 'revision', name: commit.revision, commit: commit.id }),
      tree,
      isInstalled: tree.isInstalled ?? never,
      analysis: createAnalysis(system, files.atRevision(tree)),
    };
  };
  return ok({
    old: toSnapshot(oldRevision?.value, commits.old),
    new: toSnapshot(newRevision?.value, commits.new),
  });
}

/**
 * Returns a test for the paths that belong neither to the compared repository nor to that of the working directory. The
 * two differ if, for example, a submodule is compared from the project around it.
 */
async function readForeignToBoth(system: System, compared: Repository): Promise<ForeignTest> {
  const isForeign = await readForeign(system, compared);
  const project = await findOtherRepository(system, compared);
  if (project === undefined) return isForeign;
  const isForeignToProject = await readForeign(system, project);
  return (path) => isForeign(path) && isForeignToProject(path);
}

/** The repository of the working directory, unless that directory is inside the given one. */
export async function findOtherRepository(
  system: System,
  { root }: Repository,
): Promise<Repository | undefined> {
  if (isWithin(root, system.realPath(system.cwd))) return undefined;
  const opened = await openRepository(system, system.cwd);
  return opened.ok ? opened.value : undefined;
}
