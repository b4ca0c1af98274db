/**
 * A private source is one that Git ignores, or that is *foreign*: outside the repository, or in a clone within it. No
 * revision has it, so both sides read it from this machine, or else it is withheld from both. What Git tracks beside it
 * comes from each revision. With an ignored `prod/hosts`, an edit of the tracked `prod/group_vars/web.yml` therefore still shows.
 */
import { dirname, isAbsolute, join, sep } from 'node:path';
import { createAnalysis } from '../../analysis/analysis.js';
import type { Environment } from '../../ansible/environments/environment.js';
import { throughProgramLink } from '../../ansible/environments/configured-sources.js';
import { listSourceFiles } from '../../ansible/environments/source-folders.js';
import { findFormat, isProgramLink } from '../../ansible/environments/source-format.js';
import type { Files } from '../../ansible/files/files.js';
import { isIgnoredByGit } from '../../ansible/files/ignore-rules.js';
import { findSourceFolders } from '../../ansible/vars-files/play-settings.js';
import { varsKinds } from '../../inventory/vars-files/vars-folder.js';
import type { ForeignTest } from '../../base/git/foreign-paths.js';
import type { IgnoreTest } from '../../base/git/unignored-tree.js';
import { overlay, type System } from '../../base/platform/system.js';
import { isWithin } from '../../base/source/relative-path.js';
import { listTypedDependencies } from '../../analysis/discover/typed-dependencies.js';
import { mapBoth, type Both } from '../model/both.js';
import { readThrough, joinNames } from './mixed-files.js';
import { dropMissingSources, followFolders, isAbsent, type Origins } from './side-environments.js';
import type { SideOrigin } from './side.js';
import type { Machine } from './snapshots.js';

/**
 * `environment` is the inventory as this machine has it, if it has one. Undefined if no source is private. An ignored
 * source that the sides have left out beside a tracked one stays left out.
 */
export function withPrivateSources<Sides extends Origins>(
  machine: Machine,
  origins: Sides,
  environment: Environment | undefined,
  areRead: boolean,
): Sides | undefined {
  const { files } = machine.analysis;
  const { repository, isIgnored, isForeign } = origins.new.repository ? origins.new : origins.old;
  if (repository === undefined || isIgnored === undefined || isForeign === undefined)
    return undefined;
  const scope = { disk: files.system, root: repository.root, isIgnored, isForeign };
  const follow = (path: string): string => followFolders(files.system, path);
  const onDisk = environment && {
    ...environment,
    sources: throughProgramLink(files.system, environment).sources.map(follow),
    typed: environment.typed.map(follow),
  };
  const listPrivate = (each: Environment | undefined): readonly string[] =>
    each?.sources.flatMap((source) => listPrivatePaths(scope, origins, source, areRead)) ?? [];
  const ofSides = [origins.new.environment, origins.old.environment];
  const usesDisk = isAbsent(origins) || ofSides.some((each) => listPrivate(each).length > 0);
  const paths = [...new Set([usesDisk ? onDisk : undefined, ...ofSides].flatMap(listPrivate))];
  if (paths.length === 0) return undefined;
  const isPrivate = (path: string): boolean => paths.some((source) => isWithin(source, path));
  const typed = [onDisk, ...ofSides].flatMap((each) => each?.typed ?? []);
  const parts = listParts(files, paths, [...new Set(typed)]);
  const sides = mapBoth(origins, (origin): SideOrigin => {
    const own = origin.environment;
    // Each side follows its own `ansible.cfg`, unless the inventory of this machine is private too.
    const used = listPrivate(onDisk).length > 0 ? onDisk : own;
    return {
      ...withOtherFiles(machine, origin, (side) =>
        (areRead ? addPrivate : withhold)(side, scope, parts),
      ),
      environment: used && {
        ...used,
        typed: used.typed.filter((path) => areRead || !isPrivate(path)),
      },
      privateSources: { paths, areRead },
    };
  });
  return { ...origins, ...(areRead ? dropMissingSources(sides) : { ...sides, missing: [] }) };
}

/** Whether no revision could have an absolute path, which need not exist: it is foreign, or Git would ignore it. */
export function isKeptOutOfGit(side: SideOrigin, path: string): boolean {
  const { repository, analysis, isIgnored, isForeign } = side;
  if (isIgnored?.(path) === true || isForeign?.(path) === true) return true;
  return repository !== undefined && isIgnoredByGit(analysis.files, repository.root, path);
}

/** The same side, with the files that `alter` makes of its own. */
function withOtherFiles(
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
  readonly isForeign: ForeignTest;
}

/**
 * Decides what is private about a source: all of it, nothing, or those of its files that lead to a foreign place.
 * A folder is private if Git ignores its sources, even if it tracks the `group_vars` there.
 */
function listPrivatePaths(
  { disk, isIgnored, isForeign }: Scope,
  origins: Both<SideOrigin>,
  source: string,
  areRead: boolean,
): readonly string[] {
  if (!isAbsolute(source)) return [];
  if (disk.kindOf(source) === undefined) {
    // The variables beside a missing source must not be published either.
    const hasVars = varsKinds.some(
      (kind) => disk.kindOf(join(dirname(source), kind)) !== undefined,
    );
    return !areRead && hasVars && isForeign(source) ? [source] : [];
  }
  if (isForeign(source)) return [source];
  const sides = [origins.old, origins.new].map(({ analysis }) => analysis.files.system);
  const isOnSide = sides.some(
    (side) => side.kindOf(source) === 'file' || findFormat(side, [source]) !== 'unknown',
  );
  const paths = listSourceFiles(disk, [source]);
  if (!isOnSide && paths.some((path) => [path, disk.realPath(path)].some(isIgnored)))
    return [source];
  return paths.filter(
    (path) =>
      isForeign(disk.realPath(path)) &&
      !isProgramLink(disk, path) &&
      sides.some((side) => side.kindOf(path) === 'file'),
  );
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

/** Adds the parts that the side lacks. It reads those outside the repository from the disk in any case. */
function addPrivate(side: System, { disk, isIgnored, isForeign }: Scope, { paths }: Parts): System {
  const isPart = (path: string): boolean => paths.some((part) => isWithin(part, path));
  const holdsPart = (path: string): boolean => paths.some((part) => isWithin(path, part));
  const isKeptOut = (path: string): boolean => isIgnored(path) || isForeign(path);
  const hasPrivate = (path: string): boolean =>
    [path, disk.realPath(path)].some(isKeptOut) ||
    (disk.listFolder(path) ?? []).some((name) => isKeptOut(path + sep + name));
  const isAdded = (path: string): boolean =>
    (isPart(path) || holdsPart(path)) && side.kindOf(path) === undefined && hasPrivate(path);
  const pick = (path: string): System => (isAdded(path) ? disk : side);
  return overlay(side, {
    ...readThrough(pick),
    listFolder(folder) {
      const names = side.listFolder(folder);
      const onDisk = isPart(folder) || holdsPart(folder) ? disk.listFolder(folder) : undefined;
      const added = onDisk?.filter((name) => isAdded(folder + sep + name));
      return joinNames(names, added) ?? (onDisk && isAdded(folder) ? [] : undefined);
    },
  });
}

/**
 * Hides the foreign parts, and the rest of their folders unless the repository is in there too. The
 * side lacks the ignored parts in any case. The folders stay, so that no other `group_vars` count as theirs.
 */
function withhold(
  side: System,
  { disk, root, isForeign }: Scope,
  { folders, paths }: Parts,
): System {
  const hidden = [...folders, ...paths]
    .flatMap((path) => [path, disk.realPath(path)])
    .filter((path) => isForeign(path) && !isWithin(path, root));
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
