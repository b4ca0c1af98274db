/** The words that follow the order of a tag, if the tag has a priority too. */
import type { Tag } from './inventory.js';

export function describePriority({ priority }: Pick<Tag, 'priority'>): string {
  return priority === undefined ? '' : `, priority ${priority}`;
}
