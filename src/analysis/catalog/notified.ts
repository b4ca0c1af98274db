/** Keeps the handlers that something on the host may notify. The trace has each handler wherever any host may run it. */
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
import type { Call, Entry } from './model.js';
import {
  createPicker,
  describeValues,
  findHandler,
  findCounterparts,
  isCoveredBy,
  listTopics,
  loadOf,
  writtenName,
} from './picked-handlers.js';

/** What the steps of a play do on one host. */
interface HostSteps {
  readonly host: string;
  /** All entries of a step. It is asked once for each step that is listed. */
  readonly entriesOf: (step: Step) => readonly Entry[];
  /** Only its calls, or why it is skipped. */
  readonly callsOf: (step: Step) => readonly Entry[];
  readonly nameOfHandler: (handler: Step) => string;
}

/** One name that a call notifies. */
interface Notification {
  readonly name: string;
  readonly call: Call;
  /** True once a flush may have answered it. */
  isSeen?: true;
}

/** Gives the entries of the steps in their order, with only those of the handlers that may run. */
export function withNotified(steps: readonly Step[], view: HostSteps): readonly Entry[] {
  const entries: Entry[] = [];
  const notes = new Map<Entry, Set<string>>();
  let pending: Notification[] = [];
  let hasUnknown = false as boolean;
  const add = (entry: Entry): void => {
    entries.push(entry);
    if (entry.kind === 'call')
      for (const name of entry.notifies) pending.push({ name, call: entry });
    hasUnknown ||= entry.kind === 'unknown' && hidesTasks(entry);
  };
  const note = (call: Call, text: string): unknown => memo(notes, call, () => new Set()).add(text);
  for (const own of groupedBy(steps, (step) => flushOf(step) ?? step).values()) {
    const flush = flushOf(own[0]);
    if (flush === undefined) {
      view.entriesOf(own[0]).forEach(add);
      continue;
    }
    const happens = findFlushing(flush, own[0], view.callsOf);
    const before = new Set(pending.map(({ name }) => name));
    // A task that could not be read may notify any handler.
    const takesAll = hasUnknown && flush.isLast;
    if (happens !== 'no') runHandlers(own, view, { pending, takesAll, add, note });
    // What a handler has notified may wait for the next flush.
    if (happens === 'yes') pending = pending.filter(({ name }) => !before.has(name));
  }
  return entries.map((entry) =>
    entry.kind === 'call' && notes.has(entry)
      ? { ...entry, notes: [...entry.notes, ...(notes.get(entry) ?? [])] }
      : entry,
  );
}

function hidesTasks({ step, gap }: Extract<Entry, { kind: 'unknown' }>): boolean {
  return (
    gap.isRole === true ||
    step?.kind === 'file' ||
    (step?.task !== undefined && isInclude(step.task))
  );
}

function flushOf({ scope }: Step): Flush | undefined {
  return scope.conditions[1]?.flush;
}

/** Whether the host runs its notified handlers. `--skip-tags` can suppress that at the end of a section. */
function findFlushing({ meta }: Flush, { run }: Step, callsOf: HostSteps['callsOf']): Verdict {
  if (meta === undefined) return run.interpreter.flags?.skipTags.length ? 'may' : 'yes';
  const call = callsOf(meta).find((entry) => entry.kind === 'call');
  if (call === undefined) return 'no';
  return call.conditions.length === 0 ? 'yes' : 'may';
}

interface Flushing {
  /** It grows while the handlers run. */
  readonly pending: readonly Notification[];
  readonly takesAll: boolean;
  readonly add: (entry: Entry) => void;
  readonly note: (call: Call, text: string) => void;
}

const rivalDoubt = { written: 'Ansible picks it among the handlers of that name', inputs: [] };

/** A handler may notify one that stands before it. */
function runHandlers(steps: readonly Step[], view: HostSteps, flushing: Flushing): void {
  const waiting = new Map(groupedBy(steps, (step) => findHandler(step) ?? step));
  const handlers = [...waiting.keys()].filter((step) => findHandler(step) === step);
  const listPicked = followNotifications(handlers, view, flushing);
  const counterparts = findCounterparts(steps);
  const isRepeat = (step: Step): boolean => {
    const counterpart = counterparts.get(step);
    return (
      counterpart !== undefined &&
      listPicked().has(findHandler(counterpart) ?? counterpart) &&
      isCoveredBy(view.callsOf(step), view.callsOf(counterpart))
    );
  };
  for (let count = -1; count !== waiting.size;) {
    count = waiting.size;
    for (const [handler, inside] of waiting) {
      const isSure = findHandler(handler) === undefined || listPicked().get(handler);
      if (isSure === undefined) continue;
      waiting.delete(handler);
      for (const entry of inside.filter((step) => !isRepeat(step)).flatMap(view.entriesOf))
        if (entry.kind === 'call' && !isSure)
          flushing.add({ ...entry, conditions: [...entry.conditions, rivalDoubt] });
        else if (entry.kind !== 'skipped') flushing.add(entry);
    }
  }
}

/** Returns a function that gives the handlers which the notifications so far reach, as a `Picker` does. */
function followNotifications(
  handlers: readonly Step[],
  view: HostSteps,
  { pending, takesAll, note }: Flushing,
): () => ReadonlyMap<Step, boolean> {
  const pick = createPicker(handlers, {
    nameOf: view.nameOfHandler,
    isLoaded: (role, time) =>
      !isIncluded(role) ||
      (role.time < time && time < role.until) ||
      findEntryDoubts(role, view.host)?.every(({ depth }) => depth === 0) === true,
  });
  const picked = new Map<Step, boolean>();
  const add = (name: string, time: number): readonly Step[] =>
    Array.from(pick(name, time), ([handler, isSure]) => {
      picked.set(handler, isSure || picked.get(handler) === true);
      return handler;
    });
  for (const handler of takesAll ? handlers : []) {
    const name = view.nameOfHandler(handler);
    if (name === '' || showsHole(name)) picked.set(handler, true);
    else for (const wanted of [name, ...listTopics(handler)]) add(wanted, Infinity);
  }
  const answers = new Map<string, readonly Step[]>();
  const borders = handlers
    .flatMap((handler) => loadOf(handler) ?? [])
    .flatMap(({ since, role }) => [Math.max(since, -1), role.time, role.until - 1])
    .sort((left, right) => left - right);
  let next = 0;
  return () => {
    for (const notification of pending.slice(next)) {
      const { name, call, isSeen } = notification;
      // The answer is the same for all tasks between the same starts and ends of roles.
      const { time } = call.step;
      const key = `${countBefore(borders, (border) => border < time)} ${name}`;
      const reached = memo(answers, key, () => add(name, time));
      const text = isSeen ? undefined : describeOtherUse(call.step, reached, view);
      if (text !== undefined) note(call, text);
      notification.isSeen = true;
    }
    next = pending.length;
    return picked;
  };
}

/** The note for a task whose handler belongs to another use of its role, and therefore does something else. */
function describeOtherUse(
  notifier: Step,
  handlers: readonly Step[],
  { callsOf }: HostSteps,
): string | undefined {
  const role = listChain(notifier).findLast(({ kind }) => kind === 'role');
  if (role?.use === undefined || notifier.isHandler) return undefined;
  const isOfUse = (handler: Step): boolean => loadOf(handler)?.role.scope.role === role.scope.role;
  const [first] = handlers;
  const name = first ? writtenName(first) : '';
  // A handler without a fixed name can run for each use.
  if (first?.use?.role.path !== role.use.role.path || isOfUse(first)) return undefined;
  if (name === '' || isTemplated(name)) return undefined;
  const describe = (step: Step): string =>
    callsOf(step)
      .map((entry) => (entry.kind === 'call' ? describeValues(entry) : ''))
      .join();
  const conditions = first.scope.conditions.slice(0, 2);
  const scope = { ...role.scope, conditions, keywords: first.scope.keywords };
  if (describe(first) === describe({ ...first, use: role.use, parents: role.parents, scope }))
    return undefined;
  const verb = handlers.length > 1 ? 'may' : 'does';
  return `Ansible takes the handler from the last use of the role \`${role.use.role.name}\` (${lineOf(first.use.node)}), so it ${verb} not run for the other uses`;
}
