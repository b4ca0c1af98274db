/**
 * What a command works on. A typed inventory provides it here, and an inventory in Ansible's own
 * formats in `ordinary/load-ordinary.ts`. `play-view.ts` adds the variables files to either.
 */
import { once } from '../../base/data/memo.js';
import {
  inFileOrder,
  withoutRepeats,
  type Diagnostic,
  type Outcome,
} from '../../base/diagnostics/diagnostic.js';
import type { Source, Span } from '../../base/source/source.js';
import type { Document } from '../../formats/yaml/node.js';
import type { VarsFile, HostFiles, HostStages } from '../../inventory/resolve/host-files.js';
import type { Layer, RankedGroup } from '../../inventory/resolve/layer.js';
import type { ResolvedInventory, ResolvedHost } from '../../inventory/resolve/resolved-host.js';
import { type Selection, everything } from '../../inventory/resolve/select.js';
import { type LoadedInventory, inReadingOrder, resolveHosts } from '../../inventory/pipeline.js';
import type { ExportOrigin } from '../../inventory/upstream/export-origins.js';
import { buildGroups } from '../../inventory/resolve/groups.js';
import { renameGroups } from '../output/rename-groups.js';
import { type CarriedVariables, carriedVariables } from '../output/host-carriers.js';
import {
  type PlaySettings,
  readPlaySettings,
  withPlaybookFolder,
} from '../vars-files/play-settings.js';
import {
  rankAllGroups,
  rankGroups,
  rankOfAll,
  type GroupLinks,
} from '../../inventory/vars-files/group-ranks.js';
import { openGroupLayers, type GroupLayers } from './group-layers.js';
import { splitLayers } from './split-layers.js';
import type { UnknownHosts } from './unknown-hosts.js';
import type { Files } from '../files/files.js';
import { indexSecondNames } from '../../inventory/model/tag-groups.js';
import { hasInlineVariables } from '../../inventory/model/has-defaults.js';

export interface OpenInventory {
  readonly format: 'typed' | 'ansible';
  /** Where its files are: on this machine, or in a revision. */
  readonly files: Files;
  /** Undefined unless `format` is `typed`. */
  readonly loaded?: LoadedInventory | undefined;
  /** The typed inventory, or else the first source. */
  readonly path: string;
  /** The files that define its hosts and groups, in the order in which they were read. */
  readonly sourceFiles: readonly Source[];
  /** False if loading has found an error. A source that was not read is none. */
  readonly isSound: boolean;
  /** Warnings about what was not run or read, and may have changed any value. */
  readonly warnings: readonly Diagnostic[];
  /**
   * One error for each source that is missing or was not run. The inventory has what is certain
   * without them. They are not among the diagnostics of loading, and no gate may pass with one.
   */
  readonly unreadSources: readonly Diagnostic[];
  /** Set if stand-ins take the place of some sources, which are then not among the unread ones. */
  readonly unknownHosts?: UnknownHosts | undefined;
  /** Set if Ansible merges a typed inventory with other sources. The other members then describe the result. */
  readonly merged?: MergedSources;
  /** The paths of the typed inventories that Ansible reads after this one. They are not merged. */
  readonly laterTyped?: readonly string[];
  /** The scripts and plugins beside a typed inventory that were not run, and whether Ansible reads them after it. */
  readonly notRun?: readonly { readonly error: Diagnostic; readonly isLater: boolean }[];
  /** Set if the question is about the `localhost` that Ansible makes up. It is not among the hosts. */
  readonly implicitHost?: string;
  /** The variables files that have been read so far, by path. */
  readonly varsFiles: Map<string, VarsFile>;
  /**
   * Present if Ansible has confirmed the values of some hosts only. Those of the others lack what is
   * in a file that Ansible can read and we cannot.
   */
  readonly loadWhole?: (() => Promise<OpenInventory>) | undefined;
  select(selection: Selection): Outcome<ResolvedInventory>;
  /** The names of all hosts, whatever is selected. */
  listHosts(): readonly string[];
  /** All groups, whatever is selected. */
  listGroups(): readonly GroupLinks[];
  /** `playbookDir` is the folder of the playbook, if it is known. */
  readSettings(playbookDir: string | undefined): PlaySettings;
  /** What the inventory itself sets on a group, lowest first. Equal calls return the same layers. */
  listGroupLayers(group: RankedGroup, settings: PlaySettings): readonly Layer[];
  /** Set with `defaults` or `group_variables`: the part of those layers that can change a host which the inventory lists in the group. */
  readonly listLayersForMembers?: GroupLayers['listForMembers'] | undefined;
  /** The variables of a host that reach it through a carrier group, each with that group. */
  findCarried: CarriedVariables;
  /** What the inventory itself sets on a host. */
  listHostLayers(host: ResolvedHost, files: HostFiles): HostStages;
}

interface MergedSources {
  /** The files of the other sources. */
  readonly sourceFiles: readonly Source[];
  /** Undefined if the other sources set nothing on the host. Equal calls return the same layers. */
  listHostLayers(host: string): OtherLayers | undefined;
}

/** Lowest first. They stand below and above what the typed inventory sets on a host, and above all files. */
export type OtherLayers = Readonly<Record<'below' | 'above' | 'last', readonly Layer[]>>;

interface TypedOptions {
  /** All hosts, if the caller has resolved them already. */
  readonly whole?: ResolvedInventory | undefined;
  readonly settings?: PlaySettings;
}

export function openTyped(
  files: Files,
  loaded: LoadedInventory,
  { whole, settings }: TypedOptions = {},
): OpenInventory {
  const { inventory } = loaded;
  const { system } = files;
  const readSettings = once(
    () => settings ?? readPlaySettings(system, [inventory.path], undefined, files.config()),
  );
  const withGroupNames = (outcome: Outcome<ResolvedInventory>): Outcome<ResolvedInventory> =>
    (inventory.ansible.groupNames === 'verbatim' || indexSecondNames(inventory).size > 0) &&
    readSettings().renamesGroups
      ? { ...outcome, value: { ...outcome.value, hasRenamedGroups: true } }
      : outcome;
  const resolveAll = once(() =>
    withGroupNames(
      whole === undefined ? resolveHosts(loaded, everything) : { value: whole, diagnostics: [] },
    ),
  );
  const carried = once(() => carriedVariables(resolveAll().value));
  const groupLayers = hasInlineVariables(inventory)
    ? openGroupLayers(() => resolveAll().value)
    : undefined;
  return {
    format: 'typed',
    files,
    loaded,
    path: inventory.path,
    sourceFiles: loaded.workspace.documents.map(({ source }) => source),
    isSound: loaded.sound,
    warnings: [],
    unreadSources: [],
    varsFiles: new Map(),
    select: (selection) =>
      selection === everything ? resolveAll() : withGroupNames(resolveHosts(loaded, selection)),
    listHosts: once(() => inventory.hosts.map(({ name }) => name)),
    listGroups: once(() => {
      const { value } = resolveAll();
      return value.hasRenamedGroups === true
        ? renameGroups(buildGroups(value))
        : buildGroups(value);
    }),
    readSettings: (playbookDir) => withPlaybookFolder(system, readSettings(), playbookDir),
    listGroupLayers: (group, playSettings) => groupLayers?.listAll(group, playSettings) ?? [],
    listLayersForMembers: groupLayers?.listForMembers,
    findCarried: (host) =>
      (inventory.ansible.variables === 'hosts' ? undefined : carried()(host)) ?? new Map(),
    listHostLayers: (host, own) => splitLayers(host, own, inventory),
  };
}

/** In the order in which the files were read, each once, and without the secrets of a typed inventory. */
export function sortDiagnostics(
  { loaded, sourceFiles }: OpenInventory,
  diagnostics: readonly Diagnostic[],
): readonly Diagnostic[] {
  if (loaded !== undefined) return inReadingOrder(loaded, diagnostics);
  const paths = sourceFiles.map(({ path }) => path);
  return withoutRepeats(inFileOrder(diagnostics, paths));
}

/** The ordinary source files: all of them, or those beside a typed inventory. */
export function listOrdinaryFiles({
  format,
  merged,
  sourceFiles,
}: OpenInventory): readonly Source[] {
  return format === 'typed' ? (merged?.sourceFiles ?? []) : sourceFiles;
}

/**
 * The paths of the files that Ansible reads as inventories. Of a typed one, it sees only the main file.
 * Empty if the sources are in several folders, since the settings may then list some that were not read.
 */
export function listInventoryPaths(inventory: OpenInventory): readonly string[] {
  if (new Set(inventory.readSettings(undefined).inventoryFolders).size > 1) return [];
  const others = listOrdinaryFiles(inventory).map(({ path }) => path);
  return inventory.format === 'typed' ? [inventory.path, ...others] : others;
}

/** The parsed files of a typed inventory. Ansible has parsed the other sources, so these have only their text. */
export function listDocuments(inventory: OpenInventory): readonly Document[] {
  const others = listOrdinaryFiles(inventory);
  return [
    ...(inventory.loaded?.workspace.documents ?? []),
    ...others.map((source) => ({ source, root: undefined, usesMarkers: false })),
  ];
}

/** What the inventory itself sets on each of its groups, including `all`. Lowest first. */
export function listAllGroupLayers(inventory: OpenInventory): readonly Layer[] {
  const settings = inventory.readSettings(undefined);
  return [rankOfAll, ...rankAllGroups(inventory.listGroups())].flatMap((group) =>
    inventory.listGroupLayers(group, settings),
  );
}

/** What the inventory itself gives a host that a play creates in these groups. Lowest first. */
export function listLayersOfAddedHost(
  inventory: OpenInventory,
  groups: readonly string[],
): readonly Layer[] {
  const settings = inventory.readSettings(undefined);
  const ranked = rankGroups(inventory.listGroups(), () => groups)('');
  return [rankOfAll, ...ranked].flatMap((group) => inventory.listGroupLayers(group, settings));
}

/** Where the values of references to upstreams come from. Only a typed inventory has any. */
export function findOrigins({
  loaded,
}: OpenInventory): ((span: Span) => readonly ExportOrigin[]) | undefined {
  return loaded?.workspace.upstreams?.originsAt;
}
