/**
 * Finds names and values that the inventory format cannot represent. Each is reported once, with
 * the reason and the hosts or groups that have it. The checks run on Ansible's output, before the
 * conversion.
 */
import { isHostName } from '../../inventory/model/build-hosts.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { safeName, isTagName } from '../../inventory/model/safe-name.js';
import type { Node } from '../../formats/yaml/node.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { byCodePoint } from '../../base/data/order.js';
import { isReservedKey } from '../../base/text/reserved-keys.js';
import type { Span } from '../../base/source/source.js';
import { ownersOf, variablesOf } from '../../ansible/ask/ansible-document.js';
import { ownVariable } from './compare.js';
import type { Sources } from './read-sources.js';
import { spanIn } from './source-spans.js';

/** Every reader of this format rejects values that are nested more deeply than this. */
const maxDepth = 95;
const reservedNames = new Set(['all', 'ungrouped', '_meta']);

/** Returns all problems: first in groups, then in hosts, variable names and values. */
export function checkRepresentable(sources: Sources, renames: boolean): Diagnostic[] {
  return [...checkGroups(sources), ...checkHosts(sources), ...checkVariables(sources, renames)];
}

function checkGroups(sources: Sources): Diagnostic[] {
  const { groups, hosts } = sources.inventory;
  const names = new Set(hosts);
  return [...groups.values()].flatMap(({ name, children, hosts: members }) => {
    const span = spanIn(sources, { kind: 'group', name });
    if (name === 'ungrouped' && children.length > 0)
      return [
        nameFault(
          span,
          `\`ungrouped\` cannot have child groups, but has \`${children.join('`, `')}\``,
          'move the child group to `all`: a host with a tag is not ungrouped',
        ),
      ];
    if (reservedNames.has(name)) return [];
    if (!isTagName(name))
      return [
        nameFault(
          span,
          `the group name \`${name}\` is not a valid tag name`,
          'rename the group: a tag name starts with an ASCII letter or digit, followed by letters, digits, `-`, `_` and single dots',
        ),
      ];
    const isOnlyMember = children.length === 0 && members.length === 1 && members[0] === name;
    if (names.has(name) && !isOnlyMember)
      return [
        nameFault(
          span,
          `\`${name}\` is both a group and a host, and Ansible mixes up their variables`,
          'rename one of them',
        ),
      ];
    return [];
  });
}

function checkHosts(sources: Sources): Diagnostic[] {
  return sources.inventory.hosts.flatMap((name) => {
    const span = spanIn(sources, { kind: 'host', name });
    if (reservedNames.has(name))
      return [
        nameFault(
          span,
          `the host name \`${name}\` is already the name of a built-in Ansible group`,
          'rename the host',
        ),
      ];
    if (isHostName(name)) return [];
    const help = /\s/.test(name)
      ? 'if this is a list of hosts, write a `:` after each name'
      : 'rename the host and set its address in `ansible_host`';
    return [
      nameFault(
        span,
        `\`${name}\` is not a valid host name: expected letters, digits, \`-\` and \`_\`, a DNS name with single dots, or an IP address`,
        help,
      ),
    ];
  });
}

function nameFault(span: Span, message: string, help: string): Diagnostic {
  return diagnostic('import/name', span, message, { help });
}

/** The first group or host that sets a variable. */
interface SourceSetter {
  readonly label: string;
  readonly span: Span;
}

function checkVariables(sources: Sources, renames: boolean): Diagnostic[] {
  const users = new Map<string, SourceSetter>();
  const faults = new Map<string, SourceSetter & { count: number }>();
  for (const owner of ownersOf(sources.inventory)) {
    const setterOf = (name: string): SourceSetter => ({
      label: `${owner.kind} \`${owner.name}\``,
      span: spanIn(sources, owner, name),
    });
    for (const [name, value] of variablesOf(sources.inventory, owner)) {
      if (!users.has(name)) users.set(name, setterOf(name));
      const fault = valueFault(value, name, 1);
      if (fault === undefined) continue;
      const entry = faults.get(fault);
      if (entry === undefined) faults.set(fault, { ...setterOf(name), count: 1 });
      else entry.count++;
    }
  }
  return [
    ...checkVariableNames(users, renames),
    ...[...faults].map(([fault, { label, span, count }]) => {
      const suffix = count === 1 ? '' : ` and ${count - 1} more`;
      return diagnostic('import/value', span, `${fault} (${label}${suffix})`, {
        help: 'change the value in the source',
      });
    }),
  ];
}

function checkVariableNames(
  users: ReadonlyMap<string, SourceSetter>,
  renames: boolean,
): Diagnostic[] {
  const bySafeName = groupedBy(users, ([name]) => (renames ? safeName(name) : name));
  return [...bySafeName]
    .sort(([left], [right]) => byCodePoint(left, right))
    .flatMap(([safe, setters]) => {
      const [[name, { label, span }]] = setters;
      const names = setters.map(([original]) => original);
      const location = `(${label})`;
      if (names.length > 1)
        return [
          diagnostic(
            'import/variable',
            span,
            `the variables \`${names.join('` and `')}\` would both be renamed to \`${safe}\``,
            { help: 'rename one of them' },
          ),
        ];
      if (ownVariable.test(safe))
        return [
          diagnostic(
            'import/variable',
            span,
            `the variable name \`${safe}\` is reserved by inventory-script ${location}`,
            { help: 'rename the variable' },
          ),
        ];
      if (isReservedKey(safe))
        return [
          diagnostic(
            'import/variable',
            span,
            `the variable name \`${name}\` starts with \`__ansible_\`, which Ansible reserves for its own values ${location}`,
            { help: 'rename the variable' },
          ),
        ];
      return [];
    });
}

/** Returns the reason why a value cannot be represented, or undefined if it can be. */
function valueFault(node: Node, path: string, depth: number): string | undefined {
  if (depth > maxDepth)
    return `\`${path.slice(0, 60)}…\` is nested more than ${maxDepth} levels deep`;
  switch (node.kind) {
    case 'float':
      return Number.isFinite(node.value)
        ? undefined
        : `\`${path}\` is \`${String(node.value)}\`, which JSON cannot represent`;
    case 'string':
    case 'unsafe':
    case 'vault':
      return /\p{Cs}/u.test(node.value)
        ? `\`${path}\` contains half of a surrogate pair`
        : undefined;
    case 'list':
      return firstFault(node.items, (item, index) =>
        valueFault(item, `${path}[${index}]`, depth + 1),
      );
    case 'map':
      return firstFault(
        node.entries,
        ({ key, value }) => keyFault(key, path) ?? valueFault(value, `${path}.${key}`, depth + 1),
      );
    default:
      return undefined;
  }
}

function keyFault(key: string, path: string): string | undefined {
  if (isReservedKey(key))
    return `\`${path}\` has the key \`${key}\`, which Ansible reserves for its own values`;
  return /\p{Cs}/u.test(key)
    ? `\`${path}\` has a key that contains half of a surrogate pair`
    : undefined;
}

function firstFault<T>(
  items: readonly T[],
  find: (item: T, index: number) => string | undefined,
): string | undefined {
  for (const [index, item] of items.entries()) {
    const fault = find(item, index);
    if (fault !== undefined) return fault;
  }
  return undefined;
}
