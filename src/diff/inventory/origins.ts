/**
 * Finds out why a value of a host has changed. A host gets its variables in *layers*, such as those of its tags and its
 * `host_vars`. This file finds the layer that wins on each side, and derives the cause from the two winners. If `port`
 * came from the tag `base`, and now comes from the host's new tag `web`, the cause is "joined `web`".
 *
 * The `reason` of a cause is one of these:
 * - `edited`: the layer has another value.
 * - `joined`, `left`: the host has gained or lost the tag or group of the layer.
 * - `silent`: the layer has ceased to set the value.
 * - `wins`: the layer has overtaken the old winner.
 */
import type { ResolvedHost } from '../../inventory/resolve/resolve.js';
import { identical } from '../../inventory/resolve/unify.js';
import { explainLeaves, type Contribution, type Leaf } from '../../ansible/layers/fold.js';
import { layersOf, type Layer } from '../../ansible/layers/host-layers.js';
import { memo, once } from '../../base/data/memo.js';
import { textAt, spanOf, type Span } from '../../base/source/source.js';
import type { ReferenceUse } from '../../inventory/upstream/upstreams.js';
import type { HostPair } from './match-hosts.js';
import type { TagRenames } from './match-tags.js';
import type { Cause, Side } from '../model/model.js';
import { sameResult } from './upstreams.js';
import { countBefore } from '../../base/data/arrays.js';
import { keyOfPosition } from './compared-values.js';
import { mapBoth, type Both } from '../model/both.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { createCause } from './create-change.js';
import { indexByName } from './pair-lists.js';
import { unite } from '../model/lists.js';

/** The cause, and the positions on both sides. */
export interface Origin {
  readonly cause: Cause | undefined;
  readonly old: Span | undefined;
  readonly new: Span | undefined;
  /** True if the same layer sets the value on both sides. */
  readonly isSameLayer: boolean;
}

/**
 * Returns a function that finds the origin of one changed value. It takes the path of the value on each side, because
 * the variable may be spelled differently.
 */
export function originFinder(
  sides: Both<Side>,
  renames: TagRenames,
): (pair: HostPair, oldKeys: readonly string[], newKeys: readonly string[]) => Origin {
  const layers = mapBoth(sides, createLayerLister);
  const listChangedReferences = createReferenceComparer(sides);
  const newName = (name: string): string => renames.get(name) ?? name;
  return (pair, oldKeys, newKeys) => {
    // A `Leaf` says how the layers decide one value: its `winners` supply the value, and its `losers` are overridden.
    // Each of these is a `Contribution`: a layer, with what it writes there.
    const newLeaf = leafAt(layers.new(pair.new), newKeys);
    const oldLeaf = withNewNames(leafAt(layers.old(pair.old), oldKeys), newLeaf, newName);
    const oldWinner = pickWinner(oldLeaf, newLeaf);
    // If the new side has no value, a layer that removes it counts as the winner.
    const newWinner = pickWinner(newLeaf, oldLeaf) ?? newLeaf?.remover;
    const positions = {
      old: oldWinner && spanOf(oldWinner.span),
      new: newWinner && spanOf(newWinner.span),
    };
    if (oldWinner && newWinner && sameLayer(oldWinner.layer, newWinner.layer)) {
      // The same layer wins. Either its text was edited, or it refers to another inventory, an *upstream*, whose
      // exported value has changed.
      const references = listChangedReferences(oldWinner.span, newWinner.span);
      const upstream = { kind: 'upstream', name: references.join(', ') } as const;
      const cause = createCause(references.length > 0 ? upstream : newWinner.layer, 'edited');
      return { ...positions, cause, isSameLayer: true };
    }
    const lacksTag = ({ tags }: ResolvedHost, layer: Layer): boolean =>
      isOfTag(layer) && !tags.some(({ name }) => newName(name) === layer.name);
    // A renamed host leaves its `host_vars` behind, unless it has some under its new name.
    const leavesHostVars =
      pair.old.host.name !== pair.new.host.name &&
      !layers.new(pair.new).some(({ kind }) => kind === 'host_vars');
    const cause = explainOtherWinner(
      { old: oldWinner?.layer, new: newWinner?.layer },
      { old: oldLeaf, new: newLeaf },
      {
        hasJoined: (layer) => lacksTag(pair.old, layer),
        hasLeft: (layer) =>
          layer.kind === 'host_vars' ? leavesHostVars : lacksTag(pair.new, layer),
      },
    );
    return { ...positions, cause, isSameLayer: false };
  };
}

/**
 * A leaf has several winners if the lists of several layers are joined. A winner that the other side lacks is
 * preferred, since it has changed.
 */
function pickWinner(
  leaf: Leaf | undefined,
  counterpart: Leaf | undefined,
): Contribution | undefined {
  const isUnchanged = (winner: Contribution): boolean =>
    counterpart?.winners.some(
      ({ layer, node }) => sameLayer(winner.layer, layer) && identical(winner.node, node),
    ) === true;
  return leaf?.winners.find((winner) => !isUnchanged(winner)) ?? leaf?.winners.at(-1);
}

/** The cause if different layers win on the two sides, or only one side has a value. */
function explainOtherWinner(
  { old, new: current }: Both<Layer | undefined>,
  leaves: Both<Leaf | undefined>,
  { hasJoined, hasLeft }: Record<'hasJoined' | 'hasLeft', (layer: Layer) => boolean>,
): Cause | undefined {
  if (current === undefined) return old && createCause(old, hasLeft(old) ? 'left' : 'silent');
  if (hasJoined(current)) return createCause(current, 'joined');
  if (old && hasLeft(old)) return createCause(old, 'left');
  // The new winner did not set the value on the old side, so an edit has added it there.
  if (old === undefined || !contributesTo(leaves.old, current))
    return createCause(current, 'edited');
  // The new winner lost on the old side. Either it has overtaken the old winner, or the old winner has dropped the
  // value.
  const isOvertaken = leaves.new?.losers.some(({ layer }) => sameLayer(layer, old));
  return isOvertaken
    ? { ...createCause(current, 'wins'), over: old.name ?? old.kind }
    : createCause(old, 'silent');
}

/** Whether a host gets a layer through a tag, or through a group other than `all`. */
function isOfTag({ kind, name, rank }: Layer): boolean {
  return (
    kind === 'tag' || kind === 'tag_transport' || (rank?.group !== undefined && name !== 'all')
  );
}

/** Whether a layer set something at the leaf, even if it was overridden. */
function contributesTo(leaf: Leaf | undefined, layer: Layer): boolean {
  return [...(leaf?.losers ?? []), ...(leaf?.winners ?? [])].some((writer) =>
    sameLayer(writer.layer, layer),
  );
}

/**
 * Gives the layers of a leaf on the old side the new names of their tags. A file of `group_vars` does not follow its
 * tag, so it gets the new name only if a file of that name contributes to `newLeaf`.
 */
function withNewNames(
  leaf: Leaf | undefined,
  newLeaf: Leaf | undefined,
  newName: (name: string) => string,
): Leaf | undefined {
  const rename = <C extends Contribution>(contribution: C): C => {
    const { kind, name } = contribution.layer;
    if (name === undefined) return contribution;
    const layer = { ...contribution.layer, name: newName(name) };
    const isLeftBehind = kind === 'group_vars' && !contributesTo(newLeaf, layer);
    return isLeftBehind ? contribution : { ...contribution, layer };
  };
  return (
    leaf && {
      ...leaf,
      winners: leaf.winners.map(rename),
      losers: leaf.losers.map(rename),
    }
  );
}

export function sameLayer(left: Layer, right: Layer): boolean {
  return left.kind === right.kind && left.name === right.name;
}

/** How the layers decide the value at `keys`. If that value is a map, a leaf within it stands for it. */
function leafAt(layers: readonly Layer[], keys: readonly string[]): Leaf | undefined {
  const leaves = explainLeaves(layers, keys);
  return (
    leaves.find((leaf) => leaf.keys.length === keys.length) ??
    leaves.find((leaf) => leaf.outcome === 'value') ??
    leaves[0]
  );
}

/** Requests for one host follow each other, so the function keeps only the layers of the last host. */
function createLayerLister({ resolved }: Side): (host: ResolvedHost) => readonly Layer[] {
  let last: { readonly host: ResolvedHost; readonly layers: readonly Layer[] } | undefined;
  return (host) => {
    if (last?.host !== host) last = { host, layers: layersOf(host, resolved.inventory) };
    return last.layers;
  };
}

/**
 * A value such as `${network.vpc_id}` changes without an edit if its upstream does. Returns a function that lists the
 * references with another result in a value. The list is empty if the text of the value was edited. The `uses` of a
 * side are all its references.
 */
function createReferenceComparer(
  sides: Both<Side>,
): (old: Span, current: Span) => readonly string[] {
  if (sides.old.uses.length === 0 || sides.new.uses.length === 0) return () => [];
  const usesWithin = mapBoth(sides, createUseFinder);
  const cache = new Map<string, readonly string[]>();
  return (old, current) => {
    if (textAt(old) !== textAt(current)) return [];
    return memo(cache, `${keyOfPosition(old)} ${keyOfPosition(current)}`, () => {
      const oldUses = indexByName(usesWithin.old(old));
      const changed = usesWithin.new(current).filter(({ name, result }) => {
        const oldUse = oldUses.get(name);
        return oldUse !== undefined && !sameResult(oldUse.result, result);
      });
      return unite(changed, ({ name }) => name);
    });
  };
}

/** Returns a function that finds the references in a span, by binary search. */
function createUseFinder({ uses }: Side): (span: Span) => readonly ReferenceUse[] {
  const byFile = once(() => {
    const located = uses.map((use) => ({ use, span: use.locate() }));
    located.sort((left, right) => left.span.start - right.span.start);
    return groupedBy(located, ({ span }) => span.source.path);
  });
  return ({ source, start, end }) => {
    const sorted = byFile().get(source.path) ?? [];
    const indexAt = (offset: number): number =>
      countBefore(sorted, ({ span }) => span.start < offset);
    return sorted.slice(indexAt(start), indexAt(end)).map(({ use }) => use);
  };
}
