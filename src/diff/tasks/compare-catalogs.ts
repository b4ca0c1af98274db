/**
 * Compares the calls of each playbook and host. The tasks of both sides are lined up in *rows*, and a row is evaluated
 * only if a *cause* reaches it, that is, a changed variable, group, file or task. The result holds secrets.
 */
import { isOpaque } from '../../analysis/catalog/compared-calls.js';
import { createDigests } from '../../analysis/host-files/digests.js';
import { itemAt, pushAll } from '../../base/data/arrays.js';
import { once, oncePerObject, memo } from '../../base/data/memo.js';
import type { Call } from '../../analysis/catalog/model.js';
import { anyByLookup } from '../../analysis/catalog/words.js';
import { isGuest } from '../../analysis/traces/steps.js';
import { mapBoth, sideKeys, type Both } from '../model/both.js';
import type { PlaySide } from '../plays/play-side.js';
import { listSuspects } from './pair/doubts.js';
import type { Edits } from './reach/edits.js';
import { createAligner, type Row } from './reach/align-stops.js';
import { openCatalogs, pairPlaybooks, type PlaybookPair } from './reach/pair-playbooks.js';
import { createCauseFilter } from './reach/passed-causes.js';
import { findReach, type Reach } from './reach/reach.js';
import { findMoves, pairCalls } from './pair/pair-calls.js';
import { listCallsAt } from '../../analysis/catalog/stops.js';
import {
  leaveOut,
  startWork,
  type CatalogDiff,
  type Difference,
  type MayEvaluate,
} from './differences.js';
import { createConditionFinder, type ConditionFinder } from './pair/edited-conditions.js';
import { createEditTest } from './context/edited-tasks.js';
import { evaluateRows, type CallsByRow } from './evaluate-rows.js';
import { openHiddenFiles, type HiddenFiles } from './reach/hidden-rows.js';
import { openOldCalls, type OldCalls } from './pair/old-calls.js';
import { openLoneCalls } from './pair/lone-calls.js';
import { withoutLookupRows } from './pair/lookup-rows.js';
import { listMovesBetweenHosts, type OrderRequest } from './pair/order-between-hosts.js';
import { withoutIdleRefusals } from './pair/refusals.js';
import { pairSwitchedCalls } from './pair/switched-calls.js';
import { createWorkCounter, type ReviewWork } from './reach/work-limit.js';
import { findOldStep, findFaultyCall } from './pair/faulty-calls.js';
import { allOf, commonOf, noCauses, type Causes } from './reach/causes.js';
import {
  createComparer,
  type CallComparer,
  type CallPair,
  type PlacedCall,
} from './pair/call-comparer.js';
import { compareSkippedReaders, type ComparedRows } from './pair/skipped-readers.js';
import { isIdleHandler, keepIfSwitched } from './pair/idle-handlers.js';

export interface WorkRequest {
  /** False to evaluate every call. The output is the same. */
  readonly skips: boolean;
  readonly work: ReviewWork;
  readonly mayStopGate: CatalogDiff['mayStopGate'];
}

interface Job extends PlaybookPair, Reach {
  readonly edits: Edits;
  readonly result: CatalogDiff;
  readonly rows: readonly Row[];
  readonly findEditedCondition: ConditionFinder;
  readonly comparer: CallComparer;
  readonly skips: boolean;
  readonly displaced: OrderRequest['displaced'][number][];
  readonly reachWithoutLookups: () => Reach;
  readonly hiddenFiles: HiddenFiles;
  readonly oldCalls: OldCalls;
  readonly mayEvaluate: MayEvaluate;
}

/** With `skips`, the rows that no cause reaches are not evaluated. Without it, all are, which gives the same result. */
export function compareCatalogs(
  sides: Both<PlaySide>,
  edits: Edits,
  { skips, work, mayStopGate }: WorkRequest,
): CatalogDiff {
  const catalogs = openCatalogs(sides);
  const digests = createDigests({
    roots: sides.old.root === sides.new.root ? [] : [sides.old.root, sides.new.root],
  });
  const [isEdited, align] = [createEditTest(sides, edits), createAligner(sides)];
  const result: CatalogDiff = {
    catalogs,
    digests,
    isEdited,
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
  const [compared, mayEvaluate] = [new Array<ComparedRows>(), startWork(result)];
  for (const pair of pairPlaybooks(sides, catalogs, edits, skips)) {
    result.work.countStops(pair.stops.old.length + pair.stops.new.length);
    const alignment = align(pair.stops);
    const { rows } = alignment;
    const filter = createCauseFilter(pair, rows, edits, result);
    const job: Job = {
      ...pair,
      ...findReach(sides, edits, pair, { rows, filter, isOverLimit: result.work.isOverLimit }),
      reachWithoutLookups: once(() =>
        findReach(sides, edits, pair, { rows, filter, ignoredWord: anyByLookup }),
      ),
      edits,
      result,
      rows,
      skips,
      displaced: [],
      hiddenFiles: openHiddenFiles(edits),
      oldCalls: openOldCalls(pair, result.work, result.mayStopGate !== undefined),
      mayEvaluate,
      findEditedCondition: createConditionFinder(rows, catalogs),
      comparer: createComparer(digests, alignment, isEdited),
    };
    result.playbooks.push({ ...pair, rows });
    comparePlaybook(job);
    compared.push({ rows, byRow: job.byRow, hosts: pair.hosts, comparer: job.comparer });
  }
  if (sides.new.inventory.unknownHosts === undefined)
    compareSkippedReaders(result, edits.origins, compared);
  return result;
}

/** The rows next to an edit have one reserve for all playbooks, since a single step may have spent the first. */
const startNear = oncePerObject(startWork);

function comparePlaybook(job: Job): void {
  const { edits, skips, rows, result } = job;
  const indexes = [...rows.keys()].filter((index) => !skips || job.byRow[index] !== noCauses);
  noteTouched(job);
  const start = result.differences.length;
  const ofAnyRow = job.byRow.reduce(allOf, noCauses);
  const formerNames = new Set(job.hosts.map((host) => edits.formerNames.get(host)));
  for (const host of job.hosts.filter((name) => !formerNames.has(name))) {
    if (skips && commonOf(ofAnyRow, edits.origins.ofHost(host)) === noCauses) continue;
    const rowsOfHost = indexes.filter((index) => isWanted(job, index, host));
    if (rowsOfHost.length > 0) pushAll(result.differences, compareInLimit(job, host, rowsOfHost));
  }
  const ofPlaybook = result.differences.slice(start).filter(({ switches }) => !switches);
  pushAll(result.differences, listMovesBetweenHosts(job, ofPlaybook));
}

/** Past the limit on calls, a gate keeps what may stop it, and any other review compares only the rows next to an edit. */
function compareInLimit(job: Job, host: string, rows: readonly number[]): readonly Difference[] {
  const { result, stops } = job;
  const { step } = stops.new[0] ?? itemAt(stops.old, 0);
  const compareAll = (): readonly Difference[] =>
    compareHost(job, host, chooseRows(job, host, rows));
  const limit = result.work.findExceeded(step, host);
  if (limit === undefined) return compareAll();
  if (limit === 'calls' && result.mayStopGate) {
    if (!job.mayEvaluate(step, host)) return [];
    leaveOut(result, 'shown', step, host);
    return compareAll().filter(result.mayStopGate);
  }
  leaveOut(result, limit, step, host);
  const near = rows.filter((row) => limit === 'calls' && job.nearRows?.has(row));
  if (near.length === 0) return [];
  return compareHost({ ...job, mayEvaluate: startNear(result) }, host, near);
}

/** False for a row that no cause of the host reaches, and for one that the entry of an unreadable file stands for. */
function isWanted(job: Job, row: number, host: string): boolean {
  const causes = causesAt(job, row, host);
  if (causes === noCauses) return !job.skips;
  if (!job.hiddenFiles.covers(itemAt(job.rows, row), host, causes)) return true;
  memo(job.result.hiddenCauses, causes, () => new Set()).add(host);
  return false;
}

/** The rows to evaluate, of those that the causes of a host reach. */
function chooseRows(job: Job, host: string, rows: readonly number[]): readonly number[] {
  const { edits, result, stops } = job;
  if (!job.skips) return rows;
  const chosen = withoutLookupRows(rows, {
    causesAt: (row) => causesAt(job, row, host),
    isOnlyThroughLookup: (row) =>
      commonOf(itemAt(job.reachWithoutLookups().byRow, row), edits.origins.ofHost(host)) ===
      noCauses,
    compare: (row) => compareHost(job, host, [row]),
  });
  if (chosen.length < rows.length) result.lookupReaders.set(host, itemAt(stops.new, 0).step);
  return chosen;
}

/** Notes the causes of each step whose row a cause reaches, or that only one side has. */
function noteTouched({ rows, byRow, edits, result }: Job): void {
  const ofFiles = edits.origins.select(({ kind }) => kind === 'file');
  for (const [index, row] of rows.entries()) {
    const causes = byRow[index] ?? noCauses;
    const isLone = !row.old || !row.new;
    if (causes === noCauses && !isLone) continue;
    for (const { step } of [row.old ?? [], row.new ?? []].flat()) {
      if (isLone || commonOf(causes, ofFiles) !== noCauses) result.touched.add(step);
      result.causes.set(step, allOf(causes, result.causes.get(step) ?? noCauses));
    }
  }
}

/** The causes that reach a row and count for a host. */
function causesAt({ byRow, edits }: Job, row: number, host: string): Causes {
  return commonOf(byRow[row] ?? noCauses, edits.origins.ofHost(host));
}

function causesOfPair(job: Job, { old, new: current }: CallPair, host: string): Causes {
  return allOf(causesAt(job, old?.row ?? -1, host), causesAt(job, current?.row ?? -1, host));
}

/** A renamed host is compared with its old self. */
function listCallsInRow(job: Job, row: number, name: string): Both<readonly Call[]> {
  return mapBoth(itemAt(job.rows, row), (stop, key) => {
    const host = (key === 'old' ? job.edits.formerNames.get(name) : undefined) ?? name;
    const calls = stop ? listCallsAt(job.catalogs[key], stop, host) : [];
    for (const call of calls) job.result.work.count(call, host);
    if (calls.length === 0) job.result.work.countSkip();
    if (stop && stop.kind !== 'gap' && causesAt(job, row, host) !== noCauses)
      memo(job.result.reached[key], stop.step, () => new Map()).set(
        host,
        calls.filter(({ isIdle }) => isIdle !== true),
      );
    return calls;
  });
}

interface SortedCalls {
  /** The calls of the rows that are the same on both sides, and those of the others. */
  readonly equal: readonly CallPair[];
  readonly unequal: Both<readonly PlacedCall[]>;
  readonly changedRows: ReadonlySet<number>;
}

function sortCalls(comparer: CallComparer, byRow: CallsByRow): SortedCalls {
  const unequal: Both<PlacedCall[]> = { old: [], new: [] };
  const [equal, changedRows]: [CallPair[], Set<number>] = [[], new Set()];
  for (const [row, inRow] of byRow) {
    const calls = mapBoth(inRow, (ofSide) => ofSide.map((call) => ({ call, row })));
    const isSame =
      calls.old.length === calls.new.length &&
      calls.old.every(({ call }, index) =>
        comparer.isSame({ old: call, new: itemAt(calls.new, index).call }),
      );
    if (isSame)
      pushAll(
        equal,
        calls.old.map((old, index) => ({ old, new: calls.new[index] })),
      );
    else for (const key of sideKeys) pushAll(unequal[key], calls[key]);
    if (!isSame) changedRows.add(row);
  }
  return { equal, unequal, changedRows };
}

function compareHost(job: Job, host: string, wanted: readonly number[]): readonly Difference[] {
  const { comparer, standIn } = job;
  const byRow = evaluateRows(wanted, {
    rows: job.rows,
    mayEvaluate: (step) => job.mayEvaluate(step, host),
    listCalls: (row) => listCallsInRow(job, row, host),
  });
  const { equal, unequal, changedRows } = sortCalls(comparer, byRow);
  const pairs = withoutIdleRefusals(pairCalls(comparer, unequal));
  for (const { old, new: current } of pairs)
    if (old && current && old.row !== current.row) job.displaced.push({ host, old, new: current });
  const moved = findMoves(comparer, unequal.old, pairs, (row) =>
    changedRows.has(row) || !job.rows[row]?.old || !job.rows[row].new
      ? []
      : listCallsInRow(job, row, host).new,
  );
  const describeLone = openLoneCalls(job, host, pairs);
  const differences = [...pairs, ...equal].flatMap((pair): Difference | [] => {
    const calls = mapBoth(pair, (one) => one?.call);
    const causes = causesOfPair(job, pair, host);
    const difference = { host, calls, comparer, standIn, causes, hasMoved: moved(pair) };
    noteFault(job, pair, difference);
    const both = calls.old && calls.new && { old: calls.old, new: calls.new };
    if (both === undefined || difference.hasMoved !== 'no' || !comparer.isSame(both))
      return isIdleHandler(job, host, pair)
        ? keepIfSwitched(job, difference)
        : {
            ...difference,
            hiddenBy: job.hiddenFiles.findFile(causes),
            findOldStep: () => findOldStep(job, host, pair),
            ...(both === undefined && {
              ...describeLone(calls),
              editedCondition: job.findEditedCondition(calls, host),
            }),
          };
    if (pair.old?.row !== pair.new?.row) job.result.rewritten.set(both.new.step.node, both);
    const suspects = findSuspects(job, both, host, causes);
    return !suspects?.length || isIdleHandler(job, host, pair) ? [] : { ...difference, suspects };
  });
  return [...differences, ...compareSwitched(job, host, [...byRow.keys()], pairs)];
}

function noteFault(job: Job, pair: CallPair, difference: Difference): void {
  const { host, causes } = difference;
  const faulty = findFaultyCall(job, host, pair);
  if (faulty && !isIdleHandler(job, host, pair) && job.hiddenFiles.findFile(causes) === undefined)
    job.result.faulty.push({ ...faulty, difference });
}

/** Without known hosts, any skipped task may run, which `skipped-tasks.ts` says. */
function compareSwitched(
  job: Job,
  host: string,
  rows: readonly number[],
  pairs: readonly CallPair[],
): readonly Difference[] {
  const { comparer, standIn, catalogs } = job;
  if (catalogs.new.plays.inventory.unknownHosts !== undefined) return [];
  return pairSwitchedCalls(job, host, rows, pairs).map(({ switches, ...pair }) => ({
    host,
    calls: mapBoth(pair, (placed) => placed?.call),
    comparer,
    standIn,
    causes: causesOfPair(job, pair, host),
    hasMoved: 'no',
    switches,
  }));
}

/**
 * Lists the *suspects* of two equal calls: the changed variables and files that an unevaluated part of them may read.
 * There are none for the made-up host of a play without hosts, nor for a guest, which is a stand-in for a group or host
 * that no play names.
 */
function findSuspects(
  job: Job,
  calls: Both<Call>,
  host: string,
  causes: Causes,
): readonly string[] | undefined {
  const isImagined = job.standIn !== undefined || isGuest(calls.new.step, host);
  if (causes === noCauses || isImagined || !isOpaque(calls.new)) return undefined;
  if (!job.mayEvaluate(calls.new.step, host)) return undefined;
  const { origins, files } = job.edits;
  const suspects = job.result.work.searchDoubts(() =>
    listSuspects({ ...job, origins, files, digests: job.comparer.digests }, calls, host, causes),
  );
  if (suspects === undefined) leaveOut(job.result, 'calls', calls.new.step, host);
  return suspects;
}
