/**
 * Decides whether any changed file may matter to an *environment*, the inventory sources that Ansible reads together,
 * such as `inventories/prod`. A file matters if it is one of the sources, a variables file, or a file that the plays
 * use, such as `roles/web/templates/site.j2`. The hosts are not read, so an environment that the change cannot reach
 * costs no start of Ansible.
 */
import { openFileUses } from '../../analysis/file-users/file-users.js';
import { mayBeReached } from '../../analysis/file-users/may-be-reached.js';
import type { Environment } from '../../ansible/environments/environment.js';
import type { Files } from '../../ansible/files/files.js';
import { isNeverInventory } from '../../ansible/files/file-kind.js';
import { once } from '../../base/data/memo.js';
import type { System } from '../../base/platform/system.js';
import { listTypedDependencies } from '../../analysis/discover/typed-dependencies.js';
import type { Both } from '../model/both.js';
import { locateProject } from '../sides/side-environments.js';
import type { SideOrigin } from '../sides/side.js';

/** `system` is this machine, and the paths are absolute. */
export function reachesEnvironment(
  system: System,
  origins: Both<SideOrigin>,
  changed: readonly string[],
): boolean {
  let paths = changed;
  for (const { environment, analysis } of [origins.new, origins.old]) {
    if (environment === undefined || paths.length === 0) continue;
    const { files } = analysis;
    if (reachesOnSide(system, files, environment, paths)) return true;
    // The old side is only asked about the removed files and about YAML, since a playbook may have become another kind
    // of file.
    paths = paths.filter((path) => !files.system.kindOf(path) || /\.ya?ml$/.test(path));
  }
  return false;
}

function reachesOnSide(
  system: System,
  files: Files,
  environment: Environment,
  paths: readonly string[],
): boolean {
  // `typed` has the sources in this tool's own format, the typed inventories.
  const { sources, typed } = environment;
  const { root, open: openProject } = locateProject(system, files, environment);
  // The files that a typed inventory includes, and those of its services.
  const partsOfTyped = typed
    .flatMap((path) => listTypedDependencies(files.store(), path).own)
    .flatMap(([kind, partPaths]) => (kind === 'include' || kind === 'service' ? partPaths : []));
  const inFolders = files.walk(sources.filter((path) => files.system.kindOf(path) === 'folder'));
  // Without a typed inventory, nearly any file in a folder of sources is a source.
  const sourcesInFolders = inFolders.files.filter(
    (path) => typed.length === 0 && !isNeverInventory(path),
  );
  const inventoryFiles = [...sources, ...typed, ...partsOfTyped, ...sourcesInFolders].filter(
    (path) => files.system.kindOf(path) === 'file',
  );
  const openUseFinder = once(() => openFileUses(openProject(), inventoryFiles));
  // `mayBeReached` is a quick test that needs no plays. The playbooks are only read for a file that passes it.
  return paths.some(
    (path) =>
      files.system.kindOf(path) !== undefined &&
      mayBeReached(files, root, inventoryFiles, path) &&
      openUseFinder()(files.system.realPath(path)) !== undefined,
  );
}
