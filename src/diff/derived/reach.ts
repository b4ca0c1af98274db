/**
 * Finds the variables that a change may reach through templates, from the names in their text:
 *
 *     domain: example.org               # changed
 *     url: "http://{{ domain }}/"       # a *reader* of `domain`
 *
 * Only the readers of a changed variable need to be evaluated. This may find too many, but never too few.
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

/**
 * The key of the variables whose templates read nothing, such as `{{ 1 + 1 }}`. With it, `Readers` has every variable
 * with a template, which the caller needs to show the results of one that is edited itself.
 */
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
    // `isDerivedPath` is the template that this tool generates for the ssh socket of a jump host. It depends only on
    // the host's route and address, whose changes are reported anyway.
    if (!containsTemplate(value) || isDerivedPath(value)) return;
    const name = variableName(key, inventory.ansible);
    // A read with a computed name may mean any variable, so it counts as a read of `hostvars` or `vars`.
    const readNames = [
      ...readsIn(value).words(),
      ...listOpenReads(value).map((read) => (readsOtherHosts(read) ? 'hostvars' : 'vars')),
    ];
    for (const readName of readNames.length > 0 ? readNames : [nothing])
      memo(readers, readName, () => new Set<string>()).add(name);
  };
  // An `inventory.yaml` of this tool has variables at its top, on its tags and on its hosts.
  const maps = new Set<MapNode | undefined>(inventory.vars);
  for (const tag of inventory.tags.values()) maps.add(tag.vars);
  for (const { host, files } of hosts) {
    maps.add(host.definition.vars);
    // For such an inventory, only the files of `group_vars` and `host_vars` remain to be added. For one in Ansible's
    // own formats, which has `ordinaryGroups`, all maps of the host are added.
    const sources = ordinaryGroups === undefined ? files?.sources : files?.listLayers();
    // A source that is a string only marks a stage of the precedence, such as `groups`, and has no map.
    for (const source of sources ?? []) if (typeof source !== 'string') maps.add(source.vars);
    // The variables for the connection, which this tool generates.
    for (const { name, value } of transportVariables(host)) add(name, value);
  }
  for (const map of maps) for (const { key, value } of entriesOf(map)) add(key, value);
  return readers;
}

/**
 * Maps each variable that reads one of `names`, at any depth, to that name: in the example above, `url` to `domain`.
 */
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
