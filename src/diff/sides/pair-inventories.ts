/**
 * Finds all inventories of two revisions or two folders, and pairs them up, for a `diff` of several. Each side is
 * searched on its own: if a change adds `envs/test/hosts` beside `envs/prod/hosts`, there are two pairs, and the old
 * side of one has no inventory. Between revisions, each pair also gets the changed files that affect it.
 *
 * An `Environment` is the list of sources that Ansible merges for a run, and a `Member` is an environment that the
 * search has found.
 */
import { isAbsolute, join, resolve } from 'node:path';
import { describeEnvironment, type Environment } from '../../ansible/environments/environment.js';
import { resolveSources } from '../../ansible/environments/source-format.js';
import { fail, ok, type Result } from '../../base/data/result.js';
import { runFolder, type Viewpoint } from '../../base/source/display-name.js';
import { relativePath } from '../../base/source/relative-path.js';
import { narrowEnvironment, type Member } from '../../analysis/discover/member.js';
import { mapBoth, sideKeys, type Both } from '../model/both.js';
import {
  findEmptyOperand,
  listMembers,
  listWithIgnored,
  type MemberSearch,
  type SearchFailure,
} from './list-members.js';
import { pairMembers } from './pair-members.js';
import { comparisonOf } from './operands.js';
import { resolveRangeIn, withPathHelp } from './revision-range.js';
import {
  borrowEnvironment,
  dropMissingSources,
  followFolders,
  type Origins,
  mapSources,
} from './side-environments.js';
import {
  inProject,
  openSnapshots,
  snapshotOfDisk,
  type Machine,
  type Snapshot,
} from './snapshots.js';
import { chooseRepository, type Purpose } from './choose-repository.js';
import { mainSourceOf, nameSide } from './side.js';
import { movePath } from './move-path.js';
import { byText } from '../model/lists.js';
import { addCauses, type PairCauses } from './pair-causes.js';

export interface InventoryPair extends Origins, PairCauses {
  /** The display name of the inventory. */
  readonly file: string;
  /** The inventory as the search has found it, on the new side if that has it. */
  readonly member: Member;
  /** The environment that each side would have, if its sources existed. */
  readonly expected: Both<Environment>;
}

export interface PairOptions {
  /** Revisions and paths, in any order. */
  readonly operands: readonly string[];
  /** The values of `-i`. */
  readonly files: readonly string[];
  readonly recursive: boolean;
  /** True if an operand that is both a revision and a path means the revision. */
  readonly git: boolean;
  /** Without a password, an encrypted `inventory.yaml` is taken for a typed inventory. */
  readonly hasPassword: boolean;
  /** Gives the inventory of a folder in which the search finds none. */
  readonly assume?: MemberSearch['assume'];
  /** True if two folders are compared as projects, so that each is read as if the command were typed in it. */
  readonly areProjects?: boolean;
}

/** The operands of the command line, sorted into paths and revisions. */
export interface SortedOperands {
  readonly paths: readonly string[];
  readonly revisions: readonly string[];
  /** True if the two `paths` are the sides. */
  readonly areSides: boolean;
  /** True if the command line names more than a single inventory and its sides. */
  readonly areSeveral: boolean;
}

/**
 * Finds the inventories in the files and folders that the operands name, or else in the project. They are sorted by
 * path.
 */
export async function pairInventories(
  machine: Machine,
  { paths, revisions, areSides }: SortedOperands,
  options: PairOptions & { readonly play: Purpose },
): Promise<Result<readonly InventoryPair[], SearchFailure>> {
  const { system } = machine;
  const { files, recursive: isRecursive, hasPassword, assume, play } = options;
  const [oldFolder = '', newFolder = ''] = paths;
  if (areSides) return pairFolders(machine, { old: oldFolder, new: newFolder }, options);
  // The files and folders to search, as the user wrote them.
  const searchedPaths =
    files.length + paths.length === 0 ? [system.project ?? '.'] : [...files, ...paths];
  // First find the repository and the two revisions. `true` says that no word is to be taken for a path.
  const comparison = comparisonOf(system, revisions, true);
  const chosenRepository = await chooseRepository(machine, {
    ...play,
    paths: searchedPaths.map((word) => resolve(system.cwd, word)),
    operands: [comparison.old, comparison.new],
    // The search only starts in another repository if the user names a path there.
    isNamed: true,
    mayLackHistory: files.length > 0,
  });
  if (!chosenRepository.ok) return fail(withPathHelp(system, chosenRepository.error, revisions));
  // Several paths must all lie in the repository. A single path needs no check, since the repository was chosen for it,
  // and `-i` may point anywhere.
  const range = await resolveRangeIn(
    system,
    chosenRepository.value,
    searchedPaths.length > 1 ? paths : [],
    revisions,
  );
  if (!range.ok) return range;
  const { repository, changed } = range.value;
  // A *snapshot* gives the files of one side, from a revision or from the working tree.
  const snapshots = await openSnapshots(machine, repository, range.value);
  if (!snapshots.ok) return snapshots;
  // Then search each side for inventories.
  const search = {
    operands: resolveSources(system, searchedPaths).map((path) => followFolders(system, path)),
    // The first `flagCount` operands are the values of `-i`.
    flagCount: files.length,
    isRecursive,
    hasPassword,
    assume,
    // Nested projects are only added without `--playbook`.
    addsNested: play.playbooks.length === 0,
    changed,
  };
  const listed = mapBoth(snapshots.value, (snapshot) => listWithIgnored(machine, snapshot, search));
  let failure: SearchFailure | undefined = listed.old.failure ?? listed.new.failure;
  // A listing is incomplete if an operand leads to no inventory. That is an error only if it does so on both sides.
  if (!listed.old.isComplete && !listed.new.isComplete)
    failure ??= findEmptyOperand(machine, snapshots.value, search, searchedPaths);
  if (failure !== undefined) return fail(failure);
  const members = mapBoth(listed, (side) => side.members);
  const pairs = openPairs(snapshots.value, members, { old: system, new: system });
  return ok(addCauses(system, pairs, changed, play.playbooks));
}

/** Pairs the inventories below two folders. Git is not involved. */
function pairFolders(
  machine: Machine,
  folders: Both<string>,
  { hasPassword, assume, areProjects = false }: PairOptions,
): Result<readonly InventoryPair[], SearchFailure> {
  const { system } = machine;
  const roots = mapBoth(folders, (folder) => resolve(system.cwd, folder));
  for (const key of sideKeys)
    if (system.kindOf(roots[key]) !== 'folder')
      return fail({ problem: `\`${folders[key]}\` is not a folder` });
  const snapshots = mapBoth(folders, (folder, key) =>
    snapshotOfDisk(areProjects ? inProject(machine, roots[key]) : machine, 'path', folder),
  );
  const members = mapBoth(snapshots, (snapshot, key) => {
    const search = {
      operands: [roots[key]],
      isRecursive: true,
      hasPassword,
      assume,
      addsNested: true,
    };
    return listMembers(snapshot, search).members;
  });
  if (members.old.length + members.new.length === 0)
    return fail({
      problem: `no inventory found below \`${folders.old}\` or \`${folders.new}\``,
      isEmpty: true,
    });
  const pairs = openPairs(
    snapshots,
    members,
    mapBoth(roots, (cwd) => ({ cwd })),
  ).map((pair) => ({
    ...pair,
    // So far a side is named after its folder. It now gets the path of its inventory (`target`), as in `v1/prod/hosts`.
    ...mapBoth(pair, (origin, key) => ({
      ...origin,
      name: areProjects
        ? nameSide(system, origin.name, origin.target)
        : join(origin.name, relativePath(roots[key], origin.target)),
    })),
  }));
  return ok(pairs);
}

/**
 * Gives each pair of inventories its two sides. If the search has found an inventory on a single side, the other side
 * looks at the same paths, since it may have a file there that the search skips, such as one without hosts.
 * `viewpoints` are the folders from which the paths of each side are named.
 */
function openPairs(
  snapshots: Both<Snapshot>,
  members: Both<readonly Member[]>,
  viewpoints: Both<Viewpoint>,
): readonly InventoryPair[] {
  const roots = mapBoth(viewpoints, runFolder);
  const pairs: InventoryPair[] = [];
  for (const pair of pairMembers(members, roots)) {
    const member = pair.new ?? pair.old;
    if (member === undefined) continue;
    const foundOn = pair.new ? 'new' : 'old';
    // `expected` has the environment of each side. A side on which the search has not found the inventory gets the
    // environment of the other side, moved to its own root.
    const expected = mapBoth(pair, (ofSide, key) =>
      ofSide
        ? narrowEnvironment(ofSide)
        : moveEnvironment(narrowEnvironment(member), roots[foundOn], roots[key]),
    );
    const origins = mapBoth(snapshots, (snapshot, key) => {
      const wanted = expected[key];
      // On the side without a member, the sources may have another format, which `borrowEnvironment` detects.
      const environment = pair[key] ? wanted : borrowEnvironment(snapshot.analysis.files, wanted);
      return { ...snapshot, target: mainSourceOf(wanted) ?? '', environment };
    });
    // A `borrower` is a nested project that uses the inventory of an outer one. It keeps the name that the search gave
    // it.
    const { path, environment } = member;
    const file = environment.borrower
      ? member.name
      : describeEnvironment(viewpoints[foundOn], path ? { sources: [path] } : environment);
    // `addCauses` fills in `causes` and `changed`, if the sides are in Git.
    pairs.push({ ...dropMissingSources(origins), file, member, expected, causes: [], changed: [] });
  }
  return pairs.sort(byText((pair) => pair.new.target));
}

/** The same environment in another copy of the project. A source that is not absolute is a list of hosts. */
function moveEnvironment(environment: Environment, from: string, to: string): Environment {
  const { config, borrower } = environment;
  const moved = (path: string): string => (isAbsolute(path) ? movePath(path, from, to) : path);
  return {
    ...mapSources(environment, moved),
    config: config && moved(config),
    borrower: borrower && moved(borrower),
  };
}
