/**
 * Assigns open files to their inventories. The result depends only on the files' current contents,
 * not on the order in which they were opened.
 */
import { basename, dirname } from 'node:path';
import { formatOf } from '../../ansible/environments/source-format.js';
import { findKindOfSource } from '../../ansible/files/file-kind.js';
import { isInventoryName, isList, listsHosts, recognize } from '../../inventory/load/recognize.js';
import { workTreeOf } from '../../base/git/work-tree.js';
import type { InventoryIndex } from './analysis.js';
import { foldersAround, inventoriesAbove } from './find-inventories.js';
import {
  draftIn,
  belongsToInventory,
  openRoot,
  readClosed,
  type SessionState,
} from './session-state.js';

/**
 * Returns the folders to search for inventories: the client's folders, each widened to its Git work
 * tree, since an editor may have opened just one inventory of many. If the client has no folders,
 * uses the work trees of the open files.
 */
export function searchRoots({ system, folders, buffers }: SessionState): readonly string[] {
  const roots =
    folders.length > 0
      ? folders.map((folder) => workTreeOf(system, folder) ?? folder)
      : [...buffers.keys()].flatMap((path) => workTreeOf(system, dirname(path)) ?? []);
  return [...new Set(roots)];
}

/** Whether the loaded files really are an inventory rather than another tool's YAML. */
export function isInventory(sessionState: SessionState, { path, drafts }: InventoryIndex): boolean {
  const text = drafts[0]?.source.text ?? '';
  return (
    isExplicitEntry(sessionState, path, text) ||
    (recognize(path, text) === 'possible' && drafts.some(({ source }) => listsHosts(source.text)))
  );
}

/** Omits files that look like inventories but are included by another one. */
export function withoutParts(inventories: readonly InventoryIndex[]): readonly InventoryIndex[] {
  const parts = new Set(
    inventories.flatMap(({ drafts }) => drafts.slice(1).map(({ source }) => source.path)),
  );
  return inventories.filter(
    ({ path, drafts }) =>
      !parts.has(path) || recognize(path, drafts[0]?.source.text ?? '') === 'marked',
  );
}

/**
 * Assigns all open files anew, in the order of their names, unless nothing has changed that decides
 * it. Earlier assignments leave no trace; only their analyses are reused.
 */
export function assignInventories(sessionState: SessionState): void {
  const { roots, releasedRoots, buffers, unassigned, candidates } = sessionState;
  if (unassigned.size === 0 && describeStructure(sessionState) === sessionState.structure) return;
  for (const path of unassigned) candidates.delete(path);
  unassigned.clear();
  for (const [key, root] of roots) releasedRoots.set(key, root);
  roots.clear();
  for (const path of [...buffers.keys()].sort()) assignFile(sessionState, path);
  prune(sessionState);
  releasedRoots.clear();
  sessionState.structure = describeStructure(sessionState);
}

/** The files and upstreams of each open inventory, and the files of other candidates that contain an open file. */
function describeStructure(sessionState: SessionState): string {
  const { roots, closedRoots, buffers } = sessionState;
  const open = [...buffers.values()].flatMap(({ path, real }) => [path, real]);
  const describe = (index: InventoryIndex): unknown => [
    index.drafts.map(({ source }) => source.path),
    isInventory(sessionState, index),
  ];
  // This runs for each request, so the disk is asked only about candidates that have read an open file.
  const hasOpenFile = (index: InventoryIndex): boolean =>
    open.some((path) => index.dependencies.has(path) && draftIn(sessionState, index, path));
  return JSON.stringify([
    [...roots.values()].map(({ analysis }) => [
      describe(analysis),
      [...analysis.upstreams.values()],
    ]),
    [...closedRoots.values()]
      .filter(({ analysis }) => hasOpenFile(analysis))
      .map(({ analysis }) => describe(readClosed(sessionState, analysis.path) ?? analysis)),
  ]);
}

/** Searches the folder of a file and its parents, and also the client's folders if the file looks includable. */
function findCandidates(sessionState: SessionState, path: string, text: string): readonly string[] {
  const { system, inventory, candidates } = sessionState;
  const folders = searchRoots(sessionState);
  const cached = candidates.get(path);
  if (cached?.folders.join('\0') === folders.join('\0')) return cached.paths;
  const paths = [
    ...new Set([
      ...(inventory === undefined ? [] : [inventory]),
      ...inventoriesAbove(system, path, folders),
      ...(isList(text) ? [] : sessionState.find(foldersAround(path, folders))),
    ]),
  ];
  candidates.set(path, { folders, paths });
  return paths;
}

/** Opens the inventories that a file belongs to. */
function assignFile(sessionState: SessionState, path: string): void {
  const { system, roots, buffers } = sessionState;
  const text = buffers.get(path)?.text ?? '';
  if (isExplicitEntry(sessionState, path, text)) {
    openRoot(sessionState, path);
    return;
  }
  const realPath = system.realPath(path);
  const owners = findCandidates(sessionState, path, text).flatMap((candidate) => {
    const key = system.realPath(candidate);
    const names =
      key === realPath
        ? undefined
        : (roots.get(key)?.analysis ?? readClosed(sessionState, candidate));
    if (names === undefined || draftIn(sessionState, names, path) === undefined) return [];
    return isInventory(sessionState, names) ? [names] : [];
  });
  // An inventory that is included by another counts as part of the including one.
  const topLevelOwners = owners.filter(
    (owner) =>
      isInventoryName(basename(owner.path)) ||
      !owners.some(
        (parent) => parent !== owner && draftIn(sessionState, parent, owner.path) !== undefined,
      ),
  );
  for (const owner of topLevelOwners.length > 0 ? topLevelOwners : owners.slice(0, 1))
    openRoot(sessionState, owner.path);
  if (recognize(path, text) === undefined || belongsToInventory(sessionState, path)) return;
  const names = readClosed(sessionState, path);
  if (names !== undefined && isInventory(sessionState, names)) openRoot(sessionState, path);
}

/** Drops inventories that no open file needs, and opens the upstreams of the rest. */
function prune(sessionState: SessionState): void {
  const { system, roots } = sessionState;
  const neededRoots = new Set<string>();
  const markNeeded = (key: string): void => {
    const root = neededRoots.has(key) ? undefined : roots.get(key);
    if (root === undefined) return;
    neededRoots.add(key);
    for (const path of root.analysis.upstreams.values()) {
      openRoot(sessionState, path);
      markNeeded(system.realPath(path));
    }
  };
  for (const key of [...roots.keys()]) if (isNeeded(sessionState, key)) markNeeded(key);
  for (const [key, root] of [...roots]) {
    if (neededRoots.has(key)) continue;
    roots.delete(key);
    // An edit of its entry file can make it needed again.
    if (sessionState.buffers.has(root.analysis.path)) sessionState.closedRoots.set(key, root);
  }
}

/**
 * Whether any open file belongs to the inventory. Merely opening a file does not make it an
 * inventory.
 */
function isNeeded(sessionState: SessionState, key: string): boolean {
  const { roots, buffers } = sessionState;
  const root = roots.get(key);
  if (root === undefined) return false;
  const { analysis } = root;
  if (!isInventory(sessionState, analysis)) return false;
  const open = [...buffers.values()].filter(
    (buffer) =>
      buffer.path === analysis.path || draftIn(sessionState, analysis, buffer.path) !== undefined,
  );
  const entryBuffer = open.find((buffer) => buffer.path === analysis.path || buffer.real === key);
  if (entryBuffer === undefined)
    return open.some((buffer) => !isExplicitEntry(sessionState, buffer.path, buffer.text));
  if (isExplicitEntry(sessionState, entryBuffer.path, entryBuffer.text)) return true;
  const isPart = [...roots].some(
    ([parentKey, { analysis: parent }]) =>
      parentKey !== key && draftIn(sessionState, parent, entryBuffer.path) !== undefined,
  );
  return !isPart;
}

/**
 * Whether the name or the text of a file marks it as a typed inventory, even if others include it. The
 * setting `inventory` does too, unless the file is ordinary.
 */
function isExplicitEntry({ inventory }: SessionState, path: string, text: string): boolean {
  return (
    recognize(path, text) === 'marked' ||
    (path === inventory && formatOf(findKindOfSource({ path, text })) !== 'ordinary')
  );
}
