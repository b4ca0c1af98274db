/**
 * Lets `lint FOLDER` work as if `lint` were typed in that project. The paths of flags and of messages still start in
 * the working directory.
 * Loads late: most runs name no folder.
 */
import { join, resolve } from 'node:path';
import { findEnvironment } from '../../ansible/environments/find-environment.js';
import { holdsPlaybook } from '../../ansible/environments/find-environments.js';
import { findProject } from '../../ansible/environments/find-project.js';
import { overlay, type System } from '../../base/platform/system.js';
import { findHome, readAnsibleConfig } from '../../formats/ansible-config/read-config.js';
import type { Context } from '../arguments/context.js';
import { useMeant } from '../../analysis/discover/use-environment.js';

/**
 * Returns the context for the project in the folder `word`. `searches` is false for a run that may read only the
 * inventory in the usual places.
 */
export function enterProject(context: Context, word: string, searches: boolean): Context {
  const { system } = context;
  const folder = resolve(system.cwd, word);
  if (folder === system.cwd) return context;
  const inProject = (project: string): System =>
    project === system.cwd ? system : overlay(system, { project });
  const usual = findEnvironment(inProject(folder), context);
  if (!searches || usual.ok || usual.error.cause !== 'nothing-named')
    return { ...context, system: inProject(folder) };
  const searched = findProject(overlay(system, { cwd: folder }));
  const entered = { ...context, system: inProject(searched.system.project ?? folder) };
  return useMeant(entered, { ...searched, system: entered.system }) ?? entered;
}

/**
 * Makes a folder that is read as an inventory the project too, if it has an `ansible.cfg`, or if it has playbooks while
 * no `ansible.cfg` is in use.
 */
export function withSettingsOf(system: System, word: string): System {
  const project = resolve(system.cwd, word);
  if (project === system.cwd || system.kindOf(project) !== 'folder') return system;
  const isProject =
    system.kindOf(join(project, 'ansible.cfg')) === 'file' ||
    (findHome(readAnsibleConfig(system)) === undefined && holdsPlaybook(system, project));
  return isProject ? overlay(system, { project }) : system;
}
