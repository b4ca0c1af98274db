/**
 * Finds out why a host's value changed. Walks the layers of both sides, as `explain` does. Returns
 * the layer that caused the change, and the position of the value on each side.
 */
import type { ResolvedHost } from '../../inventory/resolve/resolve.js';
import { identical } from '../../inventory/resolve/unify.js';
import { explainLeaves, type Contribution, type Leaf } from '../../ansible/layers/fold.js';
import { layersOf, type Layer } from '../../ansible/layers/host-layers.js';
import { memo } from '../../base/data/memo.js';
import { textAt, spanOf, type Span } from '../../base/source/source.js';
import type { ReferenceUse } from '../../inventory/upstream/upstreams.js';
import type { HostPair } from './match-hosts.js';
import type { TagRenames } from './match-tags.js';
import type { Cause, Side } from '../model/model.js';
import { sameResult } from './upstreams.js';
import { countBefore } from '../../base/data/arrays.js';

/** The cause, and the positions on both sides. */
export interface Origin {
  readonly cause: Cause | undefined;
  readonly old: Span | undefined;
  readonly new: Span | undefined;
  /** True if the same layer sets the value on both sides. */
  readonly isSameLayer: boolean;
}

/** Finds origins on both sides. The layers of a host are computed once for consecutive requests. */
export function originFinder(
  old: Side,
  current: Side,
  renames: TagRenames,
): (pair: HostPair, oldKeys: readonly string[], newKeys: readonly string[]) => Origin {
  const layers = { old: lastLayers(old), new: lastLayers(current) };
  const changedReferences = referenceChanges(old.uses, current.uses);
  const newName = (name: string): string => renames.get(name) ?? name;
  const namesBefore = cacheLast(
    ({ tags }: ResolvedHost) => new Set(tags.map((tag) => newName(tag.name))),
  );
  const namesAfter = cacheLast(({ tags }: ResolvedHost) => new Set(tags.map((tag) => tag.name)));
  return (pair, oldKeys, newKeys) => {
    const after = leafAt(layers.new(pair.new), newKeys);
    const before = withNewNames(leafAt(layers.old(pair.old), oldKeys), after, newName);
    const [winners, newWinners] = [before?.winners ?? [], after?.winners ?? []];
    // If several lists are joined, pick the one that differs between the sides.
    const oldWinner =
      winners.find((winner) => !newWinners.some((counterpart) => isSame(winner, counterpart))) ??
      winners.at(-1);
    const newWinner =
      newWinners.find((winner) => !winners.some((counterpart) => isSame(winner, counterpart))) ??
      newWinners.at(-1);
    const cause = causeOf({
      oldWinner,
      newWinner,
      remover: after?.remover,
      before,
      after,
      tagsBefore: namesBefore(pair.old),
      tagsAfter: namesAfter(pair.new),
      leavesHostVars:
        pair.old.host.name !== pair.new.host.name &&
        !layers.new(pair.new).some(({ kind }) => kind === 'host_vars'),
      changedReferences,
    });
    const top = newWinner ?? after?.remover;
    return {
      old: oldWinner && spanOf(oldWinner.span),
      new: top && spanOf(top.span),
      cause,
      isSameLayer:
        oldWinner !== undefined && top !== undefined && sameLayer(oldWinner.layer, top.layer),
    };
  };
}

/** The winners on both sides, with the current names of tags. */
interface LeafChange {
  readonly tagsBefore: ReadonlySet<string>;
  readonly tagsAfter: ReadonlySet<string>;
  /** True if the host is renamed, and has no `host_vars` under its new name. */
  readonly leavesHostVars: boolean;
  readonly oldWinner: Contribution | undefined;
  readonly newWinner: Contribution | undefined;
  readonly remover: Contribution | undefined;
  readonly before: Leaf | undefined;
  readonly after: Leaf | undefined;
  readonly changedReferences: (old: Span, current: Span) => readonly string[];
}

function causeOf({
  tagsBefore,
  tagsAfter,
  leavesHostVars,
  oldWinner,
  newWinner,
  remover,
  before,
  after,
  changedReferences,
}: LeafChange): Cause | undefined {
  const top = newWinner ?? remover;
  const isLeft = (layer: Layer): boolean =>
    layer.kind === 'host_vars'
      ? leavesHostVars
      : isOfTag(layer) && !tagsAfter.has(layer.name ?? '');
  if (top === undefined)
    return oldWinner && cause(oldWinner.layer, isLeft(oldWinner.layer) ? 'left' : 'silent');
  if (oldWinner !== undefined && sameLayer(oldWinner.layer, top.layer)) {
    const references = changedReferences(oldWinner.span, top.span);
    return references.length === 0
      ? cause(top.layer, 'edited')
      : {
          kind: 'upstream',
          name: references.join(', '),
          order: undefined,
          reason: 'edited',
          over: undefined,
        };
  }
  if (isOfTag(top.layer) && !tagsBefore.has(top.layer.name ?? ''))
    return cause(top.layer, 'joined');
  if (oldWinner === undefined) return cause(top.layer, 'edited');
  if (isLeft(oldWinner.layer)) return cause(oldWinner.layer, 'left');
  if (!contributesTo(before, top.layer)) return cause(top.layer, 'edited');
  const isOverridden =
    after?.losers.some((loser) => sameLayer(loser.layer, oldWinner.layer)) === true;
  return isOverridden
    ? { ...cause(top.layer, 'wins'), over: oldWinner.layer.name ?? oldWinner.layer.kind }
    : cause(oldWinner.layer, 'silent');
}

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
 * tag, so it gets the new name only if a file of that name sets the leaf `after` the change.
 */
function withNewNames(
  leaf: Leaf | undefined,
  after: Leaf | undefined,
  newName: (name: string) => string,
): Leaf | undefined {
  const rename = <C extends Contribution>(contribution: C): C => {
    const { kind, name } = contribution.layer;
    if (name === undefined) return contribution;
    const layer = { ...contribution.layer, name: newName(name) };
    const isLeftBehind = kind === 'group_vars' && !contributesTo(after, layer);
    return isLeftBehind ? contribution : { ...contribution, layer };
  };
  return (
    leaf && {
      ...leaf,
      winners: leaf.winners.map(rename),
      losers: leaf.losers.map(rename),
      remover: leaf.remover && rename(leaf.remover),
    }
  );
}

function isSame(left: Contribution, right: Contribution): boolean {
  return sameLayer(left.layer, right.layer) && identical(left.node, right.node);
}

function sameLayer(left: Layer, right: Layer): boolean {
  return left.kind === right.kind && left.name === right.name;
}

function cause({ kind, name, order }: Layer, reason: Cause['reason']): Cause {
  return { kind: kind === 'tool' ? 'host' : kind, name, order, reason, over: undefined };
}

function leafAt(layers: readonly Layer[], keys: readonly string[]): Leaf | undefined {
  const leaves = explainLeaves(layers, keys);
  return (
    leaves.find((leaf) => leaf.keys.length === keys.length) ??
    leaves.find((leaf) => leaf.outcome === 'value') ??
    leaves[0]
  );
}

function lastLayers({ resolved }: Side): (host: ResolvedHost) => readonly Layer[] {
  return cacheLast((host) => layersOf(host, resolved.inventory));
}

/** Caches a computed value for consecutive requests for the same host. */
function cacheLast<T>(compute: (host: ResolvedHost) => T): (host: ResolvedHost) => T {
  let last: { readonly host: ResolvedHost; readonly value: T } | undefined;
  return (host) => {
    if (last?.host !== host) last = { host, value: compute(host) };
    return last.value;
  };
}

/**
 * Returns a function that takes an unedited value and lists the references in it whose results have
 * changed.
 */
function referenceChanges(
  old: readonly ReferenceUse[],
  current: readonly ReferenceUse[],
): (before: Span, after: Span) => readonly string[] {
  const [before, after] = [usesWithin(old), usesWithin(current)];
  const cache = new Map<string, readonly string[]>();
  return (oldSpan, newSpan) => {
    if (old.length === 0 || current.length === 0 || textAt(oldSpan) !== textAt(newSpan)) return [];
    const key = `${oldSpan.source.path}:${oldSpan.start} ${newSpan.source.path}:${newSpan.start}`;
    return memo(cache, key, () => {
      const oldResults = new Map(before(oldSpan).map((use) => [use.name, use.result]));
      return [
        ...new Set(
          after(newSpan).flatMap(({ name, result }) =>
            oldResults.has(name) && !sameResult(oldResults.get(name), result) ? [name] : [],
          ),
        ),
      ];
    });
  };
}

/** Returns a function that finds the references in a span. Its first call sorts them by position. */
function usesWithin(uses: readonly ReferenceUse[]): (span: Span) => readonly ReferenceUse[] {
  let byFile: Map<string, { readonly use: ReferenceUse; readonly span: Span }[]> | undefined;
  return ({ source, start, end }) => {
    if (byFile === undefined) {
      byFile = new Map();
      for (const use of uses) {
        const useSpan = use.locate();
        memo(byFile, useSpan.source.path, () => []).push({ use, span: useSpan });
      }
      for (const unsorted of byFile.values())
        unsorted.sort((left, right) => left.span.start - right.span.start);
    }
    const sorted = byFile.get(source.path) ?? [];
    const matches: ReferenceUse[] = [];
    const first = countBefore(sorted, ({ span }) => span.start < start);
    for (let index = first; index < sorted.length; index++) {
      const entry = sorted[index];
      if (entry === undefined || entry.span.start >= end) break;
      matches.push(entry.use);
    }
    return matches;
  };
}
