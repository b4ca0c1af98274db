/** Pairs the playbooks of both sides, and leaves out those that no edit can reach. */
import { openCatalog, isDeploy, type Catalog } from '../../../analysis/catalog/catalog.js';
import { listAssignedServices, writerOf } from '../../../analysis/catalog/services.js';
import { patternOf, type Project, type Play } from '../../../analysis/playbooks/model.js';
import {
  listGroupsOfPlay,
  listStops,
  runWithStandIn,
  type Stop,
} from '../../../analysis/catalog/stops.js';
import { otherHost, type PlannedPlay, type PlayRun } from '../../../analysis/traces/steps.js';
import { keyOfValue } from '../../../analysis/playbooks/nodes.js';
import { listFilesOfScope } from '../../../analysis/playbooks/reads.js';
import { listCreated } from '../../../analysis/playbooks/run-time.js';
import { listDistinctScopes, keyOfFiles } from '../../../analysis/playbooks/scope-files.js';
import { hasWord } from '../../../analysis/playbooks/word-search.js';
import { addIfImplicit } from '../../../ansible/ordinary/implicit-localhost.js';
import { itemAt } from '../../../base/data/arrays.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { mapBoth, type Both } from '../../model/both.js';
import type { SideKey } from '../../model/model.js';
import { pairPlays, pairBy } from '../../plays/pair-plays.js';
import { targetsLocalhost, type PlaySide } from '../../plays/play-side.js';
import { listCreatedBefore, selectsCreated } from './created-hosts.js';
import type { Edits } from './edits.js';
import {
  playHosts,
  wordsIn,
  wordsOfHosts,
  anyGroup,
  type Words,
} from '../../../analysis/catalog/words.js';
import { appliesTo, openPlays } from '../../../analysis/traces/open-plays.js';

/**
 * The two sides of what is compared as one sequence: a playbook, all playbooks that the user has named, or a service.
 * Its *stops* are the places at which a host may call something. A side that lacks it has none.
 */
export interface PlaybookPair {
  readonly catalogs: Both<Catalog>;
  readonly stops: Both<readonly Stop[]>;
  readonly hosts: readonly string[];
  /** Set for a play without hosts: its pattern. For a host that `add_host` creates, the pattern of its groups. */
  readonly standIn?: string;
}

const question = { isCompared: true };

/** The implicit `localhost` gets its variables if a play needs them. */
export function openCatalogs(sides: Both<PlaySide>): Both<Catalog> {
  const isLocal = [sides.old, sides.new].some((side) =>
    side.plays().project.plays.some(targetsLocalhost),
  );
  return mapBoth(sides, (side) =>
    isLocal ? openWithLocalhost(side) : openCatalog(side.plays(), question),
  );
}

const openWithLocalhost = oncePerObject(({ plays, inventory, side }: PlaySide) =>
  openCatalog(
    openPlays(plays().project, addIfImplicit(inventory, 'localhost'), side.resolved),
    question,
  ),
);

/**
 * Yields the pairs to compare, and traces each only when it is taken. With `skips`, those that no edit can reach are
 * left out.
 */
export function* pairPlaybooks(
  sides: Both<PlaySide>,
  catalogs: Both<Catalog>,
  edits: Edits,
  skips: boolean,
): Generator<PlaybookPair> {
  const isReached = mapBoth(catalogs, ({ plays }) => createPlayTest(plays.project, edits));
  const played = new Map<Play, PlayRun[]>();
  for (const pair of pairPlanned(sides, catalogs)) {
    const isLone = pair.old.length !== pair.new.length;
    if (
      skips &&
      !isLone &&
      !pair.new.some(isReached.new) &&
      !pair.old.some(({ play }) => edits.plays.has(play)) &&
      !pair.old.some((one) => hasEditedHost(one, edits))
    )
      continue;
    const runs = mapBoth(pair, (planned) =>
      planned.map((one) => one.run()).filter(({ steps }) => steps.length > 0),
    );
    for (const run of [...runs.old, ...runs.new]) memo(played, run.play, () => []).push(run);
    const hosts = [...new Set([...runs.new, ...runs.old].flatMap((run) => [...run.listHosts()]))];
    yield { catalogs, hosts, stops: mapBoth(runs, (ofSide) => ofSide.flatMap(listStops)) };
  }
  yield pairComponents(sides);
  yield* pairPlaysWithoutHosts(sides, edits, played);
  // The stand-ins of an inventory that is not known cover the created hosts.
  if (!sides.new.inventory.unknownHosts) yield* pairForCreatedHosts(sides, edits, played);
}

/**
 * Pairs the plays that use an edited file once more, for each host that `add_host` creates before them. A play that
 * selects no host of the inventory has been followed for the other host already.
 */
function* pairForCreatedHosts(
  sides: Both<PlaySide>,
  edits: Edits,
  played: ReadonlyMap<Play, readonly PlayRun[]>,
): Generator<PlaybookPair> {
  for (const pair of pairPlays(sides, (play) => !isDeploy(play))) {
    const runs = mapBoth(pair, (play) => (play && played.get(play)) ?? []);
    const all = [...runs.old, ...runs.new];
    if (!all.some(({ play }) => edits.plays.has(play))) continue;
    const created = all.flatMap((run) =>
      run.listHosts().has(otherHost) ? [] : listCreatedBefore(run),
    );
    for (const [pattern, hosts] of groupedBy(created, ({ groups }) => groups.join(':&'))) {
      const selecting = mapBoth(runs, (ofSide) =>
        ofSide.find((run) => hosts.some((host) => selectsCreated(run, host))),
      );
      const { play } = selecting.new ?? selecting.old ?? {};
      if (play === undefined) continue;
      const catalogs = mapBoth(sides, openWithLocalhost);
      const stops = mapBoth(selecting, (run, key) =>
        run ? listStops(runWithStandIn(catalogs[key], run.play, hosts[0].groups)) : [],
      );
      yield { catalogs, stops, hosts: [otherHost], standIn: pattern || patternOf(play) };
    }
  }
}

/**
 * Pairs the plays that no host runs, each for an imagined host, if they use an edited file. In an inventory with no host
 * at all, a changed variable counts too, since nothing else would show it.
 */
function* pairPlaysWithoutHosts(
  sides: Both<PlaySide>,
  edits: Edits,
  played: ReadonlyMap<Play, unknown>,
): Generator<PlaybookPair> {
  const reachesAll =
    edits.changedVariables.length > 0 &&
    [sides.old, sides.new].every(({ inventory }) => inventory.listHosts().length === 0);
  for (const pair of pairPlays(sides, (play) => !isDeploy(play))) {
    const plays = [pair.new ?? [], pair.old ?? []].flat();
    if (plays.some((play) => played.has(play))) continue;
    if (!reachesAll && !plays.some((play) => edits.plays.has(play))) continue;
    const [own, standIn] = [mapBoth(sides, openWithLocalhost), patternOf(itemAt(plays, 0))];
    const groups = listGroupsOfPlay(own[pair.new ? 'new' : 'old'], itemAt(plays, 0));
    const stops = mapBoth(pair, (play, key) =>
      play ? listStops(runWithStandIn(own[key], play, groups)) : [],
    );
    yield { catalogs: own, stops, hosts: [otherHost], standIn };
  }
}

function pairPlanned(
  sides: Both<PlaySide>,
  catalogs: Both<Catalog>,
): readonly Both<readonly PlannedPlay[]>[] {
  const nameOf = ({ play, playbook }: PlannedPlay, key: SideKey): string => {
    if (play.service) return `service ${play.name ?? ''}`;
    return sides[key].plays().project.isNamed ? '' : sides[key].identify(playbook);
  };
  const lists = mapBoth(catalogs, ({ planned }, key) => [
    ...groupedBy(
      planned.filter(({ play }) => !isDeploy(play)),
      (one) => nameOf(one, key),
    ).values(),
  ]);
  const pairs = pairBy(lists, [
    ([first], key) => nameOf(first, key),
    (list) => list.map(({ play }) => keyOfValue(play.node)).join(),
    (list) => list.map(({ play }) => `${play.name ?? ''} ${patternOf(play)}`).join(),
  ]);
  return pairs.map((pair) => mapBoth(pair, (list) => list ?? []));
}

/** The binaries, configs and processes of all services are one stop. */
function pairComponents(sides: Both<PlaySide>): PlaybookPair {
  const catalogs = mapBoth(sides, (side) => openCatalog(side.plays(), question));
  const hosts = [
    ...new Set(
      [catalogs.new, catalogs.old].flatMap((one) => [...listAssignedServices(one).keys()]),
    ),
  ];
  const stops = mapBoth(catalogs, (one): readonly Stop[] =>
    hosts.length === 0 ? [] : [{ kind: 'components', step: writerOf(one).step }],
  );
  return { catalogs, hosts, stops };
}

function hasEditedHost(planned: PlannedPlay, { hosts }: Edits): boolean {
  for (const host of hosts) if (appliesTo(planned, host) !== 'no') return true;
  return false;
}

function createPlayTest(project: Project, edits: Edits): (planned: PlannedPlay) => boolean {
  const { spread, origins, changedVariables } = edits;
  const isFromOthers = (words: Words): boolean =>
    (spread.causesOf(words) & origins.fromOthers()) !== 0n;
  const names = [...spread.variables].filter((name) => isFromOthers([name]));
  const movesHosts = spread.words.has(playHosts);
  const readsOthers = createTextTest(
    project,
    (text) =>
      isFromOthers([
        ...wordsOfHosts(text),
        ...(text.includes('inventory_hostnames') ? [anyGroup] : []),
      ]) || names.some((name) => hasWord(text, name)),
  );
  const hasOthers = changedVariables.length > 0 || names.length > 0 || spread.words.has('hostvars');
  const mayJoin = (play: Play): boolean =>
    changedVariables.length > 0 && listCreated(project, [play]).length > 0;
  return (planned) => {
    const { play } = planned;
    if (edits.plays.has(play) || (play.service && edits.changesServices)) return true;
    // The order of a group decides who is in `web[0]`, and who runs a task once.
    return (
      movesHosts ||
      hasEditedHost(planned, edits) ||
      mayJoin(play) ||
      (hasOthers && readsOthers(play))
    );
  };
}

/** Returns a function that says whether any file of a play or its roles passes the test, or a file that one of them includes. */
export function createTextTest(
  project: Project,
  test: (text: string) => boolean,
): (play: Play) => boolean {
  const [answers, ofScopes] = [new Map<string, boolean>(), new Map<unknown, boolean>()];
  const hasText = (path: string): boolean => project.files.readIf(path, test) !== undefined;
  const passes = (path: string): boolean =>
    memo(answers, path, () => hasText(path) || wordsIn(project).listIncluded(path).some(hasText));
  return (play) =>
    passes(play.node.source.path) ||
    listDistinctScopes(project, [play]).some((scope) =>
      memo(ofScopes, keyOfFiles(scope), () => listFilesOfScope(project, scope).some(passes)),
    );
}
