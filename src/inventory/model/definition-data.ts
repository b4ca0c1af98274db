/** The definition of a service as Ansible receives it: its components, and what only the role needs. */
import { componentData, type Data } from './component-data.js';
import type { Components } from './inventory.js';
import { literalRoleVars } from './role-vars.js';
import { serviceFiles } from './service-files.js';

/**
 * The first release of the role ignores fields that it does not know, and would write an unchecked file or stop a shared unit. It
 * cannot order this process, so it fails before any change, and prints the text. Later releases skip the entry.
 */
const olderRoleStop = [
  '_requires',
  { after: ['this service needs a newer role: run `inventory-script collection install`'] },
] as const;

/** Jinja that reads another file, unless by an absolute path. */
const readsFile =
  /\{%[-+]?\s*(?:include|import|from|extends)\b|\b(?:lookup|query|q)\(\s*["'](?:ansible\.builtin\.)?(?:file|template|ini|csvfile|fileglob|first_found|unvault)["'](?!\s*,\s*["']\/)/;

/** `source` is the declaring file, beside which templates find relative names. A definition that has no use for it stays without. */
export function definitionData(components: Components): Data {
  const data = componentData(components);
  if (needsNewerRole(components)) {
    const processes = new Map([...(data.processes as ReadonlyMap<string, Data>), olderRoleStop]);
    return { ...data, processes, ...literalRoleVars(components), source: components.path };
  }
  const hasRelativeNames = serviceFiles(components).some(({ config }) =>
    readsFile.test(config.template?.inline?.value ?? ''),
  );
  return hasRelativeNames ? { ...data, source: components.path } : data;
}

function needsNewerRole(components: Components): boolean {
  const { preTasks, roles = [], postTasks, processes } = components;
  return (
    (preTasks ?? roles[0] ?? postTasks) !== undefined ||
    processes.some(({ shared, unit }) => shared ?? /\.(?:timer|socket)$/.test(unit?.value ?? '')) ||
    serviceFiles(components).some(({ config }) => config.copy ?? config.absent ?? config.validate)
  );
}
