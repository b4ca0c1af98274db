/** What the definition of a tag and its amendments each say, for readers that need more than the merged tag. */
import type { Tag } from './inventory.js';
import type { TransportLayer } from './transport.js';

/** The definition of a tag, followed by its amendments. */
export function listTagEntries(tag: Tag): readonly Tag[] {
  return tag.amended === undefined ? [tag] : [tag.amended.original, ...tag.amended.by];
}

/** The transports of a tag's definition and of its amendments, lowest first. */
export function listTagTransports(tag: Tag): readonly TransportLayer[] {
  return listTagEntries(tag).flatMap(({ transportLayer }) => transportLayer ?? []);
}
