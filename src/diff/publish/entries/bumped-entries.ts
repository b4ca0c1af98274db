/**
 * Turns the changes in a *bumped* role into "may change". A role or collection is bumped if `requirements.yml` asks for
 * another version of it, as when `version: 1.0` becomes `2.0`.
 *
 * Only one version is installed, and both sides have read that one. If it is 2.0, the old side shows the defaults of
 * 2.0, which no host has had. The same doubt holds for the roles that the bumped role brings in, and for any task whose
 * old value is one of its defaults.
 */
import { findReceiver } from '../../../analysis/catalog/files-of-hosts.js';
import type { Call } from '../../../analysis/catalog/model.js';
import { otherHost, type Step } from '../../../analysis/traces/steps.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { pathAndParents } from '../../../base/source/path-and-parents.js';
import type { Span } from '../../../base/source/source.js';
import { type ChangeLine, line } from '../../model/change-line.js';
import type { FileChange } from '../../model/file-changes.js';
import { mayChange, startsOrStops, type CallChange } from '../../model/task-changes.js';
import type { Difference } from '../../tasks/differences.js';
import type { VersionChange } from '../../model/version-changes.js';
import type { Bump } from '../../versions/find-bumps.js';
import type { Origins } from '../../tasks/reach/causes.js';
import { findGivenValue } from '../../../analysis/traces/given-value.js';
import { listPresent } from '../../model/both.js';
import { keyOfSpan } from '../../../analysis/playbooks/model.js';

interface Entries {
  readonly files: readonly FileChange[];
  readonly tasks: readonly CallChange[];
}

/**
 * Gives the entries again, with "may change" for those that a bump touches. `differences` are the compared tasks from
 * which the entries were made. `origins` names the changed variables and files that each of them reads.
 */
export function doubtBumped(
  entries: Entries,
  differences: readonly Difference[],
  bumps: readonly Bump[],
  origins: Origins,
): Entries {
  const byFolder = new Map(
    bumps.flatMap(({ change, folders }) => folders.map((path) => [path, change])),
  );
  if (byFolder.size === 0) return entries;
  const byPlace = indexBumpsByPlace(differences, byFolder, origins);
  return {
    files: entries.files.flatMap((file) => splitByBump(file, byPlace, doubtFile)),
    tasks: entries.tasks.flatMap((task) => splitByBump(task, byPlace, doubtTask)),
  };
}

/**
 * Applies `doubt` to an entry for the hosts that a bump touches. Some hosts may reach a task through the bumped role,
 * and others without it, so one entry may become several.
 */
function splitByBump<Entry extends FileChange | CallChange>(
  entry: Entry,
  byPlace: BumpsByPlace,
  doubt: (entry: Entry, change: VersionChange) => Entry,
): readonly Entry[] {
  const byHost = byPlace.get(keyOfSpan(entry.span));
  if (byHost === undefined) return [entry];
  // An entry without hosts belongs to a play that was compared for the made-up `otherHost`.
  const comparedHosts = entry.hosts.length === 0 ? [otherHost] : entry.hosts;
  return Array.from(
    // `null` is the group of the hosts that get to the task through no bump.
    groupedBy(comparedHosts, (host) => byHost.get(host) ?? null),
    ([change, hosts]) => {
      const part = { ...entry, hosts: hosts.filter((host) => host !== otherHost) };
      return change === null || isRealFailure(entry, change) ? part : doubt(part, change);
    },
  );
}

/** A failure depends only on the new side, so it is certain if the installed `copy` has the new version. */
function isRealFailure({ status }: FileChange | CallChange, { copy }: VersionChange): boolean {
  return status === 'fails' && copy.kind === 'installed' && copy.fits === 'new';
}

/** Maps the real path of each folder of a bumped role or collection to its bump. */
type BumpsByFolder = ReadonlyMap<string, VersionChange>;

/** Maps the place of a task, and then a host, to the bump that puts the task in doubt there. */
type BumpsByPlace = ReadonlyMap<string, ReadonlyMap<string, VersionChange>>;

/**
 * A `Difference` is one task on one host, with its call of a module on each side. The `step` of a call is its position
 * in the play.
 */
function indexBumpsByPlace(
  differences: readonly Difference[],
  byFolder: BumpsByFolder,
  origins: Origins,
): BumpsByPlace {
  const findBumpAround = oncePerObject((step: Step) =>
    findBump(byFolder, step, listEnclosingPaths(step)),
  );
  const byPlace = new Map<string, Map<string, VersionChange>>();
  for (const difference of differences)
    for (const call of listPresent(difference.calls)) {
      const change =
        findBumpAround(call.step) ?? findBumpOfOldValues(byFolder, difference, origins);
      if (change === undefined) continue;
      for (const [span, host] of listPlacesAndHosts(call, difference.host))
        memo(byPlace, keyOfSpan(span), () => new Map()).set(host, change);
    }
  return byPlace;
}

/** The first bump whose folder holds one of the paths. The step only supplies the file system of its side. */
function findBump(
  byFolder: BumpsByFolder,
  { run }: Step,
  paths: readonly string[],
): VersionChange | undefined {
  return paths
    .flatMap((path) => pathAndParents(run.project.files.system.realPath(path)))
    .flatMap((folder) => byFolder.get(folder) ?? [])[0];
}

/** The paths of a task's playbook, of the roles that lead to its role (`parents`), and of that role (`use`). */
function listEnclosingPaths({ play, parents, use }: Step): readonly string[] {
  return [play.node.source.path, ...[...parents, use ?? []].flat().map(({ role }) => role.path)];
}

/** The bump whose folder gives a changed variable its old value, unless the old version is the installed one. */
function findBumpOfOldValues(
  byFolder: BumpsByFolder,
  { host, calls, causes, failure, suspects }: Difference,
  origins: Origins,
): VersionChange | undefined {
  // Old values are shown only for a task that runs on both sides and really differs. With `suspects`, it looks the
  // same, and only has an unread part that may differ.
  if (!calls.old || !calls.new || failure || suspects) return undefined;
  const { step } = calls.old;
  // `causes` are the parts of the change that reach the task. For each variable among them, this takes the file that
  // sets it on the old side.
  const definingFiles = origins
    .list(causes)
    .flatMap(({ kind, name }) =>
      kind === 'variable' ? (findGivenValue(step, host, name)?.span.source.path ?? []) : [],
    );
  const change = findBump(byFolder, step, definingFiles);
  return change && !hasReadOld(change) ? change : undefined;
}

/**
 * The places and hosts that the entries of a call may have: that of its task, and those of the files that it writes.
 * The entry of a file names the host that receives it, which is the `target` of `delegate_to` if there is one.
 */
function listPlacesAndHosts(call: Call, host: string): readonly (readonly [Span, string])[] {
  // An entry has `localhost` for a target such as `127.0.0.1`, unless the inventory lists that name. The inventory is
  // not at hand, so both names are given: the target as it is, and what `findReceiver` makes of an unlisted one.
  const noListedHosts = new Set<string>();
  return [
    [call.span, host],
    ...call.files.flatMap((write): [Span, string][] => [
      [write.span, write.target ?? host],
      [write.span, findReceiver(noListedHosts, host, write)],
    ]),
  ];
}

function explain({ status }: FileChange | CallChange, { name }: VersionChange): string {
  const remark = `only the installed version of ${name} was read`;
  return status === 'changed' || status === 'may change'
    ? `may change; ${remark}`
    : `possibly ${status}; ${remark}`;
}

/** Whether the installed copy, which both sides have read, is the version that the old side asks for. */
function hasReadOld({ copy }: VersionChange): boolean {
  return copy.kind === 'installed' && (copy.fits === 'old' || copy.fits === 'both');
}

/** If the old version was not read, no host need ever have had the old values, so only the new ones stay. */
function withoutUnreadValues(
  lines: readonly ChangeLine[],
  change: VersionChange,
): readonly ChangeLine[] {
  if (hasReadOld(change)) return lines;
  return (
    lines
      .filter(({ sign }) => sign !== '-')
      // A line such as `state  present → latest` becomes an added line with only the new value.
      .map((shown) =>
        shown.newText === undefined ? shown : { sign: '+', text: shown.newText, key: shown.key },
      )
  );
}

function doubtFile(file: FileChange, change: VersionChange): FileChange {
  // Remarks such as `mode 0644 → 0600` have old values too, so they stay only if the old version was read, or if they
  // explain a failure.
  const keepsRemarks = file.status === 'fails' || (file.status !== 'added' && hasReadOld(change));
  const remarks = [...(keepsRemarks ? file.remarks : []), explain(file, change)];
  const lines = withoutUnreadValues(file.lines, change);
  return { ...file, status: 'may change', remarks, lines, bumped: change.name };
}

function doubtTask(task: CallChange, change: VersionChange): CallChange {
  const { reason, isOfRole } = task;
  // `reason` is a sentence for the user. An entry that already explains its "may change" with one keeps it.
  if (task.status === 'may change' && reason !== undefined) return { ...task, bumped: change.name };
  // If a whole role starts or stops running, the arguments of its tasks are dropped, so that the tasks share one line.
  const isWholeRole = isOfRole === true && startsOrStops(task);
  const remarks = [explain(task, change), ...(reason === undefined ? [] : [reason])];
  return {
    ...task,
    status: 'may change',
    // `why` is the kind of uncertainty, for the code that prints the entry. `mayChange.why` means "see its lines".
    why: task.status === 'may change' ? task.why : mayChange.why,
    lines: [
      ...remarks.map((text) => line(' ', [text])),
      ...(isWholeRole ? [] : withoutUnreadValues(task.lines, change)),
    ],
    // The sentence has moved into the lines.
    reason: undefined,
    bumped: change.name,
  };
}
