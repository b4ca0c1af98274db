/**
 * Adds to a diff what the comparison of the catalogs finds: the tasks, the files on hosts, and their shorter views.
 * Loads late: only `--tasks`, `--files`, and a change that other hosts may read, need it.
 */
import {
  assumesUndefined,
  isAssumedSkipped,
} from '../../ansible/analysis/catalog/assumed-undefined.js';
import type { Call } from '../../ansible/analysis/catalog/model.js';
import { anyGroup } from '../../ansible/analysis/catalog/words.js';
import { isPlay } from '../../ansible/analysis/file-users.js';
import { listVaultsAt } from '../../ansible/analysis/host-files/unread.js';
import { otherHost } from '../../ansible/analysis/plays/steps.js';
import { listMissing } from '../../ansible/analysis/project-gaps.js';
import { lineOf } from '../../ansible/playbooks/model.js';
import { isUnreadCode, listFilesOfPlays } from '../../ansible/playbooks/reads.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { byCodePoint } from '../../base/data/order.js';
import { displayName } from '../../base/source/display-name.js';
import type { ChangedFile } from './plays/changed-files.js';
import { withoutCovered } from './account/covered-files.js';
import { mapBoth, type Both } from './both.js';
import {
  pairChangedWrites,
  listSecretsOfFiles,
  listExposedByFiles,
  describeWrites,
  createFileTest,
  listDoubtfulWrites,
} from './tasks/changed-writes.js';
import { openPublicity } from './files/publicity.js';
import type { Diff } from './model.js';
import type { PlaySide } from './plays/play-side.js';
import { compareCatalogs } from './tasks/compare-catalogs.js';
import { findEdits, type EditRequest, type Edits } from './tasks/edits.js';
import { listCallChanges, listUnreadChanges, listTaskNotices } from './tasks/list-changes.js';
import { listSecretsOfCall } from './tasks/publish-arguments.js';
import { findRespelled, identifyTask } from './tasks/edited-tasks.js';
import { describeSkippedTasks } from './tasks/skipped-tasks.js';
import type { FileWrite } from '../../ansible/analysis/host-files/model.js';
import { createPathPrinter } from './files/rendered-secrets.js';
import { listWrites, type CatalogDiff } from './tasks/differences.js';
import { listReaders, listLeftOut, listOtherTasks } from './tasks/list-briefly.js';

export interface CallRequest extends EditRequest {
  /** All changed files, also those of the inventory. */
  readonly all: readonly ChangedFile[];
  /** False to evaluate every call. The output is the same. */
  readonly skips: boolean;
}

export function addCalls(sides: Both<PlaySide>, diff: Diff, request: CallRequest): Diff {
  const edits = findEdits(sides, request);
  const compared = compareCatalogs(sides, edits, request.skips);
  if (request.extent !== 'readers')
    return addFilesAndTasks(sides, diff, request, { edits, compared });
  const touched = new Set(diff.changes.flatMap(({ hosts }) => hosts ?? []));
  const ofOthers = compared.differences.filter((one) => !touched.has(one.host));
  const writes = ofOthers.flatMap(listWrites).filter(hasComputedPath);
  const secrets = diff.secrets && [...diff.secrets, ...listSecretsOfFiles(writes)];
  const showPath = createPathPrinter(openPublicity(sides, { ...diff, secrets }, [], []), false);
  return {
    ...diff,
    readers: [...listReaders(sides, ofOthers, showPath), ...listLeftOut(sides, compared)],
  };
}

function hasComputedPath({ dest = [] }: FileWrite): boolean {
  return dest.some(({ kind }) => kind === 'value');
}

function addFilesAndTasks(
  sides: Both<PlaySide>,
  diff: Diff,
  request: CallRequest,
  { edits, compared }: { readonly edits: Edits; readonly compared: CatalogDiff },
): Diff {
  const { differences, digests } = compared;
  const isWhole = request.extent === 'tasks';
  const pairs = [
    ...pairChangedWrites(sides, compared),
    ...(isWhole ? [] : differences.flatMap((one) => listDoubtfulWrites(sides, one))),
  ];
  const isInFiles = createFileTest(sides, pairs);
  const calls = new Set(
    isWhole ? differences.flatMap((one) => [one.calls.old ?? [], one.calls.new ?? []].flat()) : [],
  );
  const secrets = diff.secrets && [
    ...diff.secrets,
    ...listSecretsOfFiles([
      ...pairs.flatMap(({ writes }) => [writes.old, writes.new]),
      ...(isWhole
        ? differences.filter((one) => !one.suspects && !isInFiles(one)).flatMap(listWrites)
        : []),
    ]),
    ...[...calls].flatMap(listSecretsOfCall),
  ];
  const publicity = openPublicity(
    sides,
    { ...diff, secrets },
    request.all,
    listExposedByFiles(pairs),
  );
  const showPath = createPathPrinter(publicity, isWhole);
  const withFiles: Diff = {
    ...diff,
    secrets,
    hostFiles: describeWrites(sides, pairs, { ...publicity, digests, showPath }),
    otherTasks: [...listOtherTasks(sides, differences, showPath), ...listLeftOut(sides, compared)],
    notCompared: withoutCovered(diff.notCompared ?? [], edits, compared),
    unreadReaders: listUnreadReaders(sides.new, edits),
    missingCode: listMissing(sides.new.plays().project).map(({ name }) => name),
  };
  if (!isWhole) return { ...withFiles, assumingUndefined: listAssumingTasks(sides, compared, []) };
  const skipped = describeSkippedTasks(sides, compared);
  const tasks = [
    ...listCallChanges(sides, compared, { publicity, isInFiles }),
    ...skipped.changes,
    ...listUnreadChanges(sides, edits, compared),
  ];
  const named = new Set(tasks.flatMap(({ hosts }) => hosts));
  const namesAll = sides.new.inventory.listHosts().every((host) => named.has(host));
  return {
    ...withFiles,
    ...(namesAll && { unreadReaders: [] }),
    tasks,
    taskNotices: [...listTaskNotices(compared), ...skipped.notices],
    assumingUndefined: listAssumingTasks(sides, compared, named),
    unreadVaults: listAssumedVaults(sides.new, compared),
  };
}

/** The roles and the encrypted code that may read a changed value or group from any host. */
function listUnreadReaders(side: PlaySide, { hosts, spread, files }: Edits): readonly string[] {
  const hasHiddenValues = files.some(({ hidden, users }) => hidden && !users.every(isPlay));
  if (hosts.size === 0 && !spread.byWord.has(anyGroup) && !hasHiddenValues) return [];
  const { project } = side.plays();
  const unread = listFilesOfPlays(project).filter((path) => isUnreadCode(project, path));
  return [
    ...new Set([
      ...listMissing(project).map(({ name }) => name),
      ...unread.map((path) => displayName(project.files.system, path)),
    ]),
  ];
}

/** The tasks with an edited text or file that take a name for undefined, on a host without differences. */
function listAssumingTasks(
  sides: Both<PlaySide>,
  compared: CatalogDiff,
  named: Iterable<string>,
): readonly string[] {
  const { reached, touched, catalogs, differences } = compared;
  const ignored = new Set([otherHost, ...named, ...differences.map(({ host }) => host)]);
  const places = mapBoth(reached, (byStep, key) =>
    [...byStep].flatMap(([step, byHost]) => {
      if (!touched.has(step) || findRespelled(compared).has(step)) return [];
      const assumes = ([host, calls]: readonly [string, readonly Call[]]): boolean =>
        !ignored.has(host) &&
        (calls.length === 0
          ? isAssumedSkipped(catalogs[key], step, host)
          : calls.some((call) => assumesUndefined(call, host)));
      return [...byHost].some(assumes)
        ? [[identifyTask(sides[key], step), lineOf(step.node)] as const]
        : [];
    }),
  );
  return [...new Map([...places.old, ...places.new]).values()].sort(byCodePoint);
}

/** The encrypted files of variables, if any call was compared. */
function listAssumedVaults(
  { inventory }: PlaySide,
  { reached, catalogs }: CatalogDiff,
): readonly string[] {
  const steps = [...reached.new].flatMap(([step, byHost]) =>
    [...byHost.keys()].map((host) => ({ step, host })),
  );
  const lasts = [...groupedBy(steps, ({ step }) => step.run).values()].flatMap((own) => [
    ...new Map(own.map((one) => [one.host, one])).values(),
  ]);
  const paths = lasts.filter(({ host }) => catalogs.new.hasHost(host)).flatMap(listVaultsAt);
  return [...new Set(paths)]
    .map((path) => displayName(inventory.files.system, path))
    .sort(byCodePoint);
}
