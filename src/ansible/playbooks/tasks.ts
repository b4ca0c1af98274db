/** Reads lists of tasks: their blocks are flattened, and each way to write an action is accepted. */
import { oncePerObject } from '../../base/data/memo.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import type { Entry, MapNode, Node } from '../../formats/yaml/node.js';
import { flagOf, itemsOf, mapsOf, stringsIn, textOf } from './fields.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Play } from './model.js';
import { replaceTemplates } from './name-pattern.js';
import { shortPluginName } from '../../base/text/ansible-names.js';

export interface Task {
  readonly node: MapNode;
  /** Without `ansible.builtin.`. Empty for an action that has no conditions, and no effect on variables and files. */
  readonly action: string;
  /** The arguments, also those written as `key=value`. */
  readonly args: MapNode;
  /** The argument that has no key, such as the file of `include_tasks`. */
  readonly operand: string | undefined;
  /** The `vars` of its blocks and of the task itself, outermost first. */
  readonly vars: readonly MapNode[];
  /** The blocks around it, outermost first. */
  readonly blocks: readonly MapNode[];
  /** For each of these blocks, its list that has the task: that of `block`, `rescue` or `always`. */
  readonly parts: readonly Node[];
}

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
]);

/** The tasks of a list, in order. A block that has aliases counts once. */
export const readTasks = oncePerObject((list: Node): readonly Task[] => {
  const tasks: Task[] = [];
  const entered = new Set<Node>();
  const enter = (items: Node | undefined, outer: Pick<Task, 'vars' | 'blocks' | 'parts'>): void => {
    if (items?.kind !== 'list' || entered.has(items)) return;
    entered.add(items);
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

/** In the order in which Ansible loads them, which decides between two imported roles. */
export function tasksOfPlay({ node }: Play): readonly Task[] {
  return ['handlers', 'pre_tasks', 'post_tasks', 'tasks'].flatMap((key) => {
    const list = nodeAt(node, key);
    return list === undefined ? [] : readTasks(list);
  });
}

export function includesTasks({ action }: Task): boolean {
  return /^(?:include|\w+_tasks)$/.test(action);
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
  return node.entries.find(({ key }) => key === 'loop' || key.startsWith('with_'));
}

/** The names of the item and of its index. */
export function listLoopVariables(task: Task): readonly string[] {
  if (findLoop(task) === undefined) return [];
  const [item = 'item', index] = ['loop_var', 'index_var'].map((key) =>
    textOf(nodeAt(task.node, 'loop_control', key)),
  );
  return index === undefined ? [item] : [item, index];
}

/** The file that a task includes, loads or renders, as it is written. */
export function nameOfFile({ action, operand, args }: Task): string {
  const key = action === 'template' ? 'src' : 'file';
  return operand ?? textOf(nodeAt(args, key) ?? nodeAt(args, 'dir')) ?? '';
}

/**
 * Whether a task, block or import runs only with some `--tags`, or may fail and then set nothing. With the
 * string in `run_once: "no"`, it runs for the first host alone, and the others do not get its result.
 */
export function isOptional(node: Node): boolean {
  const [failure, once] = [nodeAt(node, 'failed_when'), nodeAt(node, 'run_once')];
  return (
    (once?.kind === 'string' && flagOf(once) === false) ||
    stringsIn(itemsOf(nodeAt(node, 'tags'))).some((tags) => /\bnever\b|\{\{/.test(tags)) ||
    (failure !== undefined && flagOf(failure) !== false)
  );
}

/** The values of `loop`, `with_items` and so on, and the task's `vars`. */
export function inputsOf({ node, vars }: Task): readonly Node[] {
  const loops = node.entries.filter(({ key }) => key === 'loop' || key.startsWith('with_'));
  return [...loops.map(({ value }) => value), ...vars];
}

/** The arguments of `set_fact` or `add_host` that become variables. */
export function listAssigned({ action, args }: Task): readonly Entry[] {
  // Only `set_fact` evaluates a template in a name.
  const own = action === 'set_fact' ? /^cacheable$/ : /^(?:name|hostname|groups|groupname)$|\{[{%]/;
  return args.entries.filter(({ key }) => !own.test(key));
}

function readAction(node: MapNode): Pick<Task, 'action' | 'args' | 'operand'> {
  const own = node.entries.find(({ key }) => actions.has(shortPluginName(key)));
  const given = own?.value ?? nodeAt(node, 'action') ?? nodeAt(node, 'local_action');
  const line = own === undefined ? (nodeAt(given, 'module') ?? given) : given;
  const { words, entries } = splitLine(line);
  const action = shortPluginName(own?.key ?? words.shift() ?? '');
  const maps = [...mapsOf(given), ...mapsOf(nodeAt(node, 'args'))];
  const written = maps
    .flatMap((map) => map.entries)
    .filter(({ key }) => own !== undefined || key !== 'module');
  return {
    action: actions.has(action) ? action : '',
    args: { ...node, entries: [...entries, ...written] },
    operand: words.length === 0 ? undefined : words.join(' '),
  };
}

/** Splits `a.yml name="{{ b }}"` into words without a key, and the others. */
function splitLine(node: Node | undefined): { words: string[]; entries: Entry[] } {
  const [words, entries]: [string[], Entry[]] = [[], []];
  if (node === undefined) return { words, entries };
  const { source, start, end } = node;
  const codes: string[] = [];
  const masked = replaceTemplates(textOf(node) ?? '', (code) => `\0${codes.push(code) - 1}\0`);
  const unmask = (text: string): string =>
    text
      .split('\0')
      .map((part, index) => (index % 2 === 0 ? part : `{{ ${codes[Number(part)] ?? ''} }}`))
      .join('')
      .replace(/^(["'])(.*)\1$/s, '$2');
  for (const word of masked.match(/(?:"[^"]*"?|'[^']*'?|[^\s"'])+/g) ?? []) {
    const equals = word.indexOf('=');
    const value = {
      source,
      start,
      end,
      kind: 'string' as const,
      ...(isSensitive(node) && { sensitive: true as const }),
      value: unmask(word.slice(equals + 1)),
    };
    if (equals < 0) words.push(value.value);
    else entries.push({ source, start, end, key: unmask(word.slice(0, equals)), value });
  }
  return { words, entries };
}
