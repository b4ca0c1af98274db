/**
 * Finds the tasks that do something else after a change, for each playbook and host. If `port` changes in
 * `group_vars/web.yml`, it evaluates the tasks that may read `port` for the hosts of `web`, on both sides. The
 * *catalog* of a side does that evaluation: it gives the *calls*, the uses of a module that a task makes on a host. For
 * each playbook:
 *
 * 1. The tasks of both sides are lined up in *rows*, like the lines of a side-by-side diff.
 * 2. The *causes*, which are the changed variables, groups, files and tasks, are followed to the rows that they reach.
 * 3. These rows are evaluated and compared for each host, as far as the limit on the work allows.
 *
 * The result holds secrets.
 */
import { createDigests } from '../../analysis/host-files/digests.js';
import { itemAt, pushAll } from '../../base/data/arrays.js';
import { once, oncePerObject, memo } from '../../base/data/memo.js';
import { anyByLookup } from '../../analysis/catalog/words.js';
import { mapBoth, type Both, listPresent } from '../model/both.js';
import { type PlaySide, areHostsKnown } from '../plays/play-side.js';
import type { Edits } from './reach/edits.js';
import { createAligner } from './reach/align-stops.js';
import { openCatalogs, pairPlaybooks } from './reach/pair-playbooks.js';
import { createCauseFilter } from './reach/passed-causes.js';
import { findReach } from './reach/reach.js';
import type { Stop } from '../../analysis/catalog/stops.js';
import { leaveOut, startWork, type CatalogDiff, type Difference } from './differences.js';
import { createEditTest } from './context/edited-tasks.js';
import { openHiddenFiles } from './reach/hidden-rows.js';
import { openOldCalls } from './pair/old-calls.js';
import { withoutLookupRows } from './pair/lookup-rows.js';
import { listMovesBetweenHosts } from './pair/order-between-hosts.js';
import { createWorkCounter, type ReviewWork } from './reach/work-limit.js';
import { commonOf, noCauses, unionOf } from './reach/causes.js';
import { createComparer } from './pair/call-comparer.js';
import { compareSkippedReaders } from './pair/skipped-readers.js';
import { type PlaybookComparison, causesAt } from './playbook-comparison.js';
import { compareHost } from './compare-host.js';
import { isOnBothSides } from '../inventory/pair-lists.js';

export interface WorkRequest {
  /** False to evaluate every call. The output is the same. */
  readonly skips: boolean;
  readonly work: ReviewWork;
  /** Set with `--fail-on`: the test for a difference that may make the command fail. */
  readonly mayStopGate: CatalogDiff['mayStopGate'];
}

export function compareCatalogs(
  sides: Both<PlaySide>,
  edits: Edits,
  { skips, work, mayStopGate }: WorkRequest,
): CatalogDiff {
  const catalogs = openCatalogs(sides);
  const digests = createDigests({
    roots: sides.old.root === sides.new.root ? [] : [sides.old.root, sides.new.root],
  });

  const align = createAligner(sides);
  const result: CatalogDiff = {
    catalogs,
    digests,
    isEdited: createEditTest(sides, edits),
    differences: [],
    faulty: [],
    rewritten: new Map(),
    reached: mapBoth(sides, () => new Map()),
    touched: new Set(),
    causes: new Map(),
    idleHandlers: new Map(),
    playbooks: [],
    work: createWorkCounter([catalogs.old, catalogs.new], work),
    mayStopGate,
    leftOut: new Map(),
    lookupReaders: new Map(),
    hiddenCauses: new Map(),
  };
  // Says whether the limit on the work leaves room to evaluate a step. If not, it notes the host as left out.
  const mayEvaluate = startWork(result);
  const { isOverLimit, isPastGate } = result.work;
  for (const pair of pairPlaybooks(sides, catalogs, edits, skips)) {
    // 1. A *stop* is a place at which a host may call something, such as a task. Each side of a row has at most one.
    result.work.countStops(pair.stops.old.length + pair.stops.new.length);
    const { rows, resolve } = align(pair.stops);
    // 2. `reach.byRow` has the causes of each row, as a bit mask.
    const filter = createCauseFilter(pair, rows, edits, result);
    const reach = findReach(sides, edits, pair, { rows, filter, isOverLimit });
    // `pair` supplies the stops, the hosts and the catalogs.
    const aligned = {
      ...pair,
      rows,
      byRow: reach.byRow,
      comparer: createComparer(result, resolve),
    };
    result.playbooks.push(aligned);
    // 3. Evaluate and compare those rows.
    comparePlaybook({
      ...aligned,
      // `reach` adds the `spread` of the causes over the variables, and `nearRows` if the limit has stopped it.
      ...reach,
      // The causes of each row again, as if the lookups that only Ansible can run read no variable.
      reachWithoutLookups: once(() =>
        findReach(sides, edits, pair, { rows, filter, ignoredWord: anyByLookup }),
      ),
      edits,
      result,
      skips,
      displaced: [],
      hiddenFiles: openHiddenFiles(edits),
      oldCalls: openOldCalls(pair, result.work, mayStopGate ? isPastGate : isOverLimit),
      mayEvaluate,
    });
  }
  // A changed variable or file that shows nowhere yet may be read by tasks that every host skips.
  if (areHostsKnown(sides.new)) compareSkippedReaders(result, edits.origins);
  return result;
}

/**
 * Adds the differences of one playbook to the result: those of each host, and then those in the order between hosts.
 */
function comparePlaybook(playbook: PlaybookComparison): void {
  const { edits, skips, rows, byRow, hosts, result } = playbook;
  const reachedRows = [...rows.keys()].filter((row) => !skips || byRow[row] !== noCauses);
  noteCauses(playbook);
  const firstOfPlaybook = result.differences.length;
  const causesOfAllRows = unionOf(byRow);
  // A renamed host is compared once, under its new name.
  const formerNames = new Set(hosts.map((host) => edits.formerNames.get(host)));
  for (const host of hosts) {
    if (formerNames.has(host)) continue;
    // No cause that reaches a row concerns this host.
    if (skips && commonOf(causesOfAllRows, edits.origins.ofHost(host)) === noCauses) continue;
    const rowsOfHost = reachedRows.filter((row) => isWanted(playbook, row, host));
    if (rowsOfHost.length > 0)
      pushAll(result.differences, compareInLimit(playbook, host, rowsOfHost));
  }
  pushAll(
    result.differences,
    listMovesBetweenHosts(playbook, result.differences.slice(firstOfPlaybook)),
  );
}

/**
 * Notes in the result which causes reach each *step*, that is, each task and each start of a play, role or file. A step
 * is also `touched` if only one side has it, or if a changed file reaches it.
 */
function noteCauses({ rows, byRow, edits, result }: PlaybookComparison): void {
  const changedFiles = edits.origins.select(({ kind }) => kind === 'file');
  for (const [index, row] of rows.entries()) {
    const causes = byRow[index] ?? noCauses;
    const isPaired = isOnBothSides(row);
    if (causes === noCauses && isPaired) continue;
    for (const { step } of listPresent<Stop>(row)) {
      if (!isPaired || commonOf(causes, changedFiles) !== noCauses) result.touched.add(step);
      result.causes.set(step, causes | (result.causes.get(step) ?? noCauses));
    }
  }
}

/**
 * Whether to evaluate a row for a host. A row that no cause of the host reaches is skipped. So is one that reads the
 * variables of a file which a side cannot read: the review names that file instead, and the row is noted in
 * `hiddenCauses`.
 */
function isWanted(playbook: PlaybookComparison, row: number, host: string): boolean {
  const causes = causesAt(playbook, row, host);
  if (causes === noCauses) return !playbook.skips;
  if (!playbook.hiddenFiles.covers(itemAt(playbook.rows, row), host, causes)) return true;
  memo(playbook.result.hiddenCauses, causes, () => new Set()).add(host);
  return false;
}

/**
 * Gives the `mayEvaluate` for the rows next to an edit. Each call of `startWork` opens a small allowance of work beyond
 * the limit. These rows get a second allowance, because a single step may have used up the first. It is opened once,
 * for all playbooks.
 */
const startNearRows = oncePerObject(startWork);

/**
 * Compares the rows of a host as far as the limit on the work allows. Past the limit on calls, a *gate*, which is a
 * review with `--fail-on`, goes on but keeps only the differences that may fail it. Any other review compares only the
 * rows next to an edit. `leaveOut` notes the host as not fully compared.
 */
function compareInLimit(
  playbook: PlaybookComparison,
  host: string,
  rows: readonly number[],
): readonly Difference[] {
  const { result, stops, nearRows } = playbook;
  // Any step of the playbook will do to name it in such a note.
  const { step } = stops.new[0] ?? itemAt(stops.old, 0);
  // `withoutLookupRows` may drop rows that only a lookup could tie to the change, if the change has shown already.
  const compareAll = (): readonly Difference[] =>
    compareHost(playbook, host, withoutLookupRows(playbook, host, rows));
  // The limit that is exceeded for this host: `calls`, `guests` or none.
  const limit = result.work.findExceeded(step, host);
  if (limit === undefined) return compareAll();
  if (limit === 'calls' && result.mayStopGate) {
    // Even a gate gives up at a much higher limit. `mayEvaluate` then notes the host itself.
    if (!playbook.mayEvaluate(step, host)) return [];
    // `shown` notes that the host was compared, but that not all its differences are shown.
    leaveOut(result, 'shown', step, host);
    return compareAll().filter(result.mayStopGate);
  }
  leaveOut(result, limit, step, host);
  // Guests are made-up hosts, which have a limit of their own. Past it, they are not compared at all.
  if (limit === 'guests') return [];
  const rowsNearEdits = rows.filter((row) => nearRows?.has(itemAt(playbook.rows, row)));
  if (rowsNearEdits.length === 0) return [];
  return compareHost({ ...playbook, mayEvaluate: startNearRows(result) }, host, rowsNearEdits);
}
