/**
 * A private source is one that Git ignores, or that lies outside the repository. No revision has it, so both sides read
 * it from this machine, or else it is withheld from both. What Git tracks beside it comes from each revision. With an
 * ignored `prod/hosts`, an edit of the tracked `prod/group_vars/web.yml` therefore still shows.
 */
import { dirname, isAbsolute, join, sep } from 'node:path';
import { createAnalysis } from '../../../ansible/analysis/analysis.js';
import type { Environment } from '../../../ansible/environments/environment.js';
import { listSourceFiles } from '../../../ansible/environments/source-folders.js';
import { findFormat } from '../../../ansible/environments/source-format.js';
import type { Files } from '../../../ansible/files/files.js';
import { findSourceFolders } from '../../../ansible/vars-files/play-settings.js';
import { varsKinds } from '../../../ansible/vars-files/vars-folder.js';
import type { IgnoreTest } from '../../../base/git/unignored-tree.js';
import { overlay, type System } from '../../../base/platform/system.js';
import { isWithin } from '../../../base/source/relative-path.js';
import { listTypedDependencies } from '../../discover/typed-dependencies.js';
import { mapBoth, type Both } from '../both.js';
import { dropMissingSources, followFolders, type Origins } from './side-environments.js';
import type { SideOrigin } from './side.js';
import type { Machine } from './snapshots.js';

/** `environment` is the inventory as this machine has it. Undefined if none of its sources is private. */
export function withPrivateSources<Sides extends Origins>(
  machine: Machine,
  origins: Sides,
  environment: Environment,
  areRead: boolean,
): Sides | undefined {
  const { files } = machine.analysis;
  const { repository, isIgnored } = origins.new.repository ? origins.new : origins.old;
  if (repository === undefined || isIgnored === undefined) return undefined;
  const follow = (path: string): string => followFolders(files.system, path);
  const [sources, typed] = [environment.sources.map(follow), environment.typed.map(follow)];
  const scope = { disk: files.system, root: repository.root, isIgnored };
  const paths = sources.filter(
    (source) => isPrivate(scope, origins, source) || (!areRead && hasOutsideVars(scope, source)),
  );
  if (paths.length === 0) return undefined;
  const parts = listParts(files, paths, typed);
  const isShown = (path: string): boolean =>
    areRead || !paths.some((source) => isWithin(source, path));
  const sides = mapBoth(origins, (origin): SideOrigin => ({
    ...withOtherFiles(machine, origin, (side) =>
      (areRead ? addIgnored : withhold)(side, scope, parts),
    ),
    environment: { ...environment, sources, typed: typed.filter(isShown) },
    privateSources: { paths, areRead },
  }));
  return { ...origins, ...(areRead ? dropMissingSources(sides) : { ...sides, missing: [] }) };
}

/** The same side, with the files that `alter` makes of its own. */
export function withOtherFiles(
  { system, analysis: { files } }: Machine,
  origin: SideOrigin,
  alter: (side: System) => System,
): SideOrigin {
  const before = origin.tree ?? { system: files.system, withUntracked: files.system };
  const tree = { ...before, system: alter(before.system) };
  return { ...origin, tree, analysis: createAnalysis(system, files.atRevision(tree)) };
}

interface Scope {
  readonly disk: System;
  /** The top folder of the repository. */
  readonly root: string;
  readonly isIgnored: IgnoreTest;
}

/** A folder in the repository is private if Git ignores its sources, even if it tracks the `group_vars` there. */
function isPrivate(
  { disk, root, isIgnored }: Scope,
  origins: Both<SideOrigin>,
  source: string,
): boolean {
  if (!isAbsolute(source) || disk.kindOf(source) === undefined) return false;
  if (!isWithin(root, source)) return true;
  const isOnSide = ({ analysis: { files } }: SideOrigin): boolean =>
    files.system.kindOf(source) === 'file' || findFormat(files.system, [source]) !== 'unknown';
  return (
    !isOnSide(origins.old) &&
    !isOnSide(origins.new) &&
    listSourceFiles(disk, [source]).some((path) => [path, disk.realPath(path)].some(isIgnored))
  );
}

/** Whether the variables beside a source are outside the repository. They are private even if the source is missing. */
function hasOutsideVars({ disk, root }: Scope, source: string): boolean {
  if (!isAbsolute(source) || isWithin(root, source)) return false;
  return varsKinds.some((kind) => disk.kindOf(join(dirname(source), kind)) !== undefined);
}

interface Parts {
  /** The folders of the sources. A source that is a folder is its own. */
  readonly folders: readonly string[];
  /** The sources, the folders of variables beside them, and the files that a typed inventory reads. */
  readonly paths: readonly string[];
}

function listParts(files: Files, sources: readonly string[], typed: readonly string[]): Parts {
  const folders = findSourceFolders(files.system, sources);
  const paths = [
    ...sources,
    ...folders.flatMap((folder) => varsKinds.map((kind) => join(folder, kind))),
    ...typed.flatMap((path) =>
      listTypedDependencies(files.store(), path).own.flatMap(([, each]) => each),
    ),
  ];
  return { folders, paths };
}

/** Adds the ignored parts that the side lacks. It reads those outside the repository from the disk in any case. */
function addIgnored(side: System, { disk, isIgnored }: Scope, { paths }: Parts): System {
  const isPart = (path: string): boolean => paths.some((part) => isWithin(part, path));
  const holdsPart = (path: string): boolean => paths.some((part) => isWithin(path, part));
  const hasIgnored = (path: string): boolean =>
    [path, disk.realPath(path)].some(isIgnored) ||
    (disk.listFolder(path) ?? []).some((name) => isIgnored(path + sep + name));
  const isAdded = (path: string): boolean =>
    (isPart(path) || holdsPart(path)) && side.kindOf(path) === undefined && hasIgnored(path);
  const pick = (path: string): System => (isAdded(path) ? disk : side);
  return overlay(side, {
    readFile: (path) => pick(path).readFile(path),
    stampOf: (path) => pick(path).stampOf(path),
    kindOf: (path) => pick(path).kindOf(path),
    listFolder(folder) {
      const names = side.listFolder(folder);
      const onDisk = isPart(folder) || holdsPart(folder) ? disk.listFolder(folder) : undefined;
      const added = onDisk?.filter((name) => isAdded(folder + sep + name)) ?? [];
      if (added.length === 0) return names ?? (onDisk && isAdded(folder) ? [] : undefined);
      return [...new Set([...(names ?? []), ...added])].sort();
    },
  });
}

/**
 * Hides the parts outside the repository, and the rest of their folders unless the repository is in there too. The
 * side lacks the ignored parts in any case. The folders stay, so that no other `group_vars` count as theirs.
 */
function withhold(side: System, { root }: Scope, { folders, paths }: Parts): System {
  const isOutside = (path: string): boolean => !isWithin(root, path) && !isWithin(path, root);
  const hidden = [...folders, ...paths].filter(isOutside);
  const isHidden = (path: string): boolean =>
    hidden.some((part) => isWithin(part, path) || isWithin(part, side.realPath(path)));
  const missing = { failure: 'missing', detail: 'it is kept out of Git' } as const;
  return overlay(side, {
    readFile: (path) => (isHidden(path) ? missing : side.readFile(path)),
    stampOf: (path) => (isHidden(path) ? missing : side.stampOf(path)),
    kindOf(path) {
      if (folders.includes(path)) return 'folder';
      return isHidden(path) ? undefined : side.kindOf(path);
    },
    listFolder(folder) {
      const names = isHidden(folder) ? undefined : side.listFolder(folder);
      if (names === undefined) return folders.includes(folder) ? [] : undefined;
      const mayHide = hidden.some((part) => dirname(part) === folder);
      return mayHide ? names.filter((name) => !isHidden(folder + sep + name)) : names;
    },
  });
}
