/**
 * What the comparison of the catalogs finds: the tasks, and the files on hosts.
 * Loads late: a change of only the inventory does not need it.
 */
import { withoutCovered } from '../account/covered-files.js';
import { splitUnpicked } from '../account/unpicked-files.js';
import { listAssumptions } from '../account/assumptions.js';
import { listRetaggedFiles } from '../account/retagged-tasks.js';
import type { Both } from '../model/both.js';
import { doubtUncompared, type Comparison } from '../model/comparison.js';
import type { Evidence } from '../model/evidence.js';
import type { Diff, UncomparedFile } from '../model/model.js';
import type { ChangedFile } from '../plays/changed-files.js';
import type { PlaySide } from '../plays/play-side.js';
import { compareCatalogs, type WorkRequest } from '../tasks/compare-catalogs.js';
import { findEdits, type EditedFile, type EditRequest, type Edits } from '../tasks/reach/edits.js';
import { gatherEvidence } from '../tasks/evidence/gather-evidence.js';
import { listRefusedChanges, type RefusedChanges } from '../failures/refused-changes.js';
import type { Bump } from '../versions/find-bumps.js';
import { listLoadFailures } from '../failures/load-failures.js';
import { addFailures } from '../failures/add-failures.js';
import { listConditionalFailures } from '../warnings/conditional-failures.js';
import { listLostValues } from '../warnings/lost-values.js';
import type { GateWarning } from '../model/gate-warning.js';
import { listUnparsableFiles } from '../warnings/unparsable-files.js';
import { pairChangedWrites } from '../tasks/context/pair-writes.js';
import type { WritePair } from '../files/pair-files.js';
import type { CatalogDiff } from '../tasks/differences.js';
import { type SkippedTask, findSkippedTasks } from '../tasks/context/skipped-tasks.js';

interface CallRequest extends EditRequest, WorkRequest {
  /** The changes of the inventory and of the plays' variables. */
  readonly diff: Diff;
  /** All changed files, also those of the inventory. */
  readonly all: readonly ChangedFile[];
  /** Those of them that are the inventory's own. */
  readonly sources: readonly ChangedFile[];
  /** The changed files whose effect is not known so far. */
  readonly uncompared: readonly UncomparedFile[];
  readonly bumps: readonly Bump[];
  /** False for two inventories of one project, such as staging and production. */
  readonly isOneInventory: boolean;
  /** True for text and Markdown. */
  readonly isForPeople: boolean;
  /** True for `--fail-on warning`. */
  readonly findsWarnings: boolean;
}

/** All that differs in the tasks and files of hosts. It holds secrets, and has no words for them. */
export interface ComparedCalls {
  readonly sides: Both<PlaySide>;
  readonly request: CallRequest;
  readonly edits: Edits;
  readonly compared: CatalogDiff;
  readonly writes: readonly WritePair[];

  readonly skipped: readonly SkippedTask[];
  readonly refused: RefusedChanges;
}

export interface CallFindings extends Pick<Comparison, 'loadFailures' | 'doubts'> {
  /** These two are undefined if tasks were not compared. */
  readonly calls: ComparedCalls | undefined;
  readonly evidence: Evidence | undefined;
  /** The changed files that only fit a computed name, and that no host picks. */
  readonly unpicked?: readonly EditedFile[];
  /** Empty unless the request `findsWarnings`. */
  readonly warnings: readonly GateWarning[];
}

export function compareCalls(sides: Both<PlaySide>, request: CallRequest): CallFindings {
  const calls = findCalls(sides, request);
  const { edits, compared, writes, skipped, refused } = calls;
  const { differences } = compared;
  const doubtful = skipped.flatMap((task) => (task.doubtful.length === 0 ? [] : task.steps));
  return {
    calls,
    loadFailures: listLoadFailures(sides, edits, differences),
    warnings: request.findsWarnings
      ? [
          ...listConditionalFailures(differences),
          ...listLostValues(sides, differences),
          ...listUnparsableFiles(sides, writes),
        ]
      : [],
    ...listDoubts(calls),
    evidence: gatherEvidence(sides, {
      ...request,
      ...calls,
      doubtful: new Set(doubtful.map(({ step }) => step)),
      refused: refused.files,
    }),
  };
}

function findCalls(sides: Both<PlaySide>, request: CallRequest): ComparedCalls {
  const { findsWarnings } = request;
  const edits = findEdits(sides, request);
  const compared = addFailures(sides, compareCatalogs(sides, edits, request), findsWarnings);
  return {
    sides,
    request,
    edits,
    compared,
    writes: pairChangedWrites(sides, compared, edits),
    skipped: findSkippedTasks(sides, compared),
    refused: listRefusedChanges(sides, edits, compared),
  };
}

function listDoubts(calls: ComparedCalls): Pick<CallFindings, 'doubts' | 'unpicked'> {
  const { sides, request, edits, compared } = calls;
  const uncovered = withoutCovered(request.uncompared, edits, compared);
  const { uncompared, unpicked } = splitUnpicked(uncovered, edits, compared);
  const listed = new Set(uncompared.map(({ file }) => file));
  const retagged = listRetaggedFiles(sides, edits, compared).filter(
    ({ file }) => !listed.has(file),
  );
  const doubts = [
    ...doubtUncompared([...uncompared, ...retagged]),
    ...listAssumptions(sides.new, compared),
  ];
  return { doubts, unpicked };
}
