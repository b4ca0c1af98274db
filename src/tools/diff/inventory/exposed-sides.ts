/**
 * Finds the sides of a diff that may contain the plain text of a secret. Nothing is decrypted, so
 * this is any side that lacks a secret of the other one. A secret that only moved, or only got a new
 * value, is on both sides.
 */
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import type { Config, Inventory } from '../../../inventory/model/inventory.js';
import { settingsOf } from '../../../inventory/model/transport.js';
import { safeName } from '../../../inventory/model/safe-name.js';
import { locate } from '../sides/service-files.js';
import { serviceFiles } from '../../../inventory/model/service-files.js';
import { isRedacted, isSensitive } from '../../../base/secrecy/secrecy.js';
import type { Entry, MapNode, Node } from '../../../formats/yaml/node.js';
import { memo } from '../../../base/data/memo.js';
import type { Side, SideKey } from '../model.js';
import type { Difference } from './node-differences.js';
import { listAllFiles } from '../../../inventory/resolve/host-files.js';
import type { ResolvedHost } from '../../../inventory/resolve/resolved-host.js';

/** A secret, or a word in a template, which may be the name of one. Must not be printed. */
interface Candidate {
  /** The variable that contains it; empty if it is not in a variable. */
  readonly variable: string;
  /** The layer or section, and the keys that lead to it, without list indices. */
  readonly path: string;
  /** Stays the same if it moves to another layer. */
  readonly identity: string;
  /** Undefined for a secret itself. */
  readonly word?: string;
}

type Position = Pick<Candidate, 'variable' | 'path'>;

/** Names of secrets that are kept elsewhere, as in `{{ vault_password }}` or `{{ secrets.token }}`. */
const externalSecret = /vault|secret/i;

/** `differences` are those of host variables: a host can get a secret that both sides define. */
export function exposedSides(
  old: Side,
  current: Side,
  differences: readonly Difference[],
): readonly SideKey[] {
  const [before, after] = [candidatesOf(old), candidatesOf(current)];
  const isSecret = secretTest([...before, ...after]);
  const [oldSecrets, newSecrets] = [before.filter(isSecret), after.filter(isSecret)];
  if (oldSecrets.length + newSecrets.length === 0) return [];
  const countIn = (node: Node): number => {
    const candidates: Candidate[] = [];
    collect(node, { variable: '', path: '' }, candidates);
    return candidates.filter(isSecret).length;
  };
  const gains = differences.map((difference) =>
    difference.old && difference.new ? countIn(difference.new) - countIn(difference.old) : 0,
  );
  return [
    ...(hasOwn(newSecrets, oldSecrets) || gains.some((gain) => gain > 0) ? ['old' as const] : []),
    ...(hasOwn(oldSecrets, newSecrets) || gains.some((gain) => gain < 0) ? ['new' as const] : []),
  ];
}

/** Whether a secret remains after pairing those at the same path, and then the identical ones. */
function hasOwn(secrets: readonly Candidate[], others: readonly Candidate[]): boolean {
  const [moved, movedOthers] = [without(secrets, others, 'path'), without(others, secrets, 'path')];
  return without(moved, movedOthers, 'identity').length > 0;
}

/** Removes one candidate for each of `others` that has the same `field`. */
function without(
  candidates: readonly Candidate[],
  others: readonly Candidate[],
  field: 'path' | 'identity',
): readonly Candidate[] {
  const counts = new Map<string, number>();
  for (const other of others) counts.set(other[field], (counts.get(other[field]) ?? 0) + 1);
  return candidates.filter((candidate) => {
    const count = counts.get(candidate[field]) ?? 0;
    counts.set(candidate[field], count - 1);
    return count <= 0;
  });
}

/** Accepts secrets, and the names of variables that contain one or read one through templates. */
function secretTest(candidates: readonly Candidate[]): (candidate: Candidate) => boolean {
  const names = new Set<string | undefined>([undefined]);
  const readers = new Map<string | undefined, string[]>();
  for (const { word, variable } of candidates) memo(readers, word, () => []).push(variable);
  for (const word of readers.keys()) if (externalSecret.test(word ?? '')) names.add(word);
  for (const name of names)
    for (const variable of readers.get(name) ?? []) names.add(safeName(variable));
  return ({ word }) => names.has(word);
}

function candidatesOf({
  resolved: { inventory, hosts },
  exports,
  templates,
  otherVars = [],
}: Side): readonly Candidate[] {
  const candidates: Candidate[] = [];
  const addSecret = (path: string): void => {
    candidates.push({ variable: '', path, identity: path });
  };
  for (const [layer, entries] of listWritten(inventory, hosts))
    for (const { key, value } of entries)
      collect(value, { variable: key, path: `${layer}\n${key}` }, candidates);
  for (const { kind, owner, vars, isEncrypted, unread } of listAllFiles(hosts)) {
    const layer = `${kind} ${owner}`;
    // Any edit of a file that stays encrypted may have added or removed a secret.
    if (isEncrypted && unread !== undefined) addSecret(`${layer}\n${vars.source.text}`);
    for (const { key, value } of vars.entries)
      collect(value, { variable: key, path: `${layer}\n${key}` }, candidates);
  }
  for (const { key, value } of otherVars.flatMap(({ entries }) => entries))
    collect(value, { variable: key, path: `play\n${key}` }, candidates);
  for (const { name, expression } of inventory.ansible.compose)
    collectWords(expression.value, { variable: name, path: `compose\n${name}` }, candidates);
  for (const { name, value, sensitive } of exports) {
    const path = `export\n${name}`;
    if (sensitive) addSecret(path);
    else if (value !== undefined) collect(value, { variable: '', path }, candidates);
  }
  for (const name of inventory.secretSources.keys()) addSecret(`secret source\n${name}`);
  for (const { name, components } of inventory.services.values())
    for (const { keys, config } of serviceFiles(components)) {
      const path = [`service ${name}`, ...keys].join('\n');
      if (config.sensitive) addSecret(path);
      else collectTemplate(readTemplate(config, templates), { variable: '', path }, candidates);
    }
  return candidates;
}

function readTemplate(config: Config, templates: Side['templates']): string {
  const content = templates?.get(locate(config) ?? '');
  const files = [content, ...(content?.included?.values() ?? [])];
  return [config.template?.inline?.value, ...files.map((each) => each?.source.text)].join('');
}

type NamedLayer = readonly [name: string, entries: readonly Entry[]];

/** All variables and transport settings as they are written, even if no host receives them. */
function listWritten(
  { vars, tags, hosts }: Inventory,
  resolved: readonly ResolvedHost[],
): readonly NamedLayer[] {
  const layers: NamedLayer[] = [];
  const add = (name: string, map: MapNode | undefined): void => {
    if (map !== undefined) layers.push([name, map.entries]);
  };
  for (const map of vars) add('vars', map);
  const inline = new Map<MapNode, string>();
  for (const { host, files } of resolved)
    for (const { kind, name = host.name, vars: map, rank } of files?.listLayers() ?? [])
      if (rank !== undefined && !kind.endsWith('_vars')) inline.set(map, `${kind} ${name}`);
  for (const [map, name] of inline) add(name, map);
  for (const tag of tags.values()) add(`tag ${tag.name}`, tag.vars);
  /** A setting of `host_defaults` or of a tag counts once, however many hosts get it. */
  const settings = new Set<Node>();
  for (const host of new Set(hosts.map(({ definition }) => definition))) {
    add(`host ${host.name.name}`, host.vars);
    const entries = settingsOf(host.transport).filter(({ value }) => !settings.has(value));
    for (const { value } of entries) settings.add(value);
    layers.push([`transport ${host.name.name}`, entries]);
  }
  return layers;
}

function collect(node: Node, position: Position, candidates: Candidate[]): void {
  const { variable, path } = position;
  if (isRedacted(node) || isSensitive(node))
    candidates.push({ variable, path, identity: 'value' in node ? String(node.value) : path });
  else if (node.kind === 'string') collectTemplate(node.value, position, candidates);
  else if (node.kind === 'map')
    for (const { key, value } of node.entries)
      collect(value, { variable, path: `${path}\n${key}` }, candidates);
  else if (node.kind === 'list') for (const item of node.items) collect(item, position, candidates);
}

function collectTemplate(text: string, position: Position, candidates: Candidate[]): void {
  if (holdsTemplate(text))
    collectWords(text.slice(text.indexOf('{'), text.lastIndexOf('}')), position, candidates);
}

function collectWords(text: string, { variable, path }: Position, candidates: Candidate[]): void {
  for (const word of new Set(text.match(/\w+/g)))
    candidates.push({ variable, path: `${path}\n${word}`, identity: `${variable} ${word}`, word });
}
