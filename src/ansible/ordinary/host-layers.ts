/** The layers that an ordinary inventory sets inline. */
import { memo } from '../../base/data/memo.js';
import { nowhere, printed, readExactJson } from '../ask/exact-json.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { fileStart } from '../ask/log-diagnostics.js';
import type { System } from '../../base/platform/system.js';
import type { Layer, RankedGroup } from '../../inventory/resolve/layer.js';
import { asSensitive } from '../../base/secrecy/secrecy.js';
import { textAt, type Span } from '../../base/source/source.js';
import { withIniKeyTypes } from '../../formats/inventory-text/ini-key-types.js';
import { findEntry, type Entry, type Node } from '../../formats/yaml/node.js';
import type { AnsibleAnswer } from './ask-ansible.js';
import { place } from './used-files.js';

type Inline = ReadonlyMap<string, readonly Entry[]>;

/** An answer outlives an edit, and gives out each of its positions only once. */
const inlineByAnswer = new WeakMap<AnsibleAnswer, Inline>();

/** Returns a function that lists what a group sets inline, or else a host. */
export function createInlineLister(
  system: System,
  answer: AnsibleAnswer,
): (name: string, group?: RankedGroup) => readonly Layer[] {
  const combines = answer.play.mergesMaps ? 'merge' : 'replace';
  const inline = (): Inline => memo(inlineByAnswer, answer, () => collectInline(system, answer));
  const layersByOwner = new Map<string, readonly Layer[]>();
  return (name, group) => {
    const kind = group === undefined ? 'host' : 'group';
    return memo(layersByOwner, `${kind} ${name}`, () =>
      splitAtRepeats(inline().get(`${kind} ${name}`) ?? []).map((entries): Layer => {
        const vars = { ...(entries[0] ?? nowhere), kind: 'map', entries } as const;
        return { kind, name: group?.name, order: undefined, vars, combines, rank: { group } };
      }),
    );
  };
}

export function parseJson(json: string): Node | undefined {
  const read = readExactJson(printed(json));
  if (!read.ok) throw new Error('Ansible has printed invalid JSON');
  return read.value;
}

/** The inline values of each group and host, in the order in which Ansible has set them. */
function collectInline(
  system: System,
  { reading, positions }: AnsibleAnswer,
): ReadonlyMap<string, readonly Entry[]> {
  const list = nodeAt(parseJson(reading.values), 'values');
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
    const typed = 'kind' in written.value ? value : withIniKeyTypes(value, textAt(written.value));
    const entry = place(isSecret ? asSensitive(typed) : typed, written, positions);
    memo(byOwner, `${kind} ${owner}`, () => []).push(entry);
  }
  for (const entries of byOwner.values()) entries.reverse();
  return byOwner;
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
