/**
 * Lists the variables that the templates in a value read, so that an explanation can show them:
 * `"{{ db.host }}:{{ port }}"` reads `db.host` and `port`.
 *
 * There are two sources: the accesses to variables that the evaluator has recorded, here called *lookups*, and the
 * names in the text of the template. If the result is known, the lookups are complete. If it is unknown, the evaluation
 * has ended early, so the text supplies the rest. If it is secret, only the text counts, because the branch that was
 * taken would reveal the secret.
 */
import { isSensitive } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { isDerivedPath } from '../../inventory/resolve/control-path.js';
import { listTemplates, type FoundTemplate, type Path } from './convert-value.js';
import type { Evaluator } from './evaluator.js';
import { findMagicValue } from './magic-variables.js';
import { gainedHosts } from './members.js';
import { describeUnset, globalNames, isMagic, type TemplateScope } from './scopes.js';
import type { Lookup, Obstacle } from './template-inventory.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { firstOfEach } from '../../base/data/distinct.js';

export type Read = {
  /** The variables of the host that is read, as a task sees them or as its entry in `hostvars` has them. */
  readonly scope: TemplateScope;
  /** The variable, and the keys below it that the template names. */
  readonly path: Path;
} & (
  | { readonly kind: 'variable'; readonly node: Node }
  /** Ansible provides it, such as `inventory_hostname` or `groups.web`. */
  | { readonly kind: 'magic'; readonly value: string | readonly string[] }
  /** `hostvars`, `groups` or `vars`, where it is not known which entries `template` reads. */
  | { readonly kind: 'whole'; readonly template: Node }
  /** It has no value before a run. `obstacle` says why; without one, it is not defined. */
  | { readonly kind: 'missing'; readonly obstacle: Obstacle | undefined }
);

/** Each variable once, in the order in which it is first read. */
export function listReads(
  evaluator: Evaluator,
  scope: TemplateScope,
  value: { readonly node: Node; readonly path: Path },
): readonly Read[] {
  const reads = listTemplates(value.node, value.path).flatMap((template) =>
    // The template that we generate for the ssh socket of a jump host tries every alias of a setting. Most are not set.
    readsOf(evaluator, scope, template).filter(
      ({ kind }) => !isDerivedPath(template.node) || kind === 'variable',
    ),
  );
  // A read is told apart by its path, and by its host if it went through `hostvars`.
  return firstOfEach(reads, (read) =>
    JSON.stringify([read.scope === scope ? null : read.scope.host, read.path]),
  );
}

/**
 * What one template reads: first the variables that it names, and then the entries of `groups` and `hostvars`.
 * `{{ groups[tier] }}` gives `tier` and `groups.web`, if `tier` is `web`. If only a run knows `tier`, it gives `tier`
 * and the whole of `groups`.
 */
function readsOf(
  evaluator: Evaluator,
  scope: TemplateScope,
  { node, path }: FoundTemplate,
): Read[] {
  const { kind, isSecret } = evaluator.evaluate(scope, node, path);
  const lookups = isSecret ? [] : evaluator.listLookups(scope, node);
  // For each name in the text, the keys that follow it: `db.host` and `db.port` give `db` with `[[host], [port]]`.
  const keysByName = evaluator.listPaths(node.value);
  const hasAllLookups = kind !== 'unknown' && !isSecret;
  // A lookup has a `group` if it went through `groups`, and a `host` if it went through `hostvars`.
  const directLookups = lookups.filter(
    ({ host, group }) => host === undefined && group === undefined,
  );
  const names = new Set([
    ...directLookups.map(({ name }) => name),
    ...(hasAllLookups ? [] : keysByName.keys()),
  ]);
  const groupAndHostvarsReads = lookups.flatMap((lookup) => readIndirect(evaluator, scope, lookup));
  const readName = (name: string, keys: readonly string[]): Read | readonly Read[] => {
    // `groups`, `hostvars` and `vars` contain other values. A template inside `hostvars` can read only `groups`.
    const isContainer = name === 'groups' || (scope.isTask && /^(?:host)?vars$/.test(name));
    if (!isContainer) return readPath(evaluator, scope, [name, ...keys]);
    // A container is left out if its entries are listed. Those of `vars` are among the direct lookups.
    const hasEntries =
      name === 'vars' || groupAndHostvarsReads.some((read) => containerOf(read) === name);
    if (hasAllLookups && hasEntries) return [];
    const entry = readEntry(evaluator, scope, [name, ...keys]);
    return entry ?? { kind: 'whole', scope, path: [name], template: node };
  };
  // Jinja's own names, such as `range`, are left out unless the host has such a variable.
  const namedReads = [...names]
    .filter((name) => !globalNames.has(name) || scope.variables.get(name) !== undefined)
    .flatMap((name) => (keysByName.get(name) ?? [[]]).flatMap((keys) => readName(name, keys)));
  return [...namedReads, ...groupAndHostvarsReads];
}

/** The read for a lookup that went through `groups` or `hostvars`. A direct lookup gives none. */
function readIndirect(
  evaluator: Evaluator,
  scope: TemplateScope,
  { name, host, group }: Lookup,
): Read | [] {
  if (group !== undefined) return readGroup(evaluator, scope, group);
  return host === undefined
    ? []
    : readPath(evaluator, evaluator.scopeInHostvars(host, scope), [name]);
}

/** The path of a read through `groups` starts with that name, and one through `hostvars` with the variable. */
function containerOf({ path }: Read): string {
  return path[0] === 'groups' ? 'groups' : 'hostvars';
}

/**
 * The entry that the text of a template names, as in `groups.web`, `vars.port` or `hostvars.db1.port`. Undefined if the
 * text does not spell one out.
 */
function readEntry(
  evaluator: Evaluator,
  scope: TemplateScope,
  [name, key, ...keys]: readonly string[],
): Read | undefined {
  if (key === undefined) return undefined;
  if (name === 'groups') return readGroup(evaluator, scope, key);
  if (name === 'vars') return readPath(evaluator, scope, [key, ...keys]);
  return keys.length > 0 && evaluator.inventory.read().hosts.has(key)
    ? readPath(evaluator, evaluator.scopeInHostvars(key, scope), keys)
    : undefined;
}

function readGroup({ inventory }: Evaluator, scope: TemplateScope, group: string): Read {
  const listed = inventory.read();
  const path = ['groups', group];
  // A task such as `add_host` may have changed the group.
  if (scope.variables.members?.mayHaveGained(group) === true)
    return toMissing(scope, path, gainedHosts);
  return listed.groups.has(group)
    ? { kind: 'magic', scope, path, value: listed.membersOf(group) }
    : toMissing(scope, path);
}

/**
 * The read of a variable and of keys below it. It follows the keys as far as the value is written as a map or list that
 * is no secret.
 */
function readPath(
  { inventory }: Evaluator,
  scope: TemplateScope,
  [name = '', ...keys]: readonly string[],
): Read {
  const path: (string | number)[] = [name];
  // The first of these that exists counts: a fact that the user has given, the host's variable, and Ansible's own
  // (*magic*) value. For a magic name, such as `inventory_hostname`, the host's variable is passed over.
  const isMagicName = isMagic(scope, name);
  const magic =
    findValueInRun(scope, name) ??
    (isMagicName ? findMagicValue(inventory, scope.host, name) : undefined);
  let node =
    scope.variables.facts?.get(name) ?? (isMagicName ? undefined : scope.variables.get(name));
  if (node === undefined) {
    // `value` is a text or list that Ansible supplies, an `Obstacle` that says why only a run has a value, or undefined
    // for a name that is not defined.
    const value = magic ?? describeUnset(scope, name);
    const isObstacle = typeof value === 'object' && 'kind' in value;
    return value === undefined || isObstacle
      ? toMissing(scope, path, value)
      : { kind: 'magic', scope, path, value };
  }
  for (const key of keys) {
    const isIndex: boolean = node.kind === 'list' && /^\d+$/.test(key);
    if (isSensitive(node) || (node.kind !== 'map' && !isIndex)) break;
    path.push(isIndex ? Number(key) : key);
    node = node.kind === 'list' ? node.items[Number(key)] : nodeAt(node, key);
    if (node === undefined) return toMissing(scope, path);
  }
  return { kind: 'variable', scope, path, node };
}

/** The read of something that is not defined, or with an `obstacle`, of something that only a run has. */
function toMissing(scope: TemplateScope, path: Path, obstacle?: Obstacle): Read {
  return { kind: 'missing', scope, path, obstacle };
}

/** The value of a magic variable that only a task has, such as `role_name`. */
function findValueInRun(
  { variables }: TemplateScope,
  name: string,
): string | readonly string[] | undefined {
  const given = variables.getMagic?.(name);
  if (given?.kind === 'string') return given.value;
  return given?.kind === 'list'
    ? given.items.flatMap((item) => (item.kind === 'string' ? item.value : []))
    : undefined;
}
