/**
 * Finds out why a host does not run a task that it gets to: its tags, a false `when`, a role that has run already, or
 * `run_once` on another host.
 *
 *     - {command: dump, when: backup}    # skipped because of its `when`; the value of `backup` is shown with it
 *
 * A `Step` is a task, or the start of a role or file, at one place in the run of a play. Its `time` is its position.
 */
import { itemAt } from '../../base/data/arrays.js';
import type { Node } from '../../formats/yaml/node.js';
import { readsOfTemplate } from '../../formats/jinja/read-variables.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { templateAt } from '../playbooks/nodes.js';
import type { Verdict } from '../playbooks/value.js';
import { hasFlag, toVerdict, findEntryDoubts, mayReach } from '../plays/conditions.js';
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
import type { Skipped, SkipReason } from './model.js';
import { listWhens } from './refused-conditions.js';
import { type TaskJob, nameStep } from './job.js';
import type { Argument } from '../host-files/model.js';

/**
 * Why a host skips a task. The caller must already know that it does. For a false `when`, this gives only the
 * condition, from which the caller makes the reason.
 */
export function findSkip(step: TaskStep, host: string): SkipReason | { readonly condition: Node } {
  const { flags } = step.run.interpreter;
  if (flags && isSelected(step) === 'no')
    return { kind: findRefusal(flags, listTags(step)) ?? '--tags' };
  // A `meta` task such as `end_host` may have ended the play for the host.
  if (step.hasEnded?.(host) === 'yes') return { kind: 'ended' };
  // A `when` that is false only for the actual items of the loop is not found. The first `when` then stands for it.
  return { condition: findFalseWhen(step, host) ?? itemAt(listWhens(step), 0) };
}

/** The first `when` of a task, own or inherited, that is false whatever the item of its loop is. */
function findFalseWhen(step: TaskStep, host: string): Node | undefined {
  const variables = variablesAt({ step, host }).overlay(withAnyItem(step));
  return listWhens(step).find((node) => variables.decide(node) === 'no');
}

/** Of a task and the includes, roles and files around it, the innermost that the host gets to, if that is a task. */
export function findLastReached(step: Step, host: string): TaskStep | undefined {
  const last = listChain(step).findLast((outer) => mayReach(outer, host));
  // A `TaskStep` is a step that has a `task`.
  return last?.task && (last as TaskStep);
}

/** The `when` that keeps a host from a task or from an include around it, as it is written. */
export function findFalseCondition(step: Step, host: string): string | undefined {
  const last = findLastReached(step, host);
  const condition = last && findFalseWhen(last, host);
  return condition && fromWhen(condition, step).written;
}

/**
 * Lists the roles that a host skips because it has run them already. Call the returned function with each step in
 * order: it gives the skipped roles that lie between the previous step and this one, and none for a handler.
 */
export function openSkippedRoles(
  run: PlayRun,
  host: string,
  isListed: (role: Step) => boolean,
): (step: Step) => readonly Skipped[] {
  const roles = listSkippedRoles(run, host).filter(isListed);
  // The index of the first role that has not been given out yet.
  let next = 0;
  return ({ time, isHandler }) => {
    const start = next;
    while (!isHandler && (roles[next]?.time ?? Infinity) <= time) next++;
    return roles.slice(start, next).map((step) => ({
      ...nameStep(step, 'role'),
      kind: 'skipped',
      reason: { kind: 'repeated role' },
    }));
  };
}

const maxValues = 4;

/**
 * The values of the first variables that a false condition names. An undefined one has no value. `written` is the code
 * of the condition.
 */
export function readNamedValues(
  job: TaskJob,
  scope: TemplateScope,
  condition: Node,
  written: string,
): ReadonlyMap<string, Argument | undefined> {
  if (hasFlag(job.step, 'no_log') && job.access.reveals !== true) return new Map();
  // Functions such as `range` are left out, and so are `hostvars`, `groups` and `vars` as a whole.
  const reads = readsOfTemplate(isTemplated(written) ? written : `{{ ${written} }}`).filter(
    ({ name, keys }) =>
      !globalNames.has(name) && (keys.length > 0 || !/^(?:hostvars|groups|vars)$/.test(name)),
  );
  // Maps a path such as `db.ports.0` to the code that reads it, `db["ports"][0]`.
  const codes = new Map(
    reads.map(({ name, keys }) => [
      [name, ...keys].join('.'),
      name + keys.map((key) => `[${/^\d+$/.test(key) ? key : JSON.stringify(key)}]`).join(''),
    ]),
  );
  // `read` evaluates a template as the argument of a module, and gives undefined for `omit`.
  const { read } = openArguments(job, scope);
  return new Map(
    [...codes]
      .slice(0, maxValues)
      .map(([path, code]) => [
        path,
        read(templateAt(condition, `{{ ${code} | default(omit) }}`), [path]),
      ]),
  );
}

/** Whether the host is the one that runs a task with `run_once`. With `serial`, each batch has one. */
export function isFirstHost(step: TaskStep, host: string): Verdict {
  return askTest(step, host, createFirstHostTest);
}

/**
 * Why a host that is not the first skips a task with `run_once`: an `other host` runs it, or the `first host` skips it.
 * Ansible judges the conditions of such a task only for the first host.
 */
export function explainOtherHost(step: TaskStep, host: string): SkipReason {
  return { kind: askTest(step, host, createFirstSkipsTest) ? 'first host' : 'other host' };
}

/**
 * Gives `create(step)(host)`, and caches the test for the step (`keep`). Hosts share a computed result as long as they
 * give the same answers to its questions, and `sharing.ask` records the test as such a question. Creating the test may
 * look at all hosts, which `sharing.apart` keeps out of that record.
 */
function askTest<T>(
  step: TaskStep,
  host: string,
  create: (step: TaskStep) => (host: string) => T,
): T {
  const { keep, sharing } = step.run.interpreter;
  return sharing.ask(
    keep(step, create, () => sharing.apart(() => create(step))),
    host,
  );
}

/** Returns a function that says whether the first host of a host's batch skips the task. */
function createFirstSkipsTest(step: TaskStep): (host: string) => boolean {
  // `findTaskDoubts` is undefined if the host certainly skips the task.
  const skips = (host: string): boolean => findTaskDoubts(step, host) === undefined;
  // The batch size of `serial` is undefined if it is not known, and Infinity if all hosts form one batch.
  const size = findBatchSize(step);
  if (size === undefined) return () => false;
  if (size === Infinity) {
    // These are all hosts that may be the first, so each of them must skip the task.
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

/** Returns a function that says whether a host is the first of its batch to get to a task. */
function createFirstHostTest(step: TaskStep): (host: string) => Verdict {
  const { run } = step;
  // A batch size that is not known becomes 0, which leads to the last case below.
  const size = findBatchSize(step) ?? 0;
  const inOrder = run.listInOrder();
  // Whether the order of all hosts is known, and each certainly gets into the play and the includes around the task.
  const allArrive = (): boolean =>
    inOrder.length === run.listHosts().size &&
    step.hasEnded === undefined &&
    inOrder.every((host) => toVerdict(findEntryDoubts(step, host)) === 'yes');
  if (size === 1) return () => 'yes';
  // `world` is set if made-up hosts stand in for an inventory that was not read. Any group may then really be empty, so
  // even the host of `db` may be the first of `hosts: web:db`.
  if (run.interpreter.hosts.world) return () => 'may';
  if (size > 1 && allArrive()) {
    // In some versions of Ansible, `meta: flush_handlers` lets other hosts get ahead, and run the task too.
    const forOthers = followsUnevenFlush(step) ? 'may' : 'no';
    // Each batch has `size` hosts, and all get to the task, so their positions decide.
    const firsts = new Set(inOrder.filter((_host, index) => index % size === 0));
    return (host) => (firsts.has(host) ? 'yes' : forOthers);
  }
  // Otherwise, several hosts may be the first. One is certain only if it has no rival, and all hosts are known.
  const candidates = new Set(findFirstHosts(step).hosts);
  const isAlone = candidates.size === 1 && run.interpreter.hosts.isComplete;
  const forCandidates = isAlone ? 'yes' : 'may';
  return (host) => (candidates.has(host) ? forCandidates : 'no');
}
