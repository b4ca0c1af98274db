/**
 * Says which value of a variable wins at the tasks of one play that read it, for the hosts that do not certainly skip
 * them. `lint` finds values that seem to be overridden in the written files, and confirms them here before it reports
 * them.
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

/** `names` are the variables that will be asked about, as Ansible spells them. They share one view of each step. */
export function askWinnersInPlay(
  plays: Plays,
  play: Play,
  names: readonly string[],
): WinnersInPlay {
  const sharedView = once(() => viewVariables(plays, names));
  const placeOf = createPlaceFinder(plays);
  return (key, hosts) => {
    const name = plays.nameInAnsible(key);
    const view = mayBeHidden(name) ? viewVariable(plays, key).view : sharedView();
    const findOrigin = createOriginFinder([key]);
    const looks = listReadingHosts(plays, play, hosts, name).flatMap(([step, readers]) =>
      view(step, readers).map(({ host, layers, playLayers, warnings }): Look => ({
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
