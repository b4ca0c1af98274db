/** Gives the programs of a source an environment without the inventory of the run that started them. */
import { chainVariable, readFetchChain } from '../environments/fetch-chain.js';
import { fileVariable } from '../environments/find-inventory.js';
import { overlay, type System } from '../../base/platform/system.js';
import { anchorPaths } from '../../inventory/host-sources/fetch-environment.js';

export function isolateFetch(system: System, inventory: string): System {
  const env = {
    ...system.env,
    ANSIBLE_INVENTORY: undefined,
    [fileVariable]: undefined,
    ...anchorPaths(system),
    // A cached output could be old, and would hide that a source leads back to its inventory.
    INVENTORY_SCRIPT_CACHE: '0',
    [chainVariable]: [...readFetchChain(system), system.realPath(inventory)].join('\n'),
  };
  return overlay(system, {
    env,
    run: (program, args, options) => system.run(program, args, { env, ...options }),
  });
}
