/**
 * Resolves the relative paths in a symlinked file once, at load time, so that later uses
 * (`base/source/path-from.ts`) need no disk access.
 */
import { basename, dirname, resolve } from 'node:path';
import { defaultStatePath } from '../state/declaration.js';
import type { MapNode, Node } from '../../formats/yaml/node.js';
import type { System } from '../../base/platform/system.js';
import type { Source } from '../../base/source/source.js';
import { resolveFrom } from './paths.js';
import { collectFromNodes } from '../../formats/yaml/walk.js';

/** The fields that hold a path, in every kind of file. */
const pathFields = new Set(['file', 'identity_file', 'source', 'pre_tasks', 'post_tasks']);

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
  yield* collectFromNodes([root], (node, entry) =>
    node.kind === 'string' && entry !== undefined && pathFields.has(entry.key)
      ? node.value
      : undefined,
  );
  yield* includesIn(root);
}

function* includesIn(root: MapNode): Generator<string> {
  for (const { key, value } of root.entries) {
    if (key !== 'include' || value.kind !== 'list') continue;
    for (const item of value.items) if (item.kind === 'string') yield item.value;
  }
}
