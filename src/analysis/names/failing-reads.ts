/**
 * Says whether a play with hosts fails on a read of a missing key, such as `groups['web']`. The read may stand in a
 * task, in a template file, or in the value of a variable that these read, also through other variables.
 *
 * The place of the read only selects the steps (the tasks as a run comes to them) that may evaluate it. Each of these
 * is then evaluated on its hosts, so a value that another overrides and a branch that is not taken do not count.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Source, Span } from '../../base/source/source.js';
import { controllerNames } from '../../base/text/ansible-names.js';
import { itemsAt } from '../playbooks/fields.js';
import { listPatternParts } from '../playbooks/named-targets.js';
import { otherHost } from '../plays/hosts.js';
import { listSteps } from '../plays/list-steps.js';
import type { PlayRun, Step } from '../plays/trace.js';
import { findDefinitions } from '../search/definitions.js';
import { expectsUnset, findReads } from './reads.js';
import { listNamedFiles } from '../traces/steps.js';
import { isListed, type Catalog } from '../catalog/catalog.js';
import { listLackedNames } from './lacked-names.js';
import { codeOfFile } from '../jinja/parse-code.js';
import { indexBySpan } from './enclosing-spans.js';

/** A step that fails for lack of a key, and the first host on which it does. */
export interface FailingStep {
  readonly step: Step;
  readonly host: string;
}

/** The most hosts for which a step is evaluated. Only hosts that run it and differ in what it reads count. */
const maxHosts = 20;

/** The longest chain of variables through which a read is followed. */
const maxDepth = 20;

/** Returns a function that finds a step which fails on the read of `key` at a place. `inventory` has the files of the inventory. */
export function openFailingReads(
  catalog: Catalog,
  inventory: readonly Source[],
): (place: Span, key: string) => FailingStep | undefined {
  const { project } = catalog.plays;
  const definitionsAround = indexBySpan(
    project,
    findDefinitions(project, undefined, inventory).definitions,
  );
  const stepsAround = indexBySpan(project, listEvaluatedParts(catalog));
  const findHosts = oncePerObject((step: Step) => findLackingHosts(catalog, step));
  // First tries the steps that evaluate the place. If it is in the value of a variable, the reads of that variable are
  // next.
  const findAt = (place: Span, key: string, depth: number): FailingStep | undefined => {
    for (const { step } of stepsAround(place)) {
      const host = findHosts(step).get(key);
      if (host !== undefined) return { step, host };
    }
    for (const { name } of depth < maxDepth ? definitionsAround(place) : []) {
      const failing = findAtReaders(name, key, depth + 1);
      if (failing !== undefined) return failing;
    }
    return undefined;
  };
  const followed = new Map<string, FailingStep | undefined>();
  const findAtReaders = (name: string, key: string, depth: number): FailingStep | undefined =>
    memo(followed, `${name} ${key}`, (question) => {
      // Variables may read each other in a circle. This provisional answer ends it.
      followed.set(question, undefined);
      for (const { span, guard } of findReads(project, name, inventory)) {
        const failing = expectsUnset(guard) ? undefined : findAt(span, key, depth);
        if (failing !== undefined) return failing;
      }
      return undefined;
    });
  return (place, key) => findAt(place, key, 0);
}

/** Text that a step evaluates: its task, an inherited condition, its template file, or the `hosts` of a play. */
interface EvaluatedPart {
  readonly step: Step;
  readonly span: Span;
}

/**
 * Lists the texts that the plays evaluate. Of a play without hosts, only `hosts` is listed, which Ansible evaluates in
 * any case.
 */
function listEvaluatedParts({ planned }: Catalog): readonly EvaluatedPart[] {
  const tasks = planned
    .map((play) => play.run())
    .filter((run) => listHosts(run).length > 0)
    .flatMap((run) => listSteps(run.steps))
    .filter((step) => step.task !== undefined && isListed(step));
  return [...planned.map((play) => play.open()), ...tasks].flatMap((step) =>
    listEvaluatedSpans(step).map((span) => ({ step, span })),
  );
}

function listEvaluatedSpans(step: Step): readonly Span[] {
  if (step.task === undefined) return itemsAt(step.node, 'hosts');
  const { files } = step.run.project;
  const inherited = step.scope.conditions.flatMap(({ when = [] }) => when);
  const hosts = step.task.action === 'template' ? listHosts(step.run).slice(0, maxHosts) : [];
  const templates = [...new Set(hosts.flatMap((host) => listNamedFiles(step, host).paths))]
    .flatMap((path) => files.readIf(path) ?? [])
    .map((source) => codeOfFile(source).span);
  return [step.node, ...inherited, ...templates];
}

/**
 * The hosts of a play that the inventory has. If it has none and the play names `localhost`, `otherHost` stands for the
 * implicit `localhost`.
 */
const listHosts = oncePerObject((run: PlayRun): readonly string[] => {
  const isLocal = listPatternParts(run.play).some(({ value }) => controllerNames.has(value));
  const hosts = [...run.listHosts()].filter((host) => host !== otherHost);
  return isLocal && hosts.length === 0 ? [otherHost] : hosts;
});

/**
 * Maps each name or key that a step needs and lacks to the first host that lacks it. Hosts that agree in all that the
 * step reads share one evaluation.
 */
function findLackingHosts(catalog: Catalog, step: Step): ReadonlyMap<string, string> {
  const lackedBy = catalog.interpreter.sharing.share((host) =>
    listLackedNames(catalog, step, host),
  );
  // Hosts that share an evaluation get the same set, so the number of these sets is that of the evaluations.
  const evaluations = new Set<ReadonlySet<string>>();
  const firstHostByName = new Map<string, string>();
  // A step without a task evaluates the `hosts` of its play, which needs no real host.
  for (const host of step.task ? listHosts(step.run) : [otherHost]) {
    // Undefined if the host skips the task.
    const lacked = lackedBy(host);
    if (lacked === undefined || evaluations.has(lacked)) continue;
    for (const name of lacked) memo(firstHostByName, name, () => host);
    if (evaluations.add(lacked).size >= maxHosts) break;
  }
  return firstHostByName;
}
