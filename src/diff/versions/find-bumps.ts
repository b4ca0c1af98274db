/** Finds the *bumps* of a change: the roles and collections for which a file of requirements now asks for another version. */
import { readYaml } from '../../analysis/playbooks/read-yaml.js';
import type { Requirement } from '../../analysis/playbooks/requirement-entries.js';
import { readRequired } from '../../analysis/playbooks/requirements.js';
import { oncePerObject } from '../../base/data/memo.js';
import { displayName } from '../../base/source/display-name.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { mapBoth, type Both } from '../model/both.js';
import type { UncomparedFile } from '../model/model.js';
import type { ChangedFile } from '../plays/changed-files.js';
import type { PlaySide } from '../plays/play-side.js';
import type { CopyStatus, VersionChange } from '../model/version-changes.js';
import { isCollectionName, listAllCollections, listCopies, type Copy } from './find-copy.js';
import { findUsers } from './find-users.js';
import { fitsVersion } from './fits-version.js';
import { pairRequirements, type PairedRequirements } from './pair-requirements.js';

export interface Bump {
  readonly change: VersionChange;
  /** The real paths of the installed folders that stand for both of its versions. */
  readonly folders: readonly string[];
}

/** A file of requirements is removed from `uncompared` if only versions have changed in it, and the change also updates the repository's copies. */
export function findBumps(
  sides: Both<PlaySide>,
  changed: readonly ChangedFile[],
  uncompared: readonly UncomparedFile[],
): { readonly bumps: readonly Bump[]; readonly uncompared: readonly UncomparedFile[] } {
  const { system } = sides.new.inventory.files;
  const byName = new Map(changed.map((file) => [displayName(system, file.new), file]));
  const results = uncompared.map((entry) => {
    const file = entry.kind === 'settings' ? byName.get(entry.file) : undefined;
    const paired = file && readPairs(sides, file);
    if (file === undefined || paired === undefined) return { bumps: [], left: [entry] };
    const bumps = paired.bumped.map((pair) => describeBump(sides.new, pair, file.new, changed));
    const named = { ...entry, loneRequirements: paired.lone };
    if (bumps.length === 0) return { bumps, left: [named] };
    if (paired.hasOtherEdits) return { bumps, left: [{ ...named, hasOtherEdits: true }] };
    const isCompared = bumps.every(({ change }) => change.isCompared);
    return { bumps, left: isCompared ? [] : [{ ...entry, hasOnlyBumps: true }] };
  });
  return {
    bumps: results.flatMap(({ bumps }) => bumps),
    uncompared: results.flatMap(({ left }) => left),
  };
}

function readPairs(sides: Both<PlaySide>, file: ChangedFile): PairedRequirements | undefined {
  if (!/\.ya?ml$/.test(file.new)) return undefined;
  const roots = mapBoth(sides, (side, key) => readYaml(side.plays().project, file[key]));
  return roots.old && roots.new && pairRequirements({ old: roots.old, new: roots.new });
}

const listEditedFolders = oncePerObject(
  (changed: readonly ChangedFile[]) => new Set(changed.flatMap((file) => pathAndParents(file.new))),
);

function describeBump(
  side: PlaySide,
  pair: Both<Requirement>,
  file: string,
  changed: readonly ChangedFile[],
): Bump {
  const { project } = side.allPlays();
  const { files } = project;
  const isEdited = ({ path }: Pick<Copy, 'path'>): boolean => listEditedFolders(changed).has(path);
  const isInstalled = ({ path }: Pick<Copy, 'path'>): boolean =>
    side.isInstalled(path) || !(files.isOwn(path) || isEdited({ path }));
  const copies = listCopies(project, pair.new);
  const identity = { type: pair.new.type, name: copies[0]?.name ?? pair.new.name };
  const toBump = (copy: CopyStatus, candidates: readonly Pick<Copy, 'path'>[] = copies): Bump => ({
    change: {
      ...identity,
      ...findUsers(side, identity),
      file: displayName(files.system, file),
      versions: mapBoth(pair, ({ version }) => version),
      hasOtherSource: pair.old.source !== pair.new.source,
      copy,
      isCompared: copy.kind === 'tracked' && copies.every(isEdited),
    },
    folders: candidates.filter(isInstalled).map(({ path }) => files.system.realPath(path)),
  });
  const installed = copies.find(isInstalled);
  if (installed !== undefined) return toBump(describeInstalled(installed, pair));
  if (copies.length > 0) return toBump({ kind: 'tracked' });
  if (identity.type === 'role' || isCollectionName(identity.name))
    return toBump({ kind: 'missing' });
  // The repository may hold any collection that the file does not name.
  const named = readRequired(files, file);
  const others = listAllCollections(project).filter(({ name }) => !named.has(name));
  return toBump({ kind: others.length === 0 ? 'missing' : 'unknown' }, others);
}

function describeInstalled({ version }: Copy, pair: Both<Requirement>): CopyStatus {
  const copy = { kind: 'installed', version } as const;
  if (version === undefined) return { ...copy, fits: 'unknown' };
  const fits = mapBoth(pair, (requirement) => fitsVersion(version, requirement));
  if (fits.old === undefined || fits.new === undefined) return { ...copy, fits: 'unknown' };
  if (fits.old === fits.new) return { ...copy, fits: fits.new ? 'both' : 'neither' };
  return { ...copy, fits: fits.new ? 'new' : 'old' };
}
