/**
 * Says which definition of a variable wins at the tasks of one play that read it, for the hosts that may run these
 * tasks.
 * `lint` uses this to confirm what it suspects from the written files. If `port` in `group_vars` seems to be overridden
 * by the `vars` of a play, the answers show whether any reading task still gets the value from `group_vars`.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { once } from '../../base/data/memo.js';
import type { ResolvedHost } from '../../inventory/resolve/resolved-host.js';
import type { Play } from '../playbooks/model.js';
import { findReaders, maySee } from '../traces/find-readers.js';
import { mayBeHidden } from '../traces/hidden-values.js';
import { appliesTo, type Plays } from '../traces/open-plays.js';
import type { Step } from '../traces/steps.js';
import { viewVariable, viewVariables } from '../traces/view-variable.js';
import { toAnswers } from './ask-variable.js';
import { certain, createPlaceFinder, type Look } from './look.js';
import type { Answer } from '../answer-model/model.js';
import { createOriginFinder } from './origins.js';

/**
 * `key` is the variable as the inventory spells it. Each answer has one place in the play, and the hosts for which the
 * same values certainly win there.
 */
type WinnersInPlay = (
  key: string,
  hosts: readonly ResolvedHost[],
) => readonly Pick<Answer, 'places' | 'hosts' | 'winners'>[];

/**
 * Returns a function that answers for one variable. `names` are all variables that will be asked about, as Ansible
 * spells them.
 */
export function askWinnersInPlay(
  plays: Plays,
  play: Play,
  names: readonly string[],
): WinnersInPlay {
  // A *view* gives the maps of variables (`layers`) that hosts have at a task (`step`). All names share one.
  const sharedView = once(() => viewVariables(plays, names));
  const placeOf = createPlaceFinder(plays);
  return (key, hosts) => {
    const name = plays.nameInAnsible(key);
    // A name that Ansible may set itself, such as `role_name`, needs a view of its own.
    const view = mayBeHidden(name) ? viewVariable(plays, key).view : sharedView();
    const findOrigin = createOriginFinder([key]);
    // A *look* is what one host sees at one task. Values that only a run may set are left out, so each is `certain`.
    const looks = listReadingHosts(plays, play, hosts, name).flatMap(([step, readingHosts]) =>
      view(step, readingHosts).map(({ host, layers, playLayers, warnings }): Look => ({
        host,
        step,
        place: placeOf(step, host.host.name),
        origin: findOrigin(layers, { playLayers, warnings }),
        uncertainty: certain,
      })),
    );
    return toAnswers(looks);
  };
}

/** Each step of the play that reads the variable, with the hosts that may get there. */
function listReadingHosts(
  plays: Plays,
  play: Play,
  hosts: readonly ResolvedHost[],
  name: string,
): readonly (readonly [Step, readonly ResolvedHost[]])[] {
  const reads = plays.listPlanned(play).flatMap((planned) =>
    hosts
      .filter(({ host }) => appliesTo(planned, host.name) !== 'no')
      .flatMap((host) =>
        findReaders(planned.run(), host.host.name, name)
          .filter((reader) => maySee(reader, host.host.name))
          .map(({ step }) => ({ step, host })),
      ),
  );
  return [...groupedBy(reads, ({ step }) => step)].map(([step, readsOfStep]) => [
    step,
    readsOfStep.map(({ host }) => host),
  ]);
}
