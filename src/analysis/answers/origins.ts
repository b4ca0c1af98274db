/** Folds the layers of a host for one variable, and says which of them win and lose. */
import { memo } from '../../base/data/memo.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { findEntry, type Node } from '../../formats/yaml/node.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import {
  explainLeaves,
  foldValue,
  type Contribution,
  type Leaf,
} from '../../ansible/layers/fold.js';
import type { Origin } from '../answer-model/model.js';

export type Keys = readonly [string, ...string[]];

/** What the origin of a value takes over as it is. */
type Surroundings = Pick<Origin, 'playLayers' | 'warnings'>;

/** Returns a function that finds the origin of a value. Hosts whose layers set it alike get the same object. */
export function createOriginFinder(
  keys: Keys,
): (layers: readonly Layer[], around: Surroundings) => Origin {
  const numbers = new Map<object, number>();
  const origins = new Map<string, Origin>();
  return (layers, around) => {
    const relevant = layers.filter(
      ({ vars, isUnread }) => isUnread === true || findEntry(vars, keys[0]),
    );
    const parts = [...relevant.map(({ vars }) => vars), around.playLayers];
    const key = parts.map((part) => memo(numbers, part, () => numbers.size)).join();
    return memo(origins, key, () => ({
      ...around,
      ...foldLayers(relevant, keys),
      sources: layers.map(({ vars }) => vars.source),
    }));
  };
}

function foldLayers(
  layers: readonly Layer[],
  keys: Keys,
): Omit<Origin, keyof Surroundings | 'sources'> {
  const [key, ...below] = keys;
  const whole = foldValue(layers, key);
  const leaves = explainLeaves(layers, keys);
  // A path may lead through a template or a list. What sets that then sets the part too.
  const deciding = leaves.some(({ winners }) => winners.length > 0)
    ? leaves
    : explainLeaves(layers, [key]);
  const list = (pick: (leaf: Leaf) => readonly Contribution[]): readonly Contribution[] => {
    const byLayer = new Map(
      deciding
        .flatMap(pick)
        .reverse()
        .map((own) => [own.layer, own]),
    );
    return layers.toReversed().flatMap((layer) => {
      const own = byLayer.get(layer);
      const value = findEntry(layer.vars, key)?.value;
      const node = (value && descend(value, below)) ?? value;
      return own && node
        ? { ...own, node, span: node.source === own.span.source ? node : own.span }
        : [];
    });
  };
  const winners = list((leaf) => leaf.winners);
  return {
    whole,
    written: whole && descend(whole, below),
    leaves,
    winners,
    losers: list((leaf) => leaf.losers).filter(
      ({ layer }) => !winners.some((own) => own.layer === layer),
    ),
    rivals: whole
      ? [...new Set(deciding.flatMap((leaf) => leaf.rivals ?? []))]
      : layers.filter(({ isUnread }) => isUnread),
  };
}

/** The part of a value at a path. A secret, or a value that is not known, stands for all its keys. */
export function descend(node: Node, keys: readonly string[]): Node | undefined {
  const [key, ...rest] = keys;
  if (key === undefined || isSensitive(node) || node.kind === 'unknown' || node.kind === 'vault')
    return node;
  const child = childOf(node, key);
  return child && descend(child, rest);
}

export function childOf(node: Node, key: string): Node | undefined {
  if (node.kind === 'list') return node.items[Number(key)];
  return node.kind === 'map' ? findEntry(node, key)?.value : undefined;
}
