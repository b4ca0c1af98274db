/**
 * Handles group values that are overridden on every host. They serve as defaults for future hosts,
 * so they are kept if that does not change the result.
 */
import type { Contest } from './contests.js';
import type { Retained } from './orders.js';
import { isSameInOrder } from '../../inventory/resolve/key-order.js';

/**
 * Returns `winning` plus the losing values that are safe to keep: those that equal the winner, and
 * those from a group with lower precedence. Adds nothing for the variables in `except`.
 */
export function withLosingValues(
  winning: Retained,
  contests: readonly Contest[],
  except: ReadonlySet<string>,
): Retained {
  const retained = new Map([...winning.keys()].map((group) => [group, new Set(group.vars.keys())]));
  for (const { variable, candidates, outcomes } of contests)
    for (const { group, value } of candidates) {
      if (winning.get(group)?.has(variable) === true) continue;
      const isHarmless = outcomes.every(({ winners }) =>
        winners.some(
          (winner) => winner.group.rank > group.rank || isSameInOrder(winner.value, value),
        ),
      );
      if (!isHarmless || except.has(variable)) retained.get(group)?.delete(variable);
    }
  return retained;
}
