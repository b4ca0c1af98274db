/**
 * Lists the files and folders that a typed inventory depends on, so that `affected` can match them with changed files.
 * Each list of paths comes with its reason, as in `['template', ['/project/nginx.conf.j2']]`.
 *
 * The paths are recorded while the inventory is loaded, so includes, globs and links follow the loader's own rules.
 * Files that are named but not loaded, such as templates, are added afterwards.
 */
import { basename, dirname } from 'node:path';
import { readPlaySettings } from '../../ansible/vars-files/play-settings.js';
import { recordReads } from '../../base/platform/record-reads.js';
import type { System } from '../../base/platform/system.js';
import { startOf, type Spanned } from '../../base/source/source.js';
import { inventoryNames } from '../../base/text/inventory-names.js';
import { createFileStore, type FileStore } from '../../inventory/load/file-store.js';
import { findIncludedTemplates } from '../../inventory/load/included-templates.js';
import { loadWorkspace } from '../../inventory/load/load.js';
import { readDeclarations } from '../../inventory/load/read-declarations.js';
import type { FileDefinitions, Service } from '../../inventory/model/inventory.js';
import { serviceFiles } from '../../inventory/model/service-files.js';
import { listRecordFiles } from '../../inventory/model/source-files.js';
import { stateDeclarationOf } from '../../inventory/state/declaration.js';
import type { Dependencies } from './dependencies.js';
import { resolveDeclared } from '../../base/source/path-from.js';

interface TypedDependencies {
  /** The files that the inventory itself names. */
  readonly own: Dependencies;
  /**
   * The files of the *upstreams*, which are the other inventories whose exported values this one reads. It has every
   * file that loading has read, and the paths of the upstreams' *state* files, which hold those values and are not
   * opened here.
   */
  readonly ofUpstreams: Dependencies;
  readonly services: readonly Service[];
}

export function listTypedDependencies(store: FileStore, inventory: string): TypedDependencies {
  // The files that the loader opens or looks for. These include missing files, and both possible file names of each
  // upstream.
  const readPaths = new Set<string>();
  // The folders that a glob could not search.
  const missingFolders: string[] = [];
  // The callback sees each question that the loader asks the file system: the `kind` of a path, or the `names` in a
  // folder. The answer `null` means that the path does not exist.
  const system = recordReads(store.system, ({ question, path, answer }) => {
    if (question === 'kind' && (answer === null || hasInventoryName(path))) readPaths.add(path);
    if (question === 'names' && answer === null) missingFolders.push(path);
  });
  const open: FileStore['open'] = (path) => {
    readPaths.add(path);
    return store.open(path);
  };
  const workspace = loadWorkspace(system, inventory, {
    store: { ...createFileStore(system), open },
  }).value;

  const services = workspace.files.flatMap((file) => file.services);
  const secretSources = workspace.files.flatMap((file) => file.secretSources);
  const upstreamFolders = workspace.files
    .flatMap((file) => file.upstreams)
    .flatMap(({ directory }) => pathOf(directory));
  const upstreamFiles = [...readPaths].filter(
    (path) => path !== inventory && hasInventoryName(path),
  );
  return {
    services,
    own: [
      ['inventory', [inventory]],
      ['include', workspace.inclusions.map(({ file }) => file)],
      ['include', missingFolders],
      ['service', services.flatMap(({ file }) => pathOf(file))],
      ['template', listTemplates(store.system, inventory, services)],
      ['secrets', secretSources.flatMap(({ file }) => pathOf(file))],
      ['hosts', listRecordFiles(inventory, workspace.files)],
      ['state', stateOf(workspace.files[0])],
    ],
    ofUpstreams: [
      ['upstream', [...readPaths]],
      ['upstream', upstreamFolders.filter((folder) => store.system.kindOf(folder) !== 'folder')],
      [
        'upstream',
        upstreamFiles.flatMap((path) => stateOf(readDeclarations(store, path).value[0])),
      ],
    ],
  };
}

function hasInventoryName(path: string): boolean {
  return inventoryNames.some((name) => name === basename(path));
}

/** The templates and the files to copy that the services name, and the files that these templates include. */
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

/** The path of the state that the main file of an inventory declares. A state in S3 has none. */
function stateOf(entry: FileDefinitions | undefined): readonly string[] {
  const declaration =
    entry && stateDeclarationOf(entry, startOf({ path: entry.path, name: '', text: '' }));
  return declaration === undefined || declaration.type === 's3' ? [] : [declaration.path];
}

function pathOf(file: Spanned<string> | undefined): readonly string[] {
  return file === undefined ? [] : [resolveDeclared(file)];
}
