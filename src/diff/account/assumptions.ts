/**
 * Lists what a comparison of tasks takes for granted about the parts that it could not read. It assumes that a missing
 * role or a locked vault changes nothing, and that a variable which only such a part could set is undefined. This task
 * thus counts as skipped, although a locked vault may set `api_key`:
 *
 *     - command: register-host
 *       when: api_key is defined
 *
 * Each assumption becomes a `Doubt`, a line of the review that says what was not checked.
 */
import { assumesUndefined, isAssumedSkipped } from '../../analysis/catalog/assumed-undefined.js';
import type { Call } from '../../analysis/catalog/model.js';
import { anyGroup } from '../../analysis/catalog/words.js';
import { isPlay } from '../../analysis/file-users/file-users.js';
import { listVaultsAt } from '../../analysis/host-files/unread.js';
import { otherHost } from '../../analysis/traces/steps.js';
import { listMissing } from '../../analysis/search/project-gaps.js';
import { lineOf } from '../../analysis/playbooks/model.js';
import { distinctGaps } from '../../analysis/playbooks/project-files.js';
import { isUnreadCode, listFilesOfPlays } from '../../analysis/playbooks/reads.js';
import { findRequirements } from '../../analysis/playbooks/requirements.js';
import { byCodePoint } from '../../base/data/order.js';
import { concatBoth, mapBoth, type Both } from '../model/both.js';
import type { Doubt } from '../model/comparison.js';
import { nameOn, type PlaySide } from '../plays/play-side.js';
import type { CatalogDiff } from '../tasks/differences.js';
import { findRespelled, identifyTask } from '../tasks/context/edited-tasks.js';
import type { Edits } from '../tasks/reach/edits.js';
import { doubtVault } from './locked-files.js';
import { lastOfEach } from '../../base/data/distinct.js';
import { namesOf, splitBy, unite } from '../model/lists.js';

/** The missing code and the encrypted files, which are taken to change nothing. */
export function listAssumptions(side: PlaySide, compared: CatalogDiff): readonly Doubt[] {
  const project = side.project();
  return [
    ...distinctGaps(listMissing(project)).map((gap): Doubt => ({
      kind: 'missing-code',
      name: gap.name,
      requirements: findRequirements(project, gap),
    })),
    ...listAssumedVaults(side, compared),
  ];
}

/** The reasons why hosts that the review does not list may change too. `listedHosts` are those that it lists. */
export function doubtOtherHosts(
  {
    sides,
    edits,
    compared,
  }: { readonly sides: Both<PlaySide>; readonly edits: Edits; readonly compared: CatalogDiff },
  listedHosts: ReadonlySet<string>,
): readonly Doubt[] {
  const listsAllHosts = sides.new.inventory.listHosts().every((host) => listedHosts.has(host));
  return [
    ...toDoubts('unread-reader', listsAllHosts ? [] : listUnreadReaders(sides.new, edits)),
    ...toDoubts('assumed-undefined', listAssumingTasks(sides, compared, listedHosts)),
  ];
}

function toDoubts(
  kind: 'unread-reader' | 'assumed-undefined',
  names: readonly string[],
): readonly Doubt[] {
  return [...new Set(names)].map((name) => ({ kind, name }));
}

/** The roles and the encrypted code that may read a changed value or group from any host. */
function listUnreadReaders(side: PlaySide, { hosts, spread, files }: Edits): readonly string[] {
  // `hidden` is set for a file of variables that a side cannot read. It counts unless only plays load it.
  const hasUnreadableVariables = files.some(({ hidden, users }) => hidden && !users.every(isPlay));
  // `hosts` are those whose values or groups have changed. `spread.words` has all that the change may affect, and
  // includes `anyGroup` if the members of some group change. Without any of these, there is nothing new to read.
  if (hosts.size === 0 && !spread.words.has(anyGroup) && !hasUnreadableVariables) return [];
  const project = side.project();
  const unread = listFilesOfPlays(project).filter((path) => isUnreadCode(project, path));
  return [...namesOf(listMissing(project)), ...unread.map((path) => nameOn(side, path))];
}

/**
 * The places of the edited tasks that seem unchanged on a host which the review does not list, but only because a
 * variable is taken for undefined.
 */
function listAssumingTasks(
  sides: Both<PlaySide>,
  compared: CatalogDiff,
  listedHosts: Iterable<string>,
): readonly string[] {
  const { reached, touched, catalogs, differences } = compared;
  // `otherHost` stands for the hosts that the inventory lacks.
  const ignoredHosts = new Set([otherHost, ...listedHosts, ...differences.map(({ host }) => host)]);
  // A *step* is a task at one place of a play. `reached` has what each evaluated step does on each host, its *calls*.
  // `touched` has the steps that are edited or use a changed file. An edit of the spelling alone does not count.
  const tasksWithPlaces = mapBoth(reached, (byStep, key) =>
    [...byStep].flatMap(([step, byHost]) => {
      if (!touched.has(step) || findRespelled(compared).has(step)) return [];
      // A host without calls skips the task.
      const restsOnUndefined = ([host, calls]: readonly [string, readonly Call[]]): boolean =>
        !ignoredHosts.has(host) &&
        (calls.length === 0
          ? isAssumedSkipped(catalogs[key], step, host)
          : calls.some((call) => assumesUndefined(call, host)));
      return [...byHost].some(restsOnUndefined)
        ? [[identifyTask(sides[key], step), lineOf(step.node)] as const]
        : [];
    }),
  );
  // `identifyTask` gives a task the same key on both sides, so the map lists it once, at its new place.
  return [...new Map(concatBoth(tasksWithPlaces)).values()].sort(byCodePoint);
}

/**
 * The locked vaults that the compared hosts load. Only the last step of a host in each play is asked, since all that
 * the play loads is loaded by then.
 */
function listAssumedVaults(
  { files }: PlaySide,
  { reached, catalogs }: CatalogDiff,
): readonly Doubt[] {
  const visits = [...reached.new].flatMap(([step, byHost]) =>
    [...byHost.keys()].map((host) => ({ step, host })),
  );
  const lastVisits = splitBy(visits, ({ step }) => step.run).flatMap((ofPlay) =>
    lastOfEach(ofPlay, (visit) => visit.host),
  );
  const ofRealHosts = lastVisits.filter(({ host }) => catalogs.new.hasHost(host));
  return unite(ofRealHosts, listVaultsAt)
    .sort(byCodePoint)
    .map((path) => doubtVault(files.system, path));
}
