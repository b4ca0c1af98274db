/** For `lint`, which finds its candidates in the written files: the answers at the reads that a host does not certainly skip. */
import { groupedBy } from '../../../base/data/grouped-by.js';
import type { ResolvedHost } from '../../../inventory/resolve/resolved-host.js';
import type { Play } from '../../playbooks/model.js';
import { findReaders, maySee } from '../plays/find-readers.js';
import { appliesTo, type Plays } from '../plays/open-plays.js';
import { toAnswers } from './ask-variable.js';
import { openLooker } from './look.js';
import type { Answer } from './model.js';
import type { Keys } from './origins.js';

/** Each answer has one place, and the hosts that see the same there. */
export function askReadsInPlay(
  plays: Plays,
  play: Play,
  hosts: readonly ResolvedHost[],
  keys: Keys,
): readonly Answer[] {
  const looker = openLooker(plays, keys);
  const readers = plays.listPlanned(play).flatMap((planned) =>
    hosts
      .filter(({ host }) => appliesTo(planned, host.name) !== 'no')
      .flatMap((host) =>
        findReaders(planned.run(), host.host.name, looker.name)
          .filter((reader) => maySee(reader, host.host.name))
          .map(({ step }) => ({ step, host })),
      ),
  );
  const looks = [...groupedBy(readers, ({ step }) => step)].flatMap(([step, own]) =>
    looker.lookAt(
      step,
      own.map(({ host }) => host),
    ),
  );
  return toAnswers(looks, () => undefined);
}
