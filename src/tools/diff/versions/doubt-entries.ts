/**
 * Makes the differences in a bumped role possible instead of certain. Both sides have read one installed version, so a
 * side may show values that no host ever has. That also holds for the roles that the bumped one brings in.
 */
import { keyOfSpan } from '../../../ansible/analysis/answers/join-answers.js';
import { findReceiver } from '../../../ansible/analysis/catalog/files-of-hosts.js';
import type { Call } from '../../../ansible/analysis/catalog/model.js';
import { otherHost, type Step } from '../../../ansible/analysis/plays/steps.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { pathAndParents } from '../../../base/source/path-and-parents.js';
import type { Span } from '../../../base/source/source.js';
import { line } from '../change-line.js';
import type { FileChange } from '../file-changes.js';
import type { CallChange } from '../task-changes.js';
import type { Difference } from '../tasks/differences.js';
import type { VersionChange } from '../version-changes.js';
import type { Bump } from './find-bumps.js';

interface Entries {
  readonly files: readonly FileChange[];
  readonly tasks: readonly CallChange[];
}

export function doubtBumped(
  entries: Entries,
  differences: readonly Difference[],
  bumps: readonly Bump[],
): Entries {
  if (bumps.length === 0) return entries;
  const byPlace = indexPlaces(differences, bumps);
  // Some hosts may get to a task through the bumped role, and others without it.
  const split = <Entry extends FileChange | CallChange>(
    entry: Entry,
    doubt: (entry: Entry, change: VersionChange) => Entry,
  ): readonly Entry[] => {
    const byHost = byPlace.get(keyOfSpan(entry.span));
    if (byHost === undefined) return [entry];
    const all = entry.hosts.length === 0 ? [otherHost] : entry.hosts;
    return Array.from(
      groupedBy(all, (host) => byHost.get(host) ?? null),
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

/** A failure depends only on the new side. */
function isRealFailure({ status }: FileChange | CallChange, { copy }: VersionChange): boolean {
  return status === 'fails' && copy.kind === 'installed' && copy.fits === 'new';
}

/** Maps the place of a task, and then a host, to the bump through which the host gets there. */
function indexPlaces(
  differences: readonly Difference[],
  bumps: readonly Bump[],
): ReadonlyMap<string, ReadonlyMap<string, VersionChange>> {
  const byFolder = new Map(
    bumps.flatMap(({ change, folders }) => folders.map((path) => [path, change])),
  );
  const listBumps = oncePerObject(({ play, parents, use, run }: Step) =>
    [play.node.source.path, ...[...parents, ...(use ? [use] : [])].map(({ role }) => role.path)]
      .flatMap((path) => pathAndParents(run.interpreter.project.files.system.realPath(path)))
      .flatMap((folder) => byFolder.get(folder) ?? []),
  );
  const byPlace = new Map<string, Map<string, VersionChange>>();
  const add = (call: Call, host: string): void => {
    const [change] = listBumps(call.step);
    if (change === undefined) return;
    const hostsAt = (span: Span): Map<string, VersionChange> =>
      memo(byPlace, keyOfSpan(span), () => new Map());
    hostsAt(call.span).set(host, change);
    for (const write of call.files)
      hostsAt(write.span)
        .set(write.target ?? host, change)
        .set(findReceiver(new Set(), host, write), change);
  };
  for (const { host, calls } of differences)
    for (const call of [calls.old, calls.new]) if (call !== undefined) add(call, host);
  return byPlace;
}

function explain({ status }: FileChange | CallChange, { name }: VersionChange): string {
  const remark = `only the installed version of ${name} was read`;
  return status === 'changed' || status === 'may change'
    ? `may change; ${remark}`
    : `possibly ${status}; ${remark}`;
}

function doubtFile(file: FileChange, change: VersionChange): FileChange {
  const remarks = [...(file.status === 'added' ? [] : file.remarks), explain(file, change)];
  return { ...file, status: 'may change', remarks, isHidden: false, bumped: change.name };
}

function doubtTask(task: CallChange, change: VersionChange): CallChange {
  const { status, reason, isOfRole } = task;
  if (status === 'may change' && reason !== undefined) return { ...task, bumped: change.name };
  // Without their arguments, the tasks of a role that starts or stops running share one line.
  const isWholeRole = isOfRole && (status === 'added' || status === 'no longer run');
  const remarks = [explain(task, change), ...(reason === undefined ? [] : [reason])];
  return {
    ...task,
    status: 'may change',
    lines: [...remarks.map((text) => line(' ', [text])), ...(isWholeRole ? [] : task.lines)],
    reason: undefined,
    inheritedCondition: undefined,
    bumped: change.name,
  };
}
