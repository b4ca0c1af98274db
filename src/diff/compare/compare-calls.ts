/**
 * Compares what the tasks do on each host. A *call* is one use of a module on one host, with its evaluated arguments.
 * From the calls that differ follow the changed files on hosts, the new failures and the warnings.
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
  /** The changed files that belong to the inventory itself. */
  readonly sources: readonly ChangedFile[];
  /** The changed files whose effect is not known so far. */
  readonly uncompared: readonly UncomparedFile[];
  /** The changed versions of required roles and collections. */
  readonly bumps: readonly Bump[];
  /** False for two inventories of one project, such as staging and production. */
  readonly isOneInventory: boolean;
  /** True for text and Markdown. */
  readonly isForPeople: boolean;
  /** True for `--fail-on warning`. */
  readonly findsWarnings: boolean;
}

/** All that differs in the tasks and files of hosts. It holds secrets; `publish/` puts it into words. */
export interface ComparedCalls {
  readonly sides: Both<PlaySide>;
  readonly request: CallRequest;
  /** The changed files, variables and groups, from which the search for the affected tasks starts. */
  readonly edits: Edits;
  /** The calls that were evaluated on each side, and their differences. */
  readonly compared: CatalogDiff;
  /** The old and the new call for each file on a host that changes. */
  readonly writes: readonly WritePair[];
  /** The edited tasks that no host runs. */
  readonly skipped: readonly SkippedTask[];
  /** The changes in what Ansible refuses to load. */
  readonly refused: RefusedChanges;
}

export interface CallFindings extends Pick<Comparison, 'loadFailures' | 'doubts'> {
  /** Missing if tasks were not compared. */
  readonly calls?: ComparedCalls;
  /** What the comparison has seen of each edit. Missing if tasks were not compared. */
  readonly evidence?: Evidence;
  /** The changed files that a computed name such as `{{ os }}.yml` could mean, but does not mean on any host. */
  readonly unpicked?: readonly EditedFile[];
  /** Empty unless the request `findsWarnings`. */
  readonly warnings: readonly GateWarning[];
}

export function compareCalls(sides: Both<PlaySide>, request: CallRequest): CallFindings {
  const edits = findEdits(sides, request);
  const compared = addFailures(
    sides,
    compareCatalogs(sides, edits, request),
    request.findsWarnings,
  );
  const { differences } = compared;
  const writes = pairChangedWrites(sides, compared, edits);
  const skipped = findSkippedTasks(sides, compared);
  const refused = listRefusedChanges(sides, edits, compared);
  const calls = { sides, request, edits, compared, writes, skipped, refused };
  // A skipped task is `doubtful` if a host would run it, should a missing role or an unread file set a variable. A step
  // is one place of that task in a play.
  const stepsThatMayRun = skipped.flatMap((task) => (task.doubtful.length === 0 ? [] : task.steps));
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
      doubtful: new Set(stepsThatMayRun.map(({ step }) => step)),
      refused: refused.files,
    }),
  };
}

/** Says what remains open: the changed files that the calls do not cover, and the assumptions of the comparison. */
function listDoubts({
  sides,
  request,
  edits,
  compared,
}: ComparedCalls): Pick<CallFindings, 'doubts' | 'unpicked'> {
  // A file needs no doubt if all its effects would show in the calls (it is *covered*), or if no host gets it
  // (*unpicked*).
  const uncovered = withoutCovered(request.uncompared, edits, compared);
  const { uncompared, unpicked } = splitUnpicked(uncovered, edits, compared);
  const listed = new Set(uncompared.map(({ file }) => file));
  // The calls are compared whatever their tags are, so an edit of tags that the settings select or skip needs a doubt.
  const retagged = listRetaggedFiles(sides, edits, compared).filter(
    ({ file }) => !listed.has(file),
  );
  const doubts = [
    ...doubtUncompared([...uncompared, ...retagged]),
    ...listAssumptions(sides.new, compared),
  ];
  return { doubts, unpicked };
}
