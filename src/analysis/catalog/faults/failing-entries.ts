/**
 * Finds out whether a task fails because it holds a *broken entry* of `hostvars`: all variables of a host, one of which
 * needs something undefined. This task fails if any host of `web` has `url: "{{ undefined_name }}"`:
 *
 *     - debug: {msg: "{{ item.inventory_hostname }}"}
 *       loop: "{{ groups.web | map('extract', hostvars) }}"
 *
 * From ansible-core 2.19 on, a broken entry fails every loop and every argument. An older core only fails where it
 * evaluates the items once more, which it does with the variables of the task. If the version is not known, only what
 * fails on both counts.
 *
 * A `job` is the task on one host, with the `engine` that evaluates its templates. A `pass` is one iteration of its
 * loop.
 */
import { shortPluginName } from '../../../base/text/ansible-names.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import type { Raw, Value } from '../../../formats/jinja/expressions.js';
import { findLoop, listLoopVariables } from '../../playbooks/tasks.js';
import { listLoopNames, type Pass } from '../../plays/loops.js';
import { listTemplates } from '../../templates/convert-value.js';
import { openArguments } from '../../host-files/arguments.js';
import { givenExpression } from '../../host-files/engine.js';
import {
  listBrokenIn,
  listWholeEntries,
  type BrokenEntry,
  findUndefinedIn,
} from '../../host-files/whole-entries.js';
import type { Entry } from '../model.js';
import { describeFault } from './describe-fault.js';
import { type Fault, expressionFault } from './model.js';
import type { TaskJob } from '../job.js';
import { isNewCore } from '../../templates/controller.js';
import { addIfNew } from '../../../base/data/arrays.js';

/** What a broken entry does to a loop. */
type EntryInLoop =
  | { readonly kind: 'loop fails'; readonly fault: Fault }
  /** The item of one pass is undefined for the task that reads it. */
  | { readonly kind: 'item fails'; readonly pass: Pass<Raw>; readonly fault: Fault };

/** Before 2.19, these lookups evaluate their terms once more. */
const evaluatesTerms: ReadonlySet<string> = new Set(['nested', 'together']);

/**
 * The fault for the first broken one of the `entries` that the arguments of a call hold. Undefined unless the core is
 * known to be 2.19 or later.
 */
export function findFailingEntry(job: TaskJob, entries: readonly Value[]): Fault | undefined {
  if (!isNewCore(job.engine.controller)) return undefined;
  const [broken] = entries.flatMap((entry) => listBrokenIn(job, entry));
  return broken && toEntryFault(job, broken);
}

/**
 * Looks for the first pass whose item holds a broken entry. From 2.19 on, that fails the whole loop. An older core does
 * so only for `with_nested` and `with_together`. With `loop`, it leaves the item undefined, and with any other `with_`
 * it does not fail.
 */
export function findEntryInLoop(
  job: TaskJob,
  passes: readonly Pass<Raw>[],
): EntryInLoop | undefined {
  const { step } = job;
  const loop = findLoop(step.task);
  if (loop === undefined) return undefined;
  // A quick test: the task has read `hostvars` already, or its loop has that word in a template.
  const mayHoldEntries =
    job.scopes.hasReadHostvars(step) ||
    listTemplates(loop.value, []).some(({ node }) => node.value.includes('hostvars'));
  if (!mayHoldEntries) return undefined;
  const isNewVersion = isNewCore(job.engine.controller);
  const failsWholeLoop =
    isNewVersion || evaluatesTerms.has(shortPluginName(loop.key.slice('with_'.length)));
  // On an older core, a loop such as `with_items` passes a broken entry on without failing.
  if (!failsWholeLoop && loop.key !== 'loop') return undefined;
  const failsInTask = createTaskTest(job);
  for (const pass of passes) {
    // A pass with `doubt` may never happen.
    const candidates = pass.doubt ? [] : listBrokenInItem(job, pass);
    // An older core fails only if the variables of the task do not supply the missing name either.
    const broken = isNewVersion ? candidates[0] : candidates.find(failsInTask);
    if (broken === undefined) continue;
    const fault = toEntryFault(job, broken);
    if (failsWholeLoop) return { kind: 'loop fails', fault };
    const withUndefinedItem = undefineItem(job, pass, broken);
    return failsInLabel(job, withUndefinedItem)
      ? { kind: 'loop fails', fault }
      : { kind: 'item fails', pass: withUndefinedItem, fault };
  }
  return undefined;
}

/**
 * Gives a call that fails on an undefined item the message of the broken entry of `hostvars`. Its own message would
 * only name the missing variable, which the task never mentions. Here, `Entry` is the record of what a task does, such
 * as a call of a module.
 */
export function explainByEntry(call: Entry, faultOfHostvars: Fault): Entry {
  if (call.kind !== 'call' || call.fault?.kind !== 'expression') return call;
  const { missingNames } = call.fault;
  if (!faultOfHostvars.missingNames.some((name) => missingNames.includes(name))) return call;
  return { ...call, fault: { ...call.fault, message: describeFault(faultOfHostvars) } };
}

function toEntryFault({ step }: TaskJob, { message, missingNames }: BrokenEntry): Fault {
  return expressionFault(message, step.node, { missingNames });
}

/** The broken entries anywhere in the item of a pass. */
function listBrokenInItem(job: TaskJob, pass: Pass<Raw>): readonly BrokenEntry[] {
  const { engine } = job;
  const [item = null] = pass.locals.values();
  // Evaluates a part of the item that is still a template. A part that fails counts as null.
  const evaluatePart = (raw: Raw): Value => {
    const result = engine.capture(job.openScope(), givenExpression, raw);
    return 'value' in result ? result.value : null;
  };
  const entries = engine.evaluate(() => listWholeEntries(item, evaluatePart)) ?? [];
  return entries.flatMap((entry) => listBrokenIn(job, entry));
}

/**
 * Returns a test whether the failing template of a broken entry also fails with the variables of the task. It does not
 * if the loop sets the missing name. The caller stops at the first template that fails, so one that comes up again has
 * passed before, and is not evaluated twice.
 */
function createTaskTest({ engine, step, openScope }: TaskJob): (broken: BrokenEntry) => boolean {
  const testedTemplates = new Set<object>();
  return ({ template, missingNames }) =>
    !missingNames.some((name) => listLoopNames(step.task).includes(name)) &&
    addIfNew(testedTemplates, template.node) &&
    findUndefinedIn(engine, openScope(), template) !== undefined;
}

/**
 * Replaces the item of a pass by the failing template, so that `default` and `is defined` guard it as they do in
 * Ansible.
 */
function undefineItem(
  { engine, step, openScope }: TaskJob,
  pass: Pass<Raw>,
  { template }: BrokenEntry,
): Pass<Raw> {
  const [name = 'item'] = listLoopVariables(step.task);
  const item = engine.convert(template.node, template.path, openScope());
  return { ...pass, locals: new Map(pass.locals).set(name, item) };
}

/**
 * Whether the label of a pass fails on its undefined item. Without a `label`, it does, since the whole item is the
 * label.
 */
function failsInLabel(job: TaskJob, { locals }: Pass<Raw>): boolean {
  const label = nodeAt(job.step.node, 'loop_control', 'label');
  if (label === undefined) return true;
  const { read, failures } = openArguments(job, job.openScope(locals));
  job.engine.evaluate(() => read(label, ['label']));
  return failures.length > 0;
}
