/** Compares the `vars` that a service gives its roles. Their secrets are hidden like those of any variable. */
import type { Node } from '../../formats/yaml/node.js';
import type { Service } from '../../inventory/model/inventory.js';
import { roleVars } from '../../inventory/model/role-vars.js';
import { identical } from '../../inventory/resolve/unify.js';
import { nodeValue } from './compared-values.js';
import { actionOf, type Change } from '../model/model.js';

export function compareRoleVars(oldService: Service, newService: Service): Change[] {
  const [before, after] = [listValues(oldService), listValues(newService)];
  return [...new Map([...after, ...before])].flatMap(([id, { role, name }]): Change | [] => {
    const [old, current] = [before.get(id)?.value, after.get(id)?.value];
    if (old && current && identical(old, current)) return [];
    return {
      subject: 'service',
      action: actionOf(old, current),
      name: newService.name,
      keys: ['role_vars', role, name],
      old: old && { value: nodeValue(old, current, [name]), span: old },
      new: current && { value: nodeValue(current, old, [name]), span: current },
      hosts: undefined,
      cause: undefined,
    };
  });
}

interface RoleVariable {
  readonly role: string;
  readonly name: string;
  readonly value: Node;
}

function listValues({ components }: Service): ReadonlyMap<string, RoleVariable> {
  return new Map(
    [...roleVars(components)].flatMap(([role, { entries }]) =>
      entries.map(({ key: name, value }) => [`${role} ${name}`, { role, name, value }] as const),
    ),
  );
}
