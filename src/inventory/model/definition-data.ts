/** The definition of a service as Ansible receives it: its components, and what only the role needs. */
import { holdsTemplate, mayBecomeTemplate } from '@inventory-script/jinja/template-markers';
import type { Node } from '../../formats/yaml/node.js';
import { mapParts } from '../../formats/yaml/walk.js';
import { componentData, roleVarsData, type Data } from './component-data.js';
import type { Components } from './inventory.js';
import { serviceFiles } from './service-files.js';

/** Jinja that reads another file, unless by an absolute path. */
const readsFile =
  /\{%[-+]?\s*(?:include|import|from|extends)\b|\b(?:lookup|query|q)\(\s*["'](?:ansible\.builtin\.)?(?:file|template|ini|csvfile|fileglob|first_found|unvault)["'](?!\s*,\s*["']\/)/;

/**
 * `source` is the declaring file. Templates find relative names beside it, and the role asks whether git-crypt protects it.
 * A definition that has no use for it stays without.
 */
export function definitionData(components: Components): Data {
  const data = componentData(components);
  if (hasTasksOrOptions(components))
    return { ...data, ...literalRoleVars(components), source: components.path };
  const needsSource = serviceFiles(components).some(
    ({ config: { template } }) =>
      template?.protectedText ?? readsFile.test(template?.inline?.value ?? ''),
  );
  return needsSource ? { ...data, source: components.path } : data;
}

function hasTasksOrOptions(components: Components): boolean {
  const { preTasks, roles = [], postTasks, processes } = components;
  return (
    (preTasks ?? roles[0] ?? postTasks) !== undefined ||
    processes.some(({ shared, unit }) => shared ?? /\.(?:timer|socket)$/.test(unit?.value ?? '')) ||
    serviceFiles(components).some(({ config }) => config.copy ?? config.absent ?? config.validate)
  );
}

/**
 * A definition must stay literal, because its templates may read what only the role defines.
 * `role_templates` has the paths of the strings that the role is to evaluate.
 */
function literalRoleVars(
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
