/** Searches the definitions of all inventories by name. */
import type { Span } from '../../base/source/source.js';
import type { InventoryIndex } from '../session/analysis.js';
import { shortName } from './lenses.js';
import type { NameKind } from './mentions.js';

export interface WorkspaceName {
  readonly name: string;
  readonly kind: NameKind;
  readonly span: Span;
  /** The short name of the first inventory that has the definition. */
  readonly inventory: string;
}

const maxSymbols = 500;

/**
 * Finds the definitions whose names contain the letters of `query` in order, ignoring case. The
 * best matches come first; in a tie, hosts come last. A definition shared by several inventories is
 * listed once.
 */
export function workspaceSymbols(
  query: string,
  inventories: readonly InventoryIndex[],
): readonly WorkspaceName[] {
  const matches = new Map<string, WorkspaceName & { readonly rank: number }>();
  for (const names of inventories) {
    const inventory = shortName(names.path);
    for (const { name, kind, span } of definitionsOf(names)) {
      const rank = rankOf(name.toLowerCase(), query.toLowerCase());
      if (rank === undefined || name === '' || name === '*') continue;
      const key = `${span.start} ${name} ${span.source.path}`;
      if (!matches.has(key))
        matches.set(key, { name, kind, span, inventory, rank: 2 * rank + Number(kind === 'host') });
    }
  }
  return [...matches.values()].sort((a, b) => a.rank - b.rank).slice(0, maxSymbols);
}

/**
 * Yields all definitions, including variables that are declared, composed, or set by the inventory
 * or a tag.
 */
function* definitionsOf(names: InventoryIndex): Generator<Omit<WorkspaceName, 'inventory'>> {
  yield* names.mentions().filter(({ isDefinition }) => isDefinition);
  for (const { variables, vars, tags, ansible } of names.definitions) {
    const layers = [vars, ...tags.map((tag) => tag.vars)];
    for (const entry of [...variables, ...layers.flatMap((layer) => layer?.entries ?? [])])
      yield { name: entry.key, kind: 'variable', span: entry };
    for (const composed of ansible.compose)
      yield { name: composed.name, kind: 'variable', span: composed };
  }
}

function rankOf(name: string, query: string): number | undefined {
  if (name === query) return 0;
  if (name.includes(query)) return name.startsWith(query) ? 1 : 2;
  let offset = 0;
  for (const letter of query) {
    offset = name.indexOf(letter, offset) + 1;
    if (offset === 0) return undefined;
  }
  return 3;
}
