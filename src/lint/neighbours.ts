/**
 * Finds other inventories that share files with this one or use its exports. Searches the folders
 * given with `--consumers`. If this inventory includes other files, also searches its own folder
 * and subfolders. Reads through the `System`.
 */
import { dirname, join } from 'node:path';
import { resolvePath, type Resolution } from '../pipeline.js';
import { everything } from '../resolve/select.js';
import { decodeLeniently } from '../source/decode.js';
import type { ParseText } from '../syntax/read/parse.js';
import type { System } from '../platform/system.js';
import { pathFrom } from '../source/path-from.js';
import { isWithin } from '../source/relative-path.js';
import { runSteps } from '../collections/steps.js';
import type { Neighbours, LintedOptions } from './linted.js';

/** The maximum folder depth and number of files for each search. */
const nearbyLimits = { depth: 3, files: 300 };
const consumerLimits = { depth: 8, files: 5000 };

/** Options for finding neighbours. `parse` lets the caller reuse the trees of unchanged files. */
export interface NeighbourOptions {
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
  const paths = new Set<string>();
  if (loaded.workspace.files.some(({ path }) => system.realPath(path) !== entry))
    collect(system, inventoryFolder, nearbyLimits, paths);
  for (const folder of consumers) collect(system, folder, consumerLimits, paths);
  const localFiles = new Set([...included].filter((path) => isWithin(inventoryFolder, path)));
  for (const path of peersReading(localFiles, peers)) paths.add(path);
  const resolutions: Resolution[] = [];
  const broken: string[] = [];
  const shared = new Set<string>();
  for (const path of paths) {
    if (ownPaths.has(system.realPath(path)) || !looksLikeInventory(system, path)) continue;
    const resolution =
      peers?.system === system
        ? peers.resolve(path)
        : resolvePath(system, path, everything, { parse });
    yield undefined;
    const common = resolution.loaded.workspace.documents
      .map(({ source }) => system.realPath(source.path))
      .filter((realPath) => included.has(realPath));
    if (common.length === 0 && !hasUpstreamAt(system, resolution, inventoryFolder)) continue;
    if (resolution.valid) resolutions.push(resolution);
    else {
      broken.push(path);
      for (const sharedPath of resolution.loaded.workspace.complete ? common : included)
        shared.add(sharedPath);
    }
  }
  return { resolutions, isComplete: consumers.length > 0, broken, shared };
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
    const file = system.readFile(path);
    return 'failure' in file ? undefined : decodeLeniently(file.bytes);
  };
  return {
    neighbours: yield* findNeighbours(system, resolution, options),
    realPath: (path) => system.realPath(path),
    read,
  };
}

function hasUpstreamAt(system: System, { loaded }: Resolution, folder: string): boolean {
  return loaded.inventory.upstreams.some(
    ({ directory }) =>
      directory !== undefined &&
      system.realPath(pathFrom(directory.span.source, directory.value)) === folder,
  );
}

/** Collects the YAML files below a folder, skipping hidden folders and `node_modules`. */
function collect(
  system: System,
  folder: string,
  limits: typeof nearbyLimits,
  paths: Set<string>,
): void {
  let remaining = limits.files;
  const visit = (path: string, depth: number): void => {
    for (const name of system.listFolder(path) ?? []) {
      if (remaining <= 0) return;
      if (name.startsWith('.') || name === 'node_modules') continue;
      const childPath = join(path, name);
      if (/\.ya?ml$/.test(name)) {
        remaining--;
        if (system.kindOf(childPath) === 'file') paths.add(childPath);
      } else if (depth > 0 && !/\.[a-z0-9]+$/i.test(name) && system.kindOf(childPath) === 'folder')
        visit(childPath, depth - 1);
    }
  };
  visit(folder, limits.depth);
}

const blockPattern =
  /^["']?(?:plugin["']?[ \t]*:[ \t]*["']?inventory-script|include["']?[ \t]*:|upstreams["']?[ \t]*:)/m;
const flowPattern =
  /[{,]\s*["']?(?:plugin["']?\s*:\s*["']?inventory-script|include["']?\s*:|upstreams["']?\s*:)/;

/** True if a file looks like an inventory of this format, or includes or uses others. */
function looksLikeInventory(system: System, path: string): boolean {
  const read = system.readFile(path);
  if ('failure' in read) return false;
  const text = decodeLeniently(read.bytes);
  return (/^\s*\{/.test(text) ? flowPattern : blockPattern).test(text);
}
