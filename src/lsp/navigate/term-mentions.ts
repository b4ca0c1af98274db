/** The names of tags and hosts in the `match` of a tag. */
import { entriesOf, itemsOf, nodeAt } from '../../formats/yaml/look-up.js';
import type { MapNode, Node } from '../../formats/yaml/node.js';
import { isWildcard } from '../../inventory/patterns/read-match.js';
import type { Term } from '../../inventory/patterns/terms.js';
import { readWrittenTerms } from '../../inventory/patterns/written-terms.js';
import type { Mention } from './mentions.js';

/**
 * Lists the names in the patterns of a file. `tags` are the names of the tags in all files, and any other name stands
 * for a host.
 */
export function findTermMentions(
  root: MapNode,
  scope: string,
  tags: ReadonlySet<string>,
): readonly Mention[] {
  return entriesOf(nodeAt(root, 'tags'))
    .flatMap(({ value }) => nodeAt(value, 'match') ?? [])
    .flatMap(listNames)
    .map(({ value: name, span }) => ({
      kind: tags.has(name) ? 'tag' : 'host',
      name,
      scope,
      span,
      isDefinition: false,
      value: undefined,
    }));
}

/** Finds the names even if another term of the pattern is broken. */
function listNames(pattern: Node): readonly Term[] {
  return [pattern, ...itemsOf(pattern)]
    .flatMap((span) =>
      span.kind === 'string' ? readWrittenTerms({ value: span.value, span }) : [],
    )
    .filter((term) => term.value !== '' && term.value !== 'all' && !isWildcard(term));
}
