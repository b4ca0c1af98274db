/**
 * The output of `--list` and `--host` for Ansible (format reference, section 11). Only for inventories that were
 * resolved without errors. Returns the text in chunks, so that a large inventory is never one string.
 */
import { dataToJson, jsonObject, namesJson, type JsonStyle } from '../model/json.js';
import type { ResolvedHost, ResolvedInventory } from '../resolve/resolve.js';
import { byCodePoint } from '../text/order.js';
import { buildGroups, groupOfAll, type Group } from './groups.js';
import { carriersOf, onlyKnown } from './host-carriers.js';
import { entriesWriter, hostVariablesWriter } from './host-variables.js';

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

/** The JSON object of `--list` in chunks, with a final newline. */
export function* emitList(resolved: ResolvedInventory, compact: boolean): Generator<string> {
  for (const { text } of emitListChunks(resolved, compact)) yield text;
}

/**
 * Like `emitList`, but chunks name their host. Top-level keys, including `_meta`, are in code point
 * order.
 */
export function* emitListChunks(
  resolvedInventory: ResolvedInventory,
  compact: boolean,
): Generator<ListChunk> {
  const style = styleFor(compact);
  const resolved = onlyKnown(resolvedInventory);
  const ownGroups = buildGroups(resolved);
  const shared = resolved.inventory.ansible.variables === 'groups';
  const { carriers, writeHost } = shared
    ? withCarriers(resolved, ownGroups, style)
    : { carriers: [], writeHost: hostWriter(resolved, style) };
  const groups = [...ownGroups, ...carriers].sort((a, b) => byCodePoint(a.name, b.name));
  const allGroup = groupOfAll(resolved, groups);
  const keys = [...groups, allGroup].sort((a, b) => byCodePoint(a.name, b.name));
  const open = style.unit === '' ? '{' : `{\n${style.unit}`;
  const between = style.unit === '' ? ', ' : `,\n${style.unit}`;
  let lead = open;
  let metaDone = false;
  for (const group of keys) {
    // `all` sorts after `_meta`, so this is always reached.
    if (!metaDone && byCodePoint('_meta', group.name) < 0) {
      yield* emitMeta(resolved, writeHost, style, lead);
      lead = between;
      metaDone = true;
    }
    yield { text: `${lead}${JSON.stringify(group.name)}: ${groupJson(group, style)}` };
    lead = between;
  }
  yield { text: style.unit === '' ? '}\n' : '\n}\n' };
}

/** Prints `before`, followed by the variables of the host at `hostIndex`. */
type HostWriter = (host: ResolvedHost, before: string, hostIndex: number) => ListChunk;

/** Prints hosts with all their variables. The cache answers `--host` from these chunks. */
function hostWriter(resolved: ResolvedInventory, style: JsonStyle): HostWriter {
  const write = hostVariablesWriter(resolved, style, style.unit.repeat(3));
  return (host, before) => ({ text: write(host, before), host: host.host.name });
}

/** Returns the carrier groups, and a writer that omits their values from the hosts. */
function withCarriers(
  resolved: ResolvedInventory,
  groups: readonly Group[],
  style: JsonStyle,
): { readonly carriers: readonly Group[]; readonly writeHost: HostWriter } {
  const indent = style.unit.repeat(3);
  const { carriers, ownEntries } = carriersOf(resolved, groups, style, indent + style.unit);
  const write = entriesWriter(style, indent);
  return {
    carriers: carriers.map(({ name, hosts, entries }) => ({
      name,
      hosts,
      children: [],
      vars: undefined,
      entries: entries.map((entry) => entry.replaceAll(`\n${style.unit}`, '\n')),
    })),
    writeHost: (_, before, hostIndex) => ({ text: write(ownEntries(hostIndex), before) }),
  };
}

/** The JSON object of `--host`, with a final newline: the entry of the host in `_meta.hostvars`. */
export function emitHost(
  resolvedInventory: ResolvedInventory,
  host: ResolvedHost,
  compact: boolean,
): string {
  const { hosts, ...resolved } = onlyKnown({ ...resolvedInventory, hosts: [host] });
  const [only = host] = hosts;
  return `${hostVariablesWriter({ ...resolved, hosts }, styleFor(compact), '')(only, '')}\n`;
}

function* emitMeta(
  { hosts }: ResolvedInventory,
  writeHost: HostWriter,
  style: JsonStyle,
  lead: string,
): Generator<ListChunk> {
  const { unit } = style;
  const [level2, level3] = [unit + unit, unit + unit + unit];
  if (hosts.length === 0) {
    yield { text: `${lead}"_meta": ${jsonObject([['hostvars', '{}']], style, unit)}` };
    return;
  }
  const line = unit === '' ? '' : '\n';
  let before = `${lead}"_meta": {${line}${level2}"hostvars": {${line}${level3}`;
  const between = unit === '' ? ', ' : `,\n${level3}`;
  for (const [hostIndex, host] of hosts.entries()) {
    yield { text: before };
    yield writeHost(host, `"${host.host.name}": `, hostIndex);
    before = between;
  }
  yield { text: `${line}${level2}}${line}${unit}}` };
}

function groupJson({ hosts, children, vars, entries }: Group, style: JsonStyle): string {
  const { unit } = style;
  const inner = unit + unit;
  const pairs: [string, string][] = [];
  if (children.length > 0) pairs.push(['children', namesJson(children, style, inner)]);
  pairs.push(['hosts', namesJson(hosts, style, inner)]);
  if (vars !== undefined) pairs.push(['vars', dataToJson(vars, style, inner)]);
  if (entries !== undefined) pairs.push(['vars', entriesWriter(style, inner)([...entries], '')]);
  return jsonObject(pairs, style, unit);
}
