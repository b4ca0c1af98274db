/**
 * Finds the variables that a change may reach through templates, from the words in the templates
 * alone. It may find too many, but never too few, and saves evaluating all the others.
 */
import { containsTemplate, listTemplates } from '../../../ansible/templates/convert-value.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import type { MapNode, Node } from '../../../formats/yaml/node.js';
import { variableName } from '../../../inventory/model/safe-name.js';
import type { ResolvedInventory } from '../../../inventory/resolve/resolved-host.js';
import { transportVariables } from '../../../inventory/resolve/transport.js';

/** For each word in a template, the variables that have it on some host. */
export type Readers = ReadonlyMap<string, ReadonlySet<string>>;

export function listWords(template: string): readonly string[] {
  return template.match(/[\p{L}\p{N}_]+/gu) ?? [];
}

/** The words in the templates of a value. Plays, and the two sides, share most values. */
const listWordsIn = /* @__PURE__ */ oncePerObject((value: Node): readonly string[] => [
  ...new Set(listTemplates(value, []).flatMap(({ node }) => listWords(node.value))),
]);

/** Reads each map of variables once, however many hosts get it. */
export function findReaders({ inventory, hosts, ordinaryGroups }: ResolvedInventory): Readers {
  const readers = new Map<string, Set<string>>();
  const add = (key: string, value: Node): void => {
    if (!containsTemplate(value)) return;
    const name = variableName(key, inventory.ansible);
    for (const word of listWordsIn(value)) memo(readers, word, () => new Set<string>()).add(name);
  };
  const maps = new Set<MapNode | undefined>(inventory.vars);
  for (const tag of inventory.tags.values()) maps.add(tag.vars);
  for (const { host, files } of hosts) {
    maps.add(host.definition.vars);
    const sources = ordinaryGroups === undefined ? files?.sources : files?.listLayers();
    for (const source of sources ?? []) if (typeof source !== 'string') maps.add(source.vars);
    for (const { name, value } of transportVariables(host)) add(name, value);
  }
  for (const map of maps) for (const { key, value } of map?.entries ?? []) add(key, value);
  return readers;
}

/** The variables that read one of `names` at any depth, each with the name that it leads to. */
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
