/** What a side of `diff` reads: a revision, the working tree or the whole disk. Each has one analysis. */
import { createAnalysis, type Analysis } from '../../ansible/analysis/analysis.js';
import { ok, type Result } from '../../base/data/result.js';
import type { Blobs } from '../../base/git/blobs.js';
import type { Commit, GitFailure, Repository } from '../../base/git/repository.js';
import { openRevision, type RevisionTree } from '../../base/git/revision-tree.js';
import { hideIgnored, readIgnored, type IgnoreTest } from '../../base/git/unignored-tree.js';
import type { System } from '../../base/platform/system.js';
import { addInstalledRoles } from './installed-roles.js';
import type { Both } from './both.js';
import type { SideName } from './render-text.js';

export interface Snapshot extends Pick<SideName, 'kind' | 'name' | 'commit'> {
  /** Undefined to read all files on this machine. */
  readonly tree: RevisionTree | undefined;
  /** Whether a path is in a role or collection that is read from the disk, because Git ignores it. */
  readonly isInstalled: (path: string) => boolean;
  readonly analysis: Analysis;
}

/** This machine, and the analysis of its files. */
export interface Machine {
  readonly system: System;
  readonly analysis: Analysis;
}

export interface Snapshots extends Both<Snapshot> {
  readonly isIgnored: IgnoreTest;
}

const never = (): boolean => false;

export function snapshotOfDisk({ analysis }: Machine, kind: SideName['kind'], name = ''): Snapshot {
  return { kind, name, commit: undefined, tree: undefined, isInstalled: never, analysis };
}

/**
 * A side without a commit is the working tree. It lacks the files that Git ignores, so that a clean
 * one has no differences.
 */
export async function openSnapshots(
  machine: Machine,
  repository: Repository,
  commits: Both<Commit | undefined>,
): Promise<Result<Snapshots, GitFailure>> {
  const { system } = machine;
  const disk = machine.analysis.files.system;
  const isIgnored = await readIgnored(system, repository);
  const present = (own: RevisionTree, commit: Commit | undefined): Snapshot => {
    const { tree, isInstalled } = isIgnored
      ? addInstalledRoles(own, disk, isIgnored)
      : { tree: own, isInstalled: never };
    const kind = commit ? 'revision' : 'working tree';
    const analysis = createAnalysis(
      system,
      machine.analysis.files.atRevision({ ...tree, isIgnored }),
    );
    return { kind, name: commit?.revision ?? '', commit: commit?.id, tree, isInstalled, analysis };
  };
  const blobs: Blobs = new Map();
  const open = async (commit: Commit | undefined): Promise<Result<Snapshot, GitFailure>> => {
    if (commit === undefined)
      return ok(
        isIgnored
          ? present(hideIgnored(disk, isIgnored), commit)
          : snapshotOfDisk(machine, 'working tree'),
      );
    const tree = await openRevision(system, repository, commit, blobs);
    return tree.ok ? ok(present(tree.value, commit)) : tree;
  };
  const [before, after] = await Promise.all([open(commits.old), open(commits.new)]);
  if (!before.ok) return before;
  return after.ok
    ? ok({ old: before.value, new: after.value, isIgnored: isIgnored ?? never })
    : after;
}
