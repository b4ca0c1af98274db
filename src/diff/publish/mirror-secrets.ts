/**
 * When a change encrypts or decrypts a value, one side of the diff contains the secret in plain
 * text. This module finds that text. Values are matched by their keys alone, because the same
 * change may also reorder list items.
 */
import {
  asSensitive,
  holdsRedacted,
  holdsSensitive,
  isRedacted,
} from '../../base/secrecy/secrecy.js';
import { exactJson } from '../../inventory/state/changes.js';
import type { Node } from '../../formats/yaml/node.js';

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
  const changedSecrets = counterpartLeaves.filter(
    (leaf) => isRedacted(leaf.node) && !ownIds.has(idOf(leaf)),
  );
  const secretPaths = [...new Set(changedSecrets.map(({ path }) => path))];
  const mirror = (value: Node, path: string): Node => {
    if (isRedacted(value) || value.kind === 'unknown') return value;
    if (!secretPaths.some((secretPath) => secretPath.startsWith(path))) return value;
    if (value.kind === 'list')
      return {
        ...value,
        kind: 'list',
        items: value.items.map((item) => mirror(item, path)),
      };
    if (value.kind === 'map' && !secretPaths.includes(path))
      return {
        ...value,
        kind: 'map',
        entries: value.entries.map((entry) => ({
          ...entry,
          value: mirror(entry.value, path + JSON.stringify(entry.key)),
        })),
      };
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
  if (isRedacted(node)) return [{ node, path }];
  if (node.kind === 'list') return node.items.flatMap((item) => leavesOf(item, path));
  return node.kind === 'map'
    ? node.entries.flatMap(({ key, value }) => leavesOf(value, path + JSON.stringify(key)))
    : [{ node, path }];
}

/** Identifies a leaf across both sides. The result contains secrets and must not be printed. */
function idOf({ node, path }: ComparedLeaf): string {
  return `${path} ${String(isRedacted(node))} ${JSON.stringify(contentOf(node))}`;
}

/** It contains secrets, and must not be printed. `exactJson` alone rejects unknown values. */
export function contentOf(node: Node): unknown {
  if (node.kind === 'list') return node.items.map(contentOf);
  if (node.kind === 'map')
    return node.entries.map(({ key, keyType, value }) => [key, keyType, contentOf(value)]);
  return node.kind === 'unknown' ? node.text : exactJson(node);
}
