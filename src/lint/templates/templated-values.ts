/**
 * Lists the values of an inventory that have templates, each with the hosts on which it wins over all other values of
 * the inventory. The rules on undefined variables and self-references start from these.
 */
import { findDecidingLayer } from '../../ansible/layers/fold.js';
import { findSpellings } from '../../ansible/layers/spellings.js';
import { containsTemplate } from '../../analysis/templates/convert-value.js';
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import { findEntry, type Entry, type MapNode } from '../../formats/yaml/node.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { LintedHosts } from '../inputs.js';
import type { HostLayers } from '../play-views.js';
import { isOfInventory } from '../plays/inventory-variables.js';

export interface TemplatedValue {
  /** Its name in Ansible. */
  readonly name: string;
  readonly entry: Entry;
  /**
   * The hosts on which it wins. A host is listed once for each folder of playbooks with its own `group_vars` or
   * `host_vars`.
   */
  readonly listHosts: () => readonly HostLayers[];
}

interface TemplatedValues {
  readonly values: readonly TemplatedValue[];
  /** The entry that gives a host its value, if there is one. */
  readonly findWinner: (host: HostLayers, name: string) => Entry | undefined;
  /** True if one map sets the variable for every host. */
  readonly isSetForAll: (name: string) => boolean;
}

export const listTemplated = oncePerObject(({ views, resolved }: LintedHosts): TemplatedValues => {
  const { nameInAnsible, nameInInventory } = findSpellings(resolved.inventory);
  const findWinner: TemplatedValues['findWinner'] = ({ layers }, name) => {
    const top = findDecidingLayer(layers, nameInInventory(name));
    const entry = top && findEntry(top.vars, nameInInventory(name));
    return entry?.value.kind === 'unset' ? undefined : entry;
  };
  const all = views.all.flatMap((view) => view.listHosts());
  const byMap = new Map<MapNode, { layer: Layer; hosts: HostLayers[] }>();
  for (const host of all)
    for (const layer of host.layers)
      memo(byMap, layer.vars, () => ({ layer, hosts: [] })).hosts.push(host);
  const values = [...byMap].flatMap(([vars, { layer, hosts }]) =>
    (isOfInventory(layer) && containsTemplate(vars) ? vars.entries : [])
      .filter(({ value }) => containsTemplate(value))
      .map((entry): TemplatedValue => {
        const name = nameInAnsible(entry.key);
        const wins = (host: HostLayers): boolean => findWinner(host, name) === entry;
        return { name, entry, listHosts: once(() => hosts.filter(wins)) };
      }),
  );
  const common = [...byMap].filter(([, { hosts }]) => hosts.length === all.length);
  const isSetForAll = (name: string): boolean =>
    common.some(([vars]) => findEntry(vars, nameInInventory(name)));
  return { values, findWinner, isSetForAll };
});
