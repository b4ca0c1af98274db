/** A `diff` that names no inventory compares the default one, and its silence must not speak for the others. */
import { describeEnvironment, type Environment } from '../../ansible/environments/environment.js';
import { displayName, runFolder } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import { someNames } from '../../base/text/some-names.js';
import { escapeControls } from '../../base/text/terminal.js';
import type { Machine } from '../../diff/sides/snapshots.js';
import { affectedEnvironments } from '../../analysis/discover/affected-environments.js';
import type { PageOptions } from '../../diff/output/compose-page.js';
import { pickUnusualInventories } from '../../ansible/environments/find-environments.js';
import type { System } from '../../base/platform/system.js';

type Others = NonNullable<PageOptions['otherInventories']>;

/** `changed` has absolute paths. */
export function listOtherEnvironments(
  { system, analysis }: Machine,
  compared: Environment,
  changed: readonly string[],
): Others {
  if (changed.length === 0) return [];
  const others = analysis
    .listEnvironments(runFolder(system))
    .filter(({ sources }) => !sources.every((source) => isInSources(system, compared, source)));
  if (others.length === 0) return [];
  const affected = affectedEnvironments(analysis.files, [compared, ...others], changed, {
    readsPlays: true,
  });
  // A shared role affects all environments, and edits none of them.
  const shared = new Set(affected.get(compared)?.map(({ file }) => file));
  return others.flatMap((other) => {
    const isEdited = affected.get(other)?.some(({ file }) => !shared.has(file));
    return isEdited === undefined ? [] : { name: describeEnvironment(system, other), isEdited };
  });
}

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

/** A line for standard error beside JSON, or nothing. */
export function noteOtherEnvironments(others: Others): string {
  if (others.length === 0) return '';
  const list = escapeControls(someNames(others.map(({ name }) => name)));
  return `inventory-script: the change can also affect ${list}; add --recursive to compare all environments\n`;
}
