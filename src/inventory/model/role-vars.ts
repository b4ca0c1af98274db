/** The `vars` that services give their roles, as `show` prints them and as Ansible receives them. */
import { holdsTemplate, mayBecomeTemplate } from '@inventory-script/jinja/template-markers';
import type { MapNode, Node } from '../../formats/yaml/node.js';
import { collectFromNodes, mapParts } from '../../formats/yaml/walk.js';
import type { Data } from './component-data.js';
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

/** A variable is unknown as a whole if any part of it is. */
export function roleVarsData(
  components: Components,
  convert: (value: Node, path: readonly string[]) => Node = (value) => value,
): Data | undefined {
  const all = [...roleVars(components)].map(([role, { entries }]): [string, Data] => [
    role,
    new Map(
      entries.map(({ key, value }) => [
        key,
        { special: findUnknown(value) ?? convert(value, [role, key]) },
      ]),
    ),
  ]);
  return all.length === 0 ? undefined : new Map(all);
}

function findUnknown(value: Node): Node | undefined {
  return collectFromNodes([value], (node) => (node.kind === 'unknown' ? node : undefined))[0];
}

/**
 * A definition must stay literal, because its templates may read what only the role defines.
 * `role_templates` has the paths of the strings that the role is to evaluate.
 */
export function literalRoleVars(
  components: Components,
): Readonly<Record<'role_templates' | 'role_vars', Data | undefined>> {
  const templates: (readonly string[])[] = [];
  const protect = (node: Node, path: readonly string[]): Node => {
    const keyAt = (index: number): string =>
      (node.kind === 'map' ? node.entries[index]?.key : undefined) ?? String(index);
    if (node.kind !== 'string')
      return mapParts(node, (part, index) => protect(part, [...path, keyAt(index)]));
    if (!mayBecomeTemplate(node.value)) return node;
    if (holdsTemplate(node.value)) templates.push(path);
    return { ...node, kind: 'unsafe' };
  };
  const vars = roleVarsData(components, protect);
  return { role_templates: templates.length === 0 ? undefined : templates, role_vars: vars };
}
