/**
 * Decides what the definitions of one variable become in `vars`, so that each host keeps its value: which are
 * overridden on every host, which maps need `!replace`, and which tag must lie above which.
 */
import { groupedBy } from '../../../base/data/grouped-by.js';
import { isSameInOrder } from '../../../inventory/resolve/key-order.js';
import { overlayAlone } from '../../../inventory/resolve/overlay.js';
import type { ResolvedHost } from '../../../inventory/resolve/resolved-host.js';
import { describeHolder, everyHost, type Definition, type Place } from './definitions.js';

/** A definition that is written into `vars`. */
export interface Move {
  readonly definition: Definition;
  /** The definitions that it overrides on all their hosts. They become comments above it. */
  readonly overridden: readonly Definition[];
  readonly needsReplace: boolean;
}

/** The tag of `higher` needs a higher order than that of `lower`. */
export interface Win {
  readonly lower: Definition;
  readonly higher: Definition;
}

/** Returns a function that lists those of the ranked items that reach a host, lowest first. */
export function indexByHost<T>(
  ranked: readonly T[],
  placeOf: (item: T) => Place,
): (host: ResolvedHost) => readonly T[] {
  const byHolder = groupedBy([...ranked.entries()], ([, item]) =>
    describeHolder(placeOf(item).holder),
  );
  return (resolved) =>
    [
      everyHost,
      ...resolved.tags.map(({ name }) => ({ kind: 'tag', name }) as const),
      ...resolved.constructedGroups().map(({ group }) => ({ kind: 'group', name: group }) as const),
      ...(resolved.tags.length === 0 ? [{ kind: 'group', name: 'ungrouped' } as const] : []),
      { kind: 'host', name: resolved.host.name } as const,
    ]
      .flatMap((holder) => byHolder.get(describeHolder(holder)) ?? [])
      .sort(([a], [b]) => a - b)
      .map(([, item]) => item);
}

interface Merging {
  /** True with `hash_behaviour = merge`. */
  readonly mergesMaps: boolean;
  /** Whether the definition has a marker that is meant to act on the values below it. */
  readonly isActivated: (definition: Definition) => boolean;
}

/** `definitions` are ranked, lowest first. */
export function settleContests(
  definitions: readonly Definition[],
  hosts: readonly ResolvedHost[],
  { mergesMaps, isActivated }: Merging,
): { readonly moves: readonly Move[]; readonly wins: readonly Win[] } {
  const merges = (one: Definition): boolean =>
    isActivated(one) || (mergesMaps && one.entry.value.kind === 'map');
  const replacers = (one: Definition): readonly Definition[] =>
    definitions.slice(definitions.indexOf(one) + 1).filter((higher) => !merges(higher));
  const winners = new Map(definitions.map((one) => [one, findOverrider(one, replacers) ?? one]));
  const living = definitions.filter((one) => winners.get(one) === one);
  const chains = hosts.map(indexByHost(living, ({ place }) => place));
  const replacing = new Set(
    chains.flatMap((chain) =>
      chain.filter((one, index) => !merges(one) && wouldMerge(chain.slice(0, index), one)),
    ),
  );
  const differ = (lower: Definition, higher: Definition): boolean =>
    !isSameInOrder(lower.entry.value, higher.entry.value) ||
    replacing.has(lower) !== replacing.has(higher);
  const ofTags = chains.map((chain) => chain.filter(({ place }) => place.holder.kind === 'tag'));
  const distinct = groupedBy(ofTags, (chain) => chain.map(({ place }) => place.holder.name).join());
  const wins = [...distinct.values()].flatMap(([chain]) =>
    chain.flatMap((higher, index) =>
      chain
        .slice(0, index)
        .filter((lower) => lower.place.kind !== 'vars' && !hasSameHolder(lower, higher))
        .flatMap((lower) => (differ(lower, higher) ? { lower, higher } : [])),
    ),
  );
  const byWinner = groupedBy(definitions, (one) => winners.get(one));
  const moves = living
    .map((definition) => ({
      definition,
      overridden: (byWinner.get(definition) ?? []).filter((one) => one !== definition),
      needsReplace: replacing.has(definition),
    }))
    .filter(
      ({ definition, overridden, needsReplace }) =>
        definition.place.kind !== 'vars' || overridden.length > 0 || needsReplace,
    );
  return { moves, wins };
}

function hasSameHolder({ place: left }: Definition, { place: right }: Definition): boolean {
  return left.holder.kind === right.holder.kind && left.holder.name === right.holder.name;
}

/** The highest definition that wins on every host of this one: that of the same holder, or one for all hosts. */
function findOverrider(
  own: Definition,
  listHigher: (lower: Definition) => readonly Definition[],
): Definition | undefined {
  const { place } = own;
  const higher = listHigher(own).filter(
    (other) => hasSameHolder(own, other) || other.place.holder.kind === 'inventory',
  );
  if (place.kind === 'vars' && (place.isForRange || higher.at(-1)?.place.kind === 'vars'))
    return undefined;
  const overrider = higher.at(-1);
  return overrider && (findOverrider(overrider, listHigher) ?? overrider);
}

/** Whether a map that replaces the lower ones today would get their keys, or their order of keys. */
function wouldMerge(below: readonly Definition[], { entry, place }: Definition): boolean {
  const { value } = entry;
  if (value.kind !== 'map' || value.marker !== undefined) return false;
  // The values in `vars` merge with each other already.
  if (place.kind === 'vars' && below.some((lower) => lower.place.kind === 'vars')) return false;
  return below.some((lower) => !isSameInOrder(overlayAlone(lower.entry.value, value), value));
}
