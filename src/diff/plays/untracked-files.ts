/**
 * Handles the files that a change moves out of Git and into `.gitignore`. Whoever runs Ansible probably still has them, so
 * the new side keeps their old content, and each is a doubt. The copy on this machine is not read: it may hold secrets now.
 */
import { join } from 'node:path';
import { createAnalysis } from '../../analysis/analysis.js';
import { isIgnoredByGit } from '../../ansible/files/ignore-rules.js';
import { overlay, type System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { mapBoth, type Both } from '../model/both.js';
import type { UncomparedFile } from '../model/model.js';
import { readThrough, joinNames } from '../sides/mixed-files.js';
import type { Origins } from '../sides/side-environments.js';
import type { SideOrigin } from '../sides/side.js';
import { onBothSides } from './changed-files.js';
import type { PlaySide } from './play-side.js';
import { findReaches, listReachedHosts, sortHosts } from './side-users.js';

/**
 * Gives these files to the new side. Undefined if a play used none of them, or if that is done already.
 * `system` is this machine, and `inGit` has the paths that Git shows as changed.
 */
export function addUntrackedFiles(
  system: System,
  sides: Both<PlaySide> | undefined,
  origins: Origins,
  inGit: readonly string[],
): Origins | undefined {
  if (sides === undefined || origins.untracked !== undefined) return undefined;
  const untracked = inGit
    .filter((path) => hasLeftGit(system, origins, path) && !isSource(sides.old, path))
    .flatMap((path) => {
      const uncompared = describe(sides, path);
      return uncompared ? { path, uncompared } : [];
    });
  if (untracked.length === 0) return undefined;
  // A role that is installed in its place is compared as it is.
  const lacking = untracked
    .map(({ path }) => path)
    .filter((path) => !origins.new.isInstalled(path));
  return {
    ...origins,
    new: withOldFiles(system, origins, lacking),
    untracked: untracked.map(({ uncompared }) => uncompared),
  };
}

/** A file that was committed in spite of an older rule may be gone for good, unless this machine still has it. */
function hasLeftGit(system: System, origins: Both<SideOrigin>, path: string): boolean {
  const root = origins.new.repository?.root;
  const files = mapBoth(origins, ({ analysis }) => analysis.files);
  const isInGit = (key: 'old' | 'new'): boolean =>
    files[key].system.kindOf(path) !== undefined && !origins[key].isInstalled(path);
  if (root === undefined || isInGit('new') || !isInGit('old')) return false;
  // A rule such as `roles/web/` fits a submodule only as a folder.
  const probe = files.old.system.kindOf(path) === 'folder' ? join(path, 'any') : path;
  if (!isIgnoredByGit(files.new, root, probe)) return false;
  return (
    !isIgnoredByGit(files.old, root, probe) ||
    (system.kindOf(path) !== undefined && origins.new.isIgnored?.(path) === true)
  );
}

/** The sources of hosts that are kept out of Git have their own rules, in `sides/private-sources.ts`. */
function isSource({ inventory, unreadSources }: PlaySide, path: string): boolean {
  return unreadSources.includes(path) || inventory.sourceFiles.some((file) => file.path === path);
}

/** Undefined for a file that nothing used, such as a log that was committed by mistake. */
function describe(sides: Both<PlaySide>, path: string): UncomparedFile | undefined {
  const { system } = sides.new.inventory.files;
  const [reach] = findReaches(sides, onBothSides(path), 'old');
  if (reach === undefined) return undefined;
  const hosts = reach.users.flatMap((user) => listReachedHosts(sides.old, reach.plays, user));
  return {
    file: displayName(system, path),
    action: 'removed',
    kind: reach.kind,
    role: reach.role && displayName(system, reach.role),
    hosts: sortHosts(sides.new, new Set(hosts)),
    reason: { kind: 'left-git' },
  };
}

function withOldFiles(
  system: System,
  origins: Both<SideOrigin>,
  paths: readonly string[],
): SideOrigin {
  if (paths.length === 0) return origins.new;
  const { files } = origins.new.analysis;
  const old = origins.old.analysis.files.system;
  const current = origins.new.tree?.system ?? files.system;
  const kept = new Set(paths);
  const withParents = new Set(paths.flatMap(pathAndParents));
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
  const tree = { withUntracked: current, ...origins.new.tree, system: completed };
  return { ...origins.new, tree, analysis: createAnalysis(system, files.atRevision(tree)) };
}
