/**
 * The variables that the templates in a value read. For a known result, they are those that the
 * evaluation has read. For an unknown one, they include the rest of the template. For a secret one,
 * only the text of the template counts, because the branch that was taken would reveal the secret.
 */
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { findEntry, type Node } from '../../formats/yaml/node.js';
import { isDerivedPath } from '../../inventory/resolve/control-path.js';
import { listTemplates, type FoundTemplate, type Path } from './convert-value.js';
import type { Evaluator } from './evaluator.js';
import { findMagicValue } from './magic-variables.js';
import { gainedHosts } from './members.js';
import { describeUnset, globalNames, isMagic, type TemplateScope } from './scopes.js';
import type { Obstacle } from './template-inventory.js';

export type Read = {
  /** The host whose variable it is. */
  readonly scope: TemplateScope;
  /** The variable, and the keys below it that the template names. */
  readonly path: Path;
} & (
  | { readonly kind: 'variable'; readonly node: Node }
  /** Ansible provides it, such as `inventory_hostname` or `groups.web`. */
  | { readonly kind: 'magic'; readonly value: string | readonly string[] }
  /** `hostvars`, `groups` or `vars`, where it is not known which entries `template` reads. */
  | { readonly kind: 'whole'; readonly template: Node }
  /** Without an obstacle, it is not defined. */
  | { readonly kind: 'missing'; readonly obstacle: Obstacle | undefined }
);

/** Each variable once, in the order in which it is first read. */
export function listReads(
  evaluator: Evaluator,
  scope: TemplateScope,
  value: { readonly node: Node; readonly path: Path },
): readonly Read[] {
  const reads = new Map<string, Read>();
  for (const template of listTemplates(value.node, value.path))
    for (const read of readsOf(evaluator, scope, template)) {
      // The socket for a jump asks for each name of a setting, and a host has few of them.
      if (isDerivedPath(template.node) && read.kind !== 'variable') continue;
      const key = JSON.stringify([read.scope === scope || read.scope.host, read.path]);
      if (!reads.has(key)) reads.set(key, read);
    }
  return [...reads.values()];
}

function readsOf(
  evaluator: Evaluator,
  scope: TemplateScope,
  { node, path }: FoundTemplate,
): Read[] {
  const { kind, isSecret } = evaluator.evaluate(scope, node, path);
  const lookups = isSecret ? [] : evaluator.listLookups(scope, node);
  const paths = evaluator.listPaths(node.value);
  const isComplete = kind !== 'unknown' && !isSecret;
  const direct = lookups.filter(({ host, group }) => (host ?? group) === undefined);
  const names = new Set([...direct.map(({ name }) => name), ...(isComplete ? [] : paths.keys())]);
  const indirect = lookups.flatMap(({ name, host, group }) => {
    if (group !== undefined) return readGroup(evaluator, scope, group);
    return host === undefined
      ? []
      : readPath(evaluator, evaluator.scopeInHostvars(host, scope), [name]);
  });
  const readName = (name: string, keys: readonly string[]): Read | readonly Read[] => {
    const isContainer = name === 'groups' || (scope.isTask && /^(?:host)?vars$/.test(name));
    if (!isContainer) return readPath(evaluator, scope, [name, ...keys]);
    const isCovered = name === 'vars' || indirect.some((read) => isEntryOf(read, name));
    if (isComplete && isCovered) return [];
    const entry = readEntry(evaluator, scope, [name, ...keys]);
    return entry ?? { kind: 'whole', scope, path: [name], template: node };
  };
  const own = [...names]
    .filter((name) => !globalNames.has(name) || scope.variables.get(name) !== undefined)
    .flatMap((name) => (paths.get(name) ?? [[]]).flatMap((keys) => readName(name, keys)));
  return [...own, ...indirect];
}

function isEntryOf({ path }: Read, container: string): boolean {
  return (path[0] === 'groups') === (container === 'groups');
}

/** An entry of `groups` or `hostvars` that the text of a template names. */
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
  const [read, path] = [inventory.read(), ['groups', group]];
  if (scope.variables.members?.mayHaveGained(group) === true)
    return { kind: 'missing', scope, path, obstacle: gainedHosts };
  return read.groups.has(group)
    ? { kind: 'magic', scope, path, value: read.membersOf(group) }
    : { kind: 'missing', scope, path, obstacle: undefined };
}

/** Follows the keys as far as the value is written as a public map or list. */
function readPath(
  { inventory }: Evaluator,
  scope: TemplateScope,
  [name = '', ...keys]: readonly string[],
): Read {
  const path: (string | number)[] = [name];
  const isOfAnsible = isMagic(scope, name);
  const magic =
    listGiven(scope, name) ??
    (isOfAnsible ? findMagicValue(inventory, scope.host, name) : undefined);
  let node =
    scope.variables.facts?.get(name) ?? (isOfAnsible ? undefined : scope.variables.get(name));
  if (node === undefined) {
    const value = magic ?? describeUnset(scope, name);
    return value === undefined || (typeof value === 'object' && 'kind' in value)
      ? { kind: 'missing', scope, path, obstacle: value }
      : { kind: 'magic', scope, path, value };
  }
  for (const key of keys) {
    const isIndex: boolean = node.kind === 'list' && /^\d+$/.test(key);
    if (isSensitive(node) || (node.kind !== 'map' && !isIndex)) break;
    path.push(isIndex ? Number(key) : key);
    node = childOf(node, key);
    if (node === undefined) return { kind: 'missing', scope, path, obstacle: undefined };
  }
  return { kind: 'variable', scope, path, node };
}

/** One of Ansible's own variables that only the run gives, such as `role_name`. */
function listGiven(
  { variables }: TemplateScope,
  name: string,
): string | readonly string[] | undefined {
  const given = variables.getMagic?.(name);
  if (given?.kind === 'string') return given.value;
  return given?.kind === 'list'
    ? given.items.flatMap((item) => (item.kind === 'string' ? item.value : []))
    : undefined;
}

function childOf(node: Node, key: string): Node | undefined {
  if (node.kind === 'map') return findEntry(node, key)?.value;
  return node.kind === 'list' ? node.items[Number(key)] : undefined;
}
