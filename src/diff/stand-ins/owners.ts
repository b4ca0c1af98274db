/**
 * Lists the *owners* of variables: the groups and hosts that have files in `group_vars` or `host_vars`, and the groups
 * with variables in a static source. If the hosts of an inventory are not known, these say which groups and hosts
 * exist, and whose variables have changed.
 */
import { mapsOf } from '../../analysis/playbooks/fields.js';
import { openVarsFolders } from '../../inventory/vars-files/vars-folder.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { once } from '../../base/data/memo.js';
import type { Entry } from '../../formats/yaml/node.js';
import type { VarsKind } from '../../inventory/resolve/layer.js';
import { mapBoth, type Both } from '../model/both.js';
import { haveSameText } from '../plays/changed-folders.js';
import { findChangedInMaps } from '../plays/changed-names.js';
import type { PlaySide } from '../plays/play-side.js';
import { listInlineVariables } from '../plays/inline-variables.js';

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
  const files = (['new', 'old'] as const).flatMap((key) => {
    const { inventory, plays } = sides[key];
    const { inventoryFolders, extensions, sops } = inventory.readSettings(undefined);
    const parents = [
      ...inventoryFolders,
      ...plays().project.plays.map(({ folder }) => folder.path),
    ];
    return openVarsFolders(inventory.files.system, [...new Set(parents)], extensions, sops).flatMap(
      (folder) =>
        [...new Set(folder.entries.map((entry) => folder.findOwner(entry)))].flatMap((name) =>
          folder.findFiles(name).map((path) => ({ key, kind: folder.kind, name, path })),
        ),
    );
  });
  const inline = mapBoth(sides, listInlineVariables);
  const ofSources = [...inline.new.keys(), ...inline.old.keys()].map(
    (name) => ({ kind: 'group_vars', name }) as const,
  );
  const mentions = [...files, ...ofSources];
  return Array.from(
    groupedBy(mentions, ({ kind, name }) => `${kind} ${name}`).values(),
    (ofOwner) => {
      const [{ kind, name }] = ofOwner;
      const paths = mapBoth(sides, (_side, key) =>
        ofOwner.flatMap((file) => ('path' in file && file.key === key ? file.path : [])),
      );
      const inSources = mapBoth(inline, (byGroup) =>
        kind === 'group_vars' ? (byGroup.get(name) ?? []) : [],
      );
      const listMaps = mapBoth(paths, (list, key) =>
        once(() => [
          ...inSources[key],
          ...list.flatMap((path) => mapsOf(sides[key].plays().project.files.parseIf(path).root)),
        ]),
      );
      const hasChanged = !haveSameText(sides, paths) || findChangedInMaps(inSources).length > 0;
      return {
        kind,
        name,
        paths,
        hasChanged,
        changedNames: hasChanged ? findChangedInMaps(mapBoth(listMaps, (list) => list())) : [],
        listEntries: () => listMaps.new().flatMap(({ entries }) => entries),
      };
    },
  );
}

/** The variables of the group `all` on the new side. */
export function listEntriesOfAll(owners: readonly Owner[]): readonly Entry[] {
  return (
    owners.find(({ kind, name }) => kind === 'group_vars' && name === 'all')?.listEntries() ?? []
  );
}
