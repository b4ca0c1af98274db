/**
 * Names the variable that holds a service's definition:
 * `inventory_service_<name>_<digest of the definition>` (`docs/services.md`, "A role of your
 * own"). Ansible merges the `service_<name>` groups of several inventories, including their
 * variables. The digest keeps different definitions apart, and gives equal definitions the same
 * name everywhere.
 */
import { memo } from '../../base/data/memo.js';
import { shortHash } from '../../base/data/short-hash.js';
import type { Service } from './inventory.js';
import { dataToJson } from './json.js';
import { safeName } from './safe-name.js';
import { definitionData } from './definition-data.js';

/** The prefix of every definition variable. */
export const definitionPrefix = 'inventory_service_';

const names = new WeakMap<Service, string>();

export function definitionVariable(service: Service): string {
  return memo(names, service, ({ name, components }) => {
    const style = { unit: '', redact: false, markTemplates: true };
    const digest = shortHash(dataToJson(definitionData(components), style, ''));
    return `${plainVariable(name)}_${digest.toString(16).padStart(8, '0')}`;
  });
}

/**
 * Every name under which hosts get the definition. The name without a digest is convenient in plays
 * and expressions, but if several inventories define the service, the last one wins on all hosts.
 * It holds a copy: a template that points to the other name loses unsafe marks up to ansible-core 2.18.
 */
export function definitionVariables(service: Service): readonly string[] {
  return [plainVariable(service.name), definitionVariable(service)];
}

function plainVariable(name: string): string {
  return safeName(definitionPrefix + name);
}
