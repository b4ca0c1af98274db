/**
 * Handles the files that a change removes from Git and adds to `.gitignore`, such as a file of passwords. Whoever runs
 * Ansible probably still has them, so the new side keeps their old content, and the review lists each as not compared.
 * The copy on this machine is not read, because it may hold secrets by now.
 */
import { join } from 'node:path';
import { createAnalysis } from '../../analysis/analysis.js';
import { isIgnoredByGit } from '../../ansible/files/ignore-rules.js';
import { overlay, type System } from '../../base/platform/system.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import type { Both } from '../model/both.js';
import type { UncomparedFile, SideKey } from '../model/model.js';
import { readThrough, joinNames } from '../sides/mixed-files.js';
import { filesOfOrigins, type Origins } from '../sides/side-environments.js';
import { systemOf, type SideOrigin } from '../sides/side.js';
import { onBothSides } from './changed-files.js';
import { type PlaySide, listSourcePaths, nameOn } from './play-side.js';
import { findReaches, listReachedHosts, sortHosts } from './side-users.js';

/**
 * An *origin* says where the files of a side are read from. This returns the origins of both sides, in which the new
 * one has the untracked files again. Undefined if no play used any of them, or if they have been added already.
 * `system` is this machine, and `inGit` has the paths that Git shows as changed.
 */
export function addUntrackedFiles(
  system: System,
  sides: Both<PlaySide> | undefined,
  origins: Origins,
  inGit: readonly string[],
): Origins | undefined {
  if (sides === undefined || origins.untracked !== undefined) return undefined;
  // The sources of hosts that are kept out of Git have their own rules, in `sides/private-sources.ts`.
  const sources = new Set([...listSourcePaths(sides.old), ...sides.old.unreadSources]);
  const untracked = inGit.flatMap((path) => {
    const isUntracked = hasLeftGit(system, origins, path) && !sources.has(path);
    const uncompared = isUntracked && describeFile(sides, path);
    return uncompared ? { path, uncompared } : [];
  });
  if (untracked.length === 0) return undefined;
  // If a role has left Git and is installed at the same path, the installed copy is compared.
  const lacking = untracked
    .map(({ path }) => path)
    .filter((path) => !origins.new.isInstalled(path));
  return {
    ...origins,
    new: withOldFiles(system, origins, lacking),
    untracked: untracked.map(({ uncompared }) => uncompared),
  };
}

/**
 * Whether the change removes a file from Git, and the new side ignores it. If the old side ignored it too, it was
 * committed in spite of that rule, and may be gone for good. It then counts only if this machine still has it.
 */
function hasLeftGit(system: System, origins: Both<SideOrigin>, path: string): boolean {
  const root = origins.new.repository?.root;
  const files = filesOfOrigins(origins);
  const isInGit = (key: SideKey): boolean =>
    files[key].system.kindOf(path) !== undefined && !origins[key].isInstalled(path);
  if (root === undefined || isInGit('new') || !isInGit('old')) return false;
  // A rule such as `roles/web/` fits only a folder, so a submodule is tested through a made-up file inside it.
  const probe = files.old.system.kindOf(path) === 'folder' ? join(path, 'any') : path;
  if (!isIgnoredByGit(files.new, root, probe)) return false;
  return (
    !isIgnoredByGit(files.old, root, probe) ||
    (system.kindOf(path) !== undefined && origins.new.isIgnored?.(path) === true)
  );
}

/** Undefined for a file that nothing used, such as a log that was committed by mistake. */
function describeFile(sides: Both<PlaySide>, path: string): UncomparedFile | undefined {
  const [reach] = findReaches(sides, onBothSides(path), 'old');
  if (reach === undefined) return undefined;
  const hosts = listReachedHosts(sides.old, reach.plays, reach.users);
  return {
    file: nameOn(sides.new, path),
    action: 'removed',
    kind: reach.kind,
    role: reach.role && nameOn(sides.new, reach.role),
    hosts: sortHosts(sides.new, hosts),
    reason: { kind: 'left-git' },
  };
}

/** The origin of the new side, in which these files and folders are read from the old side. */
function withOldFiles(
  system: System,
  origins: Both<SideOrigin>,
  paths: readonly string[],
): SideOrigin {
  if (paths.length === 0) return origins.new;
  const { files } = origins.new.analysis;
  const old = systemOf(origins.old);
  const current = origins.new.tree?.system ?? files.system;
  const kept = new Set(paths);
  const withParents = new Set(paths.flatMap(pathAndParents));
  /** Whether the new side lacks a path that is a kept file or folder, lies above one, or lies inside one. */
  const isFromOld = (path: string): boolean => {
    if (current.kindOf(path) !== undefined) return false;
    const target = old.realPath(path);
    return withParents.has(target) || pathAndParents(target).some((parent) => kept.has(parent));
  };
  const pick = (path: string): System => (isFromOld(path) ? old : current);
  const completed = overlay(current, {
    ...readThrough(pick),
    realPath: (path) => pick(path).realPath(path),
    listFolder: (folder) =>
      joinNames(
        current.listFolder(folder),
        old.listFolder(folder)?.filter((name) => isFromOld(join(folder, name))),
      ),
  });
  // `withUntracked` is only a default for a side that is read from the disk, and so has no `tree` of Git.
  const tree = { withUntracked: current, ...origins.new.tree, system: completed };
  return { ...origins.new, tree, analysis: createAnalysis(system, files.atRevision(tree)) };
}
