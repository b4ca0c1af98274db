/**
 * Finds the changed files and submodules that cannot be read on one side. What the other side has in
 * them is not known to be added or removed.
 */
import { isWithin } from '../../base/source/relative-path.js';
import type { Both } from '../model/both.js';
import type { Change, Diff, SideKey, UncomparedFile } from '../model/model.js';
import { type PlaySide, nameOn } from '../plays/play-side.js';
import type { ChangedFile } from '../plays/changed-files.js';
import type { FileReason } from '../model/reasons.js';

/** What is known of a change before the tasks of hosts are compared. */
export interface PlaybookFindings {
  readonly diff: Diff;
  readonly notices: readonly Change[];
  readonly uncompared: readonly UncomparedFile[];
}

interface UnreadableFile extends ChangedFile {
  readonly reason: FileReason;
}

export function listUnreadable(
  sides: Both<PlaySide>,
  files: readonly ChangedFile[],
): readonly UnreadableFile[] {
  const findReason = (file: ChangedFile, key: SideKey): FileReason | undefined => {
    const read = sides[key].files.system.stampOf(file[key]);
    const isUnread = 'failure' in read && read.failure !== 'missing' && read.failure !== 'folder';
    return isUnread ? { kind: 'unreadable', side: key, detail: read.detail } : undefined;
  };
  return files.flatMap((file) => {
    const reason = findReason(file, 'old') ?? findReason(file, 'new');
    return reason === undefined ? [] : { ...file, reason };
  });
}

/** Drops the changes that come from these files, and lists each as not compared. */
export function withoutUnreadable(
  findings: PlaybookFindings,
  side: PlaySide,
  unreadable: readonly UnreadableFile[],
): PlaybookFindings {
  if (unreadable.length === 0) return findings;
  const { diff, notices, uncompared } = findings;
  const isInside = (change: Change, key: SideKey): boolean => {
    const path = change[key]?.span?.source.path;
    return path !== undefined && unreadable.some((file) => isWithin(file[key], path));
  };
  const isKnown = (change: Change): boolean =>
    change.subject === 'file' || !(isInside(change, 'old') || isInside(change, 'new'));
  const listed = new Map(uncompared.map((entry) => [entry.file, entry]));
  for (const { new: path, reason } of unreadable) {
    const file = nameOn(side, path);
    const entry: UncomparedFile = listed.get(file) ?? {
      file,
      action: 'changed',
      kind: 'content',
      hosts: side.inventory.listHosts(),
      isUncertain: true,
    };
    listed.set(file, { ...entry, reason });
  }
  return {
    diff: { ...diff, changes: diff.changes.filter(isKnown) },
    notices: notices.filter(isKnown),
    uncompared: [...listed.values()],
  };
}
