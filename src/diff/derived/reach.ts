/**
 * Finds the variables that a change may reach through templates, from the names in their text. With `url: "http://{{
 * domain }}/"`, `url` is a *reader* of `domain`. Only the readers of a changed variable need to be evaluated. This may
 * find too many, but never too few.
 */
import { readsIn, type PlacedOpenRead } from '../../analysis/playbooks/file-reads.js';
import { containsTemplate } from '../../analysis/templates/convert-value.js';
import { memo } from '../../base/data/memo.js';
import type { MapNode, Node } from '../../formats/yaml/node.js';
import { variableName } from '../../inventory/model/safe-name.js';
import { isDerivedPath } from '../../inventory/resolve/control-path.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { transportVariables } from '../../inventory/resolve/transport.js';
import { entriesOf } from '../../formats/yaml/look-up.js';

/** For each name that a template may read, the variables that have such a template on some host. */
export type Readers = ReadonlyMap<string, ReadonlySet<string>>;

/** The key of the variables whose templates read nothing, such as `{{ 1 + 1 }}`. */
const nothing = '';

/** Whether a read goes through a template file, which may also read `hostvars` and `groups`. */
export function readsOtherHosts({ through }: PlacedOpenRead): boolean {
  return through === 'file';
}

/**
 * The reads of variables whose names a value does not spell out. A lookup plugin that is not known counts as reading
 * only its arguments, as nearly all do.
 */
export function listOpenReads(node: Node): readonly PlacedOpenRead[] {
  return readsIn(node)
    .listOpen()
    .filter(({ through }) => through !== 'plugin');
}

/** Indexes the templates of an inventory. It reads each map of variables once, however many hosts get it. */
export function findReaders({ inventory, hosts, ordinaryGroups }: ResolvedInventory): Readers {
  const readers = new Map<string, Set<string>>();
  const add = (key: string, value: Node): void => {
    // This tool generates a template for the path of the ssh socket of a jump host. It follows the route and the address
    // of the host, whose changes are reported themselves.
    if (!containsTemplate(value) || isDerivedPath(value)) return;
    const name = variableName(key, inventory.ansible);
    // A read with a computed name may mean any variable, so it counts as a read of `hostvars` or `vars`.
    const words = [
      ...readsIn(value).words(),
      ...listOpenReads(value).map((read) => (readsOtherHosts(read) ? 'hostvars' : 'vars')),
    ];
    for (const word of words.length > 0 ? words : [nothing])
      memo(readers, word, () => new Set<string>()).add(name);
  };
  const maps = new Set<MapNode | undefined>(inventory.vars);
  for (const tag of inventory.tags.values()) maps.add(tag.vars);
  for (const { host, files } of hosts) {
    maps.add(host.definition.vars);
    // The maps of a typed inventory are collected above, so only those from other files are added. An ordinary inventory
    // needs all layers of the host.
    const sources = ordinaryGroups === undefined ? files?.sources : files?.listLayers();
    for (const source of sources ?? []) if (typeof source !== 'string') maps.add(source.vars);
    for (const { name, value } of transportVariables(host)) add(name, value);
  }
  for (const map of maps) for (const { key, value } of entriesOf(map)) add(key, value);
  return readers;
}

/** Maps each variable that reads one of `names`, at any depth, to that name. */
export function followReaders(
  readers: Readers,
  names: Iterable<string>,
): ReadonlyMap<string, string> {
  const reached = new Map<string, string>();
  const visit = (name: string, root: string): void => {
    for (const reader of readers.get(name) ?? [])
      if (!reached.has(reader)) reached.set(reader, root);
  };
  for (const name of names) visit(name, name);
  // Iterating over a map includes the entries that are added meanwhile.
  for (const [name, root] of reached) visit(name, root);
  return reached;
}
