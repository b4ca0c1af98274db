/**
 * Lists the *owners* of variables: the groups and hosts that have files in `group_vars` or `host_vars`, and the groups
 * with variables in a static source. If the hosts of an inventory are not known, these say which groups and hosts
 * exist, and whose variables have changed.
 */
import { mapsOf } from '../../analysis/playbooks/fields.js';
import { openVarsFolders } from '../../inventory/vars-files/vars-folder.js';
import { once, memo } from '../../base/data/memo.js';
import type { Entry } from '../../formats/yaml/node.js';
import type { VarsKind } from '../../inventory/resolve/layer.js';
import { mapBoth, type Both } from '../model/both.js';
import { haveSameText } from '../plays/changed-folders.js';
import { findChangedInMaps } from '../plays/changed-names.js';
import { type PlaySide, parseOn } from '../plays/play-side.js';
import { listInlineVariables } from '../plays/inline-variables.js';
import { isSpareYaml } from '../../ansible/files/path-kind.js';
import { entriesOf } from '../../formats/yaml/look-up.js';

export interface Owner {
  readonly kind: VarsKind;
  readonly name: string;
  /** Its variables files on each side. */
  readonly paths: Both<readonly string[]>;
  readonly hasChanged: boolean;
  /** The names of its variables that have changed. Empty if its changed files are encrypted. */
  readonly changedNames: readonly string[];
  /** Its variables on the new side. */
  readonly listEntries: () => readonly Entry[];
}

/** Only the folders beside the inventory and beside a playbook count, since Ansible reads no others. */
export function listOwners(sides: Both<PlaySide>): readonly Owner[] {
  const owners = new Map<
    string,
    Pick<Owner, 'kind' | 'name'> & { readonly paths: Both<string[]> }
  >();
  const addOwner = (kind: VarsKind, name: string): Both<string[]> =>
    memo(owners, `${kind} ${name}`, () => ({ kind, name, paths: { old: [], new: [] } })).paths;
  for (const side of ['new', 'old'] as const) {
    const { inventory, project } = sides[side];
    const { inventoryFolders, extensions, sops } = inventory.readSettings(undefined);
    const parents = new Set([
      ...inventoryFolders,
      ...project().plays.map(({ folder }) => folder.path),
    ]);
    for (const folder of openVarsFolders(inventory.files.system, [...parents], extensions, sops))
      for (const name of new Set(folder.entries.map((entry) => folder.findOwner(entry))))
        if (!isSpareYaml(name))
          for (const path of folder.findFiles(name)) addOwner(folder.kind, name)[side].push(path);
  }
  // The variables that the sources themselves give to groups, as in `[web:vars]`.
  const inline = mapBoth(sides, listInlineVariables);
  for (const group of [...inline.new.keys(), ...inline.old.keys()]) addOwner('group_vars', group);
  return [...owners.values()].map(({ kind, name, paths }) => {
    const inlineMaps = mapBoth(inline, (byGroup) =>
      kind === 'group_vars' ? (byGroup.get(name) ?? []) : [],
    );
    // The files are only parsed if they have changed, or if their variables are asked for.
    const listMaps = mapBoth(paths, (ofSide, side) =>
      once(() => [
        ...inlineMaps[side],
        ...ofSide.flatMap((path) => mapsOf(parseOn(sides[side], path))),
      ]),
    );
    const hasChanged = !haveSameText(sides, paths) || findChangedInMaps(inlineMaps).length > 0;
    return {
      kind,
      name,
      paths,
      hasChanged,
      changedNames: hasChanged ? findChangedInMaps(mapBoth(listMaps, (list) => list())) : [],
      listEntries: () => listMaps.new().flatMap(entriesOf),
    };
  });
}

/** The variables of the group `all` on the new side. */
export function listEntriesOfAll(owners: readonly Owner[]): readonly Entry[] {
  return (
    owners.find(({ kind, name }) => kind === 'group_vars' && name === 'all')?.listEntries() ?? []
  );
}
