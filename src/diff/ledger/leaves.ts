/**
 * Takes values, keywords and variables apart into *leaves*. A leaf is one scalar with the keys that lead to it:
 * `environment: {DEBUG: 1}` gives one with the keys `environment` and `DEBUG`. Its *scope* is where it stands, such as
 * `task`, `play` or the name of a module. Its *role* is `label` if it only describes or selects, `plumbing` if it only
 * decides which calls are made, `condition` for an expression without braces, and otherwise `value`.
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

const conditions = new Set(['when', 'changed_when', 'failed_when', 'until', 'that']);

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
  if (conditions.has(key)) return readEach(scope, key, value, 'condition');
  if (key === 'name') return flatten(scope, [key], value, 'label');
  if (key === 'tags') return readEach(scope, key, value, 'label').map(markSpecialTag);
  if (key === 'notify' || key === 'listen') return readEach(scope, key, value, 'plumbing');
  // `hosts: [web]` is the same as `hosts: web`.
  const [pattern, otherPattern] = key === 'hosts' ? listItems(value) : [];
  if (pattern && !otherPattern) return flatten(scope, [key], pattern, 'value');
  const isName =
    key === 'register' && value.kind === 'string' && /^[A-Za-z_]\w*$/.test(value.value);
  return flatten(scope, [key], value, isName ? 'plumbing' : 'value');
}

/** For a keyword that takes one scalar or a list of them, in which a position means nothing. */
function readEach(scope: string, key: string, value: Node, role: Leaf['role']): readonly Leaf[] {
  return listItems(value).flatMap((item) =>
    flatten(scope, [key], item, item.kind === 'map' ? 'value' : role),
  );
}

/** These two tags decide whether a task runs, also in runs that do not name them. */
function markSpecialTag(leaf: Leaf): Leaf {
  const isSpecial =
    leaf.value.kind === 'string' && /(?:^|,)\s*(?:never|always)\s*(?:,|$)/.test(leaf.value.value);
  return isSpecial ? { ...leaf, role: 'value' } : leaf;
}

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

/** Without its collection. */
export function shortName(name: string): string {
  return name.slice(name.lastIndexOf('.') + 1);
}
