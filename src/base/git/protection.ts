/** Finds text that Git ignores or encrypts, and that is about to be written where Git would commit it as it is. */
import { basename, dirname, join } from 'node:path';
import { groupedBy } from '../data/grouped-by.js';
import { memo } from '../data/memo.js';
import type { System } from '../platform/system.js';
import { displayName } from '../source/display-name.js';
import { someNames } from '../text/some-names.js';
import { isGitCryptFilter, readFilters } from './filters.js';
import { runGitNow } from './run-git.js';
import { workTreeOf } from './work-tree.js';

/** A file that is to be written, and those whose text it has. All paths are absolute. */
interface Transfer {
  readonly path: string;
  readonly sources: readonly string[];
  /** True if it shows no value of an encrypted source, as in a report. */
  readonly hidesSecrets?: boolean | undefined;
}

interface Leak {
  readonly message: string;
  readonly help: string;
}

/** `unknown` is for a path in a repository about which Git cannot be asked. A path outside any has none. */
type Protection = 'ignored' | 'git-crypt' | 'filtered' | 'committed' | 'unknown';

/** One leak for each protected source that would reach an unprotected file. */
export function findLeaks(system: System, transfers: readonly Transfer[]): readonly Leak[] {
  const targets = askGit(
    system,
    transfers.map(({ path }) => path),
  );
  const exposed = transfers.filter(({ path }) =>
    targets(path).some((kind) => kind === 'committed' || kind === 'unknown'),
  );
  const protectionOf = askGit(
    system,
    exposed.flatMap(({ sources }) => sources),
  );
  const leaks = exposed.flatMap(({ path, sources, hidesSecrets }) =>
    sources.flatMap((source) => {
      const kind = protectionOf(source).find((each) => each !== 'committed');
      return kind === undefined || (kind === 'git-crypt' && hidesSecrets)
        ? []
        : { path, source, kind };
    }),
  );
  return Array.from(
    groupedBy(leaks, ({ source }) => source),
    ([source, ofSource]) => {
      const names = someNames(ofSource.map(({ path }) => displayName(system, path)));
      return describeLeak(ofSource[0].kind, `\`${displayName(system, source)}\``, names);
    },
  );
}

function describeLeak(
  kind: Exclude<Protection, 'committed'>,
  source: string,
  targets: string,
): Leak {
  switch (kind) {
    case 'ignored':
      return {
        message: `Git ignores ${source}, but would commit its text in ${targets}`,
        help: 'add the new paths to `.gitignore` first',
      };
    case 'git-crypt':
    case 'filtered':
      return {
        message: `${kind === 'filtered' ? 'a filter of Git' : kind} protects ${source}, but not its text in ${targets}`,
        help: 'give the new paths the same `filter` in `.gitattributes` first, or add them to `.gitignore`',
      };
    case 'unknown':
      return {
        message: `Git cannot say whether it protects ${source}, whose text would go to ${targets}`,
        help: 'check that `git status` works there, or write to a folder outside the repository',
      };
  }
}

/** Returns a function that gives the protection of a path, and of its target if it is a link. */
function askGit(system: System, paths: readonly string[]): (path: string) => readonly Protection[] {
  const folders = new Map<string, string>();
  const realFolder = (folder: string): string =>
    memo(folders, folder, () =>
      system.kindOf(folder) === undefined
        ? join(realFolder(dirname(folder)), basename(folder))
        : system.realPath(folder),
    );
  const locate = (path: string): readonly string[] => [
    join(realFolder(dirname(path)), basename(path)),
    ...(system.kindOf(path) === undefined ? [] : [system.realPath(path)]),
  ];
  const trees = new Map<string, string | undefined>();
  const byTree = groupedBy(new Set([...new Set(paths)].flatMap(locate)), (path) =>
    memo(trees, dirname(path), (folder) => workTreeOf(system, folder)),
  );
  const protections = new Map<string, Protection>();
  for (const [tree, places] of byTree)
    for (const [place, protection] of askRepository(system, tree, places))
      protections.set(place, protection);
  return (path) => locate(path).flatMap((place) => protections.get(place) ?? []);
}

function askRepository(
  system: System,
  tree: string,
  paths: readonly string[],
): ReadonlyMap<string, Protection> {
  const input = paths.map((path) => `${path}\0`).join('');
  const { exitCode, stdout } = runGitNow(system, tree, ['check-ignore', '-z', '--stdin'], input);
  const ignored = new Set(Buffer.from(stdout).toString().split('\0'));
  // `check-ignore` exits with 1 if it ignores none.
  const filters = exitCode === 0 || exitCode === 1 ? readFilters(system, tree, paths) : undefined;
  const judge = (path: string): Protection => {
    if (filters === undefined) return 'unknown';
    if (ignored.has(path)) return 'ignored';
    // Git LFS only stores a file elsewhere. Any other filter may encrypt, as that of transcrypt does.
    const filter = filters.get(path);
    if (filter === undefined || filter === 'lfs') return 'committed';
    return isGitCryptFilter(filter) ? 'git-crypt' : 'filtered';
  };
  return new Map(paths.map((path) => [path, judge(path)]));
}
