/**
 * Finds other inventories that share files with this one or use its exports. Searches the folders
 * given with `--consumers`. If this inventory includes other files, also searches its own folder
 * and subfolders. Reads through the `System`.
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
import { pathFrom } from '../base/source/path-from.js';
import { isWithin } from '../base/source/relative-path.js';
import { runSteps } from '../base/data/steps.js';
import type { Neighbours, LintedOptions } from './linted.js';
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
  { loaded }: Resolution,
  { consumers, parse, peers }: NeighbourOptions,
): Generator<undefined, Neighbours> {
  const ownPaths = new Set(
    loaded.workspace.documents.map(({ source }) => system.realPath(source.path)),
  );
  const entry = system.realPath(loaded.inventory.path);
  const inventoryFolder = dirname(entry);
  const included = new Set([...ownPaths].filter((path) => path !== entry));
  const hasParts = loaded.workspace.documents.length > 1;
  const search = searchFolders(
    openFiles(system, createParsedTexts(parse)),
    [...(hasParts ? [inventoryFolder] : []), ...consumers],
    { followsLinks: true, maxEntries: maxSearchedEntries },
  );
  const paths = new Set(search.paths);
  const localFiles = new Set([...included].filter((path) => isWithin(inventoryFolder, path)));
  for (const path of peersReading(localFiles, peers)) paths.add(path);
  const resolutions: Resolution[] = [];
  const broken: string[] = [];
  const shared = new Set(search.isComplete ? [] : included);
  for (const path of paths) {
    if (ownPaths.has(system.realPath(path)) || !mayNameFiles(system, path)) continue;
    const resolution =
      peers?.system === system
        ? peers.resolve(path)
        : resolvePath(system, path, everything, { parse });
    yield undefined;
    const common = resolution.loaded.workspace.documents
      .map(({ source }) => system.realPath(source.path))
      .filter((realPath) => included.has(realPath));
    // The files that an unreadable inventory names are unknown.
    const isUnreadable = resolution.loaded.workspace.files.length === 0;
    if (common.length === 0 && !isUnreadable && !hasUpstreamAt(system, resolution, inventoryFolder))
      continue;
    if (resolution.valid) resolutions.push(resolution);
    else {
      broken.push(path);
      for (const sharedPath of resolution.loaded.workspace.complete ? common : included)
        shared.add(sharedPath);
    }
  }
  return {
    resolutions,
    isComplete: consumers.length > 0 && search.isComplete,
    isCutShort: !search.isComplete,
    broken,
    shared,
  };
}

/** Returns the peers that read one of `files`, which must be real paths. */
function peersReading(
  files: ReadonlySet<string>,
  peers: RelatedInventories | undefined,
): readonly string[] {
  if (peers === undefined || files.size === 0) return [];
  return peers.paths.filter((path) =>
    peers
      .resolve(path)
      .loaded.workspace.documents.some(({ source }) =>
        files.has(peers.system.realPath(source.path)),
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
  const read = (path: string): string | undefined => {
    const file = readBytes(system, path);
    return file.ok ? decodeLeniently(file.value) : undefined;
  };
  return {
    neighbours: yield* findNeighbours(system, resolution, options),
    realPath: (path) => system.realPath(path),
    read,
    findOtherSources: () => findOtherSources(system, resolution.loaded.inventory.path),
    usesPlugin: () => mayUsePlugin(system, resolution.loaded.inventory.path),
  };
}

function hasUpstreamAt(system: System, { loaded }: Resolution, folder: string): boolean {
  return loaded.inventory.upstreams.some(
    ({ directory }) =>
      directory !== undefined &&
      system.realPath(pathFrom(directory.span.source, directory.value)) === folder,
  );
}

/** False for an inventory that is known to read no other file, and so need not be resolved. */
function mayNameFiles(system: System, path: string): boolean {
  const read = readBytes(system, path);
  return !read.ok || /\b(?:include|upstreams|file)\b/.test(decodeLeniently(read.value));
}
