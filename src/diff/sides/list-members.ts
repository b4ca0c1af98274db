/**
 * Lists the inventories on one side of a `diff` that compares several. `diff --recursive inventories/` may find
 * `inventories/staging` and `inventories/production`, for example.
 *
 * Each result is a `Member`: a typed inventory (this tool's own `inventory.yaml`), or an *environment*, which is the
 * list of ordinary sources that Ansible merges for one run. A `Snapshot` has the files of one side.
 */
import { dirname, join } from 'node:path';
import type { Environment } from '../../ansible/environments/environment.js';
import { listSourceFiles } from '../../ansible/environments/source-folders.js';
import type { Files } from '../../ansible/files/files.js';
import type { GitFailure } from '../../base/git/repository.js';
import { expandOperands, type Operands } from '../../analysis/discover/expand-operands.js';
import { locateQuietly } from '../../analysis/discover/locate-quietly.js';
import { ordinaryMember, type Member } from '../../analysis/discover/member.js';
import { listNestedProjects } from '../../analysis/discover/nested-projects.js';
import { displayName } from '../../base/source/display-name.js';
import { noInventory } from '../../base/text/stand-in-names.js';
import { mapBoth, type Both } from '../model/both.js';
import { describeAmbiguity } from './side-environments.js';
import type { Machine, Snapshot } from './snapshots.js';
import { splitFolder } from './split-folders.js';
import { firstOfEach } from '../../base/data/distinct.js';

export interface MemberSearch extends Omit<Operands, 'locate'> {
  /** Gives the environments of a folder in which the search finds none. */
  readonly assume?: ((files: Files, folder: string) => readonly Environment[]) | undefined;
  /** True to add a member for each nested project that has no inventory of its own. */
  readonly addsNested?: boolean;
  /** The paths that Git shows as changed. */
  readonly changed?: readonly string[];
}

/** `isEmpty` is true if an operand leads to no inventory. */
export type SearchFailure = GitFailure & { readonly isEmpty?: boolean };

interface Listing {
  readonly members: readonly Member[];
  /** False if an operand leads to no inventory. */
  readonly isComplete: boolean;
  /** Set if a folder has several typed inventories, so that it is not clear which is meant. */
  readonly failure: GitFailure | undefined;
}

export function listMembers(
  { analysis }: Pick<Snapshot, 'analysis'>,
  search: MemberSearch,
): Listing {
  const { files } = analysis;
  const { system } = files;
  let failure: GitFailure | undefined;
  // The search prints no errors. The only error that is kept is that a folder has several typed inventories.
  const locate = locateQuietly(system, (notFound) => {
    if (notFound.cause === 'ambiguous') failure = describeAmbiguity(system, notFound.folder);
  });
  const expanded = expandOperands(analysis, { ...search, locate, takesOrdinary: true });
  const [folder = '', secondOperand] = search.operands;
  // If the only operand is a folder without any inventory, one may be assumed for it.
  const isEmptyFolder =
    expanded.value.length === 0 &&
    secondOperand === undefined &&
    system.kindOf(folder) === 'folder';
  const assumed = (isEmptyFolder ? search.assume?.(files, folder) : undefined) ?? [];
  // A configured folder that only holds the folders of environments becomes one member for each.
  const discovered = expanded.value.flatMap((member) =>
    splitFolder(files, member, search.changed ?? []),
  );
  const listed = [
    ...discovered,
    ...assumed.map((environment) => ordinaryMember(system, environment)),
  ];
  const withNested = [...listed, ...listNested(files, search, listed)];
  const members = firstOfEach(withNested, ({ name }) => name);
  return { members, isComplete: expanded.diagnostics.length === 0 || assumed.length > 0, failure };
}

/**
 * Lists the inventories for the nested projects that have none of their own. Such a project borrows the inventories of
 * the project around it. If it cannot, it gets a source that does not exist (`noInventory`), so that it is compared
 * with made-up hosts.
 */
function listNested(
  files: Files,
  { operands, isRecursive, addsNested }: MemberSearch,
  listed: readonly Member[],
): readonly Member[] {
  if (addsNested !== true || !isRecursive || listed.length === 0) return [];
  const folders = operands.filter((path) => files.system.kindOf(path) === 'folder');
  const nested = folders.flatMap((root) => listNestedProjects(files, root, listed));
  return nested.flatMap(({ config, members }): readonly Member[] => {
    // These `members` are the borrowed inventories.
    if (members.length > 0) return members;
    // `borrower` is the folder of the nested project.
    const borrower = dirname(config);
    const sources = [join(borrower, noInventory)];
    const environment = { sources, typed: [], origin: 'found', config, borrower } as const;
    const name = `no inventory (for ${displayName(files.system, borrower)})`;
    return [{ ...ordinaryMember(files.system, environment), name }];
  });
}

/**
 * Like `listMembers`, but also finds the values of `-i` that Git ignores. No snapshot has such a path, so it is looked
 * up on this machine. It counts as one inventory, and is not searched for more.
 */
export function listWithIgnored(
  machine: Machine,
  snapshot: Snapshot,
  search: MemberSearch,
): Listing {
  const listing = listMembers(snapshot, search);
  if (listing.isComplete) return listing;
  // The first `flagCount` operands are the values of `-i`.
  const { operands, flagCount = 0 } = search;
  const ignored = operands.slice(0, flagCount).filter((operand) => {
    const paths = listSourceFiles(machine.analysis.files.system, [operand]);
    return paths.length > 0 && paths.every((path) => snapshot.isIgnored?.(path) === true);
  });
  if (ignored.length === 0) return listing;
  // If no folder has to be searched, all operands are simply listed on this machine.
  if (!search.isRecursive || operands.every((path) => machine.system.kindOf(path) === 'file'))
    return listMembers(machine, search);
  const tracked = operands.filter((path) => !ignored.includes(path));
  const listings = [
    listMembers(snapshot, { ...search, operands: tracked, flagCount: flagCount - ignored.length }),
    listMembers(machine, { ...search, operands: ignored, isRecursive: false }),
  ];
  return {
    members: listings.flatMap(({ members }) => members),
    isComplete: listings.every(({ isComplete }) => isComplete),
    failure: listing.failure,
  };
}

/**
 * The error for the first operand that leads to no inventory on either side. `words` are the operands as the user wrote
 * them.
 */
export function findEmptyOperand(
  machine: Machine,
  snapshots: Both<Snapshot>,
  search: MemberSearch,
  words: readonly string[],
): SearchFailure | undefined {
  for (const [index, operand] of search.operands.entries()) {
    // Each operand is listed alone, so `flagCount` is 1 for a value of `-i`, and 0 for any other.
    const flagCount = index < (search.flagCount ?? 0) ? 1 : 0;
    const assume = search.operands.length === 1 ? search.assume : undefined;
    const listed = mapBoth(snapshots, (snapshot) =>
      listWithIgnored(machine, snapshot, { ...search, operands: [operand], flagCount, assume }),
    );
    if (listed.old.isComplete || listed.new.isComplete) continue;
    return {
      problem: `no inventory found at \`${words[index] ?? ''}\` on either side`,
      help: search.isRecursive ? undefined : 'use --recursive to search subfolders',
      isEmpty: true,
    };
  }
  return undefined;
}
