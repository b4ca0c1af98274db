/**
 * Lists the *stops* of a play: the places at which a host may call a module. `diff` pairs the stops of two revisions,
 * and compares the *calls* at each, which are the module and its evaluated arguments on one host.
 *
 *     roles: [mail]       # not installed: a stop for what could not be read (a *gap*)
 *     tasks:
 *       - command: sync   # a stop for the task
 *     post_tasks: …       # before these, a stop for the time at which notified handlers run (a *flush*)
 *
 * Stops are made from *steps*, which are the tasks, the starts of the play and its roles and files, and the play's end.
 * `listStops` and `listCallsAt` are the main functions. Those at the end answer the further questions of `diff` about a
 * step, such as which handlers it notifies.
 */
import { itemAt, addIfNew } from '../../base/data/arrays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { MapNode, Node } from '../../formats/yaml/node.js';
import { decisive, listInputs, anything, type Inputs } from '../../formats/jinja/template-files.js';
import { entriesIn, itemsAt, stringsOf } from '../playbooks/fields.js';
import type { Play } from '../playbooks/model.js';
import { keyOfValue } from '../playbooks/nodes.js';
import type { Gap } from '../playbooks/project-files.js';
import { listParameters } from '../playbooks/roles.js';
import { findLoop, needsTags } from '../playbooks/tasks.js';
import { withKeywords, findDoubts, findKeyword, mayReach } from '../plays/conditions.js';
import { isAlwaysLoaded } from '../plays/handler-loads.js';
import { noMembership } from '../plays/joins.js';
import { listSteps, isWork } from '../plays/list-steps.js';
import { findTaskDoubts } from '../plays/loops.js';
import { describeDoubts, fromWhen } from '../plays/open-conditions.js';
import { listImpliedGroups } from '../plays/open-world.js';
import { listWrittenLayers, type ScopeLayers } from '../plays/read.js';
import { planForAnyHost } from '../plays/run-playbooks.js';
import type { GapWrite, PlayRun, Step, TaskStep, Flush } from '../plays/trace.js';
import { textArgument, openArguments } from '../host-files/arguments.js';
import type { OpenCondition } from '../host-files/model.js';
import { madeUpCall } from './make-call.js';
import { isListed, type Catalog } from './catalog.js';
import { readKeywords } from './keywords.js';
import { isCall, type Call } from './model.js';
import {
  createPicker,
  findHandler,
  findCounterparts,
  isCoveredBy,
  isNamed,
  listTopics,
  resolveHandlerName,
  writtenName,
  flushOf,
} from './picked-handlers.js';
import { listComponents, listAssignedServices } from './services.js';
import { indexGaps, listBroken, listLongPlay, mayMeetGap } from './unknown.js';
import { otherHost, type Hosts } from '../plays/hosts.js';
import { findMissingPart } from './faults/missing-parts.js';
import { type StepJob, nameStep } from './job.js';
import { askShared } from '../host-files/ask-shared.js';

export interface Stop {
  /**
   * - `step`: a task, or the start of a play, role or file.
   * - `flush`: the handlers run at the end of a section of the play that is not its last.
   * - `components`: the services of a typed inventory apply their binaries, configs and processes.
   */
  readonly kind: 'step' | 'gap' | 'flush' | 'components';
  readonly step: Step;
  /** For the kind `gap`: what could not be read. */
  readonly missed?: GapWrite;
  /** True in a handler that never runs, because Ansible picks another one with its name. */
  readonly isReplaced?: boolean;
  /**
   * In a handler of a role that the play uses several times: the same step in the last use of that role. If both make
   * equal calls, only those of the counterpart are listed.
   */
  readonly counterpart?: Step | undefined;
}

/** Handlers may run at several times, but have their stops only once, at the end of the play. */
export function listStops(run: PlayRun): readonly Stop[] {
  // The gaps by the time of their step. Several steps may have one time, so a gap is removed once it has its stop.
  const gaps = new Map(indexGaps(run));
  const flushesWithStop = new Set<Flush>();
  const steps = listSteps(run.steps);
  // `isListed` leaves out the steps in the roles of this tool. It also leaves out the files behind an include whose
  // name has no fixed text, such as `include_tasks: "{{ file }}"`.
  const listed = steps.filter(isListed);
  // `flushOf` gives the flush at which the step of a handler runs. The last flush has all handlers of the play.
  const finalHandlerSteps = listed.filter((step) => flushOf(step)?.isLast);
  const replaced = listReplaced(finalHandlerSteps, listed, run);
  const isReplaced = (step: Step): boolean => replaced.has(findHandler(step) ?? step);
  const counterparts = findCounterparts(finalHandlerSteps.filter((step) => !isReplaced(step)));
  return listed.flatMap((step): readonly Stop[] => {
    const flush = flushOf(step);
    // An earlier flush is one stop for all its handlers, made at the first of them. Its `step` is the start of the
    // play. A flush that a `meta: flush_handlers` task causes needs no stop, since that task has one.
    if (flush?.isLast === false)
      return flush.meta === undefined && addIfNew(flushesWithStop, flush)
        ? [{ kind: 'flush', step: itemAt(steps, 0) }]
        : [];
    // `listLongPlay` gives a gap at the end of a play that has too many tasks to follow.
    const missedHere = [
      ...(gaps.get(step.time) ?? []),
      ...listLongPlay(step, steps).map(({ gap }) => ({ gap, step, isMetBy: () => true })),
    ];
    gaps.delete(step.time);
    const stops = missedHere.map((missed): Stop => ({ kind: 'gap', step: missed.step, missed }));
    if (step.kind !== 'end')
      stops.push({
        kind: 'step',
        step,
        isReplaced: isReplaced(step),
        counterpart: counterparts.get(step),
      });
    return stops;
  });
}

/**
 * The handlers that never run although a task notifies their name, because Ansible always picks another with that name.
 * If the roles `web` and `db` both have a handler `restart`, and a task notifies it, that of the earlier role is
 * replaced, unless a topic in its `listen` still reaches it.
 */
function listReplaced(
  finalHandlerSteps: readonly Step[],
  steps: readonly Step[],
  run: PlayRun,
): ReadonlySet<Step> {
  const handlers = finalHandlerSteps.filter((step) => findHandler(step) === step);
  // The handlers that share their name with another.
  const rivals = [...groupedBy(handlers, writtenName).values()].filter(({ length }) => length > 1);
  if (rivals.length === 0) return new Set();
  // Maps each notified name to the time of its earliest notification, which may reach the most handlers. The steps are
  // reversed because the last entry for a name wins in a `Map`.
  const firstNotified = new Map(
    steps.toReversed().flatMap((step) => listNotified(step).map((name) => [name, step.time])),
  );
  // What could not be read may notify any topic.
  if (run.gaps.length > 0)
    for (const topic of handlers.flatMap(listTopics)) firstNotified.set(topic, 0);
  // `pick` gives the handlers that Ansible may choose for a name at a time.
  const pick = createPicker(handlers, { nameOf: writtenName, isLoaded: isAlwaysLoaded });
  const picked = new Set(
    [...firstNotified].flatMap(([name, time]) => [...pick(name, time).keys()]),
  );
  const notifiedNames = [...firstNotified.keys()];
  return new Set(
    rivals
      .flat()
      .filter(
        (handler) => !picked.has(handler) && isNamed(handler, writtenName(handler), notifiedNames),
      ),
  );
}

/**
 * The calls that a host makes at a stop. What could not be read is a call too, with a `gap`. Hosts that make the same
 * call share the object.
 */
export function listCallsAt(
  catalog: Catalog,
  { kind, step, missed, isReplaced, counterpart }: Stop,
  host: string,
): readonly Call[] {
  if (kind === 'components')
    return (servicesOf(catalog).get(host) ?? []).flatMap((service) =>
      listComponents(catalog, service, host),
    );
  if (isReplaced === true || !catalog.hasHost(host) || !mayReach(step, host)) return [];
  if (kind === 'flush') return [flushAt(step)];
  // `askShared` gives hosts that are alike the same call.
  const toGapCall = ({ gap }: { readonly gap: Gap }): Call =>
    askShared({ step, host }, gap, (asked) => makeGapCall(catalog.openJob(step, asked.host), gap));
  if (missed) return mayMeetGap(missed, host) ? [toGapCall(missed)] : [];
  // An entry is a call, the reason why the task is skipped, or something `unknown` that could not be read.
  const entries = catalog.callsOf(step)(host);
  // A handler is dropped if the same handler in the last use of its role makes the same calls.
  if (counterpart && entries.length > 0 && isCoveredBy(entries, catalog.callsOf(counterpart)(host)))
    return [];
  const calls = entries.filter(isCall);
  // Beside a call, an unknown entry mostly stands for a file that was not rendered, which that call already shows.
  const unknown = calls.length > 0 ? [] : entries.filter((entry) => entry.kind === 'unknown');
  return [...calls, ...[...unknown, ...listBroken(step, host)].map(toGapCall)];
}

const servicesOf = oncePerObject((catalog: Catalog) => listAssignedServices(catalog));

const flushAt = oncePerObject((step: Step) =>
  madeUpCall(nameStep(step, 'meta'), {
    tags: [],
    args: new Map([['_raw_params', textArgument('flush_handlers')]]),
  }),
);

/**
 * For a missing role: its entry in `roles` or `dependencies`, which the gap has as its `span`. Undefined if a task
 * includes the role, since the node of the step is then that task.
 */
export function entryOf({ isRole, span }: Gap, { task }: Step): Node | undefined {
  return task === undefined && isRole === true && 'kind' in span ? (span as Node) : undefined;
}

/** What a play passes to a role or file: the parameters, `vars` and loop of the role's `entry`, or else of the task. */
export function listGiven({ task }: Step, entry: Node | undefined): MapNode['entries'] {
  const args = (task?.args.entries ?? []).filter(({ key }) => key !== 'name' && key !== 'role');
  return [
    ...(entry ? listParameters(entry) : args),
    ...entriesIn(nodeAt(entry ?? task?.node, 'vars')),
    ...[(task && findLoop(task)) ?? []].flat(),
  ];
}

/** The call that stands for what could not be read. Its arguments are the parameters that the play gives it. */
function makeGapCall(job: StepJob, gap: Gap): Call {
  const { engine, scopes, sources, step, host } = job;
  const entry = entryOf(gap, step);
  // The entry of a missing role has no step of its own, so its keywords, such as `become`, are added to this one.
  const withEntry = entry ? { ...step, scope: withKeywords(step.scope, entry) } : step;
  const evaluate = (): Partial<Call> => {
    const scope = job.openScope();
    const { read } = openArguments(job, scope);
    // The conditions that only a run decides: those around the step, and the `when` of the role's entry.
    const doubts = [
      ...describeDoubts(job, findDoubts(step, host) ?? []),
      ...itemsAt(entry, 'when').map((node) => fromWhen(node, step)),
    ];
    const conditions: OpenCondition[] = doubts.flatMap((doubt) => {
      // The verdict is a boolean, or else the *inputs* of the condition: the values on which it depends, which `diff`
      // compares. A false condition stays, with its own text as input, since the missing code may set what it tests.
      const verdict = doubt.when ? scopes.decide(scope, doubt.when.node) : [];
      if (verdict === true) return [];
      return { ...doubt, inputs: verdict === false ? [decisive('', doubt.written)] : verdict };
    });
    if (entry && needsTags(entry))
      conditions.push({ kind: 'never', written: '--tags names it', inputs: [] });
    const args = new Map(
      listGiven(step, entry).map(({ key, value }) => [key, read(value, [key]) ?? textArgument('')]),
    );
    return { args, keywords: readKeywords(withEntry as TaskStep, read), conditions };
  };
  // The text of the unread file, and that of the task, are inputs too, so that `diff` sees an edit of either.
  // `decisive` makes an input of a text, and `anything` says that the unread code may read any variable.
  const ofFile =
    step.path === undefined
      ? []
      : listInputs(sources.read(step.path).inputs).map(({ name, text }) => decisive(name, text));
  const ofTask = isWork(step) ? decisive('its text', keyOfValue(step.node)) : [];
  const call = madeUpCall(nameStep(withEntry, gap.isRole ? 'role' : 'unknown'), {
    ...engine.evaluate(evaluate),
    step,
    span: gap.span,
    gap,
    inputs: [anything, ofFile, ofTask],
  });
  return { ...call, fault: findMissingPart(call, gap) };
}

/** All that the value of a variable at a step depends on. */
export function traceName({ openJob }: Catalog, step: Step, host: string, name: string): Inputs {
  return askShared({ step, host }, `trace ${name}`, (asked) => {
    const { engine, scopes, openScope } = openJob(step, asked.host);
    return engine.evaluate(() => scopes.traceName(openScope(), name)) ?? [anything];
  });
}

/** The maps of variables that plays, roles and tasks may give a step. */
export function listLayersAt(step: Step, host: string): ScopeLayers['possible'] {
  return listWrittenLayers(step, host).possible;
}

/** The names of the handlers that a task notifies, as they are written. */
export function listNotified(step: Step): readonly string[] {
  return step.task === undefined ? [] : stringsOf(findKeyword(step, 'notify'));
}

/**
 * Whether a host may run a task that notifies the handler which has this step. True for a step outside handlers. `stops`
 * are those of its play, and `seen` keeps handlers that notify each other from looping.
 */
export function mayBeNotified(
  step: Step,
  stops: readonly Stop[],
  host: string,
  seen = new Set<Step>(),
): boolean {
  const handler = findHandler(step);
  if (handler === undefined) return true;
  if (!addIfNew(seen, handler)) return false;
  const name = resolveHandlerName(handler);
  return stops.some(({ step: notifier, missed }) => {
    // What could not be read may notify any handler.
    if (missed) return missed.isMetBy(host);
    // Only a task has such names, so the cast is safe. `findTaskDoubts` is undefined if the host certainly skips it.
    const names = listNotified(notifier);
    return (
      names.length > 0 &&
      isNamed(handler, name, names) &&
      findTaskDoubts(notifier as TaskStep, host) !== undefined &&
      mayBeNotified(notifier, stops, host, seen)
    );
  });
}

/** The groups that a made-up host needs to match the `hosts` of a play. */
export function listGroupsOfPlay({ interpreter }: Catalog, play: Play): readonly string[] {
  return listImpliedGroups(planForAnyHost(interpreter, play).open().run.listTerms());
}

/**
 * Runs a play for `otherHost`, the made-up host that stands for those outside the inventory. It gets the variables that
 * `localhost` would have in these groups. The catalog must have that host.
 */
export function runWithStandIn(
  { interpreter }: Catalog,
  play: Play,
  groups: readonly string[],
): PlayRun {
  const { hosts } = interpreter;
  const inGroups = { ...noMembership, joined: { groups, links: [] } };
  /** Gives the variables of a host. The made-up host gets those of `localhost` as a member of the groups. */
  const see: Hosts['see'] = (folder, host, membership) =>
    host === otherHost
      ? hosts.see(folder, 'localhost', inGroups)
      : hosts.see(folder, host, membership);
  return planForAnyHost(
    { ...interpreter, hosts: { ...hosts, see, listAll: () => [] } },
    play,
  ).run();
}

export function mayRunTask({ hasHost }: Catalog, step: Step, host: string): boolean {
  return (
    step.task !== undefined && hasHost(host) && findTaskDoubts(step as TaskStep, host) !== undefined
  );
}
