/** Pairs the runs of the plays on both sides, for each host that one of them applies to. */
import { resolve } from 'node:path';
import { appliesTo } from '../../analysis/questions/plays/open-plays.js';
import type { PlannedPlay } from '../../analysis/questions/plays/steps.js';
import type { Play } from '../../analysis/playbooks/model.js';
import { relativePath } from '../../base/source/relative-path.js';
import { mapBoth, otherOf, type Both } from '../both.js';
import type { HostPair } from '../inventory/match-hosts.js';
import { pairBy, pairPlays } from './pair-plays.js';
import type { PlaySide } from './play-side.js';

export interface RunPair {
  /** Undefined on a side where the play does not apply to the hosts. */
  readonly runs: Both<PlannedPlay | undefined>;
  /** As messages name it: on the new side, if that has it. */
  readonly play: Play | undefined;
  /** The folder of the playbook, or where it would be. */
  readonly folders: Both<string>;
  readonly hosts: readonly HostPair[];
}

export function pairRuns(
  sides: Both<PlaySide>,
  hosts: readonly HostPair[],
  isCompared: (play: Play) => boolean,
): readonly RunPair[] {
  return pairPlays(sides, isCompared).flatMap((plays) => {
    const folders = mapBoth(plays, (play, key) => {
      const other = otherOf(key);
      const path = relativePath(sides[other].root, plays[other]?.folder.path ?? '');
      return play?.folder.path ?? resolve(sides[key].root, path);
    });
    const places = mapBoth(plays, (play, key) =>
      play ? sides[key].plays().listPlanned(play) : [],
    );
    return pairBy(places, [({ playbook }, key) => sides[key].identify(playbook), () => ''])
      .map((pair) => mapBoth(pair, (planned, key) => planned ?? places[key][0]))
      .flatMap((runs) => splitHosts({ runs, play: plays.new ?? plays.old, folders, hosts }));
  });
}

/** The hosts that the play has on both sides, on the new side only, and on the old side only. */
function splitHosts({ runs, hosts, ...place }: RunPair): readonly RunPair[] {
  const parts = [runs, { ...runs, old: undefined }, { ...runs, new: undefined }].map((own) => ({
    ...place,
    runs: own,
    hosts: [] as HostPair[],
  }));
  for (const pair of hosts) {
    const old = runs.old !== undefined && appliesTo(runs.old, pair.old.host.name) !== 'no';
    const current = runs.new !== undefined && appliesTo(runs.new, pair.new.host.name) !== 'no';
    if (old || current) parts[Number(!old) + 2 * Number(!current)]?.hosts.push(pair);
  }
  return parts.filter((part) => part.hosts.length > 0);
}
