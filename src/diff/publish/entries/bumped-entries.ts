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
  if (bumps.length === 0) return entries;
  const byPlace = indexBumpsByPlace(differences, bumps, origins);
  // Some hosts may reach a task through the bumped role, and others without it, so an entry may be split.
  const split = <Entry extends FileChange | CallChange>(
    entry: Entry,
    doubt: (entry: Entry, change: VersionChange) => Entry,
  ): readonly Entry[] => {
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
  };
  return {
    files: entries.files.flatMap((file) => split(file, doubtFile)),
    tasks: entries.tasks.flatMap((task) => split(task, doubtTask)),
  };
}

/** A failure depends only on the new side, so it is certain if the installed `copy` has the new version. */
function isRealFailure({ status }: FileChange | CallChange, { copy }: VersionChange): boolean {
  return status === 'fails' && copy.kind === 'installed' && copy.fits === 'new';
}

/** Maps the place of a task, and then a host, to the bump through which the host gets there. */
function indexBumpsByPlace(
  differences: readonly Difference[],
  bumps: readonly Bump[],
  origins: Origins,
): ReadonlyMap<string, ReadonlyMap<string, VersionChange>> {
  const byFolder = new Map(
    bumps.flatMap(({ change, folders }) => folders.map((path) => [path, change])),
  );
  /** The first bump whose folder holds one of the paths. */
  const findBump = ({ run }: Step, paths: readonly string[]): VersionChange | undefined =>
    paths
      .flatMap((path) => pathAndParents(run.interpreter.project.files.system.realPath(path)))
      .flatMap((folder) => byFolder.get(folder) ?? [])[0];
  /** The bump that holds the play of a task, the task's role (`use`), or a role that leads to it (`parents`). */
  const findBumpAround = oncePerObject((step: Step) =>
    findBump(step, [
      step.play.node.source.path,
      ...[...step.parents, step.use ?? []].flat().map(({ role }) => role.path),
    ]),
  );
  /** The bump whose folder gives a changed variable its old value, unless the old version is the installed one. */
  const findBumpOfOldValues = ({
    host,
    calls,
    causes,
    failure,
    suspects,
  }: Difference): VersionChange | undefined => {
    // Old values are shown only for a task that runs on both sides and really differs. With `suspects`, it looks the
    // same, and only has an unread part that may differ.
    if (!calls.old || !calls.new || failure || suspects) return undefined;
    const { step } = calls.old;
    const paths = origins
      .list(causes)
      .flatMap(({ kind, name }) =>
        kind === 'variable' ? (findGivenValue(step, host, name)?.span.source.path ?? []) : [],
      );
    const change = findBump(step, paths);
    return change && !hasReadOld(change) ? change : undefined;
  };
  const byPlace = new Map<string, Map<string, VersionChange>>();
  const add = (call: Call, host: string, change: VersionChange): void => {
    const hostsAt = (span: Span): Map<string, VersionChange> =>
      memo(byPlace, keyOfSpan(span), () => new Map());
    hostsAt(call.span).set(host, change);
    // The entry of a file names the host that receives it, which is the target of `delegate_to` if there is one.
    // `findReceiver` adds `localhost` for a target that is another name of the controller.
    for (const write of call.files)
      hostsAt(write.span)
        .set(write.target ?? host, change)
        .set(findReceiver(new Set(), host, write), change);
  };
  for (const difference of byFolder.size === 0 ? [] : differences)
    for (const call of listPresent(difference.calls)) {
      const change = findBumpAround(call.step) ?? findBumpOfOldValues(difference);
      if (change !== undefined) add(call, difference.host, change);
    }
  return byPlace;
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
  // An entry that already says why it only may change keeps its words.
  if (task.status === 'may change' && reason !== undefined) return { ...task, bumped: change.name };
  // If a whole role starts or stops running, the arguments of its tasks are dropped, so that the tasks share one line.
  const isWholeRole = isOfRole === true && startsOrStops(task);
  const remarks = [explain(task, change), ...(reason === undefined ? [] : [reason])];
  return {
    ...task,
    status: 'may change',
    why: task.status === 'may change' ? task.why : mayChange.why,
    lines: [
      ...remarks.map((text) => line(' ', [text])),
      ...(isWholeRole ? [] : withoutUnreadValues(task.lines, change)),
    ],
    reason: undefined,
    bumped: change.name,
  };
}
