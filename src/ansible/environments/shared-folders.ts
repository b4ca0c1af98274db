/** Tells an environment from a *shared* folder, which only holds other environments and the files that they link to. */
import { dirname, join } from 'node:path';
import type { System } from '../../base/platform/system.js';
import { isWithin } from '../../base/source/relative-path.js';
import { varsKinds } from '../../inventory/vars-files/vars-folder.js';
import { findKind } from '../files/file-kind.js';
import type { Environment } from './environment.js';
import { listSourceFiles } from './source-folders.js';
import { readLeniently } from './source-format.js';

/** The scripts and plugins of a shared folder that nothing links to remain, as those without hosts beside them do. */
export function withoutSharedFolders(
  system: System,
  environments: readonly Environment[],
): readonly Environment[] {
  return environments.flatMap((environment): Environment | [] => {
    const { origin, sources, typed } = environment;
    if (origin !== 'found' || typed.length > 0) return environment;
    const folder = dirname(sources[0] ?? '');
    const below = environments
      .flatMap((other) => other.sources)
      .filter((source) => isWithin(folder, source) && homeOf(system, source) !== folder);
    if (below.length === 0) return environment;
    const linked = new Set(listRealFiles(system, below));
    const isLinked = (path: string): boolean => linked.has(system.realPath(path));
    const unlinked = sources.filter((source) => !isLinked(source));
    const isShared =
      unlinked.length < sources.length &&
      unlinked.every((source) => findKind(readLeniently(system, source)) === 'dynamic') &&
      listVarsFiles(system, folder).every(isLinked);
    if (!isShared) return environment;
    return unlinked.length === 0 ? [] : { ...environment, sources: unlinked, isOnlyDynamic: true };
  });
}

/** The folder whose `group_vars` and `host_vars` belong to a source. */
function homeOf(system: System, source: string): string {
  return system.kindOf(source) === 'folder' ? source : dirname(source);
}

/** The files of hosts and variables that Ansible reads for some sources. */
function listRealFiles(system: System, sources: readonly string[]): readonly string[] {
  const homes = new Set(sources.map((source) => homeOf(system, source)));
  return [
    ...listSourceFiles(system, sources),
    ...[...homes].flatMap((home) => listVarsFiles(system, home)),
  ].map((path) => system.realPath(path));
}

function listVarsFiles(system: System, home: string): readonly string[] {
  const folders = varsKinds.map((kind) => join(home, kind));
  return listSourceFiles(system, folders).filter((path) => system.kindOf(path) === 'file');
}
