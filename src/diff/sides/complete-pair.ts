/**
 * Prepares an inventory that a search has found, but whose hosts neither side of `diff` has. For example, `prod/hosts`
 * may be in `.gitignore`, or `prod/` may hold nothing but `group_vars`. A source that ends up missing is later replaced
 * by made-up hosts.
 *
 * A *pair* is one inventory with its `old` and `new` side. The `environment` of a side lists its sources, and is
 * undefined if the side lacks the inventory. If both lack it, the pair is *absent*. `expected` has the environment that
 * each side would have if its sources existed.
 */
import { join } from 'node:path';
import { listSourceFiles, readIgnoredNames } from '../../ansible/environments/source-folders.js';
import { patternOf } from '../../analysis/playbooks/model.js';
import type { System } from '../../base/platform/system.js';
import { controllerNames } from '../../base/text/ansible-names.js';
import type { SideOptions } from './choice.js';
import type { InventoryPair } from './pair-inventories.js';
import { withPrivateSources } from './private-sources.js';
import { isAbsent, locateProject } from './side-environments.js';
import { systemOf, type SideOrigin } from './side.js';
import { noInventory } from '../../base/text/stand-in-names.js';
import type { Machine } from './snapshots.js';
import { mapBoth } from '../model/both.js';
import { narrowEnvironment } from '../../analysis/discover/member.js';
import { listTypedSources } from '../../ansible/environments/configured-sources.js';

/**
 * Lets both sides read the sources that are kept out of Git from this machine. For a published review, in Markdown,
 * those sources are withheld instead.
 */
export function settlePrivateSources(
  machine: Machine,
  pair: InventoryPair,
  { play }: Pick<SideOptions, 'play'>,
): InventoryPair {
  // `member` is the inventory as the search has found it.
  const environment = narrowEnvironment(pair.member);
  // The search has only read the revisions, so it cannot tell that an ignored source is a typed inventory. This machine
  // can.
  const typed =
    environment.typed.length > 0
      ? environment.typed
      : listTypedSources(machine.analysis.files.system, environment.sources);
  return withPrivateSources(machine, pair, { ...environment, typed }, !play.isPublished) ?? pair;
}

/**
 * Marks the inventory as absent if neither side has a file of hosts in its folders. Compared as it is, it would pass
 * with no host at all.
 */
export function dropEmptyFolders(pair: InventoryPair): InventoryPair {
  if (!hasOnlyEmptyFolders(pair)) return pair;
  const isFolder = (path: string): boolean =>
    [pair.old, pair.new].some((origin) => systemOf(origin).kindOf(path) === 'folder');
  return {
    ...pair,
    ...mapBoth(pair, (origin) => ({ ...origin, environment: undefined })),
    // Each folder is replaced by a made-up file in it, `noInventory`, so that the source counts as missing.
    expected: mapBoth(pair.expected, (environment) => ({
      ...environment,
      sources: environment.sources.map((path) => (isFolder(path) ? join(path, noInventory) : path)),
    })),
  };
}

/**
 * Whether the folders of the inventory have no file of hosts, although the project needs one. It needs none if all
 * plays are for `localhost`.
 */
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

function hasSource({ environment, analysis: { files } }: SideOrigin): boolean {
  if (environment === undefined) return false;
  const { sources, config } = environment;
  const settings = files.withConfig(config).config();
  return listSourceFiles(files.system, sources, readIgnoredNames(settings)).length > 0;
}

/**
 * If neither side has the inventory, gives both the sources that they would have, so that made-up hosts can replace
 * those.
 */
export function withMissingSources(pair: InventoryPair): InventoryPair {
  if (!isAbsent(pair)) return pair;
  const sides = mapBoth(pair, (origin, key) => ({ ...origin, environment: pair.expected[key] }));
  return { ...pair, ...sides, missing: [] };
}
