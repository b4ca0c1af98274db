/**
 * Finds the files with hosts that no inventory includes, although they lie beside the included files of a typed
 * inventory:
 *
 *     include:
 *       - hosts/web.yaml    # hosts/db.yaml exists too, but Ansible never gets its hosts
 */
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
  const unincluded = listLooseParts(
    system,
    filesOf(linted).map(({ path }) => realPath(path)),
  );
  if (source === undefined || unincluded.length === 0) return [];
  // Another inventory of the project may include these files. The search for one starts in the working directory if
  // that holds this inventory, and otherwise in the folder of this inventory.
  const inventoryFolder = dirname(realPath(source.path));
  const workingDirectory = realPath(runFolder(system));
  const root = isWithin(workingDirectory, inventoryFolder) ? workingDirectory : inventoryFolder;
  const search = searchFolders(files, [root], { maxEntries: maxSearched });
  if (!search.isComplete) return [];
  const includedByAny = new Set(
    search.paths.flatMap((path) => includeTree(files.store(), path)).map(realPath),
  );
  // The findings stand at the first `include` of the main file.
  const span = filesOf(linted)[0]?.includes[0]?.span ?? startOf(source);
  return unincluded
    .filter((path) => isWithin(root, path) && !includedByAny.has(path))
    .map((path) => {
      const message = `no inventory includes \`${displayName(system, path)}\`, so Ansible does not get its hosts`;
      const help = `add \`${relativePath(inventoryFolder, path)}\` to \`include\`, or start that file with \`plugin: inventory-script\` if it is an inventory of its own`;
      return plain(diagnostic('lint/unincluded-hosts', span, message, { help }));
    });
}
