/**
 * When a change encrypts or decrypts a part of a value, the other side has that secret in plain text at the same
 * keys. This file marks that text as sensitive, so that `{pin: 1234}` → `{pin: !vault …}` shows neither. List
 * indices are ignored, because the same change may also reorder the items.
 */
import {
  asSensitive,
  holdsRedacted,
  holdsSensitive,
  isRedacted,
} from '../../base/secrecy/secrecy.js';
import { exactJson } from '../../inventory/state/changes.js';
import type { Node } from '../../formats/yaml/node.js';
import { mapParts, listParts } from '../../formats/yaml/walk.js';
import { unite } from '../model/lists.js';

/** A scalar, or a collection that is redacted as a whole. */
interface ComparedLeaf {
  readonly node: Node;
  /** The keys that lead to it, each in quotes, without list indices. */
  readonly path: string;
}

/**
 * Returns `node`, marking a part as sensitive if it may be the plain text of a secret in
 * `counterpart`.
 */
export function mirrorSecrets(node: Node, counterpart: Node | undefined): Node {
  if (counterpart === undefined || !holdsRedacted(counterpart)) return node;
  const ownIds = new Set(leavesOf(node, '').map(idOf));
  const counterpartLeaves = leavesOf(counterpart, '');
  const counterpartIds = new Set(counterpartLeaves.map(idOf));
  // The secrets of the other side that this side does not have in the same form.
  const changedSecrets = counterpartLeaves.filter(
    (leaf) => isRedacted(leaf.node) && !ownIds.has(idOf(leaf)),
  );
  const secretPaths = unite(changedSecrets, ({ path }) => path);
  const mirror = (value: Node, path: string): Node => {
    if (isRedacted(value) || value.kind === 'unknown') return value;
    // Only a value at or above the path of such a secret is looked at. The search goes down to that path, and hides the
    // value there unless the other side has it too.
    if (!secretPaths.some((secretPath) => secretPath.startsWith(path))) return value;
    if (value.kind === 'list' || (value.kind === 'map' && !secretPaths.includes(path)))
      return mapParts(value, (part, index) => mirror(part, pathOfPart(value, path, index)));
    const isUnchanged = leavesOf(value, path).every((leaf) => counterpartIds.has(idOf(leaf)));
    return isUnchanged ? value : asSensitive(value);
  };
  return mirror(node, '');
}

/** Whether all of `node` is to be hidden: it hides nothing itself, but `counterpart` is sensitive. */
export function mayBeSecret(node: Node, counterpart: Node | undefined): boolean {
  return (
    counterpart !== undefined &&
    holdsSensitive(counterpart) &&
    node.kind !== 'unknown' &&
    !holdsRedacted(node)
  );
}

function leavesOf(node: Node, path: string): readonly ComparedLeaf[] {
  if (isRedacted(node) || (node.kind !== 'list' && node.kind !== 'map')) return [{ node, path }];
  return listParts(node).flatMap((part, index) => leavesOf(part, pathOfPart(node, path, index)));
}

function pathOfPart(parent: Node, path: string, index: number): string {
  return parent.kind === 'map' ? path + JSON.stringify(parent.entries[index]?.key) : path;
}

/** Identifies a leaf across both sides. The result contains secrets and must not be printed. */
function idOf({ node, path }: ComparedLeaf): string {
  return `${path} ${String(isRedacted(node))} ${JSON.stringify(contentOf(node))}`;
}

/**
 * Plain data that is equal for equal values, also for unknown ones, which `exactJson` rejects. It has secrets, and
 * must not be printed.
 */
export function contentOf(node: Node): unknown {
  if (node.kind === 'list') return node.items.map(contentOf);
  if (node.kind === 'map')
    return node.entries.map(({ key, keyType, value }) => [key, keyType, contentOf(value)]);
  return node.kind === 'unknown' ? node.text : exactJson(node);
}
