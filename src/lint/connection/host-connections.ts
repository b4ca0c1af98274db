/**
 * Works out how Ansible connects to a host: the connection plugin, and settings such as the address and the user, each with
 * the entry that sets it. It works for every kind of inventory, and evaluates no template.
 */
import { oncePerObject } from '../../base/data/memo.js';
import type { Entry, MapNode } from '../../formats/yaml/node.js';
import {
  findConnection,
  isConnectionVariable,
  type Connection,
} from '../../inventory/model/connection.js';
import { fixedText } from '../../inventory/resolve/connection-settings.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { HostLayers } from '../play-views.js';

/** A connection variable, in the highest layer that sets it. */
export interface ConnectionValue {
  readonly entry: Entry;
  readonly layer: Layer;
  /** The position of the layer among those of the host. A higher one wins. */
  readonly precedence: number;
}

interface HostConnection extends Connection<ConnectionValue> {
  /** Maps the names of the connection variables to their values. Those that are null or unset are omitted. */
  readonly values: ReadonlyMap<string, ConnectionValue>;
}

const listConnectionEntries = oncePerObject(({ entries }: MapNode): readonly Entry[] =>
  entries.filter(({ key }) => isConnectionVariable(key)),
);

export function readConnection({ layers }: HostLayers): HostConnection {
  const values = new Map<string, ConnectionValue>();
  for (const [precedence, layer] of layers.entries())
    for (const entry of listConnectionEntries(layer.vars))
      if (entry.value.kind === 'null' || entry.value.kind === 'unset') values.delete(entry.key);
      else values.set(entry.key, { entry, layer, precedence });
  const connection = findConnection(
    (name) => values.get(name),
    ({ entry }) => fixedText(entry.value),
  );
  return { ...connection, values };
}
