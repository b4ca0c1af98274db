/**
 * Finds the environments below a folder: one for each `ansible.cfg` that names an inventory, one for
 * each other typed inventory, and those that static files form. Nothing runs, not even Ansible.
 * Loads late: most runs name their inventory.
 */
import { basename, dirname, join } from 'node:path';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import { readSettingsFile } from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { findKind, isNeverInventory, type FileKind } from '../files/file-kind.js';
import type { Files } from '../files/files.js';
import { listTypedSources } from './configured-sources.js';
import type { Environment } from './environment.js';
import { listFilledGroups } from './filled-groups.js';
import { pickInventories } from './search-folders.js';

/** `paths` are the files below `root` that count, as a walk lists them. The result is sorted by first source. */
export function findEnvironments(
  files: Files,
  root: string,
  paths: readonly string[],
): readonly Environment[] {
  const { system } = files;
  const own = paths.filter((path) => !foreignFolder.test(relativePath(root, path)));
  const configs = new Set(own.filter((path) => basename(path) === 'ansible.cfg'));
  const configured = listConfigured(files, configs);
  const covered = configured
    .flatMap(({ sources, typed }) => [...sources, ...typed])
    .map((source) => system.realPath(source));
  const isNew = (path: string): boolean =>
    !covered.some((source) => isWithin(source, system.realPath(path)));
  const toEnvironment = (sources: readonly string[], typed: readonly string[]): Environment => ({
    sources,
    typed,
    origin: 'found',
    config: pathAndParents(dirname(sources[0] ?? root))
      .map((folder) => join(folder, 'ansible.cfg'))
      .find((path) => configs.has(path)),
  });
  const namedTyped = new Set(configured.flatMap(({ typed }) => typed));
  const typed = pickInventories(files.store(), paths).filter((path) => !namedTyped.has(path));
  const folders = [...groupedBy(own, dirname)].filter(([folder]) => isPlace(files, root, folder));
  return [
    ...configured,
    ...typed.map((path) => toEnvironment([path], [path])),
    ...folders
      .flatMap(([folder, siblings]) => groupSiblings(files, folder, siblings.filter(isNew)))
      .map((sources) => toEnvironment(sources, [])),
  ].sort((a, b) => byCodePoint(a.sources[0] ?? '', b.sources[0] ?? ''));
}

/** The inventories in these folders serve other people's code, tests or readers. */
const foreignFolder =
  /(?:^|\/)(?:roles|collections|ansible_collections|molecule|tests?|examples?|templates|files)\//;

/** Several files that name the same sources give one environment, that of the outermost. */
function listConfigured({ system }: Files, configs: ReadonlySet<string>): readonly Environment[] {
  const environments = new Map<string, Environment>();
  for (const config of configs) {
    const sources = readSettingsFile(system, config).get(settings.DEFAULT_HOST_LIST)?.value ?? [];
    if (sources.length === 0) continue;
    memo(
      environments,
      sources.map((source) => system.realPath(source)).join('\n'),
      (): Environment => ({
        sources,
        typed: listTypedSources(system, sources),
        origin: 'configured',
        config,
      }),
    );
  }
  return [...environments.values()];
}

function hasGroupVars({ system }: Files, folder: string): boolean {
  return system.kindOf(join(folder, 'group_vars')) === 'folder';
}

function isPlace(files: Files, root: string, folder: string): boolean {
  const way = relativePath(dirname(root), folder);
  return hasGroupVars(files, folder) || /(?:^|\/)(?:inventor[^/]*|environments)(?:\/|$)/.test(way);
}

/** A larger file is no inventory that people edit. */
const maxBytes = 64 * 1024 * 1024;

/**
 * Files that share `group_vars` and complete each other are one environment, with the scripts and
 * plugins among them. The files are named one by one, because ansible-core 2.14 skips `hosts.ini` in a folder.
 */
function groupSiblings(
  files: Files,
  folder: string,
  siblings: readonly string[],
): readonly (readonly string[])[] {
  const described = siblings
    .filter((path) => !isNeverInventory(path) && !/\.(?:j2|tm?pl|sample|example|dist)$/.test(path))
    .flatMap((path): { path: string; kind: FileKind; groups: readonly string[] }[] => {
      const read = files.read(path, maxBytes);
      if (!read.ok) return [];
      const kind = findKind(read.value);
      return [
        { path, kind, groups: kind === 'static' ? [...listFilledGroups(files, read.value)] : [] },
      ];
    });
  const withHosts = described.filter(({ groups }) => groups.length > 0);
  const filled = withHosts.flatMap(({ groups }) => groups);
  const areOne =
    withHosts.length > 0 &&
    hasGroupVars(files, folder) &&
    !described.some(({ kind }) => kind === 'playbook') &&
    new Set(filled).size === filled.length;
  if (!areOne) return withHosts.map(({ path }) => [path]);
  return [
    described.flatMap(({ path, kind }) => (kind === 'static' || kind === 'dynamic' ? path : [])),
  ];
}
