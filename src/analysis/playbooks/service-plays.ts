/** Describes the roles and task files of a service as a play, so that they count like those of a playbook. */
import { dirname } from 'node:path';
import { pathFrom } from '../../base/source/path-from.js';
import { spanOf, type Span } from '../../base/source/source.js';
import type { MapNode, Node } from '../../formats/yaml/node.js';
import type { Service } from '../../inventory/model/inventory.js';
import { everything } from '../../inventory/resolve/select.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import type { ServicePlay } from './model.js';
import { serviceVarsKey } from './roles.js';
import type { ResolvedHost } from '../../inventory/resolve/resolved-host.js';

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
      node: mapOf(service, 'tasks', { ...spanOf(service), kind: 'list', items }),
      folder: dirname(inventoryPath),
      importVars: [],
      service: { hosts: new Set(listHosts(service.name)) },
    };
  });
}

/** Each role is included privately. */
function listTasks({ components }: Service): readonly Node[] {
  const { preTasks, roles = [], postTasks } = components;
  const text = (span: Span, value: string): Node => ({ ...spanOf(span), kind: 'string', value });
  const include = (file: typeof preTasks): readonly Node[] =>
    file === undefined
      ? []
      : [
          mapOf(
            file.span,
            'include_tasks',
            mapOf(file.span, 'file', text(file.span, pathFrom(file.span.source, file.value))),
          ),
        ];
  return [
    ...include(preTasks),
    ...roles.map((role) => {
      const task = mapOf(role, 'include_role', mapOf(role, 'name', text(role, role.name)));
      const vars = role.vars ? mapOf(role.vars, serviceVarsKey, role.vars).entries : [];
      return { ...task, entries: [...task.entries, ...vars] };
    }),
    ...include(postTasks),
  ];
}

function mapOf(span: Span, key: string, value: Node): MapNode {
  return { ...spanOf(span), kind: 'map', entries: [{ ...spanOf(span), key, value }] };
}
