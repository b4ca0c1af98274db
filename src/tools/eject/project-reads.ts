/** What the project around a typed inventory means for `eject`: its playbooks, its other sources, and what it reads. */
import { basename, dirname, join } from 'node:path';
import { findWrittenUses, isCertain, isUsed } from '../../analysis/search/uses.js';
import { fileStart } from '../../ansible/ask/log-diagnostics.js';
import type { AnsibleSettings } from '../../ansible/ask/settings.js';
import { findSourceFiles } from '../../ansible/ask/source-files.js';
import { isReadInFolder, readIgnoredNames } from '../../ansible/environments/source-folders.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { varsKinds } from '../../inventory/vars-files/vars-folder.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { displayName } from '../../base/source/display-name.js';
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import { agreeing, someNames } from '../../base/text/some-names.js';
import { settings } from '../../formats/ansible-config/settings.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Inventory } from '../../inventory/model/inventory.js';
import { looksLikeDerivedPath } from '../../inventory/resolve/control-path.js';
import { listPlayFolders, openProjects } from '../import/play-folders.js';
import { listJoinable } from '../import/play-values.js';
import { listLeaves, listTexts } from './values.js';
import type { WriteInput } from './write/write-files.js';

type WrittenValues = Pick<WriteInput, 'placement' | 'definitions'>;

function projectsOf({ files, path }: OpenInventory): readonly Project[] {
  return openProjects(files, [path]);
}

/** The folders whose variables files plays get. Without `--playbook-dir`, they are the usual one, and each with playbooks and such files. */
export function listPlaybookFolders(
  inventory: OpenInventory,
  playbookDir: string | undefined,
): readonly [string, ...string[]] {
  const { system } = inventory.files;
  const main = inventory.readSettings(playbookDir).playbookFolder ?? system.cwd;
  if (playbookDir !== undefined) return [main];
  const hasVariables = (folder: string): boolean =>
    varsKinds.some((kind) => system.kindOf(join(folder, kind)) === 'folder');
  const others = listPlayFolders(projectsOf(inventory), [inventory.path])
    .map(({ path }) => path)
    .filter((path) => path !== system.realPath(main) && hasVariables(path));
  return [main, ...new Set(others)];
}

/** The files that Ansible's `inventory` setting loads together with the typed inventory, also from a folder. */
export function listOtherSources(
  { files, path, sourceFiles }: OpenInventory,
  ansible: AnsibleSettings,
): readonly string[] {
  const { system } = files;
  const configured = files.config().get(settings.DEFAULT_HOST_LIST)?.value ?? [];
  const { read } = findSourceFiles(system, configured, ansible);
  const typedFiles = new Set(sourceFiles.map((source) => system.realPath(source.path)));
  return read.some((source) => system.realPath(source) === system.realPath(path))
    ? read.filter((source) => !typedFiles.has(system.realPath(source)))
    : [];
}

/** The folder in Ansible's `inventory` setting through which it reads the file at `path`, or will once that exists. */
export function findConfiguredFolder({ files }: OpenInventory, path: string): string | undefined {
  const { system } = files;
  const ignored = readIgnoredNames(files.config());
  const realPath = join(system.realPath(dirname(path)), basename(path));
  const leadsTo = (folder: string, file: string): boolean =>
    isWithin(folder, file) &&
    relativePath(folder, file)
      .split('/')
      .every((name) => isReadInFolder(name, ignored));
  return (files.config().get(settings.DEFAULT_HOST_LIST)?.value ?? [])
    .filter((source) => system.kindOf(source) === 'folder')
    .find((folder) => leadsTo(folder, path) || leadsTo(system.realPath(folder), realPath));
}

/** The groups into which a task with `group_by` can put the hosts of the inventory. */
export function listJoinableGroups(inventory: OpenInventory): ReadonlySet<string> {
  const folders = listPlayFolders(projectsOf(inventory), [inventory.path]);
  return new Set(folders.flatMap((folder) => listJoinable(folder, inventory, ['group_by'])));
}

/** Our variables that the services, the secret sources or the project read. The others are not written. */
export function findOwnNames(
  inventory: OpenInventory,
  { services, secretSources }: Inventory,
): ReadonlySet<string> {
  const isRead = (name: string): boolean =>
    projectsOf(inventory).some((project) => isUsed(project, name, inventory.sourceFiles));
  return new Set([
    ...(secretSources.size > 0 ? ['inventory_secret_sources'] : []),
    ...(services.size > 0 || isRead('inventory_services') ? ['inventory_services'] : []),
    ...(isRead('inventory_tags') ? ['inventory_tags'] : []),
  ]);
}

/** Warns about the values and the files of the project that depend on where the typed inventory is. The result is in `folder`. */
export function findOldFolderUses(
  inventory: OpenInventory,
  written: WrittenValues,
  folder: string,
): Diagnostic[] {
  const { system } = inventory.files;
  const isBeside = system.realPath(folder) === system.realPath(dirname(inventory.path));
  const locationVariables = isBeside ? ['inventory_file'] : ['inventory_dir', 'inventory_file'];
  const variables = listVariables(written);
  const warn = (
    names: readonly string[],
    verbs: [string, string],
    rest: string,
    help: string,
  ): Diagnostic[] => {
    if (names.length === 0) return [];
    const message = `${someNames(names)} ${agreeing(names, ...verbs)} ${rest}`;
    return [diagnostic('eject/play-differs', fileStart(system, inventory.path), message, { help })];
  };
  const typedFiles = new Set(inventory.sourceFiles.map(({ path }) => system.realPath(path)));
  const ofLocation = locationVariables.flatMap((name) => {
    const word = new RegExp(`\\b${name}\\b`);
    const reads = (text: string): boolean => word.test(text) && !looksLikeDerivedPath(text);
    const readers = [
      ...variables.filter(([, value]) => listTexts(value).some(reads)).map(([key]) => key),
      ...projectsOf(inventory)
        .flatMap((project) => findWrittenUses(project, name).filter(isCertain))
        .filter(({ span }) => !typedFiles.has(system.realPath(span.source.path)))
        .map(({ span }) => span.source.name),
    ];
    const rest = `\`${name}\`, which will lead to the new ${isBeside ? 'file' : 'folder'}`;
    return warn(readers, ['uses', 'use'], rest, 'move what they refer to, or correct them');
  });
  const folders = inventory.sourceFiles.map(({ path }) => dirname(path));
  const withPaths = variables
    .filter(([, value]) => listLeaves(value).some((leaf) => isMadeAbsolute(leaf, folders)))
    .map(([name]) => name);
  const home = displayName(system, dirname(inventory.path)) || '.';
  return [
    ...ofLocation,
    ...warn(
      withPaths,
      ['has', 'have'],
      `absolute paths that were relative to the typed inventory in \`${home}\``,
      'keep those files where they are, and correct the paths for any other checkout',
    ),
  ];
}

/** Each distinct value that is written, with the name of its variable. */
function listVariables({ placement, definitions }: WrittenValues): (readonly [string, Node])[] {
  const placed = [...placement.groups.values(), ...placement.hosts.values()].flatMap((values) =>
    [...values].map(([name, { value }]) => [value, name] as const),
  );
  // The first variable of a service has the name without a digest.
  const ofServices = [...definitions.values()].flatMap((values) => [...values].slice(0, 1));
  return [...[...new Map(placed)].map(([value, name]) => [name, value] as const), ...ofServices];
}

/** Whether the program has made this path absolute, as it does with a key file or the template of a service. */
function isMadeAbsolute(leaf: Node, folders: readonly string[]): boolean {
  if ((leaf.kind !== 'string' && leaf.kind !== 'unsafe') || !leaf.value.startsWith('/'))
    return false;
  const written = leaf.source.text.slice(leaf.start, leaf.end);
  const isFromRelative = /^["']?\.\.?\//.test(written);
  return (
    isFromRelative ||
    (!written.includes(leaf.value) && folders.some((folder) => isWithin(folder, leaf.value)))
  );
}
