/**
 * Works out what a variable depends on if only a run decides its value, so that `diff` can tell whether it may have
 * changed.
 *
 *     - command: cat {{ path }}
 *       register: out
 *       when: enabled
 *
 * The *trace* of `out` is a nested list of *inputs*: the module `command`, its argument, the value of `path`, and the
 * condition. In general, it has the written values and the tasks that may set the variable, in order, each with its
 * conditions. The input `anything` says that the value may depend on more than is listed.
 *
 * The main functions are `traceVariable` and `traceTask`. A `Viewpoint` is a host at a *step*, which is a task at one
 * place in a play.
 */
import { basename } from 'node:path';
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { mapsOf, textOf } from '../playbooks/fields.js';
import { textAt, templateAt, keyOfValue } from '../playbooks/nodes.js';
import type { Entry, Node } from '../../formats/yaml/node.js';
import { dictOf, type Raw } from '../../formats/jinja/expressions.js';
import {
  listInputs,
  decisive,
  formula,
  anything,
  type Inputs,
  type Input,
} from '../../formats/jinja/template-files.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { resolveOne } from '../playbooks/resolve-name.js';
import { findLoop, listRegistered } from '../playbooks/tasks.js';
import type { Value } from '../playbooks/value.js';
import { listComputingTasks, mayBeComputed } from '../plays/computed-names.js';
import { findSearch } from '../plays/find-files.js';
import { isWork } from '../plays/list-steps.js';
import { findTaskDoubts, listLoopNames } from '../plays/loops.js';
import { findMapLoop, type MapLoop } from '../plays/map-loops.js';
import { askView } from '../plays/membership.js';
import { describeDoubts, listChain } from '../plays/open-conditions.js';
import { listLayers, variablesAt } from '../plays/read.js';
import { findKeyword } from '../plays/conditions.js';
import { readCall, findModule } from '../playbooks/written-call.js';
import type { Step, Viewpoint, TaskStep, PlayRun } from '../plays/trace.js';
import { findFirstHosts } from '../plays/writes.js';
import type { PlayLayer } from '../plays/written-layers.js';
import { unknownFor } from '../templates/convert-value.js';
import type { TemplateScope } from '../templates/scopes.js';
import { askShared } from './ask-shared.js';
import { findSameStep } from '../plays/repeated-runs.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { listSetters } from './list-setters.js';

/** What the functions of this file need from the evaluator of templates. */
export interface Tracer {
  /** The scope of a step on a host. `locals` beat all variables. */
  readonly open: (viewpoint: Viewpoint, locals?: ReadonlyMap<string, Raw>) => TemplateScope;
  /** Converts a value that only a run knows in full. If no part of it is known, the result is one unknown value. */
  readonly readUndecided: (viewpoint: Viewpoint, name: string, value: Value) => Raw;
  /** The trace of a written value, with all that its templates read. `name` only labels it. */
  readonly traceValue: (scope: TemplateScope, name: string, node: Node) => Inputs;
  /** The trace of the template `{{ name }}`. */
  readonly traceName: (scope: TemplateScope, name: string) => Inputs;
  /** The trace of a task, with its conditions. Its name and spelling do not count, nor the facts that it sets beside `fact`. */
  readonly traceTask: (viewpoint: Viewpoint, fact?: string) => Inputs;
  /** Whether a condition holds. If only a run decides, this gives the trace of each open operand of `and`. */
  readonly decide: (scope: TemplateScope, condition: Node) => boolean | Inputs;
  /** Like `decide`, with the variables of a step, such as an include around the task. */
  readonly decideAt: (viewpoint: Viewpoint, condition: Node) => boolean | Inputs;
}

/**
 * The trace of a variable: its written values from the last one that certainly applies, the tasks that may set it, and
 * the loops around the task that bind it.
 */
export function traceVariable(tracer: Tracer, viewpoint: Viewpoint, name: string): Inputs {
  const { step, host } = viewpoint;
  // A *layer* is one map of variables. Those of plays and roles rank below or above those of the inventory.
  const { below, above } = listLayers(step, host, [name]).possible;
  const layers = [...below, ...askView(viewpoint, (view) => view.listLayers(name)), ...above];
  const winnerIndex = layers.findLastIndex(certainlyReplaces);
  // The includes around the task whose loop variable has this name.
  const loops = listChain(step)
    .slice(0, -1)
    .filter(({ task }) => task && listLoopNames(task).includes(name));
  return [
    ...layers
      .slice(Math.max(winnerIndex, 0))
      .map((layer) => traceLayer(tracer, viewpoint, name, layer)),
    ...traceWrites(tracer, viewpoint, name),
    ...loops.map((loop) => tracer.traceTask({ step: loop, host })),
    // A task may set a variable whose name it computes.
    layers.length === 0 && mayBeComputed(step, name)
      ? [anything, listComputingTasks(step).map((node) => textInput(keyOfValue(node)))]
      : [],
  ];
}

/**
 * Whether the layers below this one cannot affect the value. Such a layer sets something, and either always applies
 * without merging, or is known to replace the value with an unknown one (`hidesLower`).
 */
function certainlyReplaces({ condition, hidesLower, vars, combines }: PlayLayer): boolean {
  return (
    vars.entries.length > 0 &&
    (hidesLower === true || (condition === undefined && combines !== 'merge'))
  );
}

/**
 * The trace of a task: its module, arguments, loop, keywords and conditions. `fact` names the variable that is asked
 * about. Of a `set_fact`, only the argument for that variable then counts.
 */
export function traceTask(tracer: Tracer, viewpoint: Viewpoint, fact: string | undefined): Inputs {
  const { step } = viewpoint;
  if (step.task === undefined) return [];
  // A `set_fact` that makes a variable of each key of a map is traced key by key.
  const mapLoop = findMapLoop(step, viewpoint.host);
  if (fact !== undefined && mapLoop?.keys.has(fact) === true)
    return traceKey(tracer, viewpoint, mapLoop, fact);
  const { node, action } = step.task;
  const call = readCall(node);
  const assignedValue =
    action === 'set_fact' ? findAssignedValue(viewpoint, call.entries, fact) : undefined;
  const loop = findLoop(step.task);
  // False for a task that only sets variables or groups, or includes others.
  const runsModule = isWork(step);
  const parts = [
    ...listArguments(call, assignedValue),
    // `with_items` counts as `loop`.
    { key: loop?.key.replace('with_items', 'loop') ?? '', value: loop?.value },
    ...(runsModule ? resultChangingKeywords : []).map((key) => ({
      key,
      value: findKeyword(step, key),
    })),
  ];
  // Only the trace of an assigned value gets a label, which is the name of the fact.
  const tracePart = (key: string, value: Node): Inputs =>
    traceSearch(tracer, viewpoint, value) ??
    traceWritten(
      tracer,
      viewpoint,
      (assignedValue && fact) ?? '',
      runsModule ? withPlainSpelling(value, key) : value,
    );
  // Such as `stat 0`. The number tells equal calls apart, whose results may differ.
  const moduleInput = textInput(`${withoutCollection(call.module)} ${countEarlierRepeats(step)}`);
  if (runsModule) producers.set(moduleInput, step);
  // With `register: {code: _task.result.rc}`, an expression gives the variable its value.
  const registeredExpression = textOf(
    listRegistered(node).find(({ name }) => name === fact)?.expression,
  );
  return [
    moduleInput,
    ...parts.map(({ key, value }) => (value ? [textInput(key), tracePart(key, value)] : [])),
    registeredExpression === undefined
      ? []
      : traceWritten(
          tracer,
          viewpoint,
          fact ?? '',
          templateAt(node, `{{ ${registeredExpression} }}`),
        ),
    ...traceConditions(tracer, viewpoint),
  ];
}

/** An argument of a task. An empty `key` keeps its name out of the trace. */
interface Argument {
  readonly key: string;
  readonly value: Node | undefined;
}

/**
 * The free form of a call, and then its arguments in the order of their names. `cmd` and `file` lose their names, since
 * they mean the same as the free form. The `assignedValue` of a `set_fact` replaces all its arguments.
 */
function listArguments(
  { entries, freeForm }: ReturnType<typeof readCall>,
  assignedValue: Node | undefined,
): readonly Argument[] {
  const args = assignedValue
    ? [{ key: '', value: assignedValue }]
    : entries.map((entry) => (/^(?:cmd|file)$/.test(entry.key) ? { ...entry, key: '' } : entry));
  return [
    { key: '', value: freeForm },
    ...args.toSorted((left, right) => byCodePoint(left.key, right.key)),
  ];
}

/** The keywords that can change what a task gives. */
const resultChangingKeywords = [
  'delegate_to',
  'become',
  'become_user',
  'environment',
  'run_once',
  'args',
];

/** Maps the input that names the module of a task to that task. */
const producers = new WeakMap<Input, Step>();

/** The tasks whose registered results some inputs of a step have read. */
export function listProducers(reader: Step, inputs: Inputs): readonly Step[] {
  return (
    listInputs(inputs)
      .flatMap((input) => producers.get(input) ?? [])
      // A trace may come from another playbook with the same plays, and then names the steps of that one.
      .map((step) => findSameStep(reader.run.state.runs[step.run.index], step))
  );
}

/** If `lookup('first_found', …)` chooses the file of an include, it depends only on its terms and on the files that fit them. */
function traceSearch(tracer: Tracer, viewpoint: Viewpoint, written: Node): Inputs | undefined {
  const { step } = viewpoint;
  if (step.task?.action.startsWith('include_') !== true) return undefined;
  const search = findSearch(step, variablesAt(viewpoint), textOf(written) ?? '');
  return (
    search && [
      search.terms.map((term) => traceWritten(tracer, viewpoint, '', term)),
      search.paths.map((path) => textInput(basename(path))),
    ]
  );
}

/**
 * For a `set_fact` that loops over a map and makes a variable of each key. Such a variable depends on its own key and
 * on what chooses the map, but not on the other keys.
 */
function traceKey(tracer: Tracer, viewpoint: Viewpoint, loop: MapLoop, fact: string): Inputs {
  const key = loop.keys.get(fact) ?? '';
  const item = dictOf([
    ['key', key],
    ['value', unknownFor('run-time', 'only a run decides its value')],
  ]);
  const ofItem = tracer.open(viewpoint, new Map([[loop.itemName, item]]));
  /** Decides the task's own conditions with that item, and those of the includes around it as usual. */
  const decideAt: Tracer['decideAt'] = (reader, condition) =>
    reader.step === viewpoint.step
      ? tracer.decide(ofItem, condition)
      : tracer.decideAt(reader, condition);
  return [
    // `holder` is the variable that has the map.
    traceWrites(tracer, viewpoint, loop.holder),
    ...loop.maps.map((map) => {
      const file = basename(map.source.path);
      const value = nodeAt(map, key);
      return [
        textInput(file),
        value ? traceWritten(tracer, viewpoint, `${key} in ${file}`, value) : [],
      ];
    }),
    tracer.traceValue(ofItem, fact, loop.assignment.value),
    ...traceConditions({ ...tracer, decideAt }, viewpoint),
  ];
}

/** The value that a `set_fact` gives to `fact`. The task may compute that name. */
function findAssignedValue(
  viewpoint: Viewpoint,
  entries: readonly Entry[],
  fact: string | undefined,
): Node | undefined {
  const nameOf = (entry: Entry): string =>
    isTemplated(entry.key) ? resolveOne(variablesAt(viewpoint), entry.key, entry).text : entry.key;
  return entries.find((entry) => nameOf(entry) === fact)?.value;
}

/** How many tasks before it in its file register the same call, as `stat` does before and after a change. */
export function countEarlierRepeats(step: Step): number {
  return indexRepeats(step.run).get(step) ?? 0;
}

const indexRepeats = oncePerObject(({ steps }: PlayRun): ReadonlyMap<Step, number> => {
  // The tasks with `register`, grouped by the file or play that has them. All other steps share the key `undefined`.
  const byFile = groupedBy(steps, ({ task, parent }) => nodeAt(task?.node, 'register') && parent);
  const textOfCall = ({ task }: Step): string => {
    const call = task && findModule(task.node);
    return call ? withoutCollection(call.key) + keyOfValue(call.value) : '';
  };
  const equalCalls = [...byFile.values()].flatMap((inFile) => [
    ...groupedBy(inFile, textOfCall).values(),
  ]);
  return new Map(equalCalls.flatMap((alike) => alike.map((step, index) => [step, index] as const)));
});

/** Gives an argument one spelling. To a module, `yes` and `true` are the same, and so are `80` and `"80"`. */
function withPlainSpelling(node: Node, key: string): Node {
  // YAML reads `mode: 0644` as an octal number, which means the same as `"0644"`.
  if (key === 'mode' && node.kind === 'int')
    return textAt(node, node.value.toString(8).padStart(4, '0'));
  if (isSensitive(node) || !/^(?:bool|int|string)$/.test(node.kind) || !('value' in node))
    return node;
  const text = spellingOf(String(node.value));
  return text === node.value ? node : textAt(node, text);
}

/** Spells each word for a boolean as `true` or `false`. Any other text stays as it is. */
export function spellingOf(text: string): string {
  if (/^(?:yes|true|on)$/i.test(text)) return 'true';
  return /^(?:no|false|off)$/i.test(text) ? 'false' : text;
}

/**
 * The trace of the conditions that only a run decides (the *doubts*), of a task and of the includes around it. A task
 * that the host certainly skips has the single input `skipped`.
 */
function traceConditions(tracer: Tracer, viewpoint: Viewpoint): Inputs {
  const { step, host } = viewpoint;
  // `askShared` caches this under the key `traceConditions`, since each later reader of the task's result asks again.
  // The cast is safe, since `traceTask` has returned early for a step without a task.
  const doubts = askShared(viewpoint, traceConditions, (asked) =>
    findTaskDoubts(step as TaskStep, asked.host),
  );
  if (doubts === undefined) return [textInput('skipped')];
  return describeDoubts(viewpoint, doubts).flatMap(({ written, when, include }): Inputs => {
    // A doubt that is no `when`, such as whether a handler is notified, counts by its description. If the doubt is
    // which file an include chooses, that include counts too.
    if (when === undefined)
      return [textInput(written), include ? tracer.traceTask({ step: include, host }) : []];
    const verdictOrTrace = tracer.decideAt({ step: when.step, host }, when.node);
    if (verdictOrTrace === true) return [];
    return verdictOrTrace === false ? [textInput('skipped')] : verdictOrTrace;
  });
}

/** If one host runs a task for all, as with `run_once`, at most this many of the hosts that may do so are traced. */
export const maxRunners = 4;

/**
 * The traces of the tasks that may have set a variable, the earliest first. In this order, a task that reads what the
 * one before it has set, as when a loop builds a list, finds that one traced already.
 */
function traceWrites(tracer: Tracer, viewpoint: Viewpoint, name: string): Inputs {
  const { step, host } = viewpoint;
  return listSetters(viewpoint, name)
    .toReversed()
    .map(({ step: writer, isShared }) => {
      if (!isShared) return tracer.traceTask({ step: writer, host }, name);
      // One host runs the task for all, so the trace is that of each host which may do so. `apart` tells the cache that
      // these questions are not about the current host.
      return step.run.interpreter.sharing.apart(() => {
        const { hosts } = findFirstHosts(writer);
        const traces = hosts
          .slice(0, maxRunners)
          .map((runner) => tracer.traceTask({ step: writer, host: runner }, name));
        return [traces, hosts.length > maxRunners ? anything : []];
      });
    });
}

/** The trace of a variable in one layer, such as a file of `group_vars`. What tasks set is left to `traceWrites`. */
function traceLayer(tracer: Tracer, viewpoint: Viewpoint, name: string, layer: PlayLayer): Inputs {
  const { kind, vars, condition, holds: nestedPaths = [], isUnread } = layer;
  if (kind === 'set_fact' || kind === 'register' || isUnread === true) return [];
  const { files } = viewpoint.step.run.project;
  const written = nodeAt(vars, name);
  const nodes = [
    written ?? [],
    kind === 'vars_prompt' ? listPromptSettings(viewpoint.step, vars) : [],
    // With `include_vars: {name: x}`, these whole files may be the value of `x`.
    nestedPaths.flatMap((path) => files.parseIf(path).root ?? []),
  ].flat();
  const isChosenByRun = condition !== undefined && /^(?:include_vars|vars_files|host)$/.test(kind);
  return [
    // A layer without a written value, such as a prompt, still counts by the name that it sets.
    written === undefined || written.kind === 'unknown' ? textInput(name) : [],
    ...nodes.map((node) => {
      if (!isChosenByRun) return traceWritten(tracer, viewpoint, name, node);
      // A run chooses among files such as `Debian.yml`, or among groups, so the name of the chosen one counts too. A
      // layer of the kind `host` comes from the inventory, and its `name` is the group that the host may join.
      const file = basename(node.source.path);
      const chosenName = (kind === 'host' ? layer.name : undefined) ?? file.replace(/\.ya?ml$/, '');
      return [textInput(chosenName), traceWithLabel(tracer, viewpoint, `${name} in ${file}`, node)];
    }),
  ];
}

/** The settings of the prompt that starts at `prompt`, such as `default` and `encrypt`, but not its question. */
function listPromptSettings({ play }: Step, prompt: Node): readonly Node[] {
  return mapsOf(nodeAt(play.node, 'vars_prompt'))
    .filter(({ start }) => start === prompt.start)
    .flatMap(({ entries }) => entries.flatMap(({ key, value }) => (key === 'prompt' ? [] : value)));
}

/** The trace of a written value, with the variables that the host has at the step. */
function traceWritten(tracer: Tracer, viewpoint: Viewpoint, label: string, node: Node): Inputs {
  return tracer.traceValue(tracer.open(viewpoint), label, node);
}

/** Compares like `traceWritten`, and also lets a review name the changed value, as in `port in Debian.yml`. */
function traceWithLabel(tracer: Tracer, viewpoint: Viewpoint, label: string, node: Node): Inputs {
  const trace = traceWritten(tracer, viewpoint, label, node);
  // In a list of inputs that has a `formula`, only the formula is compared. The first two items are for the review.
  return [decisive(label, keyOfValue(node)), trace, formula('', [trace])];
}

/** An input without a label, which changes if its text does. */
function textInput(text: string): Input {
  return decisive('', text);
}

/** Gives `stat` for `ansible.builtin.stat`. */
function withoutCollection(module: string): string {
  return module.replace(/^.*\./, '');
}
