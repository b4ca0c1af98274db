/** Lets a jump reach its host as Ansible does, if the `group_vars` or `host_vars` beside the inventory say how. */
import { memo, once } from '../../base/data/memo.js';
import type { Node } from '../../formats/yaml/node.js';
import { findConnection, usesSsh, type Setting } from '../model/connection.js';
import { isDisabled } from '../model/disabled-hosts.js';
import type { Host } from '../model/inventory.js';
import { jumpHostOf, ownJump } from '../model/jumps.js';
import {
  fixedText,
  type ReadConnection,
  type WrittenConnection,
  type WrittenVariable,
} from './connection-settings.js';
import type { HostBeside } from './values-beside.js';

/** Opens the variables files of these hosts, by name. The map is empty if the inventory has none beside it. */
export type ViewFiles = (hosts: readonly Host[]) => ReadonlyMap<string, HostBeside>;

/** The ssh arguments are not among these, since a file for all hosts often has the jump itself in them. */
const followed: ReadonlySet<Setting> = new Set(['address', 'port', 'user', 'keyFile']);

/** Returns a reader for the jump hosts among `hosts`. `taken` fills with the values that it gives from files. */
export function jumpHostReader(
  hosts: readonly Host[],
  read: ReadConnection,
  viewFiles: ViewFiles,
): { readonly read: ReadConnection; readonly taken: ReadonlySet<Node> } {
  const views = once(() => {
    const jumps = new Set(hosts.flatMap(({ definition }) => ownJump(definition) ?? []));
    const names = new Set([...jumps].map((jump) => jumpHostOf(jump)?.name));
    return viewFiles(hosts.filter(({ name }) => names.has(name)));
  });
  const taken = new Set<Node>();
  const connections = new Map<Host, WrittenConnection>();
  const readWithFiles = (host: Host): WrittenConnection => {
    const inInventory = read(host);
    const view = views().get(host.name);
    if (view === undefined) return inInventory;
    const find = (name: string): WrittenVariable | undefined => {
      const winner = view.findWinner(name);
      // No play has the `hostvars` of a disabled host.
      if (!winner?.file || (isDisabled(host) && fixedText(winner.value) === undefined))
        return inInventory.inTransport(name) ?? inInventory.inLayers(name);
      const { value, entry } = winner;
      return value.kind === 'null' ? undefined : { name, value, span: entry, layer: 'host' };
    };
    const withFiles = findConnection(find, ({ value }) => fixedText(value));
    if (!usesSsh(withFiles.plugin)) return inInventory;
    for (const setting of followed) {
      const value = withFiles.get(setting)?.value;
      if (value !== undefined && value !== inInventory.get(setting)?.value) taken.add(value);
    }
    return {
      ...inInventory,
      get: (setting) => (followed.has(setting) ? withFiles : inInventory).get(setting),
    };
  };
  return { read: (host) => memo(connections, host, readWithFiles), taken };
}
