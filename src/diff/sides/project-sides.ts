/**
 * Handles the operands of `diff` that are the folders of whole projects, as in `diff main...HEAD infra/` or `diff
 * old-copy/ new-copy/`. Such a folder stands for the inventory that a command would read if it were typed there.
 */
import { join, resolve } from 'node:path';
import { findEnvironment } from '../../ansible/environments/find-environment.js';
import { findProject } from '../../ansible/environments/find-project.js';
import { overlay, type System } from '../../base/platform/system.js';
import { mapBoth, type Both } from '../model/both.js';
import { dropMissingSources, type Origins } from './side-environments.js';
import { type SideOrigin, mainSourceOf, nameSide } from './side.js';
import { inProject, snapshotOfDisk, type Machine } from './snapshots.js';
import { isProjectFolder } from '../../analysis/discover/project-folder.js';
import type { SortedOperands } from './pair-inventories.js';
import type { SideChoiceRequest, ProjectStart } from './choice.js';
import { sortOperands } from './sort-operands.js';

/**
 * Sorts the operands into paths and revisions. If the only path is the last operand and is the folder of a project, it
 * is handled like `cd`: for `diff main infra/`, the result has `infra` as the project of its `system`, and `main` as
 * its only operand.
 */
export async function enterProject(
  system: System,
  request: SideChoiceRequest,
): Promise<Omit<ProjectStart, 'kind'> & { readonly sorted: SortedOperands }> {
  const { options } = request;
  const sorted = await sortOperands(system, options);
  const [operand, secondPath] = sorted.paths;
  const endsWithOnlyPath =
    operand !== undefined && secondPath === undefined && operand === options.operands.at(-1);
  if (!endsWithOnlyPath || options.recursive || !isProjectFolder(system, operand))
    return { system, request, sorted };
  const project = resolve(system.cwd, operand);
  return await enterProject(project === system.cwd ? system : overlay(system, { project }), {
    ...request,
    options: { ...options, operands: sorted.revisions },
  });
}

/** Finds the two sides of `diff PATH PATH`. Undefined if a side has no inventory, or has several and no default. */
export function findProjectSides(
  machine: Machine,
  operands: Both<string>,
  request: SideChoiceRequest,
): Origins | undefined {
  const { old, new: current } = mapBoth(operands, (operand) => findSide(machine, operand, request));
  return old && current && dropMissingSources({ old, new: current });
}

/** Finds the side for one operand. Any path but the folder of a project is itself an inventory. */
function findSide(
  machine: Machine,
  operand: string,
  { scriptPath, options }: SideChoiceRequest,
): SideOrigin | undefined {
  const { system } = machine;
  const path = resolve(system.cwd, operand);
  const isProject = isProjectFolder(system, operand);
  const lookup = findEnvironment(isProject ? overlay(system, { project: path }) : system, {
    files: isProject ? [] : [path],
    scriptPath,
    hasPassword: options.hasPassword,
  });
  // Without a default inventory, the folder is searched. But a search must not choose the sources that `--run-sources`
  // runs.
  const maySearch =
    !lookup.ok && lookup.error.cause === 'nothing-named' && !options.open.runsSources;
  const search = maySearch ? findProject(overlay(system, { cwd: path })) : undefined;
  // `meant` is the one inventory that the search has found, if there is no doubt about it.
  const environment = lookup.ok ? lookup.value : search?.meant;
  if (environment === undefined) return undefined;
  const target = mainSourceOf(environment) ?? path;
  const hasSettings = isProject || system.kindOf(join(path, 'ansible.cfg')) === 'file';
  // A project is read with its own settings and playbooks, and any other path with those of the working directory.
  const reader = hasSettings ? inProject(machine, search?.system.project ?? path) : machine;
  return {
    ...snapshotOfDisk(reader, 'path', nameSide(system, operand, target)),
    target,
    environment,
  };
}
