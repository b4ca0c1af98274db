/**
 * A *look* is what one host sees of a variable, in the inventory or at one step of a play: where the value comes from, and
 * what a run may put in its place. The questions in this folder choose where to look, and `toAnswers` joins equal looks
 * into answers.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { layersOf } from '../../ansible/layers/host-layers.js';
import type { Plays } from '../traces/open-plays.js';
import { findUncertainty, type Uncertainty } from '../traces/possible-values.js';
import type { Step } from '../traces/steps.js';
import { viewHost } from '../traces/values.js';
import { viewVariable, type VariableViewer } from '../traces/view-variable.js';
import type { Origin, PlayPlace, Read } from '../answer-model/model.js';
import { createOriginFinder, type Keys } from './origins.js';
import type { Span } from '../../base/source/source.js';
import { firstOfEach } from '../../base/data/distinct.js';

/** Hosts that see the same share the objects in their looks. */
export interface Look {
  readonly host: ResolvedHost;
  /** Undefined if the host has the values of the inventory. */
  readonly step: Step | undefined;
  readonly place: PlayPlace | undefined;
  readonly origin: Origin;
  readonly uncertainty: Uncertainty;
  readonly reads?: readonly Pick<Read, 'span' | 'through' | 'isAssumed' | 'mayMeanOtherHost'>[];
  /** True if the step reads the host through `hostvars`, and may run on another. */
  readonly isInHostvars?: boolean;
  /** False for the start of a play in which nothing is seen to read the variable. */
  readonly isUsed?: boolean;
}

export interface Looker extends VariableViewer {
  /** One look for each host. */
  readonly lookAt: (step: Step, hosts: readonly ResolvedHost[]) => readonly Look[];
}

export const certain: Uncertainty = { values: [], gaps: [] };

/** `shown` has the hosts with their variables files. */
export function lookInInventory(shown: ResolvedInventory, keys: Keys): readonly Look[] {
  const findOrigin = createOriginFinder(keys);
  const around = { playLayers: [], warnings: [] };
  return shown.hosts.map((host) => ({
    host,
    step: undefined,
    place: undefined,
    origin: findOrigin(layersOf(host, shown.inventory), around),
    uncertainty: certain,
  }));
}

/** `keys` are the variable and the path in it. `adapt` changes the plays after they were narrowed to that variable. */
export function openLooker(whole: Plays, keys: Keys, adapt?: (plays: Plays) => Plays): Looker {
  const viewer = viewVariable(whole, keys[0], adapt);
  const { plays } = viewer;
  const originsIn = oncePerObject((_folder: object) => createOriginFinder(keys));
  const uncertainties = oncePerObject((_step: Step) =>
    oncePerObject((_origin: Origin) => new Map<object | undefined, Uncertainty>()),
  );
  const placeOf = createPlaceFinder(plays);
  const lookAt: Looker['lookAt'] = (step, hosts) =>
    viewer.view(step, hosts).map(({ host, layers, playLayers, warnings }) => {
      const origin = originsIn(step.play.folder)(layers, { playLayers, warnings });
      // What a run may change depends on the step, the origin, and the groups that the host may join. It is cached by
      // these.
      const joinable = viewHost(step, host.host.name).viewJoinable();
      const uncertainty = memo(uncertainties(step)(origin), joinable, () =>
        findUncertainty(plays, step, host, keys[0]),
      );
      return { host, step, place: placeOf(step, host.host.name), origin, uncertainty };
    });
  return { ...viewer, lookAt };
}

/** Returns a function that describes a step. Hosts that are equally certain to get to it share the result. */
export function createPlaceFinder(plays: Plays): (step: Step, host: string) => PlayPlace {
  const placesAt = oncePerObject((_step: Step) => new Map<string, PlayPlace>());
  return (step, host) => {
    const { play, use, run, isLoading } = step;
    const isCertain = run.appliesTo(host) === 'yes';
    const isAlwaysRun = plays.appliesTo(play, host) === 'yes';
    return memo(placesAt(step), `${isCertain} ${isAlwaysRun}`, () => ({
      play,
      role: use?.role,
      playbook: run.playbook,
      index: run.index,
      isCertain,
      isAlwaysRun,
      isHostless: isLoading === true,
    }));
  };
}

/** The first of the reads in each file. */
export function toReads(
  spans: readonly Span[],
  through: string | undefined,
  isAssumed = false,
): NonNullable<Look['reads']> {
  return firstOfEach(spans, ({ source }) => source).map((span) => ({ span, through, isAssumed }));
}
