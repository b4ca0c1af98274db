/**
 * The output of `--list` and `--host` (`docs/ansible.md`, "Groups and variables"). Only for
 * inventories that were resolved without errors. Returns the text in chunks, so that a large
 * inventory is never one string.
 */
import {
  dataToJson,
  jsonObject,
  namesJson,
  namePunctuation,
  type JsonStyle,
} from '../../inventory/model/json.js';
import { hasInlineVariables } from '../../inventory/model/has-defaults.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { byCodePoint } from '../../base/data/order.js';
import { buildGroups, groupOfAll, type Group } from '../../inventory/resolve/groups.js';
import { carriersOf, completeForAnsible } from './host-carriers.js';
import { entriesWriter, hostVariablesWriter } from './host-variables.js';
import { withFixedOrder } from './group-order.js';
import { withGroupVariables } from './group-entries.js';

/** Indentation by 4 spaces, or everything on one line. */
function styleFor(compact: boolean): JsonStyle {
  return { unit: compact ? '' : '    ', redact: false, markTemplates: true };
}

/**
 * A chunk of `--list` output. If the chunk is exactly one entry of `_meta.hostvars`, it also
 * records the host's name.
 */
export interface ListChunk {
  readonly text: string;
  readonly host?: string;
}

/**
 * The JSON object of `--list` in chunks, with a final newline. Top-level keys, including `_meta`, are in code
 * point order. A chunk with all variables of a host names that host, for the cache.
 */
export function* emitListChunks(
  resolved: ResolvedInventory,
  compact: boolean,
): Generator<ListChunk> {
  const style = styleFor(compact);
  yield* emitPlan(planList(resolved, style), style);
}

/** The output for a comparison with an ordinary inventory. A group lacks the members that it only lists to fix their order. */
export function emitForProof(resolved: ResolvedInventory): string {
  const style = styleFor(true);
  return Array.from(
    emitPlan(
      planList(resolved, style, (groups) => groups),
      style,
    ),
    ({ text }) => text,
  ).join('');
}

function* emitPlan(plan: ListPlan, style: JsonStyle): Generator<ListChunk> {
  const members: Member[] = plan.groups.map((group) => [group.name, emitGroup(group, style)]);
  members.push(['_meta', emitMeta(plan.resolved, hostWriter(plan, style), style)]);
  members.sort(([left], [right]) => byCodePoint(left, right));
  yield* emitObject(members, style, '');
  yield { text: '\n' };
}

/** Like `emitListChunks`, but yields only the texts. */
export function* emitList(resolved: ResolvedInventory, compact: boolean): Generator<string> {
  for (const { text } of emitListChunks(resolved, compact)) yield text;
}

/** The JSON object of `--host`, with a final newline: the entry of the host in `_meta.hostvars`. */
export function emitHost(
  resolvedInventory: ResolvedInventory,
  host: ResolvedHost,
  compact: boolean,
): string {
  const { hosts, ...resolved } = completeForAnsible({ ...resolvedInventory, hosts: [host] });
  const [printedHost = host] = hosts;
  const write = hostVariablesWriter({ ...resolved, hosts }, styleFor(compact), '');
  return `${write(printedHost, '')}\n`;
}

/** What Ansible receives, from the script or through the inventory plugin. */
export interface ListPlan {
  /** The inventory with the variables that upstreams need. */
  readonly resolved: ResolvedInventory;
  /** Every group, including `all`, in the order in which Ansible reads them. */
  readonly groups: readonly Group[];
  /** Lists the variables that stay on a host, each as `"name": value`; undefined if hosts keep all their variables. */
  readonly ownEntries: ((hostIndex: number) => string[]) | undefined;
}

/**
 * Decides which groups Ansible receives, and which values they carry for their hosts. With `variables: groups`,
 * they include carriers: groups that exist only to hold the values that their hosts share.
 */
export function planList(
  resolvedInventory: ResolvedInventory,
  style: JsonStyle,
  fixOrder: (groups: readonly Group[]) => readonly Group[] = withFixedOrder,
): ListPlan {
  const resolved = completeForAnsible(resolvedInventory);
  const definedGroups = buildGroups(resolved);
  const { carriers, ownEntries } =
    resolved.inventory.ansible.variables === 'groups'
      ? withCarriers(resolved, definedGroups, style)
      : { carriers: [], ownEntries: undefined };
  const groups = [...fixOrder(definedGroups), ...carriers].sort(byName);
  const withAll = [...groups, groupOfAll(resolved, groups)].sort(byName);
  return {
    resolved,
    groups: hasInlineVariables(resolved.inventory)
      ? withGroupVariables(resolved, withAll, style)
      : withAll,
    ownEntries,
  };
}

/** Returns the carrier groups, and the entries that stay on each host. */
function withCarriers(
  resolved: ResolvedInventory,
  groups: readonly Group[],
  style: JsonStyle,
): { readonly carriers: readonly Group[]; readonly ownEntries: ListPlan['ownEntries'] } {
  // Entries are indented for `_meta.hostvars.HOST`. The `vars` of a group stand one level higher.
  const { carriers, ownEntries } = carriersOf(resolved, groups, style, style.unit.repeat(4));
  return {
    carriers: carriers.map(({ name, hosts, entries }) => ({
      name,
      hosts,
      children: [],
      vars: undefined,
      entries: entries.map((entry) => entry.replaceAll(`\n${style.unit}`, '\n')),
    })),
    ownEntries,
  };
}

function byName(left: Group, right: Group): number {
  return byCodePoint(left.name, right.name);
}

/** The JSON object of a group, in chunks. */
export function emitGroup(
  { hosts, children, vars, priority = 1, entries = [] }: Group,
  style: JsonStyle,
): Iterable<ListChunk> {
  const inner = style.unit.repeat(2);
  const members: Member[] = [];
  const add = (key: string, text: string): void => void members.push([key, [{ text }]]);
  if (children.length > 0) add('children', namesJson(children, style, inner));
  members.push(['hosts', emitHostNames(hosts, style, inner)]);
  if (vars !== undefined) add('vars', dataToJson(vars, style, inner));
  const allEntries =
    priority === 1
      ? [...entries]
      : [...entries, `"ansible_group_priority": ${priority}`].sort(byCodePoint);
  if (allEntries.length > 0) add('vars', entriesWriter(style, inner)(allEntries, ''));
  return emitObject(members, style, style.unit);
}

/** The number of host names in one chunk. It is small enough for the text to be freed cheaply, however many hosts a group has. */
const maxNamesPerChunk = 1000;

function* emitHostNames(
  hosts: readonly string[],
  style: JsonStyle,
  indent: string,
): Generator<ListChunk> {
  const { open, between, close } = namePunctuation(style, indent);
  for (let start = 0; start < hosts.length; start += maxNamesPerChunk) {
    yield { text: start === 0 ? open : between };
    yield { text: hosts.slice(start, start + maxNamesPerChunk).join(between) };
  }
  yield { text: hosts.length === 0 ? '[]' : close };
}

/** The JSON object of `_meta`, which is `{"hostvars": {HOST: VARIABLES}}`. Each host is a chunk of its own. */
function* emitMeta(
  { hosts }: ResolvedInventory,
  writeHost: HostWriter,
  style: JsonStyle,
): Generator<ListChunk> {
  const { unit } = style;
  const level2 = unit.repeat(2);
  const level3 = unit.repeat(3);
  if (hosts.length === 0) {
    yield { text: jsonObject([['hostvars', '{}']], style, unit) };
    return;
  }
  const newline = unit === '' ? '' : '\n';
  let before = `{${newline}${level2}"hostvars": {${newline}${level3}`;
  const between = unit === '' ? ', ' : `,\n${level3}`;
  for (const [hostIndex, host] of hosts.entries()) {
    yield { text: before };
    yield writeHost(host, `"${host.host.name}": `, hostIndex);
    before = between;
  }
  yield { text: `${newline}${level2}}${newline}${unit}}` };
}

/** Prints `before`, followed by the variables of the host at `hostIndex`. */
type HostWriter = (host: ResolvedHost, before: string, hostIndex: number) => ListChunk;

/** Returns the function that prints a host. Only a chunk with all variables of a host names it, since the cache answers `--host` from such chunks. */
function hostWriter({ resolved, ownEntries }: ListPlan, style: JsonStyle): HostWriter {
  const indent = style.unit.repeat(3);
  if (ownEntries !== undefined) {
    const writeEntries = entriesWriter(style, indent);
    return (_, before, hostIndex) => ({ text: writeEntries(ownEntries(hostIndex), before) });
  }
  const write = hostVariablesWriter(resolved, style, indent);
  return (host, before) => ({ text: write(host, before), host: host.host.name });
}

/** A key of a JSON object, and the chunks of its value. */
type Member = readonly [key: string, chunks: Iterable<ListChunk>];

/** Like `jsonObject`, but in chunks. `members` must not be empty. */
function* emitObject(
  members: readonly Member[],
  { unit }: JsonStyle,
  indent: string,
): Generator<ListChunk> {
  const lineStart = unit === '' ? '' : `\n${indent}`;
  let lead = `{${lineStart}${unit}`;
  for (const [key, chunks] of members) {
    yield { text: `${lead}${JSON.stringify(key)}: ` };
    yield* chunks;
    lead = `,${lineStart || ' '}${unit}`;
  }
  yield { text: `${lineStart}}` };
}
