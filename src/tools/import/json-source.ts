/**
 * Normalises the output of any inventory script to the form that every Ansible version reads:
 * `{"group": {"hosts", "children", "vars"}, "_meta":
 * {"hostvars"}}`. Scripts in the wild also print groups as lists, omit `_meta`, print hosts as maps
 * with their variables, or nest children in their parents. Interpreting the groups and hosts is
 * left to Ansible.
 */
import type { Entry, MapNode, Node } from '../../formats/yaml/node.js';
import type { Source, Span } from '../../base/source/source.js';
import { isNotFinite, nowhere, readExactJson } from '../../ansible/ask/exact-json.js';
import { entriesOf, nodeAt } from '../../formats/yaml/look-up.js';
import { fail, ok, type Result } from '../../base/data/result.js';

interface ScriptOutput {
  readonly root: Node;
  /** False if the output has no host variables. */
  readonly hasHostvars: boolean;
  /** Hosts that have variables but no group. Ansible ignores them. */
  readonly orphans: readonly string[];
}

/** A group, merged from all places that mention it. */
interface JsonGroup {
  readonly hosts: Set<string>;
  readonly children: Set<string>;
  readonly vars: Map<string, Node>;
}

interface InventoryBuilder {
  readonly groups: Map<string, JsonGroup>;
  readonly hostvars: Map<string, Map<string, Node>>;
  fault: string | undefined;
}

/** Reads the output of a script, or returns why it is invalid, with the location if it is known. */
export function readScriptOutput(
  source: Source,
): Result<ScriptOutput, { readonly message: string; readonly span?: Span }> {
  const read = readExactJson(source);
  if (!read.ok)
    return fail({ message: `invalid JSON: ${read.error.message}`, span: read.error.span });
  const root = read.value;
  if (root.kind !== 'map') return fail({ message: 'expected a JSON object' });
  if (someLeaf(root, isNotFinite))
    return fail({ message: '`NaN` and `Infinity` are not valid JSON' });
  if (someLeaf(root, hasLoneSurrogate))
    return fail({ message: 'it contains half of a surrogate pair' });
  const builder: InventoryBuilder = { groups: new Map(), hostvars: new Map(), fault: undefined };
  const hostvars = nodeAt(nodeAt(root, '_meta'), 'hostvars');
  for (const { key, value } of entriesOf(hostvars)) addHostvars(builder, key, value);
  for (const { key, value } of root.entries) if (key !== '_meta') addGroup(builder, key, value);
  if (builder.fault !== undefined) return fail({ message: builder.fault });
  const groupedHosts = new Set([...builder.groups.values()].flatMap((group) => [...group.hosts]));
  return ok({
    root: canonical(builder),
    hasHostvars: hostvars !== undefined || builder.hostvars.size > 0,
    orphans: [...builder.hostvars.keys()].filter((name) => !groupedHosts.has(name)),
  });
}

function addGroup(builder: InventoryBuilder, name: string, node: Node): void {
  const group = builder.groups.get(name) ?? {
    hosts: new Set<string>(),
    children: new Set<string>(),
    vars: new Map<string, Node>(),
  };
  builder.groups.set(name, group);
  if (node.kind === 'null') return;
  if (node.kind === 'list') {
    addHosts(builder, group, name, node);
    return;
  }
  if (node.kind !== 'map') {
    builder.fault ??= `expected an object or a list for group \`${name}\``;
    return;
  }
  const sections = node.entries.filter(
    ({ key }) => key === 'hosts' || key === 'children' || key === 'vars',
  );
  if (sections.length === 0)
    builder.fault ??= `group \`${name}\` has neither \`hosts\`, \`children\` nor \`vars\`, so Ansible adds a host of the same name to it; write an empty group as \`"${name}": {"hosts": []}\``;
  for (const { key, value } of sections) {
    if (value.kind === 'null') continue;
    if (key === 'hosts') addHosts(builder, group, name, value);
    else if (key === 'children') addChildren(builder, group, name, value);
    else if (value.kind === 'map')
      for (const entry of value.entries) group.vars.set(entry.key, entry.value);
    else builder.fault ??= `expected an object for \`vars\` of group \`${name}\``;
  }
}

function addHosts(builder: InventoryBuilder, group: JsonGroup, name: string, node: Node): void {
  if (node.kind === 'map') {
    for (const { key, value } of node.entries) {
      group.hosts.add(key);
      addHostvars(builder, key, value);
    }
    return;
  }
  for (const host of namesIn(builder, node, `the hosts of group \`${name}\``))
    group.hosts.add(host);
}

function addChildren(builder: InventoryBuilder, group: JsonGroup, name: string, node: Node): void {
  if (node.kind === 'map') {
    for (const { key, value } of node.entries) {
      group.children.add(key);
      addGroup(builder, key, value);
    }
    return;
  }
  for (const child of namesIn(builder, node, `the children of group \`${name}\``))
    group.children.add(child);
}

function namesIn(builder: InventoryBuilder, node: Node, subject: string): readonly string[] {
  if (node.kind === 'list' && node.items.every((item) => item.kind === 'string'))
    return node.items.map((item) => item.value);
  builder.fault ??= `expected a list of names or an object for ${subject}`;
  return [];
}

function addHostvars(builder: InventoryBuilder, host: string, node: Node): void {
  if (node.kind !== 'map' && node.kind !== 'null') {
    builder.fault ??= `expected an object for the variables of host \`${host}\``;
    return;
  }
  const variables = builder.hostvars.get(host) ?? new Map<string, Node>();
  for (const { key, value } of entriesOf(node)) variables.set(key, value);
  builder.hostvars.set(host, variables);
}

function canonical({ groups, hostvars }: InventoryBuilder): Node {
  const groupEntries = [...groups].map(([name, { hosts, children, vars }]) =>
    entry(
      name,
      map([
        entry('hosts', names(hosts)),
        ...(children.size === 0 ? [] : [entry('children', names(children))]),
        ...(vars.size === 0 ? [] : [entry('vars', variables(vars))]),
      ]),
    ),
  );
  const hostMap = map([...hostvars].map(([host, vars]) => entry(host, variables(vars))));
  return map([entry('_meta', map([entry('hostvars', hostMap)])), ...groupEntries]);
}

function variables(vars: ReadonlyMap<string, Node>): MapNode {
  return map([...vars].map(([name, value]) => entry(name, value)));
}

function names(values: Iterable<string>): Node {
  return {
    kind: 'list',
    items: [...values].map((value): Node => ({ kind: 'string', value, ...nowhere })),
    ...nowhere,
  };
}

function map(entries: readonly Entry[]): MapNode {
  return { kind: 'map', entries, ...nowhere };
}

function entry(key: string, value: Node): Entry {
  return { key, value, ...nowhere };
}

/** Whether the value or a nested one meets the condition. */
function someLeaf(node: Node, predicate: (node: Node) => boolean): boolean {
  if (node.kind === 'list') return node.items.some((item) => someLeaf(item, predicate));
  if (node.kind === 'map') return node.entries.some(({ value }) => someLeaf(value, predicate));
  return predicate(node);
}

function hasLoneSurrogate(node: Node): boolean {
  return node.kind === 'string' && /\p{Cs}/u.test(node.value);
}
