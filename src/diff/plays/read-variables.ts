/** Reads a file of variables on one side, wherever it lies. */
import { mapsOf } from '../../analysis/playbooks/fields.js';
import type { ParsedFile } from '../../analysis/playbooks/project-files.js';
import { asSensitive } from '../../base/secrecy/secrecy.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { MapNode } from '../../formats/yaml/node.js';
import { readVarsFile } from '../../inventory/vars-files/read-vars-file.js';
import type { PlaySide } from './play-side.js';

/** The values of installed roles and collections are not shown. */
function parseShown(side: PlaySide, path: string): ParsedFile {
  const { files, inventoryFolders } = side.plays().project;
  // An inventory may lie outside the project, and installed content inside the inventory's folder.
  const isInstalled = side.isInstalled(path) || (files.admits(path) && files.isInstalled(path));
  const isOwn =
    !isInstalled &&
    inventoryFolders.some((folder) => isWithin(side.inventory.files.system.realPath(folder), path));
  const varsFile = isOwn
    ? readVarsFile(side.inventory.files, { kind: 'group_vars', owner: '', path })
    : undefined;
  if (varsFile !== undefined && varsFile.unread === undefined) return { root: varsFile.vars };
  const parsed = files.parseIf(path);
  return parsed.root && (isInstalled || files.isInstalled(path))
    ? { root: asSensitive(parsed.root) }
    : parsed;
}
/** Undefined if the file cannot be read. */
export function readVariables(side: PlaySide, path: string): readonly MapNode[] | undefined {
  const loaded = side.inventory.varsFiles.get(path);
  if (loaded !== undefined) return loaded.unread ? undefined : [loaded.vars];
  const { root } = parseShown(side, path);
  return root && mapsOf(root);
}
