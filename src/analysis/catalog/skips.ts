/** Why a host does not run a task that it gets to. */
import { itemAt } from '../../base/data/arrays.js';
import type { Node } from '../../formats/yaml/node.js';
import { readsOfTemplate } from '../../formats/jinja/read-variables.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { templateAt } from '../playbooks/nodes.js';
import { verdictOf, type Verdict } from '../playbooks/value.js';
import { hasFlag, toVerdict, findEntryDoubts } from '../plays/conditions.js';
import { findTaskDoubts, withAnyItem } from '../plays/loops.js';
import { fromWhen, listChain } from '../plays/open-conditions.js';
import { variablesAt } from '../plays/read.js';
import { listSkippedRoles } from '../plays/repeated-roles.js';
import { findRefusal, isSelected, listTags } from '../plays/tags.js';
import type { PlayRun, Step, TaskStep } from '../plays/trace.js';
import { followsUnevenFlush } from '../plays/uneven-flush.js';
import { findFirstHosts, findBatchSize } from '../plays/writes.js';
import { globalNames, type TemplateScope } from '../templates/scopes.js';
import { openArguments } from '../host-files/arguments.js';
import type { Renderer } from '../host-files/renderer.js';
import type { Skipped, SkipReason } from './model.js';
import { listWhens } from './refused-conditions.js';

/** For a task that the interpreter of plays has found to be skipped. A node is the condition that does not hold. */
export function findSkip(step: TaskStep, host: string): SkipReason | { readonly condition: Node } {
  const { flags } = step.run.interpreter;
  if (flags && isSelected(step) === 'no')
    return { kind: findRefusal(flags, listTags(step)) ?? '--tags' };
  if (step.hasEnded?.(host) === 'yes') return { kind: 'ended' };
  const variables = variablesAt({ step, host }).overlay(withAnyItem(step));
  const all = listWhens(step);
  return { condition: all.find((node) => variables.decide(node) === 'no') ?? itemAt(all, 0) };
}

/** The `when` that keeps a host from a task or from an include around it, as it is written. */
export function findFalseCondition(step: Step, host: string): string | undefined {
  const last = listChain(step).findLast((outer) => findEntryDoubts(outer, host) !== undefined);
  if (last?.task === undefined) return undefined;
  const reached = last as TaskStep;
  const variables = variablesAt({ step: reached, host }).overlay(withAnyItem(reached));
  const condition = listWhens(reached).find((node) => variables.decide(node) === 'no');
  return condition && fromWhen(condition, reached).written;
}

/** Returns a function that takes the steps in order, and gives the roles before each that the host skips because it has run them. */
export function openSkippedRoles(
  run: PlayRun,
  host: string,
  isListed: (role: Step) => boolean,
): (step: Step) => readonly Skipped[] {
  const roles = listSkippedRoles(run, host).filter(isListed);
  let next = 0;
  return ({ time, isHandler }) => {
    const start = next;
    while (!isHandler && (roles[next]?.time ?? Infinity) <= time) next++;
    return roles.slice(start, next).map((step) => ({
      kind: 'skipped',
      step,
      span: step.node,
      role: step.use?.role.name,
      name: undefined,
      module: 'role',
      tags: listTags(step),
      reason: { kind: 'repeated role' },
    }));
  };
}

const maxValues = 4;

export function explainCondition(
  renderer: Renderer,
  scope: TemplateScope,
  step: TaskStep,
  condition: Node,
): SkipReason {
  const { written } = fromWhen(condition, step);
  const isHidden = hasFlag(step, 'no_log') && renderer.access.reveals !== true;
  const reads = isHidden
    ? []
    : readsOfTemplate(isTemplated(written) ? written : `{{ ${written} }}`);
  const paths = new Map(
    reads
      .filter(
        ({ name, keys }) =>
          !globalNames.has(name) && (keys.length > 0 || !/^(?:hostvars|groups|vars)$/.test(name)),
      )
      .map(({ name, keys }) => [
        [name, ...keys].join('.'),
        name + keys.map((key) => `[${/^\d+$/.test(key) ? key : JSON.stringify(key)}]`).join(''),
      ]),
  );
  const { read } = openArguments(renderer, scope);
  const values = [...paths]
    .slice(0, maxValues)
    .map(
      ([path, code]) =>
        [path, read(templateAt(condition, `{{ ${code} | default(omit) }}`), [path])] as const,
    );
  return { kind: 'when', written, values: new Map(values) };
}

/** Whether the host is the one that runs a task with `run_once`. With `serial`, each batch has one. */
export function isFirstHost(step: TaskStep, host: string): Verdict {
  const { keep, sharing } = step.run.interpreter;
  const test = keep(step, isFirstHost, () => sharing.apart(() => createFirstTest(step)));
  return sharing.ask(test, host);
}

/** Why a host that is not the first skips a task with `run_once`. Ansible judges its conditions only for the first. */
export function explainOtherHost(step: TaskStep, host: string): SkipReason {
  const { keep, sharing } = step.run.interpreter;
  const test = keep(step, explainOtherHost, () => sharing.apart(() => createNowhereTest(step)));
  return { kind: sharing.ask(test, host) ? 'first host' : 'other host' };
}

/** Whether the first host of a host's batch skips the task. */
function createNowhereTest(step: TaskStep): (host: string) => boolean {
  const skips = (host: string): boolean => findTaskDoubts(step, host) === undefined;
  const size = findBatchSize(step);
  if (size === undefined) return () => false;
  if (size === Infinity) {
    const { hosts } = findFirstHosts(step);
    const isSkipped = hosts.length > 0 && hosts.every(skips);
    return () => isSkipped;
  }
  const inOrder = step.run.listInOrder();
  const skipped = new Set(
    inOrder.flatMap((host, index) =>
      index % size === 0 && skips(host) ? inOrder.slice(index, index + size) : [],
    ),
  );
  return (host) => skipped.has(host);
}

function createFirstTest(step: TaskStep): (host: string) => Verdict {
  const { run } = step;
  const size = findBatchSize(step) ?? 0;
  const inOrder = run.listInOrder();
  const allArrive = (): boolean =>
    inOrder.length === run.listHosts().size &&
    step.hasEnded === undefined &&
    inOrder.every((host) => toVerdict(findEntryDoubts(step, host)) === 'yes');
  if (size === 1) return () => 'yes';
  // A group may be empty, so any stand-in may be the first, as that of `db` is for `hosts: web:db`.
  if (run.interpreter.hosts.world) return () => 'may';
  if (size > 1 && allArrive()) {
    const forOthers = followsUnevenFlush(step) ? 'may' : 'no';
    const firsts = new Set(inOrder.filter((_host, index) => index % size === 0));
    return (host) => (firsts.has(host) ? 'yes' : forOthers);
  }
  const candidates = new Set(findFirstHosts(step).hosts);
  const isAlone = candidates.size === 1 && run.interpreter.hosts.isComplete;
  return (host) => (candidates.has(host) ? verdictOf(isAlone || undefined) : 'no');
}
