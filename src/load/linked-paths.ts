/**
 * Resolves the relative paths in a symlinked file once, at load time, so that later uses
 * (`source/path-from.ts`) need no disk access.
 */
import { basename, dirname, resolve } from 'node:path';
import { defaultStatePath } from '../state/declaration.js';
import type { MapNode, Node } from '../syntax/node.js';
import type { System } from '../platform/system.js';
import type { Source } from '../source/source.js';
import { resolveFrom } from './paths.js';

/** The fields that hold a path, in every kind of file. */
const pathFields = new Set(['file', 'identity_file', 'source']);

/** Records the paths in a symlinked file that exist only relative to the link's target. */
export function noteLinkedPaths(system: System, root: Node): void {
  const { source } = root;
  const { link, path } = source;
  if (link === undefined) return;
  for (const declaredPath of pathsIn(root)) {
    const resolvedPath = resolveFrom(system, source, declaredPath);
    if (resolvedPath === resolve(dirname(path), declaredPath)) link.paths.delete(declaredPath);
    else link.paths.set(declaredPath, resolvedPath);
  }
  noteDefaultState(system, source);
}

/**
 * The default state file is named after the symlink, unless only the target's state file exists.
 */
function noteDefaultState(system: System, { path, link }: Source): void {
  if (link === undefined) return;
  const [ownStatePath, targetStatePath] = [defaultStatePath(path), defaultStatePath(link.target)];
  if (system.kindOf(ownStatePath) === undefined && system.kindOf(targetStatePath) !== undefined)
    link.paths.set(basename(ownStatePath), targetStatePath);
  else link.paths.delete(basename(ownStatePath));
}

/** The values of all fields that hold paths, and the items of `include`. */
function* pathsIn(root: Node): Generator<string> {
  if (root.kind !== 'map') return;
  const stack: Node[] = [root];
  const visited = new Set<Node>();
  for (let node = stack.pop(); node !== undefined; node = stack.pop()) {
    if (visited.has(node)) continue;
    visited.add(node);
    if (node.kind === 'list' && node.words === undefined)
      for (const item of node.items) stack.push(item);
    if (node.kind !== 'map') continue;
    for (const { key, value } of node.entries) {
      if (value.kind === 'map' || value.kind === 'list') stack.push(value);
      else if (value.kind === 'string' && pathFields.has(key)) yield value.value;
    }
  }
  yield* includesIn(root);
}

function* includesIn(root: MapNode): Generator<string> {
  for (const { key, value } of root.entries) {
    if (key !== 'include' || value.kind !== 'list') continue;
    for (const item of value.items) if (item.kind === 'string') yield item.value;
  }
}
