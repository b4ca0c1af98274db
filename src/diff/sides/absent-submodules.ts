/**
 * Finds the sources of an inventory that a revision cannot read, because they lie in a submodule. If the submodule is
 * not checked out at all, made-up hosts stand in for theirs. If it only lacks the recorded commit, as in a shallow
 * clone, the inventory is not compared.
 */
import { isAbsolute } from 'node:path';
import { findAbsentSubmodule } from '../../ansible/files/absent-submodules.js';
import type { AbsentSubmodule } from '../../base/git/commit-files.js';
import type { GitFailure } from '../../base/git/repository.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import type { Both } from '../model/both.js';
import type { Origins } from './side-environments.js';
import type { SideOrigin } from './side.js';

/** The submodule around a source, if one of the sides cannot read it. */
export function findSourceSubmodule(
  { old, new: current }: Both<SideOrigin>,
  source: string,
): AbsentSubmodule | undefined {
  if (!isAbsolute(source)) return undefined;
  return (
    findAbsentSubmodule(old.analysis.files, source) ??
    findAbsentSubmodule(current.analysis.files, source)
  );
}

/**
 * The error for a source in a submodule that lacks the recorded commit; it says which to fetch. A comparison would show
 * all hosts of that source as added or removed.
 */
export function explainUnfetched(system: System, origins: Origins): GitFailure | undefined {
  const sources = [origins.old, origins.new].flatMap(({ target, environment }) => [
    target,
    ...(environment?.sources ?? []),
  ]);
  for (const source of [...sources, ...origins.missing]) {
    const submodule = findSourceSubmodule(origins, source);
    if (submodule?.isCheckedOut === true)
      return { problem: `cannot read \`${displayName(system, source)}\`: ${submodule.reason}` };
  }
  return undefined;
}
