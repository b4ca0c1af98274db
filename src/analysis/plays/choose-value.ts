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

/** Gives the layers of one rank, lowest first. */
export type Rank<Question> = (question: Question) => readonly PlayLayer[];

/**
 * `ranks` start with the lowest, and only those down to the winner are asked. A file that cannot be read makes the value
 * unknown only if nothing else sets it, and never with `ignoresUnread`.
 */
export function chooseValue<Question>(
  ranks: readonly Rank<Question>[],
  question: Question,
  name: string,
  ignoresUnread = false,
): Value {
  const options: Value[] = [];
  const maps: PlayLayer[] = [];
  let unread: PlayLayer | undefined;
  for (let index = ranks.length - 1; index >= 0; index--) {
    const layers = itemAt(ranks, index)(question);
    for (let at = layers.length - 1; at >= 0; at--) {
      const layer = itemAt(layers, at);
      const result = layer.isUnread === true ? undefined : take(layer, name, options, maps);
      if (result !== undefined) return result;
      if (layer.isUnread === true && !ignoresUnread) unread = layer;
    }
  }
  // No layer has decided the value, so the variable may also be unset, unless maps were merged.
  if (maps.length > 0) return fold(maps, name);
  return unread ? unknownValue('input', unread.vars) : oneOf([...options, notSet], nowhere);
}

/**
 * Gives the value if this layer decides it. Otherwise it adds the layer to `options`, the possible values so far, or to
 * `maps`, the maps that `hash_behaviour=merge` combines.
 */
function take(
  layer: PlayLayer,
  name: string,
  options: Value[],
  maps: PlayLayer[],
): Value | undefined {
  const node = findEntry(layer.vars, name)?.value;
  // A layer has a `result` if its value is not simply the written one.
  const value = layer.result ?? knownValue(node);
  const isMerged = layer.combines === 'merge' && node?.kind === 'map';
  // `hidesLower` marks a task that has certainly run, although its result is not known.
  const isCertain = layer.condition === undefined || layer.hidesLower === true;
  // An unknown value keeps its known parts only if it is the sole value.
  const isAlone = (isCertain || layer.kind === 'loop_var') && options.length + maps.length === 0;
  if (value.kind === 'unknown')
    return isAlone && layer.combines !== 'merge' ? value : alsoUnknown(value);
  // Merging is not tried for each combination of layers that only may apply, so such a value is unknown.
  if (isMerged && (layer.condition !== undefined || options.length > 0))
    return unknownValue('order', node);
  if (isMerged) maps.push(layer);
  else if (maps.length > 0) return isCertain ? fold(maps, name) : unknownValue('order', layer.vars);
  else if (isCertain) return options.length === 0 ? value : oneOf([...options, value], layer.vars);
  else options.push(value);
  return undefined;
}

function fold(highestFirst: readonly PlayLayer[], name: string): Value {
  return knownValue(foldValue(highestFirst.toReversed(), name));
}
