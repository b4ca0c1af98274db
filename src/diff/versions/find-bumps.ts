/**
 * Finds the *bumps* of a change: the roles and collections for which a file such as `requirements.yml` asks for another
 * version or source, as when `geerlingguy.nginx` goes from `3.1.0` to `3.2.0`. The *copy* of such a role is the folder
 * that the plays read. An installed copy is outside Git, so both sides read the same one, and the comparison cannot see
 * what a bump does. The review names the hosts that use it instead.
 */
import { readYaml } from '../../analysis/playbooks/read-yaml.js';
import type { Requirement } from '../../analysis/playbooks/requirement-entries.js';
import { readRequired } from '../../analysis/playbooks/requirements.js';
import { oncePerObject } from '../../base/data/memo.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { mapBoth, type Both } from '../model/both.js';
import type { UncomparedFile } from '../model/model.js';
import type { ChangedFile } from '../plays/changed-files.js';
import { realPathOn, type PlaySide, nameOn } from '../plays/play-side.js';
import type { CopyStatus, VersionChange } from '../model/version-changes.js';
import { isCollectionName, listAllCollections, listCopies, type Copy } from './find-copy.js';
import { findUsers } from './find-users.js';
import { fitsVersion } from './fits-version.js';
import { pairRequirements } from './pair-requirements.js';
import { pushAll } from '../../base/data/arrays.js';
import { isOnBothSides } from '../inventory/pair-lists.js';

export interface Bump {
  readonly change: VersionChange;
  /** The real paths of its installed copies, which both sides have read. */
  readonly folders: readonly string[];
}

/**
 * Looks for files of requirements among the changed files that were not compared. Returns their bumps, and `uncompared`
 * with a note on each such file about what has changed in it. A file is dropped from that list if only versions have
 * changed, and the change also updates their copies in the repository.
 */
export function findBumps(
  sides: Both<PlaySide>,
  changed: readonly ChangedFile[],
  uncompared: readonly UncomparedFile[],
): { readonly bumps: readonly Bump[]; readonly uncompared: readonly UncomparedFile[] } {
  const byName = new Map(changed.map((file) => [nameOn(sides.new, file.new), file]));
  const allBumps: Bump[] = [];
  // Adds the bumps of one file to `allBumps`, and gives the file with its note, or `[]` to drop it.
  const remaining = uncompared.flatMap((entry): UncomparedFile | [] => {
    const file = byName.get(entry.file);
    // A file of requirements is a YAML file of the kind `settings`.
    if (entry.kind !== 'settings' || file === undefined || !/\.ya?ml$/.test(file.new)) return entry;
    const documents = mapBoth(sides, (side, key) => readYaml(side.project(), file[key]));
    if (!isOnBothSides(documents)) return entry;
    // `lone` has the names of the requirements that only one side has.
    const { bumped, lone, hasOtherEdits } = pairRequirements(documents);
    const bumps = bumped.map((pair) => describeBump(sides.new, pair, file.new, changed));
    pushAll(allBumps, bumps);
    if (bumps.length === 0) return { ...entry, loneRequirements: lone };
    if (hasOtherEdits) return { ...entry, loneRequirements: lone, hasOtherEdits };
    return bumps.every(({ change }) => change.isCompared) ? [] : { ...entry, hasOnlyBumps: true };
  });
  return { bumps: allBumps, uncompared: remaining };
}

const listEditedFolders = oncePerObject(
  (changed: readonly ChangedFile[]) => new Set(changed.flatMap((file) => pathAndParents(file.new))),
);

/** Describes the bump of one requirement in `file`: who uses the role or collection, and which copy of it was read. */
function describeBump(
  side: PlaySide,
  pair: Both<Requirement>,
  file: string,
  changed: readonly ChangedFile[],
): Bump {
  const { project } = side.allPlays();
  const { files } = project;
  const isEdited = ({ path }: Pick<Copy, 'path'>): boolean => listEditedFolders(changed).has(path);
  /**
   * Whether a copy is outside Git: it is known to be installed, or it is neither among the project's own files nor
   * edited by the change. Any other copy is `tracked`.
   */
  const isInstalled = ({ path }: Pick<Copy, 'path'>): boolean =>
    side.isInstalled(path) || !(files.isOwn(path) || isEdited({ path }));
  const copies = listCopies(project, pair.new);
  const identity = { type: pair.new.type, name: copies[0]?.name ?? pair.new.name };
  /** `candidates` are the copies that the requirement may stand for. */
  const toBump = (copy: CopyStatus, candidates: readonly Pick<Copy, 'path'>[] = copies): Bump => ({
    change: {
      ...identity,
      ...findUsers(side, identity),
      file: nameOn(side, file),
      versions: mapBoth(pair, ({ version }) => version),
      hasOtherSource: pair.old.source !== pair.new.source,
      copy,
      isCompared: copy.kind === 'tracked' && copies.every(isEdited),
    },
    folders: candidates.filter(isInstalled).map(({ path }) => realPathOn(side, path)),
  });
  const installed = copies.find(isInstalled);
  if (installed)
    return toBump({
      kind: 'installed',
      version: installed.version,
      fits: findFittingSides(installed.version, pair),
    });
  if (copies.length > 0) return toBump({ kind: 'tracked' });
  if (identity.type === 'role' || isCollectionName(identity.name))
    return toBump({ kind: 'missing' });
  // The entry names a Git repository, which may hold any installed collection that the file does not name.
  const requiredNames = readRequired(files, file);
  const unnamedCollections = listAllCollections(project).filter(
    ({ name }) => !requiredNames.has(name),
  );
  return toBump(
    { kind: unnamedCollections.length === 0 ? 'missing' : 'unknown' },
    unnamedCollections,
  );
}

/** Which sides ask for the installed version. */
function findFittingSides(
  version: string | undefined,
  pair: Both<Requirement>,
): 'old' | 'new' | 'both' | 'neither' | 'unknown' {
  if (version === undefined) return 'unknown';
  const fits = mapBoth(pair, (requirement) => fitsVersion(version, requirement));
  if (!isOnBothSides(fits)) return 'unknown';
  if (fits.old === fits.new) return fits.new ? 'both' : 'neither';
  return fits.new ? 'new' : 'old';
}
