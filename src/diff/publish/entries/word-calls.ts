/**
 * Makes all entries of one inventory for its tasks, files and warnings, once `collect-secrets.ts` has found what
 * must be hidden. The other files in this folder each word one kind of entry.
 */
import { createCauseFinder } from './name-causes.js';
import { nameGuests } from './name-guests.js';
import { describeWrites, createFileTest } from './changed-writes.js';
import { describeRenames } from './describe-renames.js';
import { listCallChanges, listTaskNotices } from './list-changes.js';
import { listUnreadChanges } from './unread-changes.js';
import { describeSkippedTasks } from './describe-skipped.js';
import { doubtBumped } from './bumped-entries.js';
import type { Hidden } from './collect-secrets.js';
import type { SideKey } from '../../model/model.js';
import { createHidingRules } from '../hiding-rules.js';
import type { Entries } from '../../model/comparison.js';
import type { DescribedWarning } from '../../model/gate-warning.js';
import type { ComparedCalls } from '../../compare/compare-calls.js';
import type { FoundWarnings } from '../../lint/list-warnings.js';
import { describeRefusedChanges } from './describe-refused.js';
import { describeWarnings } from './describe-warnings.js';
import { createFolder } from '../../stand-ins/fold-hosts.js';
import type { FileChange } from '../../model/file-changes.js';
import type { CallChange } from '../../model/task-changes.js';

interface WordedCalls extends Entries {
  readonly warnings: readonly DescribedWarning[];
}

export function wordCalls(
  calls: ComparedCalls,
  warnings: FoundWarnings | undefined,
  hidden: Hidden,
): WordedCalls {
  const { sides, request, edits, compared, writes } = calls;
  const { differences, digests } = compared;
  const noted = new Set<SideKey>();
  const hiding = createHidingRules(sides, hidden, noted);
  const findCauses = createCauseFinder(edits);

  const { files, shownFailures } = describeWrites(
    sides,
    writes,
    { ...hiding, digests },
    { findCauses, differences },
  );
  const skipped = describeSkippedTasks(calls);
  const isInFiles = createFileTest(sides, writes);
  const tasks = [
    ...describeRefusedChanges(sides.new, calls.refused),
    ...describeRenames(sides),
    ...listCallChanges(sides, compared, { hiding, isInFiles, findCauses, shownFailures }),

    ...skipped.changes,
    ...listUnreadChanges(sides, edits, compared),
  ];
  // The changes in a role whose required version changes become "may change", since only one version was read.
  const possible = doubtBumped({ files, tasks }, differences, request.bumps, edits.origins);
  const entries = {
    files: nameStandIns(possible.files, calls),
    tasks: nameStandIns(possible.tasks, calls),
  };
  const lines = [...tasks, ...files].flatMap((entry) => entry.lines.map(({ text }) => text));
  return {
    ...entries,
    taskNotices: [...listTaskNotices(compared), ...skipped.notices],
    warnings: warnings ? describeWarnings(sides, warnings, entries, hiding) : [],
    redactedSides: [...noted],
    printedWords: new Set(
      [...lines, ...files.flatMap(({ remarks }) => remarks)].join(' ').match(/\w+/g),
    ),
    namedHosts: new Set(tasks.flatMap(({ hosts }) => hosts)),
  };
}

/** If the real hosts are not known: renames the made-up hosts of each entry after the groups that they stand for. */
function nameStandIns<Entry extends FileChange | CallChange>(
  entries: readonly Entry[],
  { sides, compared }: ComparedCalls,
): readonly Entry[] {
  const { inventory } = sides.new;
  if (inventory.unknownHosts === undefined) return entries;
  const fold = createFolder(inventory.unknownHosts.standIns, inventory.listHosts());
  return nameGuests(entries, compared.differences).map((entry) => ({
    ...entry,
    hosts: fold(entry.hosts),
  }));
}
