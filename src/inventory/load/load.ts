/**
 * Loads a workspace from its entry file: reads and parses every file in the inventory, checks it
 * against the schema and builds its definitions. Follows `include` (each file once; a cycle is an
 * error) and each service's `file`. After this phase, only host sources read files. An unreadable
 * file does not stop the others from being checked.
 */
import type { Secrets } from '../../base/diagnostics/conceal.js';
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { buildComponents } from '../model/build-components.js';
import { buildDefinitions } from '../model/build.js';
import type { Components, FileDefinitions, Inclusion, Service } from '../model/inventory.js';
import { checkLocal } from '../model/local-path.js';
import { itemsOf } from '../model/read.js';
import { secretSpansOf } from '../model/secret-spans.js';
import { withTemplates } from '../model/sensitive-templates.js';
import type { FileKind } from '../schema/locate.js';
import { sections, isAnsibleGroup } from '../schema/sections.js';
import { topLevelFields } from '../schema/inventory-validator.generated.js';
import { validateShape } from '../schema/validate.js';
import { writeText } from '../../formats/yaml/advice.js';
import {
  findEntry,
  type Document,
  type MapNode,
  type Node,
  type StringNode,
} from '../../formats/yaml/node.js';
import { withoutOddBlanks } from '../../formats/yaml/errors/odd-blanks.js';
import type { ParseText } from '../../formats/yaml/read/parse.js';
import { pluginName } from '../../base/text/collection-names.js';
import type { System } from '../../base/platform/system.js';
import { pushAll } from '../../base/data/arrays.js';
import { displayName } from '../../base/source/display-name.js';
import { memo } from '../../base/data/memo.js';
import { linkHelp, pathFrom } from '../../base/source/path-from.js';
import { startOf, spanOf, type Source, type Span, type Spanned } from '../../base/source/source.js';
import { nearest } from '../../base/text/suggest.js';
import type { UpstreamStates } from '../upstream/resolve-reference.js';
import { openUpstreams, type Upstreams, type PendingUpstreams } from '../upstream/upstreams.js';
import { createFileStore, type FileStore } from './file-store.js';
import { describeCycle, describeLongChain, maxIncludeDepth } from './include-chain.js';
import { noteLinkedPaths } from './linked-paths.js';
import { includeTree, membersOf, type Member, type Sketch } from './named-files.js';
import { isGlob } from './paths.js';
import { readDeclarations, peerReader } from './read-declarations.js';
import type { SnapshotOptions } from '../model/host-source.js';
import { withPlaceholders } from './record-placeholders.js';
import { buildProtected, markComponents, withProtectedFiles } from './protected-values.js';
import { checkGlob } from './check-glob.js';

/** All files of one inventory. */
export interface Workspace {
  /** Absolute path of the entry file. */
  readonly path: string;
  /** The definitions of the entry file, then of the included files, depth first in source order. */
  readonly files: readonly FileDefinitions[];
  /** Which file includes which, in reading order. */
  readonly inclusions: readonly Inclusion[];
  /** Every parsed file, including service files, in reading order. */
  readonly documents: readonly Document[];
  /**
   * False if some definitions could not be read, so a name that seems undefined may in fact exist.
   */
  readonly complete: boolean;
  /** The inventories that this one takes values from; undefined if it declares none. */
  readonly upstreams: Upstreams | undefined;
  /**
   * Lists every file with its kind, entry file first. Uses `sketch` to follow the paths in files
   * that do not parse.
   */
  readonly members: (sketch: Sketch) => readonly Member[];
  /**
   * The secrets to redact from diagnostics: in these files, in upstream files and in referenced
   * values.
   */
  readonly secrets: Secrets;
  /** Set if git-crypt protects one of these files, or one of an upstream. */
  readonly hasProtectedFiles?: true;
}

/** Optional inputs and caches for loading an inventory. */
export interface LoadOptions {
  /**
   * The upstreams' states. If omitted, no state is read and values that come from a state are
   * unknown.
   */
  readonly states?: UpstreamStates | undefined;
  /**
   * A file cache that can be shared between inventories. It must use the same `System`. If it is
   * given, `parse` is ignored.
   */
  readonly store?: FileStore | undefined;
  /** The parser. Callers that load repeatedly can pass one that caches unchanged files. */
  readonly parse?: ParseText | undefined;
  /** How the snapshots of host sources are treated. */
  readonly snapshots?: SnapshotOptions | undefined;
  /** True to treat disabled hosts like the others. By default, `INVENTORY_SCRIPT_INCLUDE_DISABLED` decides. */
  readonly includeDisabled?: boolean | undefined;
}

/** The state of one load, which each file adds to. Most of its fields become those of the `Workspace`. */
interface Loading {
  readonly system: System;
  readonly store: FileStore;
  readonly upstreams: Upstreams | undefined;
  /** The kind of each file that was read, by path. */
  readonly kinds: Map<string, FileKind>;
  readonly files: FileDefinitions[];
  readonly inclusions: Inclusion[];
  readonly documents: Document[];
  readonly diagnostics: Diagnostic[];
  /** Maps the path of each service file to its components, or to undefined if it could not be read. */
  readonly serviceFiles: Map<string, Components | undefined>;
  /** Maps the real path of each visited file to the path by which it was first reached. */
  readonly seen: Map<string, string>;
  /** The items of `include` that are globs. */
  readonly globs: Spanned<string>[];
  complete: boolean;
}

/** A partly loaded inventory: its upstreams are known, but their states have not been read. */
interface PendingWorkspace {
  /** Undefined if the inventory declares no upstreams. */
  readonly upstreams: PendingUpstreams | undefined;
  /** Finishes loading. Without `states`, values that come from a state are unknown. */
  readonly resume: (states?: UpstreamStates) => Outcome<Workspace>;
}

/** Loads the inventory at `path` (absolute). */
export function loadWorkspace(
  system: System,
  path: string,
  options: LoadOptions = {},
): Outcome<Workspace> {
  return startLoading(system, path, options).resume(options.states);
}

/**
 * Finds the upstreams of an inventory, which is the first half of `loadWorkspace`. The caller can then read
 * their states, and finish loading with `resume`.
 */
export function startLoading(
  system: System,
  path: string,
  { parse, store = createFileStore(system, parse) }: Omit<LoadOptions, 'states'> = {},
): PendingWorkspace {
  const [entry, ...includedFiles] = declaresUpstreams(store, path)
    ? readDeclarations(store, path).value
    : [];
  const upstreams = entry && openUpstreams(peerReader(store), [entry, ...includedFiles]);
  return { upstreams, resume: (states) => loadFiles(store, path, upstreams?.withStates(states)) };
}

/**
 * Whether any file in the inventory declares upstreams. If none does, references are plain text.
 */
function declaresUpstreams(store: FileStore, path: string): boolean {
  if (foreignPlugin(store.open(path).value?.root) !== undefined) return false;
  return includeTree(store, path).some((file) => {
    const root = store.open(file).value?.root;
    return root?.kind === 'map' && findEntry(root, 'upstreams') !== undefined;
  });
}

/** Loads the entry file and all files that it leads to. */
function loadFiles(
  store: FileStore,
  path: string,
  upstreams: Upstreams | undefined,
): Outcome<Workspace> {
  const loading: Loading = {
    system: store.system,
    store,
    upstreams,
    kinds: new Map(),
    files: [],
    inclusions: [],
    documents: [],
    diagnostics: [],
    serviceFiles: new Map(),
    seen: new Map(),
    globs: [],
    complete: true,
  };
  loadFile(loading, 'inventory', { path, from: undefined, chain: [] });
  // Another item of `include` may name what a glob misses, so all files are loaded first.
  for (const glob of loading.globs) {
    const fault = checkGlob(store, glob, (realPath) => loading.seen.has(realPath));
    if (fault) loading.diagnostics.push(fault.mistake ? fault : withLinkHelp(loading, fault));
  }
  checkHostsPresent(loading);
  const { files, inclusions, documents, complete, diagnostics, kinds } = loading;
  const members: Workspace['members'] = (sketch) => membersOf(store, kinds, sketch);
  const declared = withTemplates(
    upstreams?.secrets() ?? { spans: secretSpansOf(files), texts: new Set<string>() },
    documents,
  );
  const hidden = documents.filter(({ source }) => store.isProtected(source.path));
  const secrets = hidden.length === 0 ? declared : withProtectedFiles(declared, hidden);
  const value = { path, files, inclusions, documents, complete, upstreams, members, secrets };
  const hasProtectedFiles = hidden.length > 0 || upstreams?.hasProtectedFiles === true;
  return { value: hasProtectedFiles ? { ...value, hasProtectedFiles } : value, diagnostics };
}

/**
 * A file to load. `from` is the `include` item that names it; that item is in the last file of
 * `chain`.
 */
interface PendingFile {
  readonly path: string;
  readonly from: Span | undefined;
  /** The real paths of the including files, outermost first. */
  readonly chain: readonly string[];
}

/** Adds the definitions of a file to `loading`, and then those of the files that it includes. */
function loadFile(loading: Loading, kind: FileKind, { path, from, chain }: PendingFile): void {
  const realPath = loading.store.realPath(path);
  if (chain.includes(realPath)) {
    if (from) loading.diagnostics.push(describeCycle(loading.system, [...chain, realPath], from));
    return;
  }

  // Every inclusion is recorded, but a file is loaded only the first time.
  const earlierPath = loading.seen.get(realPath);
  if (from !== undefined) {
    const includer = loading.seen.get(chain.at(-1) ?? '') ?? '';
    loading.inclusions.push({ by: includer, file: earlierPath ?? path, span: from });
  }
  if (earlierPath !== undefined) return;
  if (from !== undefined && chain.length >= maxIncludeDepth) {
    loading.diagnostics.push(describeLongChain(from));
    loading.complete = false;
    return;
  }
  loading.seen.set(realPath, path);

  const root = readMap(loading, { path, from }, kind);
  if (root === undefined) {
    loading.complete = false;
    return;
  }
  if (!hasAllDefinitions(root, kind)) loading.complete = false;
  if (kind === 'inventory') checkPlugin(loading, root);
  const definitions = memo(loading.store.derived.definitions, root, () =>
    (loading.store.isProtected(path) ? buildProtected : buildDefinitions)(path, root),
  );
  const services = definitions.services.map((service) => withFile(loading, service));
  loading.files.push({ ...definitions, services });
  for (const include of definitions.includes) loadIncludes(loading, include, [...chain, realPath]);
}

/** Reads, parses and checks one file. Reports an error and returns undefined if it is not a map. */
function readMap(
  loading: Loading,
  { path, from }: Omit<PendingFile, 'chain'>,
  kind: FileKind,
): MapNode | undefined {
  const { value: document, diagnostics } = loading.store.open(path);
  pushAll(
    loading.diagnostics,
    diagnostics.map((fault) => inContext(loading, fault, from, kind)),
  );
  if (document === undefined) return undefined;
  loading.documents.push(document);
  // A file that is a part of the inventory keeps that kind, even if a service also names it as its `file`.
  if (kind !== 'service_file' || !loading.kinds.has(path)) loading.kinds.set(path, kind);
  const { root } = document;
  if (root === undefined || (kind === 'inventory' && reportForeignPlugin(loading, root)))
    return undefined;
  const substituted = root.kind === 'map' ? substitute(loading, root, kind) : root;
  if (substituted !== root) noteLinkedPaths(loading.system, substituted);
  const faults = memo(loading.store.derived.faults[kind], substituted, () =>
    withoutOddBlanks(document, validateShape(substituted, kind)),
  );
  if (faults.some((fault) => fault.code === 'syntax/invalid-space')) loading.complete = false;
  pushAll(loading.diagnostics, faults);
  return substituted.kind === 'map' ? substituted : undefined;
}

/** Replaces references to upstreams with their values, and references to records with placeholders. */
function substitute({ upstreams }: Loading, root: MapNode, kind: FileKind): MapNode {
  const hasEach =
    root.source.text.includes('each') &&
    itemsOf(root, 'hosts').some((item) => item.kind === 'map' && findEntry(item, 'each'));
  const marked = hasEach ? withPlaceholders(root, upstreams !== undefined) : root;
  return upstreams?.substitute(marked, kind) ?? marked;
}

/** Loads the files that one item of `include` names. A glob skips the file in which it is written. */
function loadIncludes(loading: Loading, include: Spanned<string>, chain: readonly string[]): void {
  const faults = checkLocal(include);
  pushAll(loading.diagnostics, faults);
  if (faults.length > 0) {
    loading.complete = false;
    return;
  }
  const { source } = include.span;
  if (!isGlob(include.value)) {
    loadFile(loading, 'included_file', {
      path: pathFrom(source, include.value),
      from: include.span,
      chain,
    });
    return;
  }
  loading.globs.push(include);
  for (const includedPath of loading.store.expand(include)) {
    if (loading.store.realPath(includedPath) !== chain.at(-1))
      loadFile(loading, 'included_file', { path: includedPath, from: include.span, chain });
  }
}

/** Returns the service with its components loaded from its `file`, if it has one. */
function withFile(loading: Loading, service: Service): Service {
  if (service.file === undefined) return service;
  const faults = checkLocal(service.file);
  pushAll(loading.diagnostics, faults);
  const path = pathFrom(service.file.span.source, service.file.value);
  const components = faults.length > 0 ? undefined : componentsIn(loading, path, service.file.span);
  const inlineKinds = service.components.kinds;
  return {
    ...service,
    components: { ...(components ?? emptyComponents(path)), kinds: inlineKinds },
  };
}

/** Reads the components in a service file, once for all services that name it. */
function componentsIn(loading: Loading, path: string, from: Span): Components | undefined {
  return memo(loading.serviceFiles, path, () => {
    const root = readMap(loading, { path, from }, 'service_file');
    if (root === undefined) return undefined;
    const { derived, isProtected } = loading.store;
    return memo(derived.components, root, () =>
      buildComponents(path, isProtected(path) ? markComponents(root) : root, true),
    );
  });
}

function emptyComponents(path: string): Components {
  return { path, binaries: [], configs: [], processes: [], complete: false, kinds: [] };
}

/**
 * Whether all definitions of a file can be read. A reported error hides some if a section name is misspelt, a
 * section has the wrong type, tags are written as `groups`, or the file is in Ansible's own inventory format.
 */
function hasAllDefinitions(root: MapNode, kind: FileKind): boolean {
  const fields = topLevelFields[kind];
  return root.entries.every(({ key, value }) => {
    if (!fields.includes(key)) {
      const meantSection = sections.get(nearest(key, fields) ?? '');
      return (
        meantSection?.definesNamesIn === undefined && key !== 'groups' && !isAnsibleGroup(root, key)
      );
    }
    const expected = sections.get(key)?.definesNamesIn;
    return expected === undefined || value.kind === expected || value.kind === 'null';
  });
}

/**
 * Adapts a file's diagnostic to this inventory. An unreadable file is reported at the line that
 * names it.
 */
function inContext(
  loading: Loading,
  fault: Diagnostic,
  from: Span | undefined,
  kind: FileKind,
): Diagnostic {
  if (fault.code === 'syntax/empty') return { ...fault, help: helpForEmpty[kind] };
  const blamed = { ...fault, span: spanOf(from ?? fault.span) };
  if (fault.code === 'load/not-found') return withLinkHelp(loading, blamed);
  return fault.code === 'load/unreadable' ? blamed : fault;
}

/**
 * Adds help to a missing-path diagnostic in a symlinked file, naming the other location that was
 * tried.
 */
function withLinkHelp({ system }: Loading, missing: Diagnostic): Diagnostic {
  const { source, start, end } = missing.span;
  const declaredPath = source.text.slice(start, end).replace(/^(["'])(.*)\1$/s, '$2');
  const help = linkHelp(source, declaredPath, {
    realPath: (path) => system.realPath(path),
    nameOf: (path) => displayName(system, path),
  });
  return help === undefined ? missing : { ...missing, help };
}

/** Help that shows the minimal content for each kind of file. */
const helpForEmpty: Readonly<Record<FileKind, string>> = {
  inventory: 'write at least `hosts: []`',
  included_file: 'write at least `tags: {}`, or do not include it',
  service_file: 'write at least one component below `binaries`, `configs` or `processes`',
};

/**
 * Reports a file that has a shebang, but no `plugin: inventory-script`. If such a script fails, Ansible falls
 * back to its own YAML format.
 */
function checkPlugin(loading: Loading, root: MapNode): void {
  if (findEntry(root, 'plugin') !== undefined || !root.source.text.startsWith('#!')) return;
  loading.diagnostics.push(
    diagnostic(
      'schema/plugin',
      firstLineOf(root.source),
      'a file with a shebang needs `plugin: inventory-script`',
      {
        help: 'add `plugin: inventory-script` below the shebang, so that Ansible does not read this file as its own YAML format',
      },
    ),
  );
}

function firstLineOf(source: Source): Span {
  const end = source.text.indexOf('\n');
  return { source, start: 0, end: end < 0 ? source.text.length : end };
}

/** Reports a file that belongs to another inventory plugin. Returns true if it does, so that other checks are skipped. */
function reportForeignPlugin(loading: Loading, root: Node): boolean {
  const plugin = foreignPlugin(root);
  if (plugin === undefined) return false;
  loading.diagnostics.push(
    diagnostic('schema/plugin', plugin, `this file belongs to the plugin \`${plugin.value}\``, {
      help:
        plugin.value === pluginName
          ? 'it only points Ansible to the inventory; pass the inventory itself, which has `plugin: inventory-script`'
          : writeText('inventory-script', {
              lead: 'plugin: ',
              suffix: ' if the file is meant for inventory-script',
            }),
    }),
  );
  return true;
}

/** The value of `plugin`, if it names another plugin than ours. */
function foreignPlugin(root: Node | undefined): StringNode | undefined {
  const plugin = root?.kind === 'map' ? findEntry(root, 'plugin')?.value : undefined;
  return plugin?.kind === 'string' && plugin.value !== 'inventory-script' ? plugin : undefined;
}

/** Reports an inventory in which no file has `hosts`, unless a file that could not be read may have it. */
function checkHostsPresent(loading: Loading): void {
  const entry = loading.files[0];
  const source = loading.documents[0]?.source;
  if (!loading.complete || entry === undefined || source === undefined) return;
  if (loading.files.some((file) => file.hostsKey !== undefined)) return;
  loading.diagnostics.push(
    diagnostic(
      'schema/no-hosts',
      startOf(source),
      'missing field `hosts`, here and in all included files',
      {
        help: 'add a list of hosts; write `hosts: []` for an inventory without hosts',
      },
    ),
  );
}
