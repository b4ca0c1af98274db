/** An inventory that defines nothing. */
import { buildAnsible } from './build-ansible.js';
import type { Inventory } from './inventory.js';

export function createEmptyInventory(path: string): Inventory {
  return {
    path,
    vars: [],
    defaults: [],
    hosts: [],
    tags: new Map(),
    services: new Map(),
    secretSources: new Map(),
    upstreams: [],
    exports: [],
    ansible: buildAnsible(undefined),
  };
}
