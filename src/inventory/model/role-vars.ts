/** The `vars` that services give their roles. */
import type { MapNode } from '../../formats/yaml/node.js';
import type { Components, Inventory } from './inventory.js';

/** By the name of the role. Its second entry in `roles` is `NAME#2`. Omits entries without any. */
export function roleVars({ roles = [] }: Components): ReadonlyMap<string, MapNode> {
  const counts = new Map<string, number>();
  return new Map(
    roles.flatMap(({ name, vars }) => {
      const count = (counts.get(name) ?? 0) + 1;
      counts.set(name, count);
      return vars?.entries.length ? [[count === 1 ? name : `${name}#${count}`, vars] as const] : [];
    }),
  );
}

/** The `vars` of the roles of all services. */
export function listRoleVars({ services }: Inventory): readonly MapNode[] {
  return [...services.values()].flatMap(({ components }) => [...roleVars(components).values()]);
}
