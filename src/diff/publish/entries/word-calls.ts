/** Words the tasks, files and warnings of one inventory, once it is known what must be hidden. */
import { createPathPrinter } from '../rendered-secrets.js';
import { nameGuests } from './name-guests.js';
import { describeWrites, createFileTest } from './changed-writes.js';
import { describeRenames } from './describe-renames.js';
import { listCallChanges, listTaskNotices, type Presentation } from './list-changes.js';
import { listUnreadChanges } from './unread-changes.js';
import { describeSkippedTasks } from './describe-skipped.js';
import { doubtBumped } from './bumped-entries.js';
import { listEditedFacts } from './edited-facts.js';
import type { Hidden } from './collect-secrets.js';
import { openFileEdits } from './delivered-files.js';
import type { SideKey } from '../../model/model.js';
import { openPublicity } from '../publicity.js';
import { openDetails } from './details.js';
import type { Entries } from '../../model/comparison.js';
import type { DescribedWarning } from '../../model/gate-warning.js';
import type { ComparedCalls } from '../../compare/compare-calls.js';
import type { FoundWarnings } from '../../lint/list-warnings.js';
import { describeRefusedChanges } from './describe-refused.js';
import { describeWarnings } from './describe-warnings.js';
import { createFolder } from '../../stand-ins/fold-hosts.js';
import type { FileChange } from '../../model/file-changes.js';
import type { CallChange } from '../../model/task-changes.js';

export interface WordedCalls extends Entries {
  readonly warnings: readonly DescribedWarning[];
  /** The hosts of the `tasks`, with the names that stand-ins had in the comparison. */
  readonly namedHosts: ReadonlySet<string>;
}

export function wordCalls(
  calls: ComparedCalls,
  warnings: FoundWarnings | undefined,
  hidden: Hidden,
): WordedCalls {
  const { sides, request, edits, compared, writes } = calls;
  const { differences, digests } = compared;
  const noted = new Set<SideKey>();
  const presentation = openPresentation(calls, hidden, noted);
  const { publicity, details } = presentation;
  const showPath = createPathPrinter(publicity.isSecretInName);
  const { files, shownFailures } = describeWrites(
    sides,
    writes,
    { ...publicity, digests, showPath },
    { details, differences },
  );
  const skipped = describeSkippedTasks(calls, publicity);
  const tasks = [
    ...describeRefusedChanges(sides.new, calls.refused),
    ...describeRenames(sides),
    ...listCallChanges(sides, compared, { ...presentation, shownFailures }),
    ...listEditedFacts(sides, compared, edits.origins, publicity),
    ...skipped.changes,
    ...listUnreadChanges(sides, edits, compared),
  ];
  const possible = doubtBumped({ files, tasks }, differences, request.bumps, edits.origins);
  const entries = {
    files: nameStandIns(possible.files, calls),
    tasks: nameStandIns(possible.tasks, calls),
  };
  const lines = [...tasks, ...files].flatMap((entry) => entry.lines.map(({ text }) => text));
  return {
    ...entries,
    taskNotices: [...listTaskNotices(compared), ...skipped.notices],
    warnings: warnings ? describeWarnings(sides, warnings, entries, showPath) : [],
    hiddenSides: [...noted],
    printedWords: new Set(
      [...lines, ...files.flatMap(({ remarks }) => remarks)].join(' ').match(/\w+/g),
    ),
    namedHosts: new Set(tasks.flatMap(({ hosts }) => hosts)),
  };
}

/** `noted` gets the sides on which a line is hidden as a possible secret. */
function openPresentation(
  {
    sides,
    request,
    edits,
    compared,
    writes,
    editedValues,
    playVariables,
    addedRoles,
  }: ComparedCalls,
  hidden: Hidden,
  noted: Set<SideKey>,
): Omit<Presentation, 'shownFailures'> {
  const publicity = {
    ...openPublicity(sides, hidden, request.isForPeople, noted),
    ...openFileEdits(sides, edits.files),
  };
  const settings = addedRoles && { roles: addedRoles, values: editedValues, playVariables };
  const details = settings && openDetails(compared, edits.origins, settings, publicity);
  return { publicity, isInFiles: createFileTest(sides, writes), playVariables, details };
}

/** Turns the made-up hosts of each entry into what they stand for. */
function nameStandIns<Entry extends FileChange | CallChange>(
  entries: readonly Entry[],
  {
    sides: {
      new: { inventory },
    },
    compared,
  }: ComparedCalls,
): readonly Entry[] {
  if (inventory.unknownHosts === undefined) return entries;
  const fold = createFolder(inventory.unknownHosts.standIns, inventory.listHosts());
  return nameGuests(entries, compared.differences).map((entry) => ({
    ...entry,
    hosts: fold(entry.hosts),
  }));
}
