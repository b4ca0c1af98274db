/**
 * Finds the groups and hosts whose files differ in any `group_vars` or `host_vars` folder of a project. The group or
 * host is the *owner* of its files: `web` owns `group_vars/web.yml`, and all in `group_vars/web/`.
 */
import { dirname, join } from 'node:path';
import { openVarsFolders } from '../../inventory/vars-files/vars-folder.js';
import type { VarsKind } from '../../inventory/resolve/layer.js';
import { concatBoth, mapBoth, type Both } from '../model/both.js';
import type { PlaySide } from './play-side.js';
import { walkOutsideRoles } from '../../analysis/playbooks/project-walk.js';
import { areSameLists } from '../inventory/pair-lists.js';
import { readLeniently } from '../../ansible/environments/source-format.js';
import { readText } from '../../ansible/files/read-text.js';

/** The files of one group or host in one folder. */
export interface OwnerFiles {
  readonly kind: VarsKind;
  readonly owner: string;
  /** The real path of the folder that holds the variables folder, on a side that has the files. */
  readonly parent: string;
  readonly side: PlaySide;
  /** Lowest precedence first. */
  readonly paths: Both<readonly string[]>;
}

export function findChangedOwners(sides: Both<PlaySide>): readonly OwnerFiles[] {
  const sharesProject = sides.old.files === sides.new.files && sides.old.root === sides.new.root;
  const owners = mapBoth(sides, (side) => listOwners(side, sharesProject));
  // The map has each owner once, from the new side if that has it.
  return [...new Map(concatBoth(owners))].flatMap(([id, owner]) => {
    const paths = mapBoth(owners, (ofSide) => ofSide.get(id)?.paths ?? []);
    return haveSameText(sides, paths) ? [] : { ...owner, paths };
  });
}

export function haveSameText(sides: Both<PlaySide>, paths: Both<readonly string[]>): boolean {
  // `readText` is cached for all environments, but gives nothing for a file that is not valid text.
  const texts = mapBoth(sides, ({ files }, key) =>
    paths[key].map((path) => readText(files, path) || readLeniently(files.system, path).text),
  );
  return areSameLists(texts.old, texts.new, Object.is);
}

/** The files of an owner on one side. */
type Owner = Omit<OwnerFiles, 'paths'> & { readonly paths: readonly string[] };

/**
 * The owners of one side, by a key that is the same on the other side. `sharesProject` is true if the sides are two
 * inventories of one project. Only the folders beside the inventories can then differ, and no other is listed.
 */
function listOwners(side: PlaySide, sharesProject: boolean): ReadonlyMap<string, Owner> {
  const { inventory, files, root, identify } = side;
  const { system } = files;
  const { inventoryFolders, extensions, readsVarsFiles, sops } = inventory.readSettings(undefined);
  const parents = [
    ...(sharesProject ? [] : walkOutsideRoles(files, root).varsParents),
    ...inventoryFolders.map((folder) => system.realPath(folder)),
  ];
  const owners = new Map<string, Owner>();
  // Ansible reads the folders only if `vars_plugins_enabled` has its usual plugin, or that of SOPS.
  const readParents = readsVarsFiles || sops ? parents : [];
  for (const folder of openVarsFolders(system, readParents, extensions, sops))
    for (const owner of new Set(folder.entries.map((entry) => folder.findOwner(entry))))
      owners.set(identify(join(folder.path, owner)), {
        kind: folder.kind,
        owner,
        parent: dirname(folder.path),
        side,
        paths: folder.findFiles(owner),
      });
  return owners;
}
