/** Drops repeats, such as the findings that a rule makes once for each folder of playbooks. */
import { groupedBy } from '../base/data/grouped-by.js';

/** Keeps the first of the items that have the same key. */
export function firstOfEach<T>(items: Iterable<T>, keyOf: (item: T) => unknown): T[] {
  return Array.from(groupedBy(items, keyOf).values(), ([first]) => first);
}
