/**
 * Finds the tasks that only the command line can switch on, as `-e reset_cache=true` does here:
 *
 *     - file: {path: /var/cache/shop, state: absent}
 *       when: reset_cache | default(false)
 *
 * No host runs such a task as the project stands, but an edit of it is still a change.
 */
import { findDefinitions } from '../search/definitions.js';
import { findLoop } from '../playbooks/tasks.js';
import { fromWhen, listChain } from '../plays/open-conditions.js';
import type { Step, TaskStep } from '../plays/trace.js';
import type { OpenCondition } from '../host-files/model.js';
import { findGate, listUnsetNames } from './assumed-undefined.js';
import { listCallsIfRun } from './calls.js';
import type { Catalog } from './catalog.js';
import type { Call } from './model.js';
import { findHandler, isNamed, writtenName } from './picked-handlers.js';
import { listWhens } from './refused-conditions.js';
import { listNotified, type Stop } from './stops.js';
import { askShared } from '../host-files/ask-shared.js';
import { firstOfEach } from '../../base/data/distinct.js';

interface SwitchedOff {
  /** The names that decide whether the task runs, and that nothing in the project sets. */
  readonly names: readonly string[];
  /** The modules that the task would call, with their arguments. */
  readonly calls: readonly Call[];
}

/**
 * For a task (`step`) that the host skips: the names that would switch it on. Undefined if it is skipped for another
 * reason.
 */
export function findSwitchedOff(
  catalog: Catalog,
  step: Step,
  host: string,
): SwitchedOff | undefined {
  // The gate is where the host turns away: the task itself, or an include around it.
  const gate = findGate(catalog, step, host);
  const names = (gate ? listUnsetNames(catalog, gate, host) : []).filter((name) =>
    isSetNowhere(catalog, name),
  );
  // An import calls no module, and neither does a step without a task, such as the start of a role.
  const makesNoCall = step.task?.action.startsWith('import_') ?? true;
  if (names.length === 0 || makesNoCall) return undefined;
  return { names, calls: listSkippedCalls(catalog, step, host) };
}

/** What a task that the host skips would call. `askShared` computes it once for all hosts that are alike. */
export function listSkippedCalls(catalog: Catalog, step: Step, host: string): readonly Call[] {
  return askShared({ step, host }, listSkippedCalls, (asked) =>
    listCallsIfRun(catalog.openJob(step as TaskStep, asked.host), listConditions(step)),
  );
}

/**
 * The names that would switch on a task which notifies the handler at `step`. `stops` are the steps of the play among
 * which such tasks are searched.
 */
export function listSwitchesOfHandler(
  catalog: Catalog,
  step: Step,
  stops: readonly Stop[],
  host: string,
): readonly string[] {
  const handler = findHandler(step);
  // `isNamed` says whether a name in the `notify` of a task may be the name of the handler, or a topic in its `listen`.
  const names = stops.flatMap(({ step: notifier }) =>
    handler && isNamed(handler, writtenName(handler), listNotified(notifier))
      ? (findSwitchedOff(catalog, notifier, host)?.names ?? [])
      : [],
  );
  return [...new Set(names)];
}

/**
 * Whether the project never sets a name. Two sorts of definitions are ignored: those in a file that no play loads (the
 * kind `file`), which is meant for `-e @FILE`, and those whose name is a template. `keep` caches the answer.
 */
function isSetNowhere({ interpreter, plays }: Catalog, name: string): boolean {
  return interpreter.keep(plays, `is set nowhere ${name}`, () => {
    const { definitions } = findDefinitions(plays.project, name, plays.inventory.sourceFiles);
    return definitions.every(({ kind, isComputed }) => kind === 'file' || isComputed === true);
  });
}

/** The `when` and the loop of a task and of the includes around it, as they are written. */
function listConditions(step: Step): readonly OpenCondition[] {
  const conditions = listChain(step).flatMap((outer): readonly OpenCondition[] => {
    const loop = outer.task && findLoop(outer.task);
    const whens = listWhens(outer).map((node): OpenCondition => ({
      kind: 'when',
      written: fromWhen(node, outer).written,
      inputs: [],
    }));
    // Only a loop over a template is a condition. The items of a list that is written out are in the calls.
    if (loop?.value.kind !== 'string') return whens;
    return [...whens, { kind: 'loop', written: `${loop.value.value} has items`, inputs: [] }];
  });
  return firstOfEach(conditions, ({ written }) => written);
}
