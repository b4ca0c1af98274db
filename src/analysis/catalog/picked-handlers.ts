/**
 * Finds out which handlers a `notify` reaches, by their `name` or by a topic in their `listen`. Of several with one
 * name, Ansible picks that of the last block, and within a block the first. Handlers that stand side by side in a list
 * form one block:
 *
 *     handlers:
 *       - {name: restart, command: a}    # `notify: restart` runs this one
 *       - {name: restart, command: b}
 *
 * A `Step` is a task or handler at its place in the run of a play, and its `time` is its position there. A role that is
 * used twice has two steps for each handler. The functions from `findCounterparts` on tell whether it matters which of
 * those Ansible picks.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject } from '../../base/data/memo.js';
import { inputsOf, listInputs, type Segment } from '../../formats/jinja/template-files.js';
import { stringAt, stringsAt } from '../playbooks/fields.js';
import { mayBe, isTemplated } from '../jinja/name-pattern.js';
import { describeCachedRole } from '../playbooks/role-entries.js';
import { resolveOne } from '../playbooks/resolve-name.js';
import { noHost } from '../plays/hosts.js';
import { variablesAt } from '../plays/read.js';
import { listChain } from '../plays/open-conditions.js';
import type { HandlerLoad, Step, Flush } from '../plays/trace.js';
import { listLeaves } from '../host-files/arguments.js';
import { nameOf } from '../host-files/contents.js';
import type { Call, Entry } from './model.js';
import { describeFault } from './faults/describe-fault.js';
import { mayImport } from '../playbooks/tasks.js';

/** The handler that a step is, or that includes it. Undefined for a file or an import of handlers. */
export function findHandler(step: Step): Step | undefined {
  if (!step.isHandler) return undefined;
  return listChain(step).find(
    ({ isHandler, task }) => isHandler && task !== undefined && !mayImport(task.action),
  );
}

/**
 * The use of a role that a handler comes from. Undefined for the handlers of the play itself. `scope.conditions` lists
 * what must hold for a step to run, outermost first. Index 0 is the play. In a handler, index 1 says when it runs and
 * where it comes from.
 */
export function loadOf({ scope }: Step): HandlerLoad | undefined {
  return scope.conditions[1]?.load;
}

/** The time at which a handler runs, such as the end of a section of the play. Undefined for any other step. */
export function flushOf({ scope }: Step): Flush | undefined {
  return scope.conditions[1]?.flush;
}

export function writtenName({ node }: Step): string {
  return stringAt(node, 'name') ?? '';
}

/** The name with the results of its templates, if they are known. Ansible evaluates it without a host. */
export const resolveHandlerName = oncePerObject((step: Step): string => {
  const written = writtenName(step);
  if (!isTemplated(written)) return written;
  const { text, reach } = resolveOne(variablesAt({ step, host: noHost }), written, step.node);
  return reach === 'known' ? text : written;
});

/** The topics in the `listen` of a handler and of the blocks around it. */
export const listTopics = oncePerObject(({ scope, node }: Step) =>
  [...scope.keywords, node].flatMap((owner) => stringsAt(owner, 'listen')),
);

/**
 * Turns each part of a name that only a run knows, shown as `⟦…⟧`, into a template, which `mayBe` takes for any text.
 */
function toTemplate(text: string): string {
  return text.replaceAll(/⟦[^⟧]*⟧/g, '{{ hole }}');
}

/** Whether a name or topic of the handler may be the notified one, which may start with `ROLE : `. */
function fits({ use }: Step, name: string, notified: string): boolean {
  const mayEqual = (wanted: string): boolean =>
    mayBe(name, wanted) || mayBe(wanted, name) || (isTemplated(name) && isTemplated(wanted));
  if (mayEqual(notified)) return true;
  // As in `notify: "nginx : restart"`.
  const [, role, rest] = /^(\S+) : (.*)$/s.exec(notified) ?? [];
  if (use === undefined || role === undefined || rest === undefined) return false;
  const shortName = (text: string): string => text.replace(/^.*[./]/, '');
  return (isTemplated(role) || shortName(role) === shortName(use.role.name)) && mayEqual(rest);
}

/** Whether one of the notified names may be the name or a topic of the handler. Any name may have unknown parts. */
export function isNamed(handler: Step, name: string, notified: readonly string[]): boolean {
  const names = [toTemplate(name), ...listTopics(handler)];
  return notified.some((wanted) => names.some((text) => fits(handler, text, toTemplate(wanted))));
}

interface HandlerFacts {
  /** The evaluated name, with `⟦…⟧` for each part that only a run knows. */
  readonly nameOf: (handler: Step) => string;
  /** Whether the play certainly has the handlers of this use of a role, once the task at this time has run. */
  readonly isLoaded: (role: Step, time: number) => boolean;
}

/**
 * Gives the handlers that a notified name may reach, Ansible's first choice first. Each maps to true if no other may
 * take its place.
 *
 * `time` is that of the notifying task. The oldest versions of ansible-core choose then. The newer ones choose when the
 * handlers run (the *flush*), among all that are loaded by then.
 */
type Picker = (notified: string, time: number) => ReadonlyMap<Step, boolean>;

/**
 * `handlers` are those of one flush, in their order. The picker goes through them in Ansible's order of preference. If
 * these three have the name `restart`, then `notify: restart` gives:
 *
 *     that of a role that only may be included    true, but it is no winner, since it may not be loaded
 *     that of the play                            false, since the first may take its place; it is the winner
 *     that of a role in `roles`                   nothing, since the winner hides it
 */
export function createPicker(handlers: readonly Step[], facts: HandlerFacts): Picker {
  const ranked = listBlocks(handlers)
    .toReversed()
    .flat()
    .map((handler) => ({ handler, name: toTemplate(facts.nameOf(handler)) }));
  return (notified, time) => {
    const wanted = toTemplate(notified);
    const picked = new Map<Step, boolean>();
    // The names of the handlers that are picked so far: those that `wanted` names, and those that listen to it.
    const pickedByName = new Set<string>();
    const pickedByTopic = new Set<string>();
    /** The first handler that certainly has the name, and certainly is loaded. It hides those after it. */
    let winner: Step | undefined;
    for (const { handler, name } of ranked) {
      const load = loadOf(handler);
      // First by its name. That counts until there is a winner, except that ansible-core 2.14 may run the winner for
      // another use of its role too.
      const mayStillWin =
        winner === undefined || (load?.isForOldCore && winner.node === handler.node);
      if (mayStillWin && name !== '' && fits(handler, name, wanted)) {
        // The handler maps to true unless one of the same fixed name ranks higher, and may be loaded too.
        picked.set(handler, !pickedByName.has(name) || isTemplated(name));
        pickedByName.add(name);
        // The handlers of the play are always loaded. Those of an included role are loaded from the time `since` on.
        const isCertainlyLoaded =
          load === undefined || (load.since < time && facts.isLoaded(load.role, time));
        if (isCertainlyLoaded && !isTemplated(name) && !isTemplated(wanted)) winner ??= handler;
      }
      // Then by its topics, whatever has won. The oldest versions run every listener, and the newer ones only the first
      // of each name, so a later one maps to false.
      if (!listTopics(handler).some((topic) => fits(handler, topic, wanted))) continue;
      picked.set(handler, picked.get(handler) === true || !pickedByTopic.has(name));
      if (name !== '' && !isTemplated(name)) pickedByTopic.add(name);
    }
    return picked;
  };
}

/** Splits handlers into the blocks that Ansible makes of them. A new one starts with each file and each `block`. */
function listBlocks(handlers: readonly Step[]): readonly (readonly Step[])[] {
  const blocks: Step[][] = [];
  let previousOwners: readonly unknown[] = [];
  for (const handler of handlers) {
    const outermost = listChain(handler).find(({ isHandler, task }) => isHandler && task);
    // What the handlers of one block share: the condition of their list or file, and their outermost `block`.
    const owners = [handler.scope.conditions[1], outermost?.task?.blocks[0]];
    if (owners.some((owner, index) => owner !== previousOwners[index])) blocks.push([]);
    blocks.at(-1)?.push(handler);
    previousOwners = owners;
  }
  return blocks;
}

/**
 * Maps the steps of a handler to those of the same handler in the last use of its role. With `roles: [web, db, web]`,
 * the first `restart` of `web` maps to the second. Where both make the same calls, it does not matter which Ansible
 * picks. A handler that may run for each use has no such counterpart.
 */
export function findCounterparts(steps: readonly Step[]): ReadonlyMap<Step, Step> {
  const stepsByHandler = groupedBy(steps, findHandler);
  const namedInRoles = [...stepsByHandler.keys()].filter(
    (handler) => loadOf(handler) !== undefined && writtenName(handler) !== '',
  );
  const counterparts = new Map<Step, Step>();
  // `uses` are the steps of one written handler, one for each use of its role.
  for (const uses of groupedBy(namedInRoles, ({ node }) => node).values())
    for (const equalUses of uses.length < 2 ? [] : groupedBy(uses, keyOfUse).values()) {
      // A handler that includes a file has several steps. Those of each earlier use are matched by their position.
      const stepsOfLastUse = stepsByHandler.get(equalUses.at(-1) ?? equalUses[0]);
      for (const handler of equalUses.slice(0, -1))
        for (const [index, step] of stepsByHandler.get(handler)?.entries() ?? []) {
          const counterpart = stepsOfLastUse?.[index];
          if (counterpart?.node === step.node) counterparts.set(step, counterpart);
        }
    }
  return counterparts;
}

/** A handler with `listen` may run once for each use that Ansible tells apart, so such uses get different keys. */
function keyOfUse(handler: Step): string {
  return listTopics(handler).length > 0 && handler.use ? describeCachedRole(handler.use) : '';
}

/** Whether `coveringEntries` has the same calls as `entries`, under no further conditions. */
export function isCoveredBy(entries: readonly Entry[], coveringEntries: readonly Entry[]): boolean {
  return (
    entries.length === coveringEntries.length &&
    entries.every((call, index) => {
      const covering = coveringEntries[index];
      if (call.kind !== 'call' || covering?.kind !== 'call') return false;
      const conditions = new Set(call.conditions.map(({ written }) => written));
      return (
        describeValues(call) === describeValues(covering) &&
        describeKeywords(call) === describeKeywords(covering) &&
        covering.conditions.every(({ written }) => conditions.has(written))
      );
    })
  );
}

/** A text that is equal for equal values. An unknown part counts by its code and by what that reads. */
function describeLeaf(segments: readonly Segment[]): string {
  const holes = segments.filter((segment) => !('text' in segment));
  return JSON.stringify([
    segments.map((segment) => ('text' in segment ? segment.text : nameOf([segment]))).join(''),
    listInputs(inputsOf(holes)).map(({ name, text }) => [name, text]),
  ]);
}

/** The name, arguments and files of a call as a text, which holds secrets. */
export const describeValues = oncePerObject(({ name, args, files, fault }: Call): string =>
  JSON.stringify([
    fault && describeFault(fault),
    [...(name ? [name] : []), ...args.values()].flatMap(listLeaves).map(describeLeaf),
    files.map(({ content }) => ('segments' in content ? describeLeaf(content.segments) : '')),
  ]),
);

const describeKeywords = oncePerObject(({ keywords }: Call): string =>
  JSON.stringify(
    Array.from(keywords, ([key, value]) => [
      key,
      value.kind === 'map' && [...value.entries.keys()],
      listLeaves(value).map(describeLeaf),
    ]),
  ),
);
