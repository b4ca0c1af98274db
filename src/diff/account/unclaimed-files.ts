/**
 * Sorts the changed files of one inventory. It *claims* a file if the inventory or one of its plays uses it, and then either
 * compares it or lists it as not compared. The others are *unclaimed*, such as a README, or `group_vars/db.yml` where no
 * group `db` exists. `other-files.ts` accounts for the files that no inventory claims.
 */
import { join } from 'node:path';
import { isPlay } from '../../analysis/file-users/file-users.js';
import { concatBoth, sideKeys, type Both } from '../model/both.js';
import type { Evidence } from '../model/evidence.js';
import type { OwnerFiles } from '../plays/changed-folders.js';
import { mayExist } from '../plays/created-owners.js';
import { type PlaySide, realPathOn, existsOn } from '../plays/play-side.js';
import { type ChangedFile, onBothSides } from '../plays/changed-files.js';
import { findReaches } from '../plays/side-users.js';
import { listLoadedParents } from '../../analysis/playbooks/model.js';

export interface Claims {
  /** All files that may have changed. */
  readonly all: readonly ChangedFile[];
  /** The new paths of the claimed files. */
  readonly claimed: ReadonlySet<string>;
  /** The other files. */
  readonly unclaimed: readonly ChangedFile[];
}

/** The lists of files get narrower: `all` includes `differing`, which includes `reachable`. */
export interface ChangedFiles {
  readonly all: readonly ChangedFile[];
  /** The changed files in `group_vars` and `host_vars`, for each group or host. */
  readonly owners: readonly OwnerFiles[];
  /** The files whose bytes differ, and that the comparison of the inventory does not cover. */
  readonly differing: readonly ChangedFile[];
  /** The differing files that a play or the inventory may use. */
  readonly reachable: readonly ChangedFile[];
}

/**
 * The claims of an inventory whose plays were not read: just `paths`. `changed` has the paths that Git shows as
 * changed.
 */
export function claimOnly(paths: Iterable<string> | undefined, changed: readonly string[]): Claims {
  const all = changed.map(onBothSides);
  const claimed = new Set(paths);
  return { all, claimed, unclaimed: all.filter((file) => !claimed.has(file.new)) };
}

/** Decides for each changed file whether the inventory claims it. */
export function findClaims(
  sides: Both<PlaySide>,
  { all, owners, differing, reachable }: ChangedFiles,
): Claims {
  // A use has the `users` of a file on one side: plays, or the groups and hosts whose variables the file holds.
  const listUses = (file: ChangedFile): ReturnType<typeof findReaches> =>
    findReaches(sides, file, existsOn(sides.new, file.new) ? 'new' : 'old');
  const isUnreadSource = (file: ChangedFile): boolean =>
    sideKeys.some((key) => sides[key].unreadSources.includes(file[key]));
  // A reachable file only may be used, and this keeps those that are. A source of the inventory that was not read, such
  // as a script, counts as used.
  const used = new Set(
    reachable.filter((file) => isUnreadSource(file) || listUses(file).length > 0),
  );
  const unloadedVarsFiles = listUnloadedVarsFiles(sides, owners);
  const isNamedByPlay = (file: ChangedFile): boolean =>
    listUses(file).some(({ users }) => users.some(isPlay));
  // Two kinds of files are unclaimed, and all others are claimed.
  const unclaimed = new Set([
    // The files that the comparison of the inventory does not cover, and that nothing uses.
    ...differing.filter((file) => !used.has(file)),
    // The files in `group_vars` and `host_vars` that Ansible does not load, and that no play names either.
    ...all.filter(
      (file) =>
        (unloadedVarsFiles.has(file.old) || unloadedVarsFiles.has(file.new)) &&
        !used.has(file) &&
        !isNamedByPlay(file),
    ),
  ]);
  return {
    all,
    claimed: new Set(all.flatMap((file) => (unclaimed.has(file) ? [] : file.new))),
    unclaimed: [...unclaimed],
  };
}

/**
 * Gives up the claim to the *unpicked* files. Such a file counted as used because it fits a computed name, as in
 * `include_vars: "{{ os }}.yml"`, but no host has turned out to get it. `unpicked` has the real paths. The files are
 * also taken out of `evidence`, the record of what the comparison of tasks has seen.
 */
export function withoutUnpicked(
  sides: Both<PlaySide>,
  { claims, evidence }: { readonly claims: Claims; readonly evidence: Evidence | undefined },
  unpicked: readonly { readonly paths: Both<string> }[] = [],
): { readonly claims: Claims; readonly evidence: Evidence | undefined } {
  if (unpicked.length === 0 || evidence === undefined) return { claims, evidence };
  const realPaths = new Set(unpicked.flatMap(({ paths }) => [paths.old, paths.new]));
  const released = claims.all.filter((file) => realPaths.has(realPathOn(sides.new, file.new)));
  const releasedPaths = new Set(released.map((file) => file.new));
  return {
    claims: {
      all: claims.all,
      claimed: new Set([...claims.claimed].filter((path) => !releasedPaths.has(path))),
      unclaimed: [...claims.unclaimed, ...released],
    },
    evidence: {
      ...evidence,
      kinds: new Map([...evidence.kinds].filter(([path]) => !realPaths.has(path))),
    },
  };
}

/** The real paths of the variables files that no side loads. A file counts as loaded if any link to it is. */
function listUnloadedVarsFiles(
  sides: Both<PlaySide>,
  owners: readonly OwnerFiles[],
): ReadonlySet<string> {
  const listRealPaths = ({ paths }: OwnerFiles): readonly string[] =>
    sideKeys.flatMap((key) => paths[key].map((path) => realPathOn(sides[key], path)));
  const loaded = new Set(owners.filter((files) => isLoaded(sides, files)).flatMap(listRealPaths));
  return new Set(owners.flatMap(listRealPaths).filter((path) => !loaded.has(path)));
}

/**
 * Whether Ansible loads the files of one `owner`, which is a group or host. Some side must have the owner, or have a
 * play that may create it. That side must also read the `group_vars` or `host_vars` (`kind`) in the folder `parent`.
 */
function isLoaded(
  sides: Both<PlaySide>,
  { kind, owner, parent, side: sideOfFiles }: OwnerFiles,
): boolean {
  // The same path within the project, whichever side or copy it is on.
  const identity = sideOfFiles.identify(join(parent, kind, owner));
  return [sides.new, sides.old].some(
    (side) =>
      mayExist(side, { kind, owner }) &&
      listLoadedParents(side.project()).some(
        (folder) => side.identify(join(realPathOn(side, folder), kind, owner)) === identity,
      ),
  );
}

/** The changed files of each group and host, without those that nothing uses, as in another environment. */
export function listClaimedOwners(
  sides: Both<PlaySide>,
  { owners }: ChangedFiles,
  { claimed }: Claims,
): readonly OwnerFiles[] {
  return owners.filter(
    (files) => isLoaded(sides, files) || concatBoth(files.paths).some((path) => claimed.has(path)),
  );
}
