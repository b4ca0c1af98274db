/** How Ansible connects to a host, with templates evaluated. */
import { findConnection, type Connection } from '../../inventory/model/connection.js';
import { valueReader, type HostValue } from '../../inventory/resolve/host-values.js';
import { valuesByAnsibleName } from '../../inventory/resolve/received-values.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { textOf } from '../../inventory/model/read.js';

/** Returns a function that gives a host's connection. An empty string hides a weaker alias. */
export function evaluatedConnections(
  resolved: ResolvedInventory,
): (host: ResolvedHost) => Connection<HostValue> {
  const read = valueReader(resolved);
  const names = new Set(resolved.names);
  const isEmpty = (host: ResolvedHost, name: string): boolean =>
    names.has(name) &&
    textOf(valuesByAnsibleName(host, resolved.inventory.ansible).get(name)) === '';
  // Callers usually read several settings of the same host in a row.
  let last: { readonly host: ResolvedHost; readonly connection: Connection<HostValue> } | undefined;
  const connect = (host: ResolvedHost): Connection<HostValue> =>
    findConnection(
      (name) => {
        const value = read(host, name);
        return value.kind !== 'absent' || isEmpty(host, name) ? value : undefined;
      },
      (value) => (value.kind === 'text' ? value.text : undefined),
    );
  return (host) => {
    if (last?.host !== host) last = { host, connection: connect(host) };
    return last.connection;
  };
}
