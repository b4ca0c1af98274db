/**
 * Lists the values of an inventory that have templates, such as `url: "https://{{ domain }}"` in `group_vars/web.yml`,
 * each with the hosts on which it wins over all other values of the inventory. The rules on undefined variables and
 * self-references start from these.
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
  /** The name under which Ansible sees the variable. It can differ from the key that the inventory writes. */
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
  // The `layers` of a host are the maps of variables that apply to it, lowest precedence first.
  const findWinner: TemplatedValues['findWinner'] = ({ layers }, name) => {
    const highestLayer = findDecidingLayer(layers, nameInInventory(name));
    const entry = highestLayer && findEntry(highestLayer.vars, nameInInventory(name));
    return entry?.value.kind === 'unset' ? undefined : entry;
  };
  const allHosts = views.all.flatMap((view) => view.listHosts());
  const hostsByMap = new Map<MapNode, { layer: Layer; hosts: HostLayers[] }>();
  for (const host of allHosts)
    for (const layer of host.layers)
      memo(hostsByMap, layer.vars, () => ({ layer, hosts: [] })).hosts.push(host);
  const values = [...hostsByMap].flatMap(([vars, { layer, hosts }]) =>
    // Maps that come from plays and roles, or that are generated, are left out.
    (isOfInventory(layer) && containsTemplate(vars) ? vars.entries : [])
      .filter(({ value }) => containsTemplate(value))
      .map((entry): TemplatedValue => {
        const name = nameInAnsible(entry.key);
        const wins = (host: HostLayers): boolean => findWinner(host, name) === entry;
        return { name, entry, listHosts: once(() => hosts.filter(wins)) };
      }),
  );
  const mapsOfAllHosts = [...hostsByMap].filter(
    ([, { hosts }]) => hosts.length === allHosts.length,
  );
  const isSetForAll = (name: string): boolean =>
    mapsOfAllHosts.some(([vars]) => findEntry(vars, nameInInventory(name)));
  return { values, findWinner, isSetForAll };
});
