/**
 * Reads a file of variables on one side of `diff`, whether it belongs to the inventory, to a play or to a role. The
 * values of installed roles and collections are marked as secrets, so that no review shows them.
 */
import { mapsOf } from '../../analysis/playbooks/fields.js';
import { asSensitive } from '../../base/secrecy/secrecy.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { MapNode } from '../../formats/yaml/node.js';
import { readVarsFile } from '../../inventory/vars-files/read-vars-file.js';
import { type PlaySide, realPathOn } from './play-side.js';

/** Gives one map, or none if the file holds something else. Undefined if the file cannot be read. */
export function readVariables(side: PlaySide, path: string): readonly MapNode[] | undefined {
  // The inventory has already read its own `group_vars` and `host_vars`.
  const loaded = side.inventory.varsFiles.get(path);
  if (loaded !== undefined) return loaded.unread ? undefined : [loaded.vars];
  const { files, inventoryFolders } = side.project();
  // An installed role may lie inside the folder of the inventory, and must not be read as a part of the inventory.
  // `files.isInstalled` is asked only about the paths that `files` may read (`admits`), since an inventory may lie
  // outside the project.
  const isInstalled = side.isInstalled(path) || (files.admits(path) && files.isInstalled(path));
  if (!isInstalled && inventoryFolders.some((folder) => isWithin(realPathOn(side, folder), path))) {
    // A file in the folder of the inventory is read as its `group_vars` are. No group is known here, so the owner is
    // empty.
    const varsFile = readVarsFile(side.files, { kind: 'group_vars', owner: '', path });
    if (varsFile.unread === undefined) return [varsFile.vars];
  }
  // Any other file is parsed as a file of the project.
  const { root } = files.parseIf(path);
  return root && mapsOf(isInstalled || files.isInstalled(path) ? asSensitive(root) : root);
}
