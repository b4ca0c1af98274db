/** A run as a list of the places at which a host may call something. Two revisions are compared stop by stop. */
import { itemAt, addIfNew } from '../../base/data/arrays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject } from '../../base/data/memo.js';
import { nowhere } from '../../base/source/source.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { MapNode, Node } from '../../formats/yaml/node.js';
import { decisive, listInputs, anything, type Inputs } from '../../formats/jinja/template-files.js';
import { mapsOf, itemsOf, stringsIn } from '../playbooks/fields.js';
import type { Play } from '../playbooks/model.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { keyOfValue, templateAt } from '../playbooks/nodes.js';
import type { Gap } from '../playbooks/project-files.js';
import { listParameters } from '../playbooks/roles.js';
import { findLoop, needsTags } from '../playbooks/tasks.js';
import { findEntryDoubts, withKeywords, findDoubts, findKeyword } from '../plays/conditions.js';
import { isAlwaysLoaded } from '../plays/handler-loads.js';
import { noMembership } from '../plays/joins.js';
import { listSteps, maxSteps, isWork } from '../plays/list-steps.js';
import { findTaskDoubts } from '../plays/loops.js';
import { describeDoubts, fromWhen } from '../plays/open-conditions.js';
import { listImpliedGroups } from '../plays/open-world.js';
import { listWrittenLayers, type ScopeLayers } from '../plays/read.js';
import { planForAnyHost } from '../plays/run-playbooks.js';
import { listTags } from '../plays/tags.js';
import type { GapWrite, PlayRun, Step, TaskStep } from '../plays/trace.js';
import { textArgument, openArguments } from '../host-files/arguments.js';
import { openRenderer } from '../host-files/renderer.js';
import type { Argument } from '../host-files/model.js';
import { madeUpCall } from './make-call.js';
import { isListed, type Catalog } from './catalog.js';
import { readKeywords } from './keywords.js';
import type { Call, Unknown } from './model.js';
import {
  createPicker,
  findHandler,
  findCounterparts,
  isCoveredBy,
  isNamed,
  listTopics,
  resolveHandlerName,
  writtenName,
} from './picked-handlers.js';
import { listComponents, listAssignedServices } from './services.js';
import { indexGaps, listBroken, mayRun, toUnknown, unknownAtStep } from './unknown.js';
import { otherHost, type Hosts } from '../plays/hosts.js';
import { findMissingPart } from './faults/missing-parts.js';

export interface Stop {
  /** `flush`: the handlers run before the play ends. `components`: the services apply theirs. */
  readonly kind: 'step' | 'gap' | 'flush' | 'components';
  readonly step: Step;
  readonly missed?: GapWrite;
  /** True in a handler that never runs, because Ansible picks another one with its name. */
  readonly isReplaced?: boolean;
  /** In a handler: the same step for the last use of its role, which stands for both if their calls are equal. */
  readonly counterpart?: Step | undefined;
}

/** The handlers are there only at the end of their play. */
export function listStops(run: PlayRun): readonly Stop[] {
  const [gaps, flushes] = [new Map(indexGaps(run)), new Set<unknown>()];
  const steps = listSteps(run.steps, () => true);
  const listed = steps.filter(isListed);
  const atEnd = listed.filter(({ scope }) => scope.conditions[1]?.flush?.isLast);
  const replaced = listReplaced(atEnd, listed);
  const isReplaced = (step: Step): boolean => replaced.has(findHandler(step) ?? step);
  const counterparts = findCounterparts(atEnd.filter((step) => !isReplaced(step)));
  return listed.flatMap((step): readonly Stop[] => {
    const flush = step.scope.conditions[1]?.flush;
    if (flush?.isLast === false)
      return flush.meta === undefined && addIfNew(flushes, flush)
        ? [{ kind: 'flush', step: itemAt(steps, 0) }]
        : [];
    const before = (gaps.get(step.time) ?? []).map((missed): Stop => ({
      kind: 'gap',
      step: missed.step,
      missed,
    }));
    gaps.delete(step.time);
    if (step.kind !== 'end')
      return [
        ...before,
        { kind: 'step', step, isReplaced: isReplaced(step), counterpart: counterparts.get(step) },
      ];
    if (steps.length < run.steps.length + maxSteps) return before;
    const { gap } = unknownAtStep(step, 'limit', 'a play has too many tasks to follow');
    return [...before, { kind: 'gap', step, missed: { gap, step, isMetBy: () => true } }];
  });
}

/** The handlers that some task names, and that no task on any host reaches. */
function listReplaced(atEnd: readonly Step[], steps: readonly Step[]): ReadonlySet<Step> {
  const handlers = atEnd.filter((step) => findHandler(step) === step);
  const rivals = [...groupedBy(handlers, writtenName).values()].filter(({ length }) => length > 1);
  if (rivals.length === 0) return new Set();
  // The earliest notification of a name may reach the most handlers.
  const earliest = new Map(
    steps.toReversed().flatMap((step) => listNotified(step).map((name) => [name, step.time])),
  );
  // What could not be read may notify any topic.
  for (const topic of itemAt(steps, 0).run.gaps.length > 0 ? handlers.flatMap(listTopics) : [])
    earliest.set(topic, 0);
  const pick = createPicker(handlers, { nameOf: writtenName, isLoaded: isAlwaysLoaded });
  const picked = new Set([...earliest].flatMap(([name, time]) => [...pick(name, time).keys()]));
  const names = [...earliest.keys()];
  return new Set(
    rivals
      .flat()
      .filter((handler) => !picked.has(handler) && isNamed(handler, writtenName(handler), names)),
  );
}

/** What could not be read is a call too, with a `gap`. Hosts that make the same call share the object. */
export function listCallsAt(
  catalog: Catalog,
  { kind, step, missed, isReplaced, counterpart }: Stop,
  host: string,
): readonly Call[] {
  if (kind === 'components')
    return (servicesOf(catalog).get(host) ?? []).flatMap((one) =>
      listComponents(catalog, one, host),
    );
  if (isReplaced === true || !catalog.hasHost(host) || findEntryDoubts(step, host) === undefined)
    return [];
  if (kind === 'flush') return [flushAt(step)];
  const standIn = (unknown: Unknown): Call =>
    catalog.interpreter.keep(unknown.gap, step, () =>
      catalog.interpreter.sharing.share((one) => standFor(catalog, unknown, step, one)),
    )(host);
  if (missed)
    return missed.isMetBy(host) && mayRun(missed, host)
      ? [standIn(toUnknown(missed.gap, step))]
      : [];
  const entries = catalog.callsOf(step)(host);
  if (counterpart && entries.length > 0 && isCoveredBy(entries, catalog.callsOf(counterpart)(host)))
    return [];
  const calls = entries.filter((entry) => entry.kind === 'call');
  // A file that was not rendered is part of its call.
  const unknown = calls.length > 0 ? [] : entries.filter((entry) => entry.kind === 'unknown');
  return [...calls, ...[...unknown, ...listBroken(step, host)].map(standIn)];
}

const servicesOf = oncePerObject((catalog: Catalog) => listAssignedServices(catalog));

const flushAt = oncePerObject((step: Step) =>
  madeUpCall(
    { step, span: step.node, role: undefined, name: undefined, module: 'meta', tags: [] },
    { args: new Map([['_raw_params', textArgument('flush_handlers')]]) },
  ),
);

/** The entry of a missing role in a list. A task that includes one is the node of its step. */
export function entryOf({ isRole, span }: Gap, { task }: Step): Node | undefined {
  return task === undefined && isRole === true && 'kind' in span ? (span as Node) : undefined;
}

/** The parameters, `vars` and loop of a role's entry, or else of the task. */
export function listGiven({ task }: Step, entry: Node | undefined): MapNode['entries'] {
  const args = (task?.args.entries ?? []).filter(({ key }) => key !== 'name' && key !== 'role');
  return [
    ...(entry ? listParameters(entry) : args),
    ...mapsOf(nodeAt(entry ?? task?.node, 'vars')).flatMap(({ entries }) => entries),
    ...[(task && findLoop(task)) ?? []].flat(),
  ];
}

function standFor(
  { access, engineOf }: Catalog,
  { gap, span, role }: Unknown,
  step: Step,
  host: string,
): Call {
  const renderer = openRenderer(access, engineOf(step.run), step);
  const { engine, scopes, sources } = renderer;
  const entry = entryOf(gap, step);

  const inner = entry ? { ...step, scope: withKeywords(step.scope, entry) } : step;
  const evaluate = (): Partial<Call> => {
    const scope = scopes.open({ step, host });
    const { read } = openArguments(renderer, scope);
    const doubts = [
      ...describeDoubts({ step, host }, findDoubts(step, host) ?? []),
      ...itemsOf(nodeAt(entry, 'when')).map((node) => fromWhen(node, step)),
    ];
    const conditions = doubts.flatMap((doubt) => {
      const verdict = doubt.when ? scopes.decide(scope, doubt.when.node) : [];
      return verdict === true ? [] : { ...doubt, inputs: verdict || [decisive('', doubt.written)] };
    });
    const args = listGiven(step, entry).map(({ key, value }): [string, Argument] => [
      key,
      read(value, [key]) ?? textArgument(''),
    ]);
    const never =
      entry && needsTags(entry)
        ? [{ kind: 'never', written: '--tags names it', inputs: [] } as const]
        : [];
    return {
      args: new Map(args),
      keywords: readKeywords(inner as TaskStep, read),
      conditions: [...conditions, ...never],
    };
  };
  const text =
    step.path === undefined
      ? []
      : listInputs(sources.read(step.path).inputs).map((one) => decisive(one.name, one.text));
  const written = step.task && isWork(step) ? decisive('its text', keyOfValue(step.node)) : [];
  const named = {
    step,
    span,
    role,
    name: undefined,
    module: gap.isRole ? 'role' : 'unknown',
    tags: listTags(inner),
  };
  const call = madeUpCall(named, {
    ...engine.evaluate(evaluate),
    gap,
    inputs: [anything, text, written],
  });
  return { ...call, fault: findMissingPart(call, gap) };
}

/** The value of a variable at a step, as the inputs of a digest. */
export function traceName(
  { access, engineOf }: Catalog,
  step: Step,
  host: string,
  name: string,
): Inputs {
  const { keep, sharing } = step.run.interpreter;
  const trace = (one: string): Inputs => {
    const { engine, scopes } = openRenderer(access, engineOf(step.run), step);
    return (
      engine.evaluate(() =>
        scopes.traceValue(
          scopes.open({ step, host: one }),
          name,
          templateAt(nowhere, `{{ ${name} }}`),
        ),
      ) ?? [anything]
    );
  };
  return keep(step, `trace ${name}`, () => sharing.share(trace))(host);
}

/** The values of variables at a step, like the arguments of a call. A text with a template keeps its parts. */
export function readVariables(
  { access, engineOf }: Catalog,
  step: Step,
  host: string,
  definitions: MapNode['entries'],
): Call['args'] {
  const { keep, sharing } = step.run.interpreter;
  const readAll = (anyHost: string): Call['args'] => {
    const renderer = openRenderer(access, engineOf(step.run), step);
    const entries = renderer.engine.evaluate(() => {
      const { read } = openArguments(renderer, renderer.scopes.open({ step, host: anyHost }));
      return definitions.flatMap(({ key, value }) => {
        const isTemplate = value.kind === 'string' && isTemplated(value.value);
        const argument = read(isTemplate ? value : templateAt(nowhere, `{{ ${key} }}`), [key]);
        return argument ? [[key, argument] as const] : [];
      });
    });
    return new Map(entries);
  };
  const key = `read ${definitions.map(({ value }) => sharing.numberOf(value)).join()}`;
  return keep(step, key, () => sharing.share(readAll))(host);
}

/** The layers that plays, roles and tasks give a step. */
export function listLayersAt(step: Step, host: string): ScopeLayers['possible'] {
  return listWrittenLayers(step, host).possible;
}

/** The names of the handlers that a task notifies, as they are written. */
export function listNotified(step: Step): readonly string[] {
  return step.task === undefined ? [] : stringsIn(itemsOf(findKeyword(step, 'notify')));
}

/** Whether a host may run a task that notifies the handler which has this step. `stops` are those of its play. */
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
  return stops.some(({ step: other, missed }) => {
    if (missed) return missed.isMetBy(host);
    const names = listNotified(other);
    return (
      names.length > 0 &&
      isNamed(handler, name, names) &&
      findTaskDoubts(other as TaskStep, host) !== undefined &&
      mayBeNotified(other, stops, host, seen)
    );
  });
}

/** The groups of a host that is imagined for a play. */
export function listGroupsOfPlay({ interpreter }: Catalog, play: Play): readonly string[] {
  return listImpliedGroups(planForAnyHost(interpreter, play).open().run.listTerms());
}

/** A run of a play for the other host, with the variables of `localhost` in these groups. The catalog must have that host. */
export function runWithStandIn(
  { interpreter }: Catalog,
  play: Play,
  groups: readonly string[],
): PlayRun {
  const { hosts } = interpreter;
  const inGroups = { ...noMembership, joined: { groups, links: [] } };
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
