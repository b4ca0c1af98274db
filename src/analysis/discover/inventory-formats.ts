/**
 * Says which formats the inventories of a project have, so that a CI job knows whether it needs Ansible, and what
 * it may publish.
 * Loads late: only the GitHub action and the GitLab job need it.
 */
import { isAbsolute } from 'node:path';
import { openAnalysis } from '../analysis.js';
import { findSourceFiles } from '../../ansible/ask/source-files.js';
import { defaultIgnoredNames, listSourceFiles } from '../../ansible/environments/source-folders.js';
import { findFormat } from '../../ansible/environments/source-format.js';
import { readForeign } from '../../base/git/foreign-paths.js';
import { openRepository } from '../../base/git/repository.js';
import { readIgnored } from '../../base/git/unignored-tree.js';
import { workTreeOf } from '../../base/git/work-tree.js';
import type { System } from '../../base/platform/system.js';
import { expandOperands } from './expand-operands.js';
import { locateQuietly } from './locate-quietly.js';
import type { Member } from './member.js';

interface InventoryFormats {
  /** True if an inventory is typed. */
  readonly hasTyped: boolean;
  /** True if a source is in one of Ansible's formats, which only Ansible can read. */
  readonly needsAnsible: boolean;
  /** True if a source exists, but Git ignores it or it lies outside the repository or in a clone within it. */
  readonly hasPrivate: boolean;
}

/** Looks where `--recursive` looks with these values of `-i`. */
export async function findInventoryFormats(
  system: System,
  files: readonly string[],
): Promise<InventoryFormats> {
  const { value: members } = expandOperands(openAnalysis(system), {
    operands: files.length === 0 ? ['.'] : files,
    flagCount: files.length,
    isRecursive: true,
    takesOrdinary: true,
    locate: locateQuietly(system),
  });
  // Only a typed inventory has a `path`, and even that may be merged with sources in Ansible's formats.
  const needsAnsible = members.some(
    ({ path, environment }) =>
      path === undefined ||
      findSourceFiles(system, environment.sources, defaultIgnoredNames).read.some(
        (source) => findFormat(system, [source]) === 'ordinary',
      ),
  );
  const hasTyped = members.some(({ path }) => path !== undefined);
  return { hasTyped, needsAnsible, hasPrivate: await hasPrivateMember(system, members) };
}

async function hasPrivateMember(system: System, members: readonly Member[]): Promise<boolean> {
  const repository = await openRepository(system, system.cwd);
  // If Git cannot tell, any file may be private.
  if (!repository.ok) return workTreeOf(system, system.cwd) !== undefined;
  const ignored = await readIgnored(system, repository.value);
  if (!ignored.ok) return true;
  const isForeign = await readForeign(system, repository.value);
  const isPrivate = (path: string): boolean => isForeign(path) || ignored.value?.(path) === true;
  return members.some(({ environment }) =>
    listSourceFiles(system, environment.sources.filter(isAbsolute))
      .filter((path) => system.kindOf(path) !== undefined)
      .some((path) => isPrivate(system.realPath(path))),
  );
}
