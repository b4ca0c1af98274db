/**
 * Takes the keywords, arguments and variables of a YAML file apart into single values, so that each edited value can be
 * checked on its own. A *leaf* is one scalar with the keys that lead to it. The task keyword `environment: {DEBUG: 1}`
 * gives this leaf:
 *
 *     {scope: 'task', keys: ['environment', 'DEBUG'], value: 1, role: 'value'}
 *
 * The `scope` is where the leaf stands, such as `task`, `play` or the name of a module. The `role` is one of these:
 * - `label`: it only describes or selects, as `name` and `tags` do.
 * - `plumbing`: it only connects tasks, as `notify` and `register` do.
 * - `condition`: it is an expression without braces, as in `when`.
 * - `value`: anything else.
 */
import type { Span } from '../../base/source/source.js';
import type { Entry, Node } from '../../formats/yaml/node.js';
import type { Leaf, Unit } from './model.js';

/** A task's first key that is not among these is its module. */
export const taskKeywords: ReadonlySet<string> = new Set(
  `name tags when register notify listen vars args loop loop_control become become_user become_method become_flags
  become_exe environment module_defaults delegate_to delegate_facts run_once ignore_errors ignore_unreachable no_log
  check_mode diff changed_when failed_when until retries delay async poll throttle timeout any_errors_fatal connection
  remote_user port collections debugger`.split(/\s+/),
);

const conditionKeys = new Set(['when', 'changed_when', 'failed_when', 'until', 'that']);

/**
 * Gives a leaf for each scalar in a value, all with this `scope` and `role`. The key of an item is its index. A key
 * that is no string has its type added, as in `10 (int)`.
 */
export function flatten(
  scope: string,
  keys: readonly string[],
  value: Node,
  role: Leaf['role'],
): readonly Leaf[] {
  if (value.kind === 'list' && value.items.length > 0)
    return value.items.flatMap((item, index) =>
      flatten(scope, [...keys, String(index)], item, role),
    );
  if (value.kind === 'map' && value.entries.length > 0)
    return value.entries.flatMap(({ key, keyType, value: part }) =>
      flatten(scope, [...keys, keyType === undefined ? key : `${key} (${keyType})`], part, role),
    );
  return [{ scope, keys, value, role }];
}

/** The leaves of a keyword or an argument. */
export function readKeyword(
  scope: string,
  { key, value }: Pick<Entry, 'key' | 'value'>,
): readonly Leaf[] {
  if (conditionKeys.has(key)) return readEach(scope, key, value, 'condition');
  if (key === 'name') return flatten(scope, [key], value, 'label');
  if (key === 'tags') return readEach(scope, key, value, 'label').map(markSpecialTag);
  if (key === 'notify' || key === 'listen') return readEach(scope, key, value, 'plumbing');
  // `hosts: [web]` is the same as `hosts: web`.
  const [pattern, otherPattern] = key === 'hosts' ? listItems(value) : [];
  if (pattern && !otherPattern) return flatten(scope, [key], pattern, 'value');
  const isPlainRegister =
    key === 'register' && value.kind === 'string' && /^[A-Za-z_]\w*$/.test(value.value);
  return flatten(scope, [key], value, isPlainRegister ? 'plumbing' : 'value');
}

/** For a keyword that takes one scalar or a list of them, in which a position means nothing. */
function readEach(scope: string, key: string, value: Node, role: Leaf['role']): readonly Leaf[] {
  return listItems(value).flatMap((item) =>
    flatten(scope, [key], item, item.kind === 'map' ? 'value' : role),
  );
}

/**
 * `never` and `always` decide whether a task runs without `--tags`, so they are no mere labels. `a, never` counts too.
 */
function markSpecialTag(leaf: Leaf): Leaf {
  const isSpecial =
    leaf.value.kind === 'string' && /(?:^|,)\s*(?:never|always)\s*(?:,|$)/.test(leaf.value.value);
  return isSpecial ? { ...leaf, role: 'value' } : leaf;
}

/** Makes a `Unit`, a part of a file that is matched as a whole, of each variable. `task` is the task that sets them. */
export function readVariables(entries: readonly Entry[], task?: Span): readonly Unit[] {
  return entries.map((entry) => ({
    kind: 'variable',
    name: entry.key,
    span: entry,
    task,
    leaves: flatten('variable', [], entry.value, 'value'),
  }));
}

/** A scalar or a map stands for a list with one item. */
export function listItems(node: Node): readonly Node[] {
  if (node.kind === 'null') return [];
  return node.kind === 'list' ? node.items : [node];
}

/** A name without its collection: `copy` for `ansible.builtin.copy`. */
export function shortName(name: string): string {
  return name.slice(name.lastIndexOf('.') + 1);
}
