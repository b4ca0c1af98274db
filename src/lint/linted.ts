/**
 * `Linted` is the input of the lint rules for a *typed* inventory, which is one in this tool's own format. The
 * functions here look up its parts.
 *
 * It holds the valid inventory as a `Resolution` (its loaded files and resolved hosts), and its *neighbours*: the other
 * known inventories that read the same files, or that are its *consumers* because they use its exports. A definition
 * counts as used if any of them uses it. So a tag in a file that `staging` and `production` both include is not unused
 * if only `production` has hosts with it.
 */
import type { OpenInventory } from '../ansible/layers/open-inventory.js';
import { dirname, join } from 'node:path';
import type {
  FileDefinitions,
  Inventory,
  Service,
  Tag,
  Template,
} from '../inventory/model/inventory.js';
import { listTagGroups } from '../inventory/model/tag-groups.js';
import type { Resolution } from '../inventory/pipeline.js';
import { memo } from '../base/data/memo.js';
import type { Span, Source } from '../base/source/source.js';
import type { Decrypter } from '../ansible/files/files.js';
import type { ProjectInputs } from './inputs.js';
import type { LintSettings } from './settings.js';
import { serviceFiles } from '../inventory/model/service-files.js';
import type { MapNode } from '../formats/yaml/node.js';
import { resolveDeclared } from '../base/source/path-from.js';

/** Related inventories, and whether the list is complete. */
export interface Neighbours {
  readonly resolutions: readonly Resolution[];
  /** True if all consumers were specified, so that anything they do not use can be reported. */
  readonly isComplete: boolean;
  /** True if the search stopped at its limit. All included files then count as shared. */
  readonly isCutShort?: boolean;
  /** Inventories that cannot be read or have errors. They might use anything. */
  readonly broken: readonly string[];
  /** The real paths of this inventory's files that a broken neighbour may also read. */
  readonly shared: ReadonlySet<string>;
}

/** A place where the project relies on a group, such as the `hosts` of a play or `groups['web']` in a task. */
export interface GroupTarget {
  readonly span: Span;
  /** False if the name there is computed, and only may be that of the group. */
  readonly isCertain: boolean;
  /** True if the place is a file in `group_vars`, and nothing else uses the group. */
  readonly isFile?: boolean;
}

/** What the rules can ask about the Ansible project around the inventory. Without it, they check only the inventory. */
export interface ProjectRules {
  /** The levels in `ansible.cfg`. */
  readonly levels: LintSettings;
  /** Where a play targets a group, or a task fills or reads it. Also searches the files of the inventory. */
  readonly findTarget: (group: string, resolution: Resolution) => GroupTarget | undefined;
  /** Whether `group_by` or `add_host` may put a host into a group, or into one of its children. */
  readonly mayFill: (group: string, resolution: Resolution) => boolean;
  /** Decrypts the variables files of the inventory's hosts, for later calls of `openInputs`. */
  readonly decrypt: (resolution: Resolution, keyring: Decrypter) => Promise<void>;
  /** `merged` is the inventory together with the other sources of `ansible.cfg`. */
  readonly openInputs: (resolution: Resolution, merged?: OpenInventory) => ProjectInputs;
}

export interface Linted extends LintedOptions {
  readonly resolution: Resolution;
  /** `resolution`, followed by those of the neighbours. */
  readonly withNeighbours: readonly Resolution[];
  /** Returns a key (real path and offset) that identifies a location across inventories. */
  readonly locationKey: (span: Span) => string;
  /** True for definitions in a file that unknown inventories may read. */
  readonly mayBeUsedElsewhere: (span: Span) => boolean;
}

export interface LintedOptions {
  readonly project?: ProjectRules | undefined;
  readonly neighbours: Neighbours;
  readonly realPath: (path: string) => string;
  /** The text of a file; undefined if it cannot be read. */
  readonly read: (path: string) => string | undefined;
  /** Whether Ansible is set up to read the inventory through the inventory plugin. */
  readonly usesPlugin: () => boolean;
  /** The names of the other sources that Ansible is set up to read together with the inventory. */
  readonly findOtherSources: () => readonly string[];
}

export function lintedOf(resolution: Resolution, options: LintedOptions): Linted {
  const pathOf = pathFinder(options.realPath);
  const locationKey = (span: Span): string => `${pathOf(span)}:${span.start}`;
  const withNeighbours = [resolution, ...options.neighbours.resolutions];
  const mayBeUsedElsewhere = elsewhereFinder(resolution, options);
  return { ...options, resolution, withNeighbours, locationKey, mayBeUsedElsewhere };
}

/** Returns a test for whether `list` gives a definition for this inventory, or for one of its neighbours. */
export function inAnyInventory(
  { withNeighbours, locationKey }: Linted,
  list: (resolution: Resolution) => readonly Span[],
): (definition: Span) => boolean {
  const keys = new Set(withNeighbours.flatMap(list).map(locationKey));
  return (definition) => keys.has(locationKey(definition));
}

/** Returns a predicate that checks whether unknown inventories may read a definition's file. */
export function elsewhereFinder(
  { loaded }: Resolution,
  { neighbours, realPath }: LintedOptions,
): (span: Span) => boolean {
  const pathOf = pathFinder(realPath);
  const entry = realPath(loaded.inventory.path);
  const entryFolder = join(dirname(entry), '/');
  return (span) => {
    const path = pathOf(span);
    if (path === entry) return false;
    // Unless all consumers are known, any file outside the inventory's own folder may be shared.
    return neighbours.shared.has(path) || (!neighbours.isComplete && !path.startsWith(entryFolder));
  };
}

/** The real paths of the files that an inventory consists of. */
export function listRealPaths(
  { loaded }: Resolution,
  realPath: (path: string) => string,
): string[] {
  return loaded.workspace.documents.map(({ source }) => realPath(source.path));
}

/** The names under which an inventory uses the exports of another one, its *upstream*, in the real path `folder`. */
export function listUpstreamsAt(
  { loaded }: Resolution,
  folder: string,
  realPath: (path: string) => string,
): string[] {
  return loaded.inventory.upstreams.flatMap(({ name, directory }) =>
    directory && realPath(resolveDeclared(directory)) === folder ? name : [],
  );
}

/** Returns a memoized function that looks up the real path of a span's file. */
function pathFinder(realPath: (path: string) => string): (span: Span) => string {
  const real = new Map<string, string>();
  return ({ source }) => memo(real, source.path, realPath);
}

/** Returns the inventory that is being linted. */
export function inventoryOf({ resolution }: Linted): Inventory {
  return resolution.loaded.inventory;
}

/** Where a play relies on a group, or may do so. Such a group is never removed. */
export function findGroupTarget(
  { project, resolution }: Linted,
  group: string,
): GroupTarget | undefined {
  return project?.findTarget(group, resolution);
}

/** Like `findGroupTarget`, for all names of a tag's group. A certain target comes first. */
export function findTagTarget(linted: Linted, tag: Tag): GroupTarget | undefined {
  const targets = listTagGroups(tag.name, inventoryOf(linted)).flatMap(
    (group) => findGroupTarget(linted, group) ?? [],
  );
  return targets.find(({ isCertain }) => isCertain) ?? targets[0];
}

/** Whether `group_by` or `add_host` may put a host into the group of a tag. */
export function mayBeJoined({ project, resolution }: Linted, tag: Tag): boolean {
  return listTagGroups(tag.name, resolution.loaded.inventory).some(
    (group) => project?.mayFill(group, resolution) === true,
  );
}

/** What each file of the inventory defines. The files that define one service are not among them. */
export function filesOf({ resolution }: Linted): readonly FileDefinitions[] {
  return resolution.loaded.workspace.files;
}

/** The file that the inventory starts from. */
export function mainSourceOf({ resolution }: Linted): Source | undefined {
  return resolution.loaded.workspace.documents[0]?.source;
}

/** The top-level map of each file. A service file has only the components of one service. */
export function listRoots(
  linted: Linted,
): { readonly root: MapNode; readonly isServiceFile: boolean }[] {
  const inventoryFiles = new Set(filesOf(linted).map(({ path }) => path));
  return linted.resolution.loaded.workspace.documents.flatMap(({ root, source }) =>
    root?.kind === 'map' ? { root, isServiceFile: !inventoryFiles.has(source.path) } : [],
  );
}

/** The services that hosts get, including disabled hosts. A service may occur several times. */
export function listServicesOfHosts({ resolved }: Resolution): Service[] {
  const lists = new Set((resolved.withDisabled ?? resolved).hosts.map(({ services }) => services));
  return [...lists].flat().map(({ service }) => service);
}

/** The templates of all services, whether inline or in a file. */
export function listServiceTemplates(linted: Linted): Template[] {
  return [...inventoryOf(linted).services.values()]
    .flatMap(({ components }) => serviceFiles(components))
    .flatMap(({ config }) => config.template ?? []);
}

/** Whether the inventory has hosts. Without any, every definition would look unused. */
export function hasHosts({ resolution }: Linted): boolean {
  return resolution.resolved.hosts.length > 0;
}
