/** How often a task runs for a host: the items of its loop, and the conditions on the way to it. */
import { oncePerObject } from '../../base/data/memo.js';
import { shortPluginName } from '../../base/text/ansible-names.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Entry, MapNode, Node } from '../../formats/yaml/node.js';
import { flagOf, itemsOf, mapsOf, textOf } from '../playbooks/fields.js';
import type { Gap } from '../playbooks/project-files.js';
import {
  mapAt,
  textAt,
  undecidedAt,
  withMagic,
  type NameScope,
} from '../playbooks/resolve-name.js';
import { isOptional, type Task } from '../playbooks/tasks.js';
import { findFirst } from './find-named.js';
import type { Reach, Run, Step, TaskStep, Viewpoint } from './run.js';

/** One run of a task. */
export interface Round {
  /** What its arguments read. */
  readonly scope: NameScope;
  /** The variables of the loop, if it has one. */
  readonly vars?: MapNode;
  /** True if it stands for an item that may not be in the loop. */
  readonly isGuess: boolean;
  /** True if it stands for any number of items. */
  readonly isAny?: boolean;
  /** Set beside the candidates of `with_first_found`, if there may be others. */
  readonly gap?: Gap | undefined;
}

export function findLoop({ node }: Task): Entry | undefined {
  return node.entries.find(({ key }) => key === 'loop' || key.startsWith('with_'));
}

/** The names of the item and of its index. */
export function listLoopVariables(task: Task): readonly string[] {
  const [item = 'item', index] = ['loop_var', 'index_var'].map((key) =>
    textOf(nodeAt(task.node, 'loop_control', key)),
  );
  return findLoop(task) === undefined ? [] : [item, ...(index === undefined ? [] : [index])];
}

/** A longer loop counts as not known. */
const maxItems = 500;

export function listRounds(run: Run, step: Step, viewpoint?: Viewpoint): readonly Round[] {
  const { task } = step;
  const scope = run.scopeAt(step, viewpoint);
  const loop = task && findLoop(task);
  if (task === undefined || loop === undefined) return [{ scope, isGuess: false }];
  const [item = '', index] = listLoopVariables(task);
  const toRound = (value: Node, at: number | undefined, isGuess: boolean): Round => {
    const { source, start, end } = loop;
    const number: Node =
      at === undefined ? undecidedAt(loop) : { source, start, end, kind: 'int', value: at };
    const vars = mapAt(loop.value, [[item, value], ...(index ? [[index, number] as const] : [])]);
    return { scope: withMagic(scope, vars), vars, isGuess };
  };
  const located = findFirst(run, step, scope, loop);
  if (located !== undefined) {
    const rounds = located.paths.map((path) =>
      toRound(textAt(loop.value, path), 0, !located.isKnown),
    );
    const { gap } = located;
    return gap ? [...rounds, { ...toRound(undecidedAt(loop.value), 0, true), gap }] : rounds;
  }
  const items = listItems(loop, (node) => run.resolver.evaluate(scope, node));
  return items === undefined || items.length > maxItems
    ? [{ ...toRound(undecidedAt(loop.value), undefined, true), isAny: true }]
    : items.map((value, at) => toRound(value, at, false));
}

/** An item that cannot be evaluated stays as it is written, so that its fixed text still counts. */
function listItems(
  { key, value }: Entry,
  evaluate: (node: Node) => Node | undefined,
): readonly Node[] | undefined {
  const kind = key === 'loop' ? 'list' : shortPluginName(key.slice('with_'.length));
  if (kind === 'dict') {
    const map = evaluate(value);
    return map?.kind === 'map' ? map.entries.map(toItemOfMap) : undefined;
  }
  if (kind !== 'list' && kind !== 'items') return undefined;
  const whole = value.kind === 'list' ? undefined : evaluate(value);
  const isOneItem = kind === 'items' && whole?.kind === 'string';
  if (value.kind !== 'list' && whole?.kind !== 'list' && !isOneItem) return undefined;
  const items = whole ? itemsOf(whole) : itemsOf(value).map((item) => evaluate(item) ?? item);
  if (kind === 'list') return items;
  const mayBeList = (item: Node): boolean =>
    item.kind === 'string' && /^\{[{%](?!.*\}\}.).*[%}]\}$/s.test(item.value);
  return items.some(mayBeList)
    ? undefined
    : items.flatMap((item) => (item.kind === 'list' ? item.items : item));
}

function toItemOfMap(entry: Entry): Node {
  return mapAt(entry, [
    ['key', textAt(entry, entry.key)],
    ['value', entry.value],
  ]);
}

export function lowest(...reaches: readonly Reach[]): Reach {
  if (reaches.includes('no')) return 'no';
  return reaches.includes('may') ? 'may' : 'yes';
}

/** A round in which a task runs, or may run, for the host of `run`. */
export interface Turn extends Round {
  readonly run: Run;
  readonly step: TaskStep;
  readonly isCertain: boolean;
}

export function listTurns(run: Run, step: TaskStep, viewpoint?: Viewpoint): readonly Turn[] {
  return listRounds(run, step, viewpoint).flatMap((round) => {
    const reach = findReach(run, step, round);
    return reach === 'no' ? [] : { ...round, run, step, isCertain: reach === 'yes' };
  });
}

/** Whether a task runs in this round, given that its play applies to the host. */
export function findReach(run: Run, step: Step, { scope, isGuess }: Round): Reach {
  const { nodes, isDoubtful, include } = describeWay(step);
  const above = include === undefined ? 'yes' : reachIncluded(run, include);
  if (above === 'no') return 'no';
  let reach = lowest(above, isDoubtful || isGuess ? 'may' : 'yes');
  for (const condition of nodes.flatMap((node) => itemsOf(nodeAt(node, 'when')))) {
    const holds = run.resolver.decide(scope, condition);
    if (holds === false) return 'no';
    if (holds === undefined) reach = 'may';
  }
  return reach;
}

/** Whether the host certainly gets as far as the conditions of a task. */
export function arrivesAt(run: Run, step: Step): boolean {
  const { isDoubtful, include } = describeWay(step);
  return !isDoubtful && (include === undefined || reachIncluded(run, include) === 'yes');
}

/** `included` is a role or file that a task includes while the play runs. */
function reachIncluded(run: Run, included: Step): Reach {
  const { parent, round, isGuess = false } = included;
  const find = (): Reach => {
    if (parent === undefined) return 'yes';
    return findReach(run, parent, { scope: withMagic(run.scopeAt(parent), round), isGuess });
  };
  return run.keep<Reach>(reachIncluded, included, find, 'may');
}

interface Way {
  /** The tasks, blocks and entries of roles whose keywords a step inherits, outermost first. */
  readonly nodes: readonly Node[];
  /** True if something other than a condition can keep it from running, or from having its effect. */
  readonly isDoubtful: boolean;
  /** The nearest role or file above it that is included while the play runs. */
  readonly include: Step | undefined;
}

export function isIncluded({ parent }: Step): boolean {
  return parent?.task?.action.startsWith('include') === true;
}

const describeWay = oncePerObject((step: Step): Way => {
  const { parent, task, kind, node } = step;
  if (parent !== undefined && isIncluded(step)) {
    // Its tasks inherit from all that is around the include, but not from the include itself.
    const around = describeWay(parent).nodes.filter((own) => own !== parent.node);
    const applied = mapsOf(nodeAt(parent.task?.args, 'apply'));
    // With `run_once`, only the first host includes anything.
    const isDoubtful = step.isOutOfOrder || applied.some(isOptional) || hasFlag(parent, 'run_once');
    return { nodes: [...around, ...applied], isDoubtful, include: step };
  }
  const outer = parent ? describeWay(parent) : { nodes: [], isDoubtful: false, include: undefined };
  const isNamedAbove = kind === 'file' || parent?.task !== undefined;
  const own = [...(task?.blocks ?? []), ...(isNamedAbove ? [] : [node])];
  const isDoubtful =
    step.isOutOfOrder || step.isGuess === true || task?.maySkip === true || own.some(isOptional);
  return { ...outer, nodes: [...outer.nodes, ...own], isDoubtful: outer.isDoubtful || isDoubtful };
});

/** Whether the step has a keyword such as `run_once`, itself or from what is around it. */
export function hasFlag(step: Step, key: string): boolean {
  return describeWay(step).nodes.some((node) => flagOf(nodeAt(node, key)) === true);
}
