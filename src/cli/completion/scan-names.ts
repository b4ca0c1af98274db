/**
 * Finds the names in an inventory file without parsing it. This takes a few milliseconds for ten
 * thousand hosts, and works even if the file has errors.
 */
import { findEntry, type Entry, type Node } from '../../formats/yaml/node.js';
import {
  isEnclosed,
  itemStarts,
  scanSections,
  type Section,
} from '../../base/yaml-tokens/sections.js';
import { sketchRange } from '../../formats/yaml/read/sketch.js';
import { textAt, type Source } from '../../base/source/source.js';

/** Names by kind. */
export type InventoryNames = Readonly<
  Record<'hosts' | 'tags' | 'services' | 'exports', readonly string[]>
> & {
  /** Set if the inventory has host sources, which only the loader reads. */
  readonly sources?: readonly string[];
};

/** The names in one file. */
export interface ScannedNames extends InventoryNames {
  /** Host names, which may contain ranges. */
  readonly hosts: readonly string[];
  /** The unresolved paths and globs of `include`. */
  readonly includes: readonly string[];
}

/**
 * A fast path that matches nearly every host: its first key is `name`, with one word as the value.
 */
const leadingName = / *- (?:\{ ?)?name: (["']?)([\w.-]+)\1(?= ?[\r\n,}])/y;
/** Aliases, merge keys, escapes and folded lines, which only the parser resolves. */
const needsParser = /^\*|^<<$|[\\\r\n]/;

/** Undefined if only the parser can find the names. */
export function scanNames(text: string): ScannedNames | undefined {
  const source: Source = { path: '', name: '', text };
  const sections = scanSections(text);
  const [first] = sections;
  if (
    first === undefined ||
    text.includes('\n?') ||
    // An amendment has a name, but defines no host.
    text.includes('amends:') ||
    sections.some(({ key }) => key === '<<' || key === 'host_sources')
  )
    return undefined;
  if (isEnclosed(text, first) || text.startsWith('?')) return undefined;
  const namesOf = (key: string, read = membersOf): string[] | undefined => {
    const section = sections.find((section) => section.key === key);
    const names = section === undefined ? [] : read(source, section);
    return names.every((name) => name !== undefined) ? names : undefined;
  };
  const hosts = namesOf('hosts', hostsOf);
  const [tags, services, exports, includes] = ['tags', 'services', 'exports', 'include'].map(
    (key) => namesOf(key),
  );
  return (
    hosts && tags && services && exports && includes && { hosts, tags, services, exports, includes }
  );
}

function hostsOf(source: Source, section: Section): (string | undefined)[] {
  const starts = itemStarts(source.text, section);
  if (starts.length === 0) return hostsInList(valueOf(source, section));
  return starts.map((start, index) => {
    leadingName.lastIndex = start;
    const end = starts[index + 1] ?? section.end;
    return leadingName.exec(source.text)?.[2] ?? hostsInList(sketchRange(source, start, end)[0])[0];
  });
}

function hostsInList(list: Node | undefined): (string | undefined)[] {
  if (list?.kind !== 'list') return [undefined];
  return list.items.map((host) =>
    host.kind === 'map' ? nameOf(findEntry(host, 'name')?.value) : undefined,
  );
}

/** The keys or items of a section. */
function membersOf(source: Source, section: Section): (string | undefined)[] {
  const value = valueOf(source, section);
  if (value?.kind === 'map') return value.entries.map(nameOf);
  if (value?.kind === 'list') return value.items.map(nameOf);
  return value?.start === value?.end ? [] : [undefined];
}

function valueOf(source: Source, { start, end }: Section): Node | undefined {
  const [map] = sketchRange(source, start, end);
  return map?.kind === 'map' ? map.entries[0]?.value : undefined;
}

function nameOf(scalar: Entry | Node | undefined): string | undefined {
  if (scalar === undefined || needsParser.test(textAt(scalar))) return undefined;
  if ('key' in scalar) return scalar.key;
  return scalar.kind === 'string' ? scalar.value : undefined;
}
