/** Compares each variable in `group_vars` and `host_vars` with what the inventory gives the same hosts. */
import { nowhere, type Source, spanOf } from '../../base/source/source.js';
import { findEntry, type Entry, type Node } from '../../formats/yaml/node.js';
import { foldValue } from '../../ansible/layers/fold.js';
import { findNeeded, isSameWithout } from '../../ansible/layers/removal.js';
import { findGroupVariables } from '../../inventory/resolve/group-variables.js';
import { oncePerObject, memo } from '../../base/data/memo.js';
import type { System } from '../../base/platform/system.js';
import { type FileLayer, listFiles } from '../../inventory/resolve/host-files.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { identical } from '../../inventory/resolve/unify.js';
import { controllerNames } from '../../base/text/ansible-names.js';
import type { GroupRelations } from '../../analysis/vars-use/other-uses.js';
import { listTagGroups } from '../../inventory/model/tag-groups.js';
import { listVaultTexts } from '../../analysis/vars-use/vault-copies.js';

export interface FileValue {
  readonly file: FileLayer;
  readonly entry: Entry;
  /** As the file spells it. */
  readonly name: string;
  /** All hosts that read the file. */
  readonly hosts: string[];
  /** The hosts for which the inventory overrides it. */
  readonly losesFor: string[];
  /** The hosts for which it overrides the inventory. */
  readonly winsFor: string[];
  /** The names of the inventory's files that set the variable for these hosts. */
  readonly places: Set<string>;
  /** Whether the file is encrypted, and the inventory sets the variable to vault text at the same level. */
  hasVaultCopy: boolean;
  /** Whether the implicit `localhost` is the only host that still gets the value. */
  reachesOnlyLocalhost: boolean;
  /** Whether the inventory has this value, or the one from a file that overrides it, for all hosts. */
  isRepeated: boolean;
  /** Whether no host would notice its removal, whichever of the other such values are removed too. */
  isRemovable: boolean;
  /** Whether only the implicit `localhost` would notice. */
  isForLocalhost: boolean;
  /**
   * Whether the inventory sets the variable too, and the narrower place always wins, as in any Ansible project:
   * a host or a child tag over `group_vars`, and `host_vars` over a tag. Such a value is in its right place.
   */
  isRefined: boolean;
}

/**
 * `hasOtherUse` is true for a file that also matters to other hosts, or in another place of the order.
 * `contains` is true if every member of the second group is also one of the first.
 */
export function compareFileValues(
  system: System,
  view: ResolvedInventory,
  hasOtherUse: (file: FileLayer) => boolean,
  contains: GroupRelations['contains'],
): readonly FileValue[] {
  const values = new Map<string, FileValue>();
  const realPath = oncePerObject(({ path }: Source) => system.realPath(path));
  // Several links may lead to one file, and all of them lose a value that is removed there.
  const identify = ({ source, key }: Entry): string => `${realPath(source)}\n${key}`;
  const isRival = rivalTester(view, contains);
  const contested = new Set<FileValue>();
  for (const { host, files } of view.hosts) {
    const layers = files?.listLayers() ?? [];
    for (const file of listFiles(files))
      for (const entry of file.vars.entries) {
        const name = files?.names.get(entry.key) ?? entry.key;
        const value = memo(values, identify(entry), () => createFileValue(file, entry, name));
        value.hosts.push(host.name);
        compare(value, host.name, layers, file);
        if (listInventoryLayers(layers, entry.key).some((layer) => isRival(layer, file)))
          contested.add(value);
      }
  }
  const ofLocalhost = listLocalhostLayers(view);
  const copied = new Set(
    [...values.values()].filter((value) => value.hasVaultCopy).map(({ file }) => file),
  );
  for (const value of values.values()) {
    const { file, losesFor, hosts } = value;
    value.isRefined = isRefined(value, contested);
    // An encrypted file that no import has copied is the home of its secrets.
    const isKept = file.isEncrypted && !copied.has(file);
    const isLost = losesFor.length === hosts.length;
    value.isRemovable = !isKept && (value.isRepeated || isLost) && !hasOtherUse(file);
    value.reachesOnlyLocalhost = isLost && ofLocalhost.includes(file) && !hasOtherUse(file);
  }
  const keepNeeded = (layers: readonly Layer[]): readonly FileValue[] => {
    const isRemovable = (entry: Entry): boolean =>
      values.get(identify(entry))?.isRemovable === true;
    const needed = findNeeded(layers, isRemovable).flatMap(
      (entry) => values.get(identify(entry)) ?? [],
    );
    for (const value of needed) value.isRemovable = false;
    return needed;
  };
  for (const { files } of view.hosts) keepNeeded(files?.listLayers() ?? []);
  for (const value of keepNeeded(ofLocalhost)) value.isForLocalhost = true;
  return [...values.values()];
}

/** `group_vars` win over the inventory only with `variables: groups`, which is always worth a finding. */
function isRefined(value: FileValue, contested: ReadonlySet<FileValue>): boolean {
  const { file, places, winsFor } = value;
  return (
    !contested.has(value) && places.size > 0 && (file.kind === 'host_vars' || winsFor.length === 0)
  );
}

function createFileValue(file: FileLayer, entry: Entry, name: string): FileValue {
  const verdict = {
    isRepeated: true,
    isRemovable: false,
    isForLocalhost: false,
    isRefined: false,
    hasVaultCopy: false,
    reachesOnlyLocalhost: false,
  };
  return { file, entry, name, hosts: [], losesFor: [], winsFor: [], places: new Set(), ...verdict };
}

/** The layers of the typed inventory that set the variable. */
function listInventoryLayers(layers: readonly Layer[], key: string): readonly Layer[] {
  return layers.filter(({ combines, vars }) => combines === undefined && findEntry(vars, key));
}

/**
 * Returns a function that tells whether a layer of the inventory competes with a file. With `host_vars`, the host's
 * own layers do. With `group_vars`, all layers do that are not narrower than the group.
 */
function rivalTester(
  { inventory }: ResolvedInventory,
  contains: GroupRelations['contains'],
): (layer: Layer, file: FileLayer) => boolean {
  return ({ kind, name = '' }, { kind: fileKind, owner }) => {
    const isOfHost = kind === 'host' || kind === 'transport';
    // An import writes the values of `ungrouped` to its hosts.
    if (fileKind === 'host_vars' || owner === 'ungrouped')
      return isOfHost || fileKind === 'group_vars';
    if (kind !== 'tag' && kind !== 'tag_transport') return !isOfHost;
    const groups = listTagGroups(name, inventory);
    return groups.includes(owner) || !groups.some((group) => contains(owner, group));
  };
}

function compare(value: FileValue, host: string, layers: readonly Layer[], file: Layer): void {
  const { key } = value.entry;
  const inventoryLayers = listInventoryLayers(layers, key);
  const [listed, top] = [foldValue(inventoryLayers, key), inventoryLayers.at(-1)];
  const position = layers.indexOf(file);
  const candidates = [listed, ...inventoryLayers.map(({ vars }) => findEntry(vars, key)?.value)];
  const isInInventory = ({ vars }: Layer): boolean =>
    candidates.some((candidate) => isPartOf(findEntry(vars, key)?.value, candidate));
  value.isRepeated &&= layers
    .slice(position)
    .some((layer) => layer.combines && isInInventory(layer));
  if (listed === undefined || top === undefined) return;
  value.places.add((findEntry(top.vars, key) ?? listed).source.name);
  value.hasVaultCopy ||=
    value.file.isEncrypted && inventoryLayers.some((layer) => holdsVaultCopy(layer, value));
  if (layers.indexOf(top) < position) value.winsFor.push(host);
  else if (isSameWithout(layers, key, [file])) value.losesFor.push(host);
}

/** An import writes the secrets of a host to that host, those of a group to a tag, and those of `all` to `vars`. */
function holdsVaultCopy({ kind, vars }: Layer, { file, entry }: FileValue): boolean {
  const ofGroup = file.owner === 'all' ? 'inventory' : 'tag';
  const level = file.kind === 'host_vars' || file.owner === 'ungrouped' ? 'host' : ofGroup;
  const copy = findEntry(vars, entry.key);
  return kind === level && copy !== undefined && listVaultTexts(copy.value).length > 0;
}

/** Whether `value` equals `container` or, for maps, is a subset of it. */
function isPartOf(value: Node | undefined, container: Node | undefined): boolean {
  if (value === undefined || container === undefined) return false;
  if (value.kind !== 'map' || container.kind !== 'map') return identical(value, container);
  return value.entries.every(({ key, value: part }) =>
    isPartOf(part, findEntry(container, key)?.value),
  );
}

/** Unless the inventory lists it, `localhost` gets only the variables of the group `all`. */
function listLocalhostLayers(view: ResolvedInventory): readonly Layer[] {
  const { inventory, hosts, listed = view } = view;
  const files = hosts.find((host) => host.files)?.files;
  if (files === undefined || hosts.some(({ host }) => controllerNames.has(host.name))) return [];
  const values = inventory.ansible.groupVariables && findGroupVariables(listed).get('all');
  const entries = [...files.names].flatMap(([key, name]) => {
    const value = values?.get(name);
    return value === undefined ? [] : { ...spanOf(value), key, value };
  });
  const vars = { ...nowhere, kind: 'map', entries } as const;
  return [
    { kind: 'inventory', name: undefined, order: undefined, vars },
    ...listFiles(files).filter(({ name }) => name === 'all'),
  ];
}
