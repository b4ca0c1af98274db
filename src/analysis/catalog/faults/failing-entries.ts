/**
 * The faults of a task that holds whole entries of `hostvars`, in which a variable needs something undefined:
 *
 *     - debug: {msg: "{{ item.inventory_hostname }}"}
 *       loop: "{{ groups.web | map('extract', hostvars) }}"
 *
 * From ansible-core 2.19 on, such an entry fails every loop and every argument. An older core only fails where it
 * evaluates the items once more, which it does with the variables of the task. If the version is not known, only
 * what fails on both counts.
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
} from '../../host-files/whole-entries.js';
import type { Entry } from '../model.js';
import { describeFault } from './describe-fault.js';
import type { TaskJob } from './failing-conditions.js';
import { toFault, type Fault } from './model.js';

type Job = TaskJob & { readonly host: string };

/**
 * What a broken entry does to a loop. An entry of `hostvars` is broken if one of its variables needs something
 * undefined.
 */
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
  if (!isNewCore(job)) return undefined;
  const [broken] = entries.flatMap((entry) => listBrokenIn(job.renderer, job.step, entry));
  return broken && toEntryFault(job, broken);
}

/** Looks for the first pass whose item holds a broken entry. */
export function findEntryInLoop(job: Job, passes: readonly Pass<Raw>[]): EntryInLoop | undefined {
  const { renderer, step } = job;
  const loop = findLoop(step.task);
  if (loop === undefined) return undefined;
  const mayHoldEntries =
    renderer.scopes.hasReadHostvars(step) ||
    listTemplates(loop.value, []).some(({ node }) => node.value.includes('hostvars'));
  const failsAtOnce =
    isNewCore(job) || evaluatesTerms.has(shortPluginName(loop.key.slice('with_'.length)));
  if (!mayHoldEntries || (!failsAtOnce && loop.key !== 'loop')) return undefined;
  const failsInTask = createTaskTest(job);
  for (const pass of passes) {
    const candidates = pass.doubt ? [] : listBrokenInItem(job, pass);
    const broken = isNewCore(job) ? candidates[0] : candidates.find(failsInTask);
    if (broken === undefined) continue;
    const fault = toEntryFault(job, broken);
    if (failsAtOnce) return { kind: 'loop fails', fault };
    const withUndefinedItem = undefineItem(job, pass, broken);
    return failsInLabel(job, withUndefinedItem)
      ? { kind: 'loop fails', fault }
      : { kind: 'item fails', pass: withUndefinedItem, fault };
  }
  return undefined;
}

/**
 * Gives a call that fails on an undefined item the message of the broken entry. Its own message would only name the
 * missing variable, which the task never mentions.
 */
export function explainByEntry(entry: Entry, faultOfHostvars: Fault): Entry {
  if (entry.kind !== 'call' || entry.fault?.kind !== 'expression') return entry;
  const { missingNames } = entry.fault;
  if (!faultOfHostvars.missingNames.some((name) => missingNames.includes(name))) return entry;
  return { ...entry, fault: { ...entry.fault, message: describeFault(faultOfHostvars) } };
}

function isNewCore({ renderer }: TaskJob): boolean {
  const { oldCore, version } = renderer.engine.controller;
  return oldCore === undefined && Boolean(version);
}

function toEntryFault({ step }: TaskJob, { message, missingNames }: BrokenEntry): Fault {
  return toFault({ kind: 'expression', message }, step.node, { missingNames });
}

function listBrokenInItem({ renderer, step, host }: Job, pass: Pass<Raw>): readonly BrokenEntry[] {
  const { engine, scopes } = renderer;
  const [item = null] = pass.locals.values();
  const open = (raw: Raw): Value => {
    const result = engine.capture(scopes.open({ step, host }), givenExpression, raw);
    return 'value' in result ? result.value : null;
  };
  const entries = engine.evaluate(() => listWholeEntries(item, open)) ?? [];
  return entries.flatMap((entry) => listBrokenIn(renderer, step, entry));
}

/** Returns a function that tests once for each template whether the variables of the task leave it undefined too. */
function createTaskTest({ renderer, step, host }: Job): (broken: BrokenEntry) => boolean {
  const { engine, scopes } = renderer;
  const tested = new Set<object>();
  return ({ template: { node, path }, missingNames }) => {
    if (tested.has(node) || missingNames.some((name) => listLoopNames(step.task).includes(name)))
      return false;
    tested.add(node);
    const scope = scopes.open({ step, host });
    const result = engine.evaluate(() =>
      engine.capture(scope, givenExpression, engine.convert(node, path, scope)),
    );
    return result !== undefined && 'kind' in result && result.kind === 'undefined';
  };
}

/**
 * Replaces the item of a pass by the failing template, so that `default` and `is defined` guard it as they do in
 * Ansible.
 */
function undefineItem(job: Job, pass: Pass<Raw>, { template }: BrokenEntry): Pass<Raw> {
  const { renderer, step, host } = job;
  const [name = 'item'] = listLoopVariables(step.task);
  const scope = renderer.scopes.open({ step, host });
  const item = renderer.engine.convert(template.node, template.path, scope);
  return { ...pass, locals: new Map(pass.locals).set(name, item) };
}

/**
 * Whether the label of a pass fails on its undefined item. Without a `label`, it does, since the whole item is the
 * label.
 */
function failsInLabel({ renderer, step, host }: Job, { locals }: Pass<Raw>): boolean {
  const label = nodeAt(step.node, 'loop_control', 'label');
  if (label === undefined) return true;
  const { read, failures } = openArguments(renderer, renderer.scopes.open({ step, host }, locals));
  renderer.engine.evaluate(() => read(label, ['label']));
  return failures.length > 0;
}
