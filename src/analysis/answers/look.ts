/**
 * Finds what a host sees of one variable, in the inventory or at one *step* of a play, which is a task or the start of
 * a play or role. The result is a `Look`, such as "at this task, `port` of web1 is 80 from `group_vars/web.yml`, and a
 * `set_fact` may make it 81". The other files of this folder choose where to look, and `toAnswers` joins equal looks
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

/** The looks of hosts that see the same have the same objects as `place`, `origin` and `uncertainty`. */
export interface Look {
  readonly host: ResolvedHost;
  /** Undefined if the host has the values of the inventory. */
  readonly step: Step | undefined;
  readonly place: PlayPlace | undefined;
  /** The certain value, with the places that win and lose it. */
  readonly origin: Origin;
  /** The values that a run may put in its place, and the unread files that may set the variable. */
  readonly uncertainty: Uncertainty;
  /** Where the step reads the variable. */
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

/** One look for each host outside any play. The hosts of `shown` must have their `group_vars` and `host_vars`. */
export function lookInInventory(shown: ResolvedInventory, keys: Keys): readonly Look[] {
  const findOrigin = createOriginFinder(keys);
  const withoutPlay = { playLayers: [], warnings: [] };
  return shown.hosts.map((host) => ({
    host,
    step: undefined,
    place: undefined,
    origin: findOrigin(layersOf(host, shown.inventory), withoutPlay),
    uncertainty: certain,
  }));
}

/**
 * Prepares the looks at one variable in the plays. `keys` are its name and the path in it. The plays are narrowed to
 * the files that can set it, and `adapt` may then change them.
 */
export function openLooker(allPlays: Plays, keys: Keys, adapt?: (plays: Plays) => Plays): Looker {
  const viewer = viewVariable(allPlays, keys[0], adapt);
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
    // `isCertain` is about this run of the play, and `isAlwaysRun` about all playbooks that have the play.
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

/**
 * The first of the reads in each file. `through` is set if they read another variable, whose template reads this one.
 * `isAssumed` marks a role that is not installed, and is only given the variable.
 */
export function toReads(
  spans: readonly Span[],
  through: string | undefined,
  isAssumed = false,
): NonNullable<Look['reads']> {
  return firstOfEach(spans, ({ source }) => source).map((span) => ({ span, through, isAssumed }));
}
