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

export function findClaims(
  sides: Both<PlaySide>,
  { all, owners, differing, reachable }: ChangedFiles,
): Claims {
  const listUsers = (file: ChangedFile): ReturnType<typeof findReaches> =>
    findReaches(sides, file, existsOn(sides.new, file.new) ? 'new' : 'old');
  const isSource = (file: ChangedFile): boolean =>
    sides.old.unreadSources.includes(file.old) || sides.new.unreadSources.includes(file.new);
  // A file that may be used is `reached` if it is a source that was not read, or if a play or host is known to use it.
  const reached = new Set(reachable.filter((file) => isSource(file) || listUsers(file).length > 0));
  const unloaded = listUnloaded(sides, owners);
  const isNamedByPlay = (file: ChangedFile): boolean =>
    listUsers(file).some(({ users }) => users.some(isPlay));
  // Two kinds of files are unclaimed: those outside the inventory that are not reached, and the variables files that
  // nothing loads. All others are claimed.
  const unclaimed = new Set([
    ...differing.filter((file) => !reached.has(file)),
    ...all.filter(
      (file) =>
        (unloaded.has(file.old) || unloaded.has(file.new)) &&
        !reached.has(file) &&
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
 * Gives up the claim to the *unpicked* files, which only fit a computed name such as `{{ os }}.yml`, and which no host
 * gets. `unpicked` has their real paths. The `evidence`, which records what the comparison of tasks has seen, loses
 * them too.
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
function listUnloaded(sides: Both<PlaySide>, owners: readonly OwnerFiles[]): ReadonlySet<string> {
  const listTargets = ({ paths }: OwnerFiles): readonly string[] =>
    sideKeys.flatMap((key) => paths[key].map((path) => realPathOn(sides[key], path)));
  const loaded = new Set(owners.filter((files) => isLoaded(sides, files)).flatMap(listTargets));
  return new Set(owners.flatMap(listTargets).filter((path) => !loaded.has(path)));
}

/** Whether a side has the group or host, or a play may create it, and the side reads the folder of its files. */
function isLoaded(
  sides: Both<PlaySide>,
  { kind, owner, parent, side: finder }: OwnerFiles,
): boolean {
  // The same path within the project, whichever side or copy it is on.
  const identity = finder.identify(join(parent, kind, owner));
  return [sides.new, sides.old].some(
    (side) =>
      mayExist(side, { kind, owner }) &&
      listLoadedParents(side.project()).some(
        (folder) => side.identify(join(realPathOn(side, folder), kind, owner)) === identity,
      ),
  );
}

/** Without the files in `group_vars` and `host_vars` that nothing loads, such as those of another environment. */
export function listClaimedOwners(
  sides: Both<PlaySide>,
  { owners }: ChangedFiles,
  { claimed }: Claims,
): readonly OwnerFiles[] {
  return owners.filter(
    (files) => isLoaded(sides, files) || concatBoth(files.paths).some((path) => claimed.has(path)),
  );
}
