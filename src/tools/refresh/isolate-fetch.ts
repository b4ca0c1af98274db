/** Gives the programs of a source an environment without the inventory of the run that started them. */
import { delimiter, resolve } from 'node:path';
import { chainVariable, readFetchChain } from '../discover/fetch-chain.js';
import { fileVariable } from '../discover/find-inventory.js';
import { overlay, type System } from '../../base/platform/system.js';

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

const pathVariables =
  /^ANSIBLE_(?:CONFIG|HOME|VAULT_PASSWORD_FILE|COLLECTIONS_PATHS?|(?:INVENTORY|FILTER|TEST|LOOKUP)_PLUGINS)$/;

/** Makes the paths in Ansible's variables absolute, since the program runs in another folder. */
function anchorPaths({ env, cwd }: System): System['env'] {
  const anchor = (path: string): string => (/^[^~${]/.test(path) ? resolve(cwd, path) : path);
  return Object.fromEntries(
    Object.entries(env)
      .filter(([name]) => pathVariables.test(name))
      .map(([name, value]) => [name, value?.split(delimiter).map(anchor).join(delimiter)]),
  );
}
