/**
 * The session state: open documents, the analyses of the inventories they need, and a cache of
 * parsed files. `assign-inventories.ts` decides which inventories are needed.
 */
import { parseDocument, type ParseText } from '../../formats/yaml/read/parse.js';
import { readSource } from '../../inventory/load/read-source.js';
import type { System } from '../../base/platform/system.js';
import type { Source } from '../../base/source/source.js';
import { runSteps, type Steps } from '../../base/data/steps.js';
import {
  analyse,
  indexInventory,
  type Analysis,
  type Draft,
  type InventoryIndex,
  type AnalysisInput,
} from './analysis.js';
import type { FindInventories } from './find-inventories.js';
import type { Linting } from './linting.js';
import { overlaySystem, type Buffer } from './overlay.js';

interface Root<T extends InventoryIndex = Analysis> {
  analysis: T;
  isStale: boolean;
}

export interface SessionState {
  readonly system: System;
  inventory: string | undefined;
  folders: readonly string[];
  readonly find: FindInventories;
  readonly buffers: Map<string, Buffer>;
  /** The open inventories, keyed by the real path of their entry file. */
  readonly roots: Map<string, Root>;
  /** Inventories in the client's folders that no open file needs. */
  readonly closedRoots: Map<string, Root<InventoryIndex>>;
  /** Open files whose inventories have not been searched for yet. */
  readonly unassigned: Set<string>;
  /** The role of each open document (`roleOf`). */
  readonly roles: Map<string, { readonly text: string; readonly role: string }>;
  /** For each open file, the inventories that a search of these folders has found. */
  readonly candidates: Map<
    string,
    { readonly folders: readonly string[]; readonly paths: readonly string[] }
  >;
  /** What the last assignment of open files was based on. */
  structure: string;
  /** During an assignment, the inventories that were open before it. */
  readonly releasedRoots: Map<string, Root>;
  /** Parsed documents by path. */
  readonly documents: Map<string, ReturnType<ParseText>>;
  linting: Linting;
  isLintEnabled: boolean;
  /**
   * The possible inventories found by the last search; undefined if files or folders have changed
   * since.
   */
  searchResult: readonly string[] | undefined;
}

/** Parses a source, or returns the cached result if it has not changed. */
export function parseCached(sessionState: SessionState, source: Source): ReturnType<ParseText> {
  const { documents } = sessionState;
  const cached = documents.get(source.path);
  const before = cached?.value.source;
  if (
    cached !== undefined &&
    before?.text === source.text &&
    before.name === source.name &&
    before.link?.target === source.link?.target
  ) {
    return cached;
  }
  const parsed = parseDocument(source);
  documents.set(source.path, parsed);
  return parsed;
}

/** Analyses the inventories affected by a change. A result is stored only when it is complete. */
export function* analyseStale(sessionState: SessionState): Steps {
  for (const root of sessionState.roots.values()) {
    if (!root.isStale) continue;
    const before = root.analysis;
    const input = analysisInputOf(sessionState, before.path);
    // Loading cannot be paused, so parse the edited files beforehand.
    for (const {
      source: { path, text },
    } of before.drafts) {
      if ((sessionState.buffers.get(nameOf(sessionState, path))?.text ?? text) === text) continue;
      const { value: source } = readSource(input.system, path);
      if (source !== undefined) parseCached(sessionState, source);
      yield;
    }
    const analysis = yield* analyse(input, before);
    // A request that could not wait may have produced a newer analysis.
    if (root.analysis !== before) continue;
    root.analysis = analysis;
    root.isStale = false;
    yield;
  }
}

/** Analyses all inventories again, and discards the results. */
export function* warmUp(sessionState: SessionState): Steps {
  for (const { analysis } of sessionState.roots.values()) {
    for (const { source } of analysis.drafts) {
      parseDocument(source);
      yield;
    }
    yield* analyse(analysisInputOf(sessionState, analysis.path), analysis);
  }
}

function analysisInputOf(sessionState: SessionState, path: string): AnalysisInput {
  const dependencies = new Set<string>([path]);
  return {
    system: overlaySystem(sessionState.system, sessionState.buffers, dependencies),
    path,
    dependencies,
    parse: (source) => parseCached(sessionState, source),
  };
}

export function openRoot(sessionState: SessionState, path: string): void {
  const key = sessionState.system.realPath(path);
  if (!sessionState.roots.has(key))
    sessionState.roots.set(
      key,
      sessionState.releasedRoots.get(key) ?? {
        analysis: runSteps(analyse(analysisInputOf(sessionState, path))),
        isStale: false,
      },
    );
  sessionState.closedRoots.delete(key);
}

/** Indexes an inventory that no open file needs. Returns undefined if the inventory is open. */
export function readClosed(sessionState: SessionState, path: string): InventoryIndex | undefined {
  const key = sessionState.system.realPath(path);
  if (sessionState.roots.has(key)) return undefined;
  const cached = sessionState.releasedRoots.get(key) ?? sessionState.closedRoots.get(key);
  const analysis =
    cached?.isStale === false
      ? cached.analysis
      : indexInventory(analysisInputOf(sessionState, path));
  sessionState.closedRoots.set(key, { analysis, isStale: false });
  return analysis;
}

export function invalidate(
  { roots, closedRoots, linting }: SessionState,
  paths: readonly string[],
): void {
  linting.invalidate();
  for (const root of [...roots.values(), ...closedRoots.values()])
    root.isStale ||= paths.some((path) => root.analysis.dependencies.has(path));
}

/** Checks files on disk for changes, because not every client reports them. */
export function invalidateChanged(sessionState: SessionState): void {
  const sources = new Map(
    [...sessionState.roots.values(), ...sessionState.closedRoots.values()].flatMap(({ analysis }) =>
      analysis.drafts.map(({ source }) => [source.path, source.text]),
    ),
  );
  const buffered = overlaySystem(sessionState.system, sessionState.buffers, new Set());
  for (const [path, text] of sources)
    if (readSource(buffered, path).value?.text !== text) invalidate(sessionState, [path]);
}

export function nameOf({ system, buffers }: SessionState, path: string): string {
  if (buffers.has(path) || buffers.size === 0) return path;
  const real = system.realPath(path);
  for (const buffer of buffers.values()) if (buffer.real === real) return buffer.path;
  return path;
}

export function draftIn(
  { system, buffers }: SessionState,
  { drafts }: InventoryIndex,
  path: string,
): Draft | undefined {
  const real = buffers.get(path)?.real ?? system.realPath(path);
  return (
    drafts.find(({ source }) => source.path === path || source.path === real) ??
    drafts.find(({ source }) => system.realPath(source.path) === real)
  );
}

export function belongsToInventory(sessionState: SessionState, path: string): boolean {
  return [...sessionState.roots.values()].some(
    ({ analysis }) => draftIn(sessionState, analysis, path) !== undefined,
  );
}
