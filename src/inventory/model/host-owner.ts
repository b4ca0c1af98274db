/** Helpers for messages about an entry of `hosts`. */
import type { Span } from '../../base/source/source.js';
import type { HostRecord } from './host-source.js';
import type { HostDefinition } from './inventory.js';

/**
 * Returns a phrase such as "host `gena`". If the name is missing (which is reported elsewhere),
 * returns "a host without a name".
 */
export function describeHost({ name: { name }, entry }: HostDefinition): string {
  if (name === '' && entry?.each !== undefined) return `the entry for \`${entry.each.value}\``;
  return name === '' ? 'a host without a name' : `host \`${name}\``;
}

/** Whether a span is in the host's own transport rather than in `host_defaults`. */
export function isWrittenBy(definition: HostDefinition, span: Span): boolean {
  if (definition.amended?.by.some((amendment) => isWrittenBy(amendment, span))) return true;
  const { transport } = definition.written ?? definition.amended?.original ?? definition;
  return (
    span.source === transport?.source &&
    span.start >= transport.start &&
    span.start <= transport.end
  );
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
