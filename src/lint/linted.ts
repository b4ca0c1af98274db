/**
 * The input of lint rules: a valid inventory, and the known inventories that read the same files or
 * use its exports. A definition counts as used if any of them uses it.
 */
import type { OpenInventory } from '../ansible/layers/open-inventory.js';
import { dirname, join } from 'node:path';
import type { FileDefinitions, Inventory, Service, Tag } from '../inventory/model/inventory.js';
import { listTagGroups } from '../inventory/model/tag-groups.js';
import type { Resolution } from '../inventory/pipeline.js';
import { memo } from '../base/data/memo.js';
import type { Span } from '../base/source/source.js';
import type { Decrypter } from '../ansible/files/files.js';
import type { ProjectInputs } from './inputs.js';
import type { LintSettings } from './settings.js';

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

export interface GroupTarget {
  readonly span: Span;
  /** False if a computed name may give the group. */
  readonly isCertain: boolean;
  /** True if only a file in `group_vars` is there for the group. */
  readonly isFile?: boolean;
}

/** What the command adds to the rules that the editor runs too. */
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

export interface Linted {
  readonly project?: ProjectRules | undefined;
  readonly resolution: Resolution;
  readonly neighbours: Neighbours;
  /** Returns a key (real path and offset) that identifies a location across inventories. */
  readonly locationKey: (span: Span) => string;
  readonly realPath: (path: string) => string;
  /** The text of a file; undefined if it cannot be read. */
  readonly read: (path: string) => string | undefined;
  readonly usesPlugin: LintedOptions['usesPlugin'];
  readonly findOtherSources: LintedOptions['findOtherSources'];
  /** The location keys of the tags and services that any known inventory uses. */
  readonly used: ReadonlySet<string>;
  /** True for definitions in a file that unknown inventories may read. */
  readonly mayBeUsedElsewhere: (span: Span) => boolean;
}

export interface LintedOptions {
  readonly project?: ProjectRules | undefined;
  readonly neighbours: Neighbours;
  readonly realPath: (path: string) => string;
  readonly read: (path: string) => string | undefined;
  /** Whether Ansible is set up to read the inventory through the inventory plugin. */
  readonly usesPlugin: () => boolean;
  /** The names of the other sources that Ansible is set up to read together with the inventory. */
  readonly findOtherSources: () => readonly string[];
}

export function lintedOf(
  resolution: Resolution,
  { neighbours, realPath, read, usesPlugin, findOtherSources, project }: LintedOptions,
): Linted {
  const pathOf = pathFinder(realPath);
  const locationKey = (span: Span): string => `${pathOf(span)}:${span.start}`;
  const used = new Set<string>();
  for (const inventory of [resolution, ...neighbours.resolutions])
    for (const span of usedDefinitions(inventory)) used.add(locationKey(span));
  return {
    resolution,
    neighbours,
    locationKey,
    realPath,
    read,
    usesPlugin,
    findOtherSources,
    project,
    used,
    mayBeUsedElsewhere: elsewhereFinder(resolution, { neighbours, realPath }),
  };
}

/** Returns a predicate that checks whether unknown inventories may read a definition's file. */
export function elsewhereFinder(
  { loaded }: Resolution,
  { neighbours, realPath }: Pick<LintedOptions, 'neighbours' | 'realPath'>,
): (span: Span) => boolean {
  const pathOf = pathFinder(realPath);
  const entry = realPath(loaded.inventory.path);
  const home = join(dirname(entry), '/');
  return (span) => {
    const path = pathOf(span);
    if (path === entry) return false;
    return neighbours.shared.has(path) || (!neighbours.isComplete && !path.startsWith(home));
  };
}

/** Returns a predicate that checks whether another known inventory reads a definition's file. */
export function sharedFinder({
  neighbours,
  realPath,
}: Pick<LintedOptions, 'neighbours' | 'realPath'>): (span: Span) => boolean {
  const pathOf = pathFinder(realPath);
  const paths = new Set(
    neighbours.resolutions.flatMap(({ loaded }) =>
      loaded.workspace.documents.map(({ source }) => realPath(source.path)),
    ),
  );
  return (span) => paths.has(pathOf(span));
}

/** Returns a memoized function that looks up the real path of a span's file. */
function pathFinder(realPath: (path: string) => string): (span: Span) => string {
  const real = new Map<string, string>();
  return ({ source: { path } }) => memo(real, path, () => realPath(path));
}

/** The tags that hosts have, and the services that hosts get. */
function* usedDefinitions({ resolved }: Resolution): Generator<Tag | Service> {
  const visited = new Set<unknown>();
  for (const { tags, services } of (resolved.withDisabled ?? resolved).hosts) {
    if (!visited.has(tags)) yield* tags;
    if (!visited.has(services)) for (const { service } of services) yield service;
    visited.add(tags).add(services);
  }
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

export function filesOf({ resolution }: Linted): readonly FileDefinitions[] {
  return resolution.loaded.workspace.files;
}

/** Whether the inventory has hosts. Without any, every definition would look unused. */
export function hasHosts({ resolution }: Linted): boolean {
  return resolution.resolved.hosts.length > 0;
}
