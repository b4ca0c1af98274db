/** Decides which of the values of a variable can break a condition, if there are several. */
import type { Definition } from '../../../ansible/analysis/definitions.js';
import { maxOf } from '../../../base/data/arrays.js';
import { isBroken, limited, type Possible } from './possible-types.js';

/** The kinds of values that apply wherever the task runs, and that are meant to replace others. */
const ranks: ReadonlyMap<Definition['kind'], number> = new Map([
  ['group_vars', 2],
  ['inventory', 2],
  ['host_vars', 3],
  ['role_vars', 4],
  ['include_vars', 4],
  ['role_params', 4],
  ['role_entry_vars', 4],
] as const);

const rankOfAll = 1;

function rankOf({ kind, owner }: Definition): number {
  if (kind === 'role_defaults') return 0;
  if (kind === 'set_fact' || kind === 'register') return 6;
  return kind === 'group_vars' && owner === 'all' ? rankOfAll : (ranks.get(kind) ?? 5);
}

/**
 * The strongest values come first. If some may be booleans, another counts only if it is meant to
 * replace them, and none of them outranks it. The values in `replaced` only keep an edit from being offered.
 */
export function weighValues(
  definitions: readonly Definition[],
  replaced: readonly Definition[],
  read: (definition: Definition) => readonly Possible[],
): readonly Possible[] {
  if (definitions.length === 0) return [{ type: 'undefined' }];
  const values = definitions
    .map((one) => ({ kind: one.kind, rank: rankOf(one), possibles: read(one) }))
    .sort((a, b) => b.rank - a.rank);
  const sound = values.filter(
    ({ possibles }) => !possibles.some((one) => isBroken(one) || one.type === 'undefined'),
  );
  const hasForAll = values.some(({ rank }) => rank === rankOfAll);
  const minRank = maxOf([hasForAll ? rankOfAll : 0, ...sound.map(({ rank }) => rank)]);
  const lose = (one: Possible): Possible => ({ ...one, mayLose: true });
  const weighed = values.flatMap(({ kind, rank, possibles }) => {
    const replaces = sound.length === 0 || ranks.has(kind) || possibles.some((one) => one.isFlag);
    if (kind === 'file' || rank < minRank || !replaces) return possibles.map(lose);
    // A stronger value may fill an empty one wherever it matters.
    const isStrongest = rank === values[0]?.rank;
    return possibles.map((one) =>
      isStrongest || one.isTrue ? one : { ...one, isTrue: undefined },
    );
  });
  return limited([...weighed, ...replaced.flatMap(read).filter(isBroken).map(lose)]);
}
