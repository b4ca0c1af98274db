/** Collects the calls that may fail because of the change, for `../failures/` to judge. */
import type { Call } from '../../../ansible/analysis/catalog/model.js';
import { getsTo, otherHost, type Step } from '../../../ansible/analysis/plays/steps.js';
import type { Row } from './align-stops.js';
import type { CallComparer, CallPair } from './pair-calls.js';
import type { PlaybookPair } from './pair-playbooks.js';
import { listLeaves } from '../../../ansible/analysis/host-files/arguments.js';
import { obstacleOf } from '../../../ansible/templates/obstacles.js';
import { oncePerObject } from '../../../base/data/memo.js';
import type { Stop } from '../../../ansible/analysis/catalog/stops.js';
import { openOldCalls, type OldCalls } from './old-calls.js';

export interface FailingCall {
  readonly host: string;
  readonly call: Call;
  /** Its counterpart on the old side. */
  readonly old: Call | undefined;
  /** The same task on the old side, or else the nearest earlier step that the host got to there. */
  readonly findOldStep: () => Step | undefined;
  /** Its task on the old side, unless that is edited. */
  readonly oldStop: Stop | undefined;
  readonly oldCalls: OldCalls;
}

interface ComparedPlaybook extends PlaybookPair {
  readonly rows: readonly Row[];
  readonly comparer: CallComparer;
}

export function findFailingCall(
  playbook: ComparedPlaybook,
  host: string,
  pair: CallPair,
): FailingCall | undefined {
  if (pair.new === undefined || host === otherHost || !mayFail(pair.new.call)) return undefined;
  const { call, row } = pair.new;
  const old = pair.old?.call;
  // A call whose `when` or loop fails can look like one that works.
  if (old && old.failingCode === call.failingCode && playbook.comparer.isSame({ old, new: call }))
    return undefined;
  return {
    host,
    call,
    old,
    findOldStep: () => old?.step ?? findStepBefore(playbook, row, host),
    oldStop: playbook.rows[row]?.old,
    oldCalls: openOldCalls(playbook),
  };
}

function mayFail(call: Call): boolean {
  if (call.refusal !== undefined || call.step.kind === 'file' || call.step.kind === 'role')
    return false;
  return (
    call.failure !== undefined ||
    listNeededNames(call).length > 0 ||
    readsInvalidTemplate(call) ||
    call.files[0]?.content.kind === 'missing' ||
    listFalseAssertions(call).length > 0
  );
}

/** The undefined variables that any part of a call needs, also one that a run may not get to, such as one of several sources. */
export function listNeededNames({ missingNames = [], missingInKeywords }: Call): readonly string[] {
  return [...missingNames, ...missingInKeywords];
}

/** Whether an argument or the only file of a call needs a variable whose value Jinja cannot parse, such as `"{{ port }"`. */
export const readsInvalidTemplate = oncePerObject(({ args, files }: Call): boolean => {
  const content = files.length === 1 ? files[0]?.content : undefined;
  const ofFile = content?.kind === 'text' ? content.segments : [];
  return [...[...args.values()].flatMap(listLeaves), ofFile].some((segments) =>
    segments.some((part) => part.kind === 'hole' && obstacleOf(part.unknown).isSyntaxError),
  );
});

/** The conditions of an `assert` that are known to be false, as they are written. */
export function listFalseAssertions({ checks }: Call): readonly string[] {
  return (
    checks?.get('that')?.flatMap(({ written, holds }) => (holds === false ? written : [])) ?? []
  );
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
