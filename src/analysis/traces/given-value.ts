/**
 * Finds the place that gives a variable its value for a host at a step of a play, such as a line in `group_vars` or a
 * `set_fact`, so that a message can point there.
 */
import type { Span } from '../../base/source/source.js';
import { findEntry } from '../../formats/yaml/node.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { askView } from '../plays/membership.js';
import { askInventory } from '../plays/ranks.js';
import { listPossibleLayers } from '../plays/read.js';
import type { Step } from '../plays/trace.js';
import { findDecidingLayer } from '../../ansible/layers/fold.js';

export interface GivenValue {
  readonly span: Span;
  /** `inventory` includes `group_vars` and `host_vars`. */
  readonly kind: Layer['kind'];
}

/** Of several possible values, it takes the one with the highest precedence. Undefined if nothing visible sets the name. */
export function findGivenValue(step: Step, host: string, name: string): GivenValue | undefined {
  const viewpoint = { step, host };
  const layer = findDecidingLayer(listPossibleLayers(viewpoint, name), name);
  const entry = layer && findEntry(layer.vars, name);
  if (layer === undefined || entry === undefined) return undefined;
  if (!askInventory({ ...viewpoint, names: [name], wants: 'options' }).includes(layer))
    return { span: entry, kind: layer.kind };
  // Hosts with equal values share that layer, so it may have the place of another host's value.
  return { span: askView(viewpoint, (view) => view.get(name)) ?? entry, kind: 'inventory' };
}
