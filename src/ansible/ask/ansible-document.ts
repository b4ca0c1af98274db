/**
 * Converts the output of `ansible-inventory` to groups, hosts and variables. An inventory is read from two documents: `--list`
 * (all variables of every host) and `--list --export` (the variables of groups, and those set on hosts directly).
 */
import type { Node } from '../../formats/yaml/node.js';
import type { AnsibleReading, PlaysReading } from './session.js';
import { printed, readExactJson, textsOf } from './exact-json.js';
import { entriesOf, nodeAt } from '../../formats/yaml/look-up.js';
import type { Owner } from './outline/outline.js';

export type Variables = ReadonlyMap<string, Node>;

/** One group: its own hosts and children, in Ansible's order. */
interface AnsibleGroup {
  readonly name: string;
  readonly hosts: readonly string[];
  readonly children: readonly string[];
}

/**
 * A parsed document: its groups and `_meta.hostvars`. The groups include empty ones that appear
 * only as children of other groups.
 */
export interface AnsibleDocument {
  readonly groups: ReadonlyMap<string, AnsibleGroup>;
  readonly hostvars: ReadonlyMap<string, Variables>;
  /** Group → its variables; empty in `--list`. */
  readonly groupVars: ReadonlyMap<string, Variables>;
}

/** Both documents of one inventory. */
export interface AnsibleInventory {
  readonly groups: ReadonlyMap<string, AnsibleGroup>;
  readonly groupVars: ReadonlyMap<string, Variables>;
  /** Every host. Hosts and groups are in the order in which the sources introduce them. */
  readonly hosts: readonly string[];
  /** Host → the variables that are set on the host directly. */
  readonly hostVars: ReadonlyMap<string, Variables>;
  /** Host → all its variables. */
  readonly final: ReadonlyMap<string, Variables>;
  /** Set only for a conversion. */
  readonly plays?: PlayFacts | undefined;
}

/** What only a play would notice about an inventory. */
export interface PlayFacts {
  /** Group → its hosts in the order of a play. Within an inner list, Ansible's order varies between runs. */
  readonly members: ReadonlyMap<string, readonly (readonly string[])[]>;
  /** Group → the variables of a new host in it; `implicitHost` → those of `localhost`, unless it is listed. */
  readonly added: ReadonlyMap<string, Variables>;
}

/** No group has this name. */
export const implicitHost = '';

export function parsePlayFacts(reading: PlaysReading | undefined): PlayFacts | undefined {
  const document = parseAnsibleDocument(reading?.added);
  return document && { members: new Map(reading?.members), added: document.hostvars };
}

/** Host → its step in the order of a play. */
export function numberSteps(order: readonly (readonly string[])[]): ReadonlyMap<string, number> {
  return new Map(order.flatMap((hosts, step) => hosts.map((host) => [host, step])));
}

export const noVariables: Variables = new Map();

/** Reads a document; `all` and `ungrouped` are always among its groups. Undefined if the text is not JSON. */
export function parseAnsibleDocument(text: string | undefined): AnsibleDocument | undefined {
  const json = readExactJson(printed(text ?? ''));
  if (!json.ok) return undefined;
  const root = json.value;
  const groups = new Map<string, AnsibleGroup>();
  const groupVars = new Map<string, Variables>();
  for (const { key: name, value } of entriesOf(root)) {
    if (name === '_meta') continue;
    groups.set(name, {
      name,
      hosts: textsOf(nodeAt(value, 'hosts')),
      children: textsOf(nodeAt(value, 'children')),
    });
    groupVars.set(name, variablesIn(nodeAt(value, 'vars')));
  }
  const named = [...groups.values()].flatMap((group) => group.children);
  for (const name of ['all', 'ungrouped', ...named])
    if (!groups.has(name)) groups.set(name, { name, hosts: [], children: [] });
  const hostvars = entriesOf(nodeAt(nodeAt(root, '_meta'), 'hostvars'));
  return {
    groups,
    groupVars,
    hostvars: new Map(hostvars.map(({ key, value }) => [key, variablesIn(value)])),
  };
}

/** Undefined if Ansible has failed, or has not printed JSON. */
export function parseReading(reading: AnsibleReading | undefined): AnsibleInventory | undefined {
  const listed = parseAnsibleDocument(reading?.listed);
  const exported = parseAnsibleDocument(reading?.exported);
  return reading && listed && exported && joinDocuments(listed, exported, reading);
}

/** Joins the two documents. Names that are not in `order` come last. */
function joinDocuments(
  listed: AnsibleDocument,
  exported: AnsibleDocument,
  order: Pick<AnsibleReading, 'hosts' | 'groups'>,
): AnsibleInventory {
  const groupedHosts = new Set([...listed.groups.values()].flatMap((group) => group.hosts));
  const hosts = new Set([...order.hosts.filter((name) => groupedHosts.has(name)), ...groupedHosts]);
  const groups = [...order.groups, ...listed.groups.keys()].flatMap(
    (name) => listed.groups.get(name) ?? [],
  );
  return {
    groups: new Map(groups.map((group) => [group.name, group])),
    groupVars: exported.groupVars,
    hosts: [...hosts],
    hostVars: exported.hostvars,
    final: listed.hostvars,
  };
}

/** All groups, then all hosts. */
export function ownersOf({ groups, hosts }: AnsibleInventory): readonly Owner[] {
  return [
    ...[...groups.keys()].map((name): Owner => ({ kind: 'group', name })),
    ...hosts.map((name): Owner => ({ kind: 'host', name })),
  ];
}

/** The variables that a group or host sets itself. */
export function variablesOf(
  { groupVars, hostVars }: AnsibleInventory,
  { kind, name }: Owner,
): Variables {
  return (kind === 'group' ? groupVars : hostVars).get(name) ?? noVariables;
}

/**
 * Returns a copy with `change` applied to all variables.
 */
export function withVariables(
  inventory: AnsibleInventory,
  change: (owners: ReadonlyMap<string, Variables>) => ReadonlyMap<string, Variables>,
): AnsibleInventory {
  const { groupVars, hostVars, final, plays } = inventory;
  return {
    ...inventory,
    groupVars: change(groupVars),
    hostVars: change(hostVars),
    final: change(final),
    plays: plays && { ...plays, added: change(plays.added) },
  };
}

function variablesIn(node: Node | undefined): Variables {
  return new Map(entriesOf(node).map(({ key, value }) => [key, value]));
}
