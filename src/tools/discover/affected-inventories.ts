/**
 * Finds the inventories that changed files can affect. The dependencies of an inventory are
 * recorded while it is loaded, so includes, globs, links and upstreams follow the loader's own
 * rules. Files that are referenced but not loaded, such as templates and states, are added
 * afterwards. No state is read.
 */
import { basename, dirname, join } from 'node:path';
import { loadWorkspace, type Workspace } from '../../inventory/load/load.js';
import { readDeclarations } from '../../inventory/load/read-declarations.js';
import type { FileDefinitions, Service } from '../../inventory/model/inventory.js';
import { serviceFiles } from '../../inventory/model/service-files.js';
import { stateDeclarationOf } from '../../inventory/state/declaration.js';
import { createFileStore, type FileStore } from '../../inventory/load/file-store.js';
import { recordReads } from '../../base/platform/record-reads.js';
import { overlay, type System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { inventoryNames } from '../../base/text/inventory-names.js';
import { byCodePoint } from '../../base/data/order.js';
import { pathFrom } from '../../base/source/path-from.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { startOf, type Spanned } from '../../base/source/source.js';
import { listSourceFiles } from '../../inventory/model/source-files.js';
import { listParentFolders, readPlaySettings } from '../../ansible/vars-files/play-settings.js';
import { findIncludedTemplates } from '../../inventory/load/included-templates.js';
import { playDependencyLister, type PlayDependencyLister } from './play-dependencies.js';

/** How an inventory uses a file. */
type Role =
  | 'inventory'
  | 'include'
  | 'service'
  | 'template'
  | 'secrets'
  | 'state'
  | 'hosts'
  | 'upstream'
  | 'variables'
  | 'play';

/** A changed file, by its display name. */
export interface AffectingFile {
  readonly file: string;
  readonly role: Role;
}

interface PlayScope {
  /** All variables of these playbooks count, and not only those in `group_vars` and `host_vars`. */
  readonly playbooks?: readonly string[];
  /** This machine, if the store reads a revision. */
  readonly machine?: System;
}

/**
 * Maps each affected inventory to the changed files that it depends on, keeping the order of
 * `inventories`. All paths are absolute. Changed paths may be folders, or may no longer exist.
 */
export function affectedInventories(
  store: FileStore,
  inventories: readonly string[],
  changed: readonly string[],
  { playbooks = [], machine = store.system }: PlayScope = {},
): ReadonlyMap<string, readonly AffectingFile[]> {
  const affected = new Map<string, readonly AffectingFile[]>();
  if (changed.length === 0) return affected;
  const system = withRemovedFiles(store.system, changed);
  const changesAt = changeFinder(system, changed);
  const restored = { ...store, system };
  const listOfPlays = playDependencyLister(
    system,
    machine,
    playbooks,
    (path) => changesAt(path).length > 0,
  );
  for (const inventory of inventories) {
    const causes = new Map<string, AffectingFile>();
    for (const [dependency, role] of dependenciesOf(restored, inventory, listOfPlays))
      for (const path of [...changesAt(dependency), ...brokenLinksAt(system, dependency)])
        if (!causes.has(path)) causes.set(path, { file: displayName(system.cwd, path), role });
    if (causes.size > 0)
      affected.set(
        inventory,
        [...causes.values()].sort((a, b) => byCodePoint(a.file, b.file)),
      );
  }
  return affected;
}

/**
 * Returns a function that finds the changes affecting a path. These include changes to files below
 * the path, and to a link or submodule above it.
 */
function changeFinder(
  system: System,
  changed: readonly string[],
): (path: string) => readonly string[] {
  const byTarget = groupedBy(changed, (path) => system.realPath(path));
  const withParents = changed.flatMap((path) =>
    pathAndParents(path).map((parent) => ({ parent, path })),
  );
  const byParent = groupedBy(withParents, ({ parent }) => parent);
  return (dependency) => {
    const target = system.realPath(dependency);
    return [
      ...pathAndParents(target).flatMap((parent) => byTarget.get(parent) ?? []),
      ...(byParent.get(target) ?? []).map(({ path }) => path),
    ];
  };
}

/**
 * Finds dangling links in `path`. They count as changed, because their former targets are unknown.
 */
function brokenLinksAt(system: System, path: string): readonly string[] {
  if (system.kindOf(path) !== undefined) return [];
  return pathAndParents(path).filter(
    (link) =>
      system.kindOf(link) === undefined &&
      system.listFolder(dirname(link))?.includes(basename(link)) === true,
  );
}

/** Lists removed files as if they still existed, so that the globs that matched them try to read them. */
function withRemovedFiles(system: System, changed: readonly string[]): System {
  const isMissing = (path: string): boolean => system.kindOf(path) === undefined;
  const removed = new Set(changed.filter(isMissing).flatMap(pathAndParents).filter(isMissing));
  const byFolder = groupedBy([...removed], dirname);
  const realPath = (path: string): string =>
    isMissing(path) && dirname(path) !== path
      ? join(realPath(dirname(path)), basename(path))
      : system.realPath(path);
  return overlay(system, {
    realPath,
    kindOf(path) {
      if (!removed.has(realPath(path))) return system.kindOf(path);
      return byFolder.has(realPath(path)) ? 'folder' : 'file';
    },
    listFolder(folder) {
      const names = byFolder.get(realPath(folder))?.map((path) => basename(path));
      return names === undefined
        ? system.listFolder(folder)
        : [...(system.listFolder(folder) ?? []), ...names].sort();
    },
  });
}

type Dependency = readonly [path: string, role: Role];

/**
 * Lists the files and folders that an inventory depends on. If a path has several roles, the most
 * specific comes first.
 */
function dependenciesOf(
  store: FileStore,
  inventory: string,
  listOfPlays: PlayDependencyLister,
): readonly Dependency[] {
  const { workspace, readPaths, missingFolders } = loadAndRecord(store, inventory);
  const services = workspace.files.flatMap((file) => file.services);
  const secretSources = workspace.files.flatMap((file) => file.secretSources);
  const upstreamFolders = workspace.files
    .flatMap((file) => file.upstreams)
    .flatMap(({ directory }) => pathOf(directory));
  const upstreams = readPaths.filter((path) => path !== inventory && hasInventoryName(path));
  const ofPlays = listOfPlays(inventory, services);
  const pathsByRole: readonly (readonly [Role, readonly string[]])[] = [
    ['inventory', [inventory]],
    ['include', workspace.inclusions.map(({ file }) => file)],
    ['include', missingFolders],
    ['service', services.flatMap(({ file }) => pathOf(file))],
    ['template', listTemplates(store.system, inventory, services)],
    ['secrets', secretSources.flatMap(({ file }) => pathOf(file))],
    ['hosts', listSourceFiles(inventory, workspace.files)],
    ['state', stateOf(workspace.files[0])],
    ['variables', listVarsFolders(store.system, inventory)],
    ['variables', ofPlays.variables],
    ['play', ofPlays.others],
    ['upstream', readPaths],
    ['upstream', upstreamFolders.filter((folder) => store.system.kindOf(folder) !== 'folder')],
    ['upstream', upstreams.flatMap((path) => stateOf(readDeclarations(store, path).value[0]))],
  ];
  return pathsByRole.flatMap(([role, paths]) => paths.map((path): Dependency => [path, role]));
}

/**
 * Loads an inventory and records the paths that the loader accesses. `readPaths` includes missing
 * files, and both possible file names of each upstream. `missingFolders` are the folders that a
 * glob could not search.
 */
function loadAndRecord(
  store: FileStore,
  inventory: string,
): {
  readonly workspace: Workspace;
  readonly readPaths: readonly string[];
  readonly missingFolders: readonly string[];
} {
  const paths = new Set<string>();
  const missingFolders: string[] = [];
  const system = recordReads(store.system, ({ question, path, answer }) => {
    if (question === 'kind' && (answer === null || hasInventoryName(path))) paths.add(path);
    if (question === 'names' && answer === null) missingFolders.push(path);
  });
  const open: FileStore['open'] = (path) => {
    paths.add(path);
    return store.open(path);
  };
  const workspace = loadWorkspace(system, inventory, {
    store: { ...createFileStore(system), open },
  }).value;
  return { workspace, readPaths: [...paths], missingFolders };
}

function listVarsFolders(system: System, inventory: string): readonly string[] {
  return listParentFolders(readPlaySettings(system, [inventory])).flatMap((parent) =>
    ['group_vars', 'host_vars'].map((name) => join(parent, name)),
  );
}

function hasInventoryName(path: string): boolean {
  return inventoryNames.some((name) => name === basename(path));
}

function listTemplates(
  system: System,
  inventory: string,
  services: readonly Service[],
): readonly string[] {
  const { playbookFolder } = readPlaySettings(system, [inventory]);
  const folders = { playbookFolder, inventoryFolder: dirname(inventory) };
  return [...new Set(services.map(({ components }) => components))]
    .flatMap(serviceFiles)
    .flatMap(({ config: { template, copy } }) => [
      ...pathOf(template?.file ?? copy),
      ...[...(template ? findIncludedTemplates(system, template, folders).values() : [])].flatMap(
        ({ paths }) => paths,
      ),
    ]);
}

function stateOf(entry: FileDefinitions | undefined): readonly string[] {
  const declaration =
    entry && stateDeclarationOf(entry, startOf({ path: entry.path, name: '', text: '' }));
  return declaration === undefined || declaration.type === 's3' ? [] : [declaration.path];
}

function pathOf(file: Spanned<string> | undefined): readonly string[] {
  return file === undefined ? [] : [pathFrom(file.span.source, file.value)];
}
