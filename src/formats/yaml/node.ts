/**
 * The syntax tree of a YAML document, as Ansible's loader understands it. Plain scalars are
 * resolved as in PyYAML, numbers are exact, merge keys are expanded, and an alias shares its
 * anchor's node.
 *
 * Every node is a span, and nodes double as values throughout the program. Merging builds new maps
 * from existing entries and never copies a leaf, so each value keeps its source location.
 */
import type { Diagnostic, Outcome } from '../../base/diagnostics/diagnostic.js';
import type { Source, Span } from '../../base/source/source.js';
import type { Marker, MarkerFor } from './markers.js';

export type Node = ScalarNode | MapNode | ListNode | UnsetNode | UnknownNode;

/** The properties common to all values. */
interface NodeBase extends Span {
  /**
   * True for a sensitive export's value and everything in it. Such values are passed to Ansible but
   * never displayed. Merging a sensitive value into a map or list makes the result sensitive too,
   * since its keys and length reveal part of the secret.
   */
  readonly sensitive?: boolean | undefined;
  /** In Ansible's own files: the type that Python gives the value, if JSON has no such type. */
  readonly pythonType?: 'date' | 'datetime' | 'bytes' | 'set' | 'tuple' | undefined;
}

export type ScalarNode =
  | StringNode
  | IntNode
  | FloatNode
  | BoolNode
  | NullNode
  | VaultNode
  | UnsafeNode;

/** A string; timestamps are strings too (the ISO text that Ansible shows). */
export interface StringNode extends NodeBase {
  readonly kind: 'string';
  readonly value: string;
  /**
   * For a template that concatenates secrets at play time: the variables that it reads, by name.
   */
  readonly variables?: ReadonlyMap<string, Node>;
}

/** An integer of any size: a `number` if it is a safe integer, otherwise a `bigint`. */
interface IntNode extends NodeBase {
  readonly kind: 'int';
  readonly value: number | bigint;
}

/** A float, which is finite except in Ansible's own files; `1.0` is a float, `1` is not. */
interface FloatNode extends NodeBase {
  readonly kind: 'float';
  readonly value: number;
}

interface BoolNode extends NodeBase {
  readonly kind: 'bool';
  readonly value: boolean;
}

interface NullNode extends NodeBase {
  readonly kind: 'null';
}

/** `!vault`: opaque text, passed on to Ansible and never displayed. */
export interface VaultNode extends NodeBase {
  readonly kind: 'vault';
  readonly value: string;
  /** Set if SOPS has encrypted the value, and not Ansible Vault: the kind of node that it is once it is decrypted. */
  readonly sopsType?: SopsType;
}

export type SopsType = 'string' | 'int' | 'float' | 'bool' | 'other';

/** A string below `!unsafe`: Ansible must not read it as a template. */
export interface UnsafeNode extends NodeBase {
  readonly kind: 'unsafe';
  readonly value: string;
  /** Set on a field whose template markers come from a reference, not from the file itself. */
  readonly hasForeignMarkers?: true;
}

/** `!unset`: removes what lower layers set (`docs/format.md`, "How variables merge"). */
interface UnsetNode extends Span {
  readonly kind: 'unset';
}

/**
 * A value that an upstream has not provided yet. The parser never creates one; `inventory/upstream/`
 * substitutes it for a string that contains references. It is always a leaf, and its possible types
 * determine how it merges.
 */
export interface UnknownNode extends NodeBase {
  readonly kind: 'unknown';
  /** The distinct references that are still unresolved. Never empty. */
  readonly references: readonly UnknownReference[];
  /** The normalized source text. Unknown values with the same text are equal. */
  readonly text: string;
  /** A `Type` from `inventory/types/`, which this layer cannot import. */
  readonly type: { readonly kind: string };
  /** The type's display name. */
  readonly typeName: string;
  /**
   * True for an interpolated string. It is accepted wherever a string is, and checked once it is
   * known.
   */
  readonly isText: boolean;
  readonly mayBeMap: boolean;
  readonly mayBeList: boolean;
  /**
   * True if the reference is invalid. That has been reported, so follow-on errors are suppressed.
   */
  readonly isFailed: boolean;
  /** Set if it stands for a template that cannot be evaluated, and not for an upstream's value. */
  readonly obstacle?: string;
}

/** A reference that has no value yet, e.g. `network.vpc_id`, and why. */
interface UnknownReference {
  readonly name: string;
  readonly reason: string;
}

/**
 * A map. `entries` are in Ansible's order: merged keys (`<<`) come first, and an overridden key
 * keeps its position.
 */
export interface MapNode extends NodeBase {
  readonly kind: 'map';
  readonly entries: readonly Entry[];
  /** `!replace`: replaces the lower map whole. */
  readonly marker?: MarkerFor<'map'> | undefined;
  /** Set on the root of a file that SOPS has encrypted. */
  readonly isFromSops?: true;
}

/** One key of a map and its value. The entry's span covers only the key. */
export interface Entry extends Span {
  readonly key: string;
  readonly value: Node;
  /** In Ansible's own files: the type of a key that is no string, such as `10` or `yes`. `key` spells it as JSON does. */
  readonly keyType?: KeyType;
}

export type KeyType = 'int' | 'float' | 'bool' | 'null' | 'date';

export interface ListNode extends NodeBase {
  readonly kind: 'list';
  readonly items: readonly Node[];
  /** `!append`: adds to the lower list. */
  readonly marker?: MarkerFor<'list'> | undefined;
}

/**
 * A map with a merge key, before and after expansion (see `inventory/resolve/merge-overlaps.ts`). The span is
 * the `<<` key.
 */
export interface MergedMap extends Span {
  /** The entries of the maps that are merged, in source order. */
  readonly sources: readonly (readonly Entry[])[];
  /** The entries written in the map itself. */
  readonly own: readonly Entry[];
  /** The entries after merging, as in the map's node. */
  readonly entries: readonly Entry[];
}

/** A parsed file. `root` is undefined if parsing failed, in which case there is a diagnostic. */
export interface Document {
  readonly source: Source;
  readonly root: Node | undefined;
  /** True if `!replace`, `!append` or `!unset` occurs anywhere. */
  readonly usesMarkers: boolean;
  /** Every map with one merge key, inner ones first. */
  readonly merges?: readonly MergedMap[] | undefined;
}

/** A map is indexed once it exceeds both of these limits. */
const maxUnindexedEntries = 48;
const maxUnindexedLookUps = 16;
const lookups = new WeakMap<
  MapNode,
  { count: number; index: ReadonlyMap<string, Entry> | undefined }
>();

export function withKeyType(entry: Entry, keyType: KeyType | undefined): Entry {
  return keyType === undefined ? entry : { ...entry, keyType };
}

/** The entry of `key`, if the map has it. */
export function findEntry(map: MapNode, key: string): Entry | undefined {
  const { entries } = map;
  if (entries.length > maxUnindexedEntries) {
    let lookup = lookups.get(map);
    if (lookup === undefined) lookups.set(map, (lookup = { count: 0, index: undefined }));
    if (++lookup.count > maxUnindexedLookUps) return (lookup.index ??= indexOf(entries)).get(key);
  }
  for (const entry of entries) if (entry.key === key) return entry;
  return undefined;
}

function indexOf(entries: readonly Entry[]): ReadonlyMap<string, Entry> {
  const index = new Map<string, Entry>();
  for (const entry of entries) if (!index.has(entry.key)) index.set(entry.key, entry);
  return index;
}

/** The first key anywhere in a value that passes `test`; undefined if none does. */
export function findKey(node: Node, test: (key: string) => boolean): Entry | undefined {
  if (node.kind !== 'map' && node.kind !== 'list') return undefined;
  for (const part of node.kind === 'map' ? node.entries : node.items) {
    if ('key' in part && test(part.key)) return part;
    const nested = findKey('key' in part ? part.value : part, test);
    if (nested !== undefined) return nested;
  }
  return undefined;
}

/** Returns the placeholder that users see for an unknown value. */
export function unknownText({ references, isFailed, obstacle }: UnknownNode): string {
  if (obstacle !== undefined) return `(not known: ${obstacle})`;
  if (isFailed) return '(not known: a reference has an error)';
  return `(known after upstream apply: ${references.map((reference) => reference.name).join(', ')})`;
}

/** Returns a node's merge marker as a YAML tag, if it has one. */
export function markerOf(node: Node): `!${Marker}` | '!unset' | undefined {
  if (node.kind === 'unset') return '!unset';
  const marker = node.kind === 'map' || node.kind === 'list' ? node.marker : undefined;
  return marker && `!${marker}`;
}

/** Returns the outcome of a failed parse. */
export function failedDocument(
  source: Source,
  diagnostics: readonly Diagnostic[],
): Outcome<Document> {
  return { value: { source, root: undefined, usesMarkers: false }, diagnostics };
}
