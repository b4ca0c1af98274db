/** Pairs the plays of both sides, each with the hosts that one of them applies to. */
import { resolve } from 'node:path';
import { appliesTo } from '../../analysis/traces/open-plays.js';
import type { Play } from '../../analysis/playbooks/model.js';
import { relativePath } from '../../base/source/relative-path.js';
import { mapBoth, otherOf, sideKeys, type Both } from '../model/both.js';
import type { HostPair } from '../inventory/match-hosts.js';
import { pairPlays } from './pair-plays.js';
import type { PlaySide } from './play-side.js';

export interface RunPair {
  /** As messages name it: on the new side, if that has it. */
  readonly play: Play;
  /** The folder of the playbook, or where it would be. */
  readonly folders: Both<string>;
  readonly hosts: readonly HostPair[];
}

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
    const runs = mapBoth(plays, (play, key) => (play ? sides[key].plays().listPlanned(play) : []));
    const reached = hosts.filter((pair) =>
      sideKeys.some((key) =>
        runs[key].some((planned) => appliesTo(planned, pair[key].host.name) !== 'no'),
      ),
    );
    const play = plays.new ?? plays.old;
    return play && reached.length > 0 ? { play, folders, hosts: reached } : [];
  });
}
