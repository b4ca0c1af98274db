/**
 * Chooses the value of one variable by Ansible's precedence. The input is a list of *ranks*, such as role defaults or
 * `set_fact`, each of which gives *layers*: maps of variables. A layer with a `condition` only may apply, so the result
 * can have several options:
 *
 *     vars: {port: 80}
 *     - set_fact: {port: 8080}      # `port` is then 80 or 8080
 *       when: ansible_memtotal_mb > 4000
 */
import { itemAt } from '../../base/data/arrays.js';
import { nowhere } from '../../base/source/source.js';
import { findEntry } from '../../formats/yaml/node.js';
import { foldValue } from '../../ansible/layers/fold.js';
import {
  knownValue,
  notSet,
  oneOf,
  unknownValue,
  alsoUnknown,
  type Value,
} from '../playbooks/value.js';
import type { PlayLayer } from './written-layers.js';

/**
 * Gives the layers of one rank that set a variable or cannot be read, lowest first. `question` says which variable is
 * meant, and for which task and host.
 */
export type Rank<Question> = (question: Question) => readonly PlayLayer[];

/**
 * `ranks` start with the lowest. They are searched from the highest down, until a layer decides the value. A file that
 * cannot be read makes the value unknown only if no layer decides it, and never with `ignoresUnread`.
 */
export function chooseValue<Question>(
  ranks: readonly Rank<Question>[],
  question: Question,
  name: string,
  ignoresUnread = false,
): Value {
  const options: Value[] = [];
  const mapsToMerge: PlayLayer[] = [];
  let unreadLayer: PlayLayer | undefined;
  for (let index = ranks.length - 1; index >= 0; index--) {
    const layers = itemAt(ranks, index)(question);
    for (let at = layers.length - 1; at >= 0; at--) {
      const layer = itemAt(layers, at);
      if (layer.isUnread === true) {
        if (!ignoresUnread) unreadLayer = layer;
        continue;
      }
      const result = considerLayer(layer, name, options, mapsToMerge);
      if (result !== undefined) return result;
    }
  }
  // No layer has decided the value, so the variable may also be unset, unless maps were merged.
  if (mapsToMerge.length > 0) return mergeMaps(mapsToMerge, name);
  return unreadLayer
    ? unknownValue('input', unreadLayer.vars)
    : oneOf([...options, notSet], nowhere);
}

/**
 * Returns the final value if this layer decides it. Otherwise it records the layer for the lower ones, in one of two
 * lists: `options` has the values of the higher layers that only may apply, and `mapsToMerge` the higher maps that
 * `hash_behaviour=merge` combines.
 */
function considerLayer(
  layer: PlayLayer,
  name: string,
  options: Value[],
  mapsToMerge: PlayLayer[],
): Value | undefined {
  const node = findEntry(layer.vars, name)?.value;
  // A layer has a `result` if its value is not simply the written one.
  const value = layer.result ?? knownValue(node);
  const isMerged = layer.combines === 'merge' && node?.kind === 'map';
  // `hidesLower` marks a task that has certainly run, although its result is not known.
  const isCertain = layer.condition === undefined || layer.hidesLower === true;
  // An unknown list or map, such as the item of a loop, may have known parts. These parts hold only if no other value
  // competes or is merged in. Otherwise `alsoUnknown` gives an unknown value without them.
  const isAlone =
    (isCertain || layer.kind === 'loop_var') && options.length + mapsToMerge.length === 0;
  if (value.kind === 'unknown')
    return isAlone && layer.combines !== 'merge' ? value : alsoUnknown(value);
  // Merging is not tried for each combination of layers that only may apply, so such a value is unknown.
  if (isMerged && (layer.condition !== undefined || options.length > 0))
    return unknownValue('order', node);
  if (isMerged) {
    mapsToMerge.push(layer);
    return undefined;
  }
  // A value that is not merged ends the merging of the maps above it, provided that it applies.
  if (mapsToMerge.length > 0)
    return isCertain ? mergeMaps(mapsToMerge, name) : unknownValue('order', layer.vars);
  if (isCertain) return options.length === 0 ? value : oneOf([...options, value], layer.vars);
  options.push(value);
  return undefined;
}

function mergeMaps(highestFirst: readonly PlayLayer[], name: string): Value {
  return knownValue(foldValue(highestFirst.toReversed(), name));
}
