/**
 * Reads a list of tasks into flat `Task`s. Blocks are flattened, and each way to write the module and its arguments is
 * accepted: a map, `key=value`, `action:` and `args:`.
 */
import { readCallOf } from './written-call.js';
import { unquote } from './split-arguments.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import type { Entry, MapNode, Node } from '../../formats/yaml/node.js';
import { flagOf, mapsOf, textOf, entriesIn, stringsAt } from './fields.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Play } from './model.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { sopsLoader } from './sops-tasks.js';
import { shortPluginName } from '../../base/text/ansible-names.js';
import { addIfNew } from '../../base/data/arrays.js';

export interface Task {
  readonly node: MapNode;
  /**
   * The module, without `ansible.builtin.`, if it is one of `actions` below. Empty for any other.
   * `community.sops.load_vars` counts as `include_vars`.
   */
  readonly action: string;
  /** The arguments, also those written as `key=value`. */
  readonly args: MapNode;
  /** The argument that has no key, such as the file of `include_tasks`. */
  readonly operand: string | undefined;
  /** The `vars` of its blocks and of the task itself, outermost first. */
  readonly vars: readonly MapNode[];
  /** The blocks around it, outermost first. */
  readonly blocks: readonly MapNode[];
  /** For each of these blocks, the list in it that leads to the task: that of `block`, `rescue` or `always`. */
  readonly parts: readonly Node[];
}

/**
 * The modules that the analysis follows, because they set variables, read files, test conditions or lead to other
 * tasks.
 */
const actions: ReadonlySet<string> = new Set([
  'copy',
  'add_host',
  'assert',
  'group_by',
  'import_role',
  'import_tasks',
  'include',
  'include_role',
  'include_tasks',
  'include_vars',
  'meta',
  'set_fact',
  'template',
  sopsLoader,
]);

/** The tasks of a list, in order. A block that has aliases counts once. */
export const readTasks = oncePerObject((list: Node): readonly Task[] => {
  const tasks: Task[] = [];
  const entered = new Set<Node>();
  const enter = (items: Node | undefined, outer: Pick<Task, 'vars' | 'blocks' | 'parts'>): void => {
    if (items?.kind !== 'list' || !addIfNew(entered, items)) return;
    for (const node of mapsOf(items)) {
      const vars = [...outer.vars, ...mapsOf(nodeAt(node, 'vars'))];
      if (nodeAt(node, 'block') === undefined) {
        tasks.push({ ...outer, node, vars, ...readAction(node) });
        continue;
      }
      const blocks = [...outer.blocks, node];
      for (const key of ['block', 'rescue', 'always']) {
        const part = nodeAt(node, key);
        if (part !== undefined) enter(part, { vars, blocks, parts: [...outer.parts, part] });
      }
    }
  };
  enter(list, { vars: [], blocks: [], parts: [] });
  return tasks;
});

/** The keys of a play that hold tasks. */
export const taskSections: readonly string[] = ['pre_tasks', 'tasks', 'post_tasks', 'handlers'];

/** The tasks of a play in the order in which Ansible loads them, which decides between two imported roles. */
export function tasksOfPlay({ node }: Play): readonly Task[] {
  return listSections(node, ['handlers', 'pre_tasks', 'post_tasks', 'tasks']).flatMap(readTasks);
}

/** The lists of tasks that a play has. */
export function listSections(play: Node, keys = taskSections): readonly Node[] {
  return keys.flatMap((key) => nodeAt(play, key) ?? []);
}

export function includesTasks({ action }: Task): boolean {
  return /^(?:include|\w+_tasks)$/.test(action);
}

/** Whether a file of tasks is loaded with the playbook. The old `include` does that unless it has a loop or a template. */
export function importsTasks(task: Task): boolean {
  if (task.action !== 'include') return task.action === 'import_tasks';
  return findLoop(task) === undefined && !isTemplated(nameOfFile(task));
}

/** Whether an action is an import, or the old `include`, which may act as one. */
export function mayImport(action: string): boolean {
  return /^(?:import_|include$)/.test(action);
}

/** Whether a task leads to a role or to other tasks. */
export function isInclude(task: Task): boolean {
  return includesTasks(task) || task.action.endsWith('_role');
}

/** The value of a keyword that the task has, or inherits from the nearest of its blocks. */
export function keywordOf({ blocks, node }: Task, key: string): Node | undefined {
  return [...blocks, node].map((owner) => nodeAt(owner, key)).findLast(Boolean);
}

export function findLoop({ node }: Task): Entry | undefined {
  return node.entries.find(isLoop);
}

/** The values of `loop`, `with_items` and so on. */
export function listLoops({ entries }: MapNode): readonly Node[] {
  return entries.filter(isLoop).map(({ value }) => value);
}

function isLoop({ key }: Entry): boolean {
  return key === 'loop' || key.startsWith('with_');
}

/** The name under which a task gets the items of its loop. */
export function findItemName(task: Node | undefined): string {
  return textOf(nodeAt(task, 'loop_control', 'loop_var')) ?? 'item';
}

/** The names of the item and of its index. */
export function listLoopVariables(task: Task): readonly string[] {
  if (findLoop(task) === undefined) return [];
  const item = findItemName(task.node);
  const index = textOf(nodeAt(task.node, 'loop_control', 'index_var'));
  return index === undefined ? [item] : [item, index];
}

/** A name that `register` sets. */
interface Registered {
  readonly name: string;
  readonly span: Span;
  /** Set if `register` is a map, as the newest cores allow: what the name gets of the result, as in `_task.result.rc`. */
  readonly expression?: Node;
}

export function listRegistered(task: Node | undefined): readonly Registered[] {
  const node = nodeAt(task, 'register');
  if (node?.kind === 'map')
    return node.entries.map((entry) => ({ name: entry.key, span: entry, expression: entry.value }));
  const name = textOf(node);
  return node === undefined || name === undefined ? [] : [{ name, span: node }];
}

/** The file that a task includes, loads or renders, as it is written. */
export function nameOfFile({ action, operand, args }: Task): string {
  const key = action === 'template' ? 'src' : 'file';
  return operand ?? textOf(nodeAt(args, key) ?? nodeAt(args, 'dir')) ?? '';
}

/** Whether a task may set nothing although its conditions hold. */
export function isOptional(node: Node): boolean {
  return needsTags(node) || maySetNothing(node);
}

/** Whether a task, block or import may run only with some `--tags`. */
export function needsTags(node: Node): boolean {
  return stringsAt(node, 'tags').some((tags) => /\bnever\b|\{\{/.test(tags));
}

/**
 * Whether a task that is reached may still set nothing for a host. There are two cases:
 * - `run_once` is a string such as `"no"`. The task then runs for the first host alone, and the others do not get its
 *   result.
 * - A `failed_when` may make the task fail.
 */
export function maySetNothing(node: Node): boolean {
  const failure = nodeAt(node, 'failed_when');
  const once = nodeAt(node, 'run_once');
  return (
    (once?.kind === 'string' && flagOf(once) === false) ||
    (failure !== undefined && flagOf(failure) !== false)
  );
}

/** The values of the task's loop, and its `vars`. */
export function inputsOf({ node, vars }: Task): readonly Node[] {
  return [...listLoops(node), ...vars];
}

/** The arguments of `set_fact` or `add_host` that become variables. */
export function listAssigned({ action, args }: Task): readonly Entry[] {
  // These arguments are options of the module. `add_host` also does not evaluate a template in a name.
  const notVariable =
    action === 'set_fact' ? /^cacheable$/ : /^(?:name|hostname|groups|groupname)$|\{[{%]/;
  return args.entries.filter(({ key }) => !notVariable.test(key));
}

function readAction(node: MapNode): Pick<Task, 'action' | 'args' | 'operand'> {
  const moduleEntry = node.entries.find(({ key }) => actions.has(shortPluginName(key)));
  const { module, entries, freeForm } = readCallOf(node, moduleEntry);
  const extra = entriesIn(nodeAt(node, 'args'));
  const action = module === sopsLoader ? 'include_vars' : module;
  return {
    action: actions.has(action) ? action : '',
    args: { ...node, entries: [...entries, ...extra] },
    operand: freeForm && unquote(textOf(freeForm)?.trim() ?? ''),
  };
}

/** The tasks of one play, or of a file that has no plays. */
export interface WrittenTasks {
  readonly play: MapNode | undefined;
  readonly tasks: readonly Task[];
}

/** Unless the caller knows that the file is a playbook, only an item with `hosts` is taken for a play. */
export function listTaskLists(root: Node, isPlaybook = false): readonly WrittenTasks[] {
  const plays = mapsOf(root).filter((item) => isPlaybook || nodeAt(item, 'hosts') !== undefined);
  if (plays.length === 0) return [{ play: undefined, tasks: readTasks(root) }];
  return plays.map((play) => ({
    play,
    tasks: listSections(play).flatMap(readTasks),
  }));
}
