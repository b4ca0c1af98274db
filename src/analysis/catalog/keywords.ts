/** The module, the arguments and the keywords of one call, with all that it inherits. */
import { oncePerObject } from '../../base/data/memo.js';
import { shortPluginName } from '../../base/text/ansible-names.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node, MapNode } from '../../formats/yaml/node.js';
import { itemsOf, mapsOf } from '../playbooks/fields.js';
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
import type { Step, TaskStep } from '../plays/trace.js';
import {
  segmentsOf,
  textOfArgument,
  textArgument,
  type ArgumentReader,
} from '../host-files/arguments.js';
import { nameOf } from '../host-files/contents.js';
import type { Argument } from '../host-files/model.js';

type Read = ArgumentReader['read'];

export const callOf = oncePerObject(({ node }: Task) => readCall(node, findModule(node)));

/** After `action`, the name of the module may be a template. */
export function readModule({ task, node }: TaskStep, read: Read): string {
  const { module } = callOf(task);
  return isTemplated(module)
    ? shortPluginName(nameOf(segmentsOf(read(textAt(node, module), ['action'])) ?? []))
    : module;
}

/** The task's own arguments beat those of `args`, and these beat `module_defaults`. */
export function readArguments(
  step: TaskStep,
  module: string,
  read: Read,
): ReadonlyMap<string, Argument> {
  const { entries, freeForm } = callOf(step.task);
  const args = new Map<string, Argument>();
  const add = (key: string, value: Argument | undefined): void => {
    if (value !== undefined && !args.has(key)) args.set(key, value);
  };
  const addAll = (key: string, node: Node | undefined): void => {
    const value = node && node.kind !== 'null' ? read(node, [key]) : undefined;
    if (value?.kind !== 'map' || (node === freeForm && takesCommand(module))) add(key, value);
    else for (const [name, part] of value.entries) add(name, part);
  };
  for (const [key, value] of new Map(entries.map((entry) => [entry.key, entry.value])))
    add(key, read(value, [key]));
  addAll('_raw_params', freeForm);
  addAll('_variable_params', nodeAt(step.node, 'args'));
  const defaults = listDefaults(step).findLast(({ key }) => lastWord(key) === lastWord(module));
  if (defaults && !missesDefaults(step)) addAll('module_defaults', defaults.value);
  return args;
}

/** Before 2.16.8 and 2.17.1, ansible-core gives no defaults to a module that `action` or `local_action` names. */
function missesDefaults({ task, run }: TaskStep): boolean {
  const version = run.interpreter.controller?.version ?? '';
  return /^2\.(?:1[0-5]|16\.[0-7]|17\.0)(?!\d)/.test(version) && !findModule(task.node);
}

function lastWord(module: string): string | undefined {
  return module.startsWith('group/') ? undefined : module.split('.').at(-1);
}

function listValues({ scope, node, task }: Step, key: string): readonly Node[] {
  return [...scope.keywords, ...(task ? [node] : [])].flatMap((owner) =>
    itemsOf(nodeAt(owner, key)),
  );
}

function listDefaults(step: Step): MapNode['entries'] {
  return listValues(step, 'module_defaults')
    .flatMap(mapsOf)
    .flatMap(({ entries }) => entries);
}

const plainKeywords = [
  ...inheritedKeywords.filter((key) => key !== 'module_defaults' && key !== 'environment'),
  'notify',
];
const ownKeywords = ['async', 'poll', 'retries', 'delay', 'listen'];

/** These hold conditions, which are evaluated after the call. */
export const resultKeywords: readonly string[] = ['changed_when', 'failed_when', 'until'];

/** These modules pass the call on to one of the others, which then gets its `module_defaults`. */
const backends = new Map([
  ['package', ['apt', 'dnf', 'yum']],
  ['service', ['systemd', 'systemd_service']],
]);

/** The keywords as they are written. The innermost one wins. */
const listKeywords = oncePerObject((step: TaskStep): ReadonlyMap<string, Node> => {
  const { node } = step;
  const module = step.kind === 'task' ? callOf(step.task).module : '';
  // Only a collection knows which modules are in its groups.
  const ofGroups = listDefaults(step).filter(
    ({ key }) => key.startsWith('group/') || backends.get(module)?.includes(lastWord(key) ?? ''),
  );
  const written = [
    ...plainKeywords.map((key) => [key, findKeyword(step, key)] as const),
    ...ownKeywords.map((key) => [key, nodeAt(node, key)] as const),
    ...['pause', 'break_when'].map((key) => [key, nodeAt(node, 'loop_control', key)] as const),
    ['delegate_to', nodeAt(node, 'local_action') && textAt(node, 'localhost')] as const,
    ...ofGroups.map(({ key, value }) => [key, value] as const),
  ];
  return new Map(
    written.flatMap(([key, value]) =>
      value && value.kind !== 'null' ? [[key, value] as const] : [],
    ),
  );
});

export function readKeywords(step: TaskStep, read: Read): Map<string, Argument> {
  const keywords = new Map<string, Argument>();
  for (const [key, node] of listKeywords(step)) {
    const value = read(node, [key]);
    if (value !== undefined) keywords.set(key, value);
  }
  const environment = listValues(step, 'environment').flatMap(
    (node, index): (readonly [string, Argument])[] => {
      const value = read(node, ['environment']);
      if (value?.kind === 'map') return [...value.entries];
      return value && textOfArgument(value) !== '' ? [[`(${index + 1})`, value]] : [];
    },
  );
  if (environment.length > 0)
    keywords.set('environment', { kind: 'map', entries: new Map(environment) });
  for (const key of resultKeywords) {
    const codes = itemsOf(nodeAt(step.node, key)).map((node) => fromWhen(node, step).written);
    if (codes.length > 0) keywords.set(key, textArgument(codes.join(' and ')));
  }
  const parts = listRegistered(step.node).flatMap(({ name, expression }) =>
    expression ? [[name, textArgument(fromWhen(expression, step).written)] as const] : [],
  );
  if (parts.length > 0) keywords.set('register', { kind: 'map', entries: new Map(parts) });
  const sections = listSections(step).filter((section) => section !== 'block');
  if (sections.length > 0) keywords.set('section', textArgument(sections.join(' ')));
  return keywords;
}

/** For each block around a task, outermost first: `rescued` stands for the `block` beside a `rescue`. */
export function listSections(
  step: Step,
): readonly ('block' | 'before always' | 'rescued' | 'rescue' | 'always')[] {
  return listChain(step).flatMap(({ task }) =>
    (task?.blocks ?? []).map((block, depth) => {
      const section = (['rescue', 'always'] as const).find(
        (key) => nodeAt(block, key) === task?.parts[depth],
      );
      const plain = nodeAt(block, 'always') ? 'before always' : 'block';
      return section ?? (itemsOf(nodeAt(block, 'rescue')).length > 0 ? 'rescued' : plain);
    }),
  );
}

/** The keywords that count for a play as a whole. */
export const playKeywords: readonly string[] =
  `gather_facts gather_subset gather_timeout fact_path serial strategy order
  max_fail_percentage force_handlers become validate_argspec`.split(/\s+/);
