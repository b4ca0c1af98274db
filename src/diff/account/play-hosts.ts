/**
 * Finds the plays that gain or lose hosts. If `web3` is added to the group `web`, it has *joined* each play with
 * `hosts: web`. All hosts of an added play have joined it, and those of a removed play have *left* it.
 */
import { listHostsOfPlay } from '../../analysis/traces/open-plays.js';
import { describePlay, type Play } from '../../analysis/playbooks/model.js';
import type { Verdict } from '../../analysis/playbooks/value.js';
import { spanOf } from '../../base/source/source.js';
import { concatBoth, mapBoth, type Both } from '../model/both.js';
import { matchHosts } from '../inventory/match-hosts.js';
import type { Change } from '../model/model.js';
import { pairPlays } from '../plays/pair-plays.js';
import { targetsLocalhost, type PlaySide } from '../plays/play-side.js';
import { lastOfEach } from '../../base/data/distinct.js';
import { createChange } from '../inventory/create-change.js';
import { isOnBothSides, latestOf } from '../inventory/pair-lists.js';
import { namesOf } from '../model/lists.js';

/** Whether a play runs on a host, as a number. The difference of two ranks says how that has changed. */
const ranks: Readonly<Record<Verdict, number>> = { no: 0, may: 1, yes: 2 };

export function comparePlayHosts(sides: Both<PlaySide>): readonly Change[] {
  const { pairs, added, removed } = matchHosts(mapBoth(sides, ({ side }) => side.resolved));
  // The name of each host on both sides. It is undefined on a side that lacks the host.
  const hosts: readonly Both<string | undefined>[] = [
    ...pairs.map((pair) => mapBoth(pair, ({ host }) => host.name)),
    ...added.map(({ host }) => ({ old: undefined, new: host.name })),
    ...removed.map(({ host }) => ({ old: host.name, new: undefined })),
  ];
  const listsLocalhost = hosts.some((host) => latestOf(host) === 'localhost');
  const listCandidateHosts = createCandidateLister(sides, hosts);
  // A play with a `service` is generated from a typed inventory (this tool's own format), and is compared with that.
  const changes = pairPlays(sides, (play) => play.service === undefined).flatMap((plays) => {
    const states = listCandidateHosts(plays).map((host) => ({
      name: latestOf(host),
      isOnBothSides: isOnBothSides(host),
      ...mapBoth(plays, (play, key): Verdict => {
        const name = host[key];
        return play && name !== undefined ? sides[key].plays().appliesTo(play, name) : 'no';
      }),
    }));
    // A play can run on `localhost` even if the inventory does not list it.
    if (!listsLocalhost)
      states.push({
        name: 'localhost',
        isOnBothSides: true,
        ...mapBoth(plays, (play): Verdict => (play && targetsLocalhost(play) ? 'yes' : 'no')),
      });
    return listJoinedAndLeft(plays, states);
  });
  // A play that is imported with different `vars` is there several times.
  return lastOfEach(changes, ({ name, action, isUncertain, hosts: names }) =>
    JSON.stringify([name, action, isUncertain, names]),
  );
}

/** Whether one play runs on a host, on each side. */
interface HostState extends Both<Verdict> {
  readonly name: string;
  /** False for a host that the change adds to the inventory, or removes from it. */
  readonly isOnBothSides: boolean;
}

/** Up to four changes of one play: the hosts that have joined it or left it, each for certain or only perhaps. */
function listJoinedAndLeft(
  plays: Both<Play | undefined>,
  states: readonly HostState[],
): readonly Change[] {
  return (['joined', 'left'] as const).flatMap((action) =>
    [false, true].flatMap((isUncertain) => {
      // A certain change goes from `no` to `yes` or back. An uncertain one starts or ends at `may`.
      const rankChange = (action === 'joined' ? 1 : -1) * (isUncertain ? 1 : 2);
      // A play such as `hosts: "{{ target }}"` may run on any host. That is no news for an added or removed host, so
      // an uncertain change counts only for a host that both sides have.
      const moved = states.filter(
        (state) =>
          ranks[state.new] - ranks[state.old] === rankChange &&
          (state.isOnBothSides || !isUncertain),
      );
      const names = namesOf(moved);
      return names.length === 0
        ? []
        : { ...createPlayChange(plays), action, hosts: names, isUncertain };
    }),
  );
}

/** Returns a function that gives those of the `hosts` to which a play may apply on either side, in their order. */
function createCandidateLister(
  sides: Both<PlaySide>,
  hosts: readonly Both<string | undefined>[],
): (plays: Both<Play | undefined>) => readonly Both<string | undefined>[] {
  const positions = mapBoth(
    sides,
    (_side, key) => new Map(hosts.map((host, position) => [host[key], position])),
  );
  return (plays) => {
    const reached = mapBoth(plays, (play, key) =>
      [...(play ? listHostsOfPlay(sides[key].plays(), play) : [])].flatMap(
        (host) => positions[key].get(host) ?? [],
      ),
    );
    return [...new Set(concatBoth(reached))]
      .sort((left, right) => left - right)
      .flatMap((position) => hosts[position] ?? []);
  };
}

function createPlayChange(plays: Both<Play | undefined>): Change {
  const aspects = mapBoth(plays, (play) => play && { span: spanOf(play.node) });
  return createChange('play', describePlay(latestOf(plays)), [], aspects);
}
