/** Collects the calls of the new side that the catalog gives a fault, with what `../failures/` needs to say whether that is new. */
import type { Fault } from '../../../analysis/catalog/faults/model.js';
import type { Call } from '../../../analysis/catalog/model.js';
import type { Stop } from '../../../analysis/catalog/stops.js';
import { getsTo, otherHost, type Step } from '../../../analysis/traces/steps.js';
import { writtenName } from '../../../analysis/catalog/picked-handlers.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { oncePerObject } from '../../../base/data/memo.js';
import type { Both } from '../../model/both.js';
import type { Row } from '../reach/align-stops.js';
import type { OldCalls } from './old-calls.js';
import type { PlaybookPair } from '../reach/pair-playbooks.js';
import type { CallComparer, CallPair, PlacedCall } from './call-comparer.js';

export interface FaultyCall {
  readonly host: string;
  readonly call: Call;
  readonly fault: Fault;
  /** Its counterpart on the old side. */
  readonly old: Call | undefined;
  /** The same task on the old side, or else the nearest earlier step that the host got to there. */
  readonly findOldStep: () => Step | undefined;
  /** Its task on the old side, also if that is edited. It may be called only after all hosts are compared. */
  readonly findOldStop: () => Stop | undefined;
  readonly oldCalls: OldCalls;
}

interface ComparedPlaybook extends PlaybookPair {
  /** The paired calls whose rows differ. */
  readonly displaced: readonly Both<PlacedCall>[];
  readonly rows: readonly Row[];
  readonly comparer: CallComparer;
  readonly oldCalls: OldCalls;
}

/** Undefined if the change leaves the call and its fault as they are. A missing role or file is left to `load-failures.ts`. */
export function findFaultyCall(
  playbook: ComparedPlaybook,
  host: string,
  pair: CallPair,
): FaultyCall | undefined {
  const fault = pair.new?.call.fault;
  if (pair.new === undefined || fault === undefined || fault.kind === 'missing part')
    return undefined;
  const { call, row } = pair.new;
  const old = pair.old?.call;
  // A call whose `when`, loop or entry of `hostvars` fails can look like one that works.
  const isUnchanged =
    old !== undefined &&
    (old.fault !== undefined || fault.kind !== 'expression') &&
    old.fault?.code === fault.code &&
    playbook.comparer.isSame({ old, new: call });
  if (isUnchanged || host === otherHost) return undefined;
  return {
    host,
    call,
    fault,
    old,
    findOldStep: () => findOldStep(playbook, host, pair),
    findOldStop: () => playbook.rows[row]?.old ?? indexEditedStops(playbook).get(row),
    oldCalls: playbook.oldCalls,
  };
}

/**
 * Maps the row of each edited task to its old stop. That is where the calls of any host have found their counterparts.
 * If no host runs both versions, it is the only edited task with that role and name.
 */
const indexEditedStops = oncePerObject(
  ({ rows, displaced }: ComparedPlaybook): ReadonlyMap<number, Stop | undefined> => {
    const edited = [...rows.entries()].flatMap(([index, { old, new: current }]) => {
      const step = old && current ? undefined : (old ?? current)?.step;
      const name = step?.task && writtenName(step);
      return name ? { index, old, title: `${step.use?.role.name ?? ''} : ${name}` } : [];
    });
    const byName = [...groupedBy(edited, ({ title }) => title).values()].flatMap((namesakes) => {
      const old = namesakes.find((row) => row.old !== undefined)?.old;
      const current = namesakes.find((row) => row.old === undefined);
      return namesakes.length === 2 && current ? [[current.index, old] as const] : [];
    });
    const byCalls = displaced.map((pair) => [pair.new.row, rows[pair.old.row]?.old] as const);
    return new Map([...byName, ...byCalls]);
  },
);

/** The same task on the old side, or else the nearest earlier step that the host got to there. */
export function findOldStep(
  playbook: ComparedPlaybook,
  host: string,
  pair: CallPair,
): Step | undefined {
  return pair.old?.call.step ?? (pair.new && findStepBefore(playbook, pair.new.row, host));
}

/** The old step of a row, or else the old start of its role or play. Other roles and plays have other variables. */
function findStepBefore(
  { rows, catalogs }: ComparedPlaybook,
  row: number,
  host: string,
): Step | undefined {
  if (!catalogs.old.hasHost(host)) return undefined;
  const current = rows[row]?.new?.step;
  for (let index = row; index >= 0; index--) {
    const { old, new: earlier } = rows[index] ?? {};
    if (earlier && earlier.step.run !== current?.run) break;
    if (old === undefined || getsTo(old.step, host) === 'no') continue;
    const { kind, use } = old.step;
    if (
      index === row ||
      kind === 'play' ||
      (kind === 'role' && use?.role.name === current?.use?.role.name)
    )
      return old.step;
  }
  return undefined;
}
