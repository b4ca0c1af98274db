/**
 * Finds the variables that the editor can offer for completion at a position in a file. In the tasks of a role, these
 * are the defaults and `vars` of the role, and those of its plays and their hosts. Nothing is evaluated. The result is
 * a list of *layers*, each of which is one map of variables, such as a file in `group_vars`.
 */
import type { Source } from '../../base/source/source.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { layersOf } from '../../ansible/layers/host-layers.js';
import type { Play } from '../playbooks/model.js';
import type { Subject } from './ask-variable.js';
import { findPlaces, type FilePosition } from './in-file.js';
import { firstOfEach } from '../../base/data/distinct.js';

/** The most steps (places in the run of a play) to look at. Those of one role mostly have the same names. */
const maxSteps = 10;

/** The layers that may apply at the position, each once. If no play gets there, the layers of the inventory. */
export function listLayersInFile(subject: Subject, position: FilePosition): readonly Layer[] {
  // `shown` is the inventory with its variables files. `hostsByStep` says where and for whom the position is evaluated.
  const { plays, shown, hostsByStep } = findPlaces(subject, position);
  // In place of a step, `undefined` stands for the inventory without a play.
  const places = hostsByStep.size === 0 ? [[undefined, shown.hosts] as const] : [...hostsByStep];
  const layers = places.slice(0, maxSteps).flatMap(([step, hosts]) => {
    const view = step ? plays.view(step, hosts).value : { ...shown, hosts };
    return view.hosts.flatMap((host) => {
      // The layers that the play may add, which rank below or above the inventory.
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
  // The hosts that get the file as a part of their inventory are listed without a step.
  const hosts = hostsByStep.get(undefined) ?? [];
  return plays.project.plays.filter((play) =>
    hosts.some(({ host }) => plays.appliesTo(play, host.name) !== 'no'),
  );
}
