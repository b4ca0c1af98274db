/** Finds every definition of the variables that move, and ranks them as Ansible does today. */
import { dirname } from 'node:path';
import type { OpenInventory } from '../../../ansible/layers/open-inventory.js';
import type { PlaySettings } from '../../../ansible/vars-files/play-settings.js';
import { openPlayFolders } from '../../../ansible/vars-files/precedence.js';
import { decryptVarsFile } from '../../../ansible/vars-files/decrypt-vars-file.js';
import { rankAllGroups } from '../../../inventory/vars-files/group-ranks.js';
import { readVarsFile } from '../../../inventory/vars-files/read-vars-file.js';
import { openVarsFolders, type VarsFolder } from '../../../inventory/vars-files/vars-folder.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import type { Keyring } from '../../../formats/vault/keyring.js';
import { entriesOf } from '../../../formats/yaml/look-up.js';
import type { Entry, MapNode } from '../../../formats/yaml/node.js';
import type { HostDefinition, Inventory } from '../../../inventory/model/inventory.js';
import { listTagEntries } from '../../../inventory/model/tag-entries.js';
import { indexTagsByGroup } from '../../../inventory/model/tag-groups.js';
import type { VarsFile } from '../../../inventory/resolve/host-files.js';

/** Whose `vars` a definition belongs in. A `group` is no tag, and so has none. */
export interface Holder {
  readonly kind: 'inventory' | 'tag' | 'host' | 'group';
  readonly name: string;
}

/** A variables file, and the folder in which Ansible finds it. */
export interface FolderFile extends VarsFile {
  readonly path: string;
  readonly folder: VarsFolder;
}

/** A place that can set variables. `vars` are in the inventory already. */
export type Place = { readonly holder: Holder; readonly vars: MapNode } & (
  | { readonly kind: 'file'; readonly file: FolderFile }
  | { readonly kind: 'defaults' }
  | { readonly kind: 'vars'; readonly isForRange: boolean }
);

export interface Definition {
  readonly entry: Entry;
  readonly place: Place;
}

export const everyHost: Holder = { kind: 'inventory', name: 'all' };

export function describeHolder({ kind, name }: Holder): string {
  return kind === 'inventory' ? 'the inventory' : `${kind} \`${name}\``;
}

/** Reads all files of `group_vars` and `host_vars` in `parents`, and decrypts those that a password opens. */
export async function readFolderFiles(
  { files }: OpenInventory,
  parents: readonly string[],
  { extensions, sops }: PlaySettings,
  openKeyring: () => Keyring,
): Promise<readonly FolderFile[]> {
  const listed = new Map<string, FolderFile>();
  for (const folder of openVarsFolders(files.system, parents, extensions, sops))
    for (const owner of new Set(folder.entries.flatMap((name) => [folder.findOwner(name), name])))
      for (const path of folder.findFiles(owner)) {
        if (listed.has(path)) continue;
        const read = readVarsFile(files, { kind: folder.kind, owner, path });
        const file = read.isEncrypted ? await decryptVarsFile(files, read, openKeyring()) : read;
        listed.set(path, { ...file, path, folder });
      }
  return [...listed.values()];
}

/** The places that Ansible loads for the groups and hosts of the inventory, lowest first. */
export function rankPlaces(
  open: OpenInventory,
  inventory: Inventory,
  settings: PlaySettings,
  folderFiles: readonly FolderFile[],
): readonly Place[] {
  const { system } = open.files;
  const groups = rankAllGroups(open.listGroups());
  const hosts = (inventory.allHosts ?? inventory.hosts).map(({ name }) => name);
  const folders = openPlayFolders(system, settings);
  const locate = (path: string, folder: string): string =>
    system.realPath(folder) + path.slice(folder.length);
  const byPath = new Map(folderFiles.map((file) => [locate(file.path, file.folder.path), file]));
  const toPlaces = ({ path }: { readonly path: string }): readonly Place[] => {
    const folder = folders.all.find((candidate) => path.startsWith(`${candidate.path}/`));
    const file = byPath.get(locate(path, folder?.path ?? dirname(path)));
    return file ? [{ kind: 'file', file, vars: file.vars, holder: findHolder(file) }] : [];
  };
  const findGroupHolder = (name: string): Holder => {
    const tag = indexTagsByGroup(inventory).get(name);
    if (tag !== undefined) return { kind: 'tag', name: tag.name };
    return name === 'all' ? everyHost : { kind: 'group', name };
  };
  const findHolder = ({ kind, owner }: VarsFile): Holder =>
    kind === 'host_vars' ? { kind: 'host', name: owner } : findGroupHolder(owner);
  // No host has the empty name, so its plan has the files of the groups alone.
  const shared = (folders.planHosts([''], () => groups).get('')?.stages ?? []).flatMap((stage) => {
    if (stage === 'all') return inventory.defaults.map((vars) => asDefaults(everyHost, vars));
    if (stage === 'host') return listVarsPlaces(inventory);
    if (stage !== 'groups') return stage.flat().flatMap(toPlaces);
    const holders = groupedBy(
      groups.map(({ name }) => findGroupHolder(name)),
      describeHolder,
    );
    return [...holders.values()].flatMap(([holder]) => listDefaults(inventory, holder));
  });
  const ofHosts = [...folders.planHosts(hosts, () => []).values()]
    .flatMap(({ stages }) => stages.flatMap((stage) => (typeof stage === 'string' ? [] : stage)))
    .flat()
    .filter(({ kind }) => kind === 'host_vars');
  return [...shared, ...ofHosts.flatMap(toPlaces)];
}

/** The files that are not among the places. */
export function listUnplaced(
  files: readonly FolderFile[],
  places: readonly Place[],
): readonly FolderFile[] {
  const placed = new Set(places.flatMap((place) => (place.kind === 'file' ? place.file : [])));
  return files.filter((file) => !placed.has(file));
}

export function listDefinitions(places: readonly Place[], name: string): readonly Definition[] {
  return places.flatMap((place) =>
    entriesOf(place.vars).flatMap((entry) => (entry.key === name ? { entry, place } : [])),
  );
}

function asDefaults(holder: Holder, vars: MapNode): Place {
  return { kind: 'defaults', holder, vars };
}

function listDefaults({ tags, ungrouped }: Inventory, holder: Holder): readonly Place[] {
  const tag = holder.name === 'ungrouped' ? ungrouped : tags.get(holder.name);
  return (tag === undefined ? [] : listTagEntries(tag)).flatMap(({ defaults }) =>
    defaults ? asDefaults(holder, defaults) : [],
  );
}

function listVarsPlaces({ vars, tags, hosts, allHosts = hosts }: Inventory): readonly Place[] {
  const toPlace = (holder: Holder, map: MapNode | undefined, isForRange = false): Place[] =>
    map ? [{ kind: 'vars', holder, vars: map, isForRange }] : [];
  const listEntries = (definition: HostDefinition): readonly HostDefinition[] =>
    definition.amended ? [definition.amended.original, ...definition.amended.by] : [definition];
  return [
    ...vars.flatMap((map) => toPlace(everyHost, map)),
    ...[...tags.values()]
      .sort((a, b) => a.order - b.order)
      .flatMap(listTagEntries)
      .flatMap((tag) => toPlace({ kind: 'tag', name: tag.name }, tag.vars)),
    ...allHosts.flatMap(({ name, definition }) =>
      listEntries(definition).flatMap((entry) =>
        toPlace({ kind: 'host', name }, entry.vars, entry.name.name !== name || !!entry.record),
      ),
    ),
  ];
}
