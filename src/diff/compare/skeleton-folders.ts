/**
 * Tells an environment from a skeleton: a folder whose `ansible.cfg` names an inventory that only the folders which link to it,
 * or copy it, have.
 *
 *     common/ansible.cfg          inventory = hosts, but there is no common/hosts
 *     prod/ansible.cfg  → ../common/ansible.cfg
 *     prod/hosts
 */
import { dirname, isAbsolute } from 'node:path';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { FileCoverage } from './account-for-change.js';
import { reachesEnvironment } from '../account/reaches-environment.js';
import type { InventoryEntry } from '../model/comparison.js';
import { findSourceSubmodule } from '../sides/absent-submodules.js';
import type { InventoryPair } from '../sides/pair-inventories.js';
import { isKeptOutOfGit } from '../sides/private-sources.js';
import { isAbsent } from '../sides/side-environments.js';
import type { Machine } from '../sides/snapshots.js';
import { affectedEnvironments } from '../../analysis/discover/affected-environments.js';
import { withMissingSources } from '../sides/complete-pair.js';

/**
 * Whether a folder may be a skeleton: both revisions lack all the sources that its `ansible.cfg` names, although Git would
 * track them and they are in no submodule. An `ansible.cfg` that is in use, or that the user names, belongs to a real
 * run.
 */
export function mayBeSkeleton({ analysis }: Machine, pair: InventoryPair): boolean {
  const { environment, isRequired } = pair.member;
  const { origin, config, sources } = environment;
  const { repository } = pair.new;
  if (origin !== 'configured' || config === undefined || repository === undefined) return false;
  if (!isAbsent(pair) || isRequired === true || config === analysis.files.config().file?.path)
    return false;
  const isNowhere = (source: string): boolean =>
    isAbsolute(source) &&
    isWithin(repository.root, source) &&
    [pair.old, pair.new].every((side) => !side.analysis.files.system.kindOf(source)) &&
    !isKeptOutOfGit(pair.new, source) &&
    findSourceSubmodule(pair, source) === undefined;
  return sources.every(isNowhere);
}

/** The changed files that the folder's settings, variables or playbooks reach, and that none of `others` does. */
export function listLoneEdits(
  { system }: Machine,
  pair: InventoryPair,
  others: readonly FileCoverage[],
): readonly string[] {
  const claimed = new Set(others.flatMap(({ claims }) => [...claims.claimed]));
  const unclaimed = pair.changed.filter((path) => !claimed.has(path));
  if (unclaimed.length === 0) return [];
  const environment = pair.expected.new;
  const affected = affectedEnvironments(pair.new.analysis.files, [environment], unclaimed, {
    machine: system,
  });
  const causes = new Set(affected.get(environment)?.map(({ file }) => file));
  const completed = withMissingSources(pair);
  const areReached = reachesEnvironment(system, completed, unclaimed);
  return unclaimed.filter(
    (path) =>
      causes.has(displayName(system, path)) ||
      (areReached && reachesEnvironment(system, completed, [path])),
  );
}

/** The entry for a skeleton, which names it and says that it was not compared. */
export function enterSkeleton(
  system: System,
  { file, member }: InventoryPair,
): InventoryEntry<never> {
  const folder = dirname(member.environment.config ?? '');
  const reason = `it exists on neither side, so the folder \`${displayName(system, folder)}\` is taken to be never run`;
  return {
    file,
    causes: [],
    isReached: false,
    isMain: false,
    outcome: { status: 'not_compared', reason },
  };
}
