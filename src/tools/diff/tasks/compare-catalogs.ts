/** Compares the calls of each playbook and host, and evaluates only those that an edit can reach. The result holds secrets. */
import type { Catalog } from '../../../ansible/analysis/catalog/catalog.js';
import { isOpaque } from '../../../ansible/analysis/catalog/compared-calls.js';
import { createDigests, type Digests } from '../../../ansible/analysis/host-files/digests.js';
import { keyOfValue } from '../../../ansible/playbooks/nodes.js';
import type { Gap } from '../../../ansible/playbooks/project-files.js';
import { itemAt, pushAll } from '../../../base/data/arrays.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { oncePerObject, once, memo } from '../../../base/data/memo.js';
import type { Node } from '../../../formats/yaml/node.js';
import type { Call } from '../../../ansible/analysis/catalog/model.js';
import { getsTo, type Step } from '../../../ansible/analysis/plays/steps.js';
import { collectFromNodes } from '../../../formats/yaml/walk.js';
import { mapBoth, otherOf, type Both } from '../both.js';
import type { PlaySide } from '../plays/play-side.js';
import { listSuspects } from './doubts.js';
import type { Edits } from './edits.js';
import { createAligner, type Row } from './align-stops.js';
import { openCatalogs, pairPlaybooks, type PlaybookPair } from './pair-playbooks.js';
import { findReach, type Reach } from './reach.js';
import {
  createComparer,
  findMoves,
  pairCalls,
  type CallComparer,
  type CallPair,
  type PlacedCall,
} from './pair-calls.js';
import { mayCallToo, listCallsAt, mayBeNotified } from '../../../ansible/analysis/catalog/stops.js';
import type { Verdict } from '../../../ansible/playbooks/value.js';

/** Two calls of a host that differ or may differ, or one without a counterpart. */
export interface Difference {
  readonly host: string;
  readonly calls: Both<Call | undefined>;
  readonly comparer: CallComparer;
  readonly standIn: string | undefined;
  readonly hasMoved: Verdict;
  /** Set if the calls look the same: what they may read beside that. */
  readonly suspects?: readonly string[];
  /** Set if it may only look different, because a side cannot read this file or role. */
  readonly hiddenBy?: string | undefined;
  /** True if the other side does not take the host to its role, or outside roles to its play. */
  readonly isOfRole?: boolean;
}

export interface CatalogDiff {
  readonly catalogs: Both<Catalog>;
  readonly digests: Digests;
  readonly differences: Difference[];
  /** Equal calls whose tasks are written differently. */
  readonly rewritten: Map<Node, Both<Call>>;
  /** The calls at each step that an edit reaches. */
  readonly reached: Both<Map<Step, Map<string, readonly Call[]>>>;
  readonly playbooks: PlaybookPair[];
  readonly isEdited: CallComparer['isEdited'];
  /** The hosts that were left out when the work reached its limit, each with a step of their playbook. */
  readonly leftOut: Map<string, Step>;
}

interface Job extends PlaybookPair, Reach {
  readonly edits: Edits;
  readonly result: CatalogDiff;
  readonly rows: readonly Row[];
  readonly comparer: CallComparer;
  readonly skips: boolean;
  readonly spend: (call: Call) => unknown;
}

/** In calls. A hundred parts of a file count as one more. */
const maxWork = 200_000;

/** Without `skips`, every call is evaluated, with the same result. */
export function compareCatalogs(sides: Both<PlaySide>, edits: Edits, skips: boolean): CatalogDiff {
  const catalogs = openCatalogs(sides);
  const digests = createDigests({
    roots: sides.old.root === sides.new.root ? [] : [sides.old.root, sides.new.root],
    countsUnread: edits.extent === 'files',
  });
  const [isEdited, align] = [createEditTest(sides, edits), createAligner(sides)];
  const result: CatalogDiff = {
    catalogs,
    digests,
    isEdited,
    differences: [],
    rewritten: new Map(),
    reached: mapBoth(sides, () => new Map()),
    playbooks: [],
    leftOut: new Map(),
  };
  let work = 0;
  const spend = oncePerObject((call: Call) => (work += 1 + sizeOf(call) / 100));
  for (const pair of pairPlaybooks(sides, catalogs, edits, skips)) {
    const alignment = align(pair.stops);
    const { rows } = alignment;
    const job: Job = {
      ...pair,
      ...findReach(sides, edits, pair, rows),
      edits,
      result,
      rows,
      skips,
      spend,
      comparer: createComparer(digests, alignment, isEdited),
    };
    const indexes = [...rows.keys()].filter((index) => !skips || job.byRow[index] !== 0n);
    const compare =
      edits.extent === 'readers'
        ? openReaderSearch(job)
        : (host: string, own: readonly number[]) => compareHost(job, host, own);
    result.playbooks.push(pair);
    for (const host of pair.hosts) {
      const own = indexes.filter((index) => !skips || causesAt(job, index, host) !== 0n);
      if (own.length > 0 && work > maxWork)
        result.leftOut.set(host, itemAt([...pair.stops.new, ...pair.stops.old], 0).step);
      else if (own.length > 0) pushAll(result.differences, compare(host, own));
    }
  }

  return result;
}

function sizeOf({ files }: Call): number {
  return files.reduce(
    (sum, { content }) => sum + ('segments' in content ? content.segments.length : 0),
    0,
  );
}

function causesAt(
  { byRow, edits: { origins, extent, hosts } }: Job,
  row: number,
  host: string,
): bigint {
  if (extent !== 'readers') return (byRow[row] ?? 0n) & origins.ofHost(host);
  return hosts.has(host) ? 0n : (byRow[row] ?? 0n) & origins.fromOthers();
}

/** A task is edited if the edited files have its text more often on one side. */
function createEditTest(sides: Both<PlaySide>, { files }: Edits): CallComparer['isEdited'] {
  const counts = mapBoth(sides, (side, key) =>
    once(() => {
      const roots = files.flatMap(({ paths, kind }) =>
        kind !== 'variables' && /\.ya?ml$/.test(paths[key])
          ? (side.plays().project.files.parseIf(paths[key]).root ?? [])
          : [],
      );
      return groupedBy(
        collectFromNodes(roots, (node, entry) =>
          node.kind === 'map' && entry === undefined ? node : undefined,
        ),
        keyOfValue,
      );
    }),
  );
  const tests = mapBoth(counts, (own, key) =>
    oncePerObject(
      (node: Node) =>
        (own().get(keyOfValue(node))?.length ?? 0) >
        (counts[otherOf(key)]().get(keyOfValue(node))?.length ?? 0),
    ),
  );
  const paths = mapBoth(sides, (_side, key) => new Set(files.map((file) => file.paths[key])));
  return ({ node }, key) =>
    paths[key].has(sides[key].inventory.files.system.realPath(node.source.path)) &&
    tests[key](node);
}

/** A large file that has changed on this many hosts is taken to change on all that get it. */
const enoughReaders = 8;

function openReaderSearch(
  job: Job,
): (host: string, rows: readonly number[]) => readonly Difference[] {
  const samples = new Map<number, Difference[]>();
  return (host, rows) =>
    rows.flatMap((row) => {
      const [earlier, stop] = [memo(samples, row, () => []), job.rows[row]?.new];
      const sample = earlier[enoughReaders];
      if (sample?.calls.new && stop && mayCallToo(job.catalogs.new, stop, sample.calls.new, host))
        return { ...sample, host };
      const differences = compareHost(job, host, [row]);
      if (differences.length === 1)
        pushAll(
          earlier,
          differences.filter(({ calls }) => calls.new && sizeOf(calls.new) > 200),
        );
      return differences;
    });
}

function listCallsInRow(job: Job, row: number, host: string): Both<readonly Call[]> {
  return mapBoth(itemAt(job.rows, row), (stop, key) => {
    const calls = stop ? listCallsAt(job.catalogs[key], stop, host) : [];
    calls.forEach(job.spend);
    if (stop && stop.kind !== 'gap' && causesAt(job, row, host) !== 0n)
      memo(job.result.reached[key], stop.step, () => new Map()).set(host, calls);
    return calls;
  });
}

interface SortedCalls {
  /** The calls of the rows that are the same on both sides, and those of the others. */
  readonly equal: readonly CallPair[];
  readonly unequal: Both<readonly PlacedCall[]>;
  readonly changedRows: ReadonlySet<number>;
}

function sortCalls(job: Job, host: string, rows: readonly number[]): SortedCalls {
  const { comparer } = job;
  const unequal: Both<PlacedCall[]> = { old: [], new: [] };
  const [equal, changedRows]: [CallPair[], Set<number>] = [[], new Set()];
  for (const row of rows) {
    const calls = mapBoth(listCallsInRow(job, row, host), (own) =>
      own.map((call) => ({ call, row })),
    );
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
    else for (const key of ['old', 'new'] as const) pushAll(unequal[key], calls[key]);
    if (!isSame) changedRows.add(row);
  }
  return { equal, unequal, changedRows };
}

function compareHost(job: Job, host: string, rows: readonly number[]): readonly Difference[] {
  const { comparer, standIn } = job;
  const { equal, unequal, changedRows } = sortCalls(job, host, rows);
  const pairs = pairCalls(comparer, unequal);
  const moved = findMoves(comparer, unequal.old, pairs, (row) =>
    changedRows.has(row) || !job.rows[row]?.old || !job.rows[row].new
      ? []
      : listCallsInRow(job, row, host).new,
  );
  const describeLone = openLoneCalls(job, host, pairs);
  return [...pairs, ...equal].flatMap((pair): Difference | [] => {
    const calls = mapBoth(pair, (one) => one?.call);
    const causes =
      causesAt(job, pair.old?.row ?? -1, host) | causesAt(job, pair.new?.row ?? -1, host);
    const difference = { host, calls, comparer, standIn, hasMoved: moved(pair) };
    const both = calls.old && calls.new && { old: calls.old, new: calls.new };
    if (both === undefined || difference.hasMoved !== 'no' || !comparer.isSame(both))
      return isIdleHandler(job, host, pair)
        ? []
        : {
            ...difference,
            hiddenBy: findHiddenFile(job, causes),
            ...(both === undefined && describeLone(calls)),
          };
    if (pair.old?.row !== pair.new?.row) job.result.rewritten.set(both.new.step.node, both);
    const suspects =
      causes !== 0n && standIn === undefined && isOpaque(both.new)
        ? listSuspects(
            {
              ...job,
              origins: job.edits.origins,
              files: job.edits.files,
              digests: comparer.digests,
            },
            both,
            host,
            causes,
          )
        : [];
    return suspects.length === 0 || isIdleHandler(job, host, pair)
      ? []
      : { ...difference, suspects };
  });
}

/** A handler that nothing notifies, or that only comes and goes with its role. Its notifiers show that. */
function isIdleHandler({ rows, stops, catalogs }: Job, host: string, pair: CallPair): boolean {
  const { call, row } = pair.new ?? pair.old ?? {};
  if (call?.step.isHandler !== true) return false;
  return (['old', 'new'] as const).every((key) => {
    const step = pair[key]?.call.step;
    const other = rows[row ?? -1]?.[otherOf(key)]?.step;
    if (
      step === undefined ||
      (other && (!catalogs[otherOf(key)].hasHost(host) || getsTo(other, host) === 'no'))
    )
      return true;
    return !mayBeNotified(
      step,
      stops[key].filter((stop) => stop.step.run === step.run),
      host,
    );
  });
}

/** A file that only one side can read, if one of its variables is among the causes. */
function findHiddenFile(
  { edits: { files, origins, extent } }: Job,
  causes: bigint,
): string | undefined {
  const isCause = (names: readonly string[]): boolean =>
    names.length > 0 &&
    origins.list(causes).some(({ kind, name }) => kind === 'variable' && names.includes(name));
  return extent === 'tasks' ? files.find(({ hidden = [] }) => isCause(hidden))?.name : undefined;
}

/** Returns a function that says what the other side has in place of a call without a counterpart. */
function openLoneCalls(
  { stops, catalogs }: Job,
  host: string,
  pairs: readonly CallPair[],
): (calls: Difference['calls']) => Pick<Difference, 'isOfRole' | 'hiddenBy'> {
  const lone = mapBoth(stops, (_own, key) =>
    pairs
      .flatMap((pair) => (pair[otherOf(key)] === undefined ? (pair[key]?.call ?? []) : []))
      .filter(({ gap, module }) => gap !== undefined || module === 'play'),
  );
  const roles = mapBoth(stops, (own, key) =>
    once(
      () =>
        new Set(
          own.flatMap(({ step }) =>
            step.kind === 'role' && catalogs[key].hasHost(host) && getsTo(step, host) !== 'no'
              ? step.use?.role.name
              : [],
          ),
        ),
    ),
  );
  return (calls) => {
    const key = calls.new ? 'new' : 'old';
    const step = calls[key]?.step;
    const isInside = (gap: Gap, inner: Step | undefined): boolean =>
      inner !== undefined &&
      (gap.kind === 'limit' ||
        inner.use?.role.name === gap.name ||
        inner.path?.endsWith(`/${gap.name}`) === true ||
        (gap.span.source.text === '' && inner.path === gap.span.source.path) ||
        isInside(gap, inner.parent));
    const hiddenBy = lone[otherOf(key)].find(({ gap }) => gap && isInside(gap, step))?.gap?.name;
    const role = calls[key]?.gap?.name ?? step?.use?.role.name;
    const isOfPlay = lone[key].some(
      (call) => call.module === 'play' && call.step.run === step?.run,
    );
    return {
      isOfRole: isOfPlay || (role !== undefined && !roles[otherOf(key)]().has(role)),
      ...(hiddenBy && { hiddenBy }),
    };
  };
}
