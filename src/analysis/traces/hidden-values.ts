/**
 * Ansible sets some variables itself, and a task then does not see a value that the project gives the same name:
 *
 *     # group_vars/web.yml
 *     role_name: frontend    # hidden inside a role, where Ansible sets `role_name`
 *
 * This file keeps such hidden values out of what a play is said to see. A *layer* is one map of variables, like this
 * file of `group_vars`. An *own* name is one that Ansible sets.
 */
import { byCodePoint } from '../../base/data/order.js';
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { findDecidingLayer } from '../../ansible/layers/fold.js';
import { layersOf } from '../../ansible/layers/host-layers.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import {
  isHiddenByAnsible,
  isOwnName,
  listOwnNames,
  type Reader,
} from '../../ansible/layers/own-names.js';
import type { TaskScope } from '../playbooks/model.js';
import { readController } from '../templates/controller.js';
import { unknownAt } from '../templates/evaluate-value.js';
import { hasName } from '../templates/resolved-variables.js';
import { mapAt } from '../playbooks/nodes.js';
import { filterLayer, plainLayer } from '../plays/written-layers.js';

/**
 * Whether the layers set a variable, and Ansible's value hides it. `reader` is `role` for a task in a role, and `task`
 * for any other.
 */
function isHidden(
  inventory: OpenInventory,
  name: string,
  reader: Reader,
  layers: readonly Layer[],
): boolean {
  if (findDecidingLayer(layers, name) === undefined) return false;
  // Up to ansible-core 2.18, `omit` is a variable of Ansible too.
  return name === 'omit'
    ? readController(inventory.files.system, inventory.readSettings(undefined)).oldCore !==
        undefined
    : isHiddenByAnsible(name, reader, () => layers);
}

/** Whether a variable of Ansible's own may hide a value of this name. */
export function mayBeHidden(name: string): boolean {
  return isOwnName(name) || name === 'omit';
}

/** Adds Ansible's value as the top layer, if it hides a value of this variable. */
export function withOwnLayer(
  inventory: OpenInventory,
  layers: readonly Layer[],
  name: string,
  { play, use }: TaskScope,
): readonly Layer[] {
  if (!isHidden(inventory, name, use ? 'role' : 'task', layers)) return layers;
  const vars = mapAt(play.node, [[name, unknownAt(play.node, 'Ansible sets it')]]);
  return [...layers, { ...plainLayer('ansible', vars), combines: 'replace' }];
}

/** Removes from each host the values that a task outside roles does not see. `hidden` has their names. */
export function withoutHiddenValues(
  inventory: OpenInventory,
  outcome: Outcome<ResolvedInventory>,
): Outcome<ResolvedInventory> & { readonly hidden: readonly string[] } {
  const { value: view } = outcome;
  const candidates = [...listOwnNames(), 'omit']
    .filter((name) => view.hosts.some((host) => hasName(view, host, name)))
    .sort(byCodePoint);
  if (candidates.length === 0) return { ...outcome, hidden: [] };
  const hiddenOnAnyHost = new Set<string>();
  const hosts = view.hosts.map((host): ResolvedHost => {
    const layers = layersOf(host, view.inventory);
    const hidden = candidates.filter((name) => isHidden(inventory, name, 'task', layers));
    if (hidden.length === 0) return host;
    for (const name of hidden) hiddenOnAnyHost.add(name);
    const isVisible = (name: string): boolean => !hidden.includes(name);
    const listLayers = (): readonly Layer[] => layers.map((layer) => filterLayer(layer, isVisible));
    // A host lists its variables in three ways: those that `compose` gives, the merged ones, and layer by layer.
    return {
      ...host,
      composed: host.composed.filter(({ name }) => isVisible(name)),
      variables: () => host.variables().filter(({ name }) => isVisible(name)),
      ...(host.files && { files: { ...host.files, listLayers } }),
    };
  });
  return { ...outcome, value: { ...view, hosts }, hidden: [...hiddenOnAnyHost] };
}
