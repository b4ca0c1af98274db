/**
 * Cuts one item of a list of tasks into the pieces whose edits the review must account for. The *units* are the task or
 * block, its variables, and the tasks inside it. A unit has a *leaf* for each single value, with a scope, keys and a
 * role:
 *
 *                                   scope    keys      role
 *     - copy:                       module   copy      value
 *         dest: "/etc/{{ item }}"   copy     dest      value
 *       loop: [motd]                task     loop, 0   plumbing
 *
 * A leaf is *plumbing* if it only decides which calls of modules are made, as `loop` and the file of an include do.
 * `flatten(scope, keys, value, role)` makes the leaves of a value.
 */
import { pushAll } from '../../base/data/arrays.js';
import { textAt } from '../../analysis/playbooks/nodes.js';
import { spanOf } from '../../base/source/source.js';
import type { Entry, MapNode, Node } from '../../formats/yaml/node.js';
import {
  flatten,
  listItems,
  readKeyword,
  readVariables,
  shortName,
  taskKeywords,
} from './leaves.js';
import type { Leaf, Unit } from './model.js';
import { isTemplate } from './spelling.js';

const blockSections = new Set(['block', 'rescue', 'always']);
const includes = /^(?:include|(?:include|import)_(?:tasks|role)|include_vars)$/;
const commands = /^(?:(?:win_)?(?:command|shell)|raw|script)$/;
const loops =
  /^(?:loop|with_(?:items|list|dict|nested|together|subelements|sequence|indexed_items|flattened|fileglob|first_found))$/;
const loopControls = /^(?:loop_var|index_var|label|extended)$/;
/** Ansible refuses a dynamic include that has any other keyword. */
const keywordsOfInclude =
  /^(?:name|tags|when|vars|args|loop|loop_control|with_\w+|register|no_log|run_once|listen)$/;

/** Returns the unit of the task or block, followed by those of its variables and inner tasks. */
export function readTasks(node: Node, isHandler: boolean): readonly Unit[] {
  if (node.kind !== 'map')
    return [{ kind: 'task', name: '', span: node, leaves: flatten('task', [], node, 'value') }];
  const entries = node.entries.flatMap(spellOutAction);
  const isBlock = entries.some(({ key }) => key === 'block');
  const moduleEntry = isBlock ? undefined : entries.find(isModule);
  const module = shortName(moduleEntry?.key ?? '');
  // `include_role` shares its scope with the items of `roles`, so that a value can move from one to the other.
  const scope = /^(?:include|import)_role$/.test(module) ? 'role entry' : 'task';
  const mayLoop = !isBlock && !module.startsWith('import_');
  const leaves: Leaf[] = [];
  const innerUnits: Unit[] = [];
  for (const entry of entries) {
    const { key, value } = entry;
    if (isBlock && blockSections.has(key))
      pushAll(
        innerUnits,
        listItems(value).flatMap((task) => readTasks(task, isHandler)),
      );
    else if (key === 'vars' && value.kind === 'map')
      pushAll(innerUnits, readVariables(value.entries, node));
    else if (hasArguments(entry, moduleEntry)) {
      const args = listArguments(module, entry);
      if (module === 'set_fact') pushAll(innerUnits, readVariables(args.filter(isFact), node));
      pushAll(
        leaves,
        args.flatMap((argument) => readArgumentOf(module, scope, argument)),
      );
    } else if (key === 'name' && isHandler)
      // The name of a handler is no mere label, since `notify` finds it by that.
      pushAll(leaves, flatten(scope, [key], value, 'plumbing'));
    else pushAll(leaves, readLoopOrKeyword(scope, entry, mayLoop));
  }
  if (moduleEntry !== undefined) {
    // The module gets a leaf of its own, so that another module is an edit. Its value is an empty text at the place of
    // the call.
    const role = isPlumbing(module, node, moduleEntry, isHandler) ? 'plumbing' : 'value';
    leaves.push({ scope: 'module', keys: [module], value: textAt(moduleEntry, ''), role });
  }
  return [{ kind: isBlock ? 'block' : 'task', name: '', span: node, leaves }, ...innerUnits];
}

function isModule({ key }: Entry): boolean {
  return !taskKeywords.has(key) && !key.startsWith('with_');
}

function hasArguments(entry: Entry, moduleEntry: Entry | undefined): boolean {
  return entry === moduleEntry || (entry.key === 'args' && moduleEntry !== undefined);
}

function readLoopOrKeyword(scope: string, entry: Entry, mayLoop: boolean): readonly Leaf[] {
  return (mayLoop ? readLoop(entry) : undefined) ?? readKeyword(scope, entry);
}

/**
 * Whether a module only decides which calls are made, as `set_fact` and the includes do. An include or import counts
 * only in a form that Ansible accepts, so that swapping one for the other cannot hide an error: `include_*` takes few
 * keywords, and `import_*` takes no loop. Neither a handler nor an import with a templated argument counts.
 */
function isPlumbing(
  module: string,
  { entries }: MapNode,
  moduleEntry: Entry,
  isHandler: boolean,
): boolean {
  if (module === 'set_fact' || module === 'include_vars') return true;
  if (!includes.test(module) || isHandler) return false;
  const keywords = entries.filter(({ key }) => key !== moduleEntry.key);
  if (module.startsWith('include')) return keywords.every(({ key }) => keywordsOfInclude.test(key));
  // What is left is an import. `flatten` only serves to list the single values among its arguments.
  const isTemplated = flatten('', [], moduleEntry.value, 'value').some(({ value }) =>
    isTemplate(value),
  );
  return !isTemplated && !keywords.some(({ key }) => /^(?:loop|with_)/.test(key));
}

/** Whether an argument of `set_fact` sets a variable. `cmd` is the key that `listArguments` gives to free-form text. */
function isFact({ key }: Entry): boolean {
  return key !== 'cacheable' && key !== 'cmd';
}

function readArgumentOf(module: string, scope: string, argument: Entry): readonly Leaf[] {
  const { key, value } = argument;
  // The value of a fact is a unit of its own, so the task keeps only its name, with an empty text (`textAt`) as value.
  if (module === 'set_fact' && isFact(argument))
    return flatten(module, [key], textAt(argument, ''), 'plumbing');
  // The `that` of `assert` holds conditions, and so is read like `when`.
  if (!includes.test(module))
    return key === 'that' ? readKeyword(module, argument) : flatten(module, [key], value, 'value');
  if (key === 'apply' && value.kind === 'map')
    return value.entries.flatMap((entry) => readKeyword(scope, entry));
  // `include_tasks: a.yml` is the same as `include_tasks: {file: a.yml}`.
  const isTarget = /^(?:cmd|file|name|tasks_from)$/.test(key);
  return flatten(scope, [key === 'cmd' ? 'file' : key], value, isTarget ? 'plumbing' : 'value');
}

/**
 * The leaves of a loop or of `loop_control`; undefined for any other keyword. A loop gives one leaf for its keyword.
 * Its items are always under the key `loop`, so that they stay the same if `with_items` becomes `loop`.
 */
function readLoop(entry: Entry): readonly Leaf[] | undefined {
  const { key, value } = entry;
  if (loops.test(key))
    return [
      ...flatten('task', [key], textAt(entry, ''), 'plumbing'),
      ...flatten('task', ['loop'], value, 'plumbing'),
    ];
  if (key !== 'loop_control' || value.kind !== 'map') return undefined;
  return value.entries.flatMap((control) =>
    flatten(
      'task',
      [key, control.key],
      control.value,
      loopControls.test(control.key) ? 'plumbing' : 'value',
    ),
  );
}

/** Turns `local_action: command ls` into `command: ls` and `delegate_to: localhost`. */
function spellOutAction(entry: Entry): readonly Entry[] {
  const { key, value } = entry;
  if (key !== 'action' && key !== 'local_action') return [entry];
  const delegation =
    key === 'local_action'
      ? [{ ...entry, key: 'delegate_to', value: textAt(value, 'localhost') }]
      : [];
  if (value.kind === 'string') {
    const [, module = '', rest = ''] = /^\s*(\S*)(.*)$/s.exec(value.value) ?? [];
    return [{ ...entry, key: module, value: textAt(value, rest) }, ...delegation];
  }
  if (value.kind !== 'map') return [entry];
  // The other form is `action: {module: command, cmd: ls}`.
  const module = value.entries.find((part) => part.key === 'module');
  if (module?.value.kind !== 'string') return [entry];
  const args = { ...value, entries: value.entries.filter((part) => part !== module) };
  return [{ ...entry, key: module.value.value, value: args }, ...delegation];
}

/**
 * Matches one word of `key=value` text, such as `dest="/a b"` or `src={{ name }}`. Quotes and Jinja's tags may have
 * spaces inside.
 */
const word =
  /(?:\{\{[^]{0,2000}?\}\}|\{%[^]{0,2000}?%\}|"(?:[^"\\]|\\.){0,2000}"|'[^']{0,2000}'|\S)+/g;

/**
 * The arguments of a module as entries. In the short form, each `key=value` gives a text, and the other words become
 * the argument `cmd`. A command takes only a few such keys, so `shell: A=1 make` is all `cmd`.
 */
function listArguments(module: string, moduleEntry: Entry): readonly Entry[] {
  const { value } = moduleEntry;
  if (value.kind === 'map') return value.entries;
  if (value.kind === 'null') return [];
  if (value.kind !== 'string') return [{ ...moduleEntry, key: 'cmd' }];
  const keyAndValue = commands.test(module)
    ? /^(chdir|creates|removes|executable|stdin|warn)=(.*)$/s
    : /^([A-Za-z_][\w-]*)=(.*)$/s;
  const args: Entry[] = [];
  const freeWords: string[] = [];
  for (const [text] of value.value.matchAll(word)) {
    const [, key, given = ''] = keyAndValue.exec(text) ?? [];
    if (key === undefined) freeWords.push(text);
    else
      args.push({
        ...spanOf(value),
        key,
        value: textAt(value, given.replace(/^(["'])(.*)\1$/s, '$2')),
      });
  }
  // Without any pairs, the text is kept as it is, because a line break in a script means something else than a space.
  const command = args.length === 0 ? value.value.trim() : freeWords.join(' ');
  return command === ''
    ? args
    : [...args, { ...spanOf(value), key: 'cmd', value: textAt(value, command) }];
}
