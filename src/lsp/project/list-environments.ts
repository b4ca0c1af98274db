/**
 * The environments that the editor shows: those that a search finds, and those that the user has
 * opened or named in a setting. The search leaves out what Git ignores; the others count anyway.
 */
import { dirname, join, resolve } from 'node:path';
import type { Analysis } from '../../analysis/analysis.js';
import {
  findNearestConfig,
  listTypedSources,
} from '../../ansible/environments/configured-sources.js';
import { describeEnvironment, type Environment } from '../../ansible/environments/environment.js';
import { listFilledGroups } from '../../ansible/environments/filled-groups.js';
import { findEnvironments } from '../../ansible/environments/find-environments.js';
import { listUnignored } from '../../ansible/environments/search-folders.js';
import { findFormat } from '../../ansible/environments/source-format.js';
import { findKind } from '../../ansible/files/file-kind.js';
import type { Files } from '../../ansible/files/files.js';
import { memo } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin } from '../../base/source/relative-path.js';
import { hasOwnSection } from '../../inventory/load/recognize.js';
import { findVarsParent } from '../../ansible/files/path-kind.js';

export interface EnvironmentSettings {
  readonly folders: readonly string[];
  /** The name of the one environment that counts; empty for all. */
  readonly environment: string;
  /** An inventory of any kind that counts even if no search finds it: a path, or a list of hosts. */
  readonly inventory: string | undefined;
}

export interface NamedEnvironment extends Environment {
  readonly name: string;
}

/** Lists them for these open files, with the latest texts. Those that only the user has brought in come first. */
export type ListEnvironments = (
  files: Files,
  open: Iterable<string>,
) => readonly NamedEnvironment[];

export function searchEnvironments(
  analysis: Analysis,
  { folders, environment, inventory }: EnvironmentSettings,
): ListEnvironments {
  const { cwd } = analysis.files.system;
  const roots = folders.length > 0 ? folders : [cwd];
  const searched = roots.flatMap((root) => listAround(analysis, root));
  const unignored = new Set(roots.flatMap((root) => listUnignored(analysis.files, root)));
  const configured = [
    ...(inventory === undefined ? [] : [inventory]),
    ...(environment === '' ? [] : environment.split(', ').map((name) => resolve(cwd, name))),
  ];
  const ignoredBy = new Map<string, readonly Environment[]>();
  const findIgnored = (files: Files, path: string): readonly Environment[] => {
    const root = roots.find((folder) => isWithin(folder, path));
    if (root === undefined || searched.some((environment) => hasFile(files, environment, path)))
      return [];
    const beside = searchBeside(files, root, path, searched).filter(
      (other) =>
        mayUse(files, other, path) && other.sources.some((source) => !unignored.has(source)),
    );
    // The search looks only where inventories usually are, and a private one may be anywhere.
    const standsAlone = beside.length === 0 && !unignored.has(path) && hasHosts(files, path);
    return standsAlone ? [toEnvironment(files, path)] : beside;
  };
  return (files, open) => {
    const ignored = [
      ...configured,
      ...[...open].filter((path) => mayBeOfInventory(files, path)).sort(byCodePoint),
    ].flatMap((path) => memo(ignoredBy, path, () => findIgnored(files, path)));
    const isReplaced = ({ origin, sources }: Environment): boolean =>
      origin === 'found' &&
      ignored.some((other) => sources.every((own) => other.sources.includes(own)));
    const all = [...ignored, ...searched.filter((own) => !isReplaced(own))];
    if (inventory !== undefined && !all.some((own) => isNamedBy(own, inventory)))
      all.unshift(toEnvironment(files, inventory));
    const byName = new Map(all.map((own) => [describeEnvironment({ cwd }, own), own]));
    return [...byName].map(([name, own]) => ({ ...own, name }));
  };
}

/** An editor may have opened only a part of a project, such as one role. */
function listAround(analysis: Analysis, folder: string): readonly Environment[] {
  const inFolder = analysis.listEnvironments(folder);
  const config =
    inFolder.length > 0 ? undefined : findNearestConfig(analysis.files.system, join(folder, 'any'));
  return config === undefined ? inFolder : analysis.listEnvironments(dirname(config));
}

function mayBeOfInventory(files: Files, path: string): boolean {
  if (findVarsParent({ files }, path) !== undefined) return true;
  const read = files.read(path);
  if (!read.ok) return false;
  const kind = findKind(read.value);
  return kind === 'other'
    ? /\.ya?ml$/.test(path) && hasOwnSection(read.value.text)
    : /^(?:typed|static|dynamic)$/.test(kind);
}

function hasHosts(files: Files, path: string): boolean {
  const read = findVarsParent({ files }, path) === undefined ? files.read(path) : undefined;
  return read?.ok === true && listFilledGroups(files, read.value).length > 0;
}

/** Searches only the folders on the way to a path, whatever Git ignores. The typed inventories that were `searched` may include their files. */
function searchBeside(
  files: Files,
  root: string,
  path: string,
  searched: readonly Environment[],
): readonly Environment[] {
  const { system } = files;
  const beside = pathAndParents(findVarsParent({ files }, path) ?? path)
    .filter((folder) => isWithin(root, folder) && system.kindOf(folder) === 'folder')
    .flatMap((folder) => (system.listFolder(folder) ?? []).map((name) => join(folder, name)))
    .filter((file) => system.kindOf(file) === 'file');
  const paths = new Set([...beside, ...searched.flatMap(({ typed }) => typed)]);
  return findEnvironments(files, root, [...paths].sort(byCodePoint));
}

/** Whether the file is one of its sources, or in their folder, `group_vars` or `host_vars`. */
function hasFile(files: Files, { sources }: Environment, path: string): boolean {
  return sources.some(
    (source) => isWithin(source, path) || dirname(source) === findVarsParent({ files }, path),
  );
}

/** A typed inventory may include the files below its folder. */
function mayUse(files: Files, environment: Environment, path: string): boolean {
  return (
    hasFile(files, environment, path) ||
    isNamedBy(environment, path) ||
    environment.typed.some((typed) => isWithin(dirname(typed), path))
  );
}

function isNamedBy({ sources }: Environment, path: string): boolean {
  return sources.includes(path) || sources.every((source) => dirname(source) === path);
}

/** A file that is not in one of Ansible's formats is taken for ours, whatever its name is. */
function toEnvironment({ system }: Files, source: string): Environment {
  const marked = listTypedSources(system, [source]);
  const isTyped =
    marked.length === 0 &&
    system.kindOf(source) === 'file' &&
    findFormat(system, [source]) !== 'ordinary';
  return {
    sources: [source],
    typed: isTyped ? [source] : marked,
    origin: 'named',
    config: undefined,
  };
}
