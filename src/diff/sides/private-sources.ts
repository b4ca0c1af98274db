/**
 * Handles the *private* sources of an inventory, which no Git revision has. A source is private if Git ignores it, or
 * if it is *foreign*, that is, outside the repository or in a clone within it. Either both sides of the diff read such
 * a source from this machine, or it is withheld from both, as for a review that will be published.
 *
 * What Git tracks beside the source still comes from each revision. With an ignored `prod/hosts`, an edit of the
 * tracked `prod/group_vars/web.yml` therefore shows.
 *
 * A `SideOrigin` says where one side is read from, and its `environment` is the list of its inventory sources. A
 * `System` is a view of files, such as the disk or a revision.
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
import { unite } from '../model/lists.js';
import { readThrough, joinNames } from './mixed-files.js';
import {
  dropMissingSources,
  followFolders,
  isAbsent,
  type Origins,
  mapSources,
} from './side-environments.js';
import { systemOf, type SideOrigin } from './side.js';
import type { Machine } from './snapshots.js';

/**
 * Returns sides that read the private sources from the disk if `areRead`, and that hide them otherwise. Undefined if no
 * source is private. `environment` is the inventory as this machine has it, if it has one.
 */
export function withPrivateSources<Sides extends Origins>(
  machine: Machine,
  origins: Sides,
  environment: Environment | undefined,
  areRead: boolean,
): Sides | undefined {
  const { files } = machine.analysis;
  // What Git ignores is judged by the new side, or by the old one if only that has a repository.
  const { repository, isIgnored, isForeign } = origins.new.repository ? origins.new : origins.old;
  if (repository === undefined || isIgnored === undefined || isForeign === undefined)
    return undefined;
  const scope = { disk: files.system, root: repository.root, isIgnored, isForeign };
  // The inventory of this machine, with its links resolved, so that its paths are those that Git knows.
  const diskEnvironment =
    environment &&
    mapSources(throughProgramLink(files.system, environment), (path) =>
      followFolders(files.system, path),
    );
  const listPrivate = (candidate: Environment | undefined): readonly string[] =>
    candidate?.sources.flatMap((source) => listPrivatePaths(scope, origins, source, areRead)) ?? [];
  // First collect the private sources: those that the sides name, and those that this machine names.
  const sideEnvironments = [origins.new.environment, origins.old.environment];
  const privateOnSides = sideEnvironments.flatMap(listPrivate);
  // If the sides have an inventory of their own, and none of its sources is private, they stay as they are. An ignored
  // source that only this machine adds to it is not read.
  if (privateOnSides.length === 0 && !isAbsent(origins)) return undefined;
  const privateOnDisk = listPrivate(diskEnvironment);
  const paths = [...new Set([...privateOnDisk, ...privateOnSides])];
  if (paths.length === 0) return undefined;
  // The inventories in this tool's own format, which may read further files.
  const typedInventories = unite(
    [diskEnvironment, ...sideEnvironments],
    (each) => each?.typed ?? [],
  );
  // For `prod/hosts`, the parts are that file, `prod/group_vars` and `prod/host_vars`. Each side then gets a view of
  // its files in which the private ones among these are added from the disk, or hidden.
  const parts = listParts(files, paths, typedInventories);
  const sides = mapBoth(origins, (origin): SideOrigin => {
    // The `tree` of a side is its view of the files. A side without one reads the whole disk.
    const original = origin.tree ?? { system: files.system, withUntracked: files.system };
    const changeView = areRead ? addPrivate : withhold;
    const tree = { ...original, system: changeView(original.system, scope, parts) };
    // Each side follows its own `ansible.cfg`, unless the inventory of this machine is private too.
    const usedEnvironment = privateOnDisk.length > 0 ? diskEnvironment : origin.environment;
    return {
      ...origin,
      tree,
      analysis: createAnalysis(machine.system, files.atRevision(tree)),
      environment: usedEnvironment && {
        ...usedEnvironment,
        // A typed inventory that is withheld must not be opened.
        typed: usedEnvironment.typed.filter(
          (path) => areRead || !paths.some((source) => isWithin(source, path)),
        ),
      },
      privateSources: { paths, areRead },
    };
  });
  // A withheld source stays in the list although it is hidden, so that made-up hosts can replace it.
  return { ...origins, ...(areRead ? dropMissingSources(sides) : { ...sides, missing: [] }) };
}

/**
 * Whether an absolute path is foreign, or Git would ignore it, so that no revision could have it. The path need not
 * exist.
 */
export function isKeptOutOfGit(side: SideOrigin, path: string): boolean {
  const { repository, analysis, isIgnored, isForeign } = side;
  if (isIgnored?.(path) === true || isForeign?.(path) === true) return true;
  return repository !== undefined && isIgnoredByGit(analysis.files, repository.root, path);
}

/** This machine, and the tests that say which of its paths are kept out of Git. */
interface GitScope {
  readonly disk: System;
  /** The top folder of the repository. */
  readonly root: string;
  readonly isIgnored: IgnoreTest;
  readonly isForeign: ForeignTest;
}

/**
 * Lists what is private about one source: the whole source, nothing, or those of its files that are links to a foreign
 * place. A folder is private as a whole if Git ignores its sources, even if it tracks the `group_vars` there.
 */
function listPrivatePaths(
  { disk, isIgnored, isForeign }: GitScope,
  origins: Both<SideOrigin>,
  source: string,
  areRead: boolean,
): readonly string[] {
  if (!isAbsolute(source)) return [];
  // A missing source has nothing to read. But if it is foreign, the variables beside it must not be published.
  if (disk.kindOf(source) === undefined) {
    const hasVars = varsKinds.some(
      (kind) => disk.kindOf(join(dirname(source), kind)) !== undefined,
    );
    return !areRead && hasVars && isForeign(source) ? [source] : [];
  }
  if (isForeign(source)) return [source];
  const sides = [origins.old, origins.new].map(systemOf);
  // True if a side has the source as a file, or as a folder with an inventory in it.
  const isOnSide = sides.some(
    (side) => side.kindOf(source) === 'file' || findFormat(side, [source]) !== 'unknown',
  );
  const paths = listSourceFiles(disk, [source]);
  const isIgnoredFile = (path: string): boolean =>
    isIgnored(path) || isIgnored(disk.realPath(path));
  if (!isOnSide && paths.some(isIgnoredFile)) return [source];
  // What remains are the tracked links that lead to a foreign place. A link to this program is no source of hosts.
  return paths.filter(
    (path) =>
      isForeign(disk.realPath(path)) &&
      !isProgramLink(disk, path) &&
      sides.some((side) => side.kindOf(path) === 'file'),
  );
}

/** Everything that belongs to the private sources. */
interface PrivateParts {
  /** The folders of the sources. A source that is a folder is its own. */
  readonly folders: readonly string[];
  /** The sources, the folders of variables beside them, and the files that a typed inventory reads. */
  readonly paths: readonly string[];
}

function listParts(
  files: Files,
  sources: readonly string[],
  typed: readonly string[],
): PrivateParts {
  const folders = findSourceFolders(files.system, sources);
  const paths = [
    ...sources,
    ...folders.flatMap((folder) => varsKinds.map((kind) => join(folder, kind))),
    ...typed.flatMap((path) =>
      listTypedDependencies(files.store(), path).own.flatMap(([, dependencies]) => dependencies),
    ),
  ];
  return { folders, paths };
}

/**
 * Returns the files of a side, with the private parts that it lacks added from the disk. A side reads the paths outside
 * the repository from the disk anyway.
 */
function addPrivate(
  side: System,
  { disk, isIgnored, isForeign }: GitScope,
  { paths }: PrivateParts,
): System {
  // Whether a path lies in a part, or is a folder on the way to one.
  const touchesPart = (path: string): boolean =>
    paths.some((part) => isWithin(part, path) || isWithin(path, part));
  const isKeptOut = (path: string): boolean => isIgnored(path) || isForeign(path);
  // Whether a path, the target of its link or an entry directly inside it is kept out of Git.
  const leadsToPrivate = (path: string): boolean =>
    [path, disk.realPath(path)].some(isKeptOut) ||
    (disk.listFolder(path) ?? []).some((name) => isKeptOut(path + sep + name));
  const comesFromDisk = (path: string): boolean =>
    touchesPart(path) && side.kindOf(path) === undefined && leadsToPrivate(path);
  return overlay(side, {
    ...readThrough((path) => (comesFromDisk(path) ? disk : side)),
    listFolder(folder) {
      const names = side.listFolder(folder);
      const onDisk = touchesPart(folder) ? disk.listFolder(folder) : undefined;
      const added = onDisk?.filter((name) => comesFromDisk(folder + sep + name));
      // A folder that only the disk has exists even if none of its entries is added.
      return joinNames(names, added) ?? (onDisk && comesFromDisk(folder) ? [] : undefined);
    },
  });
}

/**
 * Returns the files of a side without the foreign parts. A foreign folder of a source is emptied, unless the repository
 * lies inside it. Ignored parts need no hiding, because no side has them. The folders themselves stay, so that the
 * `group_vars` of another folder are not taken for theirs.
 */
function withhold(
  side: System,
  { disk, root, isForeign }: GitScope,
  { folders, paths }: PrivateParts,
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
