/**
 * Finds the place that gives a variable its value for a host at one task of a play (a `Step`), such as a line in
 * `group_vars` or a `set_fact`, so that a message can point there.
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
  // A layer is one map of variables, such as the `vars` of a play.
  const layer = findDecidingLayer(listPossibleLayers(viewpoint, name), name);
  const entry = layer && findEntry(layer.vars, name);
  if (layer === undefined || entry === undefined) return undefined;
  const inventoryLayers = askInventory({ ...viewpoint, names: [name], wants: 'options' });
  if (!inventoryLayers.includes(layer)) return { span: entry, kind: layer.kind };
  // Hosts with equal values share a layer of the inventory, so `entry` may be the place of another host's value.
  // `askView` looks the variable up for this very host.
  return { span: askView(viewpoint, (view) => view.get(name)) ?? entry, kind: 'inventory' };
}
