/** The value of one variable for a template that must not guess. */
import { findEntry, type Node } from '../../formats/yaml/node.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { foldValue } from '../layers/fold.js';
import { mapAt, undecided } from '../playbooks/resolve-name.js';
import type { PlayHost } from './play-host.js';
import type { ScopeLayers } from './play-layers.js';

/** The value of a variable, or `undecided` if a layer that only may apply would change it. */
export function findCertain(
  { possible }: ScopeLayers,
  host: Pick<PlayHost, 'lookUp'>,
  name: string,
): Node | undefined {
  const { below, above } = possible;
  const sets = ({ vars }: Layer): boolean => findEntry(vars, name) !== undefined;
  const top = above.findLast(sets);
  const own = top?.combines === 'replace' ? undefined : host.lookUp(name);
  const [sample] = [...above, ...below];
  const layers = [
    ...below,
    ...(own && sample ? [toLayer(own, name, sample)] : []),
    ...above,
  ].filter(sets);
  if (layers.length === 0)
    return own ?? ([...below, ...above].some(({ gap }) => gap) ? undecided : undefined);
  const value = foldValue(layers, name);
  const counted = value?.kind === 'map' && sample?.combines === 'merge' ? layers : layers.slice(-1);
  const isOpen = (layer: Layer): boolean =>
    ('condition' in layer && layer.condition !== undefined) ||
    findEntry(layer.vars, name)?.value.kind === 'unknown';
  return counted.some(isOpen) ? undecided : value;
}

function toLayer(value: Node, name: string, { combines = 'replace' }: Layer): Layer {
  return {
    kind: 'host',
    name: undefined,
    order: undefined,
    combines,
    vars: mapAt(value, [[name, value]]),
  };
}
