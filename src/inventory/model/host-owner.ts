/** Helpers for messages about an entry of `hosts`, and about who wrote a part of its transport. */
import type { Span } from '../../base/source/source.js';
import type { HostRecord } from './host-source.js';
import type { HostDefinition } from './inventory.js';
import { settingsOf, type TransportLayer } from './transport.js';

/**
 * Returns a phrase such as "host `gena`". If the name is missing (which is reported elsewhere),
 * returns "a host without a name".
 */
export function describeHost({ name: { name }, entry }: HostDefinition): string {
  if (name === '' && entry?.each !== undefined) return `the entry for \`${entry.each.value}\``;
  return name === '' ? 'a host without a name' : `host \`${name}\``;
}

export function isAmendment({ entry }: HostDefinition): boolean {
  return entry !== undefined && (entry.amends ?? entry.amendsWritten) !== undefined;
}

/** A definition without what it has from defaults, tags and amendments. */
export function asWritten(definition: HostDefinition): HostDefinition {
  return definition.written ?? definition.amended?.original ?? definition;
}

/** What an entry of `hosts` says itself about the transport; undefined if it says nothing. */
export function transportLayerOf(entry: HostDefinition): TransportLayer | undefined {
  const { transport, optOut } = entry;
  const span = transport ?? optOut?.transport;
  if (span === undefined) return undefined;
  return isAmendment(entry)
    ? { owner: 'amendment', name: entry.entry?.amends?.value, transport, span }
    : { owner: 'host', transport, span };
}

/** All layers of a host's transport, lowest first. */
export function listTransportLayers(definition: HostDefinition): readonly TransportLayer[] {
  const entries = [asWritten(definition), ...(definition.amended?.by ?? [])];
  return [
    ...(definition.inherited ?? []),
    ...entries.flatMap((entry) => transportLayerOf(entry) ?? []),
  ];
}

/** The layer in which a part of a host's transport is written. */
export function findTransportLayer(
  definition: HostDefinition,
  span: Span,
): TransportLayer | undefined {
  return listTransportLayers(definition).findLast((layer) => isInLayer(span, layer));
}

/** A field that comes from an anchor lies outside the text of its transport. */
export function isInLayer(span: Span, layer: TransportLayer): boolean {
  const holds = ({ source, start, end }: Span): boolean =>
    span.source === source && span.start >= start && span.start <= end;
  return (
    holds(layer.span) ||
    settingsOf(layer.transport).some((field) => holds(field) || holds(field.value))
  );
}

/** Whether a span is in the transport of the host or of an amendment, and so is not inherited. */
export function isWrittenBy(definition: HostDefinition, span: Span): boolean {
  const owner = findTransportLayer(definition, span)?.owner;
  return owner === 'host' || owner === 'amendment';
}

/** Says in a message who wrote a part of a host's transport, such as "the transport of tag `eu`". */
export function describeTransportOwner(definition: HostDefinition, span: Span): string {
  const { owner, name = '' } = findTransportLayer(definition, span) ?? {};
  if (owner === 'tag') return `the transport of tag \`${name}\``;
  return owner === 'host_defaults' ? '`host_defaults`' : 'the transport';
}

/** The record that fills in a place of an `each` entry for this host, if there is one. */
export function findRecordAt(
  definition: HostDefinition,
  { source, start }: Span,
): HostRecord | undefined {
  return [definition, ...(definition.amended?.by ?? [])].find(
    ({ entry }) =>
      entry?.node.source === source && start >= entry.node.start && start < entry.node.end,
  )?.record;
}
