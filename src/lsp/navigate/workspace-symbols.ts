/** Searches the definitions of all inventories, and the variables of projects, by name. */
import type { Definition } from '../../analysis/search/definitions.js';
import { memo } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import type { InventoryIndex } from '../session/analysis.js';
import { shortName } from './lenses.js';
import type { NameKind } from './mentions.js';

export interface WorkspaceName {
  readonly name: string;
  readonly kind: NameKind;
  readonly span: Span;
  /** The short name of the first inventory that has the definition, or else its file. */
  readonly owner: string;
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
  variables: readonly Definition[],
): readonly WorkspaceName[] {
  const matches = new Map<string, WorkspaceName & { readonly rank: number }>();
  const add = ({ name, kind, span }: Omit<WorkspaceName, 'owner'>, owner: string): void => {
    const rank = rankOf(name.toLowerCase(), query.toLowerCase());
    if (rank === undefined || name === '' || name === '*') return;
    const key = `${span.start} ${name} ${span.source.path}`;
    memo(matches, key, () => ({
      name,
      kind,
      span,
      owner,
      rank: 2 * rank + Number(kind === 'host'),
    }));
  };
  for (const names of inventories) {
    const owner = shortName(names.path);
    for (const definition of definitionsOf(names)) add(definition, owner);
  }
  const typed = new Set(
    inventories.flatMap(({ drafts }) => drafts.map(({ source }) => source.path)),
  );
  for (const { name, key, span } of variables)
    if (!typed.has(span.source.path))
      add({ name, kind: 'variable', span: key ?? span }, span.source.name);
  return [...matches.values()].sort((a, b) => a.rank - b.rank).slice(0, maxSymbols);
}

/**
 * Yields all definitions, including variables that are declared, composed, or set by the inventory
 * or a tag.
 */
function* definitionsOf(names: InventoryIndex): Generator<Omit<WorkspaceName, 'owner'>> {
  yield* names.mentions().filter(({ isDefinition }) => isDefinition);
  for (const { variables, vars, defaults, tags, ansible } of names.definitions) {
    const layers = [vars, defaults, ...tags.flatMap((tag) => [tag.vars, tag.defaults])];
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
