/**
 * Finds the project that a command is typed in, with its environments. Every command that is given no inventory, and
 * has none in the usual places, chooses among these. It takes the first of:
 *
 * 1. the working directory, if there are environments below it, or Ansible's settings name one
 * 2. the nearest folder above it that has environments
 * 3. the nearest folder above it with an `ansible.cfg`, else with `roles`, else with a playbook
 *
 * It looks upward only within the Git working tree, and only in folders that nobody else controls.
 * Loads late: most runs name their inventory.
 */
import { basename, dirname, join } from 'node:path';
import { workTreeOf } from '../../base/git/work-tree.js';
import { overlay, type System } from '../../base/platform/system.js';
import { runFolder } from '../../base/source/display-name.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin } from '../../base/source/relative-path.js';
import { skipsConfigIn } from '../../formats/ansible-config/read-config.js';
import { isInventoryName } from '../../inventory/load/recognize.js';
import { openFiles } from '../files/files.js';
import { hasInventorySetting } from './configured-sources.js';
import type { Environment } from './environment.js';
import { findEnvironment } from './find-environment.js';
import { findEnvironments, holdsPlaybook } from './find-environments.js';

export interface FoundProject {
  /** Has the same working directory. Its `project` is set if the root lies above that. */
  readonly system: System;
  /** Nearer ones come first. */
  readonly environments: readonly Environment[];
  /** False if the search has stopped at its limit, so that there may be more. */
  readonly isComplete: boolean;
  /** The number of files and folders that the search may look at. */
  readonly maxEntries: number;
  /** The one that the user must mean. Undefined if there may be several, or if it cannot be read without running it. */
  readonly meant: Environment | undefined;
}

export function findProject(system: System): FoundProject {
  const here = searchBelow(system, runFolder(system));
  if (system.project !== undefined || hasInventorySetting(system))
    return { ...here, meant: undefined };
  const tree = here.environments.length > 0 ? undefined : workTreeOf(system, system.cwd);
  if (tree === undefined) return here;
  const folders = pathAndParents(system.cwd).filter(
    (folder) => isWithin(tree, folder) && isTrusted(system, folder),
  );
  const roots = folders.filter((folder) => isProject(system, folder));
  for (const project of folders) {
    if (project === system.cwd || (project !== tree && !roots.includes(project))) continue;
    const above = searchAbove(overlay(system, { project }), project);
    if (above.meant !== undefined || above.environments.length > 0) return above;
  }
  const nearestWith = (name: string): string | undefined =>
    roots.find((folder) => system.kindOf(join(folder, name)) !== undefined);
  const project = nearestWith('ansible.cfg') ?? nearestWith('roles') ?? roots[0] ?? system.cwd;
  return project === system.cwd ? here : { ...here, system: overlay(system, { project }) };
}

/** A search stops after this many files and folders. */
const maxSearched = 50_000;

/** The environments below a folder, also those that Git ignores. */
export function searchBelow(
  system: System,
  folder: string,
  maxEntries = maxSearched,
): FoundProject {
  const files = openFiles(overlay(system, { cwd: runFolder(system) }));
  const skipsFolder = (path: string): boolean =>
    /^(?:roles|ansible_collections)$/.test(basename(path)) ||
    (system.project !== undefined && !isTrusted(system, path));
  const { files: paths, isComplete } = files.walk([folder], { maxEntries, skipsFolder });
  const depthOf = ({ sources: [first = ''] }: Environment): number =>
    (isInventoryName(basename(first)) ? dirname(first) : first).split('/').length;
  const environments = findEnvironments(files, folder, paths).toSorted(
    (a, b) => depthOf(a) - depthOf(b),
  );
  const [only, other] = environments;
  const isMeant =
    isComplete && other === undefined && only && exists(system, only) && !only.isOnlyDynamic;
  return { system, environments, isComplete, maxEntries, meant: isMeant ? only : undefined };
}

/** Someone in `inventories/prod/group_vars` means `prod`, whatever the default of the project is. */
function searchAbove(system: System, project: string): FoundProject {
  const below = searchBelow(system, project);
  const home = pathAndParents(system.cwd).find(
    (folder) =>
      !isWithin(folder, project) && system.kindOf(join(folder, 'group_vars')) === 'folder',
  );
  const around = home && isTrusted(system, home) ? searchBelow(system, home).meant : undefined;
  if (around !== undefined) return { ...below, meant: around };
  const there = overlay(system, { cwd: project });
  const usual = findEnvironment(there, { files: [], scriptPath: 'inventory-script' });
  if (usual.ok) return { ...below, meant: usual.value };
  return usual.error.cause === 'nothing-named' ? below : { ...below, meant: undefined };
}

export function exists(system: System, { sources }: Environment): boolean {
  return sources.every((source) => system.kindOf(source) !== undefined);
}

/** Whether someone would run Ansible in this folder. */
export function isProject(system: System, folder: string): boolean {
  const names = system.listFolder(folder) ?? [];
  return (
    names.some((name) => name === 'ansible.cfg' || name === 'roles' || isInventoryName(name)) ||
    holdsPlaybook(system, folder)
  );
}

/** False if anyone else could have planted settings or an inventory in the folder. */
function isTrusted(system: System, folder: string): boolean {
  const machine = system.machine();
  const isOwn =
    machine.userId === undefined || machine.metadataOf(folder)?.owner === machine.userId;
  return !skipsConfigIn(system, folder) && isOwn;
}
