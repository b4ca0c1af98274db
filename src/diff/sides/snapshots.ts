/** What a side of `diff` reads: a revision, the working tree or the whole disk. Each has one analysis. */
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
  /** Set for a revision and for the working tree. */
  readonly repository?: Repository;
  /** Set for those too. */
  readonly isIgnored?: IgnoreTest;
  /** Set for those too. What belongs to the repository of the working directory is never foreign. */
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

interface Snapshots extends Both<Snapshot> {
  readonly isIgnored: IgnoreTest;
}

const never = (): boolean => false;

/** The same machine, whose analysis has the settings and playbooks of the project in this folder. */
export function inProject({ system }: Machine, project: string): Machine {
  return { system, analysis: openAnalysis(overlay(system, { project })) };
}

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
 * A side without a commit is the working tree. It lacks the files that Git ignores, and has the others as Git
 * would commit them, so that a clean one has no differences.
 */
export function openSnapshots(
  machine: Machine,
  repository: Repository,
  commits: Both<Commit | undefined>,
): Opened {
  const key = JSON.stringify([repository.root, commits.old, commits.new]);
  return memo(openedOn(machine), key, () => readSnapshots(machine, repository, commits));
}

type Opened = Promise<Result<Snapshots, GitFailure>>;

/** The search for environments and the choice of a single one read the same sides. */
const openedOn = oncePerObject((_machine: Machine) => new Map<string, Opened>());

async function readSnapshots(
  machine: Machine,
  repository: Repository,
  commits: Both<Commit | undefined>,
): Opened {
  const { system } = machine;
  const disk = machine.analysis.files.system;
  const blobs: Blobs = new Map();
  const [ignored, isForeign, viewed] = await Promise.all([
    readIgnored(system, repository),
    readForeignToBoth(system, repository),
    commits.old && commits.new ? undefined : openCommitView(disk, repository, blobs),
  ]);
  if (!ignored.ok) return ignored;
  if (viewed?.ok === false) return viewed;
  const isIgnored = ignored.value;
  const view = viewed?.value;
  const workTree = view?.system ?? disk;
  const [before, after] = await Promise.all(
    [commits.old, commits.new].map(
      async (commit) => commit && (await openRevision(system, repository, commit, blobs)),
    ),
  );
  if (before?.ok === false) return before;
  if (after?.ok === false) return after;
  const revisions = [before, after].flatMap((opened) => opened?.value ?? []);
  const untracked = await listUntrackedExtraFiles(machine.analysis.files, revisions);
  const inGit = { repository, isIgnored: isIgnored ?? never, isForeign };
  const ofDisk = snapshotOfDisk(machine, 'working tree');
  const present = (revision: RevisionTree | undefined, commit: Commit | undefined): Snapshot => {
    const isExecutable =
      revision?.isExecutable ?? (view?.trustsModes ? ofDisk.isExecutable : () => undefined);
    const visible =
      revision ??
      (isIgnored || workTree !== disk ? hideIgnored(workTree, inGit.isIgnored) : undefined);
    if (visible === undefined) return { ...ofDisk, ...inGit, isExecutable };
    const fromDisk = revision ? untracked : new Set(listExtraFiles(machine.analysis.files));
    const own = withFilesOfDisk(visible, workTree, fromDisk);
    const { tree, isInstalled } = isIgnored
      ? addInstalledRoles(own, disk, isIgnored)
      : { tree: own, isInstalled: never };
    const kind = commit ? 'revision' : 'working tree';
    const analysis = createAnalysis(system, machine.analysis.files.atRevision(tree));
    const name = commit?.revision ?? '';
    return { kind, name, commit: commit?.id, ...inGit, tree, isInstalled, isExecutable, analysis };
  };
  return ok({
    old: present(before?.value, commits.old),
    new: present(after?.value, commits.new),
    isIgnored: isIgnored ?? never,
  });
}

/** If the revisions are those of a submodule, for example, the project around it is not foreign either. */
async function readForeignToBoth(system: System, compared: Repository): Promise<ForeignTest> {
  const isForeign = await readForeign(system, compared);
  if (isWithin(compared.root, system.realPath(system.cwd))) return isForeign;
  const project = await openRepository(system, system.cwd);
  if (!project.ok) return isForeign;
  const isForeignToProject = await readForeign(system, project.value);
  return (path) => isForeign(path) && isForeignToProject(path);
}
