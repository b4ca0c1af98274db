/** For completion: what the hosts have at a position in a file, without any values. */
import { memo } from '../../base/data/memo.js';
import type { Source } from '../../base/source/source.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { layersOf } from '../../ansible/layers/host-layers.js';
import type { Play } from '../playbooks/model.js';
import { openNamedPlays } from '../traces/named-plays.js';
import type { Subject } from './ask-variable.js';
import { findPlaces, type FilePosition } from './in-file.js';

/** The steps of one role mostly have the same names. */
const maxSteps = 10;

/** The layers that may apply there, each map once. If no host gets there, those of the inventory. */
export function listLayersInFile(
  { inventory, shown: resolved, play }: Subject,
  position: FilePosition,
): readonly Layer[] {
  const plays = openNamedPlays(inventory, resolved, play);
  const { shown, hostsByStep } = findPlaces(plays, resolved, position, play.playbookDir);
  const layers = new Map<Layer['vars'], Layer>();
  const places = hostsByStep.size === 0 ? [[undefined, shown.hosts] as const] : [...hostsByStep];
  for (const [step, hosts] of places.slice(0, maxSteps)) {
    const view = step ? plays.view(step, hosts).value : { ...shown, hosts };
    for (const host of view.hosts) {
      const { below = [], above = [] } = step
        ? plays.listLayers(step, host.host.name).possible
        : {};
      for (const layer of [...layersOf(host, view.inventory), ...below, ...above])
        memo(layers, layer.vars, () => layer);
    }
  }
  return [...layers.values()];
}

/** The plays that may apply to a host which gets the variables of a file. */
export function listPlaysOfFile(
  { inventory, shown: resolved, play }: Subject,
  source: Source,
): readonly Play[] {
  const plays = openNamedPlays(inventory, resolved, play);
  const { hostsByStep } = findPlaces(plays, resolved, { source }, play.playbookDir);
  const hosts = hostsByStep.get(undefined) ?? [];
  return plays.project.plays.filter((one) =>
    hosts.some(({ host }) => plays.appliesTo(one, host.name) !== 'no'),
  );
}
