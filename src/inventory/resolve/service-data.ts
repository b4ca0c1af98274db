/** `inventory_services`: the services of a host as Ansible and expressions see them. */
import type { Data } from '../model/component-data.js';
import { definitionVariable } from '../model/definition-variable.js';
import type { Inventory } from '../model/inventory.js';
import type { Assignment } from './services.js';
import { rolesFolder } from '../model/service-files.js';

export function servicesData(services: readonly Assignment[], inventory: Inventory): Data {
  return services.map((service) => serviceData(service, inventory));
}

/** One item of `inventory_services`. */
export function serviceData(
  { service, tagService }: Assignment,
  inventory: Inventory,
): Readonly<Record<string, string | number | undefined>> {
  return {
    definition: inventory.ansible.serviceGroups ? definitionVariable(service) : undefined,
    name: service.name,
    order: service.order ?? 0,
    roles_folder: service.components.roles?.length ? rolesFolder(inventory.path) : undefined,
    state: tagService.state,
  };
}
