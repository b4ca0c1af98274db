/** Keeps text that Git ignores, or that git-crypt encrypts, from a path where Git would commit it as it is. */
import { basename, dirname, join } from 'node:path';
import { fileStart } from '../../ansible/ask/log-diagnostics.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo } from '../../base/data/memo.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { runGit } from '../../base/git/run-git.js';
import { workTreeOf } from '../../base/git/work-tree.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { someNames } from '../../base/text/some-names.js';

/** A file that is to be written, and those whose text it has. All paths are absolute. */
export interface Transfer {
  readonly path: string;
  readonly sources: readonly string[];
}

/** `unknown` is for a path in a repository about which Git cannot be asked. A path outside any has none. */
type Protection = 'ignored' | 'git-crypt' | 'committed' | 'unknown';

/** Reports one error for each protected source that would reach an unprotected file. */
export async function checkProtection(
  system: System,
  transfers: readonly Transfer[],
): Promise<Diagnostic[]> {
  const paths = new Set(transfers.flatMap(({ path, sources }) => [path, ...sources]));
  const protectionOf = await askGit(system, [...paths]);
  const leaks = transfers
    .filter(({ path }) =>
      protectionOf(path).some((kind) => kind === 'committed' || kind === 'unknown'),
    )
    .flatMap(({ path, sources }) => sources.map((source) => ({ path, source })));
  return [...groupedBy(leaks, ({ source }) => source)].flatMap(([source, targets]) => {
    const kind = protectionOf(source).find((each) => each !== 'committed');
    if (kind === undefined) return [];
    const span = fileStart(system, source);
    const names = someNames(targets.map(({ path }) => displayName(system, path)));
    const { message, help } = describeLeak(kind, `\`${span.source.name}\``, names);
    return diagnostic('eject/unprotected', span, message, { help });
  });
}

function describeLeak(
  kind: Exclude<Protection, 'committed'>,
  source: string,
  targets: string,
): { readonly message: string; readonly help: string } {
  switch (kind) {
    case 'ignored':
      return {
        message: `Git ignores ${source}, but would commit its text in ${targets}`,
        help: 'add the new paths to `.gitignore` first',
      };
    case 'git-crypt':
      return {
        message: `git-crypt protects ${source}, but not its text in ${targets}`,
        help: 'give the new paths `filter=git-crypt diff=git-crypt` in `.gitattributes` first',
      };
    case 'unknown':
      return {
        message: `Git cannot say whether it protects ${source}, whose text would go to ${targets}`,
        help: 'check that `git status` works there, or write to a folder outside the repository',
      };
  }
}

/** Returns a function that gives the protection of a path, and of its target if it is a link. */
async function askGit(
  system: System,
  paths: readonly string[],
): Promise<(path: string) => readonly Protection[]> {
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
  const byTree = groupedBy(new Set(paths.flatMap(locate)), (path) =>
    memo(trees, dirname(path), (folder) => workTreeOf(system, folder)),
  );
  const protections = new Map<string, Protection>();
  for (const [tree, places] of byTree)
    for (const [place, protection] of await askRepository(system, tree, places))
      protections.set(place, protection);
  return (path) => locate(path).flatMap((place) => protections.get(place) ?? []);
}

async function askRepository(
  system: System,
  tree: string,
  paths: readonly string[],
): Promise<ReadonlyMap<string, Protection>> {
  const input = paths.map((path) => `${path}\0`).join('');
  const ignoring = await runGit(system, tree, ['check-ignore', '-z', '--stdin'], { input });
  const filters = await runGit(system, tree, ['check-attr', '-z', '--stdin', 'filter'], { input });
  // `check-ignore` exits with 1 if it ignores none.
  if (!filters.ok || (!ignoring.ok && ignoring.error.exitCode !== 1))
    return new Map(paths.map((path) => [path, 'unknown']));
  const protections = new Map<string, Protection>(paths.map((path) => [path, 'committed']));
  for (const [, path = '', filter] of filters.value.stdout.matchAll(
    /([^\0]+)\0filter\0([^\0]*)\0/gy,
  ))
    if (filter?.startsWith('git-crypt') === true) protections.set(path, 'git-crypt');
  for (const path of ignoring.ok ? ignoring.value.stdout.split('\0') : [])
    protections.set(path, 'ignored');
  return protections;
}
