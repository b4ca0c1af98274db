/** Small questions about the `match` of tags, which need no reader of patterns. */
import type { Inventory, TagPattern } from './inventory.js';

export function hasPatterns({ tags }: Inventory): boolean {
  return [...tags.values()].some((tag) => tag.patterns !== undefined);
}

/** The pattern on one line. The items of a list are joined by commas. */
export function patternText({ texts }: TagPattern): string {
  return texts.map(({ value }) => value.trim().replace(/\s+/g, ' ')).join(', ');
}
