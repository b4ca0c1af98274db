/**
 * Recognises a *skeleton*: a folder that looks like an environment, but is never run itself. Its `ansible.cfg` names an
 * inventory that exists only in the folders which link to that file, or copy it. `diff` does not report that inventory
 * as missing.
 *
 *     common/ansible.cfg          inventory = hosts, but there is no common/hosts
 *     prod/ansible.cfg  → ../common/ansible.cfg
 *     prod/hosts
 */
import { dirname, isAbsolute } from 'node:path';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import { type FileCoverage, listClaimed } from './account-for-change.js';
import { reachesEnvironment } from '../account/reaches-environment.js';
import { findSourceSubmodule } from '../sides/absent-submodules.js';
import type { InventoryPair } from '../sides/pair-inventories.js';
import { isKeptOutOfGit } from '../sides/private-sources.js';
import { isAbsent } from '../sides/side-environments.js';
import type { Machine } from '../sides/snapshots.js';
import { affectedEnvironments } from '../../analysis/discover/affected-environments.js';
import { withMissingSources } from '../sides/complete-pair.js';
import { systemOf } from '../sides/side.js';

/**
 * Whether the folder of an inventory may be a skeleton: both revisions lack all the sources that its `ansible.cfg`
 * names, although Git would track them and they are in no submodule.
 */
export function mayBeSkeleton({ analysis }: Machine, pair: InventoryPair): boolean {
  const { environment, isRequired } = pair.member;
  const { origin, config, sources } = environment;
  const { repository } = pair.new;
  if (origin !== 'configured' || config === undefined || repository === undefined) return false;
  // An inventory that the user names (`isRequired`), or whose `ansible.cfg` is the one in use, belongs to a real run.
  if (!isAbsent(pair) || isRequired === true || config === analysis.files.config().file?.path)
    return false;
  const isNowhere = (source: string): boolean =>
    isAbsolute(source) &&
    isWithin(repository.root, source) &&
    [pair.old, pair.new].every((side) => !systemOf(side).kindOf(source)) &&
    !isKeptOutOfGit(pair.new, source) &&
    findSourceSubmodule(pair, source) === undefined;
  return sources.every(isNowhere);
}

/**
 * The changed files that only the skeleton uses, through its settings, variables or playbooks. If there are any, the
 * folder is compared after all. `otherInventories` say which changed files each other inventory is known to use.
 */
export function listLoneEdits(
  { system }: Machine,
  pair: InventoryPair,
  otherInventories: readonly FileCoverage[],
): readonly string[] {
  const usedByOthers = listClaimed(otherInventories);
  const candidates = pair.changed.filter((path) => !usedByOthers.has(path));
  if (candidates.length === 0) return [];
  // The environment that the folder would have, if its inventory existed.
  const environment = pair.expected.new;
  const affected = affectedEnvironments(pair.new.analysis.files, [environment], candidates, {
    machine: system,
  });
  // The files that would affect that inventory itself, such as its `group_vars`.
  const inventoryFiles = new Set(affected.get(environment)?.map(({ file }) => file));
  const asIfExisting = withMissingSources(pair);
  // The other files count if its plays use them. One test for all files usually spares the tests for each.
  const playsUseAny = reachesEnvironment(system, asIfExisting, candidates);
  return candidates.filter(
    (path) =>
      inventoryFiles.has(displayName(system, path)) ||
      (playsUseAny && reachesEnvironment(system, asIfExisting, [path])),
  );
}

/** The reason that the review gives for not comparing a skeleton. */
export function explainSkeleton(system: System, { member }: InventoryPair): string {
  const folder = dirname(member.environment.config ?? '');
  return `it exists on neither side, so the folder \`${displayName(system, folder)}\` is taken to be never run`;
}
