/** What decides the outcome of a task for later ones: the values that it sets or registers, or the items of its include. */
import { maxRunners } from '../host-files/trace-writers.js';
import { findFirstHosts } from '../plays/writes.js';
import { listWrites } from './step-writes.js';
import { oncePerObject } from '../../base/data/memo.js';
import { anything, decisive, type Inputs } from '../../formats/jinja/template-files.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { openRenderer, traceShared, type Renderer } from '../host-files/renderer.js';
import { itemsOf } from '../playbooks/fields.js';
import { findLoop, listRegistered } from '../playbooks/tasks.js';
import { findEntryDoubts, hasFlag } from '../plays/conditions.js';
import { listLoopNames } from '../plays/loops.js';
import type { Step, TaskStep } from '../plays/trace.js';
import { unknownFor } from '../templates/convert-value.js';
import { steers } from './calls.js';
import type { Catalog } from './catalog.js';
import { wordsOfLookup } from './words.js';

const tracersOf = oncePerObject(({ access, engineOf, interpreter }: Catalog) =>
  oncePerObject((step: TaskStep) =>
    interpreter.sharing.share((host): Inputs | undefined => {
      if (findEntryDoubts(step, host) === undefined) return undefined;
      const renderer = openRenderer(access, engineOf(step.run), step);
      return (
        renderer.engine.evaluate(() => [
          [
            undefined,
            ...listRegistered(step.node).flatMap(({ name, expression }) =>
              expression ? name : [],
            ),
          ].map((name) => traceShared(renderer, { step, host }, name)),
          traceAnyItem(renderer, step, host),
        ]) ?? [anything]
      );
    }),
  ),
);

/** Undefined if the host does not get to the task. Hosts with the same outcome often share the list. */
export function traceOutcome(catalog: Catalog, step: Step, host: string): Inputs | undefined {
  return catalog.hasHost(host) ? tracersOf(catalog)(step as TaskStep)(host) : undefined;
}

/** In a loop, the conditions and arguments may read something else for each item. */
function traceAnyItem({ scopes }: Renderer, step: TaskStep, host: string): Inputs {
  const { task } = step;
  const plugin = findLoop(task)?.key.replace(/^(?:with_|loop$)/, '');
  if (plugin === undefined) return [];
  // The files that an include or `include_vars` finds are compared as such.
  const isPlain = plugin === '' || (plugin === 'first_found' && steers(step));
  if (!isPlain && wordsOfLookup(plugin, false).length > 0) return [anything];
  const item = unknownFor('run-time', 'it stands for each item');
  const scope = scopes.open(
    { step, host },
    new Map(listLoopNames(task).map((name) => [name, item])),
  );
  const conditions = [...step.scope.keywords, task.node].flatMap((node) =>
    itemsOf(nodeAt(node, 'when')),
  );
  return [
    scopes.traceValue(scope, '', task.args),
    ...conditions.map((node) => {
      const verdict = scopes.decide(scope, node);
      return typeof verdict === 'object' ? verdict : decisive('', String(verdict));
    }),
  ];
}

/** For a task that one host runs for all: those of the hosts that may do so which its readers follow. */
export function listRunners(step: Step): readonly string[] {
  return listWrites(step).isShared ? findFirstHosts(step).hosts.slice(0, maxRunners + 1) : [];
}

export function delegatesFacts(step: Step): boolean {
  return hasFlag(step, 'delegate_facts');
}
