/**
 * Decides what a cache may hold although nobody has asked for it. What its owner keeps from Git, from the readers of the
 * repository or from other users must not be copied elsewhere. Ask this when an entry is written, and not when it is read.
 * Loads late: it starts Git, and only a run that is about to write an entry needs it.
 */
import { dirname, join } from 'node:path';
import { memo } from '../../base/data/memo.js';
import { listNamesNow } from '../../base/git/run-git.js';
import { workTreeOf } from '../../base/git/work-tree.js';
import type { System } from '../../base/platform/system.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin } from '../../base/source/relative-path.js';

/** Where the content of an entry comes from. */
export interface Provenance {
  /** The absolute paths of the files that were read, without folders and missing files. */
  readonly files: readonly string[];
  /** Whether it has a secret from elsewhere, such as a sensitive export. */
  readonly hasSecrets: boolean;
  /** Whether a remote state or a live source may change it. */
  readonly isVolatile: boolean;
}

/**
 * True only if each file equals that of the last commit, none has a `filter` attribute, as git-crypt and transcrypt set, and others may read
 * them all. A link counts as its target. If Git cannot answer, nothing may be stored.
 */
export function mayStoreUnasked(system: System, provenance: Provenance): boolean {
  if (provenance.hasSecrets || provenance.isVolatile) return false;
  const project = workTreeOf(system, system.realPath(system.cwd));
  const trees = new Map<string, string | undefined>();
  const listings = new Map<string, ReadonlySet<string>>();
  const verdicts = new Map<string, boolean>();
  const treeAround = (path: string): string | undefined =>
    memo(trees, dirname(path), (folder) => workTreeOf(system, folder));
  const isReadable = (path: string): boolean =>
    memo(verdicts, path, () => ((system.modeOf(path) ?? 0) & 0o004) !== 0);
  const isShared = (path: string): boolean => {
    const tree = treeAround(path);
    if (tree === undefined) return false;
    // The top folder does not count, because many people close their whole project.
    const inTree = pathAndParents(path).filter((each) => each !== tree && isWithin(tree, each));
    if (!inTree.every(isReadable)) return false;
    if (!memo(listings, tree, () => listCommitted(system, tree)).has(path)) return false;
    // A repository inside another one must be its submodule.
    return tree === project || treeAround(tree) === undefined || isShared(tree);
  };
  return provenance.files.every((path) => isShared(system.realPath(path)));
}

/**
 * The files and submodules that are as the last commit has them, and have no `filter`. An edit may be a password
 * that is about to be encrypted, and a hook lints it while it is staged.
 */
function listCommitted(system: System, tree: string): ReadonlySet<string> {
  const list = (...args: readonly string[]): readonly string[] | undefined =>
    listNamesNow(system, tree, args);
  // `--modified` compares contents, and would run the filter of a file that has one.
  const unfiltered = [':(attr:!filter)', ':(attr:-filter)'];
  const tagged = list('ls-files', '-z', '-v', '--cached', '--modified', '--', ...unfiltered);
  const staged = tagged && list('diff-index', '-z', '--cached', '--name-only', 'HEAD', '--');
  if (tagged === undefined || staged === undefined) return new Set();
  // Any other tag than `H` is that of a modified file, or of one that Git is told not to compare.
  const edited = tagged.filter((row) => !row.startsWith('H ')).map((row) => row.slice(2));
  const changed = new Set([...edited, ...staged]);
  const names = tagged.map((row) => row.slice(2)).filter((name) => !changed.has(name));
  return new Set(names.map((name) => join(tree, name)));
}
