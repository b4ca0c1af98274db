/**
 * Lists the plays whose variables `diff` compares. Each is paired with its version on the other side, and has the hosts
 * on which either version may run.
 */
import { resolve } from 'node:path';
import { appliesTo } from '../../analysis/traces/open-plays.js';
import type { Play } from '../../analysis/playbooks/model.js';
import { relativePath } from '../../base/source/relative-path.js';
import { mapBoth, otherOf, sideKeys, type Both } from '../model/both.js';
import type { HostPair } from '../inventory/match-hosts.js';
import { pairPlays } from './pair-plays.js';
import type { PlaySide } from './play-side.js';
import { latestOf } from '../inventory/pair-lists.js';

export interface RunPair {
  /** The new version of the play, or the old one if it is removed. */
  readonly play: Play;
  /** The folder of its playbook. On a side that lacks the play, this is the same place below that side's root. */
  readonly folders: Both<string>;
  readonly hosts: readonly HostPair[];
}

/** Omits the plays that run on none of the `hosts`. */
export function pairRuns(
  sides: Both<PlaySide>,
  hosts: readonly HostPair[],
  isCompared: (play: Play) => boolean,
): readonly RunPair[] {
  return pairPlays(sides, isCompared).flatMap((plays): RunPair | [] => {
    const folders = mapBoth(plays, (play, key) => {
      const other = otherOf(key);
      const path = relativePath(sides[other].root, plays[other]?.folder.path ?? '');
      return play?.folder.path ?? resolve(sides[key].root, path);
    });
    // A play has several places if several playbooks import it.
    const places = mapBoth(plays, (play, key) =>
      play ? sides[key].plays().listPlanned(play) : [],
    );
    const reached = hosts.filter((pair) =>
      sideKeys.some((key) =>
        places[key].some((planned) => appliesTo(planned, pair[key].host.name) !== 'no'),
      ),
    );
    return reached.length > 0 ? { play: latestOf(plays), folders, hosts: reached } : [];
  });
}
