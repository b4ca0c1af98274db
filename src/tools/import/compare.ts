/**
 * Compares the sources with an inventory, both as Ansible reads them. Covers each host's variables
 * and groups, and each group's children. Ignores only what this format adds or cannot preserve:
 * - its own `inventory_*` variables and groups;
 * - the children of `all`, which follow from the other groups;
 * - the order of hosts and of keys, which `play-proof.ts` compares.
 */
import { carrierPrefix } from '../../ansible/output/carriers.js';
import { nodeToJson } from '../../inventory/model/json.js';
import {
  folderVariable,
  isSocketVariable,
  looksLikeRouteSocket,
} from '../../inventory/resolve/control-path.js';
import { isSameInOrder } from '../../inventory/resolve/key-order.js';
import { identical } from '../../inventory/resolve/unify.js';
import type { Node } from '../../formats/yaml/node.js';
import { holdsRedacted } from '../../base/secrecy/secrecy.js';
import { shorten } from '../../base/text/shorten.js';
import {
  noVariables,
  type AnsibleDocument,
  type AnsibleInventory,
  type Variables,
} from '../../ansible/ask/ansible-document.js';
import { rankGroups } from '../../inventory/vars-files/group-ranks.js';
import { directGroups } from './group-tree.js';
import type { Owner } from '../../ansible/ask/outline/outline.js';

type ImportSide = 'sources' | 'inventory';

export interface ImportDifference {
  readonly owner: Owner;
  readonly variable?: string;
  /** Set if the owner is a member of this group on one side only. */
  readonly group?: string;
  /** The side that has the owner, variable or group; absent if a value differs. */
  readonly onlyIn?: ImportSide | undefined;
  /** Describes the difference, without naming the owner. Contains no secrets. */
  readonly text: string;
}

/** The variables that this format sets itself. */
export const ownVariable = /^inventory_(?:tags|services|secret_sources|unknown|service_.*)$/s;

/** Returns every difference, starting with those in groups. Empty if the two sides are equal. */
export function findDifferences(
  expected: AnsibleInventory,
  actual: AnsibleDocument,
): ImportDifference[] {
  const isCompared = (name: string): boolean =>
    expected.groups.has(name) || !name.startsWith(carrierPrefix);
  const isCommon = (name: string): boolean => expected.groups.has(name) && actual.groups.has(name);
  const hosts = new Set([...actual.groups.values()].flatMap((group) => group.hosts));
  const [before, after] = [directGroups(expected), directGroups(actual)];
  const groupsOf = rankGroups([...expected.groups.values()]);
  // To fix their order, `--list` also lists the members that a group inherits.
  const isInherited = (host: string, group: string, side: ImportSide): boolean =>
    side === 'inventory' && groupsOf(host).some(({ name }) => name === group);
  const missing = (
    kind: Owner['kind'],
    left: Iterable<string>,
    right: Iterable<string>,
  ): ImportDifference[] =>
    oneSided(left, right).map(([name, side]) => ({
      owner: { kind, name },
      text: `only in the ${side}`,
      onlyIn: side,
    }));
  const membership = (owner: Owner, group: string, side: ImportSide): ImportDifference => ({
    owner,
    group,
    text: `a direct member of group \`${group}\` only in the ${side}`,
    onlyIn: side,
  });
  return [
    ...missing('group', expected.groups.keys(), [...actual.groups.keys()].filter(isCompared)),
    ...[...expected.groups.values()]
      .filter(({ name }) => name !== 'all' && isCommon(name))
      .flatMap((group) =>
        oneSided(group.children, actual.groups.get(group.name)?.children)
          .filter(([name]) => isCommon(name))
          .map(([name, side]) => membership({ kind: 'group', name }, group.name, side)),
      ),
    ...missing('host', expected.hosts, hosts),
    ...expected.hosts
      .filter((name) => hosts.has(name))
      .flatMap((name) => [
        ...oneSided(before.get(name), after.get(name))
          .filter(([group, side]) => isCommon(group) && !isInherited(name, group, side))
          .map(([group, side]) => membership({ kind: 'host', name }, group, side)),
        ...variableDifferences(name, expected.final.get(name), actual.hostvars.get(name)),
      ]),
  ];
}

/** The variables that only one side has, or whose values or order of keys differ. Those that this format adds do not count. */
export function listChanged(
  before: Variables = noVariables,
  after: Variables = noVariables,
): readonly string[] {
  return [
    ...[...before].flatMap(([name, value]) => (isSameInOrder(value, after.get(name)) ? [] : name)),
    ...[...after.keys()].filter((name) => !before.has(name) && !ownVariable.test(name)),
  ];
}

/** The variables that are equal except for the order of their keys. */
export function listReordered(
  before: Variables = noVariables,
  after: Variables = noVariables,
): readonly string[] {
  return listChanged(before, after).filter((name) => {
    const [old, current] = [before.get(name), after.get(name)];
    return old && current && identical(old, current);
  });
}

/** The names that only one side has. */
function oneSided(
  expected: Iterable<string> = [],
  actual: Iterable<string> = [],
): (readonly [name: string, side: ImportSide])[] {
  const [before, after] = [new Set(expected), new Set(actual)];
  return [
    ...[...before].filter((name) => !after.has(name)).map((name) => [name, 'sources'] as const),
    ...[...after].filter((name) => !before.has(name)).map((name) => [name, 'inventory'] as const),
  ];
}

function variableDifferences(
  host: string,
  before: Variables = noVariables,
  after: Variables = noVariables,
): ImportDifference[] {
  const differences: ImportDifference[] = [];
  const add = (variable: string, text: string, onlyIn?: ImportSide): number =>
    differences.push({ owner: { kind: 'host', name: host }, variable, text, onlyIn });
  // The socket of a route is meant to replace a path of `group_vars`, and to lie in the folder of the sources.
  const hasRouteFolder = looksLikeRouteSocket(folderVariable, after.get(folderVariable));
  for (const name of listChanged(before, after)) {
    const [expected, actual] = [before.get(name), after.get(name)];
    const isSocket = expected === undefined || (hasRouteFolder && isSocketVariable(name));
    if (isSocket && looksLikeRouteSocket(name, actual)) continue;
    if (expected === undefined) add(name, `\`${name}\` is only set in the inventory`, 'inventory');
    else if (actual === undefined) add(name, `\`${name}\` is only set in the sources`, 'sources');
    else if (!identical(expected, actual)) add(name, valueDifference(name, expected, actual));
  }
  return differences;
}

/**
 * Describes the first difference inside a value. If one side is secret, the other may be the same
 * secret, so neither is shown.
 */
function valueDifference(path: string, expected: Node, actual: Node): string {
  const [before, after] = [partsOf(expected), partsOf(actual)];
  if (expected.kind === actual.kind) {
    for (const [step, part] of before) {
      const actualPart = after.get(step);
      if (actualPart !== undefined && !identical(part, actualPart))
        return valueDifference(path + step, part, actualPart);
    }
    const [extra] = oneSided(before.keys(), after.keys());
    if (extra !== undefined) return `\`${path}${extra[0]}\` is only set in the ${extra[1]}`;
  }
  if (holdsRedacted(expected) || holdsRedacted(actual)) return `the secret \`${path}\` differs`;
  return `\`${path}\` is ${formatValue(expected)} in the sources, but ${formatValue(actual)} in the inventory`;
}

function partsOf(node: Node): ReadonlyMap<string, Node> {
  if (node.kind === 'list') return new Map(node.items.map((item, index) => [`[${index}]`, item]));
  return new Map(
    node.kind === 'map' ? node.entries.map(({ key, value }) => [`.${key}`, value]) : [],
  );
}

/** Formats a value for a message: on one line, redacted, and truncated to 80 characters. */
function formatValue(value: Node): string {
  const text = nodeToJson(value, { unit: '', redact: true, markTemplates: false }, '');
  return `\`${shorten(text, 80)}\``;
}
