/**
 * Decides which key mentions refer to the same thing. Two mentions match if:
 * - their paths are equal;
 * - one source location has both paths (in a shared file or through an alias); or
 * - a value or type flows from one path to the other.
 */
import { safeName } from '../../inventory/model/safe-name.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import type { Span } from '../../base/source/source.js';
import type { InventoryIndex } from '../session/analysis.js';
import { searchKeys } from './key-mentions.js';
import { spanKey, type KeyMention, type KeyPath } from './mentions.js';
import type { LocatedDocument } from '../session/session.js';

/** Links can form cycles, which would lead to ever longer paths. */
const maxKeys = 16;
const maxPaths = 2000;

/** The key that is set, declared or read at an offset. */
export function keyAt(
  { analysis, draft }: LocatedDocument,
  offset: number,
): KeyMention | undefined {
  const containsOffset = ({ start, end }: Span): boolean => start <= offset && offset <= end;
  const mentions: KeyMention[] = [];
  searchKeys(analysis, draft, {
    mayContain: (_text, span) => containsOffset(span),
    onMention: (mention) => mentions.push(mention),
  });
  return mentions.find(({ span, role }) => role !== 'transport' && containsOffset(span));
}

/**
 * Returns the mentions of the last key in `path`. A location with several paths appears once per
 * path.
 */
export function mentionsOfKey(
  path: KeyPath,
  inventories: readonly InventoryIndex[],
): readonly KeyMention[] {
  const { namesakes, links } = searchName(path.keys.at(-1) ?? '', inventories);
  const unmatched = new Map(groupedBy(namesakes, (mention) => idOf(mention.path)));
  if (unmatched.size === 1 && unmatched.has(idOf(path))) return namesakes;
  const bySpan = new Map(groupedBy(namesakes, ({ span }) => spanKey(span)));
  const paths = new Map([[idOf(path), path]]);
  const add = (alias: KeyPath): void => {
    if (alias.keys.length <= maxKeys && paths.size < maxPaths) paths.set(idOf(alias), alias);
  };
  const matches = new Set<KeyMention>();
  for (const current of paths.values()) {
    for (const mention of takeMatches(unmatched, current)) {
      matches.add(mention);
      if (mention.path.keys.includes(null)) add(mention.path);
      for (const neighbour of bySpan.get(spanKey(mention.span)) ?? [])
        if (neighbour !== mention) add(neighbour.path);
      bySpan.delete(spanKey(mention.span));
    }
    for (const [from, to] of links)
      if (current.keys.length > from.keys.length && startsWith(current, from))
        add({ ...to, keys: [...to.keys, ...current.keys.slice(from.keys.length)] });
  }
  return namesakes.filter((mention) => matches.has(mention));
}

/** Whether a key called `name` is set or declared next to one of these keys. */
export function hasSibling(
  mentions: readonly KeyMention[],
  name: string,
  inventories: readonly InventoryIndex[],
): boolean {
  const existing = searchName(name, inventories).namesakes.filter(({ role }) => role !== 'read');
  const byPath = new Map(groupedBy(existing, ({ path }) => idOf(path)));
  const paths = new Map(mentions.map(({ path }) => [idOf(path), path]));
  return [...paths.values()].some(
    (path) => takeMatches(byPath, { ...path, keys: [...path.keys.slice(0, -1), name] }).length > 0,
  );
}

function takeMatches(
  byPath: Map<string, readonly KeyMention[]>,
  path: KeyPath,
): readonly KeyMention[] {
  const matches = [...byPath].filter(
    ([, [first]]) => first?.path.keys.length === path.keys.length && startsWith(path, first.path),
  );
  for (const [id] of matches) byPath.delete(id);
  return matches.flatMap(([, mentions]) => mentions);
}

type Link = readonly [KeyPath, KeyPath];

/** Collects all keys with the given name, and all links in both directions. */
function searchName(
  name: string,
  inventories: readonly InventoryIndex[],
): { readonly namesakes: readonly KeyMention[]; readonly links: readonly Link[] } {
  const namesakes: KeyMention[] = [];
  const links = new Map<string, Link>();
  // Ansible sees `my-name` as `my_name`, so search the source for the longest part of the name.
  const [stem = ''] = safeName(name)
    .split('_')
    .sort((a, b) => b.length - a.length);
  for (const names of inventories)
    for (const draft of names.drafts)
      searchKeys(names, draft, {
        mayContain: (text) => text.includes(stem),
        onMention(mention) {
          if (mention.path.keys.at(-1) === name) namesakes.push(mention);
        },
        onLink: (left, right) => links.set(idOf(left) + idOf(right), [left, right]),
      });
  return {
    namesakes,
    links: [...links.values()].flatMap(([left, right]): Link[] => [
      [left, right],
      [right, left],
    ]),
  };
}

function startsWith(path: KeyPath, prefix: KeyPath): boolean {
  return (
    path.scope === prefix.scope &&
    path.owner === prefix.owner &&
    prefix.keys.every((key, index) => key === null || (path.keys[index] ?? key) === key)
  );
}

function idOf({ scope, owner, keys }: KeyPath): string {
  return JSON.stringify([scope, owner, keys]);
}
