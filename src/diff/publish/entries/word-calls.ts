/**
 * Turns the compared tasks of one inventory into the entries of a review: one for each changed file on a host, each
 * changed task, and each warning. The other files in this folder each write one kind of entry, and this file puts them
 * together.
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

/** `calls` has all that differs in the tasks and files of the hosts. `hidden` says which values are secrets. */
export function wordCalls(
  calls: ComparedCalls,
  warnings: FoundWarnings | undefined,
  hidden: Hidden,
): WordedCalls {
  const { sides, request, edits, compared, writes } = calls;
  const { differences, digests } = compared;
  // The rules add a side to this set whenever they hide a line of it.
  const redactedSides = new Set<SideKey>();
  const hiding = createHidingRules(sides, hidden, redactedSides);
  // Names the changed variables and files that an entry reads.
  const findCauses = createCauseFinder(edits);

  // The files come first. `shownFailures` and `isInFiles` then keep the tasks from repeating what the files show.
  const { files, shownFailures } = describeWrites(
    sides,
    writes,
    { ...hiding, digests },
    { findCauses, differences },
  );
  // The edited tasks that no host runs.
  const skipped = describeSkippedTasks(calls);
  const isInFiles = createFileTest(sides, writes);
  const tasks = [
    ...describeRefusedChanges(sides.new, calls.refused),
    ...describeRenames(sides),
    ...listCallChanges(sides, compared, { hiding, isInFiles, findCauses, shownFailures }),
    ...skipped.changes,
    ...listUnreadChanges(sides, edits, compared),
  ];
  // If `requirements.yml` asks for another version of a role (a *bump*), only one version was read. So the changes in
  // that role become "may change".
  const withBumps = doubtBumped({ files, tasks }, differences, request.bumps, edits.origins);
  const entries = {
    files: nameStandIns(withBumps.files, calls),
    tasks: nameStandIns(withBumps.tasks, calls),
  };
  const printedLines = [...tasks, ...files].flatMap((entry) => entry.lines.map(({ text }) => text));
  return {
    ...entries,
    taskNotices: [...listTaskNotices(compared), ...skipped.notices],
    warnings: warnings ? describeWarnings(sides, warnings, entries, hiding) : [],
    redactedSides: [...redactedSides],
    // `ledger/` looks up these words to check that each edit shows up in the review.
    printedWords: new Set(
      [...printedLines, ...files.flatMap(({ remarks }) => remarks)].join(' ').match(/\w+/g),
    ),
    namedHosts: new Set(tasks.flatMap(({ hosts }) => hosts)),
  };
}

/**
 * If the real hosts are not known, made-up ones were compared. This names them after the groups that they stand for,
 * such as `⟦web:&prod⟧`, and shortens each list of them, as to "any host".
 */
function nameStandIns<Entry extends FileChange | CallChange>(
  entries: readonly Entry[],
  { sides, compared }: ComparedCalls,
): readonly Entry[] {
  const { inventory } = sides.new;
  if (inventory.unknownHosts === undefined) return entries;
  const shortenHosts = createFolder(inventory.unknownHosts.standIns, inventory.listHosts());
  return nameGuests(entries, compared.differences).map((entry) => ({
    ...entry,
    hosts: shortenHosts(entry.hosts),
  }));
}
