/** Finds the groups and hosts whose files differ in any `group_vars` or `host_vars` folder of a project. */
import { dirname, join } from 'node:path';
import { openVarsFolders } from '../../inventory/vars-files/vars-folder.js';
import { decodeLeniently } from '../../base/source/decode.js';
import type { VarsKind } from '../../inventory/resolve/layer.js';
import { mapBoth, type Both } from '../model/both.js';
import type { PlaySide } from './play-side.js';
import { walkOutsideRoles } from '../../analysis/playbooks/project-walk.js';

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
  const isShared =
    sides.old.inventory.files === sides.new.inventory.files && sides.old.root === sides.new.root;
  const owners = mapBoth(sides, (side) => listOwners(side, isShared));
  return [...new Map([...owners.old, ...owners.new])].flatMap(
    ([id, { kind, owner, parent, side }]) => {
      const paths = mapBoth(owners, (own) => own.get(id)?.files ?? []);
      return haveSameText(sides, paths) ? [] : { kind, owner, parent, side, paths };
    },
  );
}

export function haveSameText(sides: Both<PlaySide>, paths: Both<readonly string[]>): boolean {
  const texts = mapBoth(sides, (side, key) => paths[key].map((path) => readText(side, path)));
  return (
    texts.old.length === texts.new.length &&
    texts.old.every((text, index) => text === texts.new[index])
  );
}

function readText({ inventory }: PlaySide, path: string): string | undefined {
  const source = inventory.files.read(path);
  if (source.ok) return source.value.text;
  const read = inventory.files.system.readFile(path);
  return 'bytes' in read ? decodeLeniently(read.bytes) : undefined;
}

type Owner = Omit<OwnerFiles, 'paths'> & { readonly files: readonly string[] };

/** If both sides are in the same project, only the folders beside the inventories can differ. */
function listOwners(side: PlaySide, isShared: boolean): ReadonlyMap<string, Owner> {
  const { inventory, root, identify } = side;
  const { system } = inventory.files;
  const { inventoryFolders, extensions, readsVarsFiles, sops } = inventory.readSettings(undefined);
  const parents = [
    ...(isShared ? [] : walkOutsideRoles(inventory.files, root).varsParents),
    ...inventoryFolders.map((folder) => system.realPath(folder)),
  ];
  const owners = new Map<string, Owner>();
  for (const folder of openVarsFolders(
    system,
    readsVarsFiles || sops ? parents : [],
    extensions,
    sops,
  ))
    for (const owner of new Set(folder.entries.map((entry) => folder.findOwner(entry))))
      owners.set(identify(join(folder.path, owner)), {
        kind: folder.kind,
        owner,
        parent: dirname(folder.path),
        side,
        files: folder.findFiles(owner),
      });
  return owners;
}
