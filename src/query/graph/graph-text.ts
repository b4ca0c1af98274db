/**
 * The groups and hosts of an inventory as a tree, exactly as `ansible-inventory --graph` prints it. Variables are printed as
 * with its `--vars`, but secret values are `<redacted>`.
 * Loads late: only `graph` needs it.
 */
import { foldBelow } from '../../ansible/layers/fold.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { ReadGroup, ReadInventory } from '../../ansible/output/read-back.js';
import { pythonText, pythonTextOfData } from '../../ansible/output/python-text.js';
import type { Inventory } from '../../inventory/model/inventory.js';
import { serviceGroup } from '../../inventory/model/safe-name.js';
import { listTagGroups } from '../../inventory/model/tag-groups.js';
import { secretSourceData } from '../../inventory/model/secret-source-data.js';
import { redactTemplates } from '../../inventory/model/sensitive-templates.js';
import { servicesData } from '../../inventory/resolve/service-data.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { transportVariables } from '../../inventory/resolve/transport.js';
import { memo, oncePerKey } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { escapeControls } from '../../base/text/terminal.js';
import type { Focus } from './picture-focus.js';
import { isTooLarge, maxDepth } from './tree-bound.js';
import { findInlineVariables } from '../../inventory/resolve/inline-variables.js';
import { rankAllGroups, rankOfAll } from '../../inventory/vars-files/group-ranks.js';
import { buildGroups } from '../../inventory/resolve/groups.js';
import { reachableFrom } from '../../base/data/reachable.js';
import type { Node } from '../../formats/yaml/node.js';

/** The kinds of elements in the tree, for colouring. */
export type TreePart = 'frame' | 'group' | 'host' | 'variable';

interface TreeOptions {
  /** The group to begin with. */
  readonly group: string;
  /** The hosts with their variables, if these are shown. */
  readonly variables: ResolvedInventory | undefined;
  /** The part that is shown; undefined for all. */
  readonly only: Branches | undefined;
  readonly paint: (part: TreePart, text: string) => string;
  /** Whether to escape terminal control characters, which Ansible prints unchanged. */
  readonly isForTerminal: boolean;
}

/** A part of the tree. */
interface Branches {
  readonly groups: ReadonlySet<string>;
  /** Groups whose hosts are all shown. */
  readonly wholeGroups: ReadonlySet<string>;
  /** Hosts that are shown in every group. */
  readonly hosts: ReadonlySet<string>;
}

/**
 * Renders the tree, with a final line break. If the tree would be too large, each group's contents
 * are printed only once. Repeated or deeply nested groups then get a cross-reference instead.
 */
export function graphText(
  inventory: ReadInventory,
  { group: start, variables, only, paint, isForTerminal }: TreeOptions,
): string {
  const lines: string[] = [];
  const variablesOf = variables === undefined ? undefined : variableLines(inventory, variables);
  const visibleGroup = visibleParts(inventory, only);
  const isBounded = isTooLarge(start, visibleGroup);
  const drawn = new Set<string>();
  const deferred = new Set<string>();
  const line = (depth: number, part: TreePart, text: string): void => {
    const painted = paint(part, isForTerminal ? escapeControls(text) : text);
    lines.push(depth === 0 ? painted : `${paint('frame', `${'  |'.repeat(depth)}--`)}${painted}`);
  };
  const write = (name: string, depth: number): void => {
    const group = visibleGroup(name);
    if (group === undefined) return;
    const mayRefer = isBounded && group.children.length + group.hosts.length > 0;
    if (mayRefer && (drawn.has(name) || depth > maxDepth)) {
      line(depth, 'group', `@${name}: (drawn ${drawn.has(name) ? 'above' : 'below'})`);
      if (!drawn.has(name)) deferred.add(name);
      return;
    }
    line(depth, 'group', `@${name}:`);
    drawn.add(name);
    for (const child of group.children) write(child, depth + 1);
    for (const host of group.hosts) {
      line(depth + 1, 'host', host);
      for (const text of variablesOf?.host(host) ?? []) line(depth + 2, 'variable', text);
    }
    for (const text of variablesOf?.group(name) ?? []) line(depth + 1, 'variable', text);
  };
  write(start, 0);
  // Iterating over a set includes items that are added during the iteration.
  for (const name of deferred) if (!drawn.has(name)) write(name, 0);
  return `${lines.join('\n')}\n`;
}

/** A group with its visible children and hosts. */
type VisibleGroup = Pick<ReadGroup, 'children' | 'hosts'>;

/** Returns the visible part of a group; undefined for a hidden one. */
function visibleParts(
  { groups }: ReadInventory,
  only: Branches | undefined,
): (name: string) => VisibleGroup | undefined {
  const isVisible = (name: string): boolean =>
    groups.has(name) && (only === undefined || only.groups.has(name));
  return oncePerKey((name) => {
    const group = groups.get(name);
    if (group === undefined || !isVisible(name)) return undefined;
    const isWhole = only === undefined || only.wholeGroups.has(name);
    const hosts = isWhole ? group.hosts : group.hosts.filter((host) => only.hosts.has(host));
    return { children: group.children.filter(isVisible), hosts: name === 'all' ? [] : hosts };
  });
}

/**
 * Returns the focused groups and hosts with their ancestors and descendants. A focused upstream
 * selects nothing.
 */
export function branchesOf(
  focus: readonly Focus[],
  inventory: Inventory,
  read: ReadInventory,
): Branches {
  const hosts = new Set(focus.filter(({ kind }) => kind === 'host').map(({ name }) => name));
  const focusedGroups = focus.flatMap(({ kind, name }) => {
    if (kind === 'group') return [name];
    if (kind === 'tag') return listTagGroups(name, inventory);
    return kind === 'service' ? [serviceGroup(name), serviceGroup(name, 'absent')] : [];
  });
  const wholeGroups = reachableFrom(
    focusedGroups.filter((name) => read.groups.has(name)),
    (name) => read.groups.get(name)?.children,
  );
  const parents = new Map<string, string[]>();
  const ofHosts: string[] = [];
  for (const { name, children, hosts: members } of read.groups.values()) {
    for (const child of children) memo(parents, child, () => []).push(name);
    if (members.some((host) => hosts.has(host))) ofHosts.push(name);
  }
  const groups = reachableFrom([...wholeGroups, ...ofHosts], (name) => parents.get(name));
  return { groups, wholeGroups, hosts };
}

interface VariableLines {
  readonly group: (name: string) => readonly string[];
  readonly host: (name: string) => readonly string[];
}

/** `{name = value}` for each variable, by name. Hosts include the variables of their groups. */
function variableLines(inventory: ReadInventory, resolved: ResolvedInventory): VariableLines {
  const hosts = new Map(resolved.hosts.map((host) => [host.host.name, host]));
  const carried = findInlineVariables(resolved.listed ?? resolved);
  const ofFiles = foldGroupFiles(resolved.hosts);
  const variablesByGroup = new Map(
    [...inventory.groups.values()].map(({ name, vars }) => [
      name,
      [
        ...Object.entries(vars ?? {}).map(
          ([key, value]) => [key, pythonTextOfData(redactTemplates(value))] as const,
        ),
        ...[...(carried.get(name) ?? [])].map(([key, value]) => [key, pythonText(value)] as const),
      ],
    ]),
  );
  const ofGroup = (name: string): readonly (readonly [string, string])[] =>
    variablesByGroup.get(name) ?? [];
  /** Maps each host to its groups that have variables, by rising precedence. */
  const groupsOfHost = new Map<string, string[]>();
  for (const { name: group } of [rankOfAll, ...rankAllGroups(buildGroups(resolved))])
    if (ofGroup(group).length > 0)
      for (const host of inventory.membersOf(group)) memo(groupsOfHost, host, () => []).push(group);
  // Of several variables with one name, the last counts.
  const linesOf = (variables: Iterable<readonly [string, string]>): readonly string[] =>
    [...new Map(variables)]
      .filter(([key]) => !internal.has(key))
      .sort(([a], [b]) => byCodePoint(a, b))
      .map(([key, text]) => `{${key} = ${text}}`);
  return {
    group: (name) => linesOf([...ofGroup(name), ...ofFiles(name)]),
    host: oncePerKey((name) => {
      const host = hosts.get(name);
      return host
        ? linesOf([
            ...(groupsOfHost.get(name) ?? []).flatMap(ofGroup),
            ...ownVariables(host, resolved),
          ])
        : [];
    }),
  };
}

/** Returns a function that gives the variables which the `group_vars` of a group set, as its hosts have read them. */
function foldGroupFiles(
  hosts: readonly ResolvedHost[],
): (group: string) => readonly (readonly [string, string])[] {
  const byGroup = new Map<string | undefined, readonly Layer[]>();
  for (const sources of new Set(hosts.map(({ files }) => files?.sources ?? []))) {
    const layers = sources.filter((source) => typeof source !== 'string');
    for (const { name } of layers.filter(({ kind }) => kind === 'group_vars'))
      memo(byGroup, name, () => layers.filter((layer) => layer.name === name));
  }
  return (group) => {
    const layers = byGroup.get(group) ?? [];
    return layers
      .filter(({ kind }) => kind === 'group_vars')
      .flatMap((layer) =>
        layer.vars.entries.map(
          (entry) =>
            [entry.key, pythonText(foldBelow(layers, layer, entry) ?? entry.value)] as const,
        ),
      );
  };
}

/** Variables that `ansible-inventory` never shows, even if the inventory sets them. */
const internal: ReadonlySet<string> = new Set(
  (
    'ansible_async_path ansible_collection_name ansible_config_file ansible_dependent_role_names ansible_diff_mode ansible_facts ansible_forks ' +
    'ansible_inventory_sources ansible_limit ansible_play_batch ansible_play_hosts ansible_play_hosts_all ansible_play_role_names ' +
    'ansible_playbook_python ansible_role_name ansible_role_names ansible_run_tags ansible_skip_tags ansible_verbosity ansible_version group_names ' +
    'groups hostvars inventory_dir inventory_file inventory_hostname inventory_hostname_short omit play_hosts playbook_dir role_name role_names role_path role_uuid'
  ).split(' '),
);

/** The variables that `--list` sets on the host itself. */
function ownVariables(
  host: ResolvedHost,
  { inventory, names, ordinaryGroups, merged: sources }: ResolvedInventory,
): (readonly [string, string])[] {
  const merged = host
    .variables()
    .map(({ rank, value }) => [names[rank] ?? '', pythonText(value)] as const);
  const isOnlyInOtherSources =
    sources && !host.files?.listLayers().some(({ kind }) => kind === 'tool');
  if (ordinaryGroups !== undefined || isOnlyInOtherSources === true) return merged;
  const printed = ({
    name,
    value,
  }: {
    readonly name: string;
    readonly value: Node;
  }): readonly [string, string] => [name, pythonText(value)];
  const { secretSources } = inventory;
  return [
    ...merged,
    ...transportVariables(host.host).map(printed),
    ...(secretSources.size === 0
      ? []
      : [
          [
            'inventory_secret_sources',
            pythonTextOfData(secretSourceData(secretSources.values())),
          ] as const,
        ]),
    ['inventory_services', pythonTextOfData(servicesData(host.services, inventory))],
    ['inventory_tags', pythonTextOfData(host.tags.map((tag) => tag.name))],
    ...host.composed.map(printed),
  ];
}
