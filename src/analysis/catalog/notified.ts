/**
 * Decides which handlers run on one host. The input is the *steps* of a play, about one for each task, which are the
 * same for all hosts. They include the handlers at each *flush*: the end of a section of the play, or
 * `meta: flush_handlers`.
 *
 *     - apt: {name: nginx}
 *       when: is_proxy
 *       notify: restart nginx    # the handler is kept only for the hosts that may run this task
 *
 * The output is the *entries* of the host. An entry is a call of a module, a skipped task, or something that could not
 * be read.
 */
import { countBefore } from '../../base/data/arrays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo } from '../../base/data/memo.js';
import { showsHole } from '../host-files/model.js';
import { lineOf } from '../playbooks/model.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { isInclude } from '../playbooks/tasks.js';
import type { Verdict } from '../playbooks/value.js';
import { findEntryDoubts } from '../plays/conditions.js';
import { isIncluded } from '../plays/handler-loads.js';
import { listChain } from '../plays/open-conditions.js';
import type { Step, Flush } from '../plays/trace.js';
import { isCall, type Call, type Entry } from './model.js';
import {
  createPicker,
  describeValues,
  findHandler,
  findCounterparts,
  isCoveredBy,
  listTopics,
  loadOf,
  writtenName,
  flushOf,
} from './picked-handlers.js';

/** What the steps of a play do on one host. */
interface HostSteps {
  readonly host: string;
  /** All entries of a step. It is asked once for each step that is listed. */
  readonly entriesOf: (step: Step) => readonly Entry[];
  /** Only the calls of a step, or the entry that says why it is skipped. */
  readonly callsOf: (step: Step) => readonly Entry[];
  readonly nameOfHandler: (handler: Step) => string;
}

/** One name that a call notifies. */
interface Notification {
  readonly name: string;
  readonly call: Call;
  /** True once a flush has looked at it, so that a later one does not add its note again. */
  isSeen?: true;
}

/** Gives the entries of the steps in their order, with only those of the handlers that may run. */
export function withNotified(steps: readonly Step[], view: HostSteps): readonly Entry[] {
  const entries: Entry[] = [];
  // The remarks for the user that are added to the notifying calls at the end.
  const notes = new Map<Entry, Set<string>>();
  // The notifications that no flush has certainly used up.
  let pending: Notification[] = [];

  const add = (entry: Entry): void => {
    entries.push(entry);
    if (isCall(entry)) for (const name of entry.notifies) pending.push({ name, call: entry });
  };
  const note = (call: Call, text: string): unknown => memo(notes, call, () => new Set()).add(text);
  // Each group is one step outside the handlers, or all steps of one flush.
  for (const stepGroup of groupedBy(steps, (step) => flushOf(step) ?? step).values()) {
    const flush = flushOf(stepGroup[0]);
    if (flush === undefined) {
      view.entriesOf(stepGroup[0]).forEach(add);
      continue;
    }
    const flushHappens = judgeFlush(flush, stepGroup[0], view.callsOf);
    const notifiedBefore = new Set(pending.map(({ name }) => name));
    // A task that could not be read may notify any handler.
    const mayAllBeNotified = flush.isLast && entries.some(hidesTasks);
    if (flushHappens !== 'no')
      runHandlers(stepGroup, view, { pending, mayAllBeNotified, add, note });
    // A certain flush uses up the names that were notified before it. Any other name was notified by a handler during
    // the flush, and may have to wait for the next one.
    if (flushHappens === 'yes') pending = pending.filter(({ name }) => !notifiedBefore.has(name));
  }
  return entries.map((entry) => {
    const addedNotes = notes.get(entry);
    return addedNotes && isCall(entry)
      ? { ...entry, notes: [...entry.notes, ...addedNotes] }
      : entry;
  });
}

/** Whether an entry stands for something unread that may have tasks, as a role or an included file does. */
function hidesTasks(entry: Entry): boolean {
  if (entry.kind !== 'unknown') return false;
  const { step, gap } = entry;
  return (
    gap.isRole === true ||
    step?.kind === 'file' ||
    (step?.task !== undefined && isInclude(step.task))
  );
}

/** Whether the host runs its notified handlers. `--skip-tags` can suppress that at the end of a section. */
function judgeFlush({ meta }: Flush, { run }: Step, callsOf: HostSteps['callsOf']): Verdict {
  if (meta === undefined) return run.interpreter.flags?.skipTags.length ? 'may' : 'yes';
  const call = callsOf(meta).find(isCall);
  if (call === undefined) return 'no';
  return call.conditions.length === 0 ? 'yes' : 'may';
}

/** What one flush needs from the play around it. */
interface FlushState {
  /** The notifications that wait for this flush. Handlers may add more while they run. */
  readonly pending: readonly Notification[];
  /** True if any handler may have been notified. */
  readonly mayAllBeNotified: boolean;
  readonly add: (entry: Entry) => void;
  readonly note: (call: Call, text: string) => void;
}

/** The condition that a call gets if Ansible may run another handler of the same name instead. */
const pickedCondition = { written: 'Ansible picks it among the handlers of that name', inputs: [] };

/**
 * Adds the entries of the handlers that may run in one flush. A handler may notify one that stands before it, so this
 * repeats until no more are reached.
 */
function runHandlers(steps: readonly Step[], view: HostSteps, state: FlushState): void {
  // The handlers that have not run yet, each with its steps. One that includes a file has several. A step that belongs
  // to no handler, such as the start of a file of handlers, is a key of its own.
  const waiting = new Map(groupedBy(steps, (step) => findHandler(step) ?? step));
  const handlers = [...waiting.keys()].filter((step) => findHandler(step) === step);
  const findNotifiedHandlers = followNotifications(handlers, view, state);
  // If a play uses a role twice, this maps the steps of its handlers to the same steps in the last use.
  const counterparts = findCounterparts(steps);
  /** Whether the same handler in the last use of its role runs too, and makes the same calls. */
  const isRepeat = (step: Step): boolean => {
    const counterpart = counterparts.get(step);
    return (
      counterpart !== undefined &&
      findNotifiedHandlers().has(findHandler(counterpart) ?? counterpart) &&
      isCoveredBy(view.callsOf(step), view.callsOf(counterpart))
    );
  };
  let waitingBefore: number;
  do {
    waitingBefore = waiting.size;
    for (const [handler, handlerSteps] of waiting) {
      // `isSure` has three values:
      // - undefined: nothing has notified the handler so far, so it keeps waiting;
      // - false: it is notified, but Ansible may pick another handler of the same name;
      // - true: it is the one that Ansible picks, or the step belongs to no handler, and so always counts.
      const isSure = findHandler(handler) === undefined || findNotifiedHandlers().get(handler);
      if (isSure === undefined) continue;
      waiting.delete(handler);
      for (const entry of handlerSteps.filter((step) => !isRepeat(step)).flatMap(view.entriesOf))
        if (isCall(entry) && !isSure)
          state.add({ ...entry, conditions: [...entry.conditions, pickedCondition] });
        else if (entry.kind !== 'skipped') state.add(entry);
    }
  } while (waiting.size < waitingBefore);
}

/**
 * Returns a function that gives the handlers which the notifications so far may reach. Each maps to true if no other
 * handler may take its place. A *time* is a position among the steps.
 */
function followNotifications(
  handlers: readonly Step[],
  view: HostSteps,
  { pending, mayAllBeNotified, note }: FlushState,
): () => ReadonlyMap<Step, boolean> {
  const pick = createPickerForHost(handlers, view);
  const picked = new Map<Step, boolean>();
  /** Records in `picked` the handlers that a name reaches at a time, and returns them. */
  const notify = (name: string, time: number): readonly Step[] => {
    const reached = pick(name, time);
    for (const [handler, isSure] of reached)
      picked.set(handler, isSure || picked.get(handler) === true);
    return [...reached.keys()];
  };
  // If any handler may be notified, each name and topic counts as notified after all tasks.
  for (const handler of mayAllBeNotified ? handlers : []) {
    const name = view.nameOfHandler(handler);
    // A handler without a name, or with one that only a run knows, cannot be looked up, and counts as it is.
    if (name === '' || showsHole(name)) picked.set(handler, true);
    else for (const wanted of [name, ...listTopics(handler)]) notify(wanted, Infinity);
  }
  const roleBorders = listRoleBorders(handlers);
  const reachedByKey = new Map<string, readonly Step[]>();
  // `pending` grows while handlers run, so each call goes on where the last one has ended.
  let followedCount = 0;
  return () => {
    for (const notification of pending.slice(followedCount)) {
      const { name, call, isSeen } = notification;
      const { time } = call.step;
      // All tasks between the same two borders reach the same handlers by a name, so they share the answer.
      const key = `${countBefore(roleBorders, (border) => border < time)} ${name}`;
      const reached = memo(reachedByKey, key, () => notify(name, time));
      const remark = isSeen ? undefined : describeOtherUse(call.step, reached, view);
      if (remark !== undefined) note(call, remark);
      notification.isSeen = true;
    }
    followedCount = pending.length;
    return picked;
  };
}

/** Returns a function that gives the handlers which a name may reach on the host, if it is notified at a given time. */
function createPickerForHost(
  handlers: readonly Step[],
  view: HostSteps,
): ReturnType<typeof createPicker> {
  return createPicker(handlers, {
    nameOf: view.nameOfHandler,
    // An included role is loaded if the task is inside it, or if the host takes the include whenever it runs the play.
    isLoaded: (role, time) =>
      !isIncluded(role) ||
      (role.time < time && time < role.until) ||
      // These are the undecided conditions on the way to the role. The one at depth 0 is that of the play itself.
      findEntryDoubts(role, view.host)?.every(({ depth }) => depth === 0) === true,
  });
}

/**
 * The sorted times after which a name may reach other handlers than before. A role that is included at time 4
 * (`since`), starts at 5 and lasts `until` 9 gives 4, 5 and 8. One that is loaded with the play has -1 in place of 4.
 */
function listRoleBorders(handlers: readonly Step[]): readonly number[] {
  // `loadOf` gives the use of the role that a handler comes from.
  return handlers
    .flatMap((handler) => loadOf(handler) ?? [])
    .flatMap(({ since, role }) => [Math.max(since, -1), role.time, role.until - 1])
    .sort((left, right) => left - right);
}

/**
 * If a play uses a role twice with other parameters, Ansible takes the handlers from the last use. This gives the note
 * for a task of an earlier use, if the handler would do something else with that use's parameters.
 */
function describeOtherUse(
  notifier: Step,
  handlers: readonly Step[],
  { callsOf }: HostSteps,
): string | undefined {
  const role = listChain(notifier).findLast(({ kind }) => kind === 'role');
  if (role?.use === undefined || notifier.isHandler) return undefined;

  const [handler] = handlers;
  if (handler?.use?.role.path !== role.use.role.path) return undefined;
  const isOfSameUse = loadOf(handler)?.role.scope.role === role.scope.role;
  const name = writtenName(handler);
  // A handler without a fixed name can run for each use.
  if (isOfSameUse || name === '' || isTemplated(name)) return undefined;
  const describe = (step: Step): string =>
    callsOf(step)
      .map((entry) => (isCall(entry) ? describeValues(entry) : ''))
      .join();
  // Makes up the same handler with the parameters of the notifier's use, to compare their calls. It keeps its first two
  // conditions, which are those of its play and of its flush.
  const conditions = handler.scope.conditions.slice(0, 2);
  const scope = { ...role.scope, conditions, keywords: handler.scope.keywords };
  if (describe(handler) === describe({ ...handler, use: role.use, parents: role.parents, scope }))
    return undefined;
  const verb = handlers.length > 1 ? 'may' : 'does';
  return `Ansible takes the handler from the last use of the role \`${role.use.role.name}\` (${lineOf(handler.use.node)}), so it ${verb} not run for the other uses`;
}
