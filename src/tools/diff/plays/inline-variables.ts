/** The variables that ordinary sources set on each group, as in `[web:vars]`, whether or not the group has hosts. */
import { listUnconvertedFiles } from '../../../ansible/layers/open-inventory.js';
import { rankOfAll } from '../../../ansible/vars-files/precedence.js';
import type { MapNode } from '../../../formats/yaml/node.js';
import { readInventory, type PlaySide } from './play-side.js';
import { canCreate, listCreated, type Created } from '../../../ansible/playbooks/run-time.js';
import { mapBoth, type Both } from '../both.js';
import { findChangedInMaps } from './changed-names.js';
import { oncePerObject } from '../../../base/data/memo.js';
import { reachableFrom } from '../../../base/data/reachable.js';
import { haveSameText } from './changed-folders.js';

export function listInlineVariables({
  inventory,
}: PlaySide): ReadonlyMap<string, readonly MapNode[]> {
  const settings = inventory.readSettings(undefined);
  return new Map(
    (listUnconvertedFiles(inventory).length > 0 ? inventory.listGroups() : []).flatMap(
      ({ name }) => {
        const maps = inventory
          .listGroupLayers({ ...rankOfAll, name }, settings)
          .flatMap(({ kind, vars }) => (kind === 'group' && vars.entries.length > 0 ? vars : []));
        return maps.length === 0 ? [] : [[name, maps] as const];
      },
    ),
  );
}

export interface EditedGroup {
  readonly group: string;
  /** The variables that differ. */
  readonly names: readonly string[];
  /** The source that sets one of them. */
  readonly path: string;
  /** The `group_by` and `add_host` that may put a host into the group. This reads the playbooks. */
  readonly listFillers: () => readonly Created[];
}

/** The comparison of the inventories shows such an edit only if a member gets the value. A play can add other members. */
export const listEditedGroups = oncePerObject((sides: Both<PlaySide>): readonly EditedGroup[] => {
  const paths = mapBoth(sides, ({ inventory }) =>
    listUnconvertedFiles(inventory).map(({ path }) => path),
  );
  // After a conversion, tags have the values of the groups.
  const isConversion = sides.old.inventory.format !== sides.new.inventory.format;
  if (isConversion || haveSameText(sides, paths)) return [];
  const inline = mapBoth(sides, listInlineVariables);
  return [...new Set([...inline.old.keys(), ...inline.new.keys()])].flatMap((group) => {
    const maps = mapBoth(inline, (byGroup) => byGroup.get(group) ?? []);
    const names = findChangedInMaps(maps);
    const entry = [...maps.new, ...maps.old]
      .flatMap(({ entries }) => entries)
      .find(({ key }) => key === names[0]);
    const listFillers = (): readonly Created[] => findFillers(sides.new, group);
    return entry ? { group, names, path: entry.source.path, listFillers } : [];
  });
});

/** A host that joins a child also gets the variables of the group. */
function findFillers(side: PlaySide, group: string): readonly Created[] {
  const all = listCreated(side.plays().project).filter(({ kind }) => kind === 'group');
  if (all.length === 0) return [];
  const read = readInventory(side);
  const groups = [...reachableFrom([group], (name) => read.groups.get(name)?.children)];
  return all.filter((created) => created.isOpen || groups.some((name) => canCreate(created, name)));
}
