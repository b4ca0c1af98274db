/**
 * Pairs up the inventories of two revisions or two folders by path, for a `diff` of several
 * inventories. An inventory may exist on one side only.
 */
import { basename, dirname, join, relative, resolve } from 'node:path';
import {
  findRepository,
  resolveRevision,
  type Commit,
  type GitFailure,
  type Repository,
} from '../../base/git/repository.js';
import { openRevision } from '../../base/git/revision-tree.js';
import type { System } from '../../base/platform/system.js';
import { pushAll } from '../../base/data/arrays.js';
import { displayName } from '../../base/source/display-name.js';
import { byCodePoint } from '../../base/data/order.js';
import { affectedInventories, type AffectingFile } from '../discover/affected-inventories.js';
import type { Targets } from '../discover/targets.js';
import { searchFolders, searchUnignored } from '../../ansible/environments/search-folders.js';
import { resolveRange } from './revision-range.js';
import { findEntry, type SideOrigin } from './side.js';
import { fail, ok, type Result } from '../../base/data/result.js';
import type { Files } from '../../ansible/files/files.js';
import { openRevisionFiles, readFetching } from '../../ansible/files/revision-files.js';

export interface InventoryPair {
  /** The display name of the inventory. */
  readonly file: string;
  readonly old: SideOrigin;
  readonly new: SideOrigin;
  /**
   * The changed files that affect the inventory; undefined if there are none. Always empty when
   * comparing folders, whose changed files are unknown.
   */
  readonly causes: readonly AffectingFile[] | undefined;
}

export interface PairOptions {
  /** Revisions and paths, in any order. */
  readonly operands: readonly string[];
  /** The values of `-i`. */
  readonly files: readonly string[];
  readonly recursive: boolean;
  /** True if an operand that is both a revision and a path means the revision. */
  readonly git: boolean;
  /** The values of `--playbook`. */
  readonly playbooks?: readonly string[];
}

/**
 * Returns the pairs, sorted by path; undefined if the command line specifies a single inventory.
 */
export async function pairInventories(
  machine: Files,
  options: PairOptions,
): Promise<Result<readonly InventoryPair[], GitFailure> | undefined> {
  const { system } = machine;
  const { operands, files, recursive, git } = options;
  const words = [...operands, ...files];
  const paths: string[] = [];
  const revisions: string[] = [];
  for (const word of operands) ((await isPath(system, word, git)) ? paths : revisions).push(word);
  const [oldFolder, newFolder] = paths;
  if (oldFolder !== undefined && newFolder !== undefined && words.length === 2 && !git)
    return recursive ? await pairFolders(machine, oldFolder, newFolder) : undefined;
  pushAll(paths, files);
  // A range counts as two operands, so a path next to it selects an inventory.
  const ranges = revisions.filter((revision) => /^[^:]*\.\./.test(revision));
  if (!recursive && new Set(paths).size < 2 && operands.length + ranges.length < 3)
    return undefined;
  return await pairRevisions(
    machine,
    { operands: paths.length === 0 ? ['.'] : paths, isRecursive: recursive, revisions },
    options.playbooks,
  );
}

/** The side of a comparison that is a file or folder on disk. */
export function pathOrigin(system: System, name: string): SideOrigin {
  return {
    kind: 'path',
    name,
    commit: undefined,
    target: resolve(system.cwd, name),
    tree: undefined,
  };
}

async function isPath(system: System, word: string, prefersRevisions: boolean): Promise<boolean> {
  const path = resolve(system.cwd, word);
  if (word === '' || system.kindOf(path) === undefined) return /^\.{0,2}\//.test(word);
  if (!prefersRevisions) return true;
  const lookup = await findRepository(system, path);
  return !lookup.ok || !(await resolveRevision(lookup.value.repository, word)).ok;
}

async function pairFolders(
  files: Files,
  oldFolder: string,
  newFolder: string,
): Promise<Result<readonly InventoryPair[], GitFailure>> {
  const { system } = files;
  const names = new Set<string>();
  for (const argument of [oldFolder, newFolder]) {
    const root = resolve(system.cwd, argument);
    if (system.kindOf(root) !== 'folder')
      return fail({ problem: `\`${argument}\` is not a folder` });
    for (const path of await searchUnignored(files, root)) names.add(relative(root, path));
  }
  if (names.size === 0)
    return fail({ problem: `no inventory found below \`${oldFolder}\` or \`${newFolder}\`` });
  const pairs = [...names].sort(byCodePoint).map((file) => ({
    file,
    old: pathOrigin(system, join(oldFolder, file)),
    new: pathOrigin(system, join(newFolder, file)),
    causes: [],
  }));
  return ok(pairs);
}

/** A revision or the working tree. */
type Snapshot = Omit<SideOrigin, 'target'>;

async function pairRevisions(
  machine: Files,
  { operands, isRecursive, revisions = [] }: Targets,
  playbooks: readonly string[] = [],
): Promise<Result<readonly InventoryPair[], GitFailure>> {
  const { system } = machine;
  const resolved = await resolveRange(system, operands, revisions);
  if (!resolved.ok) return resolved;
  const range = resolved.value;
  const before = await openSnapshot(system, range.repository, range.old);
  if (!before.ok) return before;
  const after = await openSnapshot(system, range.repository, range.new);
  if (!after.ok) return after;
  const inventories = new Set<string>();
  for (const operand of operands) {
    const target = throughFolderLinks(system, resolve(system.cwd, operand));
    const paths = [
      ...(await inventoriesAt(machine, { ...before.value, target }, isRecursive)),
      ...(await inventoriesAt(machine, { ...after.value, target }, isRecursive)),
    ];
    if (paths.length === 0)
      return fail({
        problem: `no inventory found at \`${operand}\` on either side`,
        help: isRecursive ? undefined : 'use --recursive to search subfolders',
      });
    for (const path of paths) inventories.add(path);
  }
  const targets = [...inventories].sort(byCodePoint);
  const causes = await readingFrom(machine, after.value, (files) =>
    affectedInventories(files.store(), targets, range.changed, { playbooks, machine: system }),
  );
  const pairs = targets.map((target) => ({
    file: displayName(system.cwd, target),
    old: { ...before.value, target },
    new: { ...after.value, target },
    causes: causes.get(target),
  }));
  return ok(pairs);
}

/**
 * Resolves links to folders, to get the path that Git uses. A link to a file is kept, because it
 * counts as a separate inventory.
 */
function throughFolderLinks(system: System, path: string): string {
  return system.kindOf(path) === 'folder'
    ? system.realPath(path)
    : join(system.realPath(dirname(path)), basename(path));
}

async function openSnapshot(
  system: System,
  repository: Repository,
  commit: Commit | undefined,
): Promise<Result<Snapshot, GitFailure>> {
  if (commit === undefined) return ok({ kind: 'working tree', name: '', commit, tree: undefined });
  const tree = await openRevision(system, repository, commit);
  return tree.ok
    ? ok({ kind: 'revision', name: commit.revision, commit: commit.id, tree: tree.value })
    : tree;
}

async function inventoriesAt(
  machine: Files,
  origin: SideOrigin,
  isRecursive: boolean,
): Promise<readonly string[]> {
  const { target, tree } = origin;
  if (isRecursive && (tree ?? machine).system.kindOf(target) === 'folder') {
    return await readingFrom(machine, origin, async (files) =>
      tree === undefined
        ? await searchUnignored(files, target)
        : searchFolders(files, [target]).paths,
    );
  }
  const entry = findEntry(machine.system, origin);
  // Keep an ambiguous folder, so that the comparison reports the problem.
  if (!entry.ok) return [target];
  return entry.value === undefined ? [] : [entry.value];
}

function readingFrom<T>(
  machine: Files,
  { tree }: Snapshot,
  read: (files: Files) => T | Promise<T>,
): Promise<T> {
  return readFetching(tree, openRevisionFiles(machine, tree), read);
}
