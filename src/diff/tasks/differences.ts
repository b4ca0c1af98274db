/**
 * The result of comparing the tasks of the old and the new side. Its main part is a list of `Difference`s, each with
 * the old and the new *call* of a task: one use of its module on one host, with the arguments evaluated. If `version`
 * changes from 1 to 2, this task gives one difference for each host, with the calls `name=app-1` and `name=app-2`:
 *
 *     - package: {name: "app-{{ version }}"}
 *
 * The rest records what was evaluated and what was left out. The result holds secrets, so only `publish/` may turn it
 * into words.
 */

import type { Catalog } from '../../analysis/catalog/catalog.js';
import type { Call } from '../../analysis/catalog/model.js';
import type { Digests } from '../../analysis/host-files/digests.js';
import type { FileWrite } from '../../analysis/host-files/model.js';
import type { Verdict } from '../../analysis/playbooks/value.js';
import type { Step } from '../../analysis/traces/steps.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Both } from '../model/both.js';
import type { Row } from './reach/align-stops.js';
import { type Causes, type Origins, unionOf } from './reach/causes.js';
import type { PlaybookPair } from './reach/pair-playbooks.js';
import type { WorkCounter, WorkLimit } from './reach/work-limit.js';
import type { MissingName } from '../model/task-changes.js';
import { memo } from '../../base/data/memo.js';
import type { CallComparer } from './pair/call-comparer.js';
import type { FailureReason, Loss } from '../model/reasons.js';
import type { Fault } from '../../analysis/catalog/faults/model.js';
import type { OldCalls } from './pair/old-calls.js';
import type { Stop } from '../../analysis/catalog/stops.js';

/** Two calls of a host that differ or may differ, or one without a counterpart. */
export interface Difference {
  readonly host: string;
  readonly calls: Both<Call | undefined>;
  readonly comparer: CallComparer;
  /** Set if the play has no hosts, and was followed for a made-up one: the pattern of the play. */
  readonly standIn: string | undefined;
  /** The changed variables, groups, files and tasks that reach the calls on this host. */
  readonly causes: Causes;
  /** Whether the call runs at another place among the other calls of the host. */
  readonly hasMoved: Verdict;
  /** Set if the calls look the same: the changed variables and files that an unevaluated part of them may read. */
  readonly suspects?: readonly string[];

  /** Set if the calls may only look different: the file or role that one side cannot read. */
  readonly hiddenBy?: string | undefined;
  /** True for a call without a counterpart, if the host runs its whole role or play on only this side. */
  readonly isOfRole?: boolean;
  /** True if the whole play of the call is added or removed, and the other side has the role in another play. */
  readonly isRepeat?: boolean;
  /**
   * For an item of a loop that only one side has: a call that the other side makes at the same task, for another item.
   * That call shows that the task itself remains. An item that only a run knows is preferred, since it may turn out to
   * be the missing item.
   */
  readonly fellow?: Call | undefined;
  /**
   * True for a call with the tag `never`, if both sides also get to its task through another entry of its role. That
   * happens with a dependency that two roles share. The task then only may change.
   */
  readonly hasOtherEntry?: boolean;
  /** Set for a call without a counterpart, if the other side has its task under another `when`. */
  readonly editedCondition?: EditedCondition | undefined;
  /** Set if the host only makes these calls when a run sets one of these names, as with `-e`. */
  readonly switches?: readonly string[];
  /** Set if the difference only says that the order between hosts changes. */
  readonly move?: Move;
  /**
   * Set if the calls differ. Gives the place in the old playbook at which to look up the variables that the new call
   * would have had there. A `Step` is such a place: a task, or the start of a play, role or file.
   */
  readonly findOldStep?: () => Step | undefined;
  /** Set by `../failures/` if the new call has a fault that the change may have caused. */
  readonly failure?: Failure | undefined;
}

/** A call of the new side that has a fault, with what `../failures/` needs to decide whether that is new. */
export interface FaultyCall {
  readonly host: string;
  readonly call: Call;
  readonly fault: Fault;
  /** Its counterpart on the old side. */
  readonly old: Call | undefined;
  /** Stands for the call in the review if it looks the same on both sides. */
  readonly difference: Difference;
  /** The same task on the old side, or else the nearest earlier step that the host got to there. */
  readonly findOldStep: () => Step | undefined;
  /** The place of the task in the old playbook, even if edited. Call this only after all hosts are compared. */
  readonly findOldStop: () => Stop | undefined;
  readonly oldCalls: OldCalls;
}

/** What the review makes of the fault of a call. */
export interface Failure {
  readonly reason: FailureReason;
  readonly missingName: MissingName<Loss> | undefined;
  /** True if it fails `--fail-on`: it is new and ends every run, or the change has taken away what the call needs. */
  readonly isNewFailure: boolean;
  /** For `--fail-on warning`: true if the failure is new, but only a run decides whether a host gets to it. */
  readonly isNewIfReached: boolean;
  /** Whether the old side failed in the same way, perhaps on other hosts. Finding out may take work. */
  readonly isOld?: () => boolean;
  /** Whether the entry of the task has the status `fails`. */
  readonly isShown: boolean;
}

/** A change of order that involves several hosts. */
export type Move =
  /** A task or a play runs on the other side of one that other hosts run. */
  | {
      readonly kind: 'before' | 'after';
      readonly passed: Call;
      readonly passedHosts: readonly string[];
      /** All tasks that move in this way. */
      readonly tasks: readonly Both<Step>[];
    }
  /** A play with `serial` takes its hosts in another order. The lists start at the first host that differs. */
  | { readonly kind: 'batches'; readonly hosts: Both<readonly string[]> };

/** The conditions of a task on both sides, with those of the blocks, includes and role entries around it. */
export interface EditedCondition extends Both<readonly string[]> {
  /** True if the edited condition is that of a block, include or role entry around the task. */
  readonly isInherited: boolean;
  /** True if nothing else in the task is edited. */
  readonly isOnlyEdit: boolean;
}

/**
 * A playbook whose two sides are lined up as in a side-by-side diff. A *row* has the same task, or another place, on
 * both sides or on one. `byRow` has the parts of the change that reach each row.
 */
export interface AlignedPlaybook extends PlaybookPair {
  readonly rows: readonly Row[];
  readonly byRow: readonly Causes[];
  readonly comparer: CallComparer;
}

/** The comparison of all playbooks. It is filled while they are compared. */
export interface CatalogDiff {
  readonly catalogs: Both<Catalog>;
  readonly digests: Digests;
  readonly differences: Difference[];
  readonly faulty: FaultyCall[];

  /** Equal calls whose tasks are written differently. */
  readonly rewritten: Map<Node, Both<Call>>;
  /** For each step that the change reaches, the calls of each host. */
  readonly reached: Both<Map<Step, Map<string, readonly Call[]>>>;
  /** The steps that only one side has in this form, or that a changed file reaches. */
  readonly touched: Set<Step>;
  /** The parts of the change that reach each step, on any host. */
  readonly causes: Map<Step, Causes>;
  /** The handlers whose calls differ, each with the hosts on which nothing notifies it. */
  readonly idleHandlers: Map<Step, Set<string>>;
  readonly playbooks: AlignedPlaybook[];
  readonly isEdited: CallComparer['isEdited'];
  readonly work: WorkCounter;
  /**
   * Set with `--fail-on`, which makes `diff` a *gate*. It tests whether a difference may fail the gate. Past the limit
   * on the number of calls, only such differences are kept.
   */
  readonly mayStopGate: ((difference: Difference) => boolean) | undefined;
  /** For each exceeded limit: the hosts that were left out, and a step of the first playbook in which that happened. */
  readonly leftOut: Map<WorkLimit, { readonly step: Step; readonly hosts: Set<string> }>;
  /**
   * The hosts with tasks that were not evaluated, because the change reaches them only through a lookup that may read
   * any variable. Each host is mapped to a step of its playbook.
   */
  readonly lookupReaders: Map<string, Step>;
  /**
   * The rows that were not evaluated because they read the variables of a file which a side cannot read. It maps the
   * causes of each such row to its hosts.
   */
  readonly hiddenCauses: Map<Causes, Set<string>>;
}

/** Notes that a limit has kept a host from being compared in the playbook of a step. */
export function leaveOut(
  { leftOut }: CatalogDiff,
  limit: WorkLimit,
  step: Step,
  host: string,
): void {
  memo(leftOut, limit, () => ({ step, hosts: new Set<string>() })).hosts.add(host);
}

/** False if the limit on the work keeps a step from being evaluated for a host. That host is then noted as left out. */
export type MayEvaluate = (step: Step, host: string) => boolean;

/**
 * Starts a stage of the comparison, and returns the test that ends it. A stage may exceed the limit on the work by a
 * small reserve. With `--fail-on`, it goes on up to the much higher limit of the gate.
 */
export function startWork(compared: CatalogDiff): MayEvaluate {
  const { work, mayStopGate } = compared;
  const isSpent = mayStopGate ? work.isPastGate : work.startStage();
  return (step, host) => {
    if (!isSpent()) return true;
    leaveOut(compared, mayStopGate ? 'gate' : 'calls', step, host);
    return false;
  };
}

/**
 * The parts of the change that may reach a row which was not evaluated. Their effect is unknown, so they must not count
 * as harmless.
 */
export function findUnfollowed({ hiddenCauses, leftOut }: CatalogDiff, origins: Origins): Causes {
  const ofHosts = [...leftOut.values()].flatMap(({ hosts }) => [...hosts].map(origins.ofHost));
  return unionOf([...hiddenCauses.keys(), ...ofHosts]);
}

/** The files that the calls write, on either side. */
export function listWrites({ calls }: Difference): readonly FileWrite[] {
  return [...(calls.new?.files ?? []), ...(calls.old?.files ?? [])];
}

/**
 * Equal for failures that share one entry of the review. Hosts that have lost the same name share one, even if each had
 * its own definition.
 */
export function keyOfFailure(
  failure:
    | { readonly missingName?: MissingName<unknown> | undefined; readonly isNewFailure?: boolean }
    | undefined,
): string {
  const { missingName, isNewFailure } = failure ?? {};
  return JSON.stringify([
    isNewFailure,
    { ...missingName, wasAt: missingName?.wasAt !== undefined },
  ]);
}
