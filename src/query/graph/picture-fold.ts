/**
 * Simplifies a diagram by merging nodes. A merged node names some of its members and counts the
 * rest. These steps run in order until the diagram is small enough:
 *
 * 1. Merge nodes with exactly the same neighbours.
 * 2. Merge tags of the same order that only set variables.
 * 3. Merge the smaller sets of hosts.
 * 4. Merge nodes whose neighbours have the same role.
 * 5. Show hosts only as counts on their tags.
 * 6. Keep only the largest nodes of each kind.
 */
import { memo } from '../../base/data/memo.js';
import {
  type Picture,
  type PictureKind,
  type PictureNode,
  keepNodes,
  distinctArrows,
  countBy,
} from './picture.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { maxOf } from '../../base/data/arrays.js';

/** Diagrams with more nodes are simplified. */
export const maxNodes = 60;
const maxArrows = 180;

/** Reduces a diagram to about `maxNodes` nodes. `pinned` nodes are never merged. */
export function foldPicture(original: Picture, pinned: ReadonlySet<string>): Picture {
  let picture = original;
  for (const step of [
    mergeAlike,
    mergePlainTags,
    mergeSmallSets,
    mergeParts,
    dropHosts,
    mergeAlike,
    mergeRest,
  ]) {
    if (picture.nodes.length <= maxNodes && picture.arrows.length <= maxArrows) break;
    picture = step(picture, pinned);
  }
  const remarks = [
    ...(original.nodes.some(isHosts) && !picture.nodes.some(isHosts)
      ? ['hosts are shown as counts']
      : []),
    ...(picture.nodes.length < original.nodes.length
      ? ['similar nodes are merged: --focus NAME shows more']
      : []),
  ];
  return { ...picture, remarks };
}

function isHosts({ kind }: PictureNode): boolean {
  return kind === 'hosts';
}

/** The number of host sets that are drawn individually. The rest are merged into one node. */
const maxSets = 20;
const minShare = 0.3;
/** With fewer nodes than this, the diagram of a large inventory would be uninformative. */
const minFoldedNodes = 12;

/**
 * The maximum number of rounds for the steps that repeat until nothing changes (`mergeAlike` and
 * `mergeParts`). At the limit, they return the result so far.
 */
const maxRounds = 100;

type FoldStep = (picture: Picture, pinned: ReadonlySet<string>) => Picture;

/** Repeatedly merges nodes of one kind that have the same edges to the same nodes. */
const mergeAlike: FoldStep = (picture, pinned) => {
  for (let round = 0; ; round++) {
    const before = picture;
    picture = merged(
      before,
      pinned,
      signatures(before, (id) => id),
    );
    if (picture.nodes.length === before.nodes.length || round === maxRounds) return picture;
  }
};

/** Merges tags that only set variables. Those of the same order are probably sites, racks or environments. */
const mergePlainTags: FoldStep = (picture, pinned) => {
  const connected = new Set(
    picture.arrows.flatMap(({ from, to, kind }) => (kind === 'has' ? [] : [from, to])),
  );
  const plain = picture.nodes.filter(({ id, kind }) => kind === 'tag' && !connected.has(id));
  const keys = new Map(plain.map(({ id, order }) => [id, `plain ${order ?? ''}`]));
  return mergeAlike(merged(picture, pinned, keys), pinned);
};

/**
 * Merges nodes by role: finds the coarsest partition in which all nodes of a class have neighbours
 * in the same classes.
 */
const mergeParts: FoldStep = (picture, pinned) => {
  let parts: ReadonlyMap<string, string> = new Map(
    picture.nodes.map((node) => [node.id, pinned.has(node.id) ? node.id : node.kind]),
  );
  for (let round = 0, count = 0; ; round++) {
    const refined = numbered(signatures(picture, (id) => parts.get(id) ?? ''));
    const size = new Set(refined.values()).size;
    if (size === count || round === maxRounds)
      return size < minFoldedNodes ? picture : merged(picture, pinned, refined);
    [parts, count] = [refined, size];
  }
};

const dropHosts: FoldStep = (picture, pinned) =>
  keepNodes(picture, (node) => !isHosts(node) || pinned.has(node.id));

/** Merges all but the largest host sets. Drops all sets if the largest cover too few hosts. */
const mergeSmallSets: FoldStep = (picture, pinned) => {
  const sets = ranked(picture, 'hosts');
  const sum = (nodes: readonly PictureNode[]): number =>
    nodes.reduce((total, node) => total + node.hosts, 0);
  if (sum(sets.slice(0, maxSets)) < minShare * sum(sets)) return dropHosts(picture, pinned);
  return mergeByKind(picture, pinned, sets.slice(maxSets));
};

/**
 * Keeps as many of each kind's largest nodes as fit, and merges the rest into one node per kind.
 */
const mergeRest: FoldStep = (picture, pinned) => {
  const kinds = [...new Set(picture.nodes.map((node) => node.kind))];
  const room = Math.floor(maxNodes / kinds.length) - 1;
  const rest = kinds.flatMap((kind) => ranked(picture, kind).slice(room));
  return mergeAlike(mergeByKind(picture, pinned, rest), pinned);
};

/** Merges the given nodes into one of each kind. */
function mergeByKind(
  picture: Picture,
  pinned: ReadonlySet<string>,
  nodes: readonly PictureNode[],
): Picture {
  return merged(picture, pinned, new Map(nodes.map(({ id }) => [id, 'rest'])));
}

/** The nodes of a kind, sorted by number of hosts, then by number of edges, in descending order. */
function ranked({ nodes, arrows }: Picture, kind: PictureKind): readonly PictureNode[] {
  const weights = countBy(arrows, ({ from, to }) => [from, to]);
  const weightOf = ({ id }: PictureNode): number => weights.get(id) ?? 0;
  return nodes
    .filter((node) => node.kind === kind)
    .sort((a, b) => b.hosts - a.hosts || weightOf(b) - weightOf(a));
}

/** Computes a signature for each node from its kind, its class and its neighbours' classes. */
function signatures(
  { nodes, arrows }: Picture,
  partOf: (id: string) => string,
): ReadonlyMap<string, string> {
  const edgesByNode = new Map<string, Set<string>>(nodes.map((node) => [node.id, new Set()]));
  for (const { from, to, kind } of arrows) {
    edgesByNode.get(from)?.add(`> ${kind} ${partOf(to)}`);
    edgesByNode.get(to)?.add(`< ${kind} ${partOf(from)}`);
  }
  const ownSignature = (node: PictureNode): string => {
    if (partOf(node.id) !== node.id) return partOf(node.id);
    return node.kind === 'tag' && node.names.length > 1 ? `order ${node.order ?? ''}` : '';
  };
  return new Map(
    nodes.map((node) => [
      node.id,
      [node.kind, ownSignature(node), ...[...(edgesByNode.get(node.id) ?? [])].sort()].join('\n'),
    ]),
  );
}

/** Replaces long keys by short ones, so that they do not grow with each round. */
function numbered(keys: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  const numbers = new Map<string, string>();
  return new Map(
    Array.from(keys, ([id, key]) => [id, memo(numbers, key, () => String(numbers.size))]),
  );
}

/** Merges nodes with equal keys, at the position of the first. A node without a key stays as it is. */
function merged(
  { nodes, arrows, remarks }: Picture,
  pinned: ReadonlySet<string>,
  keys: ReadonlyMap<string, string>,
): Picture {
  const groups = groupedBy(nodes, ({ id, kind }) =>
    pinned.has(id) ? `pinned ${id}` : `${kind} ${keys.get(id) ?? id}`,
  );
  const ids = new Map<string, string>();
  const mergedNodes = [...groups.values()].map((group) => {
    const node = mergeNodes(group);
    for (const { id } of group) ids.set(id, node.id);
    return node;
  });
  const moved = arrows
    .map(({ from, to, kind }) => ({ from: ids.get(from) ?? from, to: ids.get(to) ?? to, kind }))
    .filter(({ from, to }) => from !== to);
  return { nodes: mergedNodes, arrows: distinctArrows(moved), remarks };
}

function mergeNodes(group: readonly [PictureNode, ...PictureNode[]]): PictureNode {
  const [first, ...rest] = group;
  if (rest.length === 0) return first;
  const hosts = group.map((node) => node.hosts);
  return {
    ...first,
    names: group.flatMap((node) => node.names),
    // Only sets of hosts never share a host.
    hosts: isHosts(first) ? hosts.reduce((sum, host) => sum + host, 0) : maxOf(hosts),
    order: group.every((node) => node.order === first.order) ? first.order : undefined,
    notes: [],
  };
}
