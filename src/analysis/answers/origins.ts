/**
 * Finds where the value of a variable comes from. It takes the *layers* of a host, which are its maps of variables in
 * the order of precedence, merges them for that variable, and says which of them win and lose. For `db.port`:
 *
 *     group_vars/all.yml    db: {port: 5432}    loses
 *     host_vars/db1.yml     db: {port: 6432}    wins
 */
import { groupedBy } from '../../base/data/grouped-by.js';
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
import { createNumbering } from '../playbooks/numbering.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { childOf } from '../playbooks/fields.js';

/** A variable, and the keys that lead to a part of it. */
export type Keys = readonly [string, ...string[]];

/** The fields of an `Origin` that the caller knows, and that are copied into it. */
type Surroundings = Pick<Origin, 'playLayers' | 'warnings'>;

/** Returns a function that finds the origin of a value. Hosts whose layers set it alike get the same object. */
export function createOriginFinder(
  keys: Keys,
): (layers: readonly Layer[], around: Surroundings) => Origin {
  const numberOf = createNumbering();
  const origins = new Map<string, Origin>();
  return (layers, around) => {
    // A file that could not be read may set the variable too.
    const relevant = layers.filter(
      ({ vars, isUnread }) => isUnread === true || findEntry(vars, keys[0]),
    );
    // The key of the cache is made of the identities of these objects.
    const parts = [...relevant.map(({ vars }) => vars), around.playLayers];
    const key = parts.map(numberOf).join();
    return memo(origins, key, () => ({
      ...around,
      ...foldLayers(relevant, keys),
      sources: layers.map(({ vars }) => vars.source),
    }));
  };
}

/**
 * Merges the layers for the part of a variable that `keys` name. A *leaf* is a single value inside that part. A
 * *contribution* is what one layer gives to a leaf.
 */
function foldLayers(
  layers: readonly Layer[],
  keys: Keys,
): Omit<Origin, keyof Surroundings | 'sources'> {
  const [name, ...below] = keys;
  const whole = foldValue(layers, name);
  const leaves = explainLeaves(layers, keys);
  // If no layer sets the part, the path may lead through a template or a list. What sets the whole variable then
  // counts.
  const decidingLeaves = leaves.some(({ winners }) => winners.length > 0)
    ? leaves
    : explainLeaves(layers, [name]);
  // Turns the winners or losers of all leaves into one contribution for each layer, highest first. Its `node` is the
  // whole part that was asked for, and not only one leaf.
  const listByLayer = (pick: (leaf: Leaf) => readonly Contribution[]): readonly Contribution[] => {
    const byLayer = groupedBy(decidingLeaves.flatMap(pick), ({ layer }) => layer);
    return layers.toReversed().flatMap((layer) => {
      const contribution = byLayer.get(layer)?.[0];
      const ofVariable = nodeAt(layer.vars, name);
      // If the layer's value lacks the part, as a template does, the whole value stands for it.
      const node = (ofVariable && descend(ofVariable, below)) ?? ofVariable;
      return contribution && node
        ? {
            ...contribution,
            node,
            span: node.source === contribution.span.source ? node : contribution.span,
          }
        : [];
    });
  };
  const winners = listByLayer((leaf) => leaf.winners);
  return {
    whole,
    written: whole && descend(whole, below),
    leaves,
    winners,
    // A layer that wins any leaf does not count as a loser.
    losers: listByLayer((leaf) => leaf.losers).filter(
      ({ layer }) => !winners.some((contribution) => contribution.layer === layer),
    ),
    // The unread files that would win. If nothing sets the variable, any of them would.
    rivals: whole
      ? [...new Set(decidingLeaves.flatMap((leaf) => leaf.rivals ?? []))]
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
