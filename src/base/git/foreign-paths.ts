/** Tells the paths that belong to a repository or its submodules from all others. */
import { dirname, join } from 'node:path';
import type { System } from '../platform/system.js';
import { isWithin } from '../source/relative-path.js';
import { listSubmodules } from './changed-files.js';
import type { Repository } from './repository.js';

/** Whether an absolute path lies outside the repository, or in a clone within it that is no submodule. Links are not followed. */
export type ForeignTest = (path: string) => boolean;

export async function readForeign(system: System, repository: Repository): Promise<ForeignTest> {
  const roots = new Set(await listRoots(system, repository));
  const isInClone: ForeignTest = (path) =>
    !roots.has(path) &&
    (system.kindOf(join(path, '.git')) !== undefined || isInClone(dirname(path)));
  return (path) => !isWithin(repository.root, path) || isInClone(path);
}

/** The top folders of a repository and of its submodules, at any depth. */
async function listRoots(system: System, repository: Repository): Promise<readonly string[]> {
  const submodules = await listSubmodules(system, repository);
  const nested = await Promise.all(submodules.map((submodule) => listRoots(system, submodule)));
  return [repository.root, ...nested.flat()];
}
