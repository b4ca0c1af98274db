/**
 * Raises the `order` of the tags that must win, and no further than needed. A tag that lies above another today stays
 * above it if that matters: if it includes the other, or if both give one host the same variable or a transport.
 */
import { groupedBy } from '../../../base/data/grouped-by.js';
import { reachableFrom } from '../../../base/data/reachable.js';
import { fail, ok, type Result } from '../../../base/data/result.js';
import type { Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { entriesOf } from '../../../formats/yaml/look-up.js';
import { isBareTag } from '../../../inventory/check/tags.js';
import type { Tag } from '../../../inventory/model/inventory.js';
import type { ResolvedInventory } from '../../../inventory/resolve/resolved-host.js';
import type { Move, Win } from './contests.js';
import { refuse } from './refusal.js';

export interface RaisedOrder {
  readonly tag: Tag;
  readonly order: number;
  /** The tag that it must lie above, and why: as in "wins `port` over". */
  readonly above: string;
  readonly reason: string;
}

interface Step {
  readonly lower: string;
  readonly higher: string;
  readonly reason: string;
  /** True if equal orders are enough while neither is raised. */
  readonly mayStayEqual?: boolean;
}

/** The room that is left between two orders, for tags that the user adds later. */
const gap = 10;

export function raiseOrders(
  resolved: ResolvedInventory,
  wins: readonly Win[],
  moves: readonly Move[],
): Result<readonly RaisedOrder[], Diagnostic> {
  const { tags } = resolved.inventory;
  const kept = [...listIncludes(tags, moves), ...listContests(resolved)];
  const steps = new Map<string, readonly Step[]>(groupedBy(kept, ({ lower }) => lower));
  const listAbove = (tag: string): readonly string[] =>
    (steps.get(tag) ?? []).map(({ higher }) => higher);
  for (const win of wins) {
    const lower = win.lower.place.holder.name;
    const higher = win.higher.place.holder.name;
    if (reachableFrom([higher], listAbove).has(lower))
      return fail(
        refuse(win.higher.entry, {
          reason: `tag \`${higher}\` wins it over \`${lower}\`, but must have the lower \`order\` for its \`includes\` or for another variable`,
          help: 'set the variable in only one of the two groups, or in the `host_vars` of the hosts that have both',
        }),
      );
    const reason = `wins \`${win.higher.entry.key}\` over`;
    steps.set(lower, [{ lower, higher, reason }, ...(steps.get(lower) ?? [])]);
  }
  const raised = new Map<string, RaisedOrder>();
  const orderOf = (name: string): number => raised.get(name)?.order ?? tags.get(name)?.order ?? 0;
  const pending = [...steps.keys()];
  for (const lower of pending)
    for (const { higher, reason, mayStayEqual } of steps.get(lower) ?? []) {
      const tag = tags.get(higher);
      if (tag === undefined || orderOf(higher) > orderOf(lower)) continue;
      if (mayStayEqual === true && !raised.has(lower)) continue;
      raised.set(higher, { tag, order: orderOf(lower) + gap, above: lower, reason });
      pending.push(higher);
    }
  return ok([...raised.values()].sort((a, b) => a.order - b.order));
}

/** A tag needs a higher order than one that it includes, once both have something that an order ranks. */
function listIncludes(tags: ReadonlyMap<string, Tag>, moves: readonly Move[]): readonly Step[] {
  const holders = moves.map(({ definition }) => definition.place.holder);
  const filled = new Set(holders.flatMap(({ kind, name }) => (kind === 'tag' ? name : [])));
  const staysBare = (tag: Tag | undefined): boolean =>
    tag !== undefined && isBareTag(tag) && !filled.has(tag.name);
  return [...tags.values()].flatMap((tag) =>
    tag.includes.map(({ name }) => ({
      lower: name,
      higher: tag.name,
      reason: 'includes',
      mayStayEqual: staysBare(tag) || staysBare(tags.get(name)),
    })),
  );
}

function listContests({ hosts }: ResolvedInventory): readonly Step[] {
  const tagSets = groupedBy(hosts, ({ tags }) => tags.map(({ name }) => name).join());
  return [...tagSets.values()].flatMap(([{ tags }]) =>
    tags.flatMap((higher) =>
      tags.flatMap((lower) => {
        const topic = lower.order < higher.order ? findTopic(lower, higher) : undefined;
        return topic
          ? { lower: lower.name, higher: higher.name, reason: `wins ${topic} over` }
          : [];
      }),
    ),
  );
}

/** Something that both tags set. */
function findTopic(lower: Tag, higher: Tag): string | undefined {
  const names = new Set(entriesOf(lower.vars).map(({ key }) => key));
  const common = entriesOf(higher.vars).find(({ key }) => names.has(key));
  if (common !== undefined) return `\`${common.key}\``;
  const connects = ({ transportLayer, vars }: Tag): boolean =>
    transportLayer !== undefined || entriesOf(vars).some(({ key }) => key.startsWith('ansible_'));
  return connects(lower) && connects(higher) ? 'the connection' : undefined;
}
