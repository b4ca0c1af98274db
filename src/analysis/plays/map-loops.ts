/**
 * Lists the variables that a `set_fact` may set if it turns the keys of a map into variables, as roles do with the file
 * of an operating system:
 *
 *     - include_vars: {file: "{{ ansible_os_family }}.yml", name: os_vars}
 *     - set_fact: {"{{ item.key }}": "{{ item.value }}"}
 *       with_dict: "{{ os_vars }}"
 *
 * Only a run knows which file `os_vars` holds, but the task can set only the keys that these files have.
 */
import { oncePerObject } from '../../base/data/memo.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import type { Entry, MapNode, Node } from '../../formats/yaml/node.js';
import { stringsIn, textOf } from '../playbooks/fields.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { keyOfValue, mapAt, textAt, undecidedAt } from '../playbooks/nodes.js';
import { resolveOne } from '../playbooks/resolve-name.js';
import { findLoop, listAssigned, type Task } from '../playbooks/tasks.js';
import { nodeOf } from '../playbooks/value.js';
import { listLoopNames, maxIterations, withItem, type Iteration } from './loops.js';
import { listPossibleValues } from './possible-values.js';
import { variablesAt } from './read.js';
import type { Step } from './trace.js';
import { sharedAt } from './shared-at.js';
import { lastOfEach } from '../../base/data/distinct.js';

interface WrittenLoop {
  /** The variable that holds the map. */
  readonly holder: string;
  readonly itemName: string;
  /** The one argument of the task. */
  readonly assignment: Entry;
}

export interface MapLoop extends WrittenLoop {
  /** The maps that the loop may get. */
  readonly maps: readonly MapNode[];
  /** For each variable that the task may set, the key that it comes from. */
  readonly keys: ReadonlyMap<string, string>;
}

/**
 * The loop of the task at `step`, on one host. Undefined for any other kind of task, and if the maps or the names
 * cannot be listed.
 */
export function findMapLoop(step: Step, host: string): MapLoop | undefined {
  const written = step.task && readMapLoop(step.task);
  if (written === undefined) return undefined;
  // `sharedAt` caches the result, and computes it once for all hosts that are alike.
  return sharedAt(step, findMapLoop, (asked) => listKeys(step, asked, written))(host);
}

/** Without white space: `{{os_vars}}`, `{{os_vars|default({})}}` or `{{os_vars|dict2items}}`. */
const loopOverMap =
  /^\{\{(\w+)(?:\|(?:d|default)\(\{\}\))?(\|(?:ansible\.builtin\.)?dict2items(?:\|list)?)?\}\}$/;

/**
 * Recognises such a task by its text: one argument with a computed name, and a loop over the entries of one variable.
 */
export const readMapLoop = oncePerObject((task: Task): WrittenLoop | undefined => {
  const loop = task.action === 'set_fact' ? findLoop(task) : undefined;
  if (loop === undefined) return undefined;
  const [, holder, toItems] =
    loopOverMap.exec(textOf(loop.value)?.replaceAll(/\s/g, '') ?? '') ?? [];
  const keywords = toItems ? ['loop', 'with_items'] : ['with_dict', 'with_ansible.builtin.dict'];
  if (holder === undefined || !keywords.includes(loop.key)) return undefined;
  const [itemName, indexName] = listLoopNames(task);
  const [assignment, secondAssignment] = listAssigned(task);
  if (itemName === undefined || indexName !== undefined || secondAssignment !== undefined)
    return undefined;
  return assignment && isTemplated(assignment.key) ? { holder, itemName, assignment } : undefined;
});

/** Finds the maps that the variable may hold for a host, and the name that each of their keys gives. */
function listKeys(step: Step, host: string, loop: WrittenLoop): MapLoop | undefined {
  const possible = listPossibleValues({ step, host }, loop.holder);
  // Each value comes with the step whose variables its templates read. If that is another step, the value is the
  // template of an earlier `set_fact`, which cannot be evaluated here.
  if (possible?.every((value) => value.step === step) !== true) return undefined;
  const values = possible.map(({ node }) => node);
  const isPlainMap = (node: Node): node is MapNode => node.kind === 'map' && !isSensitive(node);
  if (!values.every(isPlainMap)) return undefined;
  const mapKeys = new Set(values.flatMap(({ entries }) => entries.map(({ key }) => key)));
  if (mapKeys.size > maxIterations) return undefined;
  const variables = variablesAt({ step, host });
  // The words of the task that may be names of variables: `item` in `item.key`, but not `key`.
  const wordsOfTask = new Set(
    stringsIn([step.node])
      .join()
      .match(/(?<![\w.])\w+/g),
  );
  const keys = new Map<string, string>();
  for (const key of mapKeys) {
    // The name of the variable is evaluated for an item with this key and an unknown value.
    const withKey = withItem(variables, toIteration(loop, key, undecidedAt(step.node)));
    const { text: name, reach } = resolveOne(withKey, loop.assignment.key, loop.assignment);
    // If one item may read or replace what another sets, the order of each map would count.
    if (reach !== 'known' || wordsOfTask.has(name) || keys.has(name)) return undefined;
    keys.set(name, key);
  }
  return { ...loop, maps: values, keys };
}

/** One iteration for each value that a key may have. Any of them may be missing in a run. */
export function listPossibleIterations(step: Step, host: string): readonly Iteration[] | undefined {
  const loop = findMapLoop(step, host);
  if (loop === undefined) return undefined;
  const variables = variablesAt({ step, host });
  const entries = loop.maps.flatMap((map) => map.entries);
  const distinct = lastOfEach(entries, ({ key, value }) => key + keyOfValue(value));
  const mergesMaps = step.run.interpreter.layers.combines === 'merge';
  return distinct.map(({ key, value }) => {
    // With `hash_behaviour=merge`, a map would be merged with an earlier value, so its result counts as unknown.
    const result =
      mergesMaps && value.kind === 'map' ? undefined : nodeOf(variables.compute(value));
    return toIteration(loop, key, result ?? undecidedAt(value));
  });
}

/** An iteration whose item is `{key, value}`. `isGuess` says that a run may not have this item. */
function toIteration({ itemName }: WrittenLoop, key: string, value: Node): Iteration {
  const item = mapAt(value, [
    ['key', textAt(value, key)],
    ['value', value],
  ]);
  return { index: 0, isGuess: true, vars: mapAt(value, [[itemName, item]]) };
}
