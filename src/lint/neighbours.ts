/**
 * Finds the *neighbours* of a typed inventory: other inventories that share files with it or use its exports. If
 * `staging.yaml` and `production.yaml` both include `tags.yaml`, `lint` must not call a tag unused that only the other
 * inventory has on a host. This searches the folders given with `--consumers`, and if the inventory includes other
 * files, its own folder and subfolders.
 */
import { dirname } from 'node:path';
import { searchFolders } from '../ansible/environments/search-folders.js';
import { resolvePath, type Resolution } from '../inventory/pipeline.js';
import { readBytes } from '../base/platform/read-bytes.js';
import { everything } from '../inventory/resolve/select.js';
import { decodeLeniently } from '../base/source/decode.js';
import type { ParseText } from '../formats/yaml/read/parse.js';
import { mayUsePlugin } from '../ansible/environments/plugin-use.js';
import type { System } from '../base/platform/system.js';
import { isWithin } from '../base/source/relative-path.js';
import { runSteps } from '../base/data/steps.js';
import { type Neighbours, type LintedOptions, listRealPaths, listUpstreamsAt } from './linted.js';
import { findOtherSources } from '../ansible/environments/configured-sources.js';
import { openFiles } from '../ansible/files/files.js';
import { createParsedTexts } from '../ansible/files/parsed-texts.js';

/** How many files and folders are searched. Beyond that, included files count as shared. */
const maxSearchedEntries = 100_000;

/** What commands report if `isCutShort` is set. */
export const cutShortNote = `skipped included files, because the search for other inventories stopped at its limit of ${maxSearchedEntries} files and folders`;

/** Options for finding neighbours. `parse` lets the caller reuse the trees of unchanged files. */
interface NeighbourOptions {
  /** Absolute paths of folders; empty if the consumers were not specified. */
  readonly consumers: readonly string[];
  readonly parse?: ParseText | undefined;
  readonly peers?: RelatedInventories | undefined;
}

/** The inventories that are linted in the same run. */
export interface RelatedInventories {
  /** Absolute paths. */
  readonly paths: readonly string[];
  /** Resolves an inventory from the files of `system`, and caches the result. */
  readonly resolve: (path: string) => Resolution;
  readonly system: System;
}

/** Finds and resolves the neighbours. Yields after each inventory, so that the caller can pause. */
function* findNeighbours(
  system: System,
  linted: Resolution,
  { consumers, parse, peers }: NeighbourOptions,
): Generator<undefined, Neighbours> {
  const { loaded } = linted;
  const realPath = (path: string): string => system.realPath(path);
  // In the example above, `lintedFiles` are `staging.yaml`, the `mainFile`, and `tags.yaml`, which is `included`.
  const lintedFiles = new Set(listRealPaths(linted, realPath));
  const mainFile = realPath(loaded.inventory.path);
  const inventoryFolder = dirname(mainFile);
  const included = new Set([...lintedFiles].filter((path) => path !== mainFile));
  const hasOtherFiles = loaded.workspace.documents.length > 1;
  const search = searchFolders(
    openFiles(system, createParsedTexts(parse)),
    hasOtherFiles ? [inventoryFolder, ...consumers] : consumers,
    { followsLinks: true, maxEntries: maxSearchedEntries },
  );
  // The candidates are the inventories in the searched folders. A *peer*, which is another inventory of this run, is a
  // candidate wherever it lies, provided that it reads an included file which lies in the linted inventory's folder.
  const includedFromFolder = new Set(
    [...included].filter((path) => isWithin(inventoryFolder, path)),
  );
  const candidates = new Set([...search.paths, ...peersReading(includedFromFolder, peers)]);
  const resolutions: Resolution[] = [];
  const broken: string[] = [];
  // The included files that an unknown or broken inventory may read. Nothing in them is called unused.
  const maybeShared = new Set(search.isComplete ? [] : included);
  for (const path of candidates) {
    if (lintedFiles.has(realPath(path)) || !mayNameFiles(system, path)) continue;
    // The cache of the peers is valid only for their own `system`, and not for one with the edits of `--fix`.
    const resolution =
      peers?.system === system
        ? peers.resolve(path)
        : resolvePath(system, path, everything, { parse });
    yield undefined;
    const readByBoth = listRealPaths(resolution, realPath).filter((file) => included.has(file));
    // The files that an unreadable inventory names are unknown.
    const isUnreadable = resolution.loaded.workspace.files.length === 0;
    // A consumer uses the exports of this inventory.
    const isConsumer = listUpstreamsAt(resolution, inventoryFolder, realPath).length > 0;
    const mayBeNeighbour = readByBoth.length > 0 || isUnreadable || isConsumer;
    if (!mayBeNeighbour) continue;
    if (resolution.valid) resolutions.push(resolution);
    else {
      broken.push(path);
      // An inventory that was not loaded completely may read any included file.
      for (const sharedPath of resolution.loaded.workspace.complete ? readByBoth : included)
        maybeShared.add(sharedPath);
    }
  }
  return {
    resolutions,
    // Without `--consumers`, an inventory that uses the exports may lie anywhere.
    isComplete: consumers.length > 0 && search.isComplete,
    isCutShort: !search.isComplete,
    broken,
    shared: maybeShared,
  };
}

/** Returns the peers that read one of `files`, which must be real paths. */
function peersReading(
  files: ReadonlySet<string>,
  peers: RelatedInventories | undefined,
): readonly string[] {
  if (peers === undefined || files.size === 0) return [];
  return peers.paths.filter((path) =>
    listRealPaths(peers.resolve(path), (file) => peers.system.realPath(file)).some((file) =>
      files.has(file),
    ),
  );
}

/** Collects what lint needs besides the inventory: its neighbours and file access. */
export function lintOptionsFor(
  system: System,
  resolution: Resolution,
  consumers: readonly string[],
  peers?: RelatedInventories,
): LintedOptions {
  return runSteps(lintOptionSteps(system, resolution, { consumers, peers }));
}

/** Like `lintOptionsFor`, but yields so that the caller can pause. */
export function* lintOptionSteps(
  system: System,
  resolution: Resolution,
  options: NeighbourOptions,
): Generator<undefined, LintedOptions> {
  return {
    neighbours: yield* findNeighbours(system, resolution, options),
    realPath: (path) => system.realPath(path),
    read: (path) => readText(system, path),
    findOtherSources: () => findOtherSources(system, resolution.loaded.inventory.path),
    usesPlugin: () => mayUsePlugin(system, resolution.loaded.inventory.path),
  };
}

function readText(system: System, path: string): string | undefined {
  const file = readBytes(system, path);
  return file.ok ? decodeLeniently(file.value) : undefined;
}

/** False for an inventory that is known to read no other file, and so need not be resolved. */
function mayNameFiles(system: System, path: string): boolean {
  const text = readText(system, path);
  return text === undefined || /\b(?:include|upstreams|file)\b/.test(text);
}
