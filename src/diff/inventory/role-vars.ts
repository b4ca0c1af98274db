/** Compares the `vars` that a service gives its roles. Their secrets are hidden like those of any variable. */
import type { Node } from '../../formats/yaml/node.js';
import type { Service } from '../../inventory/model/inventory.js';
import { roleVars } from '../../inventory/model/role-vars.js';
import { identical } from '../../inventory/resolve/unify.js';
import type { Change } from '../model/model.js';
import { mapBoth, type Both } from '../model/both.js';
import { createChange, toAspects } from './create-change.js';
import { isOnBothSides, pairByKey, latestOf } from './pair-lists.js';

export function compareRoleVars(services: Both<Service>): Change[] {
  const variables = mapBoth(services, indexVariables);
  return pairByKey(variables).flatMap(([, pair]) => {
    const { role, name } = latestOf(pair);
    const values = mapBoth(pair, (variable) => variable?.value);
    if (isOnBothSides(values) && identical(values.old, values.new)) return [];
    return createChange(
      'service',
      services.new.name,
      ['role_vars', role, name],
      toAspects(values, [name]),
    );
  });
}

interface RoleVariable {
  readonly role: string;
  readonly name: string;
  readonly value: Node;
}

/** The variables of all roles of a service. Each key joins the name of the role and that of the variable. */
function indexVariables({ components }: Service): ReadonlyMap<string, RoleVariable> {
  return new Map(
    [...roleVars(components)].flatMap(([role, { entries }]) =>
      entries.map(({ key: name, value }) => [`${role} ${name}`, { role, name, value }] as const),
    ),
  );
}
