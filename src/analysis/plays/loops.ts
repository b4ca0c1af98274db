/**
 * Lists the iterations of a task: one for each item of its loop, or a single one without a loop.
 *
 *     loop: [ann, bob]                   two iterations, each with its `item`
 *     loop: "{{ probe.stdout_lines }}"   one iteration with an unknown `item`, which stands for all of them
 *
 * `listIterations` gives the items as YAML nodes. It is built on `listPasses`, which has Ansible's rules for any type
 * of item, since the renderer of files needs them too. A `TaskStep` is a task at its place in the run of a play.
 */
import { oncePerObject } from '../../base/data/memo.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { shortPluginName } from '../../base/text/ansible-names.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { findEntry, type Entry, type MapNode, type Node } from '../../formats/yaml/node.js';
import { nodeOfResult } from '../../inventory/expr/convert.js';
import { itemsOf, flagOf } from '../playbooks/fields.js';
import { mapAt, undecidedAt, listOf } from '../playbooks/nodes.js';
import type { Gap } from '../playbooks/project-files.js';
import { findLoop, listLoopVariables, type Task } from '../playbooks/tasks.js';
import {
  knownValue,
  nodeOf,
  unknownValue,
  notSet,
  alsoUnknown,
  type Value,
} from '../playbooks/value.js';
import type { Variables } from '../playbooks/variables.js';
import { containsTemplate } from '../templates/convert-value.js';
import { originOfResult } from '../templates/origin.js';
import type { ResultNote } from '../templates/notes.js';
import { isOrderNote } from '../templates/result-order.js';
import { findDoubts, withDoubt, type Overlay } from './conditions.js';
import { findFirst } from './find-files.js';
import type { Doubts, TaskStep } from './trace.js';
import { variablesAt } from './read.js';

/** One iteration of a task, with items of any type. */
export interface Pass<Item> {
  /** Counts from 0. The candidates of `with_first_found` share one, since only one of them is taken. */
  readonly index: number;
  /** The variables of the loop. Empty without one. */
  readonly locals: ReadonlyMap<string, Item>;
  /** Set if it is not known how often it happens. `candidate`: at most once. `any`: any number of times. */
  readonly doubt?: 'candidate' | 'any' | undefined;
  /** Set on one more pass after the candidates of `with_first_found`, to say why other files may be found too. */
  readonly gap?: Gap | undefined;
  /** Set if the loop has more items than this limit, so that the pass stands for all of them. */
  readonly limit?: number | undefined;
}

/** How the caller of `listPasses` evaluates a loop and builds values. */
interface ItemReader<Item> {
  /**
   * The items of `with_PLUGIN`, or without a plugin those of `loop`. Undefined if they are not known. `mayBeList` marks
   * an item that Ansible may flatten into several.
   */
  readonly listItems: (
    plugin: string | undefined,
  ) => readonly { readonly item: Item; readonly mayBeList?: boolean }[] | undefined;
  /** A longer loop counts as not known. */
  readonly maxItems: number;
  /** Stands for each item of a loop that is not known. */
  readonly anyItem: () => Item;
  readonly scalar: (value: string | bigint | boolean) => Item;
  readonly list: (items: readonly Item[]) => Item;
  readonly map: (entries: readonly (readonly [string, Item])[]) => Item;
}

/** Applies `loop`, `with_…` and `loop_control`. `variables` are needed for the names in `first_found`. */
export function listPasses<Item>(
  step: TaskStep,
  variables: Variables,
  loop: Entry,
  reader: ItemReader<Item>,
): readonly Pass<Item>[] {
  const [itemName, indexName] = listLoopVariables(step.task);
  const bindLoopNames = (valueOf: (name: string) => Item): Pass<Item>['locals'] =>
    new Map(listLoopNames(step.task).map((name) => [name, valueOf(name)]));
  const bindItemAt = (items: readonly Item[], index: number): Pass<Item>['locals'] =>
    bindLoopNames((name) => {
      // The cast is safe, since both callers pass an index within `items`.
      if (name === itemName) return items[index] as Item;
      // The other names are that of `index_var`, and `ansible_loop`.
      return name === indexName ? reader.scalar(BigInt(index)) : describeLoop(reader, items, index);
    });
  // The single pass that stands for all items of a loop that is not known.
  const passForAllItems = (): Pass<Item> => ({
    index: 0,
    locals: bindLoopNames(reader.anyItem),
    doubt: 'any',
  });
  // A loop over `first_found` has one item, and each file that may be the first is a candidate for it.
  const located = findFirst(step, variables, loop);
  if (located !== undefined) {
    const { paths, isKnown, gap } = located;
    const doubt = isKnown ? undefined : 'candidate';
    const candidates = paths.map((path): Pass<Item> => ({
      index: 0,
      locals: bindItemAt([reader.scalar(path)], 0),
      doubt,
    }));
    return gap ? [...candidates, { ...passForAllItems(), doubt: 'candidate', gap }] : candidates;
  }
  const listed = reader.listItems(
    loop.key === 'loop' ? undefined : shortPluginName(loop.key.slice('with_'.length)),
  );
  if (listed === undefined) return [passForAllItems()];
  if (listed.length > reader.maxItems) return [{ ...passForAllItems(), limit: reader.maxItems }];
  // Beside the item, a loop may set `index_var` and `ansible_loop`. An item that is flattened would shift those.
  const exposesPosition = listLoopNames(step.task).length > 1;
  if (exposesPosition && listed.some(({ mayBeList }) => mayBeList)) return [passForAllItems()];
  const items = listed.map(({ item }) => item);
  return listed.map(({ mayBeList }, index) => ({
    index,
    locals: bindItemAt(items, index),
    doubt: mayBeList === true ? 'any' : undefined,
  }));
}

/** All variables that the loop of a task sets. */
export const listLoopNames = oncePerObject((task: Task): readonly string[] => {
  const names = listLoopVariables(task);
  const isExtended =
    names.length > 0 && flagOf(nodeAt(task.node, 'loop_control', 'extended')) === true;
  return isExtended ? [...names, 'ansible_loop'] : names;
});

/** The value of `ansible_loop`. */
function describeLoop<Item>(reader: ItemReader<Item>, items: readonly Item[], index: number): Item {
  const { length } = items;
  const number = (value: number): Item => reader.scalar(BigInt(value));
  const fields: Readonly<Record<string, Item | undefined>> = {
    index: number(index + 1),
    index0: number(index),
    first: reader.scalar(index === 0),
    last: reader.scalar(index === length - 1),
    length: number(length),
    revindex: number(length - index),
    revindex0: number(length - index - 1),
    allitems: reader.list(items),
    nextitem: items[index + 1],
    previtem: items[index - 1],
  };
  return reader.map(
    Object.entries(fields).flatMap(([key, item]) =>
      item === undefined ? [] : [[key, item] as const],
    ),
  );
}

/** One iteration of a task, with its items as YAML nodes. */
export interface Iteration extends Pick<Pass<Node>, 'index' | 'gap' | 'limit'> {
  /** The variables of the loop, if there is one. */
  readonly vars?: MapNode;
  /** True if the item may not be in the loop. */
  readonly isGuess: boolean;
  /** Set if the loop is not known, so that this stands for any number of items. It is the value of each. */
  readonly anyItem?: Value | undefined;
  /** The notes that say why the order of the items differs between runs, if it does. */
  readonly orderNotes?: readonly ResultNote[];
}

export const maxIterations = 500;

const withoutLoop: readonly Iteration[] = [{ index: 0, isGuess: false }];

export function listIterations(step: TaskStep, taskVariables: Variables): readonly Iteration[] {
  const loop = findLoop(step.task);
  if (loop === undefined) return withoutLoop;
  const { value: written } = loop;
  // Ansible evaluates the loop before it gives `ansible_host` its default, so if nothing sets that name, it counts as
  // unknown here. `overlay` asks this function first, and reads the variables as usual if it returns undefined.
  const variables = taskVariables.overlay((name) =>
    name === 'ansible_host' && taskVariables.read(name) === notSet
      ? unknownValue('run-time', loop)
      : undefined,
  );
  // `listPasses` calls `listItems` at most once, which may replace these two with what it has learned about the loop.
  let anyItem = unknownValue('input', loop);
  let orderNotes: readonly ResultNote[] = [];
  const passes = listPasses<Node>(step, variables, loop, {
    listItems(plugin) {
      const value = isPlainList(plugin, written)
        ? knownValue(written)
        : variables.computeItems(plugin, written);
      // A list that is unknown as a whole may still have known items, which are its `parts`.
      const list = value.kind === 'unknown' ? value.parts : nodeOf(value);
      // If the loop is unknown because it reads a fact, so is each item, and likewise for most other causes. With the
      // two causes below, the items keep the general cause `input`.
      if (value.kind === 'unknown' && value.cause !== 'unsupported' && value.cause !== 'order')
        anyItem = alsoUnknown(value);
      orderNotes = (list && originOfResult(list)?.notes.filter(isOrderNote)) ?? [];
      return list && itemsOf(list).map((item) => ({ item }));
    },
    maxItems: maxIterations,
    anyItem: () => undecidedAt(written),
    scalar: (value) => nodeOfResult(value, written) ?? undecidedAt(written),
    list: (items) => listOf(written, items),
    map: (entries) => mapAt(written, entries),
  });
  return passes.map(({ index, locals, doubt, gap, limit }) => ({
    index,
    gap,
    limit,
    vars: mapAt(written, locals),
    isGuess: doubt !== undefined,
    anyItem: doubt === 'any' ? anyItem : undefined,
    orderNotes,
  }));
}

/** Whether a loop is a literal list that Ansible takes as it is. Its items need no evaluation, and keep their own places. */
function isPlainList(plugin: string | undefined, written: Node): boolean {
  if (written.kind !== 'list' || containsTemplate(written) || isSensitive(written)) return false;
  return (
    plugin === undefined ||
    (plugin === 'items' && written.items.every(({ kind }) => kind !== 'list'))
  );
}

/** Looks up the variables of an iteration, such as `item`, which beat all others. Undefined without a loop. */
export function overlayOf({ vars, anyItem }: Iteration): Overlay | undefined {
  if (vars === undefined) return undefined;
  return (name) => {
    const value = findEntry(vars, name)?.value;
    if (value?.kind === 'unknown') return anyItem ?? unknownValue('input', value);
    return value && knownValue(value);
  };
}

/** Calls a function for each iteration of a task on a host, with the variables of that iteration. */
export function mapIterations<T>(
  step: TaskStep,
  host: string,
  visit: (variables: Variables, iteration: Iteration) => T,
): readonly T[] {
  const variables = variablesAt({ step, host });
  return listIterations(step, variables).map((iteration) =>
    visit(withItem(variables, iteration), iteration),
  );
}

/** Adds the variables of an iteration to those of its task. */
export function withItem(variables: Variables, iteration: Iteration): Variables {
  const overlay = overlayOf(iteration);
  return overlay ? variables.overlay(overlay) : variables;
}

/**
 * Whether the task runs in this iteration. The result is undefined if it does not. Otherwise it lists the *doubts*, the
 * conditions that only a run decides, and is empty if the task certainly runs.
 */
export function findDoubtsIn(
  step: TaskStep,
  host: string,
  iteration: Iteration,
  overlay = overlayOf(iteration),
): Doubts {
  const doubts = findDoubts(step, host, overlay);
  return doubts && iteration.isGuess ? withDoubt(doubts) : doubts;
}

/** Like `findDoubtsIn`, whatever the items of the loop are. */
export function findTaskDoubts(step: TaskStep, host: string): Doubts {
  return findDoubts(step, host, withAnyItem(step));
}

/** A lookup that gives each variable of the loop an unknown value. */
export function withAnyItem({ task, node }: TaskStep): Overlay {
  return (name) => (listLoopNames(task).includes(name) ? unknownValue('input', node) : undefined);
}
