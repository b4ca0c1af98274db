/**
 * What the comparison of the catalogs finds: the tasks, and the files on hosts.
 * Loads late: a change of only the inventory does not need it.
 */
import { withoutCovered } from './account/covered-files.js';
import { splitUnpicked } from './account/unpicked-files.js';
import { listAssumptions } from './account/assumptions.js';
import { listRetaggedFiles } from './account/retagged-tasks.js';
import type { Both } from './both.js';
import { doubtUncompared, type Comparison, type LineHiding } from './comparison.js';
import type { Evidence } from './evidence.js';
import type { Diff, UncomparedFile } from './model.js';
import type { ChangedFile } from './plays/changed-files.js';
import type { PlaySide } from './plays/play-side.js';
import { createPathPrinter } from './publish/rendered-secrets.js';
import { nameGuests } from './stand-ins/name-guests.js';
import { describeWrites } from './tasks/changed-writes.js';
import { compareCatalogs, type WorkRequest } from './tasks/compare-catalogs.js';
import { describeRenames } from './tasks/describe-renames.js';
import { findEditedValues } from './tasks/edited-values.js';
import { findEdits, type EditedFile, type EditRequest } from './tasks/edits.js';
import { followIntoRoles } from './tasks/left-out-values.js';
import { gatherEvidence } from './tasks/gather-evidence.js';
import { listCallChanges, listTaskNotices } from './tasks/list-changes.js';
import { listUnreadChanges } from './tasks/unread-changes.js';
import { listRefusedChanges } from './failures/refused-changes.js';
import { describeSkippedTasks } from './tasks/skipped-tasks.js';
import { doubtBumped } from './versions/doubt-entries.js';
import type { Bump } from './versions/find-bumps.js';
import { listLoadFailures } from './failures/load-failures.js';
import { addFailures } from './failures/add-failures.js';
import { listConditionalFailures } from './warnings/conditional-failures.js';
import { listLostValues } from './warnings/lost-values.js';
import type { GateWarning } from './gate-warning.js';
import { listUnparsableFiles } from './warnings/unparsable-files.js';
import { pairChangedWrites } from './tasks/pair-writes.js';
import type { WritePair } from './files/pair-files.js';
import { listEditedFacts } from './tasks/edited-facts.js';
import { openPresentation, type FoundChange } from './tasks/open-presentation.js';

export interface CallRequest extends EditRequest, WorkRequest, Pick<Comparison, 'secrets'> {
  /** The changes of the inventory and of the plays' variables. */
  readonly diff: Diff;
  /** All changed files, also those of the inventory. */
  readonly all: readonly ChangedFile[];
  /** Those of them that are the inventory's own. */
  readonly sources: readonly ChangedFile[];
  /** The changed files whose effect is not known so far. */
  readonly uncompared: readonly UncomparedFile[];
  readonly bumps: readonly Bump[];
  /** True for `--fail-on warning`. */
  readonly findsWarnings: boolean;
}

export interface CallFindings extends Pick<
  Comparison,
  'files' | 'tasks' | 'loadFailures' | 'taskNotices' | 'doubts' | 'secrets'
> {
  /** Undefined if tasks were not compared. */
  readonly evidence: Evidence | undefined;
  /** The changed files that only fit a computed name, and that no host picks. */
  readonly unpicked?: readonly EditedFile[];
  readonly hiding?: LineHiding;
  /** Past the limit on the work: the changes of the request, with what they do to the variables of plays and roles. */
  readonly changes?: Diff['changes'];
  /** Empty unless the request `findsWarnings`. */
  readonly warnings?: readonly GateWarning[];
}

interface ComparedChange extends FoundChange {
  readonly request: CallRequest;
  readonly writes: readonly WritePair[];
}

export function compareCalls(sides: Both<PlaySide>, request: CallRequest): CallFindings {
  const edits = findEdits(sides, request);
  const compared = compareCatalogs(sides, edits, request);
  const judged = addFailures(sides, compared, request.findsWarnings);
  const writes = pairChangedWrites(sides, judged);
  const editedValues = findEditedValues(sides, edits, judged, request.diff.changes);
  const changes = followIntoRoles(sides, edits, judged, request.diff.changes);
  return {
    ...findFilesAndTasks(sides, { request, edits, compared: judged, writes, editedValues }),
    ...(changes && { changes }),
  };
}

function findFilesAndTasks(sides: Both<PlaySide>, change: ComparedChange): CallFindings {
  const { request, edits, compared, writes: pairs } = change;
  const { differences, digests } = compared;
  const { secrets, replacedTexts, noted, ...ofCalls } = openPresentation(sides, change, pairs);
  const { publicity, details } = ofCalls;
  const showPath = createPathPrinter(publicity);
  const { files, shownFailures } = describeWrites(
    sides,
    pairs,
    { ...publicity, digests, showPath },
    { details, differences },
  );
  const skipped = describeSkippedTasks(sides, compared, publicity);
  const refused = listRefusedChanges(sides, edits, compared);
  const tasks = [
    ...refused.changes,
    ...describeRenames(sides),
    ...listCallChanges(sides, compared, { ...ofCalls, shownFailures }),
    ...listEditedFacts(sides, compared, edits.origins, publicity),
    ...skipped.changes,
    ...listUnreadChanges(sides, edits, compared),
  ];
  const entries = doubtBumped({ files, tasks }, differences, request.bumps, edits.origins);
  return {
    files: nameGuests(entries.files, differences),
    tasks: nameGuests(entries.tasks, differences),
    loadFailures: listLoadFailures(sides, edits, differences),
    taskNotices: [...listTaskNotices(compared), ...skipped.notices],
    warnings: request.findsWarnings
      ? [
          ...listConditionalFailures(differences),
          ...listLostValues(sides, differences),
          ...listUnparsableFiles(sides, pairs, showPath),
        ]
      : [],
    ...listDoubts(sides, change, tasks),
    secrets,
    hiding: { replacedTexts, hiddenSides: [...noted], describeWith: describeAgain(sides, change) },
    evidence: gatherEvidence(sides, {
      ...request,
      ...change,
      entries: { files, tasks },
      doubtful: skipped.doubtful,
      refused: refused.files,
    }),
  };
}

/** The texts that other inventories of a review hide are known only after all of them are compared. */
function describeAgain(sides: Both<PlaySide>, change: ComparedChange): LineHiding['describeWith'] {
  const { request } = change;
  return (texts) => {
    const diff = { ...request.diff, replacedTexts: [...request.diff.replacedTexts, ...texts] };
    const { files, tasks } = findFilesAndTasks(sides, { ...change, request: { ...request, diff } });
    return { files, tasks };
  };
}

function listDoubts(
  sides: Both<PlaySide>,
  { request, edits, compared }: ComparedChange,
  tasks: CallFindings['tasks'],
): Pick<CallFindings, 'doubts' | 'unpicked'> {
  const uncovered = withoutCovered(request.uncompared, edits, compared);
  const { uncompared, unpicked } = splitUnpicked(uncovered, edits, compared);
  const listed = new Set(uncompared.map(({ file }) => file));
  const retagged = listRetaggedFiles(sides, edits, compared).filter(
    ({ file }) => !listed.has(file),
  );
  const doubts = [
    ...doubtUncompared([...uncompared, ...retagged]),
    ...listAssumptions(sides, edits, compared, new Set(tasks.flatMap(({ hosts }) => hosts))),
  ];
  return { doubts, unpicked };
}
