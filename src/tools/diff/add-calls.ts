/**
 * Adds to a diff what the comparison of the catalogs finds: the tasks, the files on hosts, and their shorter views.
 * Loads late: only `--tasks`, `--files`, and a change that other hosts may read, need it.
 */
import { anyGroup } from '../../ansible/analysis/catalog/words.js';
import { isPlay } from '../../ansible/analysis/file-users.js';
import { listVaultsAt } from '../../ansible/analysis/host-files/unread.js';
import { otherHost } from '../../ansible/analysis/plays/steps.js';
import { listMissing } from '../../ansible/analysis/project-gaps.js';
import { listFilesOfPlays } from '../../ansible/playbooks/reads.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { byCodePoint } from '../../base/data/order.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import { displayName } from '../../base/source/display-name.js';
import { formatLocation } from '../../base/source/position.js';
import type { ChangedFile } from './plays/changed-files.js';
import { withoutCovered } from './account/covered-files.js';
import type { Both } from './both.js';
import {
  listWrites,
  pairChangedWrites,
  listSecretsOfFiles,
  listExposedByFiles,
  describeWrites,
} from './tasks/changed-writes.js';
import type { TaskChange } from './file-changes.js';
import type { WritePair } from './files/pair-files.js';
import { openPublicity } from './files/publicity.js';
import type { Diff } from './model.js';
import { readInventory, inHostOrder, type PlaySide } from './plays/play-side.js';
import { compareCatalogs, type CatalogDiff, type Difference } from './tasks/compare-catalogs.js';
import { describeSuspects, nameOfCall } from './tasks/describe-calls.js';
import { findEdits, type EditRequest, type Edits } from './tasks/edits.js';
import { listCallChanges, listUnreadChanges, listTaskNotices } from './tasks/list-changes.js';
import { listSecretsOfCall } from './tasks/publish-arguments.js';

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
  const ofOthers = compared.differences.filter((one) => !touched.has(one.host) && changesHost(one));
  return { ...diff, readers: listBriefly(sides, ofOthers) };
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
    ...(isWhole ? [] : differences.flatMap(listDoubtfulWrites)),
  ];
  const isInFiles = createFileTest(pairs);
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
  const withFiles: Diff = {
    ...diff,
    secrets,
    hostFiles: describeWrites(sides, pairs, { ...publicity, digests, hidesPrivatePaths: isWhole }),
    otherTasks: listOtherTasks(sides, differences),
    notCompared: withoutCovered(diff.notCompared ?? [], edits, compared),
    unreadReaders: listUnreadReaders(sides.new, edits),
    hasUnread: diff.hasUnread === true || compared.leftOut.size > 0,
  };
  if (!isWhole) return withFiles;
  const tasks = [
    ...listCallChanges(sides, compared, { publicity, isInFiles }),
    ...listUnreadChanges(sides, edits, compared),
  ];
  const named = new Set(tasks.flatMap(({ hosts }) => hosts));
  const namesAll = sides.new.inventory.listHosts().every((host) => named.has(host));
  return {
    ...withFiles,
    ...(namesAll && { unreadReaders: [] }),
    tasks,
    taskNotices: listTaskNotices(sides, compared),
    unreadVaults: listAssumedVaults(sides.new, compared),
  };
}

/** Returns a function that says whether the files of hosts show a difference. */
function createFileTest(pairs: readonly WritePair[]): (difference: Difference) => boolean {
  const shown = new Set(
    pairs.flatMap(({ host, writes }) => `${host}\n${(writes.new ?? writes.old)?.path ?? ''}`),
  );
  return (one) =>
    listWrites(one).some(({ path, target = one.host }) => shown.has(`${target}\n${path}`));
}

/** The tasks that write no file of their own. An added or removed host has none. */
function listOtherTasks(
  sides: Both<PlaySide>,
  differences: readonly Difference[],
): readonly TaskChange[] {
  const isOnBoth = ({ host }: Difference): boolean =>
    readInventory(sides.old).hosts.has(host) === readInventory(sides.new).hosts.has(host);
  const isOther = (one: Difference): boolean =>
    listWrites(one).length === 0 || one.host === otherHost;
  return listBriefly(sides, differences.filter(isOnBoth).filter(changesHost).filter(isOther));
}

function changesHost({ calls, standIn }: Difference): boolean {
  return (
    standIn === undefined &&
    !/^(?:debug|assert|fail|play|meta|group_by|add_host|validate_argument_spec|binary|process)$/.test(
      (calls.new ?? calls.old)?.module ?? '',
    )
  );
}

function listDoubtfulWrites({ host, calls, suspects }: Difference): readonly WritePair[] {
  if (suspects === undefined || calls.new === undefined || host === otherHost) return [];
  const doubt = describeSuspects(calls.new, suspects);
  return calls.new.files.map((write) => ({
    host: write.target ?? host,
    writes: { old: write, new: write },
    hasRivals: false,
    doubt,
  }));
}

/** Each task with its hosts. One that writes a file goes by its destination. */
function listBriefly(
  sides: Both<PlaySide>,
  differences: readonly Difference[],
): readonly TaskChange[] {
  const all = differences.flatMap(({ host, calls: { old, new: call = old } }) =>
    call ? { host: host === otherHost ? 'localhost' : host, call } : [],
  );
  const ordered = [
    ...all.filter(({ call }) => call.files.length > 0),
    ...all.filter(({ call }) => call.files.length === 0),
  ];
  return Array.from(
    groupedBy(
      ordered,
      ({ call }) => `${formatLocation(call.span)} ${nameOfCall(call) ?? ''}`,
    ).values(),
    (own) => {
      const [{ call }] = own;
      return {
        name: call.gap?.message ?? call.files[0]?.path ?? nameOfCall(call),
        span: call.span,
        hosts: inHostOrder(
          sides.new,
          own.map(({ host }) => host),
        ),
      };
    },
  );
}

/** The roles and the encrypted code that may read a changed value or group from any host. */
function listUnreadReaders(side: PlaySide, { hosts, spread, files }: Edits): readonly string[] {
  const hasHiddenValues = files.some(({ hidden, users }) => hidden && !users.every(isPlay));
  if (hosts.size === 0 && !spread.byWord.has(anyGroup) && !hasHiddenValues) return [];
  const { project } = side.plays();
  const unread = listFilesOfPlays(project).filter(
    (path) =>
      /\.j2$|[/\\](?:templates|tasks|handlers)[/\\]/.test(path) &&
      !project.files.readIf(path, (text) => !isVaultText(text)),
  );
  return [
    ...new Set([
      ...listMissing(project).map(({ name }) => name),
      ...unread.map((path) => displayName(project.files.system.cwd, path)),
    ]),
  ];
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
    .map((path) => displayName(inventory.files.system.cwd, path))
    .sort(byCodePoint);
}
