/**
 * For completion in the editor: the maps of variables that hosts have at a position in a file, and the plays that use a
 * variables file. Nothing is evaluated.
 */
import type { Source } from '../../base/source/source.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { layersOf } from '../../ansible/layers/host-layers.js';
import type { Play } from '../playbooks/model.js';
import type { Subject } from './ask-variable.js';
import { findPlaces, type FilePosition } from './in-file.js';
import { firstOfEach } from '../../base/data/distinct.js';

/** Only so many steps are asked, since those of one role mostly have the same names. */
const maxSteps = 10;

/** The layers that may apply there, each map once. If no host gets there, those of the inventory. */
export function listLayersInFile(subject: Subject, position: FilePosition): readonly Layer[] {
  const { plays, shown, hostsByStep } = findPlaces(subject, position);
  // In place of a step, `undefined` stands for the inventory without a play.
  const places = hostsByStep.size === 0 ? [[undefined, shown.hosts] as const] : [...hostsByStep];
  const layers = places.slice(0, maxSteps).flatMap(([step, hosts]) => {
    const view = step ? plays.view(step, hosts).value : { ...shown, hosts };
    return view.hosts.flatMap((host) => {
      const { below = [], above = [] } = step
        ? plays.listLayers(step, host.host.name).possible
        : {};
      return [...layersOf(host, view.inventory), ...below, ...above];
    });
  });
  return firstOfEach(layers, ({ vars }) => vars);
}

/** The plays that may apply to a host which gets the variables of a file. */
export function listPlaysOfFile(subject: Subject, source: Source): readonly Play[] {
  const { plays, hostsByStep } = findPlaces(subject, { source });
  const hosts = hostsByStep.get(undefined) ?? [];
  return plays.project.plays.filter((play) =>
    hosts.some(({ host }) => plays.appliesTo(play, host.name) !== 'no'),
  );
}
