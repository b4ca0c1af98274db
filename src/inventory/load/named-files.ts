/**
 * Follows `include` and each service's `file` without validating anything. Skips missing files,
 * which `load.ts` reports.
 */
import { pushAll } from '../../base/data/arrays.js';
import { buildDefinitions } from '../model/build.js';
import type { FileDefinitions } from '../model/inventory.js';
import type { FileKind } from '../schema/locate.js';
import { findEntry, type MapNode } from '../../formats/yaml/node.js';
import { pathFrom } from '../../base/source/path-from.js';
import type { Source, Spanned } from '../../base/source/source.js';
import type { FileStore } from './file-store.js';
import { noteLinkedPaths } from './linked-paths.js';
import { isGlob } from './paths.js';

/** A file that belongs to an inventory. */
export interface Member {
  readonly source: Source;
  readonly kind: FileKind;
  readonly root: MapNode;
  /** True if the text does not parse as a map, so that `root` is only a sketch. */
  readonly isBroken: boolean;
}

/** Builds an approximate tree for a file that does not parse. */
export type Sketch = (source: Source) => MapNode;

/** The paths of an entry file and of all files that it includes: depth first, in source order, each file once. */
export function includeTree(store: FileStore, entryPath: string): string[] {
  const pathsByTarget = new Map<string, string>();
  const stack = [entryPath];
  for (let path = stack.pop(); path !== undefined; path = stack.pop()) {
    const target = store.realPath(path);
    if (pathsByTarget.has(target)) continue;
    pathsByTarget.set(target, path);
    const root = store.open(path).value?.root;
    if (root?.kind === 'map') pushAll(stack, includedBy(store, root).toReversed());
  }
  return [...pathsByTarget.values()];
}

/**
 * Lists the readable files in `loaded`, which maps paths to kinds. Then adds the files that are
 * reachable only through a broken file.
 */
export function membersOf(
  store: FileStore,
  loaded: ReadonlyMap<string, FileKind>,
  sketch: Sketch,
): Member[] {
  const kinds = new Map(loaded);
  const targets = new Set([...loaded.keys()].map(store.realPath));
  const add = (path: string, kind: FileKind): void => {
    if (!targets.has(store.realPath(path))) kinds.set(path, kind);
    targets.add(store.realPath(path));
  };
  const members: Member[] = [];
  for (const [path, kind] of kinds) {
    const document = store.open(path).value;
    if (document === undefined) continue;
    const root = document.root?.kind === 'map' ? document.root : sketch(document.source);
    const isBroken = root !== document.root;
    members.push({ source: document.source, kind, root, isBroken });
    if (kind === 'service_file' || (loaded.has(path) && !isBroken)) continue;
    noteLinkedPaths(store.system, root);
    for (const included of includedBy(store, root)) add(included, 'included_file');
    for (const serviceFile of serviceFilesOf(store, root)) add(serviceFile, 'service_file');
  }
  return members;
}

function includedBy(store: FileStore, root: MapNode): string[] {
  return (definitionsIn(root, 'include')?.includes ?? []).flatMap((include) =>
    isGlob(include.value) ? store.expand(include) : existingFile(store, include),
  );
}

function serviceFilesOf(store: FileStore, root: MapNode): string[] {
  return (definitionsIn(root, 'services')?.services ?? []).flatMap(({ file }) =>
    file === undefined ? [] : existingFile(store, file),
  );
}

/** Builds a single section, to avoid building a potentially long list of hosts. */
function definitionsIn(root: MapNode, section: string): FileDefinitions | undefined {
  const entry = findEntry(root, section);
  return entry && buildDefinitions(root.source.path, { ...root, entries: [entry] });
}

function existingFile({ system }: FileStore, { value, span }: Spanned<string>): string[] {
  const path = pathFrom(span.source, value);
  return system.kindOf(path) === 'file' ? [path] : [];
}
