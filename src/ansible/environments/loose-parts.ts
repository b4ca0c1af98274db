/**
 * Finds the files that look like forgotten parts of a typed inventory, rather than like inventories of their own:
 *
 *     inventory.yaml    include: [hosts/web.yml]
 *     hosts/web.yml
 *     hosts/db.yml      lists hosts, and has neither `include` nor a mark such as `plugin`
 */
import { dirname, join } from 'node:path';
import type { System } from '../../base/platform/system.js';
import {
  listsHosts,
  readForSearch,
  readSections,
  recognizeFile,
} from '../../inventory/load/recognize.js';

/**
 * Lists such files where an inventory keeps its hosts: in the other folders from which it includes some, and in a folder
 * `hosts` beside it. `files` are the real paths of the inventory and then of its parts. The result has real paths too.
 */
export function listLooseParts(system: System, files: readonly string[]): readonly string[] {
  const [entry, ...parts] = files;
  if (entry === undefined) return [];
  const withHosts = parts.filter((path) => listsHosts(readForSearch(system, path)));
  const folders = new Set(withHosts.map((path) => dirname(path)));
  folders.delete(dirname(entry));
  if (recognizeFile(system, entry) === 'marked') folders.add(join(dirname(entry), 'hosts'));
  const included = new Set(files);
  return [...folders]
    .flatMap((folder) =>
      (system.listFolder(folder) ?? []).map((name) => system.realPath(join(folder, name))),
    )
    .filter((path) => !included.has(path) && looksLikePart(system, path));
}

function looksLikePart(system: System, path: string): boolean {
  if (recognizeFile(system, path) !== 'possible') return false;
  const text = readForSearch(system, path);
  return listsHosts(text) && !readSections(text).has('include');
}
