/**
 * Turns the differences of single hosts into the entries of a review. A `Difference` has the old and the new *call* of
 * a task: one use of its module on one host. A loop with two changed items on three hosts gives six differences, but
 * only one entry, in three steps:
 * 1. Each difference is put into words.
 * 2. The words for one task on one host are joined.
 * 3. Hosts with the same words share an entry.
 *
 * This file also makes the notices for tasks of which only the name or the tags change.
 */
import { listOpenInputs } from '../../../analysis/catalog/compared-calls.js';
import { listProducers } from '../../../analysis/host-files/trace-writers.js';
import { pushAll } from '../../../base/data/arrays.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { formatLocation } from '../../../base/source/position.js';
import type { Node } from '../../../formats/yaml/node.js';
import type { Call } from '../../../analysis/catalog/model.js';
import { otherHost, type PlayRun, type Step } from '../../../analysis/traces/steps.js';
import { mapBoth, type Both } from '../../model/both.js';
import { distinctLines } from '../../model/change-line.js';
import type { HidingRules } from '../hiding-rules.js';
import type { PlaySide } from '../../plays/play-side.js';
import { describeDifference, describeSwitches } from './describe-calls.js';
import {
  findUncertainty,
  nameModule,
  type CallChange,
  type CallDescription,
  type TaskNotice,
} from '../../model/task-changes.js';
import { joinConditions, keepShared } from '../../../query/render/describe-conditions.js';
import { patternOf } from '../../../analysis/playbooks/model.js';
import {
  type Difference,
  type CatalogDiff,
  type Failure,
  keyOfFailure,
} from '../../tasks/differences.js';
import { isNewFailure } from '../../model/verdict.js';
import { mayBeAnyItem } from '../../tasks/pair/pair-items.js';
import { namePlaybook } from '../../tasks/context/name-playbook.js';
import { orderRecipients } from './name-causes.js';
import { nameOfCall } from './call-facts.js';
import { splitBy, unite } from '../../model/lists.js';
import { latestOf } from '../../inventory/pair-lists.js';
import { memoizePairs } from '../../inventory/host-sets.js';

/** What is needed to describe the differences of one inventory. */
export interface Presentation {
  readonly hiding: HidingRules;
  /** Whether the review shows this difference already, as a changed file of its host. */
  readonly isInFiles: (difference: Difference) => boolean;
  /** The failures that the entries of files show already. */
  readonly shownFailures: ReadonlySet<Failure>;
  readonly findCauses: (difference: Difference) => readonly string[];
}

/** A difference with its words. `call` is the new call, or else the old one. */
interface Described {
  readonly difference: Difference;
  readonly call: Call;
  readonly description: CallDescription;
}

/** An entry to which more hosts can be added, with their playbooks and causes. */
type SharedEntry = CallChange & Record<'hosts' | 'playbooks' | 'causes', string[]>;

export function listCallChanges(
  sides: Both<PlaySide>,
  { differences, catalogs }: CatalogDiff,
  presentation: Presentation,
): readonly CallChange[] {
  const describe = createDescriber(presentation);
  const changes = new Map<string, SharedEntry>();
  const playbookOf = oncePerObject((run: PlayRun) => namePlaybook(sides, run));
  for (const [host, ofHost] of groupedBy(selectShown(differences), ({ host }) => host)) {
    // Step 1. Ansible never visits a removed host again, so what only "may change" is dropped for it.
    const isRemoved = catalogs.old.hasHost(host) && !catalogs.new.hasHost(host);
    const { kept, readers } = foldReaders(
      ofHost
        .flatMap(describe)
        .filter(({ description }) => !isRemoved || description.status !== 'may change'),
    );
    for (const ofTask of groupByTask(kept, playbookOf)) {
      // Step 2.
      const { step } = ofTask[0].call;
      const { standIn } = ofTask[0].difference;
      const { span, ...description } = joinDescriptions(ofTask);
      const change = {
        ...description,
        readers: unite(ofTask, ({ call }) => [...(readers.get(call.step) ?? [])]),
        // `otherHost` is made up for a play without hosts. Its entry shows the `hosts` pattern of that play instead.
        standIn: host === otherHost ? (standIn ?? patternOf(step.play)) : undefined,
      };
      // Step 3. The `missingName` of a failure says where this host used to define the name. Hosts may differ in that
      // place and still share an entry, so the key has `keyOfFailure` instead, which lacks the place.
      const missingName = change.status === 'fails' && keyOfFailure(change);
      const key = formatLocation(span) + JSON.stringify({ ...change, missingName });
      const { hosts, playbooks, causes } = memo(changes, key, () => ({
        ...change,
        span,
        hosts: [],
        playbooks: [],
        causes: [],
      }));
      for (const { difference } of ofTask) pushAll(causes, presentation.findCauses(difference));
      const playbook = playbookOf(step.run);
      if (host !== otherHost) hosts.push(host);
      if (playbook !== '' && !playbooks.includes(playbook)) playbooks.push(playbook);
    }
  }
  return Array.from(changes.values(), (change) => orderRecipients(sides.new, change));
}

/**
 * Leaves out two kinds of differences. One with `hiddenBy` may only look different, because a side cannot read a file
 * or role. One for `otherHost`, the made-up host of a play without hosts, is needless if a real host has the task.
 */
function selectShown(differences: readonly Difference[]): readonly Difference[] {
  const placeOf = ({ calls }: Difference): Node => latestOf(calls).step.node;
  const onRealHosts = new Set(differences.filter(({ host }) => host !== otherHost).map(placeOf));
  return differences.filter(
    (difference) =>
      difference.hiddenBy === undefined &&
      (difference.host !== otherHost || !onRealHosts.has(placeOf(difference))),
  );
}

/** Groups the calls of one host that share a task, a playbook and a status. A playbook may reach a task in several ways. */
function groupByTask(
  described: readonly Described[],
  playbookOf: (run: PlayRun) => string,
): readonly (readonly [Described, ...Described[]])[] {
  const byTask = splitBy(described, ({ call }) => (call.step.task ? call.step.node : call));
  return byTask.flatMap((ofTask) =>
    splitBy(ofTask, ({ call, description: { status, onlyWith, role } }) =>
      JSON.stringify([playbookOf(call.step.run), status, onlyWith, role]),
    ),
  );
}

/** An entry lists at most this many reasons. Each item of a loop may have a file of its own that cannot be read. */
const maxReasons = 10;

/**
 * One description for all calls that a host makes at a task: for each item of its loop, and each time it gets there.
 */
function joinDescriptions(items: readonly [Described, ...Described[]]): CallDescription {
  const descriptions = items.map(({ description }) => description);
  // A new failure takes precedence, so that the entry keeps it.
  const first = descriptions.find(isNewFailure) ?? items[0].description;
  // Each item may have another part that could not be read, so these reasons are joined.
  const reasons = descriptions.flatMap(
    (item) => (findUncertainty(item, 'unread part') && item.reason) ?? [],
  );
  return {
    ...first,
    ...(reasons.length > 1 && { reason: [...new Set(reasons)].slice(0, maxReasons).join('; ') }),
    lines: distinctLines(descriptions.flatMap(({ lines }) => lines)),
    conditions: joinConditions(descriptions.map(({ conditions }) => conditions)),
    guards: joinConditions(descriptions.map(({ guards }) => guards)),
    labels: keepShared(descriptions.map(({ labels }) => labels)),
    notifies: unite(descriptions, ({ notifies }) => notifies),
  };
}

/** Returns a function that describes a difference, with a cache. It gives `[]` if there is nothing to say. */
function createDescriber({
  hiding,
  isInFiles,
  shownFailures,
}: Presentation): (difference: Difference) => Described | [] {
  const descriptions = memoizePairs(() => new Map<string, CallDescription | undefined>());
  return (original) => {
    // A failure that the entry of a file shows is not repeated for the task.
    const difference =
      original.failure && shownFailures.has(original.failure)
        ? { ...original, failure: undefined }
        : original;
    const { calls, hasMoved, suspects, isOfRole, editedCondition } = difference;
    const call = latestOf(calls);
    const describe = (): CallDescription | undefined =>
      describeDifference(difference, call, isInFiles(difference), hiding);
    // The key of the cache is the two calls, which many hosts share, and `otherInputs`. That list must have everything
    // else that `describeDifference` reads.
    const otherInputs = [
      hasMoved,
      suspects, // The changed names that an unevaluated part of the calls may read.
      isOfRole, // The call comes or goes with its whole role or play.
      difference.isRepeat, // The other side has that role in another play.
      isInFiles(difference),
      editedCondition !== undefined, // The other side has the task under another `when`.
      difference.hasOtherEntry, // Both sides also get to the task through another entry of its role.
      // The `fellow` is another item of the same loop on the other side. If it is unknown, it may be this item.
      difference.fellow && mayBeAnyItem(difference.fellow),
      difference.host === otherHost,
      describeSwitches(difference, call), // The remark that the task runs only with a variable from `-e`.
      JSON.stringify(difference.failure),
    ];
    // A `move` is a new order between hosts. The key lacks it, so its description is not cached.
    const description = difference.move
      ? describe()
      : memo(descriptions(call, calls.old ?? call), otherInputs.join(), describe);
    return description === undefined ? [] : { difference, call, description };
  };
}

/**
 * Takes out the tasks that may change only because they read the registered result of a changed task, their *producer*.
 * `readers` maps each producer to the names of these tasks, so that its entry can list them.
 */
function foldReaders(described: readonly Described[]): {
  readonly kept: readonly Described[];
  readonly readers: ReadonlyMap<Step, ReadonlySet<string>>;
} {
  const changed = new Set<Step>();
  const readers = new Map<Step, Set<string>>();
  const kept: Described[] = [];
  for (const item of described) {
    const { call, description } = item;
    const { status, lines, name } = description;
    const hasNoChangeOfItsOwn =
      status === 'may change' && lines.length === 0 && !findUncertainty(description, 'unread part');
    const producer = hasNoChangeOfItsOwn && producersOf(call).find((step) => changed.has(step));
    if (producer) {
      memo(readers, producer, () => new Set()).add(name ?? nameModule(description));
      continue;
    }
    changed.add(call.step);
    kept.push(item);
  }
  return { kept, readers };
}

/** The earlier tasks that set what a call reads, in those of its parts that only a run knows. */
const producersOf = oncePerObject((call: Call) => listProducers(call.step, listOpenInputs(call)));

/** The notices for tasks whose calls stay the same, but whose name or tags change. */
export function listTaskNotices({ rewritten, differences }: CatalogDiff): readonly TaskNotice[] {
  const differing = new Set(
    differences.flatMap(({ calls }) => [calls.old?.step.node, calls.new?.step.node]),
  );
  return [...rewritten.values()].flatMap((calls) => {
    // If the task changes for another item or host, its entry shows the new name, and no notice is needed for that.
    const hasEntry = differing.has(calls.old.step.node) || differing.has(calls.new.step.node);
    const names = mapBoth(calls, nameOfCall);
    const tags = mapBoth(calls, (call) => call.tags.toSorted().join(', ') || 'none');
    const reasons = [
      ...(names.old === names.new || hasEntry ? [] : ['only the name changes']),
      ...(tags.old === tags.new ? [] : [`only the tags change: ${tags.old} → ${tags.new}`]),
    ];
    return reasons.map((reason) => ({
      name: names.new ?? calls.new.module,
      span: calls.new.span,
      reason,
    }));
  });
}
