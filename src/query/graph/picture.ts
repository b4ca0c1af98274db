/**
 * The data model for diagrams of an inventory: nodes and edges, in drawing order. Hosts with the same tags are one node.
 * `picture-fold.ts` and `picture-focus.ts` reduce diagrams; `picture-mermaid.ts` and `picture-dot.ts` write them.
 */
import { plural } from '../../base/text/counted.js';
import { firstOfEach } from '../../base/data/distinct.js';

export type PictureKind = 'hosts' | 'group' | 'tag' | 'service' | 'upstream' | 'inventory';

export interface PictureNode {
  /** Unique ID; not shown. */
  readonly id: string;
  readonly kind: PictureKind;
  /** The names of the things that the node represents; several for a merged node. */
  readonly names: readonly string[];
  /** The number of hosts that it represents, or that have the tag, service or group. */
  readonly hosts: number;
  /** The order of a tag or service; undefined for other kinds, or if merged nodes have different orders. */
  readonly order?: number | undefined;
  /** Additional details in a few words. */
  readonly notes?: readonly string[];
  /** Whether the diagram is focused on this node. */
  readonly isCentre?: true;
}

/**
 * - `has`: a host lists a tag or is in a group.
 * - `includes`: a tag includes another, or a group is a child of another.
 * - `gives`: a tag assigns a service.
 * - `removes`: a tag assigns a service with `state: absent`.
 * - `uses`: the node uses a value from an upstream.
 */
export type ArrowKind = 'has' | 'includes' | 'gives' | 'removes' | 'uses';

export interface PictureArrow {
  readonly from: string;
  readonly to: string;
  readonly kind: ArrowKind;
}

export interface Picture {
  readonly nodes: readonly PictureNode[];
  /** Without duplicates. */
  readonly arrows: readonly PictureArrow[];
  /** Notes about the whole diagram. */
  readonly remarks: readonly string[];
}

/** The nodes that pass a test, with the edges between them. */
export function keepNodes(picture: Picture, isKept: (node: PictureNode) => boolean): Picture {
  const nodes = picture.nodes.filter(isKept);
  const ids = new Set(nodes.map(({ id }) => id));
  return {
    ...picture,
    nodes,
    arrows: picture.arrows.filter(({ from, to }) => ids.has(from) && ids.has(to)),
  };
}

/** Counts how often each key occurs among the keys of all items. */
export function countBy<T>(
  items: Iterable<T>,
  keysOf: (item: T) => readonly string[],
): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const item of items)
    for (const key of keysOf(item)) counts.set(key, (counts.get(key) ?? 0) + 1);
  return counts;
}

/** Drops the edges that repeat an earlier one. */
export function distinctArrows(arrows: readonly PictureArrow[]): readonly PictureArrow[] {
  return firstOfEach(arrows, ({ from, kind, to }) => `${from}\n${kind}\n${to}`);
}

/** Returns a function that maps the ID of a node to its ID in DOT and Mermaid: `n1`, `n2` …, in order. */
export function numberNodes(nodes: readonly PictureNode[]): (id: string) => string {
  const ids = new Map(nodes.map((node, index) => [node.id, `n${index + 1}`]));
  return (id) => ids.get(id) ?? '';
}

/**
 * Sanitizes a name for a diagram. Replaces line breaks, control characters, characters that hide or
 * reorder text, and characters that XML does not allow.
 */
export function pictureText(text: string): string {
  return text
    .replace(/[\p{Cc}\u2028\u2029]+/gu, ' ')
    .replace(
      /[\p{Cs}\u061c\u200b\u200e\u200f\u202a-\u202e\u2060-\u2069\ufeff\ufffe\uffff\u{e0000}-\u{e0fff}]/gu,
      '\ufffd',
    );
}

/** A name as text in SVG, or in a label of Graphviz. */
export function xmlText(text: string): string {
  return pictureText(text).replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
}

/** A number with its noun, such as `1,200 hosts`. */
export function counted(count: number, noun: string): string {
  return `${withCommas(count)} ${plural(count, noun)}`;
}

function withCommas(count: number): string {
  return String(count).replace(/\B(?=(?:\d{3})+$)/g, ',');
}

/** The text of a node: a title, details, and names if it represents several things. */
interface NodeText {
  readonly title: string;
  readonly about: string;
  readonly names: string;
}

export function nodeText(node: PictureNode): NodeText {
  const { kind, names, hosts, order, notes = [] } = node;
  const [title = ''] = names;
  const [count, noun] = kind === 'hosts' ? [hosts, 'host'] : [names.length, kind];
  const isSingle = count === 1;
  const about = [
    ...(isSingle ? [noun] : []),
    ...(order === undefined ? [] : [`order ${order}`]),
    ...hostsPhrase(node, isSingle),
    ...notes,
  ].join(' · ');
  if (isSingle) return { title, about, names: '' };
  return {
    title: counted(count, noun),
    about,
    names: someNames(names),
  };
}

/** Describes how many hosts have a tag or service, or are in a group. */
function hostsPhrase({ kind, hosts }: PictureNode, isSingle: boolean): readonly string[] {
  if (kind !== 'tag' && kind !== 'group' && kind !== 'service') return [];
  if (hosts === 0) return ['no host'];
  const count = counted(hosts, 'host');
  return [isSingle ? count : `up to ${count} each`];
}

const maxNames = 4;

/** Lists the first few names and counts the rest. */
function someNames(names: readonly string[]): string {
  const firstNames = names.length <= maxNames + 1 ? names : names.slice(0, maxNames);
  const rest = names.length - firstNames.length;
  return `${firstNames.join(', ')}${rest === 0 ? '' : ` and\u00a0${withCommas(rest)}\u00a0more`}`;
}
