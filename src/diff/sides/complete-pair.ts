/** Gives sources to an inventory that a search has come across, and that cannot be compared as the sides have it. */
import { join } from 'node:path';
import { listSourceFiles, readIgnoredNames } from '../../ansible/environments/source-folders.js';
import { patternOf } from '../../analysis/playbooks/model.js';
import type { System } from '../../base/platform/system.js';
import { controllerNames } from '../../base/text/ansible-names.js';
import type { SideOptions } from './choice.js';
import type { InventoryPair } from './pair-inventories.js';
import { withPrivateSources } from './private-sources.js';
import { isAbsent, locateProject } from './side-environments.js';
import type { SideOrigin } from './side.js';
import { noInventory } from '../../base/text/stand-in-names.js';
import type { Machine } from './snapshots.js';
import { mapBoth } from '../model/both.js';
import { narrowEnvironment } from '../../analysis/discover/member.js';
import { listTypedSources } from '../../ansible/environments/configured-sources.js';

/** Gives both sides the private sources of the inventory, or withholds them. */
export function settlePrivateSources(
  machine: Machine,
  pair: InventoryPair,
  { play }: Pick<SideOptions, 'play'>,
): InventoryPair {
  const environment = narrowEnvironment(pair.member);
  // A search in the revisions cannot tell that an ignored source is typed.
  const typed =
    environment.typed.length > 0
      ? environment.typed
      : listTypedSources(machine.analysis.files.system, environment.sources);
  return withPrivateSources(machine, pair, { ...environment, typed }, !play.isPublished) ?? pair;
}

/**
 * Folders that have only `group_vars` on both sides lack their hosts, so they count as missing sources. Compared as
 * they are, they would pass with no host at all.
 */
export function dropEmptyFolders(pair: InventoryPair): InventoryPair {
  if (!hasOnlyEmptyFolders(pair)) return pair;
  const isFolder = (path: string): boolean =>
    [pair.old, pair.new].some(({ analysis }) => analysis.files.system.kindOf(path) === 'folder');
  return {
    ...pair,
    ...mapBoth(pair, (origin) => ({ ...origin, environment: undefined })),
    expected: mapBoth(pair.expected, (environment) => ({
      ...environment,
      sources: environment.sources.map((path) => (isFolder(path) ? join(path, noInventory) : path)),
    })),
  };
}

/** Whether its folders have no source. That is no lack if all plays are for `localhost`, which needs none. */
export function lacksHosts(system: System, pair: InventoryPair): boolean {
  if (!hasOnlyEmptyFolders(pair)) return false;
  const plays = [pair.old, pair.new].flatMap(({ analysis, environment }) =>
    environment ? locateProject(system, analysis.files, environment).open().plays : [],
  );
  return plays.length === 0 || plays.some((play) => !controllerNames.has(patternOf(play)));
}

function hasOnlyEmptyFolders(pair: InventoryPair): boolean {
  return !isAbsent(pair) && !hasSource(pair.old) && !hasSource(pair.new);
}

function hasSource(origin: SideOrigin): boolean {
  const { environment } = origin;
  const { files } = origin.analysis;
  if (environment === undefined) return false;
  const { sources, config } = environment;
  const settings = files.withConfig(config).config();
  return listSourceFiles(files.system, sources, readIgnoredNames(settings)).length > 0;
}

/** Leaves an inventory as it is if a side has it. */
export function withMissingSources(pair: InventoryPair): InventoryPair {
  if (!isAbsent(pair)) return pair;
  const sides = mapBoth(pair, (origin, key) => ({ ...origin, environment: pair.expected[key] }));
  return { ...pair, ...sides, missing: [] };
}
