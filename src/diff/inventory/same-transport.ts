/** Finds hosts whose transports are the same on both sides, without computing their variables. */
import type { Host } from '../../inventory/model/inventory.js';
import { hasFields, type Transport } from '../../inventory/model/transport.js';
import { isSameInOrder } from './key-order.js';
import type { Node } from '../../formats/yaml/node.js';
import type { HostPair } from './match-hosts.js';

/** A conservative check: it may return false for transports that are in fact equal. */
export function sameTransport({ old, new: current }: HostPair): boolean {
  const [before, after] = [old.host.definition.transport, current.host.definition.transport];
  if (before === undefined || after === undefined)
    return before === after && sameImplied(old.host, current.host);
  // The path of a key file is relative to the file that declares it, which may be a file with host
  // defaults.
  return (
    before.source.path === after.source.path &&
    old.host.address === current.host.address &&
    sameNode(old.host.jump, current.host.jump) &&
    sameImplied(old.host, current.host) &&
    sameFields(before, after)
  );
}

function sameImplied({ implied: before = [] }: Host, { implied: after = [] }: Host): boolean {
  return (
    before.length === after.length &&
    before.every(
      ({ name, value }, index) =>
        name === after[index]?.name && sameNode(value, after[index].value),
    )
  );
}

function sameFields(before: Transport, after: Transport): boolean {
  if (before.type !== after.type) return false;
  if (hasFields(before) && hasFields(after)) {
    return (
      before.fields.length === after.fields.length &&
      before.fields.every(
        ({ key, value }, index) =>
          key === after.fields[index]?.key &&
          sameNode(value, after.fields[index].value) &&
          (key !== 'identity_file' || value.source.path === after.fields[index].value.source.path),
      )
    );
  }
  if (before.type === 'plugin' && after.type === 'plugin')
    return sameNode(before.connection, after.connection) && sameNode(before.options, after.options);
  return true;
}

export function sameNode(before: Node | undefined, after: Node | undefined): boolean {
  return before === undefined || after === undefined
    ? before === after
    : isSameInOrder(before, after);
}
