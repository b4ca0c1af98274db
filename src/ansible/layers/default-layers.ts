/** The `defaults` of a typed inventory, as the maps that Ansible would read inline. */
import { findEntry, type Entry, type MapNode } from '../../formats/yaml/node.js';
import type { Inventory } from '../../inventory/model/inventory.js';
import { variableName } from '../../inventory/model/safe-name.js';
import { listTagEntries } from '../../inventory/model/tag-entries.js';
import type { GroupDefaults } from '../../inventory/resolve/defaults.js';
import { identical } from '../../inventory/resolve/unify.js';

/**
 * Returns one map for each file or amendment, lowest first, with Ansible's names. The last one that has a variable has
 * its combined value. The others keep only what that value replaces, so that it can be shown as a loser.
 */
export function splitDefaults(inventory: Inventory, { tag, vars }: GroupDefaults): MapNode[] {
  const written = tag
    ? listTagEntries(tag).flatMap(({ defaults }) => defaults ?? [])
    : inventory.defaults;
  const entries = written.map((): Entry[] => []);
  for (const { key, value } of vars.entries) {
    const name = variableName(key, inventory.ansible);
    const setters = written.map((map) => findEntry(map, key));
    const exact = setters.findLastIndex((entry) => entry?.value === value);
    const top = exact >= 0 ? exact : setters.findLastIndex((entry) => entry !== undefined);
    for (const [index, entry] of setters.slice(0, top + 1).entries()) {
      if (entry === undefined) continue;
      const isMerged = entry.value.kind === 'map' && value.kind === 'map';
      if (index === top) entries[index]?.push({ ...entry, key: name, value });
      else if (!isMerged && !identical(entry.value, value))
        entries[index]?.push({ ...entry, key: name });
    }
  }
  return written.map((map, index) => ({ ...map, entries: entries[index] ?? [] }));
}
