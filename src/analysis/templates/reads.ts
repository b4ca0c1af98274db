/**
 * Lists the variables that the templates in a value read, so that an explanation can show them: `"{{ db.host }}:{{ port
 * }}"` reads `db.host` and `port`.
 *
 * For a known result, they are those that the evaluation has read. For an unknown one, they include the rest of the
 * template. For a secret one, only the text of the template counts, because the branch that was taken would reveal the
 * secret.
 */
import { isSensitive } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { isDerivedPath } from '../../inventory/resolve/control-path.js';
import { listTemplates, type FoundTemplate, type Path } from './convert-value.js';
import type { Evaluator } from './evaluator.js';
import { findMagicValue } from './magic-variables.js';
import { gainedHosts } from './members.js';
import { describeUnset, globalNames, isMagic, type TemplateScope } from './scopes.js';
import type { Obstacle } from './template-inventory.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { firstOfEach } from '../../base/data/distinct.js';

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
  return firstOfEach(reads, (read) =>
    JSON.stringify([read.scope === scope || read.scope.host, read.path]),
  );
}

function readsOf(
  evaluator: Evaluator,
  scope: TemplateScope,
  { node, path }: FoundTemplate,
): Read[] {
  const { kind, isSecret } = evaluator.evaluate(scope, node, path);
  const lookups = isSecret ? [] : evaluator.listLookups(scope, node);
  const paths = evaluator.listPaths(node.value);
  // A known result has made all its lookups. Otherwise, the text supplies the rest.
  const isComplete = kind !== 'unknown' && !isSecret;
  const direct = lookups.filter(({ host, group }) => (host ?? group) === undefined);
  const names = new Set([...direct.map(({ name }) => name), ...(isComplete ? [] : paths.keys())]);
  // What it has read through `groups` and `hostvars`.
  const indirect = lookups.flatMap(({ name, host, group }) => {
    if (group !== undefined) return readGroup(evaluator, scope, group);
    return host === undefined
      ? []
      : readPath(evaluator, evaluator.scopeInHostvars(host, scope), [name]);
  });
  const readName = (name: string, keys: readonly string[]): Read | readonly Read[] => {
    const isContainer = name === 'groups' || (scope.isTask && /^(?:host)?vars$/.test(name));
    if (!isContainer) return readPath(evaluator, scope, [name, ...keys]);
    const hasEntries =
      name === 'vars' ||
      indirect.some((read) => (read.path[0] === 'groups') === (name === 'groups'));
    // The entries that were read stand for their container.
    if (isComplete && hasEntries) return [];
    const entry = readEntry(evaluator, scope, [name, ...keys]);
    return entry ?? { kind: 'whole', scope, path: [name], template: node };
  };
  const namedReads = [...names]
    .filter((name) => !globalNames.has(name) || scope.variables.get(name) !== undefined)
    .flatMap((name) => (paths.get(name) ?? [[]]).flatMap((keys) => readName(name, keys)));
  return [...namedReads, ...indirect];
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
  const read = inventory.read();
  const path = ['groups', group];
  if (scope.variables.members?.mayHaveGained(group) === true)
    return { kind: 'missing', scope, path, obstacle: gainedHosts };
  return read.groups.has(group)
    ? { kind: 'magic', scope, path, value: read.membersOf(group) }
    : { kind: 'missing', scope, path, obstacle: undefined };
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
  const isOfAnsible = isMagic(scope, name);
  const magic =
    findValueInRun(scope, name) ??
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
    node = node.kind === 'list' ? node.items[Number(key)] : nodeAt(node, key);
    if (node === undefined) return { kind: 'missing', scope, path, obstacle: undefined };
  }
  return { kind: 'variable', scope, path, node };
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
