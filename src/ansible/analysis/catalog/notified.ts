/** Keeps the handlers that something on the host may notify. The trace has each handler wherever any host may run it. */
import { groupedBy } from '../../../base/data/grouped-by.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import { stringsIn, itemsOf } from '../../playbooks/fields.js';
import { mayBe, isTemplated } from '../../playbooks/name-pattern.js';
import { isInclude } from '../../playbooks/tasks.js';
import type { Verdict } from '../../playbooks/value.js';
import { listChain } from '../../plays/open-conditions.js';
import type { Step, Flush } from '../../plays/trace.js';
import type { Entry } from './model.js';

/** Gives the entries of the steps in their order, with only those of the handlers that may run. */
export function withNotified(
  steps: readonly Step[],
  entriesOf: (step: Step) => readonly Entry[],
  nameOfHandler: (handler: Step) => string,
): readonly Entry[] {
  const entries: Entry[] = [];
  let pending = new Set<string>();
  let hasUnknown = false as boolean;
  const add = (step: Step): void => {
    for (const entry of entriesOf(step)) {
      if (!step.isHandler || entry.kind !== 'skipped') entries.push(entry);
      if (entry.kind === 'call') for (const name of entry.notifies) pending.add(name);
      hasUnknown ||= entry.kind === 'unknown' && hidesTasks(entry);
    }
  };
  for (const own of groupedBy(steps, (step) => flushOf(step) ?? step).values()) {
    const flush = flushOf(own[0]);
    if (flush === undefined) {
      add(own[0]);
      continue;
    }
    const happens = findFlushing(flush, own[0], entriesOf);
    const before = new Set(pending);
    // A task that could not be read may notify any handler.
    const takesAll = hasUnknown && flush.isLast;
    if (happens !== 'no')
      runHandlers(
        own,
        add,
        (handler) => takesAll || isNamed(handler, nameOfHandler(handler), pending),
      );
    // What a handler has notified may wait for the next flush.
    if (happens === 'yes') pending = new Set([...pending].filter((name) => !before.has(name)));
  }
  return entries;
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
function findFlushing(
  { meta }: Flush,
  { run }: Step,
  entriesOf: (step: Step) => readonly Entry[],
): Verdict {
  if (meta === undefined) return run.interpreter.flags?.skipTags.length ? 'may' : 'yes';
  const call = entriesOf(meta).find((entry) => entry.kind === 'call');
  if (call === undefined) return 'no';
  return call.conditions.length === 0 ? 'yes' : 'may';
}

/** A handler may notify one that stands before it. */
function runHandlers(
  steps: readonly Step[],
  add: (step: Step) => void,
  isNotified: (handler: Step) => boolean,
): void {
  const waiting = new Map(groupedBy(steps, (step) => findHandler(step) ?? step));
  for (let count = -1; count !== waiting.size;) {
    count = waiting.size;
    for (const [handler, own] of waiting) {
      if (findHandler(handler) !== undefined && !isNotified(handler)) continue;
      waiting.delete(handler);
      own.forEach(add);
    }
  }
}

/** The handler that a step is, or that includes it. Undefined for a file or an import of handlers. */
export function findHandler(step: Step): Step | undefined {
  return listChain(step).find(
    ({ isHandler, task }) =>
      isHandler && task !== undefined && !/^(?:import_|include$)/.test(task.action),
  );
}

/** Either name may have holes. */
export function isNamed(
  { node, scope, use }: Step,
  name: string,
  notified: Iterable<string>,
): boolean {
  const topics = [...scope.keywords, node].flatMap((owner) =>
    stringsIn(itemsOf(nodeAt(owner, 'listen'))),
  );
  const toTemplate = (text: string): string => text.replaceAll(/⟦[^⟧]*⟧/g, '{{ hole }}');
  const fits = (left: string, right: string): boolean =>
    mayBe(left, right) || mayBe(right, left) || (isTemplated(left) && isTemplated(right));
  return [...notified]
    .map(toTemplate)
    .some((wanted) =>
      [toTemplate(name), ...topics].some(
        (own) =>
          fits(own, wanted) || (use !== undefined && fits(own, wanted.replace(/^\S+ : /, ''))),
      ),
    );
}
