/**
 * The `localhost` that Ansible makes up if the inventory has none. It is in no group, but gets the values of
 * `all` and its `host_vars`. Only a play that names it runs on it.
 */
import { once } from '../../base/data/memo.js';
import { startOf } from '../../base/source/source.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { everything } from '../../inventory/resolve/select.js';
import type { OpenInventory } from '../layers/open-inventory.js';
import { viewAsPlay } from '../layers/play-view.js';
import { createLoneSelector } from './members.js';

const name = 'localhost';

/** Returns the inventory itself unless `host` is that host. */
export function addIfImplicit(inventory: OpenInventory, host: string): OpenInventory {
  const isImplicit = host === name && !inventory.listHosts().includes(host);
  return isImplicit ? withImplicitLocalhost(inventory) : inventory;
}

/** Selecting that host alone gives it. Any other selection is as before. */
function withImplicitLocalhost(listed: OpenInventory): OpenInventory {
  const span = startOf({ path: '', name: 'the implicit localhost', text: '' });
  const value = { ...span, kind: 'string', value: 'local' } as const;
  const entries = [{ ...span, key: 'ansible_connection', value }];
  const own: Layer = {
    kind: 'ansible',
    name: undefined,
    order: undefined,
    combines: 'replace',
    rank: { group: undefined },
    vars: { ...span, kind: 'map', entries },
  };
  const whole = once(() => listed.select(everything).value);
  const inventory: OpenInventory = {
    ...listed,
    format: 'ansible',
    loaded: undefined,
    implicitHost: name,
    select(selection) {
      if (selection.hosts[0] !== name) return listed.select(selection);
      const names = [...new Set([...whole().names, 'ansible_connection'])];
      return viewAsPlay(inventory, createLoneSelector(name, names)(everything).value);
    },
    listLayersForMembers: undefined,
    listHostLayers: (host, files) =>
      host.host.name === name ? { host: [own] } : listed.listHostLayers(host, files),
  };
  return inventory;
}
