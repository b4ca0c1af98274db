/**
 * Turns a service of a typed inventory into a play, so that its roles and task files are analysed like those of a
 * playbook. The play has these tasks:
 *
 *     - include_tasks: {file: PRE_TASKS}
 *     - include_role: {name: ROLE}    # for each role
 *     - include_tasks: {file: POST_TASKS}
 */
import { dirname } from 'node:path';
import type { Node } from '../../formats/yaml/node.js';
import type { Service } from '../../inventory/model/inventory.js';
import { everything } from '../../inventory/resolve/select.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { type ServicePlay } from './model.js';
import { serviceVarsKey } from './roles.js';
import type { ResolvedHost } from '../../inventory/resolve/resolved-host.js';
import { textAt, listOf, mapOf } from './nodes.js';
import { resolveDeclared } from '../../base/source/path-from.js';

export function listServices(inventory: OpenInventory): readonly ServicePlay[] {
  if (inventory.loaded === undefined) return [];
  const { path, services } = inventory.loaded.inventory;
  const isPresent = (name: string, { services: assigned }: ResolvedHost): boolean =>
    assigned.some(
      ({ service, tagService }) => service.name === name && tagService.state === 'present',
    );
  return describeServices(path, [...services.values()], (name) =>
    inventory
      .select(everything)
      .value.hosts.flatMap((host) => (isPresent(name, host) ? host.host.name : [])),
  );
}

/** Omits the services that have neither roles nor task files. */
export function describeServices(
  inventoryPath: string,
  services: readonly Service[],
  listHosts: (service: string) => readonly string[],
): readonly ServicePlay[] {
  return services.flatMap((service): ServicePlay | [] => {
    const items = listTasks(service);
    if (items.length === 0) return [];
    return {
      name: service.name,
      node: mapOf(service, 'tasks', listOf(service, items)),
      folder: dirname(inventoryPath),
      importVars: [],
      service: { hosts: new Set(listHosts(service.name)) },
    };
  });
}

function listTasks({ components }: Service): readonly Node[] {
  const { preTasks, roles = [], postTasks } = components;
  const include = (file: typeof preTasks): readonly Node[] => {
    if (file === undefined) return [];
    const { span } = file;
    return [mapOf(span, 'include_tasks', mapOf(span, 'file', textAt(span, resolveDeclared(file))))];
  };
  return [
    ...include(preTasks),
    ...roles.map((role) => {
      const task = mapOf(role, 'include_role', mapOf(role, 'name', textAt(role, role.name)));
      const vars = role.vars ? mapOf(role.vars, serviceVarsKey, role.vars).entries : [];
      return { ...task, entries: [...task.entries, ...vars] };
    }),
    ...include(postTasks),
  ];
}
