/** Finds the files with hosts that lie beside the included files of a typed inventory, but that no inventory includes. */
import { dirname } from 'node:path';
import { listLooseParts } from '../ansible/environments/loose-parts.js';
import { searchFolders } from '../ansible/environments/search-folders.js';
import { diagnostic } from '../base/diagnostics/diagnostic.js';
import { displayName, runFolder } from '../base/source/display-name.js';
import { isWithin, relativePath } from '../base/source/relative-path.js';
import { startOf } from '../base/source/source.js';
import { includeTree } from '../inventory/load/named-files.js';
import { plain, type Finding } from './finding.js';
import type { LintedFiles } from './inputs.js';
import { filesOf, type Linted, mainSourceOf } from './linted.js';

/** How many files and folders are searched for other inventories. If there are more, nothing is reported. */
const maxSearched = 50_000;

export function findUnincludedHosts(linted: Linted, { project }: LintedFiles): Finding[] {
  const { realPath } = linted;
  const files = project.files.all;
  const { system } = files;
  const source = mainSourceOf(linted);
  const loose = listLooseParts(
    system,
    filesOf(linted).map(({ path }) => realPath(path)),
  );
  if (source === undefined || loose.length === 0) return [];
  // Another inventory of the project may include them.
  const home = dirname(realPath(source.path));
  const here = realPath(runFolder(system));
  const root = isWithin(here, home) ? here : home;
  const search = searchFolders(files, [root], { maxEntries: maxSearched });
  if (!search.isComplete) return [];
  const included = new Set(
    search.paths.flatMap((path) => includeTree(files.store(), path)).map(realPath),
  );
  const span = filesOf(linted)[0]?.includes[0]?.span ?? startOf(source);
  return loose
    .filter((path) => isWithin(root, path) && !included.has(path))
    .map((path) => {
      const message = `no inventory includes \`${displayName(system, path)}\`, so Ansible does not get its hosts`;
      const help = `add \`${relativePath(home, path)}\` to \`include\`, or start that file with \`plugin: inventory-script\` if it is an inventory of its own`;
      return plain(diagnostic('lint/unincluded-hosts', span, message, { help }));
    });
}
