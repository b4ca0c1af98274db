/**
 * Evaluates the module, the arguments and the keywords of a task for one call, which is one host and one item of a
 * loop. This includes what the task inherits from its play, roles and blocks, such as `become`, `environment` and
 * `module_defaults`. A `Step` is the task at its place in the run, and its `scope` has what it inherits.
 */
import { oncePerObject } from '../../base/data/memo.js';
import { shortPluginName } from '../../base/text/ansible-names.js';
import { nodeAt, entriesOf } from '../../formats/yaml/look-up.js';
import type { Node, MapNode } from '../../formats/yaml/node.js';
import { entriesIn, itemsAt } from '../playbooks/fields.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { textAt } from '../playbooks/nodes.js';
import { listRegistered, type Task } from '../playbooks/tasks.js';
import {
  findModule,
  inheritedKeywords,
  readCall,
  takesCommand,
} from '../playbooks/written-call.js';
import { findKeyword } from '../plays/conditions.js';
import { fromWhen, listChain } from '../plays/open-conditions.js';
import type { Step, TaskStep, Write } from '../plays/trace.js';
import {
  segmentsOf,
  textOfArgument,
  textArgument,
  type ArgumentReader,
  openArguments,
} from '../host-files/arguments.js';
import { nameOf } from '../host-files/contents.js';
import { type Argument, definedEntries } from '../host-files/model.js';
import type { StepJob } from './job.js';
import { countWrites } from '../plays/state.js';
import { lastOfEach } from '../../base/data/distinct.js';

/** Evaluates the templates in a node for the call. The parts that only a run knows become placeholders. */
type ReadArgument = ArgumentReader['read'];

/** The module and the arguments of a task, as they are written. */
export const callOf = oncePerObject(({ node }: Task) => readCall(node));

/** After `action`, the name of the module may be a template. */
export function readModule({ task, node }: TaskStep, read: ReadArgument): string {
  const { module } = callOf(task);
  return isTemplated(module)
    ? shortPluginName(nameOf(segmentsOf(read(textAt(node, module), ['action'])) ?? []))
    : module;
}

/** The task's own arguments beat those of `args`, and these beat `module_defaults`. */
export function readArguments(
  step: TaskStep,
  module: string,
  read: ReadArgument,
): ReadonlyMap<string, Argument> {
  const { entries, freeForm } = callOf(step.task);
  const args = new Map<string, Argument>();
  // The first value of a key wins, so the sources are added from the highest precedence to the lowest.
  const add = (key: string, value: Argument | undefined): void => {
    if (value !== undefined && !args.has(key)) args.set(key, value);
  };
  /** Adds the entries of a map. Any other value, and a command, stays one argument under `key`. */
  const addAll = (key: string, node: Node | undefined): void => {
    const value = node && node.kind !== 'null' ? read(node, [key]) : undefined;
    const isCommand = node === freeForm && takesCommand(module);
    if (value?.kind === 'map' && !isCommand)
      for (const [name, part] of value.entries) add(name, part);
    else add(key, value);
  };
  for (const { key, value } of lastOfEach(entries, (entry) => entry.key))
    add(key, read(value, [key]));
  // `freeForm` is what follows the module without a key, as in `command: ls` or `apt: "{{ options }}"`.
  addAll('_raw_params', freeForm);
  addAll('_variable_params', nodeAt(step.node, 'args'));
  const defaults = listDefaults(step).findLast(
    ({ key }) => shortNameOf(key) === shortNameOf(module),
  );
  if (defaults && !missesDefaults(step)) addAll('module_defaults', defaults.value);
  return args;
}

/** Before 2.16.8 and 2.17.1, ansible-core gives no defaults to a module that `action` or `local_action` names. */
function missesDefaults({ task, run }: TaskStep): boolean {
  const version = run.interpreter.controller?.version ?? '';
  // `findModule` finds only a module that is a key of the task, as in `apt: …`.
  return /^2\.(?:1[0-5]|16\.[0-7]|17\.0)(?!\d)/.test(version) && !findModule(task.node);
}

/** `apt` for `ansible.builtin.apt`. Undefined for a group of modules in `module_defaults`, such as `group/aws`. */
function shortNameOf(module: string): string | undefined {
  return module.startsWith('group/') ? undefined : module.split('.').at(-1);
}

/** All values of a keyword that adds up, outermost first. */
export function listInheritedValues({ scope, node, task }: Step, key: string): readonly Node[] {
  return [...scope.keywords, ...(task ? [node] : [])].flatMap((owner) => itemsAt(owner, key));
}

function listDefaults(step: Step): MapNode['entries'] {
  return listInheritedValues(step, 'module_defaults').flatMap(entriesIn);
}

/** The keywords of which the innermost value wins. `module_defaults` and `environment` add up instead. */
const plainKeywords = [
  ...inheritedKeywords.filter((key) => key !== 'module_defaults' && key !== 'environment'),
  'notify',
];
/** The keywords that are read only on the task itself. */
const ownKeywords = ['async', 'poll', 'retries', 'delay', 'listen'];

/** These hold conditions, which are evaluated after the call. */
export const resultKeywords: readonly string[] = ['changed_when', 'failed_when', 'until'];

/** These modules pass the call on to one of the others, which then gets its `module_defaults`. */
const backends = new Map([
  ['package', ['apt', 'dnf', 'yum']],
  ['service', ['systemd', 'systemd_service']],
]);

/**
 * The keywords of a task as they are written. The `module_defaults` that only may apply, such as those of `group/aws` or
 * of a backend, count as keywords too.
 */
const listKeywords = oncePerObject((step: TaskStep): ReadonlyMap<string, Node> => {
  const { node } = step;
  const module = step.kind === 'task' ? callOf(step.task).module : '';
  // Only a collection knows which modules are in its groups, and only a run knows the backend.
  const possibleDefaults = listDefaults(step).filter(
    ({ key }) => key.startsWith('group/') || backends.get(module)?.includes(shortNameOf(key) ?? ''),
  );
  const written = [
    ...plainKeywords.map((key) => [key, findKeyword(step, key)] as const),
    ...ownKeywords.map((key) => [key, nodeAt(node, key)] as const),
    ...['pause', 'break_when'].map((key) => [key, nodeAt(node, 'loop_control', key)] as const),
    // `local_action` implies `delegate_to: localhost`.
    ['delegate_to', nodeAt(node, 'local_action') && textAt(node, 'localhost')] as const,
    ...possibleDefaults.map(({ key, value }) => [key, value] as const),
  ];
  return definedEntries(written.filter(([, value]) => value?.kind !== 'null'));
});

/**
 * Evaluates the keywords of a task. Conditions such as `failed_when` are not evaluated, but kept as code. The made-up
 * keyword `section` says in which parts of blocks the task is, such as `rescue`.
 */
export function readKeywords(step: TaskStep, read: ReadArgument): Map<string, Argument> {
  const readCode = (nodes: readonly Node[]): Argument | undefined =>
    nodes.length === 0
      ? undefined
      : textArgument(nodes.map((node) => fromWhen(node, step).written).join(' and '));
  const sections = listSections(step).filter((section) => section !== 'block');
  return definedEntries([
    ...Array.from(listKeywords(step), ([key, node]) => [key, read(node, [key])] as const),
    ['environment', toMapArgument(readEnvironment(step, read))],
    ...resultKeywords.map((key) => [key, readCode(itemsAt(step.node, key))] as const),
    // Only a `register` that maps names to expressions counts, and the expressions are kept as code.
    [
      'register',
      toMapArgument(
        entriesOf(nodeAt(step.node, 'register')).map(({ key, value }) => [
          key,
          textArgument(fromWhen(value, step).written),
        ]),
      ),
    ],
    ['section', sections.length === 0 ? undefined : textArgument(sections.join(' '))],
  ]);
}

type ArgumentEntries = readonly (readonly [string, Argument])[];

/**
 * The variables of all `environment` keywords. A value that is no map, perhaps because only a run knows it, gets its
 * position as its key, such as `(2)`.
 */
function readEnvironment(step: TaskStep, read: ReadArgument): ArgumentEntries {
  return listInheritedValues(step, 'environment').flatMap((node, index): ArgumentEntries => {
    const value = read(node, ['environment']);
    if (value?.kind === 'map') return [...value.entries];
    return value && textOfArgument(value) !== '' ? [[`(${index + 1})`, value]] : [];
  });
}

function toMapArgument(entries: ArgumentEntries): Argument | undefined {
  return entries.length === 0 ? undefined : { kind: 'map', entries: new Map(entries) };
}

/** Evaluates a key that is written on a step itself, such as its `name`, or another `node` as if it were that key. */
export function readKeyOfStep(
  job: StepJob,
  key: string,
  node = nodeAt(job.step.node, key),
): Argument | undefined {
  return node && job.engine.evaluate(() => openArguments(job, job.openScope()).read(node, [key]));
}

/**
 * The part that a task is in, for each block around it, outermost first. The `block` of one with a `rescue` is called
 * `rescued`, and that of one with only an `always` is called `block with always`.
 */
export function listSections(
  step: Step,
): readonly ('block' | 'block with always' | 'rescued' | 'rescue' | 'always')[] {
  return listChain(step).flatMap(({ task }) =>
    (task?.blocks ?? []).map((block, depth) => {
      // `parts` has, for each block, the list of tasks that leads to this one.
      const rescueOrAlways = (['rescue', 'always'] as const).find(
        (key) => nodeAt(block, key) === task?.parts[depth],
      );
      const nameWithoutRescue = nodeAt(block, 'always') ? 'block with always' : 'block';
      return (
        rescueOrAlways ?? (itemsAt(block, 'rescue').length > 0 ? 'rescued' : nameWithoutRescue)
      );
    }),
  );
}

/** The keywords that count for a play as a whole. */
export const playKeywords: readonly string[] =
  `gather_facts gather_subset gather_timeout fact_path serial strategy order
  max_fail_percentage force_handlers become validate_argspec`.split(/\s+/);

/** The last `set_fact` or `register` of a variable before a step. Undefined unless it is a `register`. */
export function findLastRegister({ run, time }: Step, name: string): Write<unknown> | undefined {
  const writes = run.state.facts.find([name]);
  // The writes are in the order of the run, and `countWrites` counts those before `time`.
  const last = writes[countWrites(writes, time) - 1];
  return listRegistered(last?.step.node).some((registered) => registered.name === name)
    ? last
    : undefined;
}
