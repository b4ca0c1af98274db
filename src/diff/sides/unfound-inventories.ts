/**
 * Finds the edited files that look like inventories, but that `diff` has not compared, such as a `prod/hosts` without
 * `group_vars`. The review names them, because "no differences" would otherwise seem to cover them.
 */
import type { Environment } from '../../ansible/environments/environment.js';
import { displayName, runFolder } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { Machine } from './snapshots.js';
import { pickUnusualInventories } from '../../ansible/environments/find-environments.js';
import type { InventoryPair } from './pair-inventories.js';

/**
 * Returns the names of those files. They belong to none of the `compared` inventories, nor to any that `--recursive`
 * would find.
 */
export function listUnfoundInventories(
  { system, analysis }: Machine,
  compared: readonly InventoryPair[],
): readonly string[] {
  const root = system.realPath(runFolder(system));
  const hasSource = ({ sources }: Environment, path: string): boolean =>
    sources.some((source) => isWithin(system.realPath(source), system.realPath(path)));
  const changed = compared[0]?.changed.filter((path) => isWithin(root, path)) ?? [];
  // The changed files whose names and content are those of an inventory. The last argument leaves out the compared
  // ones.
  const lookalikes = pickUnusualInventories(
    analysis.files,
    root,
    changed,
    (path) => !compared.some(({ member }) => hasSource(member.environment, path)),
  );
  if (lookalikes.length === 0) return [];
  const foundByRecursive = analysis.listEnvironments(runFolder(system));
  return lookalikes
    .filter((path) => !foundByRecursive.some((environment) => hasSource(environment, path)))
    .map((path) => displayName(system, path));
}
