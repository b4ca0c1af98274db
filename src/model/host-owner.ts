/** Helpers for messages about an entry of `hosts`. */
import type { Span } from '../source/source.js';
import type { HostDefinition } from './inventory.js';

/**
 * Returns a phrase such as "host `gena`". If the name is missing (which is reported elsewhere),
 * returns "a host without a name".
 */
export function describeHost({ name: { name } }: HostDefinition): string {
  return name === '' ? 'a host without a name' : `host \`${name}\``;
}

/** Whether a span is in the host's own transport rather than in `host_defaults`. */
export function isWrittenBy(definition: HostDefinition, { source, start }: Span): boolean {
  const { transport } = definition.written ?? definition;
  return source === transport?.source && start >= transport.start && start <= transport.end;
}
