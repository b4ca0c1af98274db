/** Reads the `proxy_jump` of a transport. */
import { findEntry } from '../../formats/yaml/node.js';
import type { Name } from './inventory.js';
import { nameOf } from './read.js';
import { findField, type Transport, type TransportField } from './transport.js';

/** A host, `host_defaults` or a layer. */
interface TransportOwner {
  readonly transport: Transport | undefined;
}

/**
 * The host that `proxy_jump: {host: NAME}` names; undefined for a string, which is passed to ssh.
 */
export function jumpHostOf({ value }: Pick<TransportField, 'value'>): Name | undefined {
  const host = value.kind === 'map' ? findEntry(value, 'host')?.value : undefined;
  return host && nameOf(host);
}

/** The `proxy_jump` field of a transport, even if its value is null. */
export function ownJump({ transport }: TransportOwner): TransportField | undefined {
  return findField(transport, 'proxy_jump');
}
