/**
 * Keeps the inventories of all open files up to date and produces diagnostics by file. An inventory
 * is reanalysed when a file that it depends on changes; unchanged files are not parsed again.
 * Independent of the protocol.
 */
import { dirname } from 'node:path';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Finding } from '../../lint/finding.js';
import type { System } from '../../base/platform/system.js';
import { runSteps, type Steps } from '../../base/data/steps.js';
import type { Analysis, Draft, InventoryIndex } from './analysis.js';
import { inventoryFinder } from './find-inventories.js';
import { createLinting } from './linting.js';
import { overlaySystem } from './overlay.js';
import { isInventory, assignInventories, searchRoots } from './assign-inventories.js';
import { roleOf } from './recognize.js';
import { byFile, changesOf } from './published.js';
import {
  analyseStale,
  warmUp,
  draftIn,
  nameOf,
  parseCached,
  readClosed,
  invalidate,
  invalidateChanged,
  type SessionState,
} from './session-state.js';

interface SessionOptions {
  /** The inventory, if the user specified one. */
  readonly inventory?: string | undefined;
  /**
   * The client's workspace folders. The search for inventories covers everything in them, but
   * nothing above them.
   */
  readonly folders?: readonly string[];
}

/** A file as a part of an inventory. */
export interface LocatedDocument {
  readonly analysis: Analysis;
  readonly draft: Draft;
}

export interface Session {
  /** Records that a document was opened or edited. */
  put(path: string, text: string): void;
  /** Records that a document was closed, so the file on disk applies again. */
  close(path: string): void;
  /** Records that these paths changed on disk. */
  touch(paths: readonly string[]): void;
  /** Does the slow part of `update` in steps. Abandon them if something changes in the meantime. */
  analyse(): Steps;
  /** Updates everything. Returns the files whose diagnostics have changed, with all their diagnostics. */
  update(): ReadonlyMap<string, readonly Diagnostic[]>;
  /** Returns the inventories that a file belongs to, after bringing them up to date. */
  locate(path: string): readonly LocatedDocument[];
  /** Like `locate`, but uses the last analysis. For requests that must be fast. */
  locateCached(path: string): readonly LocatedDocument[];
  /**
   * Warms up the JIT compiler by repeating the analysis and discarding the result. This speeds up
   * the first edit of a large inventory.
   */
  warmUp(): Steps;
  /** Every inventory that an open file needs. */
  analyses(): readonly Analysis[];
  /** Like `analyses`, plus a fresh index of every other inventory in the client's folders. */
  searchWorkspace(): readonly InventoryIndex[];
  /** Like `searchWorkspace`, but reuses the last search unless a change was reported. */
  lastSearched(): readonly InventoryIndex[];
  /** The files and folders on disk that the diagnostics depend on. */
  dependencies(): readonly string[];
  /** Applies the user's settings. `inventory` is an absolute path. */
  configure(settings: { readonly inventory: string | undefined; readonly lint: boolean }): void;
  /** Returns a `System` in which open documents replace their files on disk. */
  withOpenTexts(): System;
  folders(): readonly string[];
  /** Replaces the client's workspace folders. */
  setFolders(folders: readonly string[]): void;
  /** Runs lint in steps; `update` then reports its findings. Abandon the steps if something changes in the meantime. */
  lint(): Steps;
  /** The lint findings computed so far for this analysis. */
  findings(analysis: Analysis): readonly Finding[];
  /** Returns the path under which the client opened a file. */
  nameOf(path: string): string;
}

/** The maximum number of unused documents that are kept. */
const maxSpareDocuments = 64;

export function createSession(
  system: System,
  { inventory, folders = [] }: SessionOptions = {},
): Session {
  const sessionState: SessionState = {
    system,
    inventory,
    folders,
    find: inventoryFinder(system),
    buffers: new Map(),
    roots: new Map(),
    closedRoots: new Map(),
    unassigned: new Set(),
    roles: new Map(),
    candidates: new Map(),
    structure: '',
    releasedRoots: new Map(),
    documents: new Map(),
    linting: createLinting(),
    isLintEnabled: true,
    searchResult: undefined,
  };
  const published = new Map<string, string>();
  return {
    ...documentMethods(sessionState),
    update() {
      refresh(sessionState);
      return changesOf(
        byFile(
          [...sessionState.roots.values()].map(({ analysis }) => analysis),
          (path) => nameOf(sessionState, path),
          (analysis) => sessionState.linting.diagnostics(analysis),
        ),
        published,
      );
    },
    locate(path) {
      refresh(sessionState);
      return locatedIn(sessionState, path);
    },
    locateCached(path) {
      if (sessionState.roots.size === 0) refresh(sessionState);
      return locatedIn(sessionState, path);
    },
    analyse: () => analyseStale(sessionState),
    warmUp: () => warmUp(sessionState),
    analyses: () => [...sessionState.roots.values()].map(({ analysis }) => analysis),
    ...workspaceMethods(sessionState),
    lint: () => lintIn(sessionState),
    findings: (analysis) => sessionState.linting.findings(analysis),
    nameOf: (path) => nameOf(sessionState, path),
  };
}

/** The session methods that track the client's documents and folders. */
function documentMethods(
  sessionState: SessionState,
): Pick<Session, 'put' | 'close' | 'touch' | 'setFolders'> {
  const { system, buffers, unassigned } = sessionState;
  let version = 0;
  return {
    put(path, text) {
      const buffer = buffers.get(path);
      if (buffer?.text === text) return;
      buffers.set(path, {
        path,
        real: buffer?.real ?? system.realPath(path),
        text,
        version: ++version,
        isUnedited: buffer === undefined,
      });
      if (buffer === undefined) unassigned.add(path);
      invalidate(sessionState, [path, system.realPath(path)]);
    },
    close(path) {
      buffers.delete(path);
      sessionState.roles.delete(path);
      // Not every client reports new files, so the open files are searched for again.
      for (const openPath of [path, ...buffers.keys()]) unassigned.add(openPath);
      invalidate(sessionState, [path, system.realPath(path)]);
    },
    touch(paths) {
      sessionState.searchResult = undefined;
      for (const path of paths)
        invalidate(sessionState, [
          path,
          system.realPath(path),
          dirname(path),
          dirname(system.realPath(path)),
        ]);
      for (const path of buffers.keys()) unassigned.add(path);
    },
    setFolders(folders) {
      sessionState.folders = folders;
      sessionState.searchResult = undefined;
      for (const path of buffers.keys()) unassigned.add(path);
    },
  };
}

/** The session methods for settings and for inventories that are not open. */
function workspaceMethods(
  sessionState: SessionState,
): Pick<
  Session,
  'searchWorkspace' | 'lastSearched' | 'dependencies' | 'configure' | 'folders' | 'withOpenTexts'
> {
  const { roots, closedRoots, buffers, unassigned } = sessionState;
  return {
    searchWorkspace() {
      invalidateChanged(sessionState);
      sessionState.searchResult = undefined;
      return indexWorkspace(sessionState);
    },
    lastSearched: () => indexWorkspace(sessionState),
    dependencies: () =>
      [
        ...new Set([...roots.values()].flatMap(({ analysis }) => [...analysis.dependencies])),
        ...[...closedRoots.values()].map(({ analysis }) => analysis.path),
      ].filter((path) => !buffers.has(path)),
    configure({ inventory, lint }) {
      sessionState.inventory = inventory;
      sessionState.isLintEnabled = lint;
      if (!lint) sessionState.linting = createLinting();
      for (const path of buffers.keys()) unassigned.add(path);
    },
    withOpenTexts: () => overlaySystem(sessionState.system, buffers, new Set()),
    folders: () => sessionState.folders,
  };
}

/** Indexes every inventory in the client's folders, including those without an open file. */
function indexWorkspace(sessionState: SessionState): readonly InventoryIndex[] {
  refresh(sessionState);
  const paths = (sessionState.searchResult ??= sessionState.find([
    ...sessionState.folders,
    ...searchRoots(sessionState),
  ]));
  for (const [key, { analysis }] of sessionState.closedRoots)
    if (!paths.includes(analysis.path)) sessionState.closedRoots.delete(key);
  for (const path of paths) readClosed(sessionState, path);
  return [
    ...sessionState.roots.values(),
    ...[...sessionState.closedRoots.values()].filter(({ analysis }) =>
      isInventory(sessionState, analysis),
    ),
  ].map(({ analysis }) => analysis);
}

function* lintIn(sessionState: SessionState): Steps {
  if (!sessionState.isLintEnabled) return;
  refresh(sessionState);
  const analyses = [...sessionState.roots.values()].map(({ analysis }) => analysis);
  yield* sessionState.linting.steps(
    analyses,
    overlaySystem(sessionState.system, sessionState.buffers, new Set()),
    (source) => parseCached(sessionState, source),
  );
}

function locatedIn(sessionState: SessionState, path: string): LocatedDocument[] {
  return [...sessionState.roots.values()].flatMap(({ analysis }) => {
    const draft = draftIn(sessionState, analysis, path);
    return draft === undefined ? [] : [{ analysis, draft }];
  });
}

/**
 * Reanalyses the inventories affected by a change, including upstreams, and drops those that no
 * open file needs.
 */
function refresh(sessionState: SessionState): void {
  const { roots, closedRoots, buffers, unassigned, roles, documents } = sessionState;
  runSteps(analyseStale(sessionState));
  // A file may now belong to another inventory if its role has changed.
  for (const { path, text } of buffers.values()) {
    if (roles.get(path)?.text !== text) {
      const role = roleOf(path, text);
      if (roles.get(path)?.role !== role) unassigned.add(path);
      roles.set(path, { text, role });
    }
  }
  assignInventories(sessionState);
  if (documents.size <= 2 * buffers.size + maxSpareDocuments) return;
  const used = new Set(
    [...roots.values(), ...closedRoots.values()].flatMap(({ analysis }) => [
      ...analysis.dependencies,
    ]),
  );
  for (const path of documents.keys()) if (!used.has(path)) documents.delete(path);
}
