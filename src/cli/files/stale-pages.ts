/** Replaces the pages of `report --index`, and removes those that an earlier run wrote and the new index no longer lists. */
import { dirname, join, resolve } from 'node:path';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { isReport } from '../../base/text/report-mark.js';
import { pagesOfIndex } from '../../query/report/page.js';
import type { System } from '../../base/platform/system.js';
import { decodeLeniently } from '../../base/source/decode.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin } from '../../base/source/relative-path.js';
import { notWritten, writeOutputFiles, type OutputFile } from './write-output.js';

/**
 * Returns the pages that the existing index in `folder` lists, except for `currentPages`. A page only counts if it is
 * still a report, is inside the folder, and is not reached through a link. The paths of pages start with `folder`.
 */
export function findStalePages(
  system: System,
  folder: string,
  currentPages: ReadonlySet<string>,
): readonly string[] {
  const root = system.realPath(resolve(system.cwd, folder));
  const read = (path: string): string => {
    const file = system.readFile(path);
    return 'bytes' in file ? decodeLeniently(file.bytes) : '';
  };
  const isOwnPage = (path: string): boolean =>
    isWithin(root, path) && system.realPath(path) === path && isReport(read(path));
  return pagesOfIndex(read(join(root, 'index.html')))
    .filter((page) => !currentPages.has(join(folder, page)) && isOwnPage(join(root, page)))
    .map((page) => join(folder, page));
}

/** Writes all pages or none. A full disk leaves the stale pages too, because the old index still links to them. */
export async function replacePages(
  system: System,
  pages: readonly OutputFile[],
  stalePages: readonly string[],
): Promise<readonly Diagnostic[]> {
  const files = pages.map((page) => ({ ...page, replaces: true, makesFolders: true }));
  let removalErrors: readonly Diagnostic[] = [];
  // Removal comes before the renaming: if the file system ignores case, a stale page and a new one can be the same file.
  const errors = await writeOutputFiles(system, files, () => {
    removalErrors = removePages(system, stalePages);
    return removalErrors.length === 0;
  });
  return [...errors, ...removalErrors];
}

/** Removes pages and the folders that become empty. Returns an error for each page that remains. */
function removePages(system: System, pages: readonly string[]): readonly Diagnostic[] {
  return pages.flatMap((page) => {
    const path = resolve(system.cwd, page);
    const failure = system.machine().remove(path);
    if (failure !== undefined)
      return [notWritten(system, page, failure.detail, 'the page is out of date; remove it')];
    for (const folder of pathAndParents(dirname(path))) {
      if (system.listFolder(folder)?.length !== 0) break;
      system.machine().removeEmptyFolder(folder);
    }
    return [];
  });
}
