/**
 * Decides what is compared with what: it pairs each playbook of the old side with its version on the new side, and
 * leaves out those that no edit can reach. If only `roles/db` is edited, `db.yml` gives a pair and `web.yml` does not.
 *
 * Further pairs stand for the services in an `inventory.yaml` of this tool, and for the edited plays that select no
 * host of the inventory.
 *
 * A `PlannedPlay` is known only from its text. Its `run()` *traces* it, that is, follows its roles and includes, which
 * is slow and gives a `PlayRun`.
 */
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
import { groupedBy } from '../../../base/data/grouped-by.js';
import { memo, oncePerObject, oncePerKey } from '../../../base/data/memo.js';
import { concatBoth, mapBoth, type Both, sideKeys, listPresent } from '../../model/both.js';
import type { SideKey } from '../../model/model.js';
import { pairPlays, pairBy } from '../../plays/pair-plays.js';
import { targetsLocalhost, type PlaySide, areHostsKnown } from '../../plays/play-side.js';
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
import { hostsOfRuns } from './play-runs.js';
import { titleOfPlay } from './align-stops.js';
import { splitBy, unite } from '../../model/lists.js';
import { latestOf } from '../../inventory/pair-lists.js';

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

/**
 * Yields the pairs to compare, and traces each only when it is taken. With `skipsUnaffected`, those that no edit can
 * reach are left out. `edits.plays` has the plays that use an edited file.
 */
export function* pairPlaybooks(
  sides: Both<PlaySide>,
  catalogs: Both<Catalog>,
  edits: Edits,
  skipsUnaffected: boolean,
): Generator<PlaybookPair> {
  const isReached = createPlayTest(catalogs.new.plays.project, edits);
  // The runs of the plays that have hosts.
  const runsByPlay = new Map<Play, PlayRun[]>();
  for (const pair of pairPlanned(sides, catalogs)) {
    // A playbook is compared if it gains or loses a play, or if the change may reach one of its plays. The old plays
    // count too, since only they still use a removed file, or select a host that has left its group.
    const isCompared =
      !skipsUnaffected ||
      pair.old.length !== pair.new.length ||
      pair.new.some(isReached) ||
      pair.old.some((planned) => edits.plays.has(planned.play) || hasEditedHost(planned, edits));
    if (!isCompared) continue;
    const runs = mapBoth(pair, (plays) =>
      plays.map((planned) => planned.run()).filter(({ steps }) => steps.length > 0),
    );
    for (const run of concatBoth(runs)) memo(runsByPlay, run.play, () => []).push(run);
    const hosts = [...hostsOfRuns([...runs.new, ...runs.old])];
    yield { catalogs, hosts, stops: mapBoth(runs, (ofSide) => ofSide.flatMap(listStops)) };
  }
  yield pairComponents(sides);
  const playPairs = pairPlays(sides, (play) => !isDeploy(play));
  yield* pairPlaysWithoutHosts(sides, playPairs, edits, runsByPlay);
  // If the hosts of the inventory are made up, they already stand for the created ones.
  if (areHostsKnown(sides.new)) yield* pairPlaysOfCreatedHosts(sides, playPairs, edits, runsByPlay);
}

/** The catalogs prepare their calls to be compared. */
const forComparison = { isCompared: true };

/**
 * A catalog says what each task does on each host. If a play names `localhost`, the catalogs have that host even if the
 * inventory lacks it.
 */
export function openCatalogs(sides: Both<PlaySide>): Both<Catalog> {
  const isLocal = sideKeys.some((key) => sides[key].project().plays.some(targetsLocalhost));
  return mapBoth(sides, isLocal ? openWithLocalhost : openPlainCatalog);
}

function openPlainCatalog(side: PlaySide): Catalog {
  return openCatalog(side.plays(), forComparison);
}

const openWithLocalhost = oncePerObject(({ plays, inventory, side }: PlaySide) =>
  openCatalog(
    openPlays(plays().project, addIfImplicit(inventory, 'localhost'), side.resolved),
    forComparison,
  ),
);

/** One play on both sides. It is undefined on a side that lacks it. */
type PlayPair = Both<Play | undefined>;

/** The pairs for the plays that use an edited file, but that no host runs. */
function* pairPlaysWithoutHosts(
  sides: Both<PlaySide>,
  pairs: readonly PlayPair[],
  edits: Edits,
  runsByPlay: ReadonlyMap<Play, readonly PlayRun[]>,
): Generator<PlaybookPair> {
  // In an inventory with no host at all, a changed variable makes every play count, since nothing else would show it.
  const isEveryPlayReached =
    edits.changedVariables.length > 0 &&
    sideKeys.every((key) => sides[key].inventory.listHosts().length === 0);
  for (const pair of pairs) {
    const plays = listPresent(pair);
    const hasHosts = plays.some((play) => runsByPlay.has(play));
    const isReached = isEveryPlayReached || plays.some((play) => edits.plays.has(play));
    if (hasHosts || !isReached) continue;
    const latest = latestOf(pair);
    const groups = listGroupsOfPlay(openWithLocalhost(sides[pair.new ? 'new' : 'old']), latest);
    yield pairForMadeUpHost(sides, pair, groups, patternOf(latest));
  }
}

/** The pairs for the plays that use an edited file, and select a host which an earlier `add_host` creates. */
function* pairPlaysOfCreatedHosts(
  sides: Both<PlaySide>,
  pairs: readonly PlayPair[],
  edits: Edits,
  runsByPlay: ReadonlyMap<Play, readonly PlayRun[]>,
): Generator<PlaybookPair> {
  for (const pair of pairs) {
    const runs = mapBoth(pair, (play) => (play && runsByPlay.get(play)) ?? []);
    const bothRuns = concatBoth(runs);
    if (!bothRuns.some(({ play }) => edits.plays.has(play))) continue;
    // A run that has `otherHost` has been compared for a made-up host already.
    const created = bothRuns.flatMap((run) =>
      run.listHosts().has(otherHost) ? [] : listCreatedBefore(run),
    );
    // Created hosts with the same groups share one made-up host. `web:&eu` is the pattern for a host in both groups.
    for (const [pattern, hosts] of groupedBy(created, ({ groups }) => groups.join(':&'))) {
      const selectingPlays = mapBoth(
        runs,
        (ofSide) => ofSide.find((run) => hosts.some((host) => selectsCreated(run, host)))?.play,
      );
      const play = selectingPlays.new ?? selectingPlays.old;
      if (play)
        yield pairForMadeUpHost(sides, selectingPlays, hosts[0].groups, pattern || patternOf(play));
    }
  }
}

/** The pair that runs one play for the made-up host `otherHost`, as a member of the `groups`. */
function pairForMadeUpHost(
  sides: Both<PlaySide>,
  plays: PlayPair,
  groups: readonly string[],
  standIn: string,
): PlaybookPair {
  const catalogs = mapBoth(sides, openWithLocalhost);
  const stops = mapBoth(plays, (play, key) =>
    play ? listStops(runWithStandIn(catalogs[key], play, groups)) : [],
  );
  return { catalogs, stops, hosts: [otherHost], standIn };
}

/**
 * Gives the plays of each playbook on both sides. Playbooks are paired by their path, or else by the text of their
 * plays, or else by the titles of their plays. The built-in play that applies the services (`isDeploy`) is left out.
 */
function pairPlanned(
  sides: Both<PlaySide>,
  catalogs: Both<Catalog>,
): readonly Both<readonly PlannedPlay[]>[] {
  const nameOf = ({ play, playbook }: PlannedPlay, key: SideKey): string => {
    // Plays with the same name form one sequence. With `--playbook` (`isNamed`), all named playbooks are one.
    if (play.service) return `service ${play.name ?? ''}`;
    return sides[key].project().isNamed ? '' : sides[key].identify(playbook);
  };
  const lists = mapBoth(catalogs, ({ planned }, key) =>
    splitBy(
      planned.filter(({ play }) => !isDeploy(play)),
      (play) => nameOf(play, key),
    ),
  );
  const pairs = pairBy(lists, [
    ([first], key) => nameOf(first, key),
    (list) => list.map(({ play }) => keyOfValue(play.node)).join(),
    (list) => list.map(({ play }) => titleOfPlay(play)).join(),
  ]);
  return pairs.map((pair) => mapBoth(pair, (list) => list ?? []));
}

/** The binaries, configs and processes of all services are one stop. */
function pairComponents(sides: Both<PlaySide>): PlaybookPair {
  const catalogs = mapBoth(sides, openPlainCatalog);
  const hosts = unite([catalogs.new, catalogs.old], (catalog) => [
    ...listAssignedServices(catalog).keys(),
  ]);
  const stops = mapBoth(catalogs, (catalog): readonly Stop[] =>
    hosts.length === 0 ? [] : [{ kind: 'components', step: writerOf(catalog).step }],
  );
  return { catalogs, hosts, stops };
}

/** Whether the play may run on a host whose own variables or groups have changed. */
function hasEditedHost(planned: PlannedPlay, { hosts }: Edits): boolean {
  for (const host of hosts) if (appliesTo(planned, host) !== 'no') return true;
  return false;
}

/** Returns a function that says, without tracing a play, whether the change may reach it. */
function createPlayTest(project: Project, edits: Edits): (planned: PlannedPlay) => boolean {
  // A *word* is anything that a template can read: a variable, a group, or `playHosts` for the hosts of a play.
  // `spread.words` are those that the change may affect, and `spread.variables` are the variables among them.
  const { spread, origins, changedVariables } = edits;
  // Whether a host may see a change of another host in one of these words, as through `hostvars`. `causesOf` gives the
  // changes that reach the words as a set of bits, and `fromOthers()` has the bits that mean "read from another host".
  const isSeenByOtherHosts = (words: Words): boolean =>
    (spread.causesOf(words) & origins.fromOthers()) !== 0n;
  const namesSeenByOtherHosts = [...spread.variables].filter((name) => isSeenByOtherHosts([name]));
  const changesHostsOfPlays = spread.words.has(playHosts);
  // A text may see the change if it reads changed hosts or groups, or has the name of such a variable. The lookup
  // `inventory_hostnames` may read any group.
  const hasTextThatSeesChange = createTextTest(
    project,
    (text) =>
      isSeenByOtherHosts([
        ...wordsOfHosts(text),
        ...(text.includes('inventory_hostnames') ? [anyGroup] : []),
      ]) || namesSeenByOtherHosts.some((name) => hasWord(text, name)),
  );
  // If no host can see a change of another host, the files of the plays need not be searched.
  const needsTextSearch =
    changedVariables.length > 0 || namesSeenByOtherHosts.length > 0 || spread.words.has('hostvars');
  return (planned) => {
    const { play } = planned;
    // The order of a group decides who is in `web[0]`, and who runs a task once, so a change of it reaches every play.
    if (changesHostsOfPlays || edits.plays.has(play) || (play.service && edits.changesServices))
      return true;
    if (hasEditedHost(planned, edits)) return true;
    // With `group_by` or `add_host`, any host may get a changed variable.
    if (changedVariables.length > 0 && listCreated(project, [play]).length > 0) return true;
    return needsTextSearch && hasTextThatSeesChange(play);
  };
}

/**
 * Returns a function that says whether any file of a play or its roles passes the test, or a file that one of them
 * includes.
 */
export function createTextTest(
  project: Project,
  test: (text: string) => boolean,
): (play: Play) => boolean {
  // A *scope* is the tasks of a play outside its roles, or one use of a role. Scopes with the same files have the same
  // `keyOfFiles`, so a role that many plays use is searched once.
  const answersByScope = new Map<unknown, boolean>();
  const passesItself = (path: string): boolean => project.files.readIf(path, test) !== undefined;
  const passesWithIncludes = oncePerKey(
    (path) => passesItself(path) || wordsIn(project).listIncluded(path).some(passesItself),
  );
  return (play) =>
    passesWithIncludes(play.node.source.path) ||
    listDistinctScopes(project, [play]).some((scope) =>
      memo(answersByScope, keyOfFiles(scope), () =>
        listFilesOfScope(project, scope).some(passesWithIncludes),
      ),
    );
}
