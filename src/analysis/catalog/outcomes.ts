/**
 * Lists what the *outcome* of a task depends on, which is its effect on later tasks: the values that it sets or
 * registers, or the items of its include. These dependencies are called *inputs*. Here they are `domain` and the
 * condition:
 *
 *     - set_fact: {url: "http://{{ domain }}"}
 *       when: is_public
 *
 * If the inputs are equal in two revisions, `diff` need not look at the tasks that read `url`. A `step` is the task at
 * one place of a run.
 */
import { maxRunners } from '../host-files/trace-writers.js';
import { findFirstHosts } from '../plays/writes.js';
import { listWrites } from './step-writes.js';
import { anything, decisive, type Inputs } from '../../formats/jinja/template-files.js';
import { nodeAt, entriesOf } from '../../formats/yaml/look-up.js';
import { traceShared } from '../host-files/renderer.js';
import { findLoop } from '../playbooks/tasks.js';
import { hasFlag, mayReach } from '../plays/conditions.js';
import { listLoopNames } from '../plays/loops.js';
import { originalOf } from '../plays/repeated-runs.js';
import type { Step, TaskStep } from '../plays/trace.js';
import { unknownFor } from '../templates/convert-value.js';
import { steers } from './calls.js';
import type { Catalog } from './catalog.js';
import { wordsOfLookup } from './words.js';
import type { TaskJob } from './job.js';
import { askShared } from '../host-files/ask-shared.js';
import { listInheritedValues } from './keywords.js';

/**
 * The inputs of the outcome of a task: the values, files and conditions that it depends on. Undefined if the host does
 * not get to the task. Hosts with the same outcome often share the list.
 */
export function traceOutcome(catalog: Catalog, step: Step, host: string): Inputs | undefined {
  if (!catalog.hasHost(host)) return undefined;
  // `askShared` computes the list once for hosts that are alike, so the callback must use the step and host in `asked`.
  // `originalOf` lets a play that repeats an earlier run share the result of that run.
  return askShared({ step: originalOf(step), host }, catalog, (asked) => {
    if (!mayReach(asked.step, asked.host)) return undefined;
    const job = catalog.openJob(asked.step as TaskStep, asked.host);
    // `undefined` asks about the task as a whole. With a map in `register`, each key names a part of the result too.
    const names = [undefined, ...entriesOf(nodeAt(step.node, 'register')).map(({ key }) => key)];
    const traceNames = (): Inputs => names.map((name) => traceShared(job, asked, name));
    // If the evaluation exceeds its limits, the outcome may depend on `anything`.
    return job.engine.evaluate(() => [traceNames(), traceAnyItem(job)]) ?? [anything];
  });
}

/** What the arguments and conditions of a task with a loop read, whatever its item is. */
function traceAnyItem({ scopes, step, openScope }: TaskJob): Inputs {
  const { task } = step;
  // The lookup that makes the items: `items` for `with_items`. It is empty for `loop`, which calls none.
  const plugin = findLoop(task)?.key.replace(/^(?:with_|loop$)/, '');
  if (plugin === undefined) return [];
  if (mayLookupReadMore(plugin, step)) return [anything];
  const item = unknownFor('run-time', 'it stands for each item');
  const scope = openScope(new Map(listLoopNames(task).map((name) => [name, item])));
  const conditions = listInheritedValues(step, 'when');
  return [
    scopes.traceValue(scope, '', task.args),
    ...conditions.map((node) => {
      const verdict = scopes.decide(scope, node);
      // If only a run decides the condition, `verdict` lists the inputs that it depends on. Otherwise it is a boolean,
      // which `decisive` wraps as an input with no name and the text `true` or `false`.
      return typeof verdict === 'object' ? verdict : decisive('', String(verdict));
    }),
  ];
}

/** Whether the lookup of a loop may read files or variables beside its terms, which the inputs would then lack. */
function mayLookupReadMore(plugin: string, step: Step): boolean {
  if (plugin === '') return false;
  // A task *steers* if it is an include, `include_vars` or `set_fact`. If it loads the file that `first_found` picks,
  // `diff` compares the tasks or variables in that file anyway.
  if (plugin === 'first_found' && steers(step)) return false;
  // `wordsOfLookup` lists what the lookup may read. Its terms are not known here.
  const namesFixedFile = false;
  return wordsOfLookup(plugin, namesFixedFile).length > 0;
}

/**
 * The hosts that may run a task whose outcome reaches other hosts, as with `run_once`. Empty for any other task. The
 * list ends one after `maxRunners`, which is enough to show that there are too many.
 */
export function listRunners(step: Step): readonly string[] {
  return listWrites(step).isShared ? findFirstHosts(step).hosts.slice(0, maxRunners + 1) : [];
}

export function delegatesFacts(step: Step): boolean {
  return hasFlag(step, 'delegate_facts');
}
