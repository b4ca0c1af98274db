/**
 * Puts the inline values and the variables files of a host in Ansible's order. Ansible's final value
 * is the truth: wherever these layers produce another, a last layer holds it as unattributed.
 */
import { memo } from '../../base/data/memo.js';
import { entriesOf, nowhere, printed, readExactJson, valueAt } from '../ask/exact-json.js';
import { fileStart } from '../ask/log-diagnostics.js';
import type { System } from '../../base/platform/system.js';
import { toFileLayer } from '../layers/split-layers.js';
import type { VarsFile } from '../../inventory/resolve/host-files.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { mergeAsAnsible } from '../../inventory/resolve/overlay.js';
import { asSensitive, holdsSensitive } from '../../base/secrecy/secrecy.js';
import type { Span } from '../../base/source/source.js';
import { findEntry, type Entry, type Node } from '../../formats/yaml/node.js';
import type { PlannedSource, RankedGroup } from '../vars-files/precedence.js';
import type { AnsibleAnswer } from './ask-ansible.js';
import type { Positions, Written } from './positions.js';

export interface HostValues {
  readonly layers: readonly Layer[];
  readonly values: ReadonlyMap<string, Node>;
}

const all: RankedGroup = { name: 'all', depth: 0, priority: 1 };

/** Returns a function that describes a host. It does its work only when it is asked. */
export function createHostReader(
  system: System,
  answer: AnsibleAnswer,
): (host: string) => HostValues {
  const { plans, varsFiles, play, reading, positions } = answer;
  const combines = play.mergesMaps ? 'merge' : 'replace';
  const inline = collectInline(system, answer);
  const finals = new Map(reading.hosts);
  const layersByOwner = new Map<unknown, readonly Layer[]>();
  const listInline = (
    kind: 'group' | 'host',
    name: string,
    group?: RankedGroup,
  ): readonly Layer[] =>
    memo(layersByOwner, `${kind} ${name}`, () =>
      splitAtRepeats(inline.get(`${kind} ${name}`) ?? []).map((entries): Layer => {
        const vars = { ...(entries[0] ?? nowhere), kind: 'map', entries } as const;
        return { kind, name: group?.name, order: undefined, vars, combines, standing: { group } };
      }),
    );
  const listFile = (file: VarsFile, groups: readonly RankedGroup[]): readonly Layer[] =>
    memo(layersByOwner, file, () => {
      const isShared = file.kind === 'group_vars';
      const group = isShared ? (groups.find(({ name }) => name === file.owner) ?? all) : undefined;
      const layer = { ...toFileLayer(file, play.mergesMaps), standing: { group } };
      if (!file.isEncrypted) return [layer];
      positions.conceal(file.vars.source.path);
      const entries = file.vars.entries.map((entry) => place(entry.value, entry, positions));
      return [{ ...layer, vars: { ...file.vars, ...positions.publish(file.vars), entries } }];
    });
  const described = new Map<string, HostValues>();
  return (host) =>
    memo(described, host, () => {
      const { groups = [], sources = [] } = plans.get(host) ?? {};
      const files = sources.flatMap((source) =>
        typeof source === 'string' ? [] : (varsFiles.get(source) ?? []),
      );
      const expand = (source: PlannedSource): readonly Layer[] => {
        if (source === 'all') return listInline('group', 'all', all);
        if (source === 'groups')
          return groups.flatMap((group) => listInline('group', group.name, group));
        if (source === 'host') return listInline('host', host);
        const file = varsFiles.get(source);
        return file === undefined ? [] : listFile(file, groups);
      };
      const mayBeSecret = files.some(({ isEncrypted }) => isEncrypted);
      return reconcile(sources.flatMap(expand), parse(finals.get(host) ?? '{}'), mayBeSecret);
    });
}

function parse(json: string): Node | undefined {
  const read = readExactJson(printed(json));
  if (!read.ok) throw new Error('Ansible has printed invalid JSON');
  return read.value;
}

/** The inline values of each group and host, in the order in which Ansible has set them. */
function collectInline(
  system: System,
  { reading, positions }: AnsibleAnswer,
): ReadonlyMap<string, readonly Entry[]> {
  const list = valueAt(parse(reading.values), 'values');
  const values = list?.kind === 'list' ? list.items : [];
  const secretSources = new Set(reading.secretSources);
  const starts = new Map<string, Span>();
  const byOwner = new Map<string, Entry[]>();
  for (const [index, [path, kind, owner, key]] of [...reading.assignments.entries()].reverse()) {
    const value = values[index];
    if (value === undefined) continue;
    const start = memo(starts, path, () => fileStart(system, path));
    const written = positions.takeLast(path, owner, key) ?? { ...start, key, value: start };
    const isSecret = secretSources.has(path) || positions.isConcealed(path);
    const entry = place(isSecret ? asSensitive(value) : value, written, positions);
    memo(byOwner, `${kind} ${owner}`, () => []).push(entry);
  }
  for (const entries of byOwner.values()) entries.reverse();
  return byOwner;
}

/** Gives a value and its parts the positions where they are written. */
function place(value: Node, written: Written, positions: Positions): Entry {
  const text = written.value;
  const placeInner = ({ key, value: inner }: Entry): Entry => {
    const own = 'kind' in text && text.kind === 'map' ? findEntry(text, key) : undefined;
    return place(inner, own ?? { ...written, key }, positions);
  };
  const parts = value.kind === 'map' ? { ...value, entries: value.entries.map(placeInner) } : value;
  return {
    ...positions.publish(written),
    key: written.key,
    value: { ...parts, ...positions.publish(text) },
  };
}

/** A layer is from one file, and sets each variable once. */
function splitAtRepeats(entries: readonly Entry[]): readonly (readonly Entry[])[] {
  const parts: Entry[][] = [];
  const keys = new Set<string>();
  for (const entry of entries) {
    if (keys.has(entry.key) || parts.at(-1)?.[0]?.source.path !== entry.source.path) {
      parts.push([]);
      keys.clear();
    }
    keys.add(entry.key);
    parts.at(-1)?.push(entry);
  }
  return parts;
}

/** With `mayBeSecret`, an unattributed value may come from an encrypted file. */
function reconcile(
  layers: readonly Layer[],
  final: Node | undefined,
  mayBeSecret: boolean,
): HostValues {
  const values = new Map<string, Node>();
  for (const { vars, combines } of layers)
    for (const { key, value } of vars.entries) {
      const lower = combines === 'merge' ? values.get(key) : undefined;
      values.set(key, mergeAsAnsible(lower, value));
    }
  const truth = new Map(entriesOf(final).map(({ key, value }) => [key, value]));
  const entries: Entry[] = [];
  for (const key of new Set([...truth.keys(), ...values.keys()])) {
    const [own, actual] = [values.get(key), truth.get(key)];
    if (own !== undefined && actual !== undefined && isSameData(own, actual)) continue;
    const sets = ({ vars }: Layer): boolean => holdsSensitive(findEntry(vars, key)?.value ?? unset);
    const value = actual && (mayBeSecret || layers.some(sets) ? asSensitive(actual) : actual);
    entries.push({ ...nowhere, key, value: value ?? unset });
    if (value === undefined) values.delete(key);
    else values.set(key, value);
  }
  if (entries.length === 0) return { layers, values };
  const vars = { ...nowhere, kind: 'map', entries } as const;
  const last = { name: undefined, order: undefined, vars, standing: { group: undefined } };
  return { layers: [...layers, { ...last, kind: 'unattributed', combines: 'replace' }], values };
}

const unset: Node = { ...nowhere, kind: 'unset' };

/** Ignores the order of keys, and whether a string is marked as unsafe. */
export function isSameData(left: Node, right: Node | undefined): boolean {
  if (left.kind === 'map')
    return (
      right?.kind === 'map' &&
      left.entries.length === right.entries.length &&
      left.entries.every(({ key, value }) => isSameData(value, findEntry(right, key)?.value))
    );
  if (left.kind === 'list')
    return (
      right?.kind === 'list' &&
      left.items.length === right.items.length &&
      left.items.every((item, index) => isSameData(item, right.items[index]))
    );
  const describe = (node: Node): string =>
    `${node.kind === 'unsafe' ? 'string' : node.kind} ${'value' in node ? String(node.value) : ''}`;
  return right !== undefined && describe(left) === describe(right);
}
