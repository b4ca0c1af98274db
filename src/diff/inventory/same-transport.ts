/**
 * Finds the hosts whose transport, which is how Ansible connects to them, is the same on both sides. Their connection
 * variables then need not be computed and compared.
 */
import type { Host } from '../../inventory/model/inventory.js';
import { hasFields, type Transport } from '../../inventory/model/transport.js';
import { isSameInOrder } from './key-order.js';
import type { Node } from '../../formats/yaml/node.js';
import type { HostPair } from './match-hosts.js';
import { areSameLists } from './pair-lists.js';

/** A conservative check: it may return false for transports that are in fact equal. */
export function sameTransport({ old: { host: old }, new: { host: current } }: HostPair): boolean {
  if (!sameImplied(old, current)) return false;
  const [before, after] = [old.definition.transport, current.definition.transport];
  if (before === undefined || after === undefined) return before === after;
  // The path of a key file is relative to the file that declares it, which may be a file with host defaults.
  return (
    before.source.path === after.source.path &&
    old.address === current.address &&
    sameNode(old.jump, current.jump) &&
    sameFields(before, after)
  );
}

/** Compares the connection variables that the hosts get without writing them in a transport. */
function sameImplied({ implied: before = [] }: Host, { implied: after = [] }: Host): boolean {
  return areSameLists(
    before,
    after,
    (old, current) => old.name === current.name && sameNode(old.value, current.value),
  );
}

function sameFields(before: Transport, after: Transport): boolean {
  if (before.type !== after.type) return false;
  if (hasFields(before) && hasFields(after))
    return areSameLists(
      before.fields,
      after.fields,
      (old, current) =>
        old.key === current.key &&
        sameNode(old.value, current.value) &&
        (old.key !== 'identity_file' || old.value.source.path === current.value.source.path),
    );
  if (before.type === 'plugin' && after.type === 'plugin')
    return sameNode(before.connection, after.connection) && sameNode(before.options, after.options);
  return true;
}

/** Whether two values are both missing, or are the same including the order of their keys. */
export function sameNode(before: Node | undefined, after: Node | undefined): boolean {
  return before && after ? isSameInOrder(before, after) : before === after;
}
