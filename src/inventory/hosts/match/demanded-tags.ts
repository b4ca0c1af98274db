/** Finds the tags that every host has which the `match` of a tag selects, such as `web` and `eu` for `web:&eu`. */
import type { Inventory, Tag, TagPattern } from '../../model/inventory.js';
import { readMatch } from '../../patterns/read-match.js';

/** Empty for a tag without `match`. */
export function listDemandedTags({ patterns = [] }: Tag, tags: Inventory['tags']): string[] {
  const [first = [], ...others] = patterns.map(listDemandedNames);
  return [...new Set(first)].filter(
    (name) => tags.has(name) && others.every((names) => names.includes(name)),
  );
}

function listDemandedNames(pattern: TagPattern): readonly string[] {
  const read = readMatch(pattern);
  const terms = read.ok ? read.value : [];
  const hasOneStart = terms.filter(({ sign }) => sign === '').length === 1;
  return terms
    .filter(({ sign }) => sign === '&' || (sign === '' && hasOneStart))
    .map(({ value }) => value);
}
