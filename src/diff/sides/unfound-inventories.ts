/** Finds the edited inventories that `diff` has not compared, since its silence must not speak for them. */
import type { Environment } from '../../ansible/environments/environment.js';
import { displayName, runFolder } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { Machine } from './snapshots.js';
import { pickUnusualInventories } from '../../ansible/environments/find-environments.js';
import type { System } from '../../base/platform/system.js';

/** The edited files that look like inventories, and that `--recursive` would not find, such as `prod/hosts` without `group_vars`. */
export function listUnfoundInventories(
  { system, analysis }: Machine,
  compared: readonly Environment[],
  changed: readonly string[],
): readonly string[] {
  const root = system.realPath(runFolder(system));
  const isInNone = (environments: readonly Environment[], path: string): boolean =>
    !environments.some((environment) => isInSources(system, environment, path));
  const inProject = changed.filter((path) => isWithin(root, path));
  const edited = pickUnusualInventories(analysis.files, root, inProject, (path) =>
    isInNone(compared, path),
  );
  if (edited.length === 0) return [];
  const environments = analysis.listEnvironments(runFolder(system));
  return edited
    .filter((path) => isInNone(environments, path))
    .map((path) => displayName(system, path));
}

function isInSources(system: System, { sources }: Environment, path: string): boolean {
  return sources.some((source) => isWithin(system.realPath(source), system.realPath(path)));
}
