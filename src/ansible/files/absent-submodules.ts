/** Decides whether a path lies in a Git submodule whose files cannot be read, on the disk or in a revision. */
import { join, resolve } from 'node:path';
import type { AbsentSubmodule } from '../../base/git/commit-files.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { Files } from './files.js';

/**
 * The submodule at or around an absolute path, if it is not checked out. A revision may also lack the commit that it
 * records for one, as in a shallow clone.
 */
export function findAbsentSubmodule(files: Files, path: string): AbsentSubmodule | undefined {
  const ofRevision = files.revision?.findAbsentSubmodule?.(path);
  if (ofRevision !== undefined) return ofRevision;
  const { system } = files;
  const existing = pathAndParents(path).find((part) => system.kindOf(part) !== undefined);
  const real = system.realPath(existing ?? path);
  return listEmptySubmodules(files, real).some((submodule) => isWithin(submodule, real))
    ? { reason: 'it is in a submodule that is not checked out', isCheckedOut: false }
    : undefined;
}

/**
 * The submodules that the repositories around `path` declare, and that are not checked out. Git leaves an empty folder
 * for each. The disk decides, because a revision reads a submodule from its checkout.
 */
export function listEmptySubmodules(files: Files, path: string): readonly string[] {
  return files.keep(listEmptySubmodules, path, () =>
    pathAndParents(path).flatMap((home) =>
      files.keep(listEmptyIn, home, () => listEmptyIn(files, home)),
    ),
  );
}

/** Whether a repository around `path` declares any submodule. */
export function hasSubmodules({ system }: Files, path: string): boolean {
  return pathAndParents(path).some(
    (home) => system.kindOf(join(home, '.gitmodules')) !== undefined,
  );
}

function listEmptyIn(files: Files, home: string): readonly string[] {
  const declarations = files.read(join(home, '.gitmodules'));
  const text = declarations.ok ? declarations.value.text : '';
  return Array.from(text.matchAll(/^[ \t]*path[ \t]*=(.*)/gm), ([, path = '']) =>
    resolve(home, path.trim().replaceAll('"', '')),
  ).filter((path) => isWithin(home, path) && files.machine.listFolder(path)?.length === 0);
}
